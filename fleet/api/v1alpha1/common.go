// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"strings"
	"time"
	"unicode/utf8"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// Size limits of a status. Writers must truncate to them, or the API server rejects the whole status.
const (
	// MaxMessage is the longest message, in characters; see Bound.
	MaxMessage = 1024
	// MaxVersionCounts bounds each list of counts by version or architecture.
	MaxVersionCounts = 20
	// MaxPools bounds the pools of a WorkloadCluster and the owners of a ClusterUpgrade.
	MaxPools = 100
	// MaxMachines bounds the machines that a ClusterUpgrade lists, unfinished first.
	MaxMachines = 50
	// MaxFailing bounds the failing clusters that a Rollout lists.
	MaxFailing = 10
	// MaxActive bounds the active clusters that a Rollout lists.
	MaxActive = 20
	// MaxDeferred bounds the deferred clusters that a Rollout lists.
	MaxDeferred = 20
	// MaxSettings is the longest text of the settings that a Rollout's digest covers, in characters.
	MaxSettings = 8192
	// MaxRequesters limits the requesters that a Rollout records.
	MaxRequesters = 20
	// MaxApprovers bounds the authors of Approvals that a wave lists.
	MaxApprovers = 10
	// MaxRecentDurations bounds the measured durations that a WorkloadCluster remembers of a role.
	MaxRecentDurations = 20
	// MaxActions bounds the actions that a Rollout remembers.
	MaxActions = 50
	// MaxZones bounds the time zones that a MaintenanceCalendar's status lists.
	MaxZones = 40
	// MaxOpenings limits the maintenance windows that are listed for each time zone.
	MaxOpenings = 5
)

// CredentialLabel must be "true" on a Secret whose kubeconfig or Git credentials the hub may use. Otherwise a user who may write
// ManagementClusters or ClusterRepositories could make the hub use any credential in the namespace.
const CredentialLabel = "fleet.windlass.dev/credential" //nolint:gosec // it is a label, and no credential

// RolloutFinalizer keeps a deleted Rollout until its running upgrades are withdrawn. It is removed when the Rollout ends. A
// ClusterRepository has it while a pushed commit waits for the GitOps tool.
const RolloutFinalizer = "fleet.windlass.dev/rollout"

// Annotations that the owner of a cluster may write on the Cluster in its management cluster.
const (
	// TimeZoneAnnotation holds a region, for calendars with `timeZoneFrom: Cluster`.
	// +windlass:annotation=users;Cluster, ManagementCluster
	TimeZoneAnnotation = "fleet.windlass.dev/time-zone"
	// DeferUntilAnnotation holds `<time or date>; <reason>`, which defers the upgrade until then.
	// +windlass:annotation=users;Cluster
	DeferUntilAnnotation = "fleet.windlass.dev/defer-until"
	// HoldAnnotation holds a reason, which defers the upgrade until it is removed.
	// +windlass:annotation=users;Cluster
	HoldAnnotation = "fleet.windlass.dev/hold"
	// ContactAnnotation holds the team or person to contact about the cluster, as text of up to 128 characters.
	// +windlass:annotation=users;Cluster
	ContactAnnotation = "fleet.windlass.dev/contact"
	// NextUpgradeAnnotation holds JSON: the next `release`, its `policy` and `hub`, `notBefore`, and the `expected` window or day.
	// +windlass:annotation=Windlass;Cluster
	NextUpgradeAnnotation = "windlass.dev/next-upgrade"
	// RunsManagementClusterAnnotation holds the name of the ManagementCluster that this cluster is, if the hub does not detect that.
	// +windlass:annotation=users;Cluster
	RunsManagementClusterAnnotation = "fleet.windlass.dev/runs-management-cluster"
	// RunsHubAnnotation holds `true` if the hub runs in this cluster, and does not detect that.
	// +windlass:annotation=users;Cluster
	RunsHubAnnotation = "fleet.windlass.dev/runs-hub"
	// ExcludeAnnotation holds `true` to leave a node group out of health checks and upgrades, such as hosts that never join the cluster.
	// +windlass:annotation=users;MachineDeployment, MachinePool
	ExcludeAnnotation = "fleet.windlass.dev/exclude"
	// AllowSingleControlPlaneAnnotation holds `true` if API downtime is acceptable, for `singleControlPlane: AllowMarked`.
	// +windlass:annotation=users;Cluster
	AllowSingleControlPlaneAnnotation = "fleet.windlass.dev/allow-single-control-plane"
)

