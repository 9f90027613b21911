// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// RolloutPolicy defines a target version, the clusters to upgrade, their order and their pace. The hub creates a Rollout whenever
// the target changes.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=rp,categories=windlass
// +kubebuilder:metadata:annotations="helm.sh/resource-policy=keep"
// +kubebuilder:metadata:annotations="fleet.windlass.dev/revision=12"
// +kubebuilder:metadata:labels="app.kubernetes.io/part-of=windlass"
// +kubebuilder:printcolumn:name="Target",type=string,JSONPath=`.status.target`
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Why",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Stalled",type=string,JSONPath=`.status.conditions[?(@.type=="Stalled")].status`
// +kubebuilder:printcolumn:name="Action-Required",type=string,JSONPath=`.status.actionRequired.reason`
// +kubebuilder:printcolumn:name="Up-To-Date",type=string,JSONPath=`.status.conditions[?(@.type=="UpToDate")].status`
// +kubebuilder:printcolumn:name="State",type=string,JSONPath=`.status.conditions[?(@.type=="UpToDate")].reason`
// +kubebuilder:printcolumn:name="Oldest-Version",type=string,JSONPath=`.status.oldestVersion`
// +kubebuilder:printcolumn:name="Selected",type=integer,JSONPath=`.status.selected`
// +kubebuilder:printcolumn:name="Behind",type=integer,JSONPath=`.status.outdated`
// +kubebuilder:printcolumn:name="Paused",type=boolean,JSONPath=`.spec.paused`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Rollout",type=string,JSONPath=`.status.rollout`,priority=1
// +kubebuilder:printcolumn:name="Canaries",type=integer,JSONPath=`.status.canaries`,priority=1
// +kubebuilder:printcolumn:name="Problem",type=string,JSONPath=`.status.actionRequired.message`,priority=1
// +kubebuilder:validation:XValidation:rule=`size(self.metadata.name) <= 40`,message="metadata.name: must be at most 40 characters, for example k8s-1-33",fieldPath=".metadata"
// +kubebuilder:validation:XValidation:rule=`!has(self.spec.target) || !has(self.spec.target.follow) || !has(self.spec.target.follow.after) || self.spec.target.follow.after != self.metadata.name`,message="spec.target.follow.after: must name another policy, for example staging",fieldPath=".spec.target.follow.after"
type RolloutPolicy struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty,omitzero"`
	// spec is the desired state.
	// +required
	Spec RolloutPolicySpec `json:"spec"`
	// status is the observed state.
	// +optional
	Status RolloutPolicyStatus `json:"status,omitempty,omitzero"`
}

// RolloutPolicyList is a list of RolloutPolicies.
//
// +kubebuilder:object:root=true
type RolloutPolicyList struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard list metadata.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty,omitzero"`
	// items contains the listed objects.
	Items []RolloutPolicy `json:"items"`
}

// FailureBudget selects the clusters that count against maxFailures.
// +kubebuilder:validation:Enum=Observed;Reserved
type FailureBudget string

// Values of spec.failureBudget.
const (
	// BudgetObserved counts the failures that were seen. It is the default.
	BudgetObserved FailureBudget = "Observed"
	// BudgetReserved also counts clusters in progress as failures, so that the budget is never exceeded.
	BudgetReserved FailureBudget = "Reserved"
)

