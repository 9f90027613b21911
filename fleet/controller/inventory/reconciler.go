// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/policy"
)

// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=workloadclusters,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=workloadclusters/status,verbs=patch

// Reconciler keeps one WorkloadCluster for each Cluster in the management clusters.
type Reconciler struct {
	// Hub reads from the cache.
	Hub     client.Client
	Members member.Members
	Clock   clock.PassiveClock

	// Live reads the Nodes of the hub, and Server is its URL. Without them, only an annotation marks the cluster that runs the hub.
	Live   client.Reader
	Server string
	// RateLimit limits the writes for each cluster.
	RateLimit *kube.WriteLimiter[mcreconcile.Request]
	// Workloads allows reading the workload clusters whose registration permits that. It may be nil.
	Workloads *Workloads

	// writing is a semaphore that limits concurrent writes.
	writing      chan struct{}
	once         sync.Once
	unwatched    *readings
	stamps       *stampCache
	hubIdentity  *hubIdentity
	snaps        *snapReader
	certificates *certificates
	probes       *apiProbes
}

func (r *Reconciler) init() {
	r.writing = make(chan struct{}, maxConcurrentWrites)
	r.unwatched = &readings{last: map[mcreconcile.Request]reading{}}
	r.stamps = &stampCache{recent: map[stampKey]stampReading{}}
	r.hubIdentity = &hubIdentity{}
	r.snaps = newSnapReader()
	r.certificates = &certificates{last: map[mcreconcile.Request]certificateReading{}}
	r.probes = &apiProbes{clusters: map[mcreconcile.Request]*apiProbe{}}
}

// maxConcurrentWrites is how many clusters are recorded at a time. When many management clusters are registered, all
// workers together would keep the hub's API server from serving users, and from renewing the hub's Lease.
const maxConcurrentWrites = 8

// Reconcile updates the WorkloadCluster of a Cluster. If the management cluster is unreachable, nothing changes,
// since the Cluster may still exist.
func (r *Reconciler) Reconcile(ctx context.Context, req mcreconcile.Request) (reconcile.Result, error) {
	if wait := r.RateLimit.Wait(req); wait > 0 {
		return reconcile.Result{RequeueAfter: wait}, nil
	}
	r.once.Do(r.init)
	m, engaged := r.Members.Member(req.ClusterName)
	if !engaged {
		r.snaps.forget(req)
		r.certificates.take(req)
		r.probes.forget(req)
		return reconcile.Result{}, nil
	}
	if r.Members.Health(req.ClusterName).State != member.Ready {
		return reconcile.Result{RequeueAfter: kube.MaxRequeue}, nil // A ManagementCluster event usually signals the recovery sooner.
	}
	mc := &fleetv1.ManagementCluster{}
	if err := r.Hub.Get(ctx, member.Key(req.ClusterName), mc, client.UnsafeDisableDeepCopy); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	if mc.Status.ClusterID == "" || !member.Accepted(mc) {
		return reconcile.Result{}, nil // The ManagementCluster reports the reason, and its next status update triggers a reconcile.
	}
	if slices.Contains(mc.Status.ForbiddenNamespaces, req.Namespace) {
		return reconcile.Result{}, r.recordForbidden(ctx, mc, req.NamespacedName)
	}
	return r.update(ctx, req, m, mc)
}

// update reads a Cluster, and creates, updates or deletes its WorkloadCluster.
func (r *Reconciler) update(ctx context.Context, req mcreconcile.Request, m member.Member, mc *fleetv1.ManagementCluster) (reconcile.Result, error) {
	if overLimit, err := r.isOverLimit(ctx, m, mc, req.NamespacedName); err != nil || overLimit {
		return reconcile.Result{}, err
	}
	w, err := m.Read(ctx, req.NamespacedName, "")
	if err != nil {
		return reconcile.Result{}, err
	}
	tool, reread := r.readUnwatched(ctx, req, m, mc, &w)
	w.WorkloadAccess = mc.Spec.WorkloadAccess.Allows(fleetv1.WorkloadAccessRead)
	w.RegisteredVariables = mc.Spec.Variables
	snaps, rereadNodes := r.readSnaps(ctx, req, m, &w)
	kubeconfig, rereadKubeconfig := r.pollCertificate(ctx, req, m, mc, &w)
	reached, reprobe := r.probeAPI(ctx, req, m, mc, &w)
	reread = kube.Soonest(reread, kube.Soonest(rereadKubeconfig, reprobe))
	r.writing <- struct{}{} // Acquire after the read, so that an unreachable management cluster holds no slot.
	defer func() { <-r.writing }()
	if err := r.deleteReplaced(ctx, mc, req.NamespacedName, w.Cluster.UID); err != nil || !w.Present {
		return reconcile.Result{}, err
	}
	wrote, later, err := r.record(ctx, mc, w, tool, snaps, kubeconfig, reached, newLiveReader(ctx, m, &w))
	if wrote {
		r.RateLimit.Wrote(req)
	}
	return reconcile.Result{RequeueAfter: kube.Soonest(later, kube.Soonest(reread, rereadNodes))}, err
}

