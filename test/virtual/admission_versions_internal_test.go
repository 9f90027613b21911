// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/engine/capi"
)

func TestAdmissionAllowsOnlyAnEarlierPatch(t *testing.T) {
	const (
		pool, current, earlier = "MachineDeployment", "v1.33.10+rke2r2", "v1.33.9"
		refused                = "Windlass may not downgrade from " + current + " to "
	)
	for name, c := range map[string]struct {
		kind, name, to, want string
		revoked, agent       bool
	}{
		"a MachineDeployment":   {kind: pool, name: "plain-md", to: earlier},
		"a KubeadmControlPlane": {kind: Kubeadm, name: "plain-cp", to: earlier},
		"an earlier build":      {kind: pool, name: "plain-md", to: "v1.33.10+rke2r1"},
		"a later build":         {kind: pool, name: "plain-md", to: "v1.33.10+rke2r10", revoked: true},
		"without the flag": {
			kind: pool, name: "plain-md", to: earlier, revoked: true,
			want: refused + earlier + ". To allow rollbacks to an earlier patch, run windlass register with --rollback-patches",
		},
		"an earlier minor version":  {kind: pool, name: "plain-md", to: "v1.32.11", want: refused + "v1.32.11"},
		"no patch":                  {kind: pool, name: "plain-md", to: "v1.33", want: refused + "v1.33"},
		"no version":                {kind: pool, name: "plain-md", want: "Windlass may not remove the version " + current},
		"the agent":                 {kind: pool, name: "plain-md", to: earlier, agent: true, want: refused + earlier},
		"a MachinePool":             {kind: capi.MachinePoolKind, name: "plain-mp", to: earlier, want: refused + earlier},
		"another control plane":     {kind: Canonical, name: "other-cp", to: earlier, want: refused + earlier},
		"a topology":                {kind: "Cluster", name: "classy", to: earlier, want: refused + earlier},
		"a control plane of one":    {kind: Kubeadm, name: "classy-cp", to: earlier, want: refused + earlier},
		"a MachineDeployment in it": {kind: pool, name: "classy-md", to: earlier, want: refused + earlier},
	} {
		t.Run(name, func(t *testing.T) {
			e := New(t, time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC))
			e.AddManagementCluster("mgmt", ManagementCluster{RollbackPatches: true})
			e.AddCluster("mgmt", Cluster{Name: "plain", Version: current, Kind: Kubeadm, ControlPlane: 1, Pools: []int{1}, MachinePools: []int{1}})
			e.AddCluster("mgmt", Cluster{Name: "classy", Version: current, Kind: Kubeadm, ControlPlane: 1, Pools: []int{1}, Class: true})
			e.AddCluster("mgmt", Cluster{Name: "other", Version: current, ControlPlane: 1})
			if c.revoked {
				e.RegisterRollbackPatches("mgmt", false)
			}
			before := e.Object("mgmt", c.kind, c.name)
			after := before.DeepCopy()
			e.must(unstructured.SetNestedField(after.Object, c.to, capi.VersionField(c.kind)...))
			err := (&hooks{env: e, server: "mgmt", process: &Process{isAgent: c.agent}}).Admit(t.Context(), before, after)
			_, got, _ := strings.Cut(fmt.Sprint(err), "denied request: ")
			if diff := cmp.Diff(c.want, got); diff != "" || err != nil && !apierrors.IsInvalid(err) {
				t.Errorf("error %v (-want +got):\n%s", err, diff)
			}
		})
	}
}
