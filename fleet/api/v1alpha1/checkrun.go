// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// CheckRun is one run of a Check and its result. The hub creates it before it evaluates anything, and deletes it when the rollout has
// ended, unless it has a baseline that is still needed. Deleting it earlier runs the check again.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:categories=windlass
// +kubebuilder:metadata:annotations="helm.sh/resource-policy=keep"
// +kubebuilder:metadata:annotations="fleet.windlass.dev/revision=12"
// +kubebuilder:metadata:labels="app.kubernetes.io/part-of=windlass"
// +kubebuilder:printcolumn:name="Check",type=string,JSONPath=`.spec.check`
// +kubebuilder:printcolumn:name="At",type=string,JSONPath=`.spec.at`
// +kubebuilder:printcolumn:name="Cluster",type=string,JSONPath=`.spec.cluster.name`
// +kubebuilder:printcolumn:name="Result",type=string,JSONPath=`.status.result`
// +kubebuilder:printcolumn:name="Since",type=date,JSONPath=`.status.since`
// +kubebuilder:printcolumn:name="Message",type=string,JSONPath=`.status.message`
type CheckRun struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty,omitzero"`
	// spec identifies the run.
	// +required
	Spec CheckRunSpec `json:"spec"`
	// status is the latest result.
	// +optional
	Status CheckRunStatus `json:"status,omitempty,omitzero"`
}

// CheckRunList is a list of CheckRuns.
//
// +kubebuilder:object:root=true
type CheckRunList struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard list metadata.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty,omitzero"`
	// items contains the listed objects.
	Items []CheckRun `json:"items"`
}

// CheckRunSpec identifies a run.
//
// +kubebuilder:validation:XValidation:rule=`has(self.check) != has(self.builtin) || has(self.check) && has(self.rollout)`,message="spec: exactly one of check and builtin is required, for example check: workloads"
type CheckRunSpec struct {
	// check is the name of the Check.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Check string `json:"check,omitempty"`
	// revision is the number of the Check's revision in the status of the Rollout. No other content is evaluated.
	// +optional
	Revision int32 `json:"revision,omitempty"`
	// builtin runs a built-in check without a Check object. In a run of the default check, check has its name.
	// +optional
	Builtin Builtin `json:"builtin,omitempty"`
	// at is the point of the rollout, or Manual.
	// +required
	// +kubebuilder:validation:Enum=BeforeWave;BeforeCluster;AfterMachine;AfterCluster;Soak;Finally;Manual
	At CheckPoint `json:"at"`
	// rollout that the run belongs to.
	// +optional
	Rollout *LocalRef `json:"rollout,omitempty"`
	// wave that the run belongs to.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Wave string `json:"wave,omitempty"`
	// clusterUpgrade is the name of the ClusterUpgrade that the run belongs to.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	ClusterUpgrade string `json:"clusterUpgrade,omitempty"`
	// workloadCluster is the name of the WorkloadCluster. It is absent in a run for a whole wave.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	WorkloadCluster string `json:"workloadCluster,omitempty"`
	// cluster is the Cluster of that WorkloadCluster.
	// +optional
	Cluster *ObjectRef `json:"cluster,omitempty"`
	// from lists the versions that the cluster had at planning.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=5
	// +kubebuilder:validation:items:MaxLength=64
	From []string `json:"from,omitempty"`
	// to is the target version.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	To string `json:"to,omitempty"`
	// noDrain is true if the upgrade drains no node, so that disruption budgets do not matter.
	// +optional
	NoDrain bool `json:"noDrain,omitempty"`
	// observes is true if the run watches an upgraded cluster for its policy, also after its rollout. It has no final result.
	// +optional
	Observes bool `json:"observes,omitempty"`

	// recordsBaseline is true if the run only records the state with which builtin Workloads compares later, or samples whether
	// an AfterMachine check applies.
	// +optional
	RecordsBaseline bool `json:"recordsBaseline,omitempty"`
	// stopped is true while the result is not needed. A Job that has started finishes.
	// +optional
	Stopped bool `json:"stopped,omitempty"`

	// Unreadable lists the values that could not be decoded. It is not stored.
	Unreadable string `json:"-"`
}

// CheckResult is the result of a check.
// +kubebuilder:validation:Enum=Passed;Failed;Unknown
type CheckResult string

// Values of status.result.
const (
	// CheckPassed means that there is evidence that the condition holds.
	CheckPassed CheckResult = "Passed"
	// CheckFailed means that there is evidence that it does not.
	CheckFailed CheckResult = "Failed"
	// CheckUnknown means that there is no evidence, for example because of an error.
	CheckUnknown CheckResult = "Unknown"
)

// Limits of a CheckRun's status.
const (
	// MaxFindings is the number of findings that a run lists.
	MaxFindings = 20
	// MaxBaselineExceptions is the number of unavailable workloads and cordoned nodes that a baseline can hold.
	MaxBaselineExceptions = 2000
	// MaxBaselineWorkloads is the number of workloads that a baseline lists.
	MaxBaselineWorkloads = 3000
	// MaxAPIServers is the number of API server processes whose counters a run remembers.
	MaxAPIServers = 5
)

// +structType=atomic

