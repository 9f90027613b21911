// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// Condition types. Ready, Reconciling and Stalled follow kstatus, so that `kubectl wait`, Flux and Argo CD work with every
// kind. Unknown always means that the state could not be observed, and never implies health.
const (
	// ReadyCondition summarizes an object. It is True if a ManagementCluster is usable, a RolloutPolicy is valid and planned, a
	// MaintenanceCalendar is valid, or a Rollout or ClusterUpgrade has succeeded.
	ReadyCondition = "Ready"
	// ReconcilingCondition is True while a Rollout or ClusterUpgrade progresses.
	ReconcilingCondition = "Reconciling"
	// StalledCondition is True if a Rollout or ClusterUpgrade requires action. A RolloutPolicy has it only while a halt or a broken
	// cluster requires action, and not in the first minute after an edit, so that a GitOps tool can apply the correction.
	StalledCondition = "Stalled"
	// UpToDateCondition reports whether every cluster of a RolloutPolicy runs its usable release. kstatus ignores it. A policy is never
	// Reconciling, since a GitOps tool would wait for days.
	UpToDateCondition = "UpToDate"

	// ReachableCondition reports whether a management cluster is reachable.
	ReachableCondition = "Reachable"
	// AuthorizedCondition reports whether the credential has the RBAC permissions that spec.access requires.
	AuthorizedCondition = "Authorized"
	// ClusterAPIInstalledCondition reports whether a management cluster serves Cluster API.
	ClusterAPIInstalledCondition = "ClusterAPIInstalled"
	// WriteConfinedCondition reports whether a management cluster refuses all changes by the hub that upgrades do not need. It is
	// absent with access: ReadOnly.
	WriteConfinedCondition = "WriteConfined"
	// CredentialExpiresCondition is True from 14 days before the hub's credential for a management cluster expires, or, with
	// spec.renewToken, while renewals keep failing or the token is about to expire; else it is absent. On a WorkloadCluster, it is True
	// from 30 days before the certificate in its kubeconfig expires.
	CredentialExpiresCondition = "CredentialExpires" //nolint:gosec // it holds no credential

	// HealthyCondition reports whether a workload cluster is healthy as Cluster API sees it.
	HealthyCondition = "Healthy"
	// StableCondition is HealthyCondition without the machines that are joining, or are being deleted on purpose. Soaks depend on it.
	StableCondition = "Stable"
	// ExternalChangeCondition is True once machines have changed their kubelet version outside a rollout. It is absent otherwise,
	// and is removed when a rollout claims the cluster.
	ExternalChangeCondition = "ExternalChange"
	// APIReachedCondition is True once the hub has read the API of a workload cluster, and stays True during outages. It is False if all
	// attempts so far have failed, and absent until the hub has workload access.
	APIReachedCondition = "APIReached"
	// PausedCondition is True if the Cluster is paused in its management cluster. The hub starts nothing in a paused Cluster.
	PausedCondition = "Paused"

	// OutsideWindowCondition of a ClusterUpgrade is True if machines were upgraded while none was allowed to start, and Unknown
	// while the hub cannot rule that out. It is absent otherwise.
	OutsideWindowCondition = "OutsideWindow"

	// ActiveCondition reports whether a Freeze is active.
	ActiveCondition = "Active"
	// HoldingCondition reports whether an active Freeze has stopped all its clusters.
	HoldingCondition = "Holding"
	// ValidCondition reports whether an Approval counts. Unknown does not count either.
	ValidCondition = "Valid"
)

