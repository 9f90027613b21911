// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
)

// Approve approves or rejects a wave for the current plan, and prints the clusters and settings that this covers. An empty
// name selects the wave that is waiting for approval.
func (p *Commands) Approve(ctx context.Context, decision fleetv1.Decision, rollout, name string) error {
	candidates, err := review{commands: p}.candidates(ctx, rollout)
	if err != nil {
		return err
	}
	ro := candidates[0]
	wave, err := waveToApprove(ro, name)
	if err != nil && len(candidates) == 2 && cmp.Or(name, fleetv1.WaveRollback) == fleetv1.WaveRollback {
		ro = candidates[1]
		wave, err = waveToApprove(ro, name)
	}
	if err != nil {
		return mentionRollbacks(err, candidates[1:])
	}
	if decision == fleetv1.DecisionRejected && wave.Approvals == nil && len(wave.Rejections) == 0 {
		return fmt.Errorf("wave %s needs no approval, so a rejection would not stop it; use %s freeze --policy %s -n %s", wave.Name, p.Program,
			ro.Spec.Policy.Name, p.Namespace)
	}
	return review{commands: p, decision: decision, rollout: ro, waves: []*fleetv1.WaveStatus{wave}}.run(ctx)
}

// ApproveWaves is Approve for several waves. Without names, it approves all that need an approval and can still start a cluster. For a
// policy, that includes its rollbacks.
func (p *Commands) ApproveWaves(ctx context.Context, rollout string, names []string) error {
	candidates, err := review{commands: p}.candidates(ctx, rollout)
	switch {
	case err != nil:
		return err
	case len(names) == 1 && len(candidates) > 1:
		return p.Approve(ctx, fleetv1.DecisionApproved, rollout, names[0])
	case len(names) > 0:
		candidates = candidates[:1]
	}
	// A digest identifies the one rollout that the user has reviewed.
	isReviewed := func(ro *fleetv1.Rollout) bool { return strings.HasPrefix(ro.Status.Digest, p.Digest) }
	if i := slices.IndexFunc(candidates, isReviewed); p.Digest != "" {
		candidates = []*fleetv1.Rollout{candidates[max(i, 0)]}
	}
	reviewed := 0
	for _, ro := range candidates {
		r := review{commands: p, decision: fleetv1.DecisionApproved, rollout: ro, followsAnother: reviewed > 0}
		if r.waves, err = r.wavesNamed(ctx, names); err != nil {
			return err
		}
		if len(r.waves) == 0 {
			continue
		}
		if err := r.run(ctx); err != nil {
			return err
		}
		reviewed++
	}
	if ro := candidates[0]; reviewed == 0 {
		return cmp.Or(checkPlanned(ro), fmt.Errorf("rollout %s has no wave that needs an approval and can still start a cluster", ro.Name))
	}
	return nil
}

// candidates returns the rollout that a name refers to. For the name of a policy, its rollbacks that lack an approval follow.
func (r review) candidates(ctx context.Context, name string) ([]*fleetv1.Rollout, error) {
	p := r.commands
	current, err := p.rollout(ctx, name)
	if err != nil || current.Name == name {
		return []*fleetv1.Rollout{current}, err
	}
	all, _ := kube.List[fleetv1.Rollout](ctx, p.Hub, client.InNamespace(p.Namespace)) // run warns if they cannot be listed.
	all = slices.DeleteFunc(all, func(ro *fleetv1.Rollout) bool {
		return !ro.IsRollback() || ro.Spec.Policy != current.Spec.Policy || ro.UID == current.UID || len(unapprovedWaves(ro)) == 0
	})
	return append([]*fleetv1.Rollout{current}, all...), nil
}

// mentionRollbacks adds the rollbacks that the user may have meant to an error about the current rollout.
func mentionRollbacks(err error, rollbacks []*fleetv1.Rollout) error {
	var names []string
	for _, ro := range rollbacks {
		names = append(names, ro.Name+" ("+ro.Spec.Rollback.Cluster+")")
	}
	if len(names) == 0 {
		return err
	}
	return fmt.Errorf("%w; these rollbacks need an approval: %s", err, policy.JoinNames(names))
}