// isOverLimit reports whether a cluster is skipped because its management cluster has too many. A cluster that is
// already recorded is never skipped.
func (r *Reconciler) isOverLimit(
	ctx context.Context, m member.Member, mc *fleetv1.ManagementCluster, key types.NamespacedName,
) (bool, error) {
	if mc.Status.ClustersUntil == nil {
		return false, nil
	}
	c := capi.Object(m.Kinds.Cluster)
	err := m.Cluster.GetClient().Get(ctx, key, c)
	if err != nil || !c.GetCreationTimestamp().After(mc.Status.ClustersUntil.Time) {
		return false, client.IgnoreNotFound(err)
	}
	recorded, err := kube.List[fleetv1.WorkloadCluster](ctx, r.Hub, client.InNamespace(mc.Namespace),
		client.MatchingFields{pathField: clusterPath(mc.Name, key)}, client.UnsafeDisableDeepCopy)
	return len(recorded) == 0, err
}

// record creates the WorkloadCluster or updates it if it has changed.
func (r *Reconciler) record(
	ctx context.Context, mc *fleetv1.ManagementCluster, w workload.ClusterState, tool *fleetv1.GitOpsStatus, snaps *snapHistory, kubeconfig certificate,
	reached []metav1.Condition, read liveReader,
) (wrote bool, later time.Duration, err error) {
	want, status := newWorkloadCluster(mc, w.Cluster), Status(mc.Name, w)
	addSourceLabels(want.Labels, &status)
	ref, key, labels := want.Spec.Cluster, client.ObjectKeyFromObject(want), want.Labels
	wc, err := r.getOrCreate(ctx, want)
	if err != nil {
		return false, 0, fmt.Errorf("recording cluster %s: %w", w.Cluster.Key(), err)
	}
	upgrades, err := kube.List[fleetv1.ClusterUpgrade](ctx, r.Hub, client.InNamespace(mc.Namespace),
		client.MatchingFields{clusterField: wc.Name}, client.UnsafeDisableDeepCopy)
	if err != nil {
		return false, 0, err
	}
	stored, err := r.sealHidden(ctx, mc, wc, &status, upgrades)
	if err != nil {
		return false, 0, err
	}
	keepSources(&status, stored, w.TopologyApplied())
	addSourceLabels(labels, &status)
	if err := r.writeMetadata(ctx, wc, nextMetadata(wc, labels, &w, status.Variables)); err != nil {
		return false, 0, fmt.Errorf("labeling %s: %w", key, err)
	}
	if status.ClaimedBy == "" && wc.Status.ClaimedBy != "" && slices.ContainsFunc(upgrades, isEnding) {
		return false, kube.WriteInterval, nil
	}
	status.TimeZone, status.GitOps = TimeZone(mc, w.Cluster), tool
	status.Durations, status.Replacements = wc.Status.Durations, wc.Status.Replacements
	snaps.addTo(&status, &wc.Status, &w)
	keepFingerprints(&status, &wc.Status)
	status.RunsHub = r.isHub(ctx, status.Fingerprints) || status.RunsHub
	addDurations(&status, upgrades)
	AddSourceHistory(&status, stored, upgrades)
	r.addVerified(&status, &wc.Status, &w, upgrades, read)
	now := r.Clock.Now()
	addEmptyPools(&status, &wc.Status, now)
	status.ShortPools = shortPools(&w, wc.Status.ShortPools, now)
	kubeconfig.addTo(&status, &wc.Status, ref.Key(), now)
	status.Conditions = append(status.Conditions, reached...)
	expires := addStability(&status, &wc.Status, w, now)
	if until := changingUntil(&w); now.Before(until) {
		status.Changing = true
		expires = policy.Earlier(expires, until)
	}
	wrote, later, err = r.writeStatus(ctx, wc, status)
	if !expires.IsZero() {
		later = kube.Soonest(later, expires.Sub(now))
	}
	return wrote, later, err
}

func (r *Reconciler) getOrCreate(ctx context.Context, want *fleetv1.WorkloadCluster) (*fleetv1.WorkloadCluster, error) {
	wc := &fleetv1.WorkloadCluster{}
	switch err := r.Hub.Get(ctx, client.ObjectKeyFromObject(want), wc); {
	case apierrors.IsNotFound(err):
		return want, r.Hub.Create(ctx, want)
	case err != nil:
		return nil, err
	case wc.Spec.ManagementCluster != want.Spec.ManagementCluster, wc.Spec.Cluster != want.Spec.Cluster:
		return nil, fmt.Errorf("WorkloadCluster %s belongs to another cluster", want.Name) // A crafted UID can cause a name collision.
	}
	return wc, nil
}

// nextMetadata returns the metadata of a WorkloadCluster with these labels, and with the annotations that describe its variables.
func nextMetadata(wc *fleetv1.WorkloadCluster, labels map[string]string, w *workload.ClusterState, variables []fleetv1.ClusterVariable) *metav1.ObjectMeta {
	metadata := wc.ObjectMeta.DeepCopy()
	metadata.Labels = labels
	nodeimage.RecordIgnored(metadata, w.IgnoredVariables())
	nodeimage.RecordIntegers(metadata, w.Cluster, variables)
	return metadata
}

