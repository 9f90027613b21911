// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Check is a test that RolloutPolicies of its namespace run before and after upgrades. Its result is Passed, Failed or Unknown.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:categories=windlass
// +kubebuilder:metadata:annotations="helm.sh/resource-policy=keep"
// +kubebuilder:metadata:annotations="fleet.windlass.dev/revision=12"
// +kubebuilder:metadata:labels="app.kubernetes.io/part-of=windlass"
// +kubebuilder:printcolumn:name="Builtin",type=string,JSONPath=`.spec.builtin`
// +kubebuilder:printcolumn:name="Timeout",type=string,JSONPath=`.spec.timeout`
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Why",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:validation:XValidation:rule=`size(self.metadata.name) <= 63`,message="metadata.name: must be at most 63 characters, for example error-rate",fieldPath=".metadata"
type Check struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty,omitzero"`
	// spec defines the test.
	// +required
	Spec CheckSpec `json:"spec"`
	// status reports whether the spec is valid.
	// +optional
	Status CheckStatus `json:"status,omitempty,omitzero"`
}

// CheckStatus reports whether a Check is valid. Its results are in CheckRuns.
type CheckStatus struct {
	// conditions contains Ready. If the spec is invalid, its message names the field, and each result is Unknown.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// observedGeneration is the last generation that was reconciled.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// Unreadable lists the values that could not be decoded. It is not stored.
	Unreadable string `json:"-"`
}

// CheckList is a list of Checks.
//
// +kubebuilder:object:root=true
type CheckList struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard list metadata.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty,omitzero"`
	// items contains the listed objects.
	Items []Check `json:"items"`
}

// CheckSpec defines a test.
//
// +kubebuilder:validation:XValidation:rule=`[has(self.builtin), has(self.objects), has(self.prometheus), has(self.job), has(self.webhook)].filter(given, given).size() == 1`,message="spec: exactly one of builtin, objects, prometheus, job and webhook is required, for example builtin: Workloads"
// +kubebuilder:validation:XValidation:rule=`!has(self.exemptBudgets) || has(self.builtin) && self.builtin == 'DisruptionBudgets'`,message="spec.exemptBudgets: applies to one builtin only, for example builtin: DisruptionBudgets",fieldPath=".exemptBudgets"
type CheckSpec struct {
	// builtin selects a built-in check.
	// +optional
	Builtin Builtin `json:"builtin,omitempty"`
	// exemptBudgets lists PodDisruptionBudgets that do not fail builtin DisruptionBudgets, as <namespace>/<name>. An asterisk matches any
	// part of either. A drain still respects them.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=50
	// +kubebuilder:validation:items:MaxLength=317
	// +kubebuilder:validation:items:XValidation:rule=`self.matches('^[-a-z0-9*]+/[-a-z0-9.*]+$')`,message="spec.exemptBudgets[]: must be <namespace>/<name>, for example kafka/events-*"
	ExemptBudgets []string `json:"exemptBudgets,omitempty"`
	// objects requires an expression to hold for Kubernetes objects.
	// +optional
	Objects *ObjectsCheck `json:"objects,omitempty"`
	// prometheus requires every series of a query to be within bounds.
	// +optional
	Prometheus *PrometheusCheck `json:"prometheus,omitempty"`
	// job requires a Job to complete.
	// +optional
	Job *JobCheck `json:"job,omitempty"`
	// webhook requests the result from an HTTP endpoint.
	// +optional
	Webhook *WebhookCheck `json:"webhook,omitempty"`
	// timeout is how long the check may take to pass. Default 10m.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') && duration(self) >= duration('1s') && duration(self) <= duration('24h')`,message="spec.timeout: must be a duration from 1s to 24h, for example 10m"
	Timeout *metav1.Duration `json:"timeout,omitempty"`

	// Default marks the Workloads check that a policy has without naming it. It is not stored. Unlike a user's Check, it stops no
	// upgrade of a cluster whose API the hub may not read or has never reached.
	Default bool `json:"-"`
	// Unknown lists the paths of unknown fields found during decoding. The result of such a Check is Unknown.
	Unknown []string `json:"-"`
}

// DefaultCheckTimeout is how long a check may take to pass.
const DefaultCheckTimeout = 10 * time.Minute

// TimeoutOrDefault returns timeout or its default.
func (s *CheckSpec) TimeoutOrDefault() time.Duration {
	if s.Timeout == nil {
		return DefaultCheckTimeout
	}
	return s.Timeout.Duration
}

