// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// summarize summarizes a ready management cluster: its inventory, any warnings and the next step.
func summarize(r Registration, mc *fleetv1.ManagementCluster, clusters []fleetv1.WorkloadCluster, expires time.Time, program string) []string {
	s := &mc.Status
	lines := []string{
		fmt.Sprintf("%s is registered: Kubernetes %s, %s, %s%s.", mc.Name, s.ServerVersion, text.Count(ptr.Deref(s.Clusters, 0), "cluster"),
			text.Count(ptr.Deref(s.Machines, 0), "machine"), kubelets(clusters)),
	}
	if n := int(ptr.Deref(s.Clusters, 0)); len(clusters) < n {
		lines = append(lines, fmt.Sprintf("The hub has read %d of the %d clusters so far.", len(clusters), n))
	}
	inPlace := slices.ContainsFunc(clusters, func(wc fleetv1.WorkloadCluster) bool { return model.SupportsInPlace(&wc) })
	lines = append(lines, describeEngine(r, cmp.Or(s.Engine, &fleetv1.EngineStatus{}), inPlace))
	if r.replacesMachines() && len(r.Spec.WebhookFields) > 0 {
		lines = append(lines, "These fields may change together with a version: "+strings.Join(r.Spec.WebhookFields, ", ")+".")
	}
	if r.replacesMachines() && len(r.Spec.Variables) > 0 {
		lines = append(lines, "Policies may change these variables of its Clusters: "+strings.Join(r.Spec.Variables, ", ")+".")
	}
	if r.copiesTemplates() {
		lines = append(lines, "The hub may copy these kinds of machine templates with another node image: "+strings.Join(r.Spec.CopyTemplates, ", ")+".")
	}
	if r.rollsBackPatches() {
		lines = append(lines, "In a rollback, the hub may return a KubeadmControlPlane or a MachineDeployment to an earlier patch.")
	}
	if r.guardsVersions() {
		lines = append(lines, describeGuard(s.ServerVersion))
	}
	lines = slices.Concat(lines, describeSnapWrites(r.Spec), describeApprovals(r.Spec))
	if r.hasAgent() && len(r.Agent.ControlPlaneKinds)+len(r.Agent.SnapFolders) > 0 {
		lines = append(lines, "The hub's own --control-plane-kinds and --snap-folders must include those of the agent; set them in the chart value args.")
	}
	for _, kind := range []string{fleetv1.ReadyCondition, fleetv1.WriteConfinedCondition} {
		if c := meta.FindStatusCondition(s.Conditions, kind); c != nil && c.Message != "" {
			lines = append(lines, "Warning: "+policy.Cause(c.Reason, c.Message))
		}
	}
	return append(lines, describeToken(r, mc, expires), describeNextStep(r, mc, program))
}

func describeNextStep(r Registration, mc *fleetv1.ManagementCluster, program string) string {
	next := "Next: " + program + " policy new --follow -n " + mc.Namespace + " generates a starter policy for its clusters (docs/start/first-rollout.md)."
	if r.Spec.Access != fleetv1.AccessUpgrade {
		next += " The hub has read-only access; to allow upgrades, register again with --access Upgrade"
		if len(r.Spec.Namespaces) == 0 {
			next += " and --namespaces"
		}
		next += "."
	}
	return next
}

func describeApprovals(spec fleetv1.ManagementClusterSpec) []string {
	if spec.MinApprovals == 0 {
		return nil
	}
	return []string{"Each wave with one of its clusters needs at least " + text.Count(spec.MinApprovals, "approval") +
		", so its policy needs change.requestedBy."}
}

// describeToken describes how the hub's token is renewed.
func describeToken(r Registration, mc *fleetv1.ManagementCluster, expires time.Time) string {
	c := meta.FindStatusCondition(mc.Status.Conditions, fleetv1.CredentialExpiresCondition)
	switch {
	case c != nil && c.Reason == fleetv1.RenewalFailedReason:
		return "Warning: " + policy.Cause(c.Reason, c.Message)
	case r.Spec.RenewToken:
		return "The hub renews its token automatically."
	}
	return fmt.Sprintf("The hub's token expires on %s. To renew it, run this command again.", formatTime(expires))
}

// describeEngine describes which component upgrades machines, and any missing prerequisite.
func describeEngine(r Registration, s *fleetv1.EngineStatus, inPlace bool) string {
	switch {
	case r.Spec.ClusterAPI && !s.AgentPresent && !s.ProviderPresent:
		return "Policies with target.clusterAPI may upgrade its clusters by replacing machines."
	case r.Spec.Engine == fleetv1.EngineAgent && s.AgentPresent:
		return "windlass-engine is running there and performs in-place upgrades."
	case r.Spec.Engine == fleetv1.EngineAgent && r.EngineImage != "":
		return "windlass-engine is not running there yet, and in-place upgrades require it."
	case r.Spec.Engine == fleetv1.EngineAgent:
		return "windlass-engine is not running there yet, and in-place upgrades require it. This build has no embedded image: register " +
			"again with --engine-image."
	case r.Spec.Refresh == fleetv1.RefreshK8sd && s.ProviderPresent:
		return "The hub calls k8sd on the nodes. The Canonical Kubernetes providers are running, but are not used."
	case r.Spec.Refresh == fleetv1.RefreshK8sd:
		return "The hub calls k8sd on the nodes."
	case s.ProviderPresent:
		return "The Canonical Kubernetes providers are running; the hub uses them for in-place upgrades."
	case !inPlace:
		return "It has no cluster that can be upgraded in place. To let Cluster API replace machines, register again with --cluster-api."
	}
	return "The Canonical Kubernetes providers are not running, and in-place upgrades require them: start them, or register again " +
		"with --refresh K8sd."
}

// kubelets counts machines by version, the most frequent first: " (v1.33.4: 9, v1.33.9: 3)".
func kubelets(clusters []fleetv1.WorkloadCluster) string {
	machines := map[string]int32{}
	for _, wc := range clusters {
		for _, o := range append(slices.Clone(wc.Status.Pools), *cmp.Or(wc.Status.ControlPlane, &fleetv1.OwnerStatus{})) {
			for _, v := range o.ByKubelet {
				machines[v.Name] += v.Count
			}
		}
	}
	versions := slices.SortedFunc(maps.Keys(machines), func(a, b string) int {
		return cmp.Or(cmp.Compare(machines[b], machines[a]), cmp.Compare(a, b))
	})
	var words []string
	for _, v := range versions {
		words = append(words, fmt.Sprintf("%s: %d", v, machines[v]))
	}
	if words == nil {
		return ""
	}
	return " (" + strings.Join(words, ", ") + ")"
}
