// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package builtin

import (
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/text"
)

type pod struct {
	labels labels.Set
	ready  bool
}

func disruptionBudgets(ctx context.Context, c *Cluster, r Request) (Result, error) {
	if r.Spec.NoDrain {
		return NewResult(fleetv1.CheckPassed, "the upgrade drains no node"), nil
	}
	budgets, err := all(ctx, c, &policyv1.PodDisruptionBudgetList{}, itself[*policyv1.PodDisruptionBudget])
	if err != nil {
		return Result{}, err
	}
	byNamespace := map[string][]*policyv1.PodDisruptionBudget{}
	for _, b := range budgets {
		byNamespace[b.Namespace] = append(byNamespace[b.Namespace], b)
	}
	var findings []fleetv1.Finding
	for _, namespace := range slices.Sorted(maps.Keys(byNamespace)) {
		pods, err := evictedPods(ctx, c, namespace)
		if err != nil {
			return Result{}, err
		}
		findings = append(findings, judgeBudgets(byNamespace[namespace], pods)...)
	}
	stale := slices.IndexFunc(budgets, func(b *policyv1.PodDisruptionBudget) bool { return b.Status.ObservedGeneration < b.Generation })
	if stale >= 0 && len(findings) == 0 {
		return Result{}, fmt.Errorf("the status of %s is not up to date", Name("PodDisruptionBudget", budgets[stale]))
	}
	return Judge(findings, text.Count(len(budgets), "PodDisruptionBudget")+" checked"), nil
}

// evictedPods returns the Pods that a drain evicts and for which the API server consults budgets.
func evictedPods(ctx context.Context, c client.Reader, namespace string) (pods []pod, err error) {
	err = Each(ctx, c, &corev1.PodList{}, func(p *corev1.Pod) error {
		owner := metav1.GetControllerOf(p)
		_, static := p.Annotations[corev1.MirrorPodAnnotationKey]
		if p.Status.Phase == corev1.PodRunning && p.DeletionTimestamp == nil && !static && (owner == nil || owner.Kind != "DaemonSet") {
			pods = append(pods, pod{p.Labels, slices.ContainsFunc(p.Status.Conditions, func(c corev1.PodCondition) bool {
				return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue
			})})
		}
		return nil
	}, client.InNamespace(namespace))
	return pods, err
}

// judgeBudgets judges the budgets of one namespace. disruptionsAllowed alone is wrong both ways: it is 0 without Pods, and positive for
// overlapping budgets.
func judgeBudgets(budgets []*policyv1.PodDisruptionBudget, pods []pod) (findings []fleetv1.Finding) {
	first := make([]string, len(pods))
	for _, b := range budgets {
		selector, err := metav1.LabelSelectorAsSelector(b.Spec.Selector)
		if err != nil {
			continue // it selects nothing for the API server either
		}
		f, selected, ready := fleetv1.Finding{Object: Name("PodDisruptionBudget", b)}, 0, 0
		for i, p := range pods {
			if !selector.Matches(p.labels) {
				continue
			}
			if selected++; p.ready {
				ready++
			}
			if first[i] != "" {
				f.Problem, f.Fix = "selects the same Pods as "+first[i]+", so they can never be evicted", "delete one of the two, or make their selectors disjoint"
			}
			first[i] = b.Name
		}
		if f.Problem == "" && selected > 0 {
			f.Problem, f.Fix = blocked(b, ready)
		}
		if f.Problem != "" {
			findings = append(findings, f)
		}
	}
	return findings
}

// blocked says why a budget that selects Pods refuses evictions; empty if it does not.
func blocked(b *policyv1.PodDisruptionBudget, ready int) (problem, fix string) {
	s, always := &b.Status, b.Spec.UnhealthyPodEvictionPolicy != nil && *b.Spec.UnhealthyPodEvictionPolicy == policyv1.AlwaysAllow
	switch {
	case s.ObservedGeneration < b.Generation, s.DisruptionsAllowed > 0, ready == 0 && always:
		return "", ""
	case s.CurrentHealthy >= s.ExpectedPods:
		return fmt.Sprintf("never allows an eviction: it requires %d of %s", s.DesiredHealthy, text.Count(s.ExpectedPods, "Pod")),
			"add a replica, or set maxUnavailable: 1"
	}
	return fmt.Sprintf("allows no eviction now: %d of %s ready, %d required", s.CurrentHealthy, text.Count(s.ExpectedPods, "Pod"), s.DesiredHealthy),
		"repair the Pods that are not ready; if none is ready, unhealthyPodEvictionPolicy: AlwaysAllow also helps"
}
