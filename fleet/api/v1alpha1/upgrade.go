// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"cmp"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Order selects which node groups are upgraded, and in which order.
// +kubebuilder:validation:Enum=ControlPlaneFirst;ControlPlaneOnly;WorkersOnly
type Order string

// Values of upgrade.order.
const (
	// OrderControlPlaneFirst upgrades the control plane, then the workers. It is the default.
	OrderControlPlaneFirst Order = "ControlPlaneFirst"
	// OrderControlPlaneOnly upgrades the control plane alone.
	OrderControlPlaneOnly Order = "ControlPlaneOnly"
	// OrderWorkersOnly upgrades the workers alone; they never become newer than the control plane.
	OrderWorkersOnly Order = "WorkersOnly"
)

// SingleControlPlane selects whether to upgrade a cluster with one or two control plane machines, whose API is unavailable
// meanwhile.
// +kubebuilder:validation:Enum=Refuse;Allow;AllowMarked
type SingleControlPlane string

// Values of upgrade.singleControlPlane.
const (
	// SingleControlPlaneRefuse makes such clusters Ineligible(SingleControlPlane).
	SingleControlPlaneRefuse SingleControlPlane = "Refuse"
	// SingleControlPlaneAllow upgrades clusters with one control plane machine.
	SingleControlPlaneAllow SingleControlPlane = "Allow"
	// SingleControlPlaneAllowMarked upgrades such a cluster if it carries AllowSingleControlPlaneAnnotation. It is the default.
	SingleControlPlaneAllowMarked SingleControlPlane = "AllowMarked"
)

// Allows reports whether such a cluster is upgraded. marked means that it has AllowSingleControlPlaneAnnotation.
func (s SingleControlPlane) Allows(marked bool) bool {
	return s == SingleControlPlaneAllow || s == SingleControlPlaneAllowMarked && marked
}

// ManagedTopology selects whether a cluster with a ClusterClass is upgraded in place.
// +kubebuilder:validation:Enum=Refuse;Allow
type ManagedTopology string

// Values of upgrade.managedTopology.
const (
	// ManagedTopologyRefuse makes such clusters Ineligible(ManagedTopology). It is the default.
	ManagedTopologyRefuse ManagedTopology = "Refuse"
	// ManagedTopologyAllow upgrades clusters with a ClusterClass.
	ManagedTopologyAllow ManagedTopology = "Allow"
)

// Defaults of upgrade settings.
const (
	// DefaultMaxConcurrentMachines is one worker at a time.
	DefaultMaxConcurrentMachines int32 = 1
	// DefaultMachineTimeout is how long one attempt on a machine may take.
	DefaultMachineTimeout = 30 * time.Minute
	// DefaultMachineMaxAttempts is the number of attempts per machine.
	DefaultMachineMaxAttempts int32 = 3
	// DefaultMachineBackoff is the delay before a machine is retried.
	DefaultMachineBackoff = time.Minute
	// DefaultDrainTimeout is how long the drain of one node may take.
	DefaultDrainTimeout = 10 * time.Minute
	// DefaultProgressDeadline is how long a cluster may run without finishing a machine.
	DefaultProgressDeadline = 4 * time.Hour
	// DefaultHostedTimeout is how long the upgrade of a hosted control plane may take.
	DefaultHostedTimeout = 2 * time.Hour
	// DefaultWorkersWithin is how long workers may wait for the version of their control plane.
	DefaultWorkersWithin = 24 * time.Hour
)

