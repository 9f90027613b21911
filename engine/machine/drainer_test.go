// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/client-go/kubernetes"

	"github.com/windlass-dev/windlass/engine/machine"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

func (p *testNode) drained(c *machine.DrainClient) []machine.Pod {
	p.t.Helper()
	left, err := c.Drain(p.t.Context(), p.node, by)
	if err != nil {
		p.t.Fatal(err)
	}
	return left
}

// budget creates a PodDisruptionBudget that allows no eviction. fresh means that its controller has processed it.
func (p *testNode) budget(app string, fresh bool) {
	p.t.Helper()
	pdb := &policyv1.PodDisruptionBudget{
		Namespace: p.namespace, Name: app,
		Spec: policyv1.PodDisruptionBudgetSpec{
			MinAvailable: new(intstr.FromInt32(2)), Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": app}},
		},
	}
	p.create(pdb)
	pdb.Status = policyv1.PodDisruptionBudgetStatus{DesiredHealthy: 2, CurrentHealthy: 2, ExpectedPods: 2}
	if fresh {
		pdb.Status.ObservedGeneration = pdb.Generation
	}
	if err := workload.Client.Status().Update(p.t.Context(), pdb); err != nil {
		p.t.Fatal(err)
	}
}

func TestDrainEvictsOnlyEvictablePods(t *testing.T) {
	p := newTestNode(t, "evicts")
	p.create(&appsv1.DaemonSet{
		Namespace: p.namespace, Name: "logs",
		Spec: appsv1.DaemonSetSpec{
			Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": "logs"}},
			Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{"app": "logs"}},
				Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "c", Image: "i"}}},
			},
		},
	})
	p.running("web-0")
	p.running("web-1")
	p.phase(p.running("job", unmanaged), corev1.PodSucceeded)
	p.running("of-a-daemonset", func(pod *corev1.Pod) {
		pod.OwnerReferences[0].Kind, pod.OwnerReferences[0].Name = "DaemonSet", "logs"
	})
	p.running("static", unmanaged, func(pod *corev1.Pod) {
		pod.Annotations, pod.Spec.Volumes = map[string]string{corev1.MirrorPodAnnotationKey: "x"}, nil
	})
	p.running("proxy", unmanaged, func(pod *corev1.Pod) { pod.Labels = map[string]string{"app": "k8sd-proxy"} })
	p.running("elsewhere", func(pod *corev1.Pod) { pod.Spec.NodeName = "another-node" })

	c := drainer()
	wantEqual(t, "left", []machine.Pod{{Name: "evicts/job"}, {Name: "evicts/web-0"}, {Name: "evicts/web-1"}}, p.drained(c))
	wantEqual(t, "staying", []string{"elsewhere", "of-a-daemonset", "proxy", "static"}, p.staying())
	p.ended()
	wantEqual(t, "left in the end", []machine.Pod{}, p.drained(c))
}

func TestDrainHonorsABudgetAndNamesIt(t *testing.T) {
	p := newTestNode(t, "budgets")
	p.running("db")
	p.running("web")
	p.budget("db", true)
	want := []machine.Pod{{
		Name:   "budgets/db",
		Reason: "PodDisruptionBudget: The disruption budget db needs 2 healthy pods and has 2 currently",
	}, {Name: "budgets/web"}}
	for range 2 { // a terminating pod is not evicted again
		wantEqual(t, "left", want, p.drained(drainer()))
	}
	wantEqual(t, "staying", []string{"db"}, p.staying())
}

func TestUnobservedBudgetDoesNotBlockOtherPods(t *testing.T) {
	p := newTestNode(t, "unseen")
	p.running("db")
	p.running("web")
	p.budget("db", false)
	begin := time.Now()
	left := p.drained(drainer(func(o *machine.DrainOptions) { o.Timeout = time.Second }))
	wantEqual(t, "staying", []string{"db"}, p.staying())
	if len(left) != 2 || left[0].Name != "unseen/db" || left[0].Reason == "" ||
		left[1] != (machine.Pod{Name: "unseen/web"}) {
		t.Errorf("left %v", left)
	}
	if took := time.Since(begin); took > time.Minute { // without a limit it would never end
		t.Errorf("the look took %s", took)
	}
}

func TestWhilePodsHaveNoControllerNoneIsEvicted(t *testing.T) {
	p := newTestNode(t, "unmanaged")
	p.running("naked", unmanaged)
	p.running("web")
	wantEqual(t, "left", []machine.Pod{{Reason: "cannot delete Pods that declare no controller: unmanaged/naked"}},
		p.drained(drainer()))
	wantEqual(t, "staying", []string{"naked", "web"}, p.staying())
}

