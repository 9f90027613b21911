// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// ApprovalGate requires Approvals before a cluster of a wave starts.
type ApprovalGate struct {
	// count is the number of distinct users who must approve. change.requestedBy must be set, and that user does not count.
	// +required
	// +kubebuilder:validation:XValidation:rule=`self >= 1 && self <= 10`,message="approval.count: must be 1 to 10, for example 1"
	Count int32 `json:"count"`
}

// LimitPer is the grouping of a limit.
// +kubebuilder:validation:Enum=ManagementCluster
type LimitPer string

// LimitPerManagementCluster counts the clusters in progress in each management cluster.
const LimitPerManagementCluster LimitPer = "ManagementCluster"

// Limit restricts concurrent upgrades per management cluster or per label value.
//
// +kubebuilder:validation:XValidation:rule=`has(self.per) != has(self.perLabel)`,message="limits[]: exactly one of per and perLabel is required, for example {per: ManagementCluster, max: 3}, or {perLabel: example.com/site, max: 1}"
// +kubebuilder:validation:XValidation:rule=`has(self.max)`,message="limits[].max: is required, for example max: 3",fieldPath=".max",reason=FieldValueRequired
type Limit struct {
	// per applies the limit to each management cluster.
	// +optional
	Per LimitPer `json:"per,omitempty"`
	// perLabel is the key of a label of WorkloadClusters; clusters without it count together.
	// +optional
	// +kubebuilder:validation:MaxLength=317
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')`,message="limits[].perLabel: must be the key of a label, for example example.com/site"
	PerLabel string `json:"perLabel,omitempty"`
	// max is the maximum number of clusters in progress.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`self >= 1 && self <= 10000`,message="limits[].max: must be 1 to 10000, for example 3"
	Max int32 `json:"max,omitempty"`
}

// BeforeStart selects the handling of a cluster that is unreachable at its turn.
// +kubebuilder:validation:Enum=CatchUp;Wait;Fail
type BeforeStart string

// Values of unreachable.beforeStart.
const (
	// BeforeStartCatchUp defers it to catch-up. It is the default.
	BeforeStartCatchUp BeforeStart = "CatchUp"
	// BeforeStartWait lets its wave wait for it.
	BeforeStartWait BeforeStart = "Wait"
	// BeforeStartFail counts it as failed.
	BeforeStartFail BeforeStart = "Fail"
)

// Defaults of a policy.
const (
	// DefaultUnreachableGrace is how long an unreachable cluster in progress keeps its slot in the wave.
	DefaultUnreachableGrace = 10 * time.Minute
	// UnlimitedDeferral is the value of deferral.max with which the hub never overrules a cluster owner.
	UnlimitedDeferral = 8760 * time.Hour
	// DefaultDeferralMax applies to a ClusterUpgrade without deferralMax.
	DefaultDeferralMax = 168 * time.Hour
	// DefaultCatchUpUntil is how long catch-up continues after the last wave.
	DefaultCatchUpUntil = 720 * time.Hour
	// DefaultHistoryLimit is how many Rollouts that have ended are kept.
	DefaultHistoryLimit = 5
)

// Unreachable configures the handling of unreachable management clusters.
type Unreachable struct {
	// grace is how long an unreachable cluster in progress keeps its slot in the wave. Default 10m.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') && duration(self) >= duration('1s') && duration(self) <= duration('24h')`,message="unreachable.grace: must be a duration from 1s to 24h, for example 10m"
	Grace *metav1.Duration `json:"grace,omitempty"`
	// beforeStart handles a cluster that is unreachable at its turn: CatchUp (default: defer it), Wait or Fail. A canary is never
	// deferred to catch-up.
	// +optional
	BeforeStart BeforeStart `json:"beforeStart,omitempty"`
	// maxUnknown is the number of unreachable clusters in progress above which nothing starts. Default: the wave's maxConcurrency.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`self >= 0 && self <= 10000`,message="unreachable.maxUnknown: must be 0 to 10000, for example 3"
	MaxUnknown *int32 `json:"maxUnknown,omitempty"`
}

// Deferral limits how long the annotations defer-until and hold of a Cluster are honored.
type Deferral struct {
	// max is the time after which the hub upgrades the cluster anyway; 0s disables deferrals. By default, and with 8760h, it never
	// does, and a deferral requires action after 14 days.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') && duration(self) >= duration('0s') && duration(self) <= duration('8760h')`,message="deferral.max: must be a duration from 0s to 8760h, for example 168h; 0s disables deferrals"
	Max *metav1.Duration `json:"max,omitempty"`
}

// Behind selects the handling of selected clusters that a rollout does not bring to the target: they were selected later, have new
// machines, failed or were skipped.
// +kubebuilder:validation:Enum=Report;Upgrade
type Behind string

// Values of catchUp.behind.
const (
	// BehindReport shows the clusters that are behind on the policy and changes nothing.
	BehindReport Behind = "Report"
	// BehindUpgrade upgrades the clusters that are behind in a further rollout, at the earliest an hour after the last one has ended.
	BehindUpgrade Behind = "Upgrade"
)

// CatchUp configures the time after the last wave.
type CatchUp struct {
	// behind is Report (list such clusters in the status) or Upgrade (start another rollout an hour after the last one has
	// succeeded, or at once for an expedited release, with the limits, approval and soak of the last wave). Default: Upgrade with
	// target.follow, unless the policy allows minor upgrades without patchedBy; otherwise Report.
	// +optional
	Behind Behind `json:"behind,omitempty"`
	// lateJoiners is deprecated and has no effect: clusters that are selected late are listed in status.behind. To upgrade them,
	// set behind: Upgrade.
	// +optional
	LateJoiners LateJoiners `json:"lateJoiners,omitempty"`
	// drift is deprecated and has no effect: clusters that leave the target are listed in status.behind. To upgrade them, set
	// behind: Upgrade.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`self != 'Correct'`,message="catchUp.drift: Correct is not supported; write catchUp.behind: Upgrade instead",reason=FieldValueForbidden
	Drift Drift `json:"drift,omitempty"`
	// until is how long catch-up lasts after the last wave. Default 720h.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') && duration(self) >= duration('1s') && duration(self) <= duration('8760h')`,message="catchUp.until: must be a duration from 1s to 8760h, for example 720h"
	Until *metav1.Duration `json:"until,omitempty"`
}

// Change names the change that a rollout belongs to.
type Change struct {
	// reference of the change.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:XValidation:rule=`self.trim() != ''`,message="change.reference: must not be empty, for example CHG0042"
	Reference string `json:"reference,omitempty"`
	// requestedBy is the user who requests the change, and must be the caller. It is required if Approvals are needed, and this user
	// cannot approve.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:XValidation:rule=`self.trim() != ''`,message="change.requestedBy: must not be empty, for example jane@example.com"
	RequestedBy string `json:"requestedBy,omitempty"`
}