// PolicyUpgrade configures the upgrade of each cluster. Omitted fields have the most cautious value.
//
// +kubebuilder:validation:XValidation:rule=`!has(self.drain) || !has(self.noDrain) || !self.noDrain`,message="upgrade.noDrain: cannot be combined with drain; write one of them, for example noDrain: true",fieldPath=".noDrain",reason=FieldValueForbidden
type PolicyUpgrade struct {
	// order selects which node groups are upgraded, and in which order. Default: ControlPlaneFirst.
	// +optional
	Order Order `json:"order,omitempty"`
	// maxConcurrentMachines limits the workers in progress in one cluster. Default 1. Control plane machines are always upgraded one
	// at a time.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`self >= 1 && self <= 1000`,message="upgrade.maxConcurrentMachines: must be 1 to 1000, for example 1"
	MaxConcurrentMachines *int32 `json:"maxConcurrentMachines,omitempty"`
	// machine configures timeouts and retries.
	// +optional
	Machine *PolicyMachine `json:"machine,omitempty"`
	// drain cordons and drains each node before its machine is refreshed, and uncordons it afterwards. The hub or the agent must
	// be allowed to read the kubeconfig Secrets of the workload clusters. By default, only a cluster with several nodes is drained, and
	// only when its minor version changes.
	// +optional
	Drain *Drain `json:"drain,omitempty"`
	// noDrain turns off the default drain, although Kubernetes requires it. Default: false.
	// +optional
	NoDrain bool `json:"noDrain,omitempty"`
	// progressDeadline is how long a cluster may run without finishing a machine. Default: 4h, or the time of all attempts on one
	// machine if that is longer.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') && duration(self) >= duration('1s') && duration(self) <= duration('8760h')`,message="upgrade.progressDeadline: must be a duration from 1s to 8760h, for example 4h"
	ProgressDeadline *metav1.Duration `json:"progressDeadline,omitempty"`
	// workersWithin limits how long workers may wait for a maintenance window after the control plane has started. With
	// target.clusterAPI it applies to the first worker, and in place to each pause until the last worker. Default: 24h with
	// clusterAPI, otherwise no limit.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') && duration(self) >= duration('1s') && duration(self) <= duration('8760h')`,message="upgrade.workersWithin: must be a duration from 1s to 8760h, for example 24h"
	WorkersWithin *metav1.Duration `json:"workersWithin,omitempty"`
	// finishInWindow keeps a cluster that fits into a whole maintenance window from starting in the rest of one. It does not delay a
	// repair, or a cluster that fits into no window. Default: true.
	// +optional
	FinishInWindow *bool `json:"finishInWindow,omitempty"`
	// hostedTimeout is how long the upgrade of a control plane without Nodes may take, such as that of Kamaji or EKS. Default 2h.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') && duration(self) >= duration('1s') && duration(self) <= duration('8760h')`,message="upgrade.hostedTimeout: must be a duration from 1s to 8760h, for example 2h"
	HostedTimeout *metav1.Duration `json:"hostedTimeout,omitempty"`
	// singleControlPlane is AllowMarked (default: only Clusters with the annotation fleet.windlass.dev/allow-single-control-plane),
	// Allow or Refuse. With target.clusterAPI it applies only to k0s with updateStrategy InPlace.
	// +optional
	SingleControlPlane SingleControlPlane `json:"singleControlPlane,omitempty"`
	// managedTopology selects whether a cluster with a ClusterClass is upgraded in place. Cluster API 1.14 and newer then reject
	// any other version in its spec.topology. Default: Refuse.
	// +optional
	ManagedTopology ManagedTopology `json:"managedTopology,omitempty"`
	// imageCheck is Strict (default), Wait or Warn. With Wait, a cluster is not upgraded while its new node image names another
	// version, is of another family than the policy's other clusters have, or would keep the running version. With Strict, it also
	// waits while its kubelet source is Unknown.
	// +optional
	ImageCheck ImageCheck `json:"imageCheck,omitempty"`
}

// Drain configures node drains.
type Drain struct {
	// timeout limits the drain of one node. Exceeding it fails the attempt. Default 10m.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') && duration(self) >= duration('1s') && duration(self) <= duration('24h')`,message="upgrade.drain.timeout: must be a duration from 1s to 24h, for example 10m"
	Timeout *metav1.Duration `json:"timeout,omitempty"`
}