// IsReadOnly reports whether a Check exists, and can be repeated without an effect.
func (s *CheckSpec) IsReadOnly() bool { return s != nil && s.Job == nil && s.Webhook == nil }

// NeedsCluster reports whether the check cannot run for a wave as a whole.
func (s *CheckSpec) NeedsCluster() bool {
	if p := s.Prometheus; p != nil {
		return strings.Contains(p.Query, "${cluster.") || strings.Contains(p.Query, "${managementCluster}")
	}
	return s.Default || s.NeedsAccess() != WorkloadAccessNone
}

// NeedsAccess returns the workloadAccess without which the check keeps a cluster from starting.
func (s *CheckSpec) NeedsAccess() WorkloadAccess {
	switch {
	case s.Default:
		return WorkloadAccessNone
	case s.Job != nil:
		return WorkloadAccessRunJobs
	case s.Builtin != "" || s.Objects != nil:
		return WorkloadAccessRead
	}
	return WorkloadAccessNone
}

// Builtin is a check that needs no configuration.
// +kubebuilder:validation:Enum=Workloads;DisruptionBudgets;Webhooks;RemovedAPIs
type Builtin string

// Values of spec.builtin.
const (
	// BuiltinWorkloads requires the workloads that were available before the upgrade to be available, and no node to be newly cordoned.
	BuiltinWorkloads Builtin = "Workloads"
	// BuiltinDisruptionBudgets finds PodDisruptionBudgets that would block a drain.
	BuiltinDisruptionBudgets Builtin = "DisruptionBudgets"
	// BuiltinWebhooks finds admission webhooks that reject requests because their Service is down.
	BuiltinWebhooks Builtin = "Webhooks"
	// BuiltinRemovedAPIs finds APIs in use that the target version no longer serves.
	BuiltinRemovedAPIs Builtin = "RemovedAPIs"
)

// CheckLocation is the cluster in which a check reads objects or runs a Job.
// +kubebuilder:validation:Enum=Workload;Management
type CheckLocation string

// Values of in.
const (
	// InWorkload is the cluster that is upgraded. It is the default.
	InWorkload CheckLocation = "Workload"
	// InManagement is its management cluster.
	InManagement CheckLocation = "Management"
)

// ObjectsCheck selects objects, and passes if an expression is true for each. Without a match it is Unknown.
//
// +kubebuilder:validation:XValidation:rule=`!(self.kind.lowerAscii() in ['secret', 'secrets', 'secretlist']) || self.apiVersion.matches('.+/')`,message="objects.kind: must not be Secret, since the results would disclose its contents",fieldPath=".kind"
type ObjectsCheck struct {
	// in is Workload (default) or Management. In the management cluster, only the namespace of the Cluster is read.
	// +optional
	In CheckLocation `json:"in,omitempty"`
	// apiVersion of the objects, such as apps/v1.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=317
	APIVersion string `json:"apiVersion"`
	// kind of the objects, such as Deployment.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Kind string `json:"kind"`
	// namespace of the objects. Default: all.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Namespace string `json:"namespace,omitempty"`
	// name selects one object.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`
	// selector selects objects by their labels.
	// +optional
	Selector *metav1.LabelSelector `json:"selector,omitempty"`
	// expression is CEL with the variable object, such as object.status.?readyReplicas.orValue(0) >= 2.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	Expression string `json:"expression"`
}

// PrometheusCheck is an instant query with bounds. An empty result, NaN, partial data and warnings are Unknown.
//
// +kubebuilder:validation:XValidation:rule=`has(self.min) || has(self.max)`,message="prometheus: min or max is required, for example max: '0.01'"
type PrometheusCheck struct {
	// secretRef names a Secret with the key url, and optionally token, headers and ca.crt.
	// +required
	SecretRef SecretRef `json:"secretRef"`
	// query is PromQL. Inside its strings, ${cluster.name}, ${cluster.namespace}, ${cluster.labels.KEY}, ${managementCluster}, ${wave} and
	// ${version} are replaced.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	Query string `json:"query"`
	// min is the lowest value that passes.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^-?[0-9]+([.][0-9]+)?([eE][-+]?[0-9]{1,2})?$')`,message="prometheus.min: must be a number in quotes, for example '0.99'"
	Min string `json:"min,omitempty"`
	// max is the highest value that passes.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^-?[0-9]+([.][0-9]+)?([eE][-+]?[0-9]{1,2})?$')`,message="prometheus.max: must be a number in quotes, for example '0.01'"
	Max string `json:"max,omitempty"`
}

// CheckLabel, with the value "true", allows checks to create Jobs from a CronJob.
const CheckLabel = "fleet.windlass.dev/check"