// RolloutPolicySpec is the desired state of a policy. target, clusters, canaries and one of calendars,
// calendarsByCluster and anyTime are required. With patchedBy, the clusters and their calendars come from those policies.
//
// +kubebuilder:validation:XValidation:rule=`has(self.target)`,message="spec.target: is required, for example {channel: 1.33-classic/stable}",fieldPath=".target",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`!has(self.clusters) || has(self.patchedBy) || has(self.clusters.selector) || has(self.clusters.managementClusterSelector) || has(self.clusters.names) || has(self.clusters.all)`,message="clusters: one of selector, managementClusterSelector, names and all is required, for example all: true",fieldPath=".clusters"
// +kubebuilder:validation:XValidation:rule=`!has(self.patchedBy) || !has(self.target) || has(self.target.follow) && has(self.target.follow.upTo) && !has(self.target.follow.after) && !has(self.target.follow.maxMinorsBehind)`,message="spec.patchedBy: requires target.follow with upTo, and without after and maxMinorsBehind, for example follow: {catalog: upstream, upTo: v1.36}",fieldPath=".patchedBy"
// +kubebuilder:validation:XValidation:rule=`!has(self.patchedBy) || !has(self.anyTime)`,message="spec.anyTime: cannot be combined with patchedBy, because each cluster keeps the windows of its patch policy; omit it",fieldPath=".anyTime",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule=`has(self.clusters) || has(self.patchedBy)`,message="spec.clusters: is required, for example {selector: {matchLabels: {tier: prod}}}, or {all: true}",fieldPath=".clusters",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`has(self.canaries)`,message="spec.canaries: is required: the clusters that are upgraded first, for example {names: [mgmt-a/shop/eu-1]}, or {none: true}",fieldPath=".canaries",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`has(self.calendars) || has(self.calendarsByCluster) || has(self.anyTime) || has(self.patchedBy)`,message="spec.calendars: is required, for example [eu-nights]; to upgrade at any time, write anyTime: true instead",fieldPath=".calendars",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`!has(self.target) || !has(self.target.clusterAPI) || !has(self.checks) || self.checks.all(c, c.at != 'AfterMachine')`,message="spec.checks: AfterMachine is for in-place upgrades; with target.clusterAPI, use AfterCluster and PodDisruptionBudgets",fieldPath=".checks",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule=`!has(self.calendars) || !has(self.anyTime)`,message="spec.calendars: cannot be combined with anyTime",fieldPath=".calendars",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule=`!has(self.calendarsByCluster) || !has(self.anyTime)`,message="spec.calendarsByCluster: cannot be combined with anyTime",fieldPath=".calendarsByCluster",reason=FieldValueForbidden
//
// +kubebuilder:validation:XValidation:rule=`!has(self.target) || !has(self.target.clusterAPI) || !has(self.upgrade) || !(has(self.upgrade.order) || has(self.upgrade.maxConcurrentMachines) || has(self.upgrade.drain) || has(self.upgrade.noDrain) || has(self.upgrade.managedTopology) || has(self.upgrade.progressDeadline) || has(self.upgrade.machine) && (has(self.upgrade.machine.maxAttempts) || has(self.upgrade.machine.backoff)))`,message="spec.upgrade: order, maxConcurrentMachines, drain, noDrain, managedTopology, progressDeadline, machine.maxAttempts and machine.backoff apply only to in-place upgrades; omit them with target.clusterAPI, where machine.timeout is the longest time in which no machine is replaced",fieldPath=".upgrade",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule=`!has(self.checks) || self.checks.all(c, !has(c.waves) || c.waves.all(name, name == 'canaries' || (has(self.waves) && size(self.waves) > 0 ? self.waves.exists(w, w.name == name) : name == 'rest')))`,message="spec.checks: each of waves must be canaries or the name of a wave, for example waves: [canaries]",fieldPath=".checks"
// +kubebuilder:validation:XValidation:rule=`!has(self.target) || !has(self.target.values)`,message="target.values: cannot be set in a policy; list the values in a VersionCatalog, and write, for example, valuesFrom: upstream",fieldPath=".target.values",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule=`!has(self.checks) || self.checks.all(c, !has(c.default))`,message="spec.checks: default is set only by the hub; omit it, and write, for example, {name: workloads, at: AfterCluster}",fieldPath=".checks",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule=`!has(self.rollback) || self.rollback == 'Never' || !has(self.recovery) || self.recovery != 'Manual'`,message="spec.rollback: Images and Patches cannot be combined with recovery: Manual; remove that, or write, for example, rollback: Never",fieldPath=".rollback"
// +kubebuilder:validation:XValidation:rule=`!has(self.target) || !has(self.target.follow) || !has(self.target.follow.afterTimeout) || (!has(self.recovery) || self.recovery != 'Manual') && !(has(self.canaries) && has(self.canaries.none))`,message="target.follow.afterTimeout: cannot be combined with recovery: Manual, and requires canaries, for example canaries: {names: [mgmt-a/shop/eu-1]}",fieldPath=".target.follow.afterTimeout"
type RolloutPolicySpec struct {
	// target is the version to upgrade to.
	// +optional
	Target Target `json:"target"`
	// patchedBy makes this the policy of one minor upgrade, to target.follow.upTo, and names the policies that patch its clusters,
	// staging first. It upgrades those of their clusters that are one minor version below, each in the windows of its patch policy.
	// clusters and calendars can only restrict that.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=20
	// +kubebuilder:validation:XValidation:rule=`size(self) > 0`,message="spec.patchedBy: must not be empty, for example [staging, production]"
	// +kubebuilder:validation:items:MaxLength=40
	// +kubebuilder:validation:items:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')`,message="spec.patchedBy: each must be the name of a RolloutPolicy, for example production"
	PatchedBy []string `json:"patchedBy,omitempty"`
	// clusters selects the workload clusters.
	// +optional
	Clusters ClusterSelection `json:"clusters"`
	// canaries are upgraded and verified before any wave starts.
	// +optional
	Canaries Canaries `json:"canaries"`
	// waves are upgraded in order. Each selected cluster that is not a canary belongs to the first wave that matches it.
	// Default: one wave, rest, which upgrades a tenth of its clusters at a time, and at least two.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=20
	// +kubebuilder:validation:XValidation:rule=`self.all(wave, !has(wave.rest)) || (has(self[size(self) - 1].rest) && self.filter(wave, has(wave.rest)).size() == 1)`,message="waves: rest: true selects all remaining clusters, so only the last wave can have it, for example [{name: early, percent: 10}, {name: rest, rest: true}]"
	// +kubebuilder:validation:XValidation:rule=`self.map(wave, has(wave.percent) ? wave.percent : 0).sum() <= 100`,message="waves: the percentages must not add up to more than 100, for example percent: 10 and percent: 90"
	Waves []Wave `json:"waves,omitempty"`
	// limits restricts concurrent upgrades over all waves, per management cluster or per label value. All limits apply.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	// +kubebuilder:validation:XValidation:rule=`size(self) > 0`,message="spec.limits: must not be empty, for example [{per: ManagementCluster, max: 3}]; omit it for no limits"
	Limits []Limit `json:"limits,omitempty"`
	// recovery is Automatic (default) or Manual. With Automatic, the hub supersedes a stopped rollout by a newer release, retries a
	// timeout once, replaces an unavailable canary, and verifies a release despite deferred clusters. Manual waits for a user.
	// +optional
	Recovery Recovery `json:"recovery,omitempty"`
	// rollback is Patches (default), Images or Never. With Images, a cluster returns to its previous node image if a new image of the same
	// version has broken it; outside staging, only until the end of its soak. Patches extends that to three days, aborts a new patch whose
	// machines get no Node, and installs a correction at once where no way back exists. With recovery: Manual, it is Never.
	// +optional
	Rollback Rollback `json:"rollback,omitempty"`
	// failureBudget is Observed (default: only failures count against maxFailures) or Reserved (clusters in progress also count).
	// +optional
	FailureBudget FailureBudget `json:"failureBudget,omitempty"`
	// calendars names MaintenanceCalendars of this namespace. Machines start only while all are open. A missing or invalid calendar is
	// closed. If several have a clusterSelector, each of those applies only to its own clusters, and a cluster that none of them selects
	// is not upgraded, and requires action.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=10
	// +kubebuilder:validation:XValidation:rule=`size(self) > 0`,message="spec.calendars: must not be empty, for example [eu-nights]; to upgrade at any time, write anyTime: true instead"
	// +kubebuilder:validation:items:MaxLength=253
	// +kubebuilder:validation:items:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')`,message="spec.calendars: each must be the name of a MaintenanceCalendar, for example eu-nights"
	Calendars []string `json:"calendars,omitempty"`
	// calendarsByCluster names MaintenanceCalendars that each apply to the clusters in their clusterSelector, such as one for each
	// region. A cluster that none of them selects is not upgraded, and requires action.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=50
	// +kubebuilder:validation:XValidation:rule=`size(self) > 0`,message="spec.calendarsByCluster: must not be empty, for example [eu, us]"
	// +kubebuilder:validation:items:MaxLength=253
	// +kubebuilder:validation:items:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')`,message="spec.calendarsByCluster: each must be the name of a MaintenanceCalendar, for example eu"
	CalendarsByCluster []string `json:"calendarsByCluster,omitempty"`

	// announce keeps the next upgrade of each cluster in the annotation windlass.dev/next-upgrade of its Cluster, and notifies webhooks
	// about a day ahead. A Cluster is never annotated if its ClusterClass reads its annotations. If the class has an external patch or
	// cannot be read, that requires writing true. Default: true.
	// +optional
	Announce *bool `json:"announce,omitempty"`

	// anyTime allows upgrades without a calendar of the policy. One whose clusterSelector matches a cluster still applies.
	// It cannot be combined with calendars or calendarsByCluster.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`self`,message="spec.anyTime: can only be true; otherwise omit it"
	AnyTime *bool `json:"anyTime,omitempty"`
	// checkWorkloads runs the built-in check Workloads after each cluster, in place also after each machine, and throughout the soak of
	// the canaries, or each soak of a minor upgrade. It does so wherever checks has no Check with that builtin, and needs no
	// Check object. Default: true.
	// +optional
	CheckWorkloads *bool `json:"checkWorkloads,omitempty"`
	// checks names further Checks to run, and when.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +listMapKey=at
	// +kubebuilder:validation:MaxItems=10
	Checks []PolicyCheck `json:"checks,omitempty"`
	// upgrade configures the upgrade of each cluster.
	// +optional
	Upgrade *PolicyUpgrade `json:"upgrade,omitempty"`
	// unreachable configures the handling of unreachable management clusters.
	// +optional
	Unreachable *Unreachable `json:"unreachable,omitempty"`
	// deferral limits how long a cluster owner can defer an upgrade.
	// +optional
	Deferral *Deferral `json:"deferral,omitempty"`
	// catchUp configures the time after the last wave.
	// +optional
	CatchUp *CatchUp `json:"catchUp,omitempty"`
	// priority orders policies that select the same unclaimed cluster: the higher value goes first, then the older policy. Default
	// 0.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`self >= -1000 && self <= 1000`,message="spec.priority: must be -1000 to 1000, for example 0 or 10"
	Priority *int32 `json:"priority,omitempty"`
	// change identifies the change request of the rollout, and is copied into records.
	// +optional
	Change *Change `json:"change,omitempty"`
	// historyLimit is how many Rollouts that have ended are kept, with their ClusterUpgrades. Older ones are deleted when their
	// RolloutRecords exist; the newest is never deleted. Default 5.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`self >= 0 && self <= 100`,message="spec.historyLimit: must be 0 to 100, for example 5"
	HistoryLimit *int32 `json:"historyLimit,omitempty"`
	// paused suspends the policy: no cluster or machine starts. Default: false.
	// +optional
	Paused bool `json:"paused,omitempty"`

	// Unknown lists the paths of unknown fields found during decoding. Such a policy is not accepted.
	Unknown []string `json:"-"`
}

