// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package next

import (
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// Planned is what a policy gives one cluster. Its Rollout is running, is simulated, or is assumed for a release that does not exist yet.
type Planned struct {
	Policy  *fleetv1.RolloutPolicy
	Rollout *fleetv1.Rollout
	Cluster *fleetv1.WorkloadCluster
	// Upgrade is nil if the cluster has the target already, or if no plan can be made.
	Upgrade *fleetv1.ClusterUpgrade
	// Assumed is the version that Assume was asked about, or empty. MissingValues names the values that it has made up.
	Assumed       string
	MissingValues []string
	// Started means that the hub has already changed the cluster.
	Started bool
	// Start is its expected start. SkipsUntil is the first window that is long enough for it, if it skips shorter ones. PausedUntil is
	// when it continues, if it needs several windows. Each is zero if it is unknown or does not apply.
	Start, SkipsUntil, PausedUntil time.Time
	// OverrulesDeferral means that deferral.max ends before the request of the cluster owner does.
	OverrulesDeferral bool
}

// Version returns the target of the cluster. It may be only a minor version.
func (p Planned) Version() string {
	if p.Assumed != "" || p.Rollout == nil {
		return p.Assumed
	}
	return p.Rollout.Spec.Target.Version
}

// Traits returns those of the method with which its policy upgrades clusters.
func (p Planned) Traits() policy.MethodTraits {
	return model.Method(p.Policy.Spec.Target.ClusterAPI).Traits()
}

// Unstored returns a Rollout of a policy for Plan.
func Unstored(p *fleetv1.RolloutPolicy, spec fleetv1.RolloutSpec) *fleetv1.Rollout {
	spec.Policy = fleetv1.LocalRef{Name: p.Name, UID: p.UID}
	spec.Defaults = spec.Defaults || spec.Rollback == nil // A rollback has inherited it.
	return &fleetv1.Rollout{Namespace: p.Namespace, Name: p.Name + "-next", UID: "next", Spec: spec}
}

// Plan returns the plan of a Rollout, and its hub as it would be once that is committed.
func Plan(h model.Hub, now time.Time) (model.Hub, plan.Plan, error) {
	in, err := h.Input()
	if err != nil {
		return h, plan.Plan{}, err
	}
	p, err := plan.Make(in)
	if err != nil {
		return h, p, err
	}
	h = model.Committed(h, p, outcome.Committed(h.Rollout.Status, p, now))
	if own := model.OwnUpgrades(h); len(model.ByName(own)) < len(own) { // The name of a handwritten WorkloadCluster does not end in a hash.
		for _, cu := range own {
			cu.Name = h.Rollout.Name + "-" + cu.Spec.WorkloadCluster.Name
		}
	}
	return h, p, nil
}
