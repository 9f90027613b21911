// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"fmt"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// Method returns the upgrade method of a target or of a ClusterUpgrade, from its field clusterAPI.
func Method(clusterAPI *fleetv1.ClusterAPITarget) policy.Method {
	return policy.MethodOf(clusterAPI != nil)
}

// Traits returns the traits of the method of a ClusterUpgrade.
func Traits(cu *fleetv1.ClusterUpgrade) policy.MethodTraits {
	return Method(cu.Spec.ClusterAPI).Traits()
}

// GitOpsWarning returns the warning that a GitOps tool or an operator owns the version of a cluster.
func GitOpsWarning(wc *fleetv1.WorkloadCluster) string {
	effect := "reverts an upgrade"
	if wc.Status.ClusterClass != "" { // Cluster API rejects the older version, also in the dry run that comes before Flux's spec.ignore.
		effect = "fails after an upgrade until Git has the new one"
	}
	owner := fmt.Sprintf("field manager %q owns", wc.Status.GitOpsManager)
	if wc.Status.GitOpsManager == "" {
		owner = value(wc.Status.DeclaredBy).Name + " keeps applying"
	}
	return fmt.Sprintf("%s: %s its version, and %s: declare the cluster in a ClusterRepository (docs/platforms/gitops.md)", wc.Path(), owner, effect)
}

// ToolFindings returns why the GitOps tool of a cluster rules out a commit, and a warning about it. Both may be empty.
func ToolFindings(wc *fleetv1.WorkloadCluster) (refusal, warning string) {
	s := value(wc.Status.GitOps)
	byHelm := strings.HasPrefix(s.Object, "Helm") || wc.Status.GitOpsManager == "helm-controller" || wc.Labels["app.kubernetes.io/managed-by"] == "Helm"
	byArgo := strings.HasPrefix(s.Object, "Application") || strings.HasPrefix(wc.Status.GitOpsManager, "argocd") ||
		value(wc.Status.DeclaredBy).Tool == "Argo CD"
	switch {
	case s.Read:
	case byArgo && s.ForbiddenKind != "":
		return "", "Argo CD applies it, but the hub is forbidden to read its Application; check that it syncs the branch automatically " +
			"(docs/platforms/gitops.md#argo-cd)"
	case byArgo && s.URL != "":
		return "", "the hub checks its Application only after you have applied the ClusterRepository; check again then"
	case byArgo: // It only renders charts.
		return "", "Argo CD applies it, but the hub has not found its Application; check that it syncs the branch automatically " +
			"(docs/platforms/gitops.md#argo-cd)"
	case byHelm:
		check := "check that it neither waits nor rolls back"
		if wc.Status.ClusterClass != "" {
			check += ", and that it uses server-side apply"
		}
		warning = "the hub has not read the settings with which Helm applies it. A rollback would downgrade the control plane; " +
			check + " (docs/platforms/gitops.md#helm-must-not-wait)"
		if strings.HasPrefix(s.Object, "Helm release") && s.Warning != "" { // It has no object to read, but its templates were checked.
			warning += ". " + s.Warning
		}
		return "", warning
	}
	return s.Refusal, s.Warning
}

// SupportsInPlace reports whether the machines of a cluster can be upgraded in place.
func SupportsInPlace(wc *fleetv1.WorkloadCluster) bool {
	return wc.Status.NotInPlace == "" && wc.Status.Unsupported == ""
}

// Target converts the target of a Rollout for package plan.
func Target(t fleetv1.Target) plan.Target {
	replaced := cmp.Or(t.ClusterAPI, &fleetv1.ClusterAPITarget{})
	return plan.Target{
		Replaces: t.ClusterAPI != nil, ClusterClass: replaced.ClusterClass,
		ControlPlaneTemplate: replaced.Templates.ControlPlane, WorkerTemplate: replaced.Templates.Workers,
		MergePools: replaced.Templates.MergePools,

		Text:         Text(t),
		Version:      t.Version,
		Architecture: t.Architecture,
		MinorUpgrade: t.MinorUpgrade == fleetv1.MinorUpgradeAllow,
		OnMovedHalt:  t.OnMoved != fleetv1.OnMovedContinue,

		RefreshedAfter: fleetv1.Instant(t.RefreshedAfter),
	}
}

// MeasuredDurations returns the field of a status with the durations that were measured for the method of an upgrade.
func MeasuredDurations(s *fleetv1.WorkloadClusterStatus, cu *fleetv1.ClusterUpgrade) *[]fleetv1.RoleDuration {
	return [...]*[]fleetv1.RoleDuration{policy.InPlace: &s.Durations, policy.Replace: &s.Replacements}[Method(cu.Spec.ClusterAPI)]
}
