// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package inventory creates a WorkloadCluster on the hub for each workload cluster, so that the hub can plan and decide
// while a management cluster is unreachable. It never writes to management clusters.
package inventory

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"slices"
	"strings"
	"unicode"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/evidence"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// ManagementClusterLabel is the label of a WorkloadCluster with the name of its ManagementCluster.
const ManagementClusterLabel = "fleet.windlass.dev/management-cluster"

// Hash returns 10 hex digits that are different for every cluster, even if it has the name of a deleted one
// (invariant "Identity").
func Hash(clusterID string, c fleetv1.ObjectRef) string {
	sum := sha256.Sum256([]byte(strings.Join([]string{clusterID, c.Namespace, c.Name, string(c.UID)}, "\x00")))
	return hex.EncodeToString(sum[:5])
}

// Name returns a readable name for a WorkloadCluster, made unique by a hash.
func Name(managementCluster, clusterID string, c fleetv1.ObjectRef) string {
	const cut = 60
	name := strings.TrimRight(c.Name[:min(len(c.Name), cut)], ".-")
	return managementCluster + "-" + name + "-" + Hash(clusterID, c)
}

// isToolKey reports whether a label belongs to a deployment tool. Such labels do not describe the cluster.
func isToolKey(key string) bool {
	prefix, _, _ := strings.Cut(key, "/")
	switch {
	case prefix == "fleet.windlass.dev", prefix == "kubectl.kubernetes.io", prefix == "helm.sh":
		return true
	case strings.HasSuffix(prefix, ".argoproj.io"), strings.HasSuffix(prefix, ".toolkit.fluxcd.io"):
		return true
	}
	return key == "app.kubernetes.io/instance"
}

// Labels returns the labels of a WorkloadCluster: those of the Cluster, without labels of deployment tools.
func Labels(managementCluster string, c capi.Cluster) map[string]string {
	labels := maps.Clone(c.Labels)
	if labels == nil {
		labels = map[string]string{}
	}
	maps.DeleteFunc(labels, func(key, _ string) bool { return isToolKey(key) })
	labels[ManagementClusterLabel] = managementCluster
	derived := map[string]string{
		model.ClusterLabel:        model.LabelValue(c.Name),
		fleetv1.ClusterClassLabel: model.LabelValue(c.Class),
		fleetv1.DistributionLabel: strings.ToLower(capi.ProviderOf(c.ControlPlaneRef.Kind).Name),
	}
	for key, value := range derived {
		if value != "" && len(validation.IsValidLabelValue(value)) == 0 {
			labels[key] = value
		}
	}
	return labels
}