// UntilAct is the value of status.until if action is required.
const UntilAct = "act"

// UntilEvent is the value of status.until if another event ends the wait.
const UntilEvent = "event"

// LocalRef identifies an object in the same namespace by name and UID.
type LocalRef struct {
	// name of the object.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// uid of the object.
	// +required
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	UID types.UID `json:"uid"`
}

// ObjectRef identifies a Cluster within a management cluster.
type ObjectRef struct {
	// namespace of the Cluster in its management cluster.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Namespace string `json:"namespace"`
	// name of the Cluster.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// uid of the Cluster. A new UID is a new cluster.
	// +required
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	UID types.UID `json:"uid"`
}

// Key returns the namespace and name of the Cluster.
func (r ObjectRef) Key() types.NamespacedName {
	return types.NamespacedName{Namespace: r.Namespace, Name: r.Name}
}

// Waiting is the reason for a wait, with its start and end.
type Waiting struct {
	// reason is one of the reasons in docs/status.md.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	Reason string `json:"reason"`
	// message explains the reason.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
	// freeze is the name of the Freeze that causes the wait, as <namespace>/<name> if it is in another namespace.
	// +optional
	// +kubebuilder:validation:MaxLength=317
	Freeze string `json:"freeze,omitempty"`
	// since is when this reason first applied.
	// +optional
	Since *metav1.Time `json:"since,omitempty"`
	// until is the end of the wait or the next check. It is absent if action is required.
	// +optional
	Until *metav1.Time `json:"until,omitempty"`
}

// ProvenVersion is a kubelet version that was verified for one architecture.
type ProvenVersion struct {
	// architecture as the node reports it, such as amd64.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=32
	Architecture string `json:"architecture"`
	// version of the kubelet, such as v1.36.9.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	Version string `json:"version"`
}

// VersionCount counts machines by a version or an architecture.
type VersionCount struct {
	// name is the version or the architecture; "unknown" for machines that report none.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	Name string `json:"name"`
	// count of machines.
	// +required
	// +kubebuilder:validation:Minimum=0
	Count int32 `json:"count"`
}

// UntilText formats a time for an UNTIL column: RFC 3339 in UTC, or "act" for nil.
func UntilText(t *metav1.Time) string {
	if t.IsZero() {
		return UntilAct
	}
	return t.UTC().Format(time.RFC3339)
}

// MaxText is the maximum number of characters that a status copies from an annotation or a node, such as a release or a claim;
// see BoundTo.
const MaxText = 512

// Bound truncates a message to MaxMessage characters, so that a long external error never makes a status invalid.
func Bound(message string) string { return BoundTo(MaxMessage, message) }

// BoundTo truncates a text to a number of characters, and replaces invalid UTF-8. A message ends with the next step, so with a limit of
// at least MaxText, a text of several words loses its middle instead of its end.
func BoundTo(most int, text string) string {
	const gap = " … "
	runes := []rune(text)
	if len(runes) <= most {
		return string(runes)
	}
	if most < MaxText || !strings.Contains(text, " ") {
		return string(runes[:most-1]) + "…"
	}
	headLength := most / 3
	tailLength := most - headLength - utf8.RuneCountInString(gap)
	head := string(runes[:headLength])
	if i := strings.LastIndex(head, " "); i > len(head)/2 {
		head = head[:i]
	}
	tail := string(runes[len(runes)-tailLength:])
	if i := strings.Index(tail, " "); i < len(tail)/2 {
		tail = tail[i+1:]
	}
	return head + gap + tail
}

// Instant returns the value of an optional time, or the zero time.
func Instant(t *metav1.Time) time.Time {
	if t == nil {
		return time.Time{}
	}
	return t.Time
}

// WholeSeconds truncates a time to the precision that the API server stores. It returns nil for the zero time.
func WholeSeconds(t time.Time) *metav1.Time {
	if t.IsZero() {
		return nil
	}
	return new(metav1.NewTime(t.Truncate(time.Second)))
}

// NotPruned are annotations that keep GitOps tools from deleting objects that are not in a Git repository.
func NotPruned() map[string]string {
	return map[string]string{"argocd.argoproj.io/sync-options": "Prune=false"}
}
