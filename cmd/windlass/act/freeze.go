// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// Scope selects the upgrades that a Freeze stops. Exactly one field must be set.
type Scope struct {
	All                                    bool
	Policies, Clusters, ManagementClusters []string
}

// Freeze creates a Freeze. A zero from means now, and a zero until means that the Freeze does not expire.
func (p *Commands) Freeze(ctx context.Context, s Scope, from, until time.Time) error {
	scope, about, err := p.scope(ctx, s)
	if err != nil {
		return err
	}
	by, err := p.userName(ctx)
	if err != nil {
		return err
	}
	o := &fleetv1.Freeze{
		ObjectMeta: p.meta("freeze", about),
		Spec: fleetv1.FreezeSpec{
			Scope: scope, From: fleetv1.WholeSeconds(from), Until: fleetv1.WholeSeconds(until),
			Reason: p.Reason, Reference: p.Reference, By: by,
		},
	}
	done, err := p.submit(ctx, request{
		kind: "Freeze", object: o, list: &fleetv1.FreezeList{}, role: editor,
		result: func() (string, error) { return freezeResult(o), nil },
	})
	held := meta.FindStatusCondition(o.Status.Conditions, fleetv1.HoldingCondition)
	if !done && held != nil {
		return UnconfirmedError{p.notHolding(o, held)}
	}
	if done && hasOpenProposals(o) {
		err = UnconfirmedError{p.openProposals(o, held)}
	}
	if done {
		p.warnOfHeldWaves(ctx, o)
		p.suggest("End it with:", fmt.Sprintf("%s thaw %s -n %s --reason …", p.Program, o.Name, p.Namespace))
	}
	return err
}

func hasOpenProposals(o *fleetv1.Freeze) bool {
	held := meta.FindStatusCondition(o.Status.Conditions, fleetv1.HoldingCondition)
	return held != nil && held.Reason == fleetv1.ProposalsOpenReason
}

// openProposals lists the proposals that a Freeze cannot stop. Waiting would not help, so it returns the error at once.
func (p *Commands) openProposals(o *fleetv1.Freeze, held *metav1.Condition) error {
	p.printf("It does not hold these clusters. Tell their reviewers not to merge, or delete the branches:")
	for _, c := range o.Status.NotHolding {
		p.item("%s: %s", c.Name, c.Message)
	}
	return fmt.Errorf("the Freeze is active, but %s", held.Message)
}

// notHolding lists the clusters that a Freeze has not stopped in time, and returns the error for that.
func (p *Commands) notHolding(o *fleetv1.Freeze, held *metav1.Condition) error {
	p.printf("Freeze %s is active, but %s.", o.Name, held.Message)
	for _, c := range o.Status.NotHolding {
		p.item("%s: %s", c.Name, c.Message)
	}
	p.suggest("Keep waiting with:", term.ForHub("kubectl wait", p.HubFlags)+" -n "+o.Namespace+" freeze/"+o.Name+" --for=condition=Holding")
	return fmt.Errorf("not all clusters have stopped within %s (--timeout)", text.Setting(p.Timeout))
}

// freezeResult returns the outcome from the status of a Freeze once the hub has stopped all that it can.
func freezeResult(o *fleetv1.Freeze) string {
	active := meta.FindStatusCondition(o.Status.Conditions, fleetv1.ActiveCondition)
	stopping := meta.IsStatusConditionFalse(o.Status.Conditions, fleetv1.HoldingCondition) && !hasOpenProposals(o)
	if active == nil || o.Status.Clusters == nil || stopping {
		return ""
	}
	count := term.Plural(int(*o.Status.Clusters), "cluster")
	return fmt.Sprintf("Freeze %s covers %s: %s.", o.Name, count, active.Message)
}

// scope resolves the names in a scope, since a misspelled name would stop nothing. about is used in the name of the Freeze.
func (p *Commands) scope(ctx context.Context, s Scope) (scope fleetv1.FreezeScope, about string, err error) {
	given := 0
	for _, is := range []bool{s.All, len(s.Policies) > 0, len(s.Clusters) > 0, len(s.ManagementClusters) > 0} {
		if is {
			given++
		}
	}
	if given != 1 {
		return scope, "", errors.New("exactly one of --all, --policy, --cluster and --management-cluster is required")
	}
	var known []string
	switch {
	case s.All:
		return fleetv1.FreezeScope{All: new(true)}, "all", nil
	case len(s.Policies) > 0:
		known, err = names[fleetv1.RolloutPolicy](ctx, p)
		scope.Policies, about = s.Policies, s.Policies[0]
	case len(s.ManagementClusters) > 0:
		known, err = names[fleetv1.ManagementCluster](ctx, p)
		scope.ManagementClusters, about = s.ManagementClusters, s.ManagementClusters[0]
	default:
		scope.Clusters, err = p.findInInventory(ctx, s.Clusters)
		if err == nil {
			about = scope.Clusters[0][strings.LastIndex(scope.Clusters[0], "/")+1:]
		}
		return scope, about, err
	}
	for _, name := range slices.Concat(scope.Policies, scope.ManagementClusters) {
		if err == nil && !slices.Contains(known, name) {
			err = fmt.Errorf("there is no %q in namespace %q%s", name, p.Namespace, listKnownNames(name, known))
		}
	}
	return scope, about, err
}

// findInInventory finds clusters in the inventory of the hub.
func (p *Commands) findInInventory(ctx context.Context, wanted []string) ([]string, error) {
	all, err := kube.List[fleetv1.WorkloadCluster](ctx, p.Hub, client.InNamespace(p.Namespace))
	if err != nil {
		return nil, err
	}
	return clusters(wanted, "namespace "+p.Namespace, pathsOf(all))
}

// warnOfHeldWaves says when a Freeze stops more clusters than it covers.
func (p *Commands) warnOfHeldWaves(ctx context.Context, o *fleetv1.Freeze) {
	s, err := p.readState(ctx, hubstate.Rollouts)
	if err != nil {
		return // The Freeze is in effect, and windlass status says that too.
	}
	for _, f := range status.Of(s, p.Now).Freezes {
		if f.Namespace == o.Namespace && f.Name == o.Name && len(f.Holds) > 0 {
			p.printf("Warning: it also holds the later waves of %s, which wait for a success among its clusters.", policy.JoinNames(f.Holds))
		}
	}
}