// Status returns the status of a WorkloadCluster without its timestamps, which change only together with other
// fields.
func Status(managementCluster string, w workload.ClusterState) fleetv1.WorkloadClusterStatus {
	machines, kubelets := countKubelets(w)
	s := fleetv1.WorkloadClusterStatus{
		Path:        managementCluster + "/" + w.Cluster.Namespace + "/" + w.Cluster.Name,
		Machines:    machines,
		Kubelets:    kubeletsText(kubelets),
		Template:    templateText(w),
		Unsupported: fleetv1.Bound(w.Unaccounted()),
		NotInPlace:  fleetv1.Bound(w.NotInPlace()),

		ClusterClass:  fleetv1.BoundTo(fleetv1.MaxText, w.Cluster.Class),
		ClassVersions: classVersions(&w),
		Variables:     variables(&w),

		ClassReadsAnnotations: w.ClassReadsAnnotations,

		PreviousValues:  w.PreviousValues(),
		FailedArtifacts: workload.FailedArtifacts(w.Cluster),
		MinorUpgrade:    workload.MinorUpgrade(w.Cluster),
	}
	if claim, found, err := drive.ClaimOf(w.Cluster); found || err != nil {
		s.ClaimedBy = fleetv1.BoundTo(fleetv1.MaxText, claim.By())
	}
	for _, o := range w.Groups {
		switch {
		case o.ControlPlane:
			s.ControlPlane = new(groupStatus(&w, o))
		case o.Deleting: // it needs no upgrade, and must not make its cluster ineligible
		case len(s.Pools) < fleetv1.MaxPools && !slices.ContainsFunc(s.Pools, func(p fleetv1.OwnerStatus) bool { return p.Name == o.Name }):
			s.Pools = append(s.Pools, groupStatus(&w, o))
		}
	}
	if s.ControlPlane != nil && (!w.TopologyApplied() || evidence.Hook(&w) != "") {
		s.ControlPlane.Outdated = max(s.ControlPlane.Outdated, 1) // the class in its spec may not be that of its machines
	}
	s.Holds, s.GitOpsManager = holds(w), fleetv1.BoundTo(maxManager, w.GitOpsManager())
	s.UnheldPools = w.UnheldPools()
	s.UnheldPools = s.UnheldPools[:min(len(s.UnheldPools), fleetv1.MaxPools)]
	s.DeclaredBy = workload.DeclaredBy(&w)
	s.GitOps = workload.Tool{}.Status(w.Cluster.Meta)
	s.Conditions = []metav1.Condition{healthy(w), paused(w)}
	s.Deleting = w.Cluster.Deleting
	s.SingleControlPlaneAllowed = w.Cluster.Annotations[fleetv1.AllowSingleControlPlaneAnnotation] == "true"
	s.Fingerprints, s.RunsHub = workload.ClusterFingerprints(w.Cluster, w.Machines), w.Cluster.Annotations[fleetv1.RunsHubAnnotation] == "true"
	s.RunsManagementCluster = fleetv1.BoundTo(fleetv1.MaxText, w.Cluster.Annotations[fleetv1.RunsManagementClusterAnnotation])
	s.ReplaceImage = fleetv1.BoundTo(fleetv1.MaxText, strings.TrimSpace(w.Cluster.Annotations[fleetv1.ReplaceImageAnnotation]))
	s.Contact = contact(w.Cluster)
	setOwnerRequest(&s, w.Cluster)
	return s
}

// contact returns the contact of a cluster as one line. Control and formatting characters count as spaces, so that they
// cannot change the text around it.
func contact(c capi.Cluster) string {
	const longest = 128
	words := strings.FieldsFunc(c.Annotations[fleetv1.ContactAnnotation], func(r rune) bool {
		return unicode.IsSpace(r) || unicode.In(r, unicode.Cc, unicode.Cf)
	})
	return fleetv1.BoundTo(longest, strings.Join(words, " "))
}

// maxManager is the longest name of a field manager.
const maxManager = 128

// maxPinned is the longest text of OwnerStatus.Pinned.
const maxPinned = 128

// holds returns the objects on which Windlass has a hold. Those of an upgrade in progress are omitted because they
// are transient.
func holds(w workload.ClusterState) []fleetv1.Hold {
	if _, claimed, _ := drive.ClaimOf(w.Cluster); claimed {
		return nil
	}
	var all []fleetv1.Hold
	_, pending := w.PendingCommit()
	for _, g := range w.Groups {
		if w.HoldOn(g).Paused && len(all) < fleetv1.MaxPools {
			all = append(all, fleetv1.Hold{APIVersion: g.GVK.GroupVersion().String(), Kind: g.GVK.Kind, Name: g.Name, PendingCommit: pending})
		}
	}
	if i := slices.IndexFunc(w.Groups, func(g workload.NodeGroup) bool { return w.HoldOn(g).Deferred }); i >= 0 {
		all = append(all, fleetv1.Hold{APIVersion: w.Groups[i].GVK.GroupVersion().String(), Kind: "Cluster", Name: w.Cluster.Name, PendingCommit: pending})
	}
	return all
}

// noReason is shown if the owner of a cluster gives no reason.
const noReason = "no reason was reported"

// setOwnerRequest reports the cluster owner's deferral or hold. An invalid time counts as a hold.
func setOwnerRequest(s *fleetv1.WorkloadClusterStatus, c capi.Cluster) {
	w := cluster.ReadOwnerRequest(c.Annotations, fleetv1.DeferUntilAnnotation, fleetv1.HoldAnnotation)
	s.DeferReason = fleetv1.BoundTo(fleetv1.MaxText, w.DeferReason)
	if !w.DeferUntil.IsZero() {
		s.DeferUntil = new(metav1.NewTime(w.DeferUntil))
	}
	if w.Hold || w.Problem != "" {
		s.Hold = fleetv1.BoundTo(fleetv1.MaxText, cmp.Or(w.HoldReason, w.Problem, noReason))
	}
}