// JobCheck runs a Job once.
type JobCheck struct {
	// in is Workload (default) or Management.
	// +optional
	In CheckLocation `json:"in,omitempty"`
	// cronJob is the template of the Job, as <namespace>/<name>. It must have the label fleet.windlass.dev/check: "true".
	// +required
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9][-a-z0-9]*/[a-z0-9][-a-z0-9.]*$')`,message="job.cronJob: must be <namespace>/<name>, for example ops/smoke"
	CronJob string `json:"cronJob"`
}

// WebhookCheck posts to an endpoint. Only status 200 with {"result": "Passed"} or {"result": "Failed"} decides.
type WebhookCheck struct {
	// secretRef names a Secret with the key url, and optionally token, headers and ca.crt.
	// +required
	SecretRef SecretRef `json:"secretRef"`
}

// CheckPoint is when a check runs.
type CheckPoint string

// Values of at.
const (
	// BeforeWave keeps a wave from starting until the check passes.
	BeforeWave CheckPoint = "BeforeWave"
	// BeforeCluster keeps a cluster from starting until the check passes.
	BeforeCluster CheckPoint = "BeforeCluster"
	// AfterMachine must pass after each batch of machines that are upgraded in place. After the last one it runs as AfterCluster.
	AfterMachine CheckPoint = "AfterMachine"
	// AfterCluster must pass before a cluster has succeeded.
	AfterCluster CheckPoint = "AfterCluster"
	// Soak must pass in each upgraded cluster of a wave throughout its soak.
	Soak CheckPoint = "Soak"
	// Finally runs after a cluster that started has succeeded, failed or was cancelled, and is only reported.
	Finally CheckPoint = "Finally"
	// Manual is the point of a CheckRun that a user has created.
	Manual CheckPoint = "Manual"
)

// PolicyCheck runs a Check at one point of a rollout.
type PolicyCheck struct {
	// name of a Check in this namespace. A missing one is Unknown.
	// +required
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')`,message="checks[].name: must be the name of a Check, for example workloads"
	Name string `json:"name"`
	// at is the point of the rollout at which the check runs.
	// +required
	// +kubebuilder:validation:Enum=BeforeWave;BeforeCluster;AfterMachine;AfterCluster;Soak;Finally
	At CheckPoint `json:"at"`
	// waves limits the check to these waves, which may include canaries. Their checks also apply to any cluster that is the first
	// with a version or image. Default: all.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=21
	// +kubebuilder:validation:items:MaxLength=63
	Waves []string `json:"waves,omitempty"`
	// default marks the default check in the status of a Rollout. It has builtin Workloads, and no Check object. A policy cannot set it.
	// +optional
	Default bool `json:"default,omitempty"`
}

// SpecIn returns the content of the check, or nil if its Check is not among those of the namespace.
func (c PolicyCheck) SpecIn(checks []*Check) *CheckSpec {
	if c.Default {
		return &CheckSpec{Builtin: BuiltinWorkloads, Default: true}
	}
	if i := slices.IndexFunc(checks, func(o *Check) bool { return o.Name == c.Name }); i >= 0 {
		return &checks[i].Spec
	}
	return nil
}

// RunsAt reports whether the check has runs at a point.
func (c PolicyCheck) RunsAt(point CheckPoint) bool {
	isAfterLastMachine := c.At == AfterMachine && point == AfterCluster
	return c.At == point || isAfterLastMachine
}

// AppliesTo reports whether the check runs in a wave.
func (c PolicyCheck) AppliesTo(wave string) bool {
	return len(c.Waves) == 0 || slices.Contains(c.Waves, wave)
}

// WorkloadAccess is the level of access that checks have to the workload clusters of a management cluster.
// +kubebuilder:validation:Enum=None;Read;RunJobs
type WorkloadAccess string

// Values of spec.workloadAccess.
const (
	// WorkloadAccessNone allows nothing. An absent value does the same, but requires action.
	WorkloadAccessNone WorkloadAccess = "None"
	// WorkloadAccessRead allows reading objects other than Secrets.
	WorkloadAccessRead WorkloadAccess = "Read"
	// WorkloadAccessRunJobs also allows creating Jobs from labelled CronJobs.
	WorkloadAccessRunJobs WorkloadAccess = "RunJobs"
)

// Allows reports whether the access includes another one.
func (a WorkloadAccess) Allows(needed WorkloadAccess) bool {
	return needed == WorkloadAccessNone || a == needed || a == WorkloadAccessRunJobs
}