// wavesNamed finds waves of the rollout. Without names, it returns all that need an approval and can still start a cluster.
func (r review) wavesNamed(ctx context.Context, names []string) (waves []*fleetv1.WaveStatus, err error) {
	ro := r.rollout
	if len(names) == 0 {
		upgrades, err := r.commands.upgrades(ctx, ro)
		if err != nil {
			return nil, err
		}
		names = append(unapprovedWaves(ro), wavesAwaitedInCatchUp(ro, upgrades)...)
	}
	for _, name := range names {
		wave, err := waveToApprove(ro, name)
		if err != nil && len(unapprovedWaves(ro)) > 1 {
			return nil, fmt.Errorf("%w; --all approves all that need it", err)
		}
		if err != nil {
			return nil, err
		}
		if !slices.Contains(waves, wave) {
			waves = append(waves, wave)
		}
	}
	return waves, nil
}

// unapprovedWaves returns the names of the waves that lack an approval for a cluster that can still start, or be retried.
func unapprovedWaves(ro *fleetv1.Rollout) (names []string) {
	for _, w := range ro.Status.Waves {
		canStart := ro.Status.EndedAt == nil && w.Pending+w.Deferred+w.Failed > 0
		if canStart && w.Approvals != nil && w.Approvals.Given < w.Approvals.Needed {
			names = append(names, w.Name)
		}
	}
	return names
}

// wavesAwaitedInCatchUp returns the waves whose deferred clusters wait for an approval. The status of such a wave does not show that: it
// keeps the approvals with which it was closed, and its deferred clusters count in the catch-up wave.
func wavesAwaitedInCatchUp(ro *fleetv1.Rollout, upgrades []*fleetv1.ClusterUpgrade) (names []string) {
	waits := ro.Status.Waiting != nil && ro.Status.Waiting.Reason == policy.ReasonAwaitingApproval
	if !waits || ro.Status.Phase != fleetv1.RolloutCatchingUp {
		return nil
	}
	for _, w := range ro.Status.Waves {
		if w.Approvals != nil && slices.ContainsFunc(upgrades, mayNeedApprovalOf(&w)) {
			names = append(names, w.Name)
		}
	}
	return names
}

// review is one decision about some waves of a rollout.
type review struct {
	commands *Commands
	decision fleetv1.Decision
	rollout  *fleetv1.Rollout
	waves    []*fleetv1.WaveStatus
	// followsAnother means that the command has already printed the review of another rollout.
	followsAnother bool
	// state is the namespace before the decision.
	state *hubstate.State
}

// run shows the waves, and then creates an Approval for each. All have the same digest.
func (r review) run(ctx context.Context) error {
	p, ro := r.commands, r.rollout
	r, err := r.withoutFinishedWaves(ctx)
	if err != nil || len(r.waves) == 0 {
		return err
	}
	// An approver may have a role that reads little more than the rollout. That must not prevent the decision.
	if r.state, err = p.readState(ctx, hubstate.Rollouts); err != nil {
		p.printf("Warning: the review lacks bypasses, rejections and warnings about the policy: %v.", err)
	}
	if r.followsAnother {
		p.printf("")
	}
	for _, wave := range r.waves {
		if err := p.showWave(ctx, ro, wave, r.approvalsOf(wave)); err != nil {
			return err
		}
		r.showBypass(wave)
		r.showRejections(wave)
	}
	if p.asText() && r.decision != fleetv1.DecisionRejected {
		_, _ = io.WriteString(p.Out, draft.NoticeText(draft.ReadRisks(ctx, p.Hub, []*fleetv1.Rollout{ro}, nil), p.HubFlags))
		r.warnOfUnmatchedNames()
	}
	if err := p.checkDigest(ro.Status.Digest); err != nil {
		return err
	}
	p.printf("")
	return r.submit(ctx)
}

// withoutFinishedWaves drops the waves in which no cluster can still start, and says so. An approval that comes before the next release
// has its rollout would otherwise go to the previous one.
func (r review) withoutFinishedWaves(ctx context.Context) (review, error) {
	p, ro := r.commands, r.rollout
	if r.decision != fleetv1.DecisionApproved || !p.asText() {
		return r, nil
	}
	upgrades, err := p.upgrades(ctx, ro)
	if err != nil {
		return r, err
	}
	r.waves = slices.DeleteFunc(slices.Clone(r.waves), func(w *fleetv1.WaveStatus) bool {
		mayStart := len(upgrades) == 0 || slices.ContainsFunc(upgrades, mayNeedApprovalOf(w))
		if ro.Status.EndedAt == nil && mayStart {
			return false
		}
		p.printf("No cluster of wave %s of rollout %s (%s) can still start, so nothing was approved. The next release needs its own "+
			"approval, once its rollout exists.", w.Name, ro.Name, ro.Spec.Target.Version)
		return true
	})
	return r, nil
}