// CheckRunStatus is the latest result of a run.
type CheckRunStatus struct {
	// result is Passed, Failed or Unknown.
	// +optional
	Result CheckResult `json:"result,omitempty"`
	// message has the value or the cause.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Message string `json:"message,omitempty"`
	// findings lists the problems that a built-in check has found, those that block first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	Findings []Finding `json:"findings,omitempty"`
	// startedAt is when the timeout started. Time in which the run was not evaluated moves it.
	// +optional
	StartedAt *metav1.Time `json:"startedAt,omitempty"`
	// since is the start of the period in which each evaluation has had this result.
	// +optional
	Since *metav1.Time `json:"since,omitempty"`
	// observedAt is when the latest evaluation started.
	// +optional
	ObservedAt *metav1.Time `json:"observedAt,omitempty"`
	// running is true if the result is Unknown only because a Job or a measurement has not finished.
	// +optional
	Running bool `json:"running,omitempty"`
	// overdue is true if the check has not passed within its timeout.
	// +optional
	Overdue bool `json:"overdue,omitempty"`
	// done is true if the result is final.
	// +optional
	Done bool `json:"done,omitempty"`
	// finalAt is set while a read-only check fails beyond its timeout, and automatic recovery waits for it to pass again.
	// +optional
	FinalAt *metav1.Time `json:"finalAt,omitempty"`
	// graceUntil is the end of a grace period that an earlier release has started.
	//
	// Deprecated: Use finalAt.
	// +optional
	GraceUntil *metav1.Time `json:"graceUntil,omitempty"`
	// forgivenAt is when the check passed again within such a period.
	//
	// Deprecated: Use status.incidents of the policy.
	// +optional
	ForgivenAt *metav1.Time `json:"forgivenAt,omitempty"`
	// job is the Job of the run, from before its creation until it is deleted.
	// +optional
	Job *CheckJob `json:"job,omitempty"`
	// baseline is the state before the upgrade, if the run records it.
	// +optional
	Baseline *Baseline `json:"baseline,omitempty"`
	// apiServers holds the counters that builtin RemovedAPIs compares between two reads.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=5
	APIServers []APIServerSample `json:"apiServers,omitempty"`

	// Unreadable lists the values that could not be decoded. It is not stored.
	Unreadable string `json:"-"`
}

// InGrace reports whether the check has failed, and a grace period of an earlier release is running.
func (s *CheckRunStatus) InGrace() bool {
	return s.ForgivenAt == nil && s.ObservedAt.Before(s.GraceUntil)
}

// Finding is a problem in a workload cluster.
type Finding struct {
	// object that has the problem.
	// +required
	// +kubebuilder:validation:MaxLength=512
	Object string `json:"object"`
	// problem describes it.
	// +required
	// +kubebuilder:validation:MaxLength=512
	Problem string `json:"problem"`
	// fix describes how to resolve the problem.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Fix string `json:"fix,omitempty"`
	// warning is true if it does not fail the check.
	// +optional
	Warning bool `json:"warning,omitempty"`
}

// CheckJob identifies the Job of a run.
type CheckJob struct {
	// in is the cluster of the Job.
	// +optional
	In CheckLocation `json:"in,omitempty"`
	// cronJob is its template, as <namespace>/<name>.
	// +required
	// +kubebuilder:validation:MaxLength=128
	CronJob string `json:"cronJob"`
	// created is true once the hub has seen the Job. It is never created again after that.
	// +optional
	Created bool `json:"created,omitempty"`
}

// Baseline is the last good state of a workload cluster before its upgrade.
type Baseline struct {
	// unread is true if the default check could not read the cluster. Only the nodes of that upgrade are checked.
	// +optional
	Unread bool `json:"unread,omitempty"`
	// newest is the creation time of the newest workload. Later ones count only if they have the name of one in workloads.
	// +optional
	Newest *metav1.Time `json:"newest,omitempty"`
	// exceptions are hashes of the workloads that were unavailable and of the nodes that were cordoned.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=2000
	// +kubebuilder:validation:items:MaxLength=16
	Exceptions []string `json:"exceptions,omitempty"`
	// workloads counts the Pods of each workload. Beyond 3,000, fully available Deployments and StatefulSets are omitted.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=3000
	Workloads []WorkloadPods `json:"workloads,omitempty"`
	// damaged has the present Pods of the workloads that an earlier upgrade has left worse. AfterMachine checks compare with these.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=3000
	Damaged []WorkloadPods `json:"damaged,omitempty"`
}

// WorkloadPods counts the Pods of a Deployment, StatefulSet or DaemonSet.
type WorkloadPods struct {
	// kind of the workload.
	// +required
	// +kubebuilder:validation:MaxLength=16
	Kind string `json:"kind"`
	// name as <namespace>/<name>.
	// +required
	// +kubebuilder:validation:MaxLength=320
	Name string `json:"name"`
	// available Pods.
	// +optional
	Available int32 `json:"available,omitempty"`
	// desired Pods.
	// +optional
	Desired int32 `json:"desired,omitempty"`
}

// APIServerSample counts the writes to removed APIs in one API server process.
type APIServerSample struct {
	// process is its start time in seconds.
	// +required
	Process int64 `json:"process"`
	// writes is their number.
	// +optional
	Writes int64 `json:"writes,omitempty"`
	// since is when that number was first read.
	// +required
	Since metav1.Time `json:"since"`
	// grew is true if an earlier read had a lower number.
	// +optional
	Grew bool `json:"grew,omitempty"`
}

// RecordedCheck is the last result of a check.
type RecordedCheck struct {
	// name of the Check.
	// +required
	// +kubebuilder:validation:MaxLength=63
	Name string `json:"name"`
	// at is its point.
	// +required
	// +kubebuilder:validation:MaxLength=16
	At CheckPoint `json:"at"`
	// result is Passed, Failed or Unknown.
	// +required
	Result CheckResult `json:"result"`
	// message has the value or the cause.
	// +optional
	// +kubebuilder:validation:MaxLength=160
	Message string `json:"message,omitempty"`
}
