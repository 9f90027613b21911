// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"cmp"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// ClusterRepository is a Git branch that declares workload clusters of its namespace. For those clusters the hub commits a new version
// instead of writing it, and a GitOps tool applies the commit.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=crepo,categories=windlass
// +kubebuilder:metadata:annotations="helm.sh/resource-policy=keep"
// +kubebuilder:metadata:annotations="fleet.windlass.dev/revision=12"
// +kubebuilder:metadata:labels="app.kubernetes.io/part-of=windlass"
// +kubebuilder:printcolumn:name="URL",type=string,JSONPath=`.spec.url`
// +kubebuilder:printcolumn:name="Branch",type=string,JSONPath=`.spec.branch`
// +kubebuilder:printcolumn:name="Path",type=string,JSONPath=`.spec.path`
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Why",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type ClusterRepository struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty,omitzero"`
	// spec is the desired state.
	// +required
	Spec ClusterRepositorySpec `json:"spec"`
	// status is the observed state.
	// +optional
	Status ClusterRepositoryStatus `json:"status,omitempty,omitzero"`
}

// ClusterRepositoryStatus is the result of the last request. The hub connects only for a rollout, so there is no observedGeneration,
// for which a GitOps tool would wait.
type ClusterRepositoryStatus struct {
	// conditions has Ready from the first rollout on. It is True if the hub could fetch the branch, and the server offered a push.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=8
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// ClusterRepositoryList is a list of ClusterRepositories.
//
// +kubebuilder:object:root=true
type ClusterRepositoryList struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard list metadata.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty,omitzero"`
	// items contains the listed objects.
	Items []ClusterRepository `json:"items"`
}

// GitServerAnnotation holds the only HTTPS server that gets the credentials in the Secret of a ClusterRepository, as host or host:port.
// +windlass:annotation=users;Secret
const GitServerAnnotation = "fleet.windlass.dev/git-server"

// OnSyncTimeout selects what happens to a commit that the GitOps tool has not applied within syncTimeout.
// +kubebuilder:validation:Enum=Wait;Revert
type OnSyncTimeout string

// Values of onSyncTimeout.
const (
	// OnSyncTimeoutWait leaves the commit on the branch, and requires action.
	OnSyncTimeoutWait OnSyncTimeout = "Wait"
	// OnSyncTimeoutRevert reverts the commit and defers the cluster.
	OnSyncTimeoutRevert OnSyncTimeout = "Revert"
)

