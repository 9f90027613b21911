// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"flag"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

var showDetails = flag.Bool("details", false, "also log the phases of each Rollout and ClusterUpgrade, and the results of checks")

// trace adds the hub's steps to the history of a case.
func (f *randomFleet) trace(before, after client.Object) {
	if !*showDetails {
		return
	}
	if state := stateOf(after); state != "" && state != stateOf(before) {
		f.note("    %s", state)
	}
}

func stateOf(o client.Object) string {
	switch o := o.(type) {
	case *fleetv1.Rollout:
		if o.Status.Waiting == nil {
			return o.Name + " is " + string(o.Status.Phase)
		}
		return o.Name + " is " + string(o.Status.Phase) + ": " + o.Status.Waiting.Reason
	case *fleetv1.ClusterUpgrade:
		return o.Spec.Cluster.Name + " in " + o.Spec.Rollout.Name + " is " + string(o.Status.Phase) + " with " + string(o.Spec.Intent) + ": " + o.Status.Reason
	case *fleetv1.CheckRun:
		return "check " + o.Spec.Check + " at " + string(o.Spec.At) + " of " + o.Spec.ClusterUpgrade + ": " + string(o.Status.Result)
	}
	return ""
}
