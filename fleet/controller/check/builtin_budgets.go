// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"path"
	"slices"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/policy/text"
)

type pod struct {
	labels labels.Set
	ready  bool
}

func disruptionBudgets(ctx context.Context, c *Cluster, r BuiltinRequest) (Result, error) {
	if r.Spec.NoDrain {
		return newResult(fleetv1.CheckPassed, "the upgrade drains no node"), nil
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
	var stale string
	for _, namespace := range slices.Sorted(maps.Keys(byNamespace)) {
		pods, err := evictedPods(ctx, c, namespace)
		if err != nil {
			return Result{}, err
		}
		found, outdated := evaluateBudgets(byNamespace[namespace], pods, r.ExemptBudgets)
		findings, stale = append(findings, found...), cmp.Or(stale, outdated)
	}
	result := judgeBuiltin(findings, text.Count(len(budgets), "PodDisruptionBudget")+" checked")
	if stale != "" && result.Result == fleetv1.CheckPassed {
		return Result{}, fmt.Errorf("the status of %s is not up to date", stale)
	}
	return result, nil
}

// evictedPods returns the Pods that a drain evicts and for which the API server consults budgets.
func evictedPods(ctx context.Context, c client.Reader, namespace string) (pods []pod, err error) {
	err = kube.Each(ctx, c, &corev1.PodList{}, func(p *corev1.Pod) error {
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

// evaluateBudgets evaluates the budgets of one namespace. disruptionsAllowed alone is wrong both ways: it is 0
// without Pods, and positive for overlapping budgets. stale names a budget that cannot be evaluated yet.
func evaluateBudgets(budgets []*policyv1.PodDisruptionBudget, pods []pod, exemptions []string) (findings []fleetv1.Finding, stale string) {
	selectedBy := make([]string, len(pods))
	for _, b := range budgets {
		selected, name, exempt := selectedPods(b, pods), builtinName("PodDisruptionBudget", b), isExempt(b, exemptions)
		if len(selected) == 0 {
			continue
		}
		f, outdated := blocked(b, pods, slices.ContainsFunc(selected, func(i int) bool { return pods[i].ready }))
		if exempt {
			f.Warning, f.Fix, outdated, selected = true, "none is required: the Check exempts it", false, nil
		}
		for _, i := range selected {
			if selectedBy[i] != "" {
				f = fleetv1.Finding{
					Problem: "selects the same Pods as " + selectedBy[i] + ", so they can never be evicted",
					Fix:     "delete one of the two, or make their selectors disjoint",
				}
			}
			selectedBy[i] = b.Name
		}
		if outdated {
			stale = cmp.Or(stale, name)
		}
		if f.Object = name; f.Problem != "" {
			findings = append(findings, f)
		}
	}
	return findings, stale
}

// selectedPods returns indexes of pods. An invalid selector selects nothing for the API server either.
func selectedPods(b *policyv1.PodDisruptionBudget, pods []pod) (selected []int) {
	selector, err := metav1.LabelSelectorAsSelector(b.Spec.Selector)
	for i, p := range pods {
		if err == nil && selector.Matches(p.labels) {
			selected = append(selected, i)
		}
	}
	return selected
}

func isExempt(b *policyv1.PodDisruptionBudget, patterns []string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		matches, _ := path.Match(pattern, b.Namespace+"/"+b.Name) // an invalid pattern exempts nothing
		return matches
	})
}

// blocked reports why a budget that selects Pods refuses evictions. The finding has no problem if it does not. pods are all of its namespace.
func blocked(b *policyv1.PodDisruptionBudget, pods []pod, anyReady bool) (f fleetv1.Finding, outdated bool) {
	const wholeNumber = "use a whole number in minAvailable, below the number of Pods, instead of maxUnavailable or a percentage"
	s, needsScale := &b.Status, b.Spec.MinAvailable == nil || b.Spec.MinAvailable.Type == intstr.String
	allowed := ptr.Deref(meta.FindStatusCondition(s.Conditions, policyv1.DisruptionAllowedCondition), metav1.Condition{})
	switch {
	case !anyReady && ptr.Deref(b.Spec.UnhealthyPodEvictionPolicy, "") == policyv1.AlwaysAllow:
	case allowed.Reason == policyv1.SyncFailedReason: // the controller then never updates observedGeneration
		f.Problem, f.Fix = "allows no eviction, because its status cannot be computed (SyncFailed): "+allowed.Message, wholeNumber
	case s.ObservedGeneration < b.Generation:
		return fleetv1.Finding{Problem: "has a status that is not up to date", Fix: "if that lasts, check kube-controller-manager", Warning: true}, true
	case s.DisruptionsAllowed > 0:
	case s.ExpectedPods == 0 && needsScale:
		f.Problem, f.Fix = "never allows an eviction: no controller reports how many of its Pods are expected", wholeNumber
	case s.CurrentHealthy >= s.ExpectedPods:
		f = requiresAllPods(b, pods)
	default:
		f.Problem = fmt.Sprintf("allows no eviction now: %d of %s ready, %d required", s.CurrentHealthy, text.Count(s.ExpectedPods, "Pod"), s.DesiredHealthy)
		f.Fix = "repair the Pods that are not ready; if none is ready, unhealthyPodEvictionPolicy: AlwaysAllow also helps"
	}
	return f, false
}
