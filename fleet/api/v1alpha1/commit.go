// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
)

// CommittedValuesAnnotation holds the release values with which a cluster that Git declares was last verified, and its machine templates then,
// as NAME=VALUE and KIND/NAME:TEMPLATE separated by commas.
// +windlass:annotation=Windlass;WorkloadCluster
const CommittedValuesAnnotation = "fleet.windlass.dev/committed-values"

// ReplacedValuesAnnotation holds the values that commits have replaced since a cluster was last verified, as a JSON list. No later upgrade
// succeeds while a template has one of them.
// +windlass:annotation=Windlass;WorkloadCluster
const ReplacedValuesAnnotation = "fleet.windlass.dev/replaced-values"

// UpgradeRepository is the ClusterRepository through which a cluster is upgraded.
type UpgradeRepository struct {
	// name of the ClusterRepository.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// syncTimeout of the ClusterRepository at planning.
	// +required
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	SyncTimeout metav1.Duration `json:"syncTimeout"`
	// values fill the markers. They come from the release, and apply to this cluster.
	// +optional
	// +kubebuilder:validation:MaxProperties=64
	Values map[string]string `json:"values,omitempty"`
	// restore is set in a rollback, which changes only these markers.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=128
	Restore []MarkerChange `json:"restore,omitempty"`
	// sinceRetry is the retry that has added it to an upgrade which was planned as a direct write.
	// +optional
	// +kubebuilder:validation:Minimum=0
	SinceRetry int32 `json:"sinceRetry,omitempty"`
}

// ValuesText returns the values in the format of CommittedValuesAnnotation.
func (r *UpgradeRepository) ValuesText() string { return labels.Set(r.Values).String() }

// CommitStatus is the progress of the commit of an upgrade. It is stored before the push.
type CommitStatus struct {
	// base is the head of the branch before the first push. After a restart, the hub searches the later commits for its own.
	// +required
	// +kubebuilder:validation:MaxLength=64
	Base string `json:"base"`
	// hash of the commit. It is absent until the push is known to have succeeded.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Hash string `json:"hash,omitempty"`
	// proposal is set if the commit is pushed to a branch of its own. hash is then absent until the merge, and since is the time of that.
	// +optional
	Proposal *Proposal `json:"proposal,omitempty"`
	// adopted is true if another author pushed the same change first. hash is then a commit that contains it.
	// +optional
	Adopted bool `json:"adopted,omitempty"`
	// since is when the push was confirmed, or without hash when it was started.
	// +required
	Since metav1.Time `json:"since"`
	// appliedAt is when the hub first saw the commit applied in the management cluster.
	// +optional
	AppliedAt *metav1.Time `json:"appliedAt,omitempty"`
	// revertedAt is when the hub saw that the branch had lost the change of the commit. The GitOps tool may still have it.
	// +optional
	RevertedAt *metav1.Time `json:"revertedAt,omitempty"`
	// warnings name the first lines that keep a version or a value which the commit replaces elsewhere, or a template that keeps its name.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=3
	// +kubebuilder:validation:items:MaxLength=1024
	Warnings []string `json:"warnings,omitempty"`
	// templates are the names of each node group's templates before the commit.
	// +optional
	// +kubebuilder:validation:MaxProperties=101
	Templates map[string]string `json:"templates,omitempty"`
	// onlyTemplates is true if only a new template shows that the commit was applied, as with a new node image in Helm values.
	// +optional
	OnlyTemplates bool `json:"onlyTemplates,omitempty"`
	// previousValues lists the replaced values other than versions. The machine templates must no longer contain them.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=253
	PreviousValues []string `json:"previousValues,omitempty"`
	// markers are its changes other than versions, for a rollback.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=128
	Markers []MarkerChange `json:"markers,omitempty"`
	// edits has each marked value before and after the commit, with its quotes. Without it, the hub does not revert the commit.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=128
	Edits []MarkerChange `json:"edits,omitempty"`
	// missing names the versions, the ClusterClass and the variables of the target that the cluster lacked at the push.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=128
	// +kubebuilder:validation:items:MaxLength=1024
	Missing []string `json:"missing,omitempty"`
	// revert is set once the hub has decided to revert the commit because of onSyncTimeout. It is stored before that push.
	// +optional
	Revert *CommitRevert `json:"revert,omitempty"`
}

// CommitRevert is the hub's own revert of a commit that was not applied within syncTimeout.
type CommitRevert struct {
	// hash of the revert. It is absent until its push is known to have succeeded.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Hash string `json:"hash,omitempty"`
	// cause is the state of the GitOps tool at the timeout.
	// +required
	// +kubebuilder:validation:MaxLength=1024
	Cause string `json:"cause"`
}