// ClusterRepositorySpec locates the manifests or Helm values of clusters.
//
// +kubebuilder:validation:XValidation:rule=`!has(self.pushBranch) || !has(self.branch) || !((self.branch + '/').startsWith(self.pushBranch + '/') || self.pushBranch.startsWith(self.branch + '/'))`,message="spec.pushBranch: must neither contain spec.branch nor be below it, for example windlass",fieldPath=".pushBranch"
type ClusterRepositorySpec struct {
	// url of the repository, with the scheme ssh or https.
	// +required
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule=`self.matches('^(https|ssh)://([^:@/?# ]+@)?[^@/?# ]+/[^?# ]+$') && !self.matches('^https://(gh[pousr]_|github_pat_|glpat-|[A-Za-z0-9]{40})[^/]*@')`,message="spec.url: must be an ssh or https URL without a password, a token or a query, for example ssh://git@git.example.com/platform/clusters.git"
	URL string `json:"url"`
	// branch that the GitOps tool applies. Without pushBranch, the hub pushes to it.
	// +required
	// +kubebuilder:validation:MaxLength=200
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[A-Za-z0-9_]([./]?[-A-Za-z0-9_+])*$') && !self.startsWith('refs/')`,message="spec.branch: must be the name of a branch, for example main",messageExpression=`'spec.branch: "' + self + '" must be the name of a branch, for example main'`
	Branch string `json:"branch"`
	// pushBranch makes the hub propose each upgrade on a branch of its own below this prefix, for people to merge into branch.
	// +optional
	// +kubebuilder:validation:MaxLength=100
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[A-Za-z0-9_]([./]?[-A-Za-z0-9_+])*$') && !self.startsWith('refs/')`,message="spec.pushBranch: must be the prefix of branch names without a final slash, for example windlass",messageExpression=`'spec.pushBranch: "' + self + '" must be the prefix of branch names without a final slash, for example windlass'`
	PushBranch string `json:"pushBranch,omitempty"`
	// reviewTimeout is how long a proposal may await its merge before action is required. Default 72h.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') && duration(self) >= duration('1s') && duration(self) <= duration('720h')`,message="spec.reviewTimeout: must be a duration from 1s to 720h, for example 72h"
	ReviewTimeout *metav1.Duration `json:"reviewTimeout,omitempty"`
	// secretRef names a Secret with the keys of Flux. For SSH they are identity, known_hosts, and password if the key is encrypted. For
	// HTTPS they are username and password, bearerToken or those of a GitHub App, and optionally ca.crt. With signingKey, commits
	// are signed. It needs the label fleet.windlass.dev/credential=true, and for HTTPS the annotation fleet.windlass.dev/git-server
	// with the host of url.
	// +required
	SecretRef SecretRef `json:"secretRef"`
	// clusters matches the labels of the WorkloadClusters that the repository declares. {} matches all.
	// +required
	Clusters *metav1.LabelSelector `json:"clusters"`
	// clusterNames limits the repository to these of the matched clusters, each as <management cluster>/<namespace>/<name>.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=500
	// +kubebuilder:validation:items:MaxLength=360
	// +kubebuilder:validation:XValidation:rule=`size(self) > 0`,message="spec.clusterNames: must not be empty, for example [mgmt-a/shop/eu-1]"
	// +kubebuilder:validation:items:XValidation:rule=`self.matches('^[a-z0-9-]+(/[a-z0-9.-]+){2}$')`,message="spec.clusterNames: each must be <management cluster>/<namespace>/<name>, for example mgmt-a/shop/eu-1"
	ClusterNames []string `json:"clusterNames,omitempty"`
	// path is the file or directory of each cluster, relative to the root of the repository. It can contain ${cluster.name},
	// ${cluster.namespace}, ${cluster.labels.KEY} and ${managementCluster}.
	// +required
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([^$]|[$][{](cluster[.](name|namespace|labels[.][-A-Za-z0-9_./]+)|managementCluster)[}])+$') && !self.matches('^/|(^|/)[.][.](/|$)')`,message="spec.path: must be a path inside the repository, for example clusters/${cluster.namespace}/${cluster.name}",messageExpression=`'spec.path: "' + self + '" must be a path inside the repository, for example clusters/${cluster.namespace}/${cluster.name}'`
	Path string `json:"path"`
	// syncTimeout is how long the GitOps tool may take to apply a commit. It must fit into a maintenance window together with the
	// control plane. Without it, that is 15m plus the intervals of the source and the tool, if the hub can read them.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') && duration(self) >= duration('1s') && duration(self) <= duration('24h')`,message="spec.syncTimeout: must be a duration from 1s to 24h, for example 15m"
	SyncTimeout *metav1.Duration `json:"syncTimeout,omitempty"`
	// onSyncTimeout selects whether to Revert a commit that is not applied within syncTimeout, so that it cannot start an upgrade
	// later, or to Wait for it. Without it, the hub reverts only if the management cluster has the guard, and the hub has read
	// that the tool follows this branch and syncs automatically. It has no effect with pushBranch.
	// +optional
	OnSyncTimeout OnSyncTimeout `json:"onSyncTimeout,omitempty"`
	// authorEmail is the address in commits, for servers that verify it. Default: hub@windlass.invalid.
	// +optional
	// +kubebuilder:validation:MaxLength=254
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[^<>@[:space:]]+@[^<>@[:space:]]+$')`,message="spec.authorEmail: must be an email address, for example platform@example.com"
	AuthorEmail string `json:"authorEmail,omitempty"`
	// authorName is the name in commits, for servers that require that of the account. Default: Windlass.
	// +optional
	// +kubebuilder:validation:MaxLength=100
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[^<> [:cntrl:]][^<>[:cntrl:]]*$')`,message="spec.authorName: must be one line without < or >, for example platform-bot"
	AuthorName string `json:"authorName,omitempty"`
	// subject is the first line of each commit message. It can contain ${cluster.name}, ${cluster.namespace}, ${managementCluster},
	// ${version}, and ${change} for change.reference of the policy. Without it, the subject names the cluster and the version.
	// +optional
	// +kubebuilder:validation:MaxLength=200
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([^$[:cntrl:]]|[$][{](cluster[.](name|namespace)|managementCluster|version|change)[}])+$')`,message="spec.subject: must be one line with known placeholders, for example chore: upgrade ${cluster.name} to ${version}"
	Subject string `json:"subject,omitempty"`
	// signOff adds a Signed-off-by line with the author to each commit message.
	// +optional
	SignOff bool `json:"signOff,omitempty"`

	// Unknown lists the paths of unknown fields found during decoding. Nothing is committed to such a repository.
	Unknown []string `json:"-"`
}

// TimeoutOfSync returns syncTimeout, or its default for the tool that applies a cluster, which is nil if none is known.
func (s *ClusterRepositorySpec) TimeoutOfSync(tool *GitOpsStatus) time.Duration {
	const baseTimeout, maxTimeout = 15 * time.Minute, 24 * time.Hour
	if s.SyncTimeout != nil {
		return s.SyncTimeout.Duration
	}
	return min(baseTimeout+time.Duration(cmp.Or(tool, &GitOpsStatus{}).IntervalSeconds)*time.Second, maxTimeout)
}

// RevertsOnTimeout resolves onSyncTimeout. Its default is Revert if that isSafe. A merge is the decision of its reviewers, which the hub
// never reverts.
func (s *ClusterRepositorySpec) RevertsOnTimeout(isSafe bool) bool {
	return s.PushBranch == "" && (s.OnSyncTimeout == OnSyncTimeoutRevert || s.OnSyncTimeout == "" && isSafe)
}

// TimeoutOfReview returns reviewTimeout or its default.
func (s *ClusterRepositorySpec) TimeoutOfReview() time.Duration {
	return cmp.Or(s.ReviewTimeout, &metav1.Duration{Duration: 72 * time.Hour}).Duration
}

// Author returns authorEmail or its default.
func (s *ClusterRepositorySpec) Author() string { return cmp.Or(s.AuthorEmail, "hub@windlass.invalid") }
