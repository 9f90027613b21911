// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"encoding/pem"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

var start = time.Date(2026, 9, 1, 12, 0, 0, 0, time.UTC)

func named(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: "shop", Name: name, CreationTimestamp: metav1.NewTime(start)}
}

func TestWorkloads(t *testing.T) {
	deployment := func(replicas, available int32, condition corev1.ConditionStatus) client.Object {
		return &appsv1.Deployment{ObjectMeta: named("web"), Spec: appsv1.DeploymentSpec{Replicas: &replicas}, Status: appsv1.DeploymentStatus{
			AvailableReplicas: available, Conditions: []appsv1.DeploymentCondition{{Type: appsv1.DeploymentAvailable, Status: condition}},
		}}
	}
	set := func(available int32) client.Object {
		return &appsv1.StatefulSet{ObjectMeta: named("db"), Status: appsv1.StatefulSetStatus{AvailableReplicas: available}}
	}
	daemons := func(available int32) client.Object {
		return &appsv1.DaemonSet{ObjectMeta: named("cni"), Status: appsv1.DaemonSetStatus{DesiredNumberScheduled: 3, NumberAvailable: available}}
	}
	node := func(name, kubelet string, cordoned bool) client.Object {
		n := &corev1.Node{Name: name, Spec: corev1.NodeSpec{Unschedulable: cordoned}}
		n.Status.NodeInfo.KubeletVersion = kubelet
		return n
	}
	features := func() client.Object {
		return &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": "k8sd.io/v1alpha", "kind": "Upgrade", "metadata": map[string]any{"name": "up"}, "status": map[string]any{"phase": "FeatureUpgrade"},
		}}
	}
	drained := node("a", "2", true)
	drained.SetAnnotations(map[string]string{"windlass.dev/cordoned": "true"})
	dead := &corev1.Node{Name: "b", Status: corev1.NodeStatus{Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionUnknown}}}}
	later := set(0)
	later.SetCreationTimestamp(metav1.NewTime(start.Add(time.Second)))
	type all = []client.Object
	for name, c := range map[string]struct {
		before, after all
		want          string
	}{
		"all are back":           {all{deployment(2, 2, "True"), set(1), daemons(3)}, all{deployment(4, 3, "True"), set(1), daemons(3)}, "Passed: 3 workloads available"},
		"none is back":           {all{set(1), daemons(3)}, all{set(0), daemons(2)}, "Failed: DaemonSet shop/cni has 2 of 3 Pods available; StatefulSet shop/db has 0 of 1 Pod available"},
		"available without Pod":  {all{deployment(1, 1, "True")}, all{deployment(1, 0, "True")}, "Failed: Deployment shop/web has 0 of 1 Pod available"},
		"broken before":          {all{set(0), daemons(3), node("a", "1", true)}, all{set(0), daemons(3), node("a", "2", true)}, "Passed: 1 workload available, 1 incomplete but no worse than before"},
		"created meanwhile":      {all{daemons(3)}, all{daemons(3), later}, "Passed: 1 workload available, 1 incomplete but no worse than before"},
		"the cordon of a user":   {all{node("a", "1", false)}, all{node("a", "2", true)}, "Passed: the cluster has no workloads to check"},
		"the cordon of a drain":  {all{node("a", "1", false)}, all{drained}, "Failed: Node a is cordoned"},
		"a dead Node":            {all{daemons(3)}, all{daemons(2), dead}, "Passed: 0 workloads available, 1 incomplete but no worse than before"},
		"a dead Node and a Pod":  {all{daemons(3)}, all{daemons(1), dead}, "Failed: DaemonSet shop/cni has 1 of 3 Pods available"},
		"features of k8sd":       {nil, all{node("a", "2", false), features()}, `Failed: Upgrade up of k8sd is in phase "FeatureUpgrade"`},
		"only the control plane": {nil, all{node("a", "2", false), node("b", "1", false), features()}, "Passed: the cluster has no workloads to check"},
	} {
		evaluate := func(objects all, r BuiltinRequest) Result {
			r.Spec.Builtin = fleetv1.BuiltinWorkloads
			result, err := EvaluateBuiltin(t.Context(), &Cluster{Client: fakeapi.NewBuilder().WithObjects(objects...).Build()}, r)
			if err != nil {
				t.Fatal(name, err)
			}
			return result
		}
		got := evaluate(c.after, BuiltinRequest{Baseline: evaluate(c.before, BuiltinRequest{Spec: fleetv1.CheckRunSpec{RecordsBaseline: true}}).Baseline})
		if diff := cmp.Diff(c.want, fmt.Sprintf("%s: %s", got.Result, got.Message)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestTheServiceOfAWebhookNeedsAReadyEndpoint(t *testing.T) {
	for ready, want := range map[bool]string{true: "", false: "has no ready endpoint"} {
		endpoints := &discoveryv1.EndpointSlice{ObjectMeta: named("hook-1"), Endpoints: []discoveryv1.Endpoint{{Conditions: discoveryv1.EndpointConditions{Ready: &ready}}}}
		endpoints.Labels = map[string]string{discoveryv1.LabelServiceName: "hook"}
		service := &corev1.Service{ObjectMeta: named("hook")}
		got, err := serviceProblem(t.Context(), fakeapi.NewBuilder().WithObjects(service, endpoints).Build(), client.ObjectKeyFromObject(service))
		if got != want || err != nil {
			t.Errorf("ready %t: %q, %v; want %q", ready, got, err, want)
		}
	}
}

func TestRemovedAPIs(t *testing.T) {
	type read struct{ minute, process, writes int }
	for name, c := range map[string]struct {
		removed, to string
		servers     int
		reads       []read
		want        string
	}{
		"only reads":                        {"1.37", "v1.37.1", 1, []read{{0, 1, 0}}, "Passed+warning"},
		"no removal is planned":             {"", "v1.37.1", 1, []read{{0, 1, 5}}, "Passed"},
		"versions are compared numerically": {"1.100", "v1.37", 1, []read{{0, 1, 5}}, "Passed"},
		"the next minor version":            {"1.37", "", 1, []read{{0, 1, 5}, {1, 1, 6}}, "Unknown>Failed"},
		"writes that have stopped":          {"1.37", "v1.37", 1, []read{{0, 1, 5}, {1, 1, 6}, {5, 1, 6}, {11, 1, 6}}, "Unknown>Failed>Failed>Passed+warning"},
		"a restart":                         {"1.37", "v1.37", 1, []read{{0, 1, 5}, {1, 2, 9}, {2, 2, 9}}, "Unknown>Unknown>Passed+warning"},
		"behind a load balancer":            {"1.37", "v1.37", 3, []read{{0, 1, 0}, {0, 2, 5}, {0, 2, 6}, {0, 3, 0}}, "Unknown>Unknown>Failed>Failed"},
		"a server is never seen":            {"1.37", "v1.37", 3, []read{{0, 1, 0}, {1, 1, 0}}, "Unknown>Passed+warning"},
	} {
		var last Result
		var got []string
		for _, r := range c.reads {
			const api = `group="a.io",version="v1beta1",resource="things"`
			u, err := readUsage(fmt.Appendf(nil, "# TYPE other gauge\nother 1\n%s{%s,removed_release=%q} 1\n%s{%[2]s,verb=\"LIST\"} %[5]d\n%[4]s{%[2]s,verb=\"PUT\"} %[6]d\n%s %d\n%s{git_version=\"v1.36.2\"} 1\n",
				deprecatedMetric, api, c.removed, requestsMetric, 1+r.minute, r.writes, startMetric, r.process, buildMetric), c.to)
			if err != nil {
				t.Fatal(name, err)
			}
			last = u.judge(BuiltinRequest{APIServers: last.APIServers, Now: start.Add(time.Duration(r.minute) * time.Minute)}, c.servers)
			got = append(got, string(last.Result)+map[bool]string{true: "+warning"}[len(last.Findings) > 0 && last.Findings[0].Warning])
		}
		if diff := cmp.Diff(c.want, strings.Join(got, ">")); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestCloseLeavesNoConnection(t *testing.T) {
	closed := make(chan struct{}, 1)
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "up 1\n") }))
	server.EnableHTTP2, server.Config.ConnState = true, func(_ net.Conn, state http.ConnState) {
		if state == http.StateClosed {
			closed <- struct{}{}
		}
	}
	server.StartTLS()
	defer server.Close()
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	c, err := Connect(&rest.Config{Host: server.URL, BearerToken: "secret", CAData: ca})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := c.Metrics(t.Context()); err != nil {
		t.Fatal(err)
	}
	c.Close()
	select {
	case <-closed:
	case <-time.After(20 * time.Second): // an idle connection would be kept for 90 seconds
		t.Error("the connection is still open")
	}
}