// MinorUpgrade selects whether a cluster may change its minor version.
// +kubebuilder:validation:Enum=Refuse;Allow
type MinorUpgrade string

// Values of target.minorUpgrade.
const (
	// MinorUpgradeRefuse makes clusters of another minor Ineligible(MinorUpgradeNotAllowed). It is the default.
	MinorUpgradeRefuse MinorUpgrade = "Refuse"
	// MinorUpgradeAllow upgrades clusters of an earlier minor version, one minor at a time.
	MinorUpgradeAllow MinorUpgrade = "Allow"
)

// OnMoved selects the reaction to a version that no canary verified.
// +kubebuilder:validation:Enum=Halt;Continue
type OnMoved string

// Values of target.onMoved.
const (
	// OnMovedHalt halts the rollout. It is the default.
	OnMovedHalt OnMoved = "Halt"
	// OnMovedContinue continues the rollout, and reports the new version.
	OnMovedContinue OnMoved = "Continue"
)

// Target is the version to upgrade to. Exactly one of channel, revision, localPath and clusterAPI must be set.
//
// +kubebuilder:validation:XValidation:rule=`[has(self.channel), has(self.revision), has(self.localPath), has(self.clusterAPI)].filter(given, given).size() == 1`,message="target: exactly one of channel, revision, localPath and clusterAPI is required, for example channel: 1.33-classic/stable"
// +kubebuilder:validation:XValidation:rule=`!has(self.clusterAPI) || has(self.versions) || has(self.follow) || (has(self.version) && self.version.matches('^v[0-9]+[.][0-9]+[.]'))`,message="target.version: must be a full version with clusterAPI, for example v1.34.2",fieldPath=".version",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`!has(self.clusterAPI) || !has(self.refreshedAfter)`,message="target.refreshedAfter: cannot be combined with clusterAPI, which refreshes no machine",fieldPath=".refreshedAfter",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule=`!has(self.clusterAPI) || !has(self.onMoved)`,message="target.onMoved: cannot be combined with clusterAPI, whose version does not move",fieldPath=".onMoved",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule=`has(self.version) || !has(self.revision)`,message="target.version: is required with revision, for example v1.33.9",fieldPath=".version",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`has(self.version) || !has(self.localPath)`,message="target.version: is required with localPath, for example v1.33.9",fieldPath=".version",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`has(self.version) || has(self.versions) || has(self.follow) || !has(self.channel) || size(self.channel) == 0 || self.channel.matches('^[1-9][0-9]{0,2}[.][0-9]{1,3}([-/].*)?$')`,message="target.version: is required with a channel whose track does not start with a minor version, for example v1.33.9",fieldPath=".version",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`!has(self.version) || !has(self.channel) || !self.channel.matches('^[1-9][0-9]{0,2}[.][0-9]{1,3}([-/].*)?$') || (self.version + '.').startsWith('v' + self.channel.find('^[0-9]+[.][0-9]+') + '.')`,message="target.version: must have the minor version of the channel's track, for example v1.33.9 with channel 1.33-classic/stable",fieldPath=".version"
// +kubebuilder:validation:XValidation:rule=`has(self.architecture) || !has(self.revision)`,message="target.architecture: is required with revision, which is built for one architecture, for example amd64 or arm64",fieldPath=".architecture",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`!has(self.architecture) || has(self.revision)`,message="target.architecture: can only be set with revision; omit it, and select clusters by their labels",fieldPath=".architecture",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule=`[has(self.version), has(self.versions), has(self.follow)].filter(given, given).size() <= 1`,message="target: only one of version, versions and follow can be set, for example versions: [v1.33.9, v1.34.2]"
// +kubebuilder:validation:XValidation:rule=`!(has(self.versions) || has(self.follow)) || !has(self.refreshedAfter) && (has(self.clusterAPI) || has(self.channel) && self.channel.contains('${'))`,message="target: versions and follow require clusterAPI or a channel with ${minor}, for example channel: '${minor}-classic/stable', and cannot be combined with refreshedAfter"
// +kubebuilder:validation:XValidation:rule=`has(self.versions) || has(self.follow) || !has(self.channel) || !self.channel.contains('${')`,message="target.channel: ${minor} and ${version} require versions or follow; otherwise write the channel, for example 1.33-classic/stable",fieldPath=".channel"
// +kubebuilder:validation:XValidation:rule=`!has(self.follow) || (has(self.follow.upTo) || has(self.follow.maxMinorsBehind)) == (has(self.minorUpgrade) && self.minorUpgrade == 'Allow')`,message="target.follow.upTo: it or maxMinorsBehind must be set together with minorUpgrade: Allow, for example upTo: v1.35",fieldPath=".follow"
// +kubebuilder:validation:XValidation:rule=`!has(self.versions) || !has(self.minorUpgrade) || self.minorUpgrade != 'Allow' || self.versions.exists(v, !v.matches('^v1[.][0-9]{1,3}[.]')) || self.versions.map(v, int(v.split('.')[1])).max() - self.versions.map(v, int(v.split('.')[1])).min() < size(self.versions)`,message="target.versions: must not skip a minor version with minorUpgrade: Allow, for example [v1.32.11, v1.33.7, v1.34.2]",fieldPath=".versions"
// +kubebuilder:validation:XValidation:rule=`!has(self.valuesFrom) || has(self.clusterAPI) && !has(self.follow)`,message="target.valuesFrom: requires clusterAPI, and cannot be combined with follow, whose catalog has the values",fieldPath=".valuesFrom"
// +kubebuilder:validation:XValidation:rule=`has(self.channel) || !has(self.follow) || !has(self.follow.revisions) || !self.follow.revisions`,message="target.follow.revisions: requires channel, for example ${minor}-classic/stable",fieldPath=".follow.revisions"
type Target struct {
	// channel of the snap, such as 1.36-classic/stable, or ${minor}-classic/stable with versions or follow.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:XValidation:rule=`size(self) > 0`,message="target.channel: must not be empty, for example 1.33-classic/stable"
	// +kubebuilder:validation:XValidation:rule=`size(self) == 0 || self.replace('${minor}', '1').replace('${version}', 'v1').matches('^[A-Za-z0-9][-A-Za-z0-9._]*(/[A-Za-z0-9][-A-Za-z0-9._]*){0,2}$')`,message="target.channel: must be a snap channel, for example 1.33-classic/stable"
	Channel *string `json:"channel,omitempty"`
	// revision is a revision of the snap, such as "640". It requires architecture and version.
	// +optional
	// +kubebuilder:validation:MaxLength=10
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[1-9][0-9]*$')`,message="target.revision: must be the number of a snap revision, in quotes, for example '640'"
	Revision *string `json:"revision,omitempty"`
	// localPath is the absolute path of a snap file on each machine. It is installed as root without a signature check, so it must be
	// in a directory that --snap-folders of the hub and its agents allows.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:XValidation:rule=`self.matches('^/[^=[:space:]]+$')`,message="target.localPath: must be an absolute path, without spaces and =, for example /var/snaps/k8s.snap"
	LocalPath *string `json:"localPath,omitempty"`
	// clusterAPI upgrades clusters by setting version in their Cluster API objects. docs/reference/control-planes.md lists the supported
	// providers and their limits. Use {} to keep the ClusterClass and the machine templates.
	// +optional
	ClusterAPI *ClusterAPITarget `json:"clusterAPI,omitempty"`
	// version is the minimum kubelet version within a minor version, such as v1.36.9. With clusterAPI it is the exact version to
	// set. It is optional if the channel's track starts with a minor version.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`self.matches('^v[1-9][0-9]{0,2}[.][0-9]{1,3}([.][0-9]{1,4}(-[0-9A-Za-z][-0-9A-Za-z.]*)?([+][0-9A-Za-z][-0-9A-Za-z.]*)?)?$')`,message="target.version: must be a Kubernetes version, for example v1.33.9, v1.33"
	Version string `json:"version,omitempty"`
	// versions has at most one version for each minor version, instead of version. Each gets its own Rollout.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MaxLength=64
	// +kubebuilder:validation:items:XValidation:rule=`self.matches('^v1[.][0-9]{1,3}[.][0-9]{1,4}(-[0-9A-Za-z][-0-9A-Za-z.]*)?([+][0-9A-Za-z][-0-9A-Za-z.]*)?$')`,message="target.versions: each must be a full Kubernetes version, for example v1.33.9"
	// +kubebuilder:validation:XValidation:rule=`self.all(a, self.exists_one(b, b.find('^v1[.][0-9]+') == a.find('^v1[.][0-9]+')))`,message="target.versions: must have at most one version for each minor version, for example [v1.33.9, v1.34.2]"
	Versions []string `json:"versions,omitempty"`
	// follow takes the versions from a VersionCatalog, instead of version.
	// +optional
	Follow *Follow `json:"follow,omitempty"`
	// valuesFrom names the VersionCatalog that has the values of version or versions. With follow, they come from its catalog.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')`,message="target.valuesFrom: must be the name of a VersionCatalog, for example upstream"
	ValuesFrom string `json:"valuesFrom,omitempty"`
	// values is a Rollout's copy of the values that it uses. A policy cannot set it.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	Values []ReleaseValue `json:"values,omitempty"`
	// refreshedAfter requires each machine to be refreshed after this time, regardless of its version.
	// +optional
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:XValidation:rule=`self.matches('^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')`,message="target.refreshedAfter: must be an RFC 3339 time, for example 2026-12-01T00:00:00Z or 2026-12-01T02:00:00+01:00"
	RefreshedAfter *metav1.Time `json:"refreshedAfter,omitempty"`
	// minorUpgrade selects whether a cluster may change its minor version. Default: Refuse.
	// +optional
	MinorUpgrade MinorUpgrade `json:"minorUpgrade,omitempty"`
	// architecture is the CPU architecture of the machines, such as amd64, and is required with revision. Clusters with another one are
	// ineligible.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]+$')`,message="target.architecture: must be an architecture as in the status of a Node, for example amd64 or arm64"
	Architecture string `json:"architecture,omitempty"`
	// onMoved is the reaction if a cluster reaches a version that no canary verified: Halt (default) or Continue.
	// +optional
	OnMoved OnMoved `json:"onMoved,omitempty"`

	// snapsHeld declares that snap refresh k8s --hold has run on every node. With follow.revisions, a cluster is then refreshed by
	// revision instead of by channel, if the hub can read its Nodes and its templates hold the snap too. Default: false.
	// +optional
	SnapsHeld bool `json:"snapsHeld,omitempty"`
}