// PolicyMachine configures the timeouts and retries of a machine.
//
// +kubebuilder:validation:XValidation:rule=`!has(self.expected) || !self.expected.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') || !(has(self.timeout) ? self.timeout : '30m').matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') || duration(self.expected) <= duration(has(self.timeout) ? self.timeout : '30m')`,message="upgrade.machine.expected: must not be longer than timeout, which is 30m by default, for example expected: 10m with timeout: 30m",fieldPath=".expected"
type PolicyMachine struct {
	// timeout limits one attempt. With target.clusterAPI, the cluster fails if no machine is replaced for this long. Default 30m.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') && duration(self) > duration('0s')`,message="upgrade.machine.timeout: must be a duration above zero, for example 30m, 1h30m"
	Timeout *metav1.Duration `json:"timeout,omitempty"`
	// expected is the duration of a machine until there are measurements. A machine starts only if that fits into the window. Default:
	// timeout.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') && duration(self) >= duration('1s') && duration(self) <= duration('8760h')`,message="upgrade.machine.expected: must be a duration from 1s to 8760h, for example 10m"
	Expected *metav1.Duration `json:"expected,omitempty"`
	// maxAttempts after which the machine is quarantined. Default: 3, but none follows a refresh that snapd has undone after
	// starting the new revision.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`self >= 1 && self <= 10`,message="upgrade.machine.maxAttempts: must be 1 to 10, for example 3"
	MaxAttempts *int32 `json:"maxAttempts,omitempty"`
	// backoff before the next attempt. Default 1m.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') && duration(self) >= duration('0s')`,message="upgrade.machine.backoff: must be a duration, for example 1m, 90s"
	Backoff *metav1.Duration `json:"backoff,omitempty"`
}

// UpgradeSettings are a policy's upgrade settings with every default filled in, as a ClusterUpgrade carries them.
type UpgradeSettings struct {
	// order of the node groups.
	// +required
	Order Order `json:"order"`
	// maxConcurrentMachines limits the workers in progress.
	// +required
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=1000
	MaxConcurrentMachines int32 `json:"maxConcurrentMachines"`
	// machine configures timeouts and retries.
	// +required
	Machine MachineSettings `json:"machine"`
	// drain configures the drain before each refresh. If it is absent, nodes are not drained.
	// +optional
	Drain *Drain `json:"drain,omitempty"`
	// singleControlPlane selects whether a cluster with one or two control plane machines is upgraded.
	// +required
	SingleControlPlane SingleControlPlane `json:"singleControlPlane"`
	// managedTopology selects whether a cluster with a ClusterClass is upgraded in place. Default: Refuse.
	// +optional
	ManagedTopology ManagedTopology `json:"managedTopology,omitempty"`
	// imageCheck selects whether the cluster waits if its new node image does not fit the current one. Default: Warn.
	// +optional
	ImageCheck ImageCheck `json:"imageCheck,omitempty"`
	// progressDeadline is how long the cluster may run without finishing a machine. If it is absent, there is no deadline.
	// +optional
	ProgressDeadline *metav1.Duration `json:"progressDeadline,omitempty"`
	// workersWithin is how long workers may have to wait for a maintenance window. If it is absent, there is no limit.
	// +optional
	WorkersWithin *metav1.Duration `json:"workersWithin,omitempty"`
	// finishInWindow keeps a cluster that fits into a whole maintenance window from starting in the rest of one. It does not delay a
	// repair, or a cluster that fits into no window. Default: false.
	// +optional
	FinishInWindow bool `json:"finishInWindow,omitempty"`
	// hostedTimeout is how long the upgrade of a control plane without Nodes may take. Default 2h.
	// +optional
	HostedTimeout *metav1.Duration `json:"hostedTimeout,omitempty"`
	// beforeStart handles the cluster if it is unreachable at its turn. Default: CatchUp.
	// +optional
	BeforeStart BeforeStart `json:"beforeStart,omitempty"`
	// deferralMax is how long the cluster owner can defer the upgrade; 0s disables deferrals, and 8760h sets no limit. Default 168h.
	// +optional
	DeferralMax *metav1.Duration `json:"deferralMax,omitempty"`
	// refreshedAfter requires each machine to be refreshed after this time.
	// +optional
	RefreshedAfter *metav1.Time `json:"refreshedAfter,omitempty"`
}

