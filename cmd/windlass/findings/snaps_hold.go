// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// The code in snaps*.go describes what the k8s snap of Canonical Kubernetes does outside of rollouts.

const (
	guide    = " (docs/platforms/canonical-kubernetes.md)"
	holdSnap = "snap refresh k8s --hold"
)

// UnheldSnaps warns of the clusters whose new machines do not hold the snap, or may not.
func UnheldSnaps(clusters []*fleetv1.WorkloadCluster) []string {
	var found WarningsByText
	for _, wc := range clusters {
		found.Add(wc.Path(), holdWarning(&wc.Status))
	}
	return found.Lines()
}

func holdWarning(s *fleetv1.WorkloadClusterStatus) string {
	workers := map[fleetv1.SnapHold]bool{}
	for _, pool := range s.Pools {
		workers[holdOf(&pool)] = true
	}
	var places []string
	effect := "replaces no machine"
	if holdOf(s.ControlPlane) == fleetv1.SnapNotHeld {
		places = append(places, "spec.spec of the CK8sControlPlane")
		effect = "replaces the control plane machines, but not existing workers"
	}
	switch {
	case workers[fleetv1.SnapHoldUnknown] && !workers[fleetv1.SnapNotHeld] && len(places) == 0:
		return "a CK8sConfigTemplate was not read, so it is unknown whether new workers hold the k8s snap. An unheld snap bypasses every canary. " +
			"If the template exists, renew the registration to let the hub read it, or add it to the input of windlass inventory" + guide
	case workers[fleetv1.SnapHoldUnknown], workers[fleetv1.SnapNotHeld]:
		places = append(places, "spec.template.spec of each CK8sConfigTemplate")
	case len(places) == 0:
		return ""
	}
	return "the bootstrap commands do not hold the k8s snap, so snapd installs each new revision by itself, bypassing every canary, window and freeze. " +
		`Add postRunCommands: ["` + holdSnap + `"] to ` + strings.Join(places, " and to ") + ". That edit " + effect +
		". Also run the command on each existing node" + guide
}

// holdOf is empty for a node group of another distribution.
func holdOf(group *fleetv1.OwnerStatus) fleetv1.SnapHold {
	if group == nil || group.Snap == nil {
		return ""
	}
	return group.Snap.Hold
}
