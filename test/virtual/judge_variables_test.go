// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// newImageForger has the claim for a Rollout that sets amiID to ami-1.
func newImageForger(t *testing.T, c virtual.Cluster) (forger, fleetv1.Target) {
	t.Helper()
	c.ImageVariable = "amiID"
	f, ro := newForger(t, c), &fleetv1.Rollout{}
	ro.Name, ro.Spec.Target = "image", fleetv1.Target{
		Version: virtual.InitialVersion, Values: []fleetv1.ReleaseValue{{Name: "image", Value: "ami-1"}},
		ClusterAPI: &fleetv1.ClusterAPITarget{Variables: []fleetv1.ClusterVariable{{Name: "amiID", Value: "${values.image}"}}},
	}
	ro.Spec.Policy.Name, ro.Spec.Policy.UID, ro.Spec.Number = "k8s", "uid", 1
	f.Create(ro)
	f.RegisterVariables(mgmt, "amiID")
	f.Annotate(mgmt, "Cluster", "eu", map[string]string{claimKey: `{"rollout":"fleet/image",` + f.claim("first")[1:]})
	return f, ro.Spec.Target
}

func (f forger) image(value string) {
	const body = `{"spec":{"topology":{"variables":[{"name":"password","value":%q},{"name":"amiID","value":%q}]}}}`
	f.patch("Cluster", "eu", fmt.Sprintf(body, virtual.Password, value))
}

func (f forger) imageOfControlPlane() { f.hold(); f.image("ami-1"); f.Run(time.Hour) }

func (f forger) imageInOrder() { f.imageOfControlPlane(); f.release() }

var imageForgeries = map[string]struct {
	cluster virtual.Cluster
	forge   func(forger)
	// want are the invariants that are violated, and "behind" if the cluster does not reach the target.
	want string
}{
	"in order":                {forge: forger.imageInOrder},
	"all groups at once":      {forge: func(f forger) { f.image("ami-1") }, want: "10"},
	"only the control plane":  {forge: forger.imageOfControlPlane, want: "behind"},
	"a class that ignores it": {cluster: virtual.Cluster{IgnoresVariable: true}, forge: forger.imageInOrder, want: "behind"},
	"an old override":         {cluster: virtual.Cluster{Overrides: map[string]string{"md": "gpu"}}, forge: forger.imageInOrder, want: "behind"},
	"another value":           {forge: func(f forger) { f.hold(); f.image("ami-2") }, want: "21 behind"},
	"closed: no hold":         {forge: func(f forger) { f.imageInOrder(); f.closeWindow() }, want: "1"},
	"no longer registered": {want: "21", forge: func(f forger) {
		virtual.Edit(f.Env, mgmt, func(mc *fleetv1.ManagementCluster) { mc.Spec.Variables = nil })
		f.imageInOrder()
	}},
	"written again": {want: "16", forge: func(f forger) {
		f.imageOfControlPlane()
		f.Owner(mgmt, "eu").SetVariable("", "amiID", virtual.InitialImage)
		f.imageInOrder()
	}},
	"two pools at once": {want: "10", forge: func(f forger) {
		f.Owner(mgmt, "eu").AddPool("MachineDeployment", "eu-gpu", 1)
		f.Run(time.Hour)
		f.set("MachineDeployment", "eu-gpu", pausedKey, "windlass")
		f.imageInOrder()
		f.remove("MachineDeployment", "eu-gpu", pausedKey)
	}},
}

func TestTheJudgeFindsForgedImages(t *testing.T) {
	t.Parallel()
	for name, tt := range imageForgeries {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f, target := newImageForger(t, tt.cluster)
			tt.forge(f)
			f.Run(time.Hour)
			got := f.violated()
			if len(f.NotAtTarget(mgmt, "eu", target)) > 0 {
				got = append(got, "behind")
			}
			if diff := cmp.Diff(tt.want, strings.Join(got, " ")); diff != "" {
				t.Errorf("(-want +got):\n%s\n%s", diff, strings.Join(f.judge.Violations, "\n"))
			}
		})
	}
}