// mayNeedApprovalOf matches the unfinished clusters of a wave. Any cluster may become a trial, which needs the approvals of the canaries.
func mayNeedApprovalOf(w *fleetv1.WaveStatus) func(*fleetv1.ClusterUpgrade) bool {
	isForAll := w.Canary || w.Name == fleetv1.WaveCatchUp
	return func(cu *fleetv1.ClusterUpgrade) bool {
		isFinished := cu.Status.Phase == fleetv1.UpgradeSucceeded || cu.Status.Phase == fleetv1.UpgradeRemoved
		inWave := isForAll || cu.Spec.Wave == w.Name
		return inWave && !isFinished
	}
}

func (r review) approvalsOf(wave *fleetv1.WaveStatus) []*fleetv1.Approval {
	return slices.DeleteFunc(slices.Clone(r.state.Approvals), func(a *fleetv1.Approval) bool {
		return a.Spec.Rollout != r.rollout.Name || a.Spec.Wave != wave.Name
	})
}

func (r review) submit(ctx context.Context) error {
	p, ro := r.commands, r.rollout
	by, err := p.userName(ctx)
	if err != nil {
		return err
	}
	if err := r.refuseRequester(by); err != nil {
		return err
	}
	does := "approve"
	if r.decision == fleetv1.DecisionRejected {
		does = "reject"
	}
	exact := []string{does, ro.Name}
	for i, wave := range r.waves {
		o := &fleetv1.Approval{
			ObjectMeta: p.meta(does, ro.Name),
			Spec: fleetv1.ApprovalSpec{
				Rollout: ro.Name, Wave: wave.Name, PlanDigest: ro.Status.Digest, Decision: r.decision,
				Reason: p.Reason, Reference: p.Reference, By: by,
			},
		}
		if len(r.waves) > 1 {
			o.Name += "-" + strconv.Itoa(i+1)
			p.printf("Wave %s:", wave.Name)
		}
		isFirst := i == 0 && !r.followsAnother
		if !isFirst && p.Output == "yaml" {
			_, _ = io.WriteString(p.Out, "---\n")
		}
		result := func() (string, error) { return r.result(o, wave) }
		if _, err := p.submit(ctx, request{kind: "Approval", object: o, list: &fleetv1.ApprovalList{}, role: editor, result: result}); err != nil {
			return err
		}
		exact = append(exact, wave.Name)
	}
	if p.isDryRun() && p.asText() {
		p.offerExactArgs(append(exact, "--digest="+ro.Status.Digest))
	}
	return nil
}

func checkPlanned(ro *fleetv1.Rollout) error {
	if ro.Status.Digest == "" {
		return fmt.Errorf("rollout %s has no plan yet, so there is nothing to approve", ro.Name)
	}
	return nil
}

// waveToApprove finds a wave by name. An empty name selects the first wave that needs more approvals.
func waveToApprove(ro *fleetv1.Rollout, name string) (*fleetv1.WaveStatus, error) {
	if err := checkPlanned(ro); err != nil {
		return nil, err
	}
	if name == "" && ro.Status.Phase == fleetv1.RolloutAwaitingApproval {
		name = ro.Status.Wave
	}
	catchingUp := ro.Status.Phase == fleetv1.RolloutCatchingUp // clusters of completed waves can still start
	var gated, all []string
	for i := range ro.Status.Waves {
		w := &ro.Status.Waves[i]
		missing := w.Approvals != nil && w.Approvals.Given < w.Approvals.Needed && (w.CompletedAt == nil || catchingUp)
		missing = missing || len(w.Rejections) > 0
		if w.Name == name || name == "" && missing {
			return w, nil
		}
		all = append(all, w.Name)
		if w.Approvals != nil {
			gated = append(gated, w.Name)
		}
	}
	switch {
	case name != "":
		return nil, fmt.Errorf("rollout %s has no wave %q%s", ro.Name, name, listKnownNames(name, all))
	case len(gated) == 0:
		return nil, fmt.Errorf("no wave of rollout %s needs an approval", ro.Name)
	}
	return nil, fmt.Errorf("no wave of rollout %s is waiting for approval; specify one: %s", ro.Name,
		strings.Join(gated, ", "))
}