// MachineSettings are the timeouts and retries of a machine.
type MachineSettings struct {
	// timeout of one attempt.
	// +required
	Timeout metav1.Duration `json:"timeout"`
	// expected is the duration of a machine until there are measurements. Default: timeout.
	// +optional
	Expected *metav1.Duration `json:"expected,omitempty"`
	// maxAttempts after which the machine is quarantined.
	// +required
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=10
	MaxAttempts int32 `json:"maxAttempts"`
	// stopAfterUndo quarantines a machine as soon as snapd has undone a refresh after starting the new revision. It is true in place,
	// unless the policy sets maxAttempts.
	// +optional
	StopAfterUndo bool `json:"stopAfterUndo,omitempty"`
	// backoff before the next attempt.
	// +required
	Backoff metav1.Duration `json:"backoff"`
}

// Settings returns spec.upgrade with its defaults applied, and accepts a nil receiver. See RolloutPolicySpec.Settings.
func (u *PolicyUpgrade) Settings() UpgradeSettings {
	s := UpgradeSettings{
		Order:                 OrderControlPlaneFirst,
		MaxConcurrentMachines: DefaultMaxConcurrentMachines,
		Machine: MachineSettings{
			Timeout:     metav1.Duration{Duration: DefaultMachineTimeout},
			MaxAttempts: DefaultMachineMaxAttempts,
			Backoff:     metav1.Duration{Duration: DefaultMachineBackoff},
		},
		SingleControlPlane: SingleControlPlaneAllowMarked,
	}
	u = cmp.Or(u, &PolicyUpgrade{})
	s.ManagedTopology, s.HostedTimeout = cmp.Or(u.ManagedTopology, ManagedTopologyRefuse), u.HostedTimeout
	if u.Order != "" {
		s.Order = u.Order
	}
	if u.SingleControlPlane != "" {
		s.SingleControlPlane = u.SingleControlPlane
	}
	override(&s.MaxConcurrentMachines, u.MaxConcurrentMachines)
	if m := u.Machine; m != nil {
		override(&s.Machine.Timeout, m.Timeout)
		override(&s.Machine.MaxAttempts, m.MaxAttempts)
		override(&s.Machine.Backoff, m.Backoff)
		s.Machine.Expected = m.Expected
	}
	if u.Drain != nil {
		timeout := metav1.Duration{Duration: DefaultDrainTimeout}
		override(&timeout, u.Drain.Timeout)
		s.Drain = &Drain{Timeout: &timeout}
	}
	allAttempts := time.Duration(s.Machine.MaxAttempts) * s.Machine.Timeout.Duration
	s.ProgressDeadline = &metav1.Duration{Duration: max(DefaultProgressDeadline, allAttempts)}
	override(s.ProgressDeadline, u.ProgressDeadline)
	return s
}

// Settings returns the upgrade settings of the policy with all defaults applied, as they are stored at planning.
func (s *RolloutPolicySpec) Settings() UpgradeSettings {
	settings := s.Upgrade.Settings()
	settings.DeferralMax = s.deferralMax()
	settings.BeforeStart = BeforeStartCatchUp
	if u := s.Unreachable; u != nil && u.BeforeStart != "" {
		settings.BeforeStart = u.BeforeStart
	}
	settings.FinishInWindow = s.finishesInWindow()
	settings.ImageCheck = s.imageCheck()
	settings.RefreshedAfter = s.Target.RefreshedAfter
	setsAttempts := s.Upgrade != nil && s.Upgrade.Machine != nil && s.Upgrade.Machine.MaxAttempts != nil
	settings.Machine.StopAfterUndo = s.Target.ClusterAPI == nil && !setsAttempts
	if s.Target.ClusterAPI != nil {
		settings.ProgressDeadline = &metav1.Duration{Duration: settings.Machine.Timeout.Duration} // Cluster API itself never gives up
		settings.WorkersWithin = &metav1.Duration{Duration: DefaultWorkersWithin}
	}
	if s.Upgrade != nil && s.Upgrade.WorkersWithin != nil {
		settings.WorkersWithin = new(*s.Upgrade.WorkersWithin)
	}
	return settings
}

// TimeoutOfHosted returns hostedTimeout or its default.
func (s UpgradeSettings) TimeoutOfHosted() time.Duration {
	return cmp.Or(s.HostedTimeout, &metav1.Duration{Duration: DefaultHostedTimeout}).Duration
}

// override sets a value where one is given.
func override[T any](value, given *T) {
	if given != nil {
		*value = *given
	}
}
