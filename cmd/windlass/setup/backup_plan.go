// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/release"
)

// RestorePlan is what a restore has left to write, and what its user has to know.
type RestorePlan struct {
	backup  string
	takenAt time.Time
	// catalogs are the saved ones, by their old UIDs.
	catalogs map[types.UID]objectID
	// freeze stops all namespaces. It is nil if the restore has finished and a user has lifted that.
	freeze *fleetv1.Freeze
	// create is in the order of the writes. It starts with freeze, unless that exists.
	create []client.Object
	// unowned has the saved objects whose field managers and owners are still to be written.
	unowned []client.Object
	// unannotated has the saved management clusters that were registered again, and lack their fleetv1.ReachedClustersAnnotation.
	unannotated []*fleetv1.ManagementCluster
	// finish has the saved catalogs and policies whose status is still to be written.
	finish []client.Object
	// kept existed before the restore, and deleted were restored by an earlier run.
	kept, deleted []objectID
	stops         []keptStop
	// expired are the saved management clusters whose credential no longer works.
	expired []*fleetv1.ManagementCluster
	// lostOwners and missingBindings are left to the user.
	lostOwners      []lostOwner
	missingBindings []roleBinding
	// isOfEarlierRelease means that the backup has neither role bindings nor managedFields.
	isOfEarlierRelease bool
}

// keptStop is a stop with the Freeze that keeps it, or nil if a record does.
type keptStop struct {
	stop

	namespace string
	freeze    *fleetv1.Freeze
}

// planner has the input of a Plan.
type planner struct {
	backup string
	hub    hubState
	now    time.Time
}

func (r planner) plan(takenAt time.Time, namespaces []saved) *RestorePlan {
	p := &RestorePlan{backup: r.backup, takenAt: takenAt, catalogs: map[types.UID]objectID{}}
	for _, s := range namespaces {
		for _, c := range all[*fleetv1.VersionCatalog](s) {
			p.catalogs[c.UID] = idOf(c)
		}
		r.planNamespace(p, s)
	}
	freeze, exists := r.hubFreeze()
	switch {
	case exists:
		p.freeze = freeze
	case len(p.create)+len(p.finish) > 0:
		p.freeze = freeze
		p.create = slices.Insert(p.create, 0, client.Object(freeze))
	default: // A user may have restarted these since.
		p.stops = slices.DeleteFunc(p.stops, func(s keptStop) bool { return s.freeze == nil })
	}
	return p
}

// hubFreeze returns the active Freeze of this restore. If a user has lifted that too early, it returns another one.
func (r planner) hubFreeze() (f *fleetv1.Freeze, exists bool) {
	f = &fleetv1.Freeze{
		Namespace: config.Namespace, Name: fleetv1.RestoreFreezePrefix + r.backup, Annotations: fleetv1.NotPruned(),
		Spec: fleetv1.FreezeSpec{Scope: fleetv1.FreezeScope{All: new(true)}, Reason: "the hub was restored from a backup", By: r.hub.user},
	}
	for number := 2; ; number++ {
		current, found := r.hub.objects[idOf(f)].(*fleetv1.Freeze)
		if !found {
			return f, false
		}
		if current.Spec.Until == nil {
			return current, true
		}
		f.Name = fmt.Sprintf("%s%s-%d", fleetv1.RestoreFreezePrefix, r.backup, number)
	}
}

func (r planner) planNamespace(p *RestorePlan, s saved) {
	stops := r.stops(s)
	ordered := inOrder(s, stops)
	// The writes have a fixed order. All up to the last restored object have therefore succeeded, and what is missing among those was
	// deleted on purpose.
	done := 0
	for i, o := range ordered {
		if isRestoredFrom(r.hub.objects[idOf(o)], r.backup) {
			done = i + 1
		}
	}
	for i, o := range ordered {
		switch current := r.hub.objects[idOf(o)]; {
		case current == nil && i < done:
			p.deleted = append(p.deleted, idOf(o))
		case current == nil:
			next := r.restored(o)
			p.create = append(p.create, next)
			if isRestoring(next) {
				p.finish = append(p.finish, o)
			}
		case isRestoring(current):
			p.finish = append(p.finish, o)
		case !isRestoredFrom(current, r.backup):
			p.kept = append(p.kept, idOf(o))
		}
	}
	for _, kept := range stops {
		if kept.freeze == nil || !r.isLifted(p, kept.freeze) {
			p.stops = append(p.stops, kept)
		}
	}
	p.expired = append(p.expired, r.expired(s)...)
	p.unannotated = append(p.unannotated, r.unannotated(s)...)
	r.planOwners(p, ordered)
}

