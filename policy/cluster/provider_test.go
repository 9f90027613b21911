// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster_test

import (
	"testing"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

const older = "channel=1.31-classic/stable"

// providerAnnotations gives a node group annotations that the provider acts on.
func providerAnnotations(id string, marks cluster.ProviderOrders) edit {
	return func(o *cluster.Observation) {
		marks.Group = id
		o.ProviderOrders = append(o.ProviderOrders, marks)
	}
}

func providerAbsent(o *cluster.Observation) { o.ProviderAbsent = true }

// The provider would revert upgraded machines to the old release in their node group's annotation.
func TestProviderAnnotationsAreRemovedBeforeMachinesStart(t *testing.T) {
	staleRelease := providerAnnotations("MachineDeployment/pool-b", cluster.ProviderOrders{Release: older, Stale: true})
	for name, r := range map[string]row{
		"a stale release is removed before any request": {
			[]edit{claimed, staleRelease}, "Progressing StaleOwnerRelease RetireOwner MachineDeployment/pool-b",
		},
		"only under the claim": {[]edit{staleRelease}, "Progressing Starting TakeClaim"},
		"also while a machine is in progress": {
			[]edit{claimed, granted("cp"), machine("cp", 0, busy), staleRelease}, "Progressing StaleOwnerRelease RetireOwner MachineDeployment/pool-b",
		},
		"also during cleanup": {
			[]edit{claimed, granted("cp"), staleRelease, intent(policy.Withdraw)}, "Holding StaleOwnerRelease RetireOwner MachineDeployment/pool-b",
		},
		"another client's request is removed": {
			[]edit{claimed, providerAnnotations("CK8sControlPlane/cp", cluster.ProviderOrders{HasTo: true})}, "Progressing Starting RetireOwner CK8sControlPlane/cp",
		},
		"a failed status on a node group does not fail the cluster": {
			[]edit{claimed, granted("cp"), machine("cp", 0, busy), providerAnnotations("CK8sControlPlane/cp", cluster.ProviderOrders{Status: "failed"})},
			"Progressing Upgrading RetireOwner CK8sControlPlane/cp",
		},
		"an absent provider blocks the start": {[]edit{providerAbsent}, "Pending ProviderAbsent"},
		"an absent provider stops further machines": {
			[]edit{claimed, granted("cp"), machine("cp", 0, busy), providerAbsent}, "Holding ProviderAbsent SetPermission",
		},
		"an absent provider holds a cluster in progress": {
			[]edit{claimed, permitted(noon), granted("cp"), machine("cp", 0, busy), providerAbsent}, "Holding ProviderAbsent",
		},
		"verification needs no provider": {
			[]edit{claimed, permitted(noon), finished("cp", "pool-a", "pool-b"), providerAbsent}, "Verifying Confirming",
		},
	} {
		t.Run(name, r.check)
	}
}

func TestReleaseIsRestoredOnlyIfAllMachinesAreVerifiedAtIt(t *testing.T) {
	for name, c := range map[string]struct {
		previous string
		intent   policy.Intent
		want     string
	}{
		"the same release":           {text, policy.Run, text},
		"another release":            {older, policy.Run, ""},
		"not when it was withdrawn":  {text, policy.Withdraw, ""},
		"there was none at any time": {"", policy.Run, ""},
	} {
		t.Run(name, func(t *testing.T) {
			w := &simulation{o: idle(), now: noon}
			for i := range w.o.ProviderOrders {
				w.o.ProviderOrders[i].Release = c.previous
			}
			w.settle(t)
			w.o.Intent = c.intent
			w.runToEnd(t)
			for _, s := range w.o.ProviderOrders {
				if s.Release != c.want {
					t.Errorf("%s has release %q\n%s", s.Group, s.Release, w.log.String())
				}
			}
		})
	}
}