// ClusterSelection selects workload clusters: by their labels, those of their management clusters or both; by name; or all.
//
// +kubebuilder:validation:XValidation:rule=`!has(self.names) || !(has(self.selector) || has(self.managementClusterSelector) || has(self.all))`,message="clusters.names: cannot be combined with selector, managementClusterSelector or all",fieldPath=".names"
// +kubebuilder:validation:XValidation:rule=`!has(self.selector) || has(self.all) || (has(self.selector.matchLabels) && size(self.selector.matchLabels) > 0) || (has(self.selector.matchExpressions) && size(self.selector.matchExpressions) > 0)`,message="clusters.selector: must not be empty, for example matchLabels: {tier: prod}; to select every cluster, write all: true instead",fieldPath=".selector"
// +kubebuilder:validation:XValidation:rule=`!has(self.managementClusterSelector) || has(self.all) || (has(self.managementClusterSelector.matchLabels) && size(self.managementClusterSelector.matchLabels) > 0) || (has(self.managementClusterSelector.matchExpressions) && size(self.managementClusterSelector.matchExpressions) > 0)`,message="clusters.managementClusterSelector: must not be empty, for example matchLabels: {region: eu}; to select every cluster, write all: true instead",fieldPath=".managementClusterSelector"
// +kubebuilder:validation:XValidation:rule=`!has(self.all) || !(has(self.selector) && ((has(self.selector.matchLabels) && size(self.selector.matchLabels) > 0) || (has(self.selector.matchExpressions) && size(self.selector.matchExpressions) > 0)))`,message="clusters.all: cannot be combined with selector",fieldPath=".all"
// +kubebuilder:validation:XValidation:rule=`!has(self.all) || !(has(self.managementClusterSelector) && ((has(self.managementClusterSelector.matchLabels) && size(self.managementClusterSelector.matchLabels) > 0) || (has(self.managementClusterSelector.matchExpressions) && size(self.managementClusterSelector.matchExpressions) > 0)))`,message="clusters.all: cannot be combined with managementClusterSelector",fieldPath=".all"
type ClusterSelection struct {
	// selector matches labels of WorkloadClusters. With managementClusterSelector both must match.
	// +optional
	Selector *metav1.LabelSelector `json:"selector,omitempty"`
	// managementClusterSelector matches labels of ManagementClusters.
	// +optional
	ManagementClusterSelector *metav1.LabelSelector `json:"managementClusterSelector,omitempty"`
	// names of clusters, as <management cluster>/<namespace>/<name>.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=500
	// +kubebuilder:validation:items:MaxLength=360
	// +kubebuilder:validation:XValidation:rule=`size(self) > 0`,message="clusters.names: must not be empty, for example [mgmt-a/shop/eu-1]"
	// +kubebuilder:validation:items:XValidation:rule=`self.matches('^[a-z0-9-]+(/[a-z0-9.-]+){2}$')`,message="clusters.names: each must be <management cluster>/<namespace>/<name>, for example mgmt-a/shop/eu-1"
	Names []string `json:"names,omitempty"`
	// all selects every cluster.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`self`,message="clusters.all: can only be true; otherwise omit it"
	All *bool `json:"all,omitempty"`
	// except omits some of the selected clusters.
	// +optional
	Except *ClusterExceptions `json:"except,omitempty"`
	// continuouslyApplied selects whether to Omit (default) or Include the clusters whose version Flux, Argo CD or an operator keeps
	// applying, unless a ClusterRepository declares them. An omitted cluster requires action, unless this is written as Omit or another
	// policy includes it. It has no effect on upgrades in place.
	// +optional
	ContinuouslyApplied ContinuouslyApplied `json:"continuouslyApplied,omitempty"`
}

