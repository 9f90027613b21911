// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/check"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

func TestAClusterIsProbedUntilItWasReachedOnce(t *testing.T) {
	f := newKubeconfigFixture(t, false, "spec: {access: Upgrade, workloadAccess: Read}")
	hasRoute, probes := false, 0
	restartHub := func() {
		f.restartHub()
		f.reconciler.Workloads.Connect = func(string, types.NamespacedName) (*check.Cluster, error) {
			if probes++; !hasRoute {
				return nil, errors.New("no route to host")
			}
			return &check.Cluster{Client: fakeapi.NewBuilder().Build(), Close: func() {}}, nil
		}
	}
	restartHub()
	for _, step := range []struct {
		name   string
		change func()
		wait   time.Duration
		want   string
	}{
		{name: "one failure shows nothing", want: "1 probes: absent"},
		{name: "it is not repeated at once", wait: 30 * time.Second, want: "1 probes: absent"},
		{name: "the second failure", wait: 30 * time.Second, want: "2 probes: False no route to host"},
		{name: "a restart keeps the condition", change: restartHub, wait: time.Minute, want: "3 probes: False no route to host"},
		{name: "a new registration is probed at once", wait: 10 * time.Second, want: "4 probes: True ", change: func() {
			hasRoute = true
			mc := &fleetv1.ManagementCluster{}
			f.check(f.reconciler.Hub.Get(t.Context(), types.NamespacedName{Namespace: "fleet", Name: "a"}, mc))
			mc.Spec.KubeconfigSecretRef.Name = "with-proxy"
			mc.Generation++
			f.check(f.reconciler.Hub.Update(t.Context(), mc))
		}},
		{name: "an outage changes nothing", change: func() { hasRoute = false }, wait: day, want: "4 probes: True "},
		{name: "nor does a restart during it", change: restartHub, wait: day, want: "4 probes: True "},
	} {
		if step.change != nil {
			step.change()
		}
		f.wantAfter(step.wait)
		all, err := kube.List[fleetv1.WorkloadCluster](t.Context(), f.reconciler.Hub)
		f.check(err)
		got := "absent"
		if c := meta.FindStatusCondition(all[0].Status.Conditions, fleetv1.APIReachedCondition); c != nil {
			got = string(c.Status) + " " + c.Message
		}
		if diff := cmp.Diff(step.want, fmt.Sprint(probes, " probes: ", got)); diff != "" {
			t.Fatalf("%s (-want +got):\n%s", step.name, diff)
		}
	}
}
