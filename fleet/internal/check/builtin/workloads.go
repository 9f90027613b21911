// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package builtin

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// subject is a workload, a node or an upgrade of k8sd. Its Problem is empty if it has none.
type subject struct {
	fleetv1.Finding

	// created is set only for workloads.
	created time.Time
}

func (s subject) hash() string {
	sum := sha256.Sum256([]byte(s.Object))
	return hex.EncodeToString(sum[:8])
}

func workloads(ctx context.Context, c *Cluster, r Request) (Result, error) {
	subjects, err := readWorkloads(ctx, c)
	if err != nil {
		return Result{}, err
	}
	nodes, err := readNodes(ctx, c)
	if err != nil {
		return Result{}, err
	}
	if subjects = append(subjects, nodes...); r.Spec.RecordsBaseline {
		return baselineOf(subjects)
	}
	return compare(subjects, r.Baseline), nil
}

func baselineOf(subjects []subject) (Result, error) {
	b, newest := &fleetv1.Baseline{}, time.Time{}
	for _, s := range subjects {
		if newest = policy.Later(newest, s.created); s.Problem != "" {
			b.Exceptions = append(b.Exceptions, s.hash())
		}
	}
	if len(b.Exceptions) > fleetv1.MaxBaselineExceptions {
		return Result{}, fmt.Errorf("%d workloads and nodes are unavailable, and at most %d can be recorded", len(b.Exceptions), fleetv1.MaxBaselineExceptions)
	}
	result := NewResult(fleetv1.CheckPassed, "recorded the state before the upgrade, with %s", text.Count(len(b.Exceptions), "existing problem"))
	b.Newest, result.Baseline = fleetv1.WholeSeconds(newest), b
	return result, nil
}

func compare(subjects []subject, b *fleetv1.Baseline) Result {
	var findings []fleetv1.Finding
	available := 0
	for _, s := range subjects {
		switch {
		case b != nil && (s.created.After(fleetv1.Instant(b.Newest)) || slices.Contains(b.Exceptions, s.hash())):
		case s.Problem != "":
			findings = append(findings, s.Finding)
		case !s.created.IsZero():
			available++
		}
	}
	return Judge(findings, text.Count(available, "workload")+" available")
}

func readWorkloads(ctx context.Context, c client.Reader) ([]subject, error) {
	deployments, err := all(ctx, c, &appsv1.DeploymentList{}, func(d *appsv1.Deployment) subject {
		// The condition allows for maxUnavailable, and is also true without any Pod if that equals replicas.
		enough := d.Status.AvailableReplicas > 0 && slices.ContainsFunc(d.Status.Conditions, func(c appsv1.DeploymentCondition) bool {
			return c.Type == appsv1.DeploymentAvailable && c.Status == corev1.ConditionTrue
		})
		return workload("Deployment", d, d.Status.AvailableReplicas, ptr.Deref(d.Spec.Replicas, 1), enough)
	})
	if err != nil {
		return nil, err
	}
	sets, err := all(ctx, c, &appsv1.StatefulSetList{}, func(s *appsv1.StatefulSet) subject {
		return workload("StatefulSet", s, s.Status.AvailableReplicas, ptr.Deref(s.Spec.Replicas, 1), false)
	})
	if err != nil {
		return nil, err
	}
	daemons, err := all(ctx, c, &appsv1.DaemonSetList{}, func(d *appsv1.DaemonSet) subject {
		return workload("DaemonSet", d, d.Status.NumberAvailable, d.Status.DesiredNumberScheduled, false)
	})
	return slices.Concat(deployments, sets, daemons), err
}

func workload(kind string, o client.Object, available, desired int32, enough bool) subject {
	s := subject{fleetv1.Finding{Object: Name(kind, o)}, o.GetCreationTimestamp().Time}
	if available < desired && !enough && o.GetDeletionTimestamp().IsZero() {
		s.Problem = fmt.Sprintf("has %d of %s available", available, text.Count(desired, "Pod"))
		s.Fix = fmt.Sprintf("find the cause with kubectl -n %s describe %s %s", o.GetNamespace(), strings.ToLower(kind), o.GetName())
	}
	return s
}

// k8sdUpgrades track the upgrade of the features of Canonical Kubernetes, such as its network, which follows that of the last node.
var k8sdUpgrades = schema.GroupVersionKind{Group: "k8sd.io", Version: "v1alpha", Kind: "UpgradeList"}

func readNodes(ctx context.Context, c client.Reader) ([]subject, error) {
	versions := map[string]bool{}
	nodes, err := all(ctx, c, &corev1.NodeList{}, func(n *corev1.Node) (s subject) {
		versions[n.Status.NodeInfo.KubeletVersion] = true
		if s.Object = Name("Node", n); n.Spec.Unschedulable {
			s.Problem, s.Fix = "is cordoned", "kubectl uncordon "+n.Name
		}
		return s
	})
	if err != nil || len(versions) > 1 { // k8sd waits for the remaining nodes
		return nodes, err
	}
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(k8sdUpgrades)
	upgrades, err := all(ctx, c, list, func(u *unstructured.Unstructured) (s subject) {
		phase, _, _ := unstructured.NestedString(u.Object, "status", "phase")
		if s.Object = Name("Upgrade", u); phase != "Completed" {
			s.Problem, s.Fix = fmt.Sprintf("of k8sd is in phase %q", phase), "find the cause with kubectl describe upgrades.k8sd.io "+u.GetName()
		}
		return s
	})
	if meta.IsNoMatchError(err) || apierrors.IsNotFound(err) {
		err = nil
	}
	return append(nodes, upgrades...), err
}