// writeMetadata writes the labels and annotations if they have changed.
func (r *Reconciler) writeMetadata(ctx context.Context, wc *fleetv1.WorkloadCluster, next *metav1.ObjectMeta) error {
	if maps.Equal(wc.Labels, next.Labels) && maps.Equal(wc.Annotations, next.Annotations) {
		return nil
	}
	base := wc.DeepCopy()
	wc.ObjectMeta = *next
	return r.Hub.Patch(ctx, wc, client.MergeFrom(base))
}

// isEnding reports whether an upgrade that has released its claim has yet to write its final status, which
// contains the machine durations.
func isEnding(cu *fleetv1.ClusterUpgrade) bool {
	inProgress := cu.Status.Phase == fleetv1.UpgradeProgressing || cu.Status.Phase == fleetv1.UpgradeVerifying
	return inProgress && cu.Status.Claimed && cu.Spec.Intent == fleetv1.IntentRun
}

// machinesInterval is how often the machines of a cluster are recounted while a rollout upgrades it. Its
// ClusterUpgrade reports the progress sooner and in more detail.
const machinesInterval = 2 * time.Minute

// onlyMachinesChanged reports whether nothing but the versions and durations of machines has changed.
func onlyMachinesChanged(before, after fleetv1.WorkloadClusterStatus) bool {
	after.ControlPlane, after.Pools, after.Machines = before.ControlPlane, before.Pools, before.Machines
	after.Kubelets, after.Template, after.JoinedUpTo = before.Kubelets, before.Template, before.JoinedUpTo
	after.Durations, after.Replacements = before.Durations, before.Replacements
	after.Changing = before.Changing
	return equality.Semantic.DeepEqual(before, after)
}

// writeStatus writes the status if it has changed, or returns when to requeue.
func (r *Reconciler) writeStatus(ctx context.Context, wc *fleetv1.WorkloadCluster, next fleetv1.WorkloadClusterStatus) (
	wrote bool, later time.Duration, err error,
) {
	now := metav1.NewTime(r.Clock.Now())
	conditions := next.Conditions
	next.Conditions = append([]metav1.Condition{}, wc.Status.Conditions...)
	for _, c := range conditions {
		c.LastTransitionTime = cmp.Or(c.LastTransitionTime, now) // ignored unless the condition is new or its status changes
		if c.Type == fleetv1.ExternalChangeCondition {
			meta.RemoveStatusCondition(&next.Conditions, c.Type) // so that each change has its own time
		}
		meta.SetStatusCondition(&next.Conditions, c)
	}
	if meta.FindStatusCondition(conditions, fleetv1.CredentialExpiresCondition) == nil {
		meta.RemoveStatusCondition(&next.Conditions, fleetv1.CredentialExpiresCondition)
	}
	if next.ClaimedBy != "" {
		meta.RemoveStatusCondition(&next.Conditions, fleetv1.ExternalChangeCondition)
	}
	next.ObservedTime = wc.Status.ObservedTime
	if equality.Semantic.DeepEqual(wc.Status, next) {
		return false, 0, nil
	}
	if wait := machinesInterval - now.Sub(fleetv1.Instant(next.ObservedTime)); wait > 0 && next.ClaimedBy != "" && onlyMachinesChanged(wc.Status, next) {
		return false, wait, nil
	}
	next.ObservedTime = &now
	if err := r.replaceStatus(ctx, wc, &next); err != nil {
		return false, 0, fmt.Errorf("writing the status of WorkloadCluster %s: %w", wc.Name, err)
	}
	return true, 0, nil
}

// replaceStatus is the hub's most frequent write. Unlike kube.WriteStatus it calculates no difference, and gets no status back.
func (r *Reconciler) replaceStatus(ctx context.Context, wc *fleetv1.WorkloadCluster, status *fleetv1.WorkloadClusterStatus) error {
	patch, err := json.Marshal([]map[string]any{{"op": "add", "path": "/status", "value": status}})
	if err != nil {
		return err
	}
	named := &metav1.PartialObjectMetadata{Namespace: wc.Namespace, Name: wc.Name}
	named.SetGroupVersionKind(fleetv1.GroupVersion.WithKind("WorkloadCluster"))
	return r.Hub.Status().Patch(ctx, named, client.RawPatch(types.JSONPatchType, patch))
}

// deleteReplaced deletes WorkloadClusters whose Cluster is gone, or was replaced by another one with the same name.
func (r *Reconciler) deleteReplaced(
	ctx context.Context, mc *fleetv1.ManagementCluster, key types.NamespacedName, uid types.UID,
) error {
	list, err := kube.List[fleetv1.WorkloadCluster](ctx, r.Hub, client.InNamespace(mc.Namespace),
		client.MatchingFields{pathField: clusterPath(mc.Name, key)}, client.UnsafeDisableDeepCopy)
	if err != nil {
		return err
	}
	replaced := slices.DeleteFunc(list, func(wc *fleetv1.WorkloadCluster) bool { return wc.Spec.Cluster.UID == uid })
	return kube.Delete(ctx, r.Hub, replaced...)
}
