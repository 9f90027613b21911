// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/text"
)

// ExternalChange returns a condition if machines have another kubelet version than before although no rollout
// upgraded the cluster. A user or an automatic refresh of the snap has done that. It returns false if there is no
// such machine, or if this is not known.
func ExternalChange(before, now fleetv1.WorkloadClusterStatus) (metav1.Condition, bool) {
	if before.ObservedTime == nil || before.ClaimedBy != "" || now.ClaimedBy != "" {
		return metav1.Condition{}, false
	}
	groups := map[string]fleetv1.OwnerStatus{}
	for _, o := range nodeGroupsOf(before) {
		groups[o.Kind+" "+o.Name] = o
	}
	machines, changes := int32(0), []string{}
	for _, o := range nodeGroupsOf(now) {
		name := o.Kind + " " + o.Name
		if n := countChanged(groups[name].ByKubelet, o.ByKubelet); n > 0 {
			machines += n
			changes = append(changes, fmt.Sprintf("%s now has %s, before %s", name, versionsText(o.ByKubelet),
				versionsText(groups[name].ByKubelet)))
		}
	}
	return metav1.Condition{
		Type: fleetv1.ExternalChangeCondition, Status: metav1.ConditionTrue, Reason: fleetv1.ExternalChangeReason,
		Message: fleetv1.Bound(fmt.Sprintf("%s changed kubelet version without a rollout: %s",
			text.Count(machines, "machine"), strings.Join(changes, "; "))),
	}, machines > 0
}

// addExternalChange adds that condition to the next status of a cluster. Its reason says if requests to the engine or to the providers
// explain each new version, unless an earlier change had no such explanation.
func addExternalChange(next, before *fleetv1.WorkloadClusterStatus, requestedKubelets func() map[string]int32) {
	change, found := ExternalChange(*before, *next)
	if !found {
		return
	}
	earlier := meta.FindStatusCondition(before.Conditions, change.Type)
	isExplained := earlier == nil || earlier.Reason == fleetv1.RefreshRequestedReason
	had, requested := machinesByKubelet(before), requestedKubelets()
	for version, count := range machinesByKubelet(next) {
		if count-had[version] > requested[version] {
			isExplained = false
		}
	}
	if isExplained {
		change.Reason = fleetv1.RefreshRequestedReason
	}
	next.Conditions = append(next.Conditions, change)
}

func machinesByKubelet(s *fleetv1.WorkloadClusterStatus) map[string]int32 {
	counts := map[string]int32{}
	for _, o := range nodeGroupsOf(*s) {
		for _, v := range o.ByKubelet {
			counts[v.Name] += v.Count
		}
	}
	return counts
}

func nodeGroupsOf(s fleetv1.WorkloadClusterStatus) []fleetv1.OwnerStatus {
	if s.ControlPlane == nil {
		return s.Pools
	}
	return append([]fleetv1.OwnerStatus{*s.ControlPlane}, s.Pools...)
}

// countChanged returns how many machines no longer have the version that they had. If the number of machines has
// changed it returns 0, since it is not known which ones changed.
func countChanged(before, now []fleetv1.VersionCount) int32 {
	have, difference, changed := map[string]int32{}, int32(0), int32(0)
	for _, v := range now {
		have[v.Name] = v.Count
		difference += v.Count
	}
	for _, v := range before {
		difference -= v.Count
		if v.Name != Unknown && have[v.Name] < v.Count {
			changed += v.Count - have[v.Name]
		}
	}
	if difference != 0 || have[Unknown] > 0 {
		return 0
	}
	return changed
}

// versionsText formats counts as "2 at v1.33.4, 1 at v1.32.8".
func versionsText(counts []fleetv1.VersionCount) string {
	texts := make([]string, len(counts))
	for i, v := range counts {
		texts[i] = fmt.Sprintf("%d at %s", v.Count, v.Name)
	}
	return strings.Join(texts, ", ")
}
