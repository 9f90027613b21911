// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
)

// rollbackCommand has the steps of that command.
type rollbackCommand struct{ *Commands }

// rollBack shows the rollback that the hub would create for a cluster, and requests it.
func (p rollbackCommand) rollBack(ctx context.Context, a Action) error {
	if len(a.Clusters) != 1 {
		return fmt.Errorf("specify one cluster, for example: %s rollback eu-1 -n %s", p.Program, p.Namespace)
	}
	state, err := hubstate.Read(ctx, p.Hub, hubstate.Scope{Namespace: p.Namespace, With: hubstate.Rollouts})
	if err != nil {
		return err
	}
	wc, err := WorkloadCluster(a.Clusters[0], "namespace "+p.Namespace, state.WorkloadClusters)
	if err != nil {
		return err
	}
	spec, err := requestedRollback(state, wc)
	if err != nil {
		return err
	}
	undo := spec.Rollback
	p.describeRollback(state, wc, undo)
	digest := fmt.Sprintf("%.16x", sha256.Sum256(fmt.Append(nil, undo.Upgrade, undo.To, undo.NodeGroups, undo.Correction)))
	if err := p.checkDigest(digest); err != nil {
		return err
	}
	by, err := p.userName(ctx)
	if err != nil {
		return err
	}
	p.warnOfApproval(state, wc, undo, by)
	o := &fleetv1.RolloutAction{
		ObjectMeta: p.meta(Command(a.Verb), undo.Rollout),
		Spec: fleetv1.RolloutActionSpec{
			Rollout: undo.Rollout, Verb: a.Verb, Clusters: []string{wc.Path()}, Reason: p.Reason, Reference: p.Reference, By: by,
		},
	}
	p.printf("%s requests %s of %s in rollout %s.", by, a.Verb, wc.Path(), undo.Rollout)
	done, err := p.submit(ctx, actionRequest(o, []string{Command(a.Verb), wc.Path(), "--digest=" + digest}))
	if !done {
		return err
	}
	if ro := p.awaitFirstStatus(ctx, o); ro != nil {
		p.showWait(ro)
	}
	explain := fmt.Sprintf("%s explain %s -n %s", p.Program, wc.Path(), p.Namespace)
	p.suggest("Follow it with:", explain)
	if !wc.Status.DeclaredBy.UndoesWrites() { // The hub commits to Git itself.
		p.suggest("A file that has the release would install it again. When the rollback has finished, update the cluster's file with:", explain+" --manifest=…")
	}
	return nil
}

// requestedRollback asks the policies that have upgraded a cluster. Only the one that has changed it last can accept. If none does, it
// returns the refusal of the policy whose upgrade has started last.
func requestedRollback(state *hubstate.State, wc *fleetv1.WorkloadCluster) (fleetv1.RolloutSpec, error) {
	var refusals []string
	for _, of := range upgradingPolicies(state, wc) {
		spec, refusal := state.Series(of).RequestedRollback(wc.Path())
		if refusal == "" {
			return spec, nil
		}
		refusals = append(refusals, refusal)
	}
	message := cmp.Or(cmp.Or(refusals...), "the hub has no upgrade of "+wc.Path()+" by an existing policy, so there is nothing to roll back")
	if unread := state.ReadErrors(); len(unread) > 0 {
		message += ". That may be wrong, because some objects could not be read: " + strings.Join(unread, "; ")
	}
	return fleetv1.RolloutSpec{}, &RefusedError{message}
}

// upgradingPolicies returns the policies that have started an upgrade of a cluster, the last one first.
func upgradingPolicies(state *hubstate.State, wc *fleetv1.WorkloadCluster) (all []*fleetv1.RolloutPolicy) {
	upgrades := slices.SortedStableFunc(slices.Values(state.UpgradesOf(wc.Namespace, wc.Path())), func(a, b *fleetv1.ClusterUpgrade) int {
		return fleetv1.Instant(b.Status.StartedAt).Compare(fleetv1.Instant(a.Status.StartedAt))
	})
	for _, cu := range upgrades {
		ro := state.Rollout(cu.Namespace, cu.Spec.Rollout.Name)
		if ro == nil {
			continue
		}
		if of := state.Policy(ro.Namespace, ro.Spec.Policy.Name); of != nil && !slices.Contains(all, of) {
			all = append(all, of)
		}
	}
	return all
}

// awaitFirstStatus returns the Rollout that an action has created, once that waits or has started. It returns nil if that is not known
// within the timeout, which is no error: the action has succeeded.
func (p rollbackCommand) awaitFirstStatus(ctx context.Context, a *fleetv1.RolloutAction) *fleetv1.Rollout {
	all, _ := kube.List[fleetv1.Rollout](ctx, p.Hub, client.InNamespace(p.Namespace))
	i := slices.IndexFunc(all, func(ro *fleetv1.Rollout) bool { return ro.IsRollback() && ro.Spec.Action == a.Name })
	if i < 0 {
		return nil
	}
	ro := all[i]
	_, err := p.await(ctx, request{object: ro, list: &fleetv1.RolloutList{}, result: func() (string, error) {
		planning := ro.Status.Phase == "" || ro.Status.Phase == fleetv1.RolloutPlanning
		if planning && ro.Status.Until != fleetv1.UntilAct {
			return "", nil
		}
		return string(ro.Status.Phase), nil
	}})
	if err != nil {
		return nil
	}
	return ro
}

// showWait prints why a rollback has not started, and the command that ends that wait.
func (p rollbackCommand) showWait(ro *fleetv1.Rollout) {
	w := ro.Status.Waiting
	if w == nil {
		return
	}
	p.printf("Rollout %s has not started (%s): %s.", ro.Name, policy.Phrase(w.Reason), strings.TrimSuffix(w.Message, "."))
	bypass := func(gate string) string {
		return fmt.Sprintf(`%s upgrade-now %s %s --bypass=%s --for=8h -n %s --reason="…"`, p.Program, ro.Name, ro.Spec.Rollback.Cluster, gate, p.Namespace)
	}
	switch {
	case w.Freeze != "", w.Reason == policy.ReasonFrozen, w.Reason == policy.ReasonWouldNotFinishBeforeFreeze:
		p.suggest("Start it in spite of the Freeze, which requires the ClusterRole "+emergency+":", bypass("freeze"))
	case policy.ReasonIs(w.Reason, policy.ForWindow), w.Reason == policy.ReasonWindowTooShort:
		p.suggest("Start it outside its maintenance windows, which requires the ClusterRole "+emergency+":", bypass("calendar"))
	case w.Reason == policy.ReasonAwaitingApproval:
		p.suggest("Its requesters ("+policy.JoinNames(ro.Status.RequestedBy)+") cannot approve it. Ask someone else to run:",
			fmt.Sprintf(`%s approve %s -n %s --reason="…"`, p.Program, ro.Name, p.Namespace))
	case w.Reason == policy.ReasonPaused:
		p.suggestUnpausing(ro.Spec.Policy.Name)
	}
}
