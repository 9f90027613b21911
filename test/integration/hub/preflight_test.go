// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hub_test

import (
	"context"
	"fmt"
	"maps"
	"strings"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func (c checkedCluster) pods(ctx context.Context, namespace string, n int) []corev1.Pod {
	list := &corev1.PodList{}
	c.Eventually(ctx, func(g Gomega) {
		g.Expect(c.workload.List(ctx, list, client.InNamespace(namespace), client.MatchingFields{"spec.nodeName": ""})).To(Succeed())
		g.Expect(list.Items).To(HaveLen(n))
	}).Should(Succeed())
	return list.Items
}

func (c checkedCluster) setStatus(ctx context.Context, pod *corev1.Pod, status string) {
	c.Expect(c.workload.Status().Patch(ctx, pod, client.RawPatch(types.MergePatchType, []byte(`{"status": `+status+`}`)))).To(Succeed())
}

// deploy creates a namespace with the Deployment web, and returns its running Pods.
func (c checkedCluster) deploy(ctx context.Context, namespace string, replicas, ready int) []corev1.Pod {
	c.create(ctx, c.workload, `{apiVersion: v1, kind: Namespace, metadata: {name: %s}}`, namespace)
	web := c.create(ctx, c.workload, `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: %s}, spec: {replicas: %d,
  selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: web}]}}}}`, namespace, replicas)
	pods := c.pods(ctx, namespace, replicas)
	for i := range pods {
		c.setStatus(ctx, &pods[i], fmt.Sprintf(`{"phase": "Running", "conditions": [{"type": "Ready", "status": %q}]}`, map[bool]string{true: "True", false: "False"}[i < ready]))
	}
	c.Eventually(ctx, func() (int, error) {
		d := &appsv1.Deployment{}
		err := c.workload.Get(ctx, key(web), d)
		return int(d.Status.AvailableReplicas), err
	}).Should(Equal(ready))
	return pods
}

// budgets creates budgets of each kind, and returns the problems of those for which the API server refuses an eviction.
func (c checkedCluster) budgets(ctx context.Context) map[string]string {
	want := map[string]string{}
	for i, row := range []struct {
		pods, ready     int
		budget, problem string
	}{
		{1, 1, "minAvailable: 1", "never allows an eviction: it requires 1 of 1 Pod"},
		{3, 3, "minAvailable: 80%", "never allows an eviction: it requires 3 of 3 Pods"},
		{3, 2, "minAvailable: 2", "allows no eviction now: 2 of 3 Pods ready, 2 required"},
		{1, 0, "minAvailable: 1", "allows no eviction now: 0 of 1 Pod ready, 1 required"},
		{1, 0, "minAvailable: 1, unhealthyPodEvictionPolicy: AlwaysAllow", ""},
		{0, 0, "minAvailable: 1", ""},
		{1, 1, "maxUnavailable: 1", ""},
		{3, 3, "maxUnavailable: 10%", ""},
		{3, 3, "maxUnavailable: 1;maxUnavailable: 1", "selects the same Pods as b0, so they can never be evicted"},
	} {
		namespace, last := fmt.Sprint("budget-", i), &policyv1.PodDisruptionBudget{}
		pods := c.deploy(ctx, namespace, row.pods, row.ready)
		for n, budget := range strings.Split(row.budget, ";") {
			b := c.create(ctx, c.workload, `{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: b%d, namespace: %s},
  spec: {selector: {matchLabels: {app: web}}, %s}}`, n, namespace, budget)
			c.Eventually(ctx, func() ([]int, error) {
				err := c.workload.Get(ctx, key(b), last)
				return []int{int(last.Status.ObservedGeneration), int(last.Status.ExpectedPods), int(last.Status.CurrentHealthy)}, err
			}).Should(Equal([]int{1, row.pods, row.ready}))
		}
		if len(pods) > 0 {
			err := c.workload.SubResource("eviction").Create(ctx, &pods[0], &policyv1.Eviction{DeleteOptions: &metav1.DeleteOptions{DryRun: []string{metav1.DryRunAll}}})
			c.Expect(err != nil).To(Equal(row.problem != ""), "evicting under %s: %v", row.budget, err)
		}
		if row.problem != "" {
			want["PodDisruptionBudget "+key(last).String()] = row.problem
		}
	}
	return want
}

// budgetsWithoutScale returns the problems of budgets for which the disruption controller cannot count the expected Pods.
func (c checkedCluster) budgetsWithoutScale(ctx context.Context) map[string]string {
	want := map[string]string{}
	for namespace, owned := range map[string]bool{"budget-owned": true, "budget-bare": false} {
		c.create(ctx, c.workload, `{apiVersion: v1, kind: Namespace, metadata: {name: %s}}`, namespace)
		owners, budget := "", &policyv1.PodDisruptionBudget{}
		if owned {
			owner := c.create(ctx, c.workload, `{apiVersion: v1, kind: ConfigMap, metadata: {name: owner, namespace: %s}}`, namespace)
			owners = fmt.Sprintf(`{apiVersion: v1, kind: ConfigMap, name: owner, uid: %q, controller: true}`, owner.GetUID())
		}
		c.create(ctx, c.workload, `{apiVersion: v1, kind: Pod, metadata: {name: web, namespace: %s, ownerReferences: [%s]}, spec: {containers: [{name: web, image: web}]}}`, namespace, owners)
		c.setStatus(ctx, &c.pods(ctx, namespace, 1)[0], `{"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}`)
		b := c.create(ctx, c.workload, `{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: b0, namespace: %s}, spec: {selector: {}, maxUnavailable: 1}}`, namespace)
		c.Eventually(ctx, func() ([]metav1.Condition, error) {
			err := c.workload.Get(ctx, key(b), budget)
			return budget.Status.Conditions, err
		}).Should(ConsistOf(HaveField("Reason", map[bool]string{true: policyv1.SyncFailedReason, false: policyv1.InsufficientPodsReason}[owned])))
		want["PodDisruptionBudget "+key(b).String()] = map[bool]string{
			true:  "allows no eviction, because its status cannot be computed (SyncFailed): " + budget.Status.Conditions[0].Message,
			false: "never allows an eviction: no controller reports how many of its Pods are expected",
		}[owned]
	}
	return want
}

func (c checkedCluster) preflight(ctx context.Context) {
	want := c.budgets(ctx)
	maps.Copy(want, c.budgetsWithoutScale(ctx))
	c.Expect(c.try(ctx, `{builtin: DisruptionBudgets, exemptBudgets: ["budget-*/b0"]}`)).To(HavePrefix("0 Passed: "))
	for _, onFailure := range []string{"Fail", "Ignore"} {
		c.create(ctx, c.workload, `{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: %s}, webhooks: [{name: a.example.com,
  failurePolicy: %s, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {service: {namespace: guide, name: gone}},
  rules: [{apiGroups: [""], apiVersions: [v1], resources: [podtemplates], operations: [CREATE]}]}]}`, strings.ToLower(onFailure), onFailure)
	}
	want["ValidatingWebhookConfiguration fail"] = "rejects requests: Service guide/gone of webhook a.example.com does not exist"
	problems := func(results []checkResult, code int) map[string]string {
		c.Expect(code).To(Equal(2))
		all := map[string]string{}
		for _, r := range results {
			c.Expect(r.Result).NotTo(Equal("Unknown"), "%+v", r)
			if r.Check == "KnownObstacles" { // The machines run v1.33, so each of these targets skips a minor version.
				c.Expect(r.Findings).To(ContainElement(And(HaveField("Problem", HavePrefix("is refused: the control plane at v1.33.9 cannot skip a minor version")), HaveField("Warning", false),
					HaveField("Fix", ContainSubstring("one rollout for each")))))
				continue
			}
			for _, f := range r.Findings {
				c.Expect(f.Fix).NotTo(BeEmpty())
				if !f.Warning {
					all[f.Object] = f.Problem
				}
			}
		}
		return all
	}
	old := c.create(ctx, client.WithFieldOwner(c.workload, "old-operator"),
		`{apiVersion: resource.k8s.io/v1beta1, kind: DeviceClass, metadata: {name: gpu}, spec: {selectors: [{cel: {expression: "true"}}]}}`)
	c.Expect(problems(c.windlass(ctx, world.Server, "preflight", "--to=v1.38"))).To(Equal(want), "one earlier write is only a warning")

	writing, stop := context.WithCancel(ctx)
	defer stop()
	go wait.UntilWithContext(writing, func(ctx context.Context) {
		_ = c.workload.Patch(ctx, old.DeepCopy(), client.RawPatch(types.MergePatchType, []byte("{}")))
	}, 200*time.Millisecond)
	c.Expect(problems(c.windlass(ctx, world.Server, "preflight", "--to=v1.37.9"))).To(Equal(want), "the API is still served in that version")
	want["resource.k8s.io/v1beta1 deviceclasses"] = "is removed in 1.38, and is being written (written by old-operator)"
	c.Expect(problems(c.windlass(ctx, world.Members[north].Server, "preflight", "--to=v1.38", "--member-context="+north, "--namespaces="+checked))).To(Equal(want))
}