// planOwners covers the objects that this run creates, and those that an earlier one has created.
func (r planner) planOwners(p *RestorePlan, ordered []client.Object) {
	var restored []client.Object
	for _, o := range ordered {
		id := idOf(o)
		if !slices.Contains(appliedKinds, id.kind) || slices.Contains(p.deleted, id) || slices.Contains(p.kept, id) {
			continue
		}
		current := r.hub.objects[id]
		if current == nil || lacksOwners(current) {
			p.unowned = append(p.unowned, o)
		}
		if current == nil || len(current.GetOwnerReferences()) == 0 {
			restored = append(restored, o)
		}
	}
	p.lostOwners = append(p.lostOwners, lostOwners(restored)...)
}

func (r planner) isLifted(p *RestorePlan, f *fleetv1.Freeze) bool {
	if current, exists := r.hub.objects[idOf(f)].(*fleetv1.Freeze); exists {
		f = current
	}
	hasEnded := f.Spec.Until != nil && !f.Spec.Until.After(r.now)
	return hasEnded || slices.Contains(p.deleted, idOf(f))
}

// stops returns the stops of the policies that have lost their Rollouts.
func (r planner) stops(s saved) (stops []keptStop) {
	for _, policy := range all[*fleetv1.RolloutPolicy](s) {
		current := r.hub.objects[idOf(policy)]
		if current != nil && current.GetUID() == policy.UID {
			continue // The backup is of this very hub.
		}
		// One that Git has brought back may have a Rollout already, which no record ends.
		precedesRecords := current != nil && !isRestoredFrom(current, r.backup)
		for _, found := range stopsOf(s, policy) {
			kept := keptStop{stop: found, namespace: s.namespace}
			if !found.recorded || precedesRecords {
				kept.freeze = found.freeze(s.namespace, r.backup, r.hub.user)
			}
			isSame := func(other keptStop) bool { return other.why == kept.why && other.cluster == kept.cluster }
			if !slices.ContainsFunc(stops, isSame) {
				stops = append(stops, kept)
			}
		}
	}
	return stops
}

// inOrder returns the objects to restore, each after those that it needs. Policies come last, after everything that stops them.
func inOrder(s saved, stops []keptStop) []client.Object {
	var ordered []client.Object
	add := func(kinds ...string) {
		for _, kind := range kinds {
			for _, o := range s.objects {
				if idOf(o).kind == kind && o.GetDeletionTimestamp().IsZero() {
					ordered = append(ordered, o)
				}
			}
		}
	}
	add("RolloutRecord")
	// The first part of a record means that it is complete.
	rank := func(o client.Object) int { return min(int(o.(*fleetv1.RolloutRecord).Spec.Part), 2) }
	slices.SortStableFunc(ordered, func(a, b client.Object) int { return cmp.Compare(rank(b), rank(a)) })
	add("Secret", "ManagementCluster", "ClusterRepository", "MaintenanceCalendar", "Check", "VersionCatalog", "Freeze")
	for _, kept := range stops {
		if kept.freeze != nil {
			ordered = append(ordered, kept.freeze)
		}
	}
	add("RolloutPolicy")
	return ordered
}