// Canaries selects the clusters that are upgraded first. Exactly one of names, selector and none must be set.
//
// +kubebuilder:validation:XValidation:rule=`[has(self.names), has(self.selector), has(self.none)].filter(given, given).size() == 1`,message="canaries: exactly one of names, selector and none is required, for example names: [mgmt-a/shop/eu-1], or none: true"
// +kubebuilder:validation:XValidation:rule=`!has(self.selector) || (has(self.selector.matchLabels) && size(self.selector.matchLabels) > 0) || (has(self.selector.matchExpressions) && size(self.selector.matchExpressions) > 0)`,message="canaries.selector: must not be empty, for example matchLabels: {tier: canary}",fieldPath=".selector"
type Canaries struct {
	// names of clusters, as <management cluster>/<namespace>/<name>. One that is not selected by the policy is an error.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=360
	// +kubebuilder:validation:XValidation:rule=`size(self) > 0`,message="canaries.names: must not be empty, for example [mgmt-a/shop/eu-1]"
	// +kubebuilder:validation:items:XValidation:rule=`self.matches('^[a-z0-9-]+(/[a-z0-9.-]+){2}$')`,message="canaries.names: each must be <management cluster>/<namespace>/<name>, for example mgmt-a/shop/eu-1"
	Names []string `json:"names,omitempty"`
	// selector matches labels of WorkloadClusters among the selected ones.
	// +optional
	Selector *metav1.LabelSelector `json:"selector,omitempty"`
	// none runs the rollout without canaries.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`self`,message="canaries.none: can only be true; otherwise omit it"
	None *bool `json:"none,omitempty"`
	// soakDuration is how long the canaries must stay healthy before the first wave starts. Default: 4h with target.follow,
	// otherwise 30m.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') && duration(self) <= duration('720h')`,message="canaries.soakDuration: must be a duration from 0s to 720h, for example 30m, 1h"
	SoakDuration *metav1.Duration `json:"soakDuration,omitempty"`
	// deadline halts the rollout if the canaries take longer. Only time in which work is allowed counts. Default: none.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') && duration(self) >= duration('1s') && duration(self) <= duration('8760h')`,message="canaries.deadline: must be a duration from 1s to 8760h, for example 2h"
	Deadline *metav1.Duration `json:"deadline,omitempty"`
	// approval is required before the canaries start.
	// +optional
	Approval *ApprovalGate `json:"approval,omitempty"`
}
