// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/text"
)

// requiresAllPods evaluates a budget that allows no eviction although its Pods are ready. Some operators use such
// a budget to delay a drain, and release it after the node is cordoned.
func requiresAllPods(b *policyv1.PodDisruptionBudget, pods []pod) fleetv1.Finding {
	f := fleetv1.Finding{
		Problem: fmt.Sprintf("never allows an eviction: it requires %d of %s", b.Status.DesiredHealthy, text.Count(b.Status.ExpectedPods, "Pod")),
		Fix:     "set maxUnavailable: 1",
	}
	if least := b.Spec.MinAvailable; least != nil && least.String() != "100%" { // otherwise the budget would require the new Pod too
		f.Fix = "add a replica, or " + f.Fix
	}
	switch owner, selects := metav1.GetControllerOf(b), b.Spec.Selector.MatchLabels; {
	case selects["longhorn.io/component"] == "instance-manager" && strings.HasPrefix(b.Name, "instance-manager-"): // it has no owner
		f.Problem, f.Warning = "delays a drain until Longhorn releases the node", true
		f.Fix = "none is required if each volume has a healthy replica on another node"
	case owner == nil:
	case strings.HasPrefix(owner.APIVersion, "postgresql.cnpg.io/") && postgresRole(selects) == "primary":
		return postgresPrimary(owner.Name, pods)
	default:
		f.Fix = fmt.Sprintf("change it through its owner, %s %s; if the operator releases it during a drain, add %s/%s to exemptBudgets of the Check",
			owner.Kind, owner.Name, b.Namespace, b.Name)
	}
	return f
}

// postgresRole reads the role of a CloudNativePG instance. Older releases use the label role.
func postgresRole(labels map[string]string) string {
	return cmp.Or(labels["cnpg.io/instanceRole"], labels["role"])
}

func postgresPrimary(cluster string, pods []pod) fleetv1.Finding {
	isStandby := func(p pod) bool {
		return p.ready && p.labels["cnpg.io/cluster"] == cluster && postgresRole(p.labels) == "replica"
	}
	if slices.ContainsFunc(pods, isStandby) {
		return fleetv1.Finding{
			Problem: "delays a drain until CloudNativePG has switched to a standby", Fix: "none is required if a standby runs on another node", Warning: true,
		}
	}
	return fleetv1.Finding{
		Problem: "allows no eviction: CloudNativePG has no ready standby to switch to",
		Fix:     "repair the standby or increase spec.instances of Cluster " + cluster + "; to accept downtime, set its spec.enablePDB to false",
	}
}
