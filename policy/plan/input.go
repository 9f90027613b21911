// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"fmt"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// Candidate is one selected workload cluster, as the inventory knows it. Its labels are already compared with the
// policy's selectors.
type Candidate struct {
	// ID is the name of its WorkloadCluster; Path is what people write, "mgmt-a/shop/eu-1"; Member is the name of its
	// ManagementCluster.
	ID, Path, Member string
	// CanaryMatch: the policy names or selects it as a canary.
	CanaryMatch bool
	// WaveMatches are the indices of the waves that name or select it, ascending. Waves with a percentage and those with
	// rest are not among them.
	WaveMatches []int
	// AtTarget: every machine is proven at the target, so it needs no upgrade.
	AtTarget bool
	// Unchecked means that it has not passed the checks after its last upgrade. It is then planned even if it is AtTarget.
	Unchecked bool
	// Known: versions, architectures and replicas below have been read. If they have not, the whole plan waits (law 3).
	Known bool
	// ControlPlaneVersions and WorkerVersions are the distinct kubelet versions of its machines ("v1.33.4").
	ControlPlaneVersions, WorkerVersions []string
	// Carried says how many of the machines were last refreshed to this very target.
	Carried version.Carried
	// Architectures are the distinct architectures of its machines.
	Architectures []string
	// Kubelets is the kubelet version per architecture of a cluster AtTarget. If it is a canary, they are proven.
	Kubelets map[string]string
	// ControlPlaneReplicas is how many control plane machines it has.
	ControlPlaneReplicas int
	// AllowSingleControlPlane is as in Input, for this cluster alone.
	AllowSingleControlPlane bool
	// Unsupported says why it cannot be upgraded in place. Empty: it can.
	Unsupported string
	// Refusal is why its provider cannot carry out this target; without a reason it can.
	Refusal policy.Waiting
	// FailedBefore: an earlier rollout of this target did not succeed with it, and it is not to be taken again.
	FailedBefore bool
	// ClusterClass through which Cluster API manages it. Empty: it has none.
	ClusterClass string
	// DrainNotPermitted: the policy asks for drains, and nodes of its management cluster cannot be drained.
	DrainNotPermitted bool
}

// WaveSpec is one wave of the policy. Without Percent and Rest it takes the candidates that have its index in
// WaveMatches.
type WaveSpec struct {
	// Name of the wave, unique in its policy. The name of the catch-up wave may be used only in a plan of that wave alone.
	Name string
	// Percent of the selected clusters without the canaries, rounded up. They are taken from those that no earlier wave
	// has.
	Percent int
	// Rest: it takes all clusters that are left.
	Rest bool
	// MaxConcurrency is how many clusters are in flight at once. Zero: one.
	MaxConcurrency Amount
	// MaxFailures is how many may fail before the rollout halts. Zero: none.
	MaxFailures Amount
}

// Counts are the limits of a wave with so many planned clusters (law 5). That number never changes after the plan is
// committed; the limits may.
func (w WaveSpec) Counts(planned int) (maxConcurrency, maxFailures int) {
	return w.MaxConcurrency.AtLeastOne(planned), w.MaxFailures.Of(planned)
}

// Target is what to upgrade to.
type Target struct {
	// Text is the target as the protocol writes it: "channel=1.33-classic/stable".
	Text string
	// Version that machines must have in the end: "v1.33.9" (that minor, not older) or "v1.33" (that minor).
	Version string
	// Architecture of the target; empty: any. A revision needs it.
	Architecture string
	// MinorUpgrade: clusters of an older minor may be upgraded.
	MinorUpgrade bool
	// OnMovedHalt: a cluster that ends on a version that no canary proved halts the rollout.
	OnMovedHalt bool
	// RefreshedAfter: machines that were last refreshed before this instant are refreshed again, whatever they run. Zero:
	// not required.
	RefreshedAfter time.Time `json:",omitzero"`
	// Replaces: Cluster API replaces the machines, and moves the cluster to ClusterClass, if that is given.
	Replaces     bool   `json:",omitzero"`
	ClusterClass string `json:",omitzero"`
	// ControlPlaneTemplate and WorkerTemplate are the machine templates to which Cluster API moves a cluster without a ClusterClass,
	// if they are given.
	ControlPlaneTemplate string `json:",omitzero"`
	WorkerTemplate       string `json:",omitzero"`
	// MergePools allows pools with different templates to get the same one.
	MergePools bool `json:",omitzero"`
}

// Input is everything that a plan depends on.
type Input struct {
	// Target to upgrade to.
	Target Target
	// Order of owners inside a cluster. Zero: policy.ControlPlaneFirst.
	Order policy.Order
	// AllowSingleControlPlane: control planes of one or two machines may be upgraded, and are unavailable meanwhile.
	AllowSingleControlPlane bool
	// AllowManagedTopology: clusters with a ClusterClass may be upgraded in place, although Cluster API then refuses every
	// other version for them.
	AllowManagedTopology bool
	// Candidates are the selected clusters, in any order.
	Candidates []Candidate
	// NoCanaries: the policy says that there are none.
	NoCanaries bool
	// AbsentCanaries are the canaries of the policy that are not among the selected clusters, as written.
	AbsentCanaries []string
	// Waves in the policy's order, without the canaries.
	Waves []WaveSpec
	// AbsentNames are the names in waves or clusters that no cluster has, as written.
	AbsentNames []string
}

// check finds mistakes in the policy.
func (in Input) check() error {
	if _, err := version.Parse(in.Target.Version); err != nil {
		return &Error{Reason: policy.ReasonInvalid, Message: fmt.Sprintf("target.version: %v", err)}
	}
	if err := in.checkWaves(); err != nil {
		return err
	}
	switch {
	case len(in.AbsentCanaries) > 0:
		return planError(policy.ReasonClusterNotFound, "canaries %s are not among the selected clusters: correct them",
			policy.JoinNames(in.AbsentCanaries))
	case len(in.AbsentNames) > 0:
		return planError(policy.ReasonClusterNotFound, "no cluster is named %s: correct the name",
			policy.JoinNames(in.AbsentNames))
	case len(in.Candidates) == 0:
		return planError(policy.ReasonNoClusters, "the policy selects no cluster: change spec.clusters")
	}
	return nil
}

// checkWaves finds waves that contradict each other, and limits out of range.
func (in Input) checkWaves() error {
	names := map[string]bool{}
	for i, w := range in.Waves {
		if w.Percent < 0 || w.Percent > 100 || !w.MaxConcurrency.inRange(1) || !w.MaxFailures.inRange(0) {
			return planError(policy.ReasonInvalid, "wave %s: percent %d, maxConcurrency %s and maxFailures %s: use percentages from 1 to "+
				"100 (maxFailures from 0) and counts that are not negative", w.Name, w.Percent,
				w.MaxConcurrency, w.MaxFailures)
		}
		switch {
		case w.Name == CanaryWave || w.Name == catchUpWave && len(in.Waves) > 1:
			return planError(policy.ReasonInvalid, "waves[%d]: %s is a reserved name: choose another name", i,
				w.Name)
		case names[w.Name]:
			return planError(policy.ReasonInvalid, "waves[%d]: two waves are named %s: choose different names", i, w.Name)
		case w.Rest && i+1 < len(in.Waves):
			return planError(policy.ReasonInvalid, "waves[%d]: %s has rest: true, and %s comes after it: only the last wave may "+
				"have that", i, w.Name, in.Waves[i+1].Name)
		}
		names[w.Name] = true
	}
	return nil
}