// RevertHash returns the hash of the commit with which the hub has reverted this one; empty if there is none. c may be nil.
func (c *CommitStatus) RevertHash() string {
	if c == nil || c.Revert == nil {
		return ""
	}
	return c.Revert.Hash
}

// Proposal is a commit on a branch of its own, which people merge.
type Proposal struct {
	// branch is its full name, below pushBranch of the ClusterRepository.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	Branch string `json:"branch"`
	// hash of the hub's commit. It is absent until the push is known to have succeeded.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Hash string `json:"hash,omitempty"`
	// since is when the review started.
	// +required
	Since metav1.Time `json:"since"`
	// edits is a hash of the lines that the hub's commit changes, and of their neighbors. It is absent if the hub has only found the branch.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Edits string `json:"edits,omitempty"`
	// values has a hash of each marker with its value before the proposal. One that has changed to its target shows the merge.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=128
	// +kubebuilder:validation:items:MaxLength=32
	Values []string `json:"values,omitempty"`
	// withdrawnAt is when the hub decided to delete the branch.
	// +optional
	WithdrawnAt *metav1.Time `json:"withdrawnAt,omitempty"`
	// deletedAt is when the hub confirmed that the branch was deleted without a merge.
	// +optional
	DeletedAt *metav1.Time `json:"deletedAt,omitempty"`
	// unexpected is true if it was merged although the cluster was not allowed to start.
	// +optional
	Unexpected bool `json:"unexpected,omitempty"`
}

// UnmergedProposal returns the proposal of an upgrade unless it was merged, whether or not its branch exists. Otherwise it returns nil.
func (s *ClusterUpgradeStatus) UnmergedProposal() *Proposal {
	if c := s.Commit; c != nil && c.Hash == "" {
		return c.Proposal
	}
	return nil
}

// AwaitedProposal returns the proposal of an upgrade if it is known to be pushed, and people may still merge it. Otherwise it returns nil.
func (s *ClusterUpgradeStatus) AwaitedProposal() *Proposal {
	if p := s.UnmergedProposal(); p != nil && p.Hash != "" && p.WithdrawnAt == nil && p.DeletedAt == nil && !s.Settled {
		return p
	}
	return nil
}

// GitOpsStatus describes the tool that applies a cluster.
type GitOpsStatus struct {
	// object is the Kustomization, HelmRelease, Application or plain Helm release that the Cluster's labels and annotations name.
	// +required
	// +kubebuilder:validation:MaxLength=1024
	Object string `json:"object"`
	// refusal is a setting of that object with which a commit is not safe. The hub reads it only if a ClusterRepository declares the cluster.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Refusal string `json:"refusal,omitempty"`
	// warning is another risk of a commit, or why the tool would not apply one now.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Warning string `json:"warning,omitempty"`
	// read is true if the hub has checked the object for a ClusterRepository.
	// +optional
	Read bool `json:"read,omitempty"`
	// versionRejected is true if the object reports that Cluster API rejects the spec.topology.version that it applies.
	// +optional
	VersionRejected bool `json:"versionRejected,omitempty"`
	// refusedByGuard is true if the object reports that the guard refuses what it applies to the cluster, since that would undo an upgrade.
	// +optional
	RefusedByGuard bool `json:"refusedByGuard,omitempty"`
	// refusedVersion is the version in that write. It is absent if the write removes the version.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	RefusedVersion string `json:"refusedVersion,omitempty"`
	// forbiddenKind is the kind of that object, or of one that it gets commits from, if the hub may not read it.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	ForbiddenKind string `json:"forbiddenKind,omitempty"`
	// forbiddenNamespace is the namespace in which the hub lacks that permission.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	ForbiddenNamespace string `json:"forbiddenNamespace,omitempty"`
	// ignoresVersion is true if the Application ignores the versions and machine templates of the cluster, also during a sync.
	// +optional
	IgnoresVersion bool `json:"ignoresVersion,omitempty"`
	// intervalSeconds is the sum of the intervals of the object and of its source. It extends the default syncTimeout.
	// +optional
	// +kubebuilder:validation:Minimum=0
	IntervalSeconds int64 `json:"intervalSeconds,omitempty"`
	// manualSync is true if an Application has no automated sync, so that a commit waits for a user.
	// +optional
	ManualSync bool `json:"manualSync,omitempty"`
	// url of the Git repository that the tool applies, without credentials. It is recorded only until a ClusterRepository declares
	// the cluster.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	URL string `json:"url,omitempty"`
	// branch that the tool follows in that repository.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Branch string `json:"branch,omitempty"`
	// path that the tool applies from that repository.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Path string `json:"path,omitempty"`
}
