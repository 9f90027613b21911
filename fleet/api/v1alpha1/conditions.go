// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// Condition types. Ready, Reconciling and Stalled are those that kstatus knows, so that `kubectl wait`, Flux and Argo CD
// understand every kind. Unknown always means that it could not be seen, never that it is well.
const (
	// ReadyCondition sums an object up. ManagementCluster: it can be worked with. RolloutPolicy: accepted, its references
	// resolve, planned. MaintenanceCalendar: it can be read. Rollout and ClusterUpgrade: succeeded.
	ReadyCondition = "Ready"
	// ReconcilingCondition is True while a Rollout or ClusterUpgrade progresses.
	ReconcilingCondition = "Reconciling"
	// StalledCondition is True where a Rollout or ClusterUpgrade does not move until a person acts.
	StalledCondition = "Stalled"

	// ReachableCondition tells whether a management cluster answers.
	ReachableCondition = "Reachable"
	// AuthorizedCondition tells whether the credential may do what the access asks for.
	AuthorizedCondition = "Authorized"
	// ClusterAPIInstalledCondition tells whether a management cluster serves Cluster API.
	ClusterAPIInstalledCondition = "ClusterAPIInstalled"
	// WriteConfinedCondition tells whether a management cluster refuses all changes by the hub that upgrades do not need. It is
	// absent with access: ReadOnly.
	WriteConfinedCondition = "WriteConfined"
	// CredentialExpiresCondition is True from 14 days before the hub's credential for a management cluster expires, or, with
	// spec.renewToken, while the renewal fails; else it is absent.
	CredentialExpiresCondition = "CredentialExpires" //nolint:gosec // it holds no credential

	// HealthyCondition tells whether a workload cluster is healthy as Cluster API sees it.
	HealthyCondition = "Healthy"
	// ExternalChangeCondition is True where machines changed their kubelet version while no rollout drove the cluster, since
	// then. It is absent otherwise, and goes when a rollout takes the cluster.
	ExternalChangeCondition = "ExternalChange"
	// PausedCondition is True where the Cluster is paused in its management cluster: the hub writes nothing to it but the
	// withdrawal of its own marks.
	PausedCondition = "Paused"

	// OutsideWindowCondition of a ClusterUpgrade is True where machines ended while their management cluster could not be seen
	// and no machine was to begin, Unknown while they may; else it is absent.
	OutsideWindowCondition = "OutsideWindow"

	// ActiveCondition tells whether a Freeze is in force.
	ActiveCondition = "Active"
	// HoldingCondition tells whether a Freeze that is in force has stopped all its clusters.
	HoldingCondition = "Holding"
	// ValidCondition tells whether an Approval counts. Unknown does not count either.
	ValidCondition = "Valid"
)

// Reasons of a ManagementCluster.
const (
	// AvailableReason: reachable, authorized, Cluster API served.
	AvailableReason = "Available"
	// ConnectingReason: nothing has been heard of it yet.
	ConnectingReason = "Connecting"
	// KubeconfigInvalidReason: the kubeconfig does not parse, or asks for an exec or auth plugin, which are refused.
	KubeconfigInvalidReason = "KubeconfigInvalid"
	// UnreachableReason: it does not answer; what is known of its clusters is old.
	UnreachableReason = "Unreachable"
	// ReachableReason: it answered the last probe.
	ReachableReason = "Reachable"
	// UnauthorizedReason: it refused the credential, or the hub may not read its clusters.
	UnauthorizedReason = "Unauthorized"
	// UpgradeNotPermittedReason: the hub may read its clusters, and lacks rights that it needs to upgrade them.
	UpgradeNotPermittedReason = "UpgradeNotPermitted"
	// TooManyClustersReason: it has more clusters than the hub takes up of one management cluster; the newest are left out.
	TooManyClustersReason = "TooManyClusters"
	// AuthorizedReason: the credential is accepted, and the hub may do there what it needs.
	AuthorizedReason = "Authorized"
	// ConfinedReason: the hub may change annotations there, and nothing else.
	ConfinedReason = "Confined"
	// NotConfinedReason: nothing but the hub itself keeps it from changing other fields.
	NotConfinedReason = "NotConfined"
	// ExpiresSoonReason: the hub's credential ends within 14 days, or has ended; the message says when.
	ExpiresSoonReason = "ExpiresSoon"
	// RenewalFailedReason: the hub could not renew its token (spec.renewToken); the message has the cause and the expiry.
	RenewalFailedReason = "RenewalFailed"
	// MigrationRequiredReason: it was stored in format 1, where engine: Hub had another meaning; windlass migrate converts it.
	MigrationRequiredReason = "MigrationRequired"
	// NotAManagementClusterReason: it answers and does not serve Cluster API.
	NotAManagementClusterReason = "NotAManagementCluster"
	// InstalledReason: it serves Cluster API.
	InstalledReason = "Installed"
	// DuplicateReason: an older ManagementCluster of the same namespace has the same cluster and overlapping namespaces; this one
	// is inert.
	DuplicateReason = "Duplicate"
	// AlsoRegisteredReason: all is well, and a ManagementCluster of another namespace has, or claims to have, the same cluster.
	AlsoRegisteredReason = "AlsoRegistered"
	// UnknownFieldReason: the spec has a field that is not known, misspelt perhaps. It is not acted on; the message names
	// the field. Of a RolloutPolicy likewise.
	UnknownFieldReason = "UnknownField"
	// IdentityChangedReason: behind the address answers another cluster than the one that was pinned.
	IdentityChangedReason = "IdentityChanged"
)