// Reasons of a ManagementCluster.
const (
	// AvailableReason means that the management cluster is ready for use.
	// +windlass:reason=ManagementCluster
	AvailableReason = "Available"
	// ConnectingReason means that the hub has not connected yet.
	// +windlass:reason=ManagementCluster;event
	ConnectingReason = "Connecting"
	// KubeconfigInvalidReason means that the kubeconfig Secret cannot be used; the message has the cause.
	// +windlass:reason=ManagementCluster;act
	KubeconfigInvalidReason = "KubeconfigInvalid"
	// UnreachableReason means that probes or watches fail; the hub's log has the cause.
	// +windlass:reason=ManagementCluster;event
	UnreachableReason = "Unreachable"
	// ReachableReason means that the last probe succeeded.
	// +windlass:reason=ManagementCluster
	ReachableReason = "Reachable"
	// UnauthorizedReason means that the credential is rejected, or may not list clusters.
	// +windlass:reason=ManagementCluster;act
	UnauthorizedReason = "Unauthorized"
	// UpgradeNotPermittedReason means that it is ready, but an RBAC permission for upgrades is missing.
	// +windlass:reason=ManagementCluster;act
	UpgradeNotPermittedReason = "UpgradeNotPermitted"
	// NamespaceForbiddenReason means that it is ready, but the hub may not read some of its namespaces, for example because they were
	// deleted. Only their clusters are unreachable.
	// +windlass:reason=ManagementCluster;act
	NamespaceForbiddenReason = "NamespaceForbidden"
	// TooManyClustersReason means that it is ready, but clusters beyond `--max-clusters-per-member` (default 2000) are ignored,
	// newest first.
	// +windlass:reason=ManagementCluster;act
	TooManyClustersReason = "TooManyClusters"
	// AuthorizedReason means that the credential has the required RBAC permissions.
	// +windlass:reason=ManagementCluster
	AuthorizedReason = "Authorized"
	// ConfinedReason means that admission policies restrict the hub's writes.
	// +windlass:reason=ManagementCluster
	ConfinedReason = "Confined"
	// NotConfinedReason means that no admission policy restricts the hub's writes; run `windlass register`.
	// +windlass:reason=ManagementCluster;act
	NotConfinedReason = "NotConfined"
	// ExpiresSoonReason means that the credential expires within 14 days; run `windlass register --renew-token`. On a WorkloadCluster,
	// its kubeconfig expires within 30 days; delete that Secret.
	// +windlass:reason=ManagementCluster;act
	ExpiresSoonReason = "ExpiresSoon"
	// RenewalFailedReason means that the hub cannot renew its token; run `windlass register --renew-token`.
	// +windlass:reason=ManagementCluster;act
	RenewalFailedReason = "RenewalFailed"
	// MigrationRequiredReason means that the object has storage format 1; run `windlass migrate`.
	// +windlass:reason=ManagementCluster;act
	MigrationRequiredReason = "MigrationRequired"
	// NotAManagementClusterReason means that Cluster API is not installed.
	// +windlass:reason=ManagementCluster;act
	NotAManagementClusterReason = "NotAManagementCluster"
	// InstalledReason means that Cluster API is installed.
	// +windlass:reason=ManagementCluster
	InstalledReason = "Installed"
	// DuplicateReason means that an older ManagementCluster in this namespace covers the same cluster and namespaces, so this one
	// is ignored.
	// +windlass:reason=ManagementCluster;act
	DuplicateReason = "Duplicate"
	// AlsoRegisteredReason means that it is ready, and also registered in another namespace.
	// +windlass:reason=ManagementCluster
	AlsoRegisteredReason = "AlsoRegistered"
	// UnknownFieldReason means that the spec has an unknown field, so nothing starts; the message names the field.
	// +windlass:reason=ManagementCluster;act
	UnknownFieldReason = "UnknownField"
	// IdentityChangedReason means that a different cluster responds at the address, and is ignored.
	// +windlass:reason=ManagementCluster;act
	IdentityChangedReason = "IdentityChanged"
)

// Reasons of a WorkloadCluster.
const (
	// HealthyReason means that all node groups and machines are healthy.
	// +windlass:reason=WorkloadCluster
	HealthyReason = "Healthy"
	// UnhealthyReason means that a node group or machine is unhealthy; the message names it.
	// +windlass:reason=WorkloadCluster;event
	UnhealthyReason = "Unhealthy"
	// ScalingReason means that only machines that are joining, or are being deleted on purpose, keep it from being healthy; it is
	// Stable, so a soak continues.
	// +windlass:reason=WorkloadCluster
	ScalingReason = "Scaling"
	// NotObservedReason means that the health is unknown; on a ManagementCluster, the hub's permissions could not be checked.
	// +windlass:reason=WorkloadCluster;event
	NotObservedReason = "NotObserved"
	// PausedReason means that the Cluster is paused.
	// +windlass:reason=WorkloadCluster;act
	PausedReason = "Paused"
	// NotPausedReason means that the Cluster is not paused.
	// +windlass:reason=WorkloadCluster
	NotPausedReason = "NotPaused"
	// NotRenewableReason means that its kubeconfig expires within 30 days, and its provider does not own that Secret; replace the kubeconfig.
	// +windlass:reason=WorkloadCluster;act
	NotRenewableReason = "NotRenewable"
	// ExternalChangeReason means that kubelet versions changed outside a rollout; the next rollout clears this.
	// +windlass:reason=WorkloadCluster;event
	ExternalChangeReason = "ExternalChange"
	// RefreshRequestedReason means that a user has caused each such change, with the annotation of an in-place upgrade.
	// +windlass:reason=WorkloadCluster;event
	RefreshRequestedReason = "RefreshRequested"
)

