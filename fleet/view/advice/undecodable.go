// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

// Undecodable returns the items of Required for objects that have a value which cannot be decoded.
func Undecodable(s *hubstate.State) []Item {
	a := advisor{State: s}
	return slices.Concat(
		undecodable(a, a.Approvals, func(o *fleetv1.Approval) string { return undecoded(o.Spec.Unknown) + o.Status.Unreadable }),
		undecodable(a, a.Checks, func(o *fleetv1.Check) string { return undecoded(o.Spec.Unknown) }),
		undecodable(a, a.CheckRuns, func(o *fleetv1.CheckRun) string { return o.Spec.Unreadable + o.Status.Unreadable }),
		undecodable(a, a.Repositories, func(o *fleetv1.ClusterRepository) string { return undecoded(o.Spec.Unknown) }),
		undecodable(a, a.ClusterUpgrades, func(o *fleetv1.ClusterUpgrade) string { return o.Spec.Unreadable + o.Status.Unreadable }),
		undecodable(a, a.Freezes, func(o *fleetv1.Freeze) string { return undecoded(o.Spec.Unknown) + o.Status.Unreadable }),
		undecodable(a, a.Calendars, func(o *fleetv1.MaintenanceCalendar) string { return undecoded(o.Spec.Unknown) + o.Status.Unreadable }),
		undecodable(a, a.ManagementClusters, func(o *fleetv1.ManagementCluster) string { return undecoded(o.Spec.Unknown) + o.Status.Unreadable }),
		undecodable(a, a.Rollouts, func(o *fleetv1.Rollout) string { return o.Spec.Unreadable + o.Status.Unreadable }),
		undecodable(a, a.Actions, func(o *fleetv1.RolloutAction) string { return undecoded(o.Spec.Unknown) + o.Status.Unreadable }),
		undecodable(a, a.Policies, func(o *fleetv1.RolloutPolicy) string { return undecoded(o.Spec.Unknown) + o.Status.Unreadable }),
		undecodable(a, a.Records, func(o *fleetv1.RolloutRecord) string { return o.Spec.Unreadable }),
		undecodable(a, a.Catalogs, func(o *fleetv1.VersionCatalog) string { return undecoded(o.Spec.Unknown) + o.Status.Unreadable }),
		undecodable(a, a.WorkloadClusters, func(o *fleetv1.WorkloadCluster) string { return o.Spec.Unreadable + o.Status.Unreadable }),
	)
}

func undecodable[P metav1.Object](a advisor, objects []P, problem func(P) string) []Item {
	return each(objects, func(o P) []Item {
		if why := problem(o); why != "" {
			s := subject{advisor: a, kind: kindOf(o), namespace: o.GetNamespace(), name: o.GetName()} // It describes no cluster or policy.
			return []Item{s.item(notDecoded, fmt.Sprintf("%s %s in namespace %s cannot be decoded: %s", s.kind, s.name, s.namespace, why))}
		}
		return nil
	})
}

// undecoded returns the entry of a spec's Unknown that is a value and not a field.
func undecoded(unknown []string) string {
	if len(unknown) > 0 && strings.HasPrefix(unknown[0], fleetv1.UnreadablePrefix) {
		return unknown[0]
	}
	return ""
}
