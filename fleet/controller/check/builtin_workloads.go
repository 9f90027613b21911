// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/text"
)

// judgedWorkload is a workload, a node or an upgrade of k8sd. Its Problem is empty if it has none.
type judgedWorkload struct {
	fleetv1.Finding

	// The other fields are set only for workloads.
	pods      fleetv1.WorkloadPods
	created   time.Time
	namespace string
	selector  *metav1.LabelSelector
	// excused counts the Pods that count as available for now: they are starting, or their Node is missing or not Ready.
	excused int32
	// isUnready is true for a Node that is not Ready.
	isNode, isUnready bool
}

func (s judgedWorkload) hash() string {
	return fmt.Sprintf("%.8x", sha256.Sum256([]byte(s.Object)))
}

func workloads(ctx context.Context, c *Cluster, r BuiltinRequest) (Result, error) {
	subjects, err := readWorkloads(ctx, c)
	if err == nil && r.CountsPods {
		err = limitToReadyPods(ctx, c, subjects)
	}
	if err != nil {
		return Result{}, err
	}
	if r.Spec.At == fleetv1.AfterMachine && !r.Spec.RecordsBaseline { // Nodes and k8sd are still being upgraded.
		before := newBaseline(r.Baseline, subjects).withDamage()
		if err := excusePods(ctx, c, r, before, subjects); err != nil {
			return Result{}, err
		}
		return before.compare(subjects), nil
	}
	return workloadsAndNodes(ctx, c, r, subjects)
}

func workloadsAndNodes(ctx context.Context, c *Cluster, r BuiltinRequest, subjects []judgedWorkload) (Result, error) {
	nodes, err := readNodes(ctx, c, r.IgnoresK8sd)
	if err != nil {
		return Result{}, err
	}
	subjects = append(subjects, nodes...)
	before := newBaseline(r.Baseline, subjects)
	if r.Spec.RecordsBaseline {
		return before.next(subjects, r.Unchecked)
	}
	if err := excusePods(ctx, c, r, before, subjects); err != nil {
		return Result{}, err
	}
	result := before.compare(subjects)
	if !r.KeepsBaseline {
		return result, nil
	}
	kept, err := before.next(subjects, true)
	result.Baseline = kept.Baseline
	return result, err
}

func readWorkloads(ctx context.Context, c client.Reader) ([]judgedWorkload, error) {
	deployments, err := all(ctx, c, &appsv1.DeploymentList{}, func(d *appsv1.Deployment) judgedWorkload {
		// The condition allows for maxUnavailable, and is also true without any Pod if that equals replicas.
		enough := d.Status.AvailableReplicas > 0 && slices.ContainsFunc(d.Status.Conditions, func(c appsv1.DeploymentCondition) bool {
			return c.Type == appsv1.DeploymentAvailable && c.Status == corev1.ConditionTrue
		})
		return workload("Deployment", d, d.Spec.Selector, d.Status.AvailableReplicas, ptr.Deref(d.Spec.Replicas, 1), enough)
	})
	if err != nil {
		return nil, err
	}
	sets, err := all(ctx, c, &appsv1.StatefulSetList{}, func(s *appsv1.StatefulSet) judgedWorkload {
		return workload("StatefulSet", s, s.Spec.Selector, s.Status.AvailableReplicas, ptr.Deref(s.Spec.Replicas, 1), false)
	})
	if err != nil {
		return nil, err
	}
	daemons, err := all(ctx, c, &appsv1.DaemonSetList{}, func(d *appsv1.DaemonSet) judgedWorkload {
		return workload(daemonSet, d, d.Spec.Selector, d.Status.NumberAvailable, d.Status.DesiredNumberScheduled, false)
	})
	return slices.DeleteFunc(slices.Concat(daemons, sets, deployments), func(s judgedWorkload) bool { return s.Object == "" }), err
}

// workload returns the zero value for one that is being deleted.
func workload(kind string, o client.Object, selector *metav1.LabelSelector, available, desired int32, enough bool) judgedWorkload {
	if !o.GetDeletionTimestamp().IsZero() {
		return judgedWorkload{}
	}
	s := judgedWorkload{
		Object: builtinName(kind, o), Fix: fmt.Sprintf("find the cause with kubectl --context=… -n %s describe %s %s", o.GetNamespace(), strings.ToLower(kind), o.GetName()),
		pods:    fleetv1.WorkloadPods{Kind: kind, Name: client.ObjectKeyFromObject(o).String(), Available: available, Desired: desired},
		created: o.GetCreationTimestamp().Time, namespace: o.GetNamespace(), selector: selector,
	}
	if !enough {
		s.Problem = missingPods(s.pods)
	}
	return s
}

// missingPods describes a workload that lacks Pods; empty if it has all.
func missingPods(w fleetv1.WorkloadPods) string {
	if w.Available >= w.Desired {
		return ""
	}
	return fmt.Sprintf("has %d of %s available", w.Available, text.Count(w.Desired, "Pod"))
}

// k8sdUpgrades track the upgrade of the features of Canonical Kubernetes, such as its network, which follows that of the last node.
var k8sdUpgrades = schema.GroupVersionKind{Group: "k8sd.io", Version: "v1alpha", Kind: "UpgradeList"}

func readNodes(ctx context.Context, c client.Reader, ignoresK8sd bool) ([]judgedWorkload, error) {
	versions := map[string]bool{}
	nodes, err := all(ctx, c, &corev1.NodeList{}, func(n *corev1.Node) (s judgedWorkload) {
		versions[n.Status.NodeInfo.KubeletVersion] = true
		s.Object = builtinName("Node", n)
		s.isNode = true
		s.isUnready = slices.ContainsFunc(n.Status.Conditions, func(c corev1.NodeCondition) bool {
			return c.Type == corev1.NodeReady && c.Status != corev1.ConditionTrue
		})
		// Administrators and autoscalers cordon Nodes too, which no release has caused.
		if n.Spec.Unschedulable && n.Annotations[protocol.CordonedKey] != "" {
			s.Problem = "is cordoned"
			s.Fix = "kubectl --context=… uncordon " + n.Name
		}
		return s
	})
	if err != nil || ignoresK8sd || len(versions) > 1 { // k8sd waits for the remaining nodes
		return nodes, err
	}
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(k8sdUpgrades)
	upgrades, err := all(ctx, c, list, func(u *unstructured.Unstructured) (s judgedWorkload) {
		phase, _, _ := unstructured.NestedString(u.Object, "status", "phase")
		if s.Object = builtinName("Upgrade", u); phase != "Completed" {
			s.Problem, s.Fix = fmt.Sprintf("of k8sd is in phase %q", phase), "find the cause with kubectl --context=… describe upgrades.k8sd.io "+u.GetName()
		}
		return s
	})
	if meta.IsNoMatchError(err) || apierrors.IsNotFound(err) {
		err = nil
	}
	return append(nodes, upgrades...), err
}
