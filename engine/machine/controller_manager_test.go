// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine_test

import (
	"context"
	"errors"
	"slices"
	"testing"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	kubefake "k8s.io/client-go/kubernetes/fake"
	clienttesting "k8s.io/client-go/testing"

	"github.com/windlass-dev/windlass/engine/machine"
	"github.com/windlass-dev/windlass/engine/protocol"
)

func TestEvictionsWaitForTheControllerManager(t *testing.T) {
	p := newTestNode(t, "election")
	lease := &coordinationv1.Lease{Namespace: "kube-system", Name: "kube-controller-manager"}
	p.create(lease)
	defer func() {
		if err := workload.Client.Delete(t.Context(), lease); err != nil {
			t.Error(err)
		}
	}()
	wantEqual(t, "left on an empty node", []machine.Pod{}, p.drained(drainer()))

	p.running("web")
	wantEqual(t, "left without the taint", []machine.Pod{{Reason: protocol.AwaitsControllerManager}}, p.drained(drainer()))
	wantEqual(t, "staying without the taint", []string{"web"}, p.staying())

	n := p.read()
	n.Spec.Taints = append(n.Spec.Taints, corev1.Taint{Key: corev1.TaintNodeUnschedulable, Effect: corev1.TaintEffectNoSchedule})
	if err := workload.Client.Update(t.Context(), n); err != nil {
		t.Fatal(err)
	}
	wantEqual(t, "left with the taint", []machine.Pod{{Name: "election/web"}}, p.drained(drainer()))
	wantEqual(t, "staying with the taint", []string(nil), p.staying())
}

func TestDrainWithAnUnreadableLease(t *testing.T) {
	p := newTestNode(t, "lease")
	pod := p.running("web")
	type result struct{ Evicted, Failed bool }
	for name, c := range map[string]struct {
		err  error
		want result
	}{
		"absent":      {apierrors.NewNotFound(coordinationv1.Resource("leases"), ""), result{Evicted: true}},
		"forbidden":   {apierrors.NewForbidden(coordinationv1.Resource("leases"), "", errors.New("no role")), result{Evicted: true}},
		"unavailable": {apierrors.NewServiceUnavailable("shutting down"), result{Failed: true}},
	} {
		t.Run(name, func(t *testing.T) {
			cluster := kubefake.NewClientset(p.read(), pod)
			cluster.PrependReactor("get", "leases", func(clienttesting.Action) (bool, runtime.Object, error) { return true, nil, c.err })
			_, err := drainer(func(o *machine.DrainOptions) {
				o.Connect = func(context.Context, types.NamespacedName) (kubernetes.Interface, error) { return cluster, nil }
			}).Drain(t.Context(), p.node, by)
			evicted := slices.ContainsFunc(cluster.Actions(), func(a clienttesting.Action) bool { return a.GetSubresource() == "eviction" })
			wantEqual(t, "result", c.want, result{Evicted: evicted, Failed: err != nil})
		})
	}
}