func TestNothingIsWrittenWhenMayWriteRefuses(t *testing.T) {
	lost := errors.New("the lease is lost")
	p := newTestNode(t, "lost")
	p.running("web")
	refused := drainer(func(o *machine.DrainOptions) { o.MayWrite = func() error { return lost } })
	if _, err := refused.Drain(t.Context(), p.node, by); !errors.Is(err, lost) {
		t.Errorf("Drain: %v", err)
	}
	wantEqual(t, "cordoned", false, p.read().Spec.Unschedulable)
	p.drained(drainer())
	p.running("late")
	if _, err := refused.Drain(t.Context(), p.node, by); !errors.Is(err, lost) {
		t.Errorf("Drain of a node that is cordoned: %v", err)
	}
	wantEqual(t, "staying", []string{"late"}, p.staying())
	if err := refused.Uncordon(t.Context(), p.node, by); !errors.Is(err, lost) {
		t.Errorf("Uncordon: %v", err)
	}
	wantEqual(t, "cordoned", true, p.read().Spec.Unschedulable)
}

func TestUnreachableNodeIsAnError(t *testing.T) {
	p := newTestNode(t, "unasked")
	away := errors.New("connection refused")
	c := drainer(func(o *machine.DrainOptions) {
		o.Connect = func(context.Context, types.NamespacedName) (kubernetes.Interface, error) { return nil, away }
	})
	if _, err := c.Drain(t.Context(), p.node, by); !errors.Is(err, away) {
		t.Errorf("Drain: %v", err)
	}
	if err := c.Uncordon(t.Context(), p.node, by); !errors.Is(err, away) {
		t.Errorf("Uncordon: %v", err)
	}
	if _, err := c.NodeRevision(t.Context(), p.node); !errors.Is(err, away) {
		t.Errorf("NodeRevision: %v", err)
	}
	p.node.NodeName = "nobody"
	if _, err := drainer().Drain(t.Context(), p.node, by); err == nil {
		t.Error("a node that does not exist is drained")
	}
}

func TestAClusterIsReachedByItsKubeconfigSecretIfThatIsComplete(t *testing.T) {
	p := newTestNode(t, "reached")
	good := string(workload.Kubeconfig())
	for name, c := range map[string]struct{ kubeconfig, because string }{
		"complete":          {good, ""},
		"with a plugin":     {strings.Replace(good, "token:", "exec: {apiVersion: client.authentication.k8s.io/v1, command: sh}\n    token:", 1), "plugins are not allowed"},
		"with a token file": {strings.Replace(good, "token:", "tokenFile: /etc/passwd\n    token:", 1), "file references are not allowed"},
		"none":              {"", "no kubeconfig"},
	} {
		t.Run(name, func(t *testing.T) {
			secrets := fakeapi.NewBuilder().WithObjects(&corev1.Secret{
				Namespace: "shop", Name: "eu-kubeconfig",
				Data: map[string][]byte{"value": []byte(c.kubeconfig)},
			}).Build()
			_, err := machine.NewDrainClient(machine.DrainOptions{Reader: secrets, Outbound: env.Outbound()}).NodeRevision(t.Context(), p.node)
			if c.because == "" && err != nil || c.because != "" && (err == nil || !strings.Contains(err.Error(), c.because)) {
				t.Errorf("got %v, want %q", err, c.because)
			}
		})
	}
}

func TestAPodThatToleratesTheCordonIsEvictedOnce(t *testing.T) {
	p := newTestNode(t, "tolerates")
	tolerates := func(pod *corev1.Pod) {
		pod.Spec.Tolerations = []corev1.Toleration{{Operator: corev1.TolerationOpExists}}
	}
	created := p.running("operator", tolerates).CreationTimestamp.Time
	p.running("web")
	names := func(since time.Time) (all []string) {
		left, err := drainer().DrainSince(t.Context(), p.node, by, since)
		if err != nil {
			t.Fatal(err)
		}
		for _, pod := range left {
			all = append(all, strings.TrimPrefix(pod.Name, p.namespace+"/"))
		}
		return all
	}
	wantEqual(t, "pods of a drain that started before them", []string{"web"}, names(created))
	wantEqual(t, "pods of a drain that started after them", []string{"operator", "web"}, names(created.Add(time.Minute)))
}