// Reasons of a ClusterUpgrade's condition OutsideWindow; NotObservedReason is another.
const (
	// OutsideWindowReason means that machines were upgraded outside a maintenance window. The message names them.
	OutsideWindowReason = "OutsideWindow"
	// ControlPlaneUnfinishedReason means that the upgrade has stopped, and Cluster API may continue with the control plane at any
	// time.
	ControlPlaneUnfinishedReason = "ControlPlaneUnfinished"
)

// Reasons of a RolloutPolicy.
const (
	// PlannedReason means that the policy is valid and has a plan.
	PlannedReason = "Planned"
	// UpToDateReason means that every cluster runs the usable release.
	UpToDateReason = "UpToDate"
	// ClustersBehindReason means that clusters lack a release, even if that still waits for minAge or staging, or has failed.
	ClustersBehindReason = "ClustersBehind"
	// UpgradeUnfinishedReason means that the clusters run the release, but an upgrade has yet to succeed.
	UpgradeUnfinishedReason = "UpgradeUnfinished"
	// ClusterBrokenReason means that a cluster has broken after its upgrade.
	ClusterBrokenReason = "ClusterBroken"
	// InvalidReason means that the object is invalid. The message names the field, the value and an accepted form.
	InvalidReason = "Invalid"
)

// Reasons of a MaintenanceCalendar; InvalidReason and UnknownFieldReason are others.
const (
	// AcceptedReason means that the calendar or the Check is valid.
	// +windlass:reason=controls
	AcceptedReason = "Accepted"
)

// Reasons of a Freeze; UnknownFieldReason is another.
const (
	// StoppedReason means that no further machine can start.
	// +windlass:reason=controls
	StoppedReason = "Stopped"
	// StoppingReason means that machines may still start in the clusters in `status.notHolding`.
	// +windlass:reason=controls;event
	StoppingReason = "Stopping"
	// ProposalsOpenReason means that machines start only if someone merges a proposal in `status.notHolding`.
	// +windlass:reason=controls;event
	ProposalsOpenReason = "ProposalsOpen"
	// InForceReason means that the Freeze is active until its end or `windlass thaw`.
	// +windlass:reason=controls;act
	InForceReason = "InForce"
	// NotBegunReason means that the Freeze starts later.
	// +windlass:reason=controls;instant
	NotBegunReason = "NotBegun"
	// OverReason means that the Freeze has ended.
	// +windlass:reason=controls
	OverReason = "Over"
)

// Reasons of an Approval; UnknownFieldReason is another.
const (
	// CountedReason means that the Approval is valid.
	// +windlass:reason=controls
	CountedReason = "Counted"
	// DigestChangedReason means that the plan has changed; review and approve it again.
	// +windlass:reason=controls;act
	DigestChangedReason = "DigestChanged"
	// ExpiredReason means that `expiresAt` has passed.
	// +windlass:reason=controls;act
	ExpiredReason = "Expired"
	// AuthorUnverifiedReason means that no admission policy verified the author; run `windlass init`, then approve again.
	// +windlass:reason=controls;act
	AuthorUnverifiedReason = "AuthorUnverified"
	// RequestedBySelfReason means that the author of the Approval requested the change.
	// +windlass:reason=controls;act
	RequestedBySelfReason = "RequestedBySelf"
	// RequesterUnknownReason means that the policy has no `change.requestedBy`.
	// +windlass:reason=controls;act
	RequesterUnknownReason = "RequesterUnknown"
	// UnknownRolloutReason means that the Rollout or wave does not exist.
	// +windlass:reason=controls;act
	UnknownRolloutReason = "UnknownRollout"
	// ReplacedReason means that the author created a newer Approval.
	// +windlass:reason=controls
	ReplacedReason = "Replaced"
)

// Reasons that clients commonly check. Rollouts and ClusterUpgrades take theirs from the decisions (package policy),
// which this package must not import; docs/status.md explains every one.
const (
	// CanaryFailedReason means that a canary failed. No other cluster was changed.
	CanaryFailedReason = "CanaryFailed"
	// ClaimedByOtherReason means that another rollout is upgrading the cluster. The message names it.
	ClaimedByOtherReason = "ClaimedByOther"
	// MachineQuarantinedReason means that all attempts on a machine failed.
	MachineQuarantinedReason = "MachineQuarantined"
	// DowngradeReason means that the cluster is ineligible, because it is newer than the target.
	DowngradeReason = "Downgrade"
)