// Reasons of a WorkloadCluster.
const (
	// HealthyReason: every owner and machine is healthy.
	HealthyReason = "Healthy"
	// UnhealthyReason: something is not; the message says what.
	UnhealthyReason = "Unhealthy"
	// NotObservedReason: it has not been seen, or not since its management cluster fell silent.
	NotObservedReason = "NotObserved"
	// PausedReason: spec.paused of the Cluster, or the paused annotation on an owner.
	PausedReason = "Paused"
	// NotPausedReason: neither.
	NotPausedReason = "NotPaused"
	// ExternalChangeReason: the message says how many machines, of which owner, from and to which versions.
	ExternalChangeReason = "ExternalChange"
)

// Reasons of a ClusterUpgrade's condition OutsideWindow; NotObservedReason is another.
const (
	// OutsideWindowReason: the message names the machines, and between which instants they ended.
	OutsideWindowReason = "OutsideWindow"
	// ControlPlaneUnfinishedReason: the upgrade has stopped, and Cluster API continues with the control plane at any time.
	ControlPlaneUnfinishedReason = "ControlPlaneUnfinished"
)

// Reasons of a RolloutPolicy.
const (
	// PlannedReason: valid, references resolve, planned.
	PlannedReason = "Planned"
	// InvalidReason: the stored policy cannot be read; the message names the field, the text and a form that works.
	InvalidReason = "Invalid"
)

// Reasons of a MaintenanceCalendar; InvalidReason and UnknownFieldReason are others.
const (
	// AcceptedReason: it can be read, and opens and closes as it says.
	AcceptedReason = "Accepted"
)

// Reasons of a Freeze; UnknownFieldReason is another.
const (
	// StoppedReason means that no further machine of its clusters can start.
	StoppedReason = "Stopped"
	// StoppingReason means that the hub has not stopped all its clusters yet.
	StoppingReason = "Stopping"
	// InForceReason: what it covers does not begin.
	InForceReason = "InForce"
	// NotBegunReason: its from is ahead.
	NotBegunReason = "NotBegun"
	// OverReason: its until has passed.
	OverReason = "Over"
)

// Reasons of an Approval; UnknownFieldReason is another.
const (
	// CountedReason: it counts.
	CountedReason = "Counted"
	// DigestChangedReason: the plan is another than the one that was approved; the message says what changed.
	DigestChangedReason = "DigestChanged"
	// ExpiredReason: its expiresAt has passed.
	ExpiredReason = "Expired"
	// AuthorUnverifiedReason: nothing made sure that it was written by the one that it names.
	AuthorUnverifiedReason = "AuthorUnverified"
	// RequestedBySelfReason: its author is the one who requested the change.
	RequestedBySelfReason = "RequestedBySelf"
	// RequesterUnknownReason: the policy does not say who requested the change.
	RequesterUnknownReason = "RequesterUnknown"
	// UnknownRolloutReason: there is no such Rollout, or it has no such wave.
	UnknownRolloutReason = "UnknownRollout"
	// ReplacedReason: its author decided anew.
	ReplacedReason = "Replaced"
)

// Reasons that clients look for. Rollouts and ClusterUpgrades take theirs from the decisions (package policy),
// which this package must not import; docs/status.md explains every one.
const (
	// CanaryFailedReason: a canary failed; no other cluster was touched.
	CanaryFailedReason = "CanaryFailed"
	// ClaimedByOtherReason: another rollout drives the cluster; the message says which.
	ClaimedByOtherReason = "ClaimedByOther"
	// MachineQuarantinedReason: a machine failed as often as it may.
	MachineQuarantinedReason = "MachineQuarantined"
	// DowngradeReason: the target is older than what runs; Ineligible.
	DowngradeReason = "Downgrade"
)
