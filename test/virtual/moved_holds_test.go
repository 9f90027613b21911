// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// holdPool freezes an upgrade of eu when its first worker is being replaced.
func (f *fixture) holdPool(target fleetv1.Target) *fleetv1.Freeze {
	f.t.Helper()
	f.apply(target)
	f.awaitStart("-md")
	freeze := f.freeze()
	f.Run(10 * time.Minute)
	return freeze
}

func (f *fixture) isPaused(managementCluster, pool string) bool {
	return slices.Contains(f.Leftovers(managementCluster), "MachineDeployment "+pool+": "+capi.PausedAnnotation)
}

// forbidRelease fails the test if a pool loses its pause from now on.
func (f *fixture) forbidRelease() {
	f.OnChange = func(before, after client.Object) {
		if before != nil && after != nil && before.GetAnnotations()[capi.PausedAnnotation] != "" && after.GetAnnotations()[capi.PausedAnnotation] == "" {
			f.t.Errorf("the hold of %s was removed", after.GetName())
		}
	}
}

func TestAMoveKeepsTheHoldsOfACluster(t *testing.T) {
	t.Parallel()
	onlyImage := replaceWith("good")
	onlyImage.Version = virtual.InitialVersion
	for name, target := range map[string]fleetv1.Target{"version": replaceWith("good"), "image": onlyImage} {
		for _, cancelled := range []bool{false, true} {
			t.Run(fmt.Sprint(name, ", cancelled ", cancelled), func(t *testing.T) {
				withAndWithoutClass(t, virtual.ManagementCluster{}, func(f *fixture) {
					f.AddManagementCluster("other", virtual.ManagementCluster{})
					f.AddImage("other", "good", virtual.Image{})
					if f.holdPool(target); cancelled {
						f.request("stop", fleetv1.VerbCancel)
						f.Run(time.Minute)
					}
					started := f.started("-md")
					f.forbidRelease()
					if _, err := f.Owner(mgmt, "eu").Move("other", 5*time.Second); err != nil {
						f.t.Fatal(err)
					}
					f.Run(2 * time.Hour)
					if n := f.started("-md") - started; n > 0 || !f.isPaused("other", "eu-md") {
						f.t.Errorf("%d workers were created after the move, which left %q", n, f.Leftovers("other"))
					}
				})
			})
		}
	}
}

// removeForMove deletes the workers and then the pool of a paused cluster one by one, as clusterctl move does at its source.
func (f *fixture) removeForMove() {
	workers := slices.DeleteFunc(f.Objects(mgmt, "Machine"), func(m *unstructured.Unstructured) bool { return !strings.Contains(m.GetName(), "-md") })
	for _, o := range append(workers, f.Object(mgmt, machineDeployment, "eu-md")) {
		f.Annotate(mgmt, o.GetKind(), o.GetName(), map[string]string{capi.DeleteForMoveAnnotation: ""})
		f.SetField(mgmt, o.GetKind(), o.GetName(), []any{"cluster.x-k8s.io/test"}, "metadata", "finalizers")
		if err := f.Client(mgmt).Delete(f.t.Context(), o.DeepCopy()); err != nil {
			f.t.Fatal(err)
		}
		f.Run(time.Second)
		f.RemoveObject(mgmt, o.GetKind(), o.GetName())
		f.Run(time.Second)
	}
}

func TestTheSourceOfAMoveNeitherRemovesAHoldNorSucceeds(t *testing.T) {
	t.Parallel()
	for name, stop := range map[string]func(*fixture){
		"frozen": func(f *fixture) { f.holdPool(replaceWith("good")) },
		"failed": func(f *fixture) {
			f.EditNode("eu-md-1", func(n *virtual.Node) { n.DisruptionBudget = "web" })
			f.apply(replaceWith("good"))
			f.await(2*time.Hour, "eu", "^Failed")
			f.Run(time.Minute)
		},
	} {
		t.Run(name, func(t *testing.T) {
			withAndWithoutClass(t, virtual.ManagementCluster{}, func(f *fixture) {
				stop(f)
				f.forbidRelease()
				f.Owner(mgmt, "eu").SetPaused(true)
				f.removeForMove()
				f.Run(time.Minute)
				f.await(0, "eu", "^(Holding|Failed)")
			})
		})
	}
}

func TestAHoldThatBlocksADeletionIsRemovedFromAPausedCluster(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, eu(false))
	f.holdPool(replaceWith("good"))
	f.Owner(mgmt, "eu").SetPaused(true)
	f.Owner(mgmt, "eu").DeletePool(machineDeployment, "eu-md")
	if f.Run(time.Minute); f.isPaused(mgmt, "eu-md") {
		t.Error("the pool is still paused")
	}
}
