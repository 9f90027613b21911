// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// Observation is the state of a workload cluster, as read from its ClusterUpgrade and its management cluster.
type Observation struct {
	// Intent is set by the rollout. An empty value means Wait.
	Intent policy.Intent
	// Hold is the rollout's reason for the intent Hold or Wait, if it gave one.
	Hold policy.Waiting
	// NotAfter is the start deadline for machines under the intent Run. Zero means no limit.
	NotAfter time.Time
	// NotAfterFor is the role for which NotAfter was computed. If it is set, machines of other roles do not start.
	NotAfterFor Role
	// NotAfterPool is the MachinePool for which NotAfter was computed, if any.
	NotAfterPool string
	// Order selects and orders the node groups. It defaults to ControlPlaneFirst.
	Order policy.Order
	// AllowSingleControlPlane has the same meaning as in plan.Input.
	AllowSingleControlPlane bool
	// Recheck has the same meaning as in plan.Cluster.
	Recheck bool
	// RolledBackBy names the rollout that undoes the upgrade, if there is one.
	RolledBackBy string
	// NotBefore is the earliest time at which the first machine may start, if set.
	NotBefore time.Time
	// ProgressDeadline is how long work may be allowed without any machine finishing. Zero means no deadline.
	ProgressDeadline time.Duration
	// MachineTimeout is how long a Node may stay unready after its refresh.
	MachineTimeout time.Duration
	// BeforeStart applies if the management cluster is unreachable before the upgrade has started.
	BeforeStart BeforeStart
	// WaveOpen means that the cluster's wave is open, so the cluster may be started at any time.
	WaveOpen bool

	// Phase, Reason, Message, Fault and LastError are the stored status, which preserves a final result.
	Phase                             policy.ClusterPhase
	Reason, Message, Fault, LastError string
	// Since is when Phase or Reason last changed.
	Since time.Time
	// Settled is the stored Step.Settled. A finished upgrade that is settled needs no further cleanup.
	Settled bool
	// StartedAt is when the first write was decided, or zero before that (see Step.Starts).
	StartedAt time.Time
	// VerifiedSince is the time since which every Step has had AllVerified. The caller sets it at the first such Step, and clears it
	// at the first Step without AllVerified.
	VerifiedSince time.Time
	// Worked is how long work has been allowed since a machine last finished (invariant "Every level has a deadline"). The
	// caller updates it from Step.WorkAllowed and stores it.
	Worked policy.Clock

	// Blocked is how long a cluster-specific reason has blocked machines while the rollout allowed work. The caller updates it
	// with Step.CountBlocked and stores it.
	Blocked policy.Clock

	// BlockedAttempt is the stored Step.BlockedAttempt.
	BlockedAttempt BlockedAttempt
	// Claimed means that this upgrade held the claim in the previous reconcile.
	Claimed bool
	// Rewrites counts the writes that were repeated because another client reverted them. The caller increments it for
	// Step.Rewrites, resets it for Step.Starts, and stores it.
	Rewrites int
	// ChangedBy describes the client that wrote last, if known. It is needed for the message once no rewrite is left.
	ChangedBy string

	// Reachable means that the management cluster responds. Otherwise ReachMessage gives the cause, and the fields from Present
	// onward, which are read from it, are not evaluated (invariant "Isolated outages").
	Reachable    bool
	ReachMessage string
	// UnreachableSince is when the hub found the management cluster unreachable or not ready, or zero. A failed read alone does not
	// set it.
	UnreachableSince time.Time
	// Access means that the hub has write access. If it is false while Reachable is true, ReachMessage gives the cause.
	Access bool
	// Method is the upgrade method.
	Method policy.Method
	// Brief omits policy.PartialUpgradeWarning from messages.
	Brief bool
	// Replacement is set where Cluster API replaces the machines.
	Replacement Replacement
	// Together means that Cluster API upgrades the pools automatically after the control plane.
	Together bool
	// Refused explains why Cluster API would reject or fail to apply the next write. It is empty if the write is acceptable or
	// was not checked.
	Refused string
	// DryRunDenied means that Refused is the response of the API server.
	DryRunDenied  bool
	FailedRequest FailedRequest
	Recovery      Recovery
	Drain         Drain
	Deletion      Deletion
	// NoInstance is the stored Step.NoInstance.
	NoInstance bool
	// NewPods is whether the Pods of the upgraded nodes are no worse than before. It is Unknown without workload access, and unless NeedsNewPods.
	NewPods Verdict
	// Obstacle describes why the upgrade of a remaining node group is known to fail. It is empty while one is in progress.
	Obstacle string
	// ProviderAbsent means that refresh is Provider and the Canonical Kubernetes providers are not running.
	ProviderAbsent bool
	// EngineAbsent means that engine is Agent and no engine is running in the management cluster.
	EngineAbsent bool
	// EngineTooOld means that the agent which runs there is of a release that the hub no longer works with.
	EngineTooOld bool
	// DrainNotPermitted means that the upgrade drains nodes, and the engine lacks the permission for that.
	DrainNotPermitted bool

	// Present means that the Cluster with this UID exists.
	Present bool
	// Deleting means that the Cluster is being deleted, and Paused that its reconciliation is paused.
	Deleting, Paused bool
	// RefusedClass is the name of the cluster's ClusterClass if the policy refuses clusters that have one.
	RefusedClass string
	Claim        Claim
	// DeniedCheck describes a check of this upgrade that the registration does not allow.
	DeniedCheck string
	// Unrecorded means that this is a rollback whose start the rollout has yet to record (invariant "Intent before effect").
	Unrecorded bool
	// Checks are the runs before and after this upgrade attempt.
	Checks   []policy.Check
	Deferral Deferral
	// Health is the health of the cluster as a whole.
	Health Verdict
	// Quorum is set if the cluster may start although it is unhealthy. It is the part of its health that is still required.
	Quorum *Verdict
	// HealthNeedsAction means that it is unlikely to become healthy by itself: no machine of a pool has a Node, or a part of it is not
	// supported.
	HealthNeedsAction bool
	// Evidence describes the sources that verified the cluster, and the gaps in their coverage.
	Evidence string
	// K8sd is set for an in-place upgrade with workload access.
	K8sd K8sd
	// Unjoined names a control plane machine that k8sd refuses until the cluster is upgraded. Groups and Health omit such machines.
	Unjoined string
	// TemplateReleases are the changes that the hub has yet to make.
	TemplateReleases []TemplateRelease
	// StartBefore is the expiry of the current permission, or zero if there is none. No machine starts at or after it.
	StartBefore time.Time
	// Groups are the node groups to upgrade, in any order.
	Groups []NodeGroup
	// OtherKubelets are the kubelet versions of the machines outside Groups, by role.
	OtherKubelets map[Role][]string
	// ForeignMachine names a machine that another client is upgrading through the Canonical Kubernetes providers, if any.
	ForeignMachine string
	// ProviderOrders are the provider annotations of all node groups, including those in Groups.
	ProviderOrders []ProviderOrders
}

// ClaimState identifies who holds the claim on a Cluster.
type ClaimState string

// These are the states of a claim.
const (
	// ClaimNone means that there is no valid claim.
	ClaimNone ClaimState = ""
	// ClaimOurs means that this ClusterUpgrade holds the claim.
	ClaimOurs ClaimState = "Ours"
	// ClaimOther means that another ClusterUpgrade holds the claim.
	ClaimOther ClaimState = "Other"
)

// Claim is a ClusterUpgrade's exclusive lock on a Cluster (invariant "One claim").
type Claim struct {
	State ClaimState
	// By names the holder in messages.
	By string
	// Since is when the claim was acquired.
	Since time.Time
}

// Status is True, False or Unknown. The zero value is Unknown.
type Status string

// These are the statuses of a Verdict.
const (
	True    Status = "True"
	False   Status = "False"
	Unknown Status = ""
)

// Verdict is a status with an explanation. The zero value is Unknown.
type Verdict struct {
	// Status counts as Unknown unless it is True or False.
	Status Status
	// Message explains why the status is not True.
	Message string
}

// Good reports whether the status is True.
func (v Verdict) Good() bool { return v.Status == True }
