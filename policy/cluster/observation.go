// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/method"
)

// Observation is one workload cluster as its ClusterUpgrade and its management cluster show it.
type Observation struct {
	// Intent of the hub for it. Empty counts as Wait.
	Intent policy.Intent
	// Hold says why no machine begins, in the words of the rollout, while the intent is Hold or Wait; the zero value: it does
	// not say.
	Hold policy.Waiting
	// NotAfter ends the intent Run: no machine begins later. Zero: no end.
	NotAfter time.Time
	// NotAfterFor is the role of the machines that NotAfter was worked out for: none of another role begins. Zero: any.
	NotAfterFor Role
	// NotAfterPool is the MachinePool that it was computed for, if any.
	NotAfterPool string
	// Order of owners. Zero: ControlPlaneFirst.
	Order policy.Order
	// AllowSingleControlPlane as in plan.Input.
	AllowSingleControlPlane bool
	// Recheck as in plan.Cluster.
	Recheck bool
	// NotBefore is when the first machine may begin; zero: at any time.
	NotBefore time.Time
	// ProgressDeadline is how long work may be allowed without a machine that ends; 0: no deadline.
	ProgressDeadline time.Duration
	// BeforeStart is what becomes of it while nothing was granted and its management cluster does not answer.
	BeforeStart BeforeStart
	// WaveOpen: the wave of the cluster is open, so that its turn may come any moment.
	WaveOpen bool

	// Phase, Reason, Message and LastError as stored: an end that was reached once is kept.
	Phase                      policy.ClusterPhase
	Reason, Message, LastError string
	// Since is when Phase or Reason last changed.
	Since time.Time
	// Settled as stored: an end after which nothing of ours is left needs no further look.
	Settled bool
	// StartedAt is when the first write was decided; zero: never (see Step.Starts).
	StartedAt time.Time
	// ProvenSince is since when every look said AllProven. The caller stores the time of the first Step with
	// AllProven and forgets it at the first without.
	ProvenSince time.Time
	// Worked is how long work was allowed since a machine ended, as stored (law 13). The caller keeps it by
	// Step.WorkAllowed.
	Worked policy.Clock

	// Blocked is for how long no machine could begin for a reason that is the cluster's own, while the rollout allowed work,
	// as stored. The caller keeps it by Step.CountBlocked.
	Blocked policy.Clock

	// Claimed: the claim was ours at the last look, as stored.
	Claimed bool
	// Rewrites counts how often something was written again that somebody else had taken off or changed, as stored. The
	// caller adds one for each Step.Rewrites, and begins anew with Step.Starts.
	Rewrites int
	// ChangedBy says who wrote there last, for people. It is needed from MaxRewrites on; empty: that is not known.
	ChangedBy string

	// Reachable: the management cluster answers; ReachMessage says why not. Everything from Present on was read from it.
	// A cluster that cannot be seen is not judged (law 14).
	Reachable    bool
	ReachMessage string
	// SilentSince is when the hub found that the management cluster does not answer, or is not ready. Zero: it has not
	// found that, and a failed read alone does not say it.
	SilentSince time.Time
	// Access: the hub may write there. If it answers, ReachMessage says why not.
	Access bool
	// Method of the upgrade.
	Method method.Name
	// Brief leaves policy.PartialUpgradeWarning out of messages.
	Brief bool
	// Replaced selects method.Replace.
	//
	// Deprecated: set Method.
	Replaced bool
	// Replacement is set where Cluster API replaces the machines.
	Replacement Replacement
	// Together: Cluster API goes on with the pools by itself once it was asked for the control plane.
	Together bool
	// Refused is why Cluster API would not accept what comes next, or could not do it; empty: it would, or was not asked.
	Refused string
	// ProviderAbsent: the existing controllers are to refresh machines there (refresh: Provider), and none is alive.
	ProviderAbsent bool
	// EngineAbsent: the engine is to run there (engine: Agent), and none is alive.
	EngineAbsent bool

	// Present: the Cluster with this UID exists.
	Present bool
	// Deleting: it is being deleted. Paused: it, or its controllers, are told to stand still.
	Deleting, Paused bool
	// RefusedClass is its ClusterClass, where its policy refuses clusters with one. Empty: nothing is refused.
	RefusedClass string
	// Claim on it.
	Claim Claim
	// Checks are the runs before and after this attempt to upgrade it.
	Checks []policy.Check
	// Deferral is what the cluster's owner asks for.
	Deferral Deferral
	// Health of the cluster as a whole.
	Health Verdict
	// HealthNeedsAction means that it is unlikely to become healthy by itself: no machine of a pool has a Node, or a part of it is not
	// supported.
	HealthNeedsAction bool
	// Evidence names the sources that have verified it, and what they do not cover.
	Evidence string
	// StartBefore is the permission on it now: no machine begins at or after it. Zero: none.
	StartBefore time.Time
	// Owners to upgrade, in any order.
	Owners []Owner
	// OtherKubelets are the kubelet versions of machines of no owner above, by role.
	OtherKubelets map[Role][]string
	// ForeignMachine is a machine that somebody else upgrades through the existing controllers; empty: none.
	ForeignMachine string
	// ProviderOrders are what the owners of the cluster, also those above, tell the existing controllers.
	ProviderOrders []ProviderOrders
}

// ClaimState is whose claim stands on a Cluster.
type ClaimState string

// The states of a claim. The zero value is no claim.
const (
	// ClaimNone: nobody's, or void.
	ClaimNone ClaimState = ""
	// ClaimOurs: of this ClusterUpgrade.
	ClaimOurs ClaimState = "Ours"
	// ClaimOther: of another one.
	ClaimOther ClaimState = "Other"
)

// Claim is the claim on a Cluster (law 2).
type Claim struct {
	// State tells whose it is.
	State ClaimState
	// By names the holder for people.
	By string
	// Since is when it was taken.
	Since time.Time
}

// Status is True, False or Unknown. The zero value is Unknown.
type Status string

// The statuses of a verdict.
const (
	True    Status = "True"
	False   Status = "False"
	Unknown Status = ""
)

// Verdict is a judgement with its reason. The zero value is Unknown.
type Verdict struct {
	// Status of the judgement. Any text but True and False counts as Unknown.
	Status Status
	// Message says why it is not True.
	Message string
}

// Good reports whether the judgement is True.
func (v Verdict) Good() bool { return v.Status == True }