// restored returns a saved object as it is created. It has no owners: theirs would be unknown UIDs, for which the garbage collector
// deletes it.
func (r planner) restored(from client.Object) client.Object {
	o := from.DeepCopyObject().(client.Object)
	annotations := map[string]string{}
	maps.Copy(annotations, from.GetAnnotations())
	annotations[fleetv1.RestoredFromAnnotation] = r.backup
	switch o := o.(type) {
	case *fleetv1.VersionCatalog:
		annotations[fleetv1.RestoringAnnotation] = "true"
		o.Status = fleetv1.VersionCatalogStatus{}
	case *fleetv1.RolloutPolicy:
		annotations[fleetv1.RestoringAnnotation] = "true"
		o.Status = fleetv1.RolloutPolicyStatus{}
		if change := o.Spec.Change; change != nil {
			change.Reference = r.reference(change.RequestedBy, change.Reference)
		}
	case *fleetv1.Freeze:
		o.Spec.Reference = r.reference(o.Spec.By, o.Spec.Reference)
		if o.Spec.LiftedBy != r.hub.user { // Nobody may attest that.
			o.Spec.LiftedBy = ""
		}
		if hasStarted := !o.CreationTimestamp.IsZero() && o.CreationTimestamp.Before(o.Spec.Until); hasStarted && o.Spec.From == nil {
			o.Spec.From = new(o.CreationTimestamp) // Reports would otherwise show it starting after its end.
		}
		o.Status = fleetv1.FreezeStatus{}
	case *fleetv1.ManagementCluster:
		o.Status = fleetv1.ManagementClusterStatus{}
	}
	*o.(metav1.ObjectMetaAccessor).GetObjectMeta().(*metav1.ObjectMeta) = metav1.ObjectMeta{
		Namespace: from.GetNamespace(), Name: from.GetName(), Labels: maps.Clone(from.GetLabels()), Annotations: annotations,
	}
	return o
}

// reference returns the reference of an object, which admission requires if that names another user than the caller.
func (r planner) reference(author, reference string) string {
	if author == "" || author == r.hub.user {
		return reference
	}
	return cmp.Or(reference, "restored from backup "+r.backup)
}

// expired returns the management clusters whose credential has expired, unless they were registered again.
func (r planner) expired(s saved) []*fleetv1.ManagementCluster {
	return slices.DeleteFunc(all[*fleetv1.ManagementCluster](s), func(mc *fleetv1.ManagementCluster) bool {
		expiry := mc.Status.CredentialExpiry
		if current, exists := r.hub.objects[idOf(mc)].(*fleetv1.ManagementCluster); exists {
			if current.Spec.KubeconfigSecretRef != mc.Spec.KubeconfigSecretRef {
				return true
			}
			if expiry.Before(current.Status.CredentialExpiry) {
				expiry = current.Status.CredentialExpiry
			}
		}
		return expiry == nil || expiry.After(r.now)
	})
}

func (r planner) unannotated(s saved) []*fleetv1.ManagementCluster {
	const key = fleetv1.ReachedClustersAnnotation
	return slices.DeleteFunc(all[*fleetv1.ManagementCluster](s), func(mc *fleetv1.ManagementCluster) bool {
		current := r.hub.objects[idOf(mc)]
		return current == nil || mc.Annotations[key] == "" || current.GetAnnotations()[key] == mc.Annotations[key]
	})
}

// catalogStatus keeps when each release was first seen, and its earlier values. The source is read again at once.
func catalogStatus(c *fleetv1.VersionCatalog) fleetv1.VersionCatalogStatus {
	s := *c.Status.DeepCopy()
	s.Conditions = nil
	s.ObservedGeneration = 0
	return s
}

// policyStatus keeps what a policy has learned from its Rollouts, and nothing that names a current one. catalogs has the new UID of
// each restored catalog by its old one.
func policyStatus(p *fleetv1.RolloutPolicy, catalogs map[types.UID]types.UID) fleetv1.RolloutPolicyStatus {
	old := p.Status.DeepCopy()
	s := fleetv1.RolloutPolicyStatus{
		Verified: old.Verified, Unverified: old.Unverified, Artifacts: old.Artifacts, Incidents: old.Incidents, Suspensions: old.Suspensions,
		Episodes: old.Episodes, Lag: old.Lag, Excluded: old.Excluded, Fixes: old.Fixes, ClusterNames: old.ClusterNames,
		Deferrals: old.Deferrals,
	}
	// The hub cannot follow a trial without its upgrade. A release whose witness has just broken must not reach followers meanwhile.
	s.Verified = slices.DeleteFunc(s.Verified, func(v fleetv1.VerifiedVersion) bool {
		return slices.ContainsFunc(s.Suspensions, func(x fleetv1.Suspension) bool {
			version, _ := release.SplitArtifact(x.Artifact)
			return version == v.Version && string(x.State) == string(release.OnTrial)
		})
	})
	// Rollouts are counted from 1 again, and each of them is later than these.
	for i := range s.Artifacts {
		s.Artifacts[i].Number = 0
	}
	for i := range s.Incidents {
		s.Incidents[i].Number = 0
	}
	for i, e := range s.Excluded {
		s.Excluded[i].CatalogUID = cmp.Or(catalogs[e.CatalogUID], e.CatalogUID)
	}
	return s
}
