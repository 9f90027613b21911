// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"fmt"
	"testing"
	"testing/synctest"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// A run that is not started is not reconciled, so it reads no Secret.
func TestATargetThatHangsDelaysNoOther(t *testing.T) {
	type load struct {
		namespace, target string
		targets, runs     int
	}
	scheme := runtime.NewScheme()
	if err := fleetv1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		loads       []load
		wantStarted []int
	}{
		"one webhook of two tenants":  {[]load{{"a", "hook", 1, 20}, {"b", "hook", 1, 3}}, []int{perTarget, 3}},
		"two webhooks of one tenant":  {[]load{{"a", "hook", 1, workers}, {"a", "other", 1, 3}}, []int{perTarget, 3}},
		"a tenant with many webhooks": {[]load{{"a", "hook", 32, workers + 40}, {"b", "hook", 1, 3}}, []int{workers / 2, 3}},
		"two management clusters":     {[]load{{"a", "mgmt", 2, 40}}, []int{2 * perTarget}},
	} {
		var stored []client.Object
		var requests []reconcile.Request
		loadOf := map[reconcile.Request]int{}
		for n, l := range c.loads {
			for i := range l.runs {
				meta, target := metav1.ObjectMeta{Namespace: l.namespace, Name: fmt.Sprint(l.target, i)}, fmt.Sprint(l.target, i%l.targets)
				run := &fleetv1.CheckRun{ObjectMeta: meta, Spec: fleetv1.CheckRunSpec{Check: meta.Name}}
				if l.target == "mgmt" {
					run.Spec = fleetv1.CheckRunSpec{Builtin: fleetv1.BuiltinWorkloads, WorkloadCluster: meta.Name}
					stored = append(stored, run, &fleetv1.WorkloadCluster{ObjectMeta: meta, Spec: fleetv1.WorkloadClusterSpec{ManagementCluster: target}})
				} else {
					stored = append(stored, run, &fleetv1.Check{ObjectMeta: meta, Spec: fleetv1.CheckSpec{Webhook: &fleetv1.WebhookCheck{SecretRef: fleetv1.SecretRef{Name: target}}}})
				}
				req := reconcile.Request{NamespacedName: client.ObjectKeyFromObject(run)}
				requests, loadOf[req] = append(requests, req), n
			}
		}
		r := &Reconciler{Hub: fakeapi.NewBuilder().WithScheme(scheme).WithObjects(stored...).Build()}
		synctest.Test(t, func(t *testing.T) {
			options := r.controllerOptions()
			q, started, hanging := options.NewQueue("", options.RateLimiter), make(chan int, 2*len(requests)), make(chan struct{})
			defer q.ShutDown()
			for range options.MaxConcurrentReconciles {
				go func() {
					for req, shutdown := q.Get(); !shutdown; req, shutdown = q.Get() {
						started <- loadOf[req]
						<-hanging
						q.Done(req)
					}
				}()
			}
			for _, req := range requests {
				q.Add(req)
				synctest.Wait()
			}
			got, waiting := make([]int, len(c.loads)), len(requests)-len(started)
			for range len(started) {
				got[<-started]++
			}
			if diff := cmp.Diff(c.wantStarted, got); diff != "" {
				t.Errorf("%s (-want +got):\n%s", name, diff)
			}
			// Deletion changes the target of running and waiting requests.
			if err := r.Hub.DeleteAllOf(t.Context(), &fleetv1.CheckRun{}, client.InNamespace("a")); err != nil {
				t.Error(err)
			}
			close(hanging)
			if synctest.Wait(); len(started) != waiting {
				t.Errorf("%s: %d of %d waiting runs were started", name, len(started), waiting)
			}
		})
	}
}
