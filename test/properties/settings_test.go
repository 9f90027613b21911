// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	// patchPolicy is the first policy of a randomFleet, which minorPolicy names in patchedBy.
	patchPolicy, minorPolicy = "k8s", "minor"

	// With calendarsByCluster, the window of westernCluster closes westernDelay after that of the others.
	windowLabel, east, west = "window", "east", "west"
	westernCluster          = "eu-2"
	westernDelay            = 20 * time.Minute
)

// draftedSettings are what a randomFleet may have of a draft. Without finishInWindow or announce, its policies turn those off.
type draftedSettings struct{ calendarsByCluster, finishInWindow, announce, minorPolicy bool }

func (f *randomFleet) drawSettings() {
	f.settings = draftedSettings{
		calendarsByCluster: f.oneIn(2, "calendarsByCluster"),
		finishInWindow:     f.oneIn(2, "finishInWindow"),
		announce:           f.oneIn(2, "announce"),
		minorPolicy:        !f.oneIn(3, "no minor policy"),
	}
	f.note("settings %+v", f.settings)
}

func (f *randomFleet) addRegion(c *virtual.Cluster) {
	if !f.settings.calendarsByCluster {
		return
	}
	c.Labels = labels.Merge(c.Labels, labels.Set{windowLabel: east})
	if c.Name == westernCluster {
		c.Labels[windowLabel] = west
	}
}

func selectRegion(name string) *metav1.LabelSelector {
	return &metav1.LabelSelector{MatchLabels: map[string]string{windowLabel: name}}
}

func (f *randomFleet) addWesternCalendar() {
	spec := stops{closesAt: f.stops.closesAt.Add(westernDelay)}.calendar()
	spec.ClusterSelector = selectRegion(west)
	f.Create(&fleetv1.MaintenanceCalendar{Name: west, Spec: spec})
}

func (f *randomFleet) minorEvents() []fleetEvent {
	switch {
	case !f.settings.minorPolicy:
		return nil
	case slices.Contains(f.policies(), minorPolicy):
		return []fleetEvent{{"cancel the minor upgrade", 8, func() { f.command("cancel", minorPolicy) }}}
	}
	return []fleetEvent{{"add the minor policy", 100, f.addMinorPolicy}}
}

func (f *randomFleet) addMinorPolicy() {
	target := f.drawTargetOf(minorPolicy)
	if v := f.release(nextMinor); !slices.Contains(f.listed(), v) {
		f.list(fleetv1.ListedVersion{Version: v})
	}
	patchedBy := []string{patchPolicy}
	if f.staged {
		patchedBy = append(patchedBy, productionPolicy)
	}
	f.createPolicy(minorPolicy, target, patchedBy...)
}

// drawTargetOf draws a target that is valid for a policy.
func (f *randomFleet) drawTargetOf(policy string) fleetv1.Target {
	if f.staged && policy == productionPolicy {
		return f.drawProductionTarget()
	}
	if policy != minorPolicy {
		return f.drawTarget()
	}
	t := f.drawFollowingTarget()
	t.Follow.UpTo = "v1.34"
	t.MinorUpgrade = fleetv1.MinorUpgradeAllow
	return t
}

func (f *randomFleet) drawFollowingTarget() fleetv1.Target {
	f.createCatalog()
	t := f.drawVersion()
	t.Version = ""
	t.Follow = &fleetv1.Follow{Catalog: catalogName}
	if t.Channel != nil {
		t.Channel = new("${minor}/edge")
	}
	if f.pipeline.field != "" {
		f.useVariable(&t)
	}
	return t
}
