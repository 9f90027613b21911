// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"context"
	"fmt"
	"io"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy/text"
)

// windlass thaw eu-1 ends the Freezes that name only eu-1. Any other would also release clusters that the user has not named, so the
// command prints how to end that instead. The same goes for a deferral, which belongs to the cluster owner.

// thawCommand is windlass thaw. It has a state only if the user has named a cluster.
type thawCommand struct {
	commands *Commands
	state    *hubstate.State
}

// thawCluster fails if it has ended no Freeze.
func (t thawCommand) thawCluster(ctx context.Context, name string) error {
	p := t.commands
	wc, err := WorkloadCluster(name, "namespace "+p.Namespace, t.state.WorkloadClusters)
	if err != nil {
		return err
	}
	c := status.Of(t.state, p.Now).Cluster(wc.Namespace, wc.Path())
	var shared []*status.Freeze
	ended := 0
	for _, f := range c.Progress.Freezes {
		own := t.ownFreeze(f, wc)
		switch {
		case !f.Active:
		case own == nil:
			shared = append(shared, f)
		default:
			if ended++; ended > 1 && p.Output == "yaml" {
				_, _ = io.WriteString(p.Out, "---\n")
			}
			if err := t.endFreeze(ctx, own); err != nil {
				return err
			}
		}
	}
	t.suggestForSharedFreezes(wc, shared)
	t.suggestEndingDeferral(wc)
	switch {
	case ended > 0:
		return nil
	case len(shared) > 0:
		return fmt.Errorf("cluster %s has no Freeze of its own, so nothing was changed", c.Name)
	case !model.OwnerDefers(wc, p.Now):
		p.suggestContinuing(ctx, thaw, c.Name)
	}
	return fmt.Errorf("cluster %s is not frozen, so nothing was changed", c.Name)
}

// ownFreeze returns a copy of the object of a Freeze whose scope is exactly one cluster, or nil.
func (t thawCommand) ownFreeze(f *status.Freeze, wc *fleetv1.WorkloadCluster) *fleetv1.Freeze {
	for _, o := range t.state.Freezes {
		isOwn := equality.Semantic.DeepEqual(o.Spec.Scope, fleetv1.FreezeScope{Clusters: []string{wc.Path()}})
		if o.Name == f.Name && o.Namespace == f.Namespace && o.Namespace == wc.Namespace && isOwn {
			return o.DeepCopy()
		}
	}
	return nil
}

func (t thawCommand) suggestForSharedFreezes(wc *fleetv1.WorkloadCluster, shared []*status.Freeze) {
	p := t.commands
	for _, f := range shared {
		p.printf("Freeze %s still stops %s. It is not only for that cluster, and covers %s: %s.", f.Name, wc.Path(),
			text.Count(len(f.Clusters), "cluster"), term.Line(f.Reason))
		t.suggestStep(advice.Step{When: "End it for all of them with:", Verb: "thaw", Args: []string{f.Name}, Namespace: f.Namespace})
	}
	if len(shared) == 0 {
		return
	}
	for _, rollout := range rolloutsToActIn(t.state, wc, fleetv1.VerbUpgradeNow) {
		t.suggestStep(advice.Step{
			When: "Or upgrade only this cluster, which requires the ClusterRole " + emergency + ":", Verb: "upgrade-now", Args: []string{rollout},
			Clusters: []string{wc.Path()}, Flags: []string{"--bypass=freeze"}, Namespace: wc.Namespace,
		})
	}
}

func (t thawCommand) suggestEndingDeferral(wc *fleetv1.WorkloadCluster) {
	p := t.commands
	var removals []string
	if wc.Status.Hold != "" {
		p.printf("The owner of %s holds it: %s.", wc.Path(), term.Line(wc.Status.Hold))
		removals = append(removals, fleetv1.HoldAnnotation+"-")
	}
	if until := fleetv1.Instant(wc.Status.DeferUntil); until.After(p.Now) {
		p.printf("The owner of %s defers it until %s.", wc.Path(), text.When(until.UTC(), p.Now))
		removals = append(removals, fleetv1.DeferUntilAnnotation+"-")
	}
	if len(removals) > 0 {
		t.suggestStep(advice.Step{
			When: "End that in management cluster " + wc.Spec.ManagementCluster + " with:", Tool: advice.MemberKubectl, Verb: "annotate",
			Args: []string{"clusters.cluster.x-k8s.io/" + wc.Spec.Cluster.Name}, Namespace: wc.Spec.Cluster.Namespace, Flags: removals,
		})
	}
}

// suggestStep omits a command that the hub would refuse.
func (t thawCommand) suggestStep(step advice.Step) {
	p := t.commands
	if p.asText() && advice.Accepts(t.state, step, p.Now) {
		_, _ = io.WriteString(p.Out, term.Steps("", "", []advice.Step{step}, p.HubFlags))
	}
}

// namesCluster reports whether a name is the path of any cluster, or the end of one.
func namesCluster(s *hubstate.State, name string) bool {
	return slices.ContainsFunc(s.WorkloadClusters, func(wc *fleetv1.WorkloadCluster) bool { return isNamed(wc.Path(), name) })
}