// TimeZone returns the time zone of a cluster, or else that of its management cluster. It is not validated, so
// that the status shows the value as written.
func TimeZone(mc *fleetv1.ManagementCluster, c capi.Cluster) string {
	zone, found := c.Annotations[fleetv1.TimeZoneAnnotation]
	if !found {
		zone = mc.Annotations[fleetv1.TimeZoneAnnotation]
	}
	const longest = 64
	return fleetv1.BoundTo(longest, zone)
}

func groupStatus(w *workload.ClusterState, o workload.NodeGroup) fleetv1.OwnerStatus {
	release, kubelet, architecture := map[string]int32{}, map[string]int32{}, map[string]int32{}
	outdated := w.Behind(o)
	for runs, n := range w.Kubelets(o) {
		kubelet[known(runs)] += n
	}
	for _, m := range w.MachinesOf(o) {
		if o.Summary == nil && (o.Outdated(m) || o.LacksValues()) {
			outdated++
		}
		release[lastRefresh(w.Cluster, m)]++
		architecture[known(m.Architecture)]++
	}
	if evidence.Lagging(w, o) || o.LacksValues() {
		outdated = max(outdated, 1)
	}
	return withObstacleFacts(w, o, fleetv1.OwnerStatus{
		Kind: o.GVK.Kind, Name: o.Name, Version: o.Version, Replicas: ptr.Deref(o.Replicas, 0), Ready: o.ReadyReplicas, Outdated: outdated,
		MachineTemplate: fleetv1.BoundTo(fleetv1.MaxText, o.Template.Name), Hosted: o.Hosted(), OnDelete: o.OnDelete,
		Pinned: fleetv1.BoundTo(maxPinned, o.Pinned), RestartsInPlace: o.RestartsInPlace,
		PreviousTemplate: fleetv1.BoundTo(fleetv1.MaxText, o.PreviousTemplate()),
		ByRelease:        counts(release), ByKubelet: counts(kubelet), ByArchitecture: counts(architecture),
		Snap: snapStatus(w, o), TopologyName: w.Cluster.Pool(o.Meta).Name,
	})
}

// Unknown is the name for machines that do not report a value.
const Unknown = "unknown"

func known(value string) string { return cmp.Or(fleetv1.BoundTo(fleetv1.MaxText, value), Unknown) }

// counts converts a map to a list, with the highest count first.
func counts(of map[string]int32) []fleetv1.VersionCount {
	list := make([]fleetv1.VersionCount, 0, len(of))
	for name, n := range of {
		list = append(list, fleetv1.VersionCount{Name: name, Count: n})
	}
	slices.SortFunc(list, func(a, b fleetv1.VersionCount) int {
		return cmp.Or(cmp.Compare(b.Count, a.Count), cmp.Compare(a.Name, b.Name))
	})
	return list[:min(len(list), fleetv1.MaxVersionCounts)]
}

func healthy(w workload.ClusterState) metav1.Condition {
	v := w.Health()
	c := metav1.Condition{
		Type: fleetv1.HealthyCondition, Status: metav1.ConditionStatus(v.Status), Reason: fleetv1.HealthyReason,
		Message: fleetv1.Bound(v.Message),
	}
	switch v.Status {
	case capi.False:
		c.Reason = fleetv1.UnhealthyReason
	case capi.Unknown:
		c.Status, c.Reason = metav1.ConditionUnknown, fleetv1.NotObservedReason
	case capi.True:
	}
	return c
}

func paused(w workload.ClusterState) metav1.Condition {
	if w.Cluster.IsPaused() {
		return metav1.Condition{
			Type: fleetv1.PausedCondition, Status: metav1.ConditionTrue, Reason: fleetv1.PausedReason,
			Message: "spec.paused or the annotation " + capi.PausedAnnotation +
				" is set on the Cluster; it is not upgraded until that is removed",
		}
	}
	return metav1.Condition{
		Type: fleetv1.PausedCondition, Status: metav1.ConditionFalse, Reason: fleetv1.NotPausedReason,
	}
}
