// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"testing"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestAFileWithoutANamespaceReplacesTheObjectOfTheHub(t *testing.T) {
	v := newViews(t, "a", "b")
	v.create(&fleetv1.MaintenanceCalendar{}, "{metadata: {name: weekly}, spec: {windows: [{schedule: '0 2 * * 6', duration: 6h}]}}")
	v.addPolicy("prod", "target: {version: v1.33.5, clusterAPI: {}}", canaryAndRest, "calendars: [weekly]")
	v.write("calendar.yaml", "{apiVersion: fleet.windlass.dev/v1alpha1, kind: MaintenanceCalendar, metadata: {name: weekly}, "+
		"spec: {windows: [{schedule: '0 2 * * 4', duration: 6h}]}}")
	v.says("plan prod -f ./calendar.yaml", "Thu ", "!Sat ")
}
