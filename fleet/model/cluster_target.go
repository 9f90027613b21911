// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"slices"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/util/validation"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
)

// ClusterTarget fills the values of a cluster into the target of a Rollout, and returns the names of those that are missing. A cluster needs
// no value for a field that does not apply to it.
func ClusterTarget(t fleetv1.Target, wc *fleetv1.WorkloadCluster) (filled fleetv1.Target, missing []string) {
	if Method(t.ClusterAPI).Traits().WritesVersion {
		t.ClusterAPI = new(*t.ClusterAPI)
		t.ClusterAPI.Templates = t.ClusterAPI.Templates.ForCluster(wc.Spec.Cluster.Name)
		t.ClusterAPI.Values = nil
	}
	if filled, missing = t.ForCluster(wc.Labels); len(missing) > 0 || unfitForVariables(t, wc) != "" {
		if wc.Status.ClusterClass != "" {
			t.ClusterAPI = &fleetv1.ClusterAPITarget{ClusterClass: t.ClusterAPI.ClusterClass, Variables: t.ClusterAPI.Variables}
		} else if t.ClusterAPI.ChangesTemplates() {
			t.ClusterAPI = &fleetv1.ClusterAPITarget{Templates: t.ClusterAPI.Templates, Images: usedImages(t.ClusterAPI, wc)}
		}
		filled, missing = t.ForCluster(wc.Labels)
	}
	filled.Values = nil
	return filled, missing
}

// unfitForVariables returns a value that the variables of a target use for a cluster although it is not a plain name, or "".
func unfitForVariables(t fleetv1.Target, wc *fleetv1.WorkloadCluster) string {
	if len(t.ClusterAPI.VariableList()) == 0 {
		return ""
	}
	for _, name := range (&fleetv1.ClusterAPITarget{Variables: t.ClusterAPI.Variables}).ValueNames() {
		if v, found := fleetv1.ValueFor(t.Values, name, wc.Labels); found && !fleetv1.IsPlainName(v) {
			return v
		}
	}
	return ""
}

// unfitVariable refuses the values of a target if its variables cannot take them. filled is the result of targetFor.
func unfitVariable(t, filled fleetv1.Target, wc *fleetv1.WorkloadCluster) policy.Waiting {
	if v := unfitForVariables(t, wc); v != "" && len(filled.ClusterAPI.VariableList()) > 0 {
		return refusal(policy.ReasonValueInvalid, "%q is not a plain name, and a ClusterClass may pass a variable to a shell: correct the value "+
			"in the VersionCatalog, with only ASCII letters, digits and -._:/@+", v)
	}
	return policy.Waiting{}
}

func targetFor(t fleetv1.Target, wc *fleetv1.WorkloadCluster, declared bool) (filled fleetv1.Target, missing []string) {
	if declared && Method(t.ClusterAPI).Traits().WritesVersion {
		return DeclaredTarget(t, wc)
	}
	return ClusterTarget(t, wc)
}

// VariableChanges returns the changes that the target of a Rollout makes to the variables or image fields of a cluster. It returns none if a value is
// missing, the cluster is refused, or the inventory lacks a variable.
func VariableChanges(t fleetv1.Target, wc *fleetv1.WorkloadCluster) []fleetv1.VariableChange {
	filled, _ := ClusterTarget(t, wc)
	variables, _ := filled.ClusterAPI.VariableChanges(wc.Status.Variables)
	images, _ := ImageChanges(filled.ClusterAPI, wc)
	return append(variables, images...)
}

// CheckVariableTypes returns the error with which the hub refuses changes that give an integer variable another kind of value.
func CheckVariableTypes(wc *fleetv1.WorkloadCluster, changes []fleetv1.VariableChange) error {
	for _, c := range changes {
		if !nodeimage.IsInteger(wc, c.VariableRef) {
			continue
		}
		if err := nodeimage.CheckIntegers(c); err != nil {
			return err
		}
	}
	return nil
}

// HasImages reports whether the inventory shows a cluster with the ClusterClass, the templates, the variables and the committed values
// of a Rollout's target. declared means that a repository declares it.
func HasImages(t fleetv1.Target, wc *fleetv1.WorkloadCluster, declared bool) bool {
	filled, missing := targetFor(t, wc, declared)
	return len(missing) == 0 && hasTemplates(wc, Target(filled)) && hasValues(wc, filled)
}

func hasValues(wc *fleetv1.WorkloadCluster, filled fleetv1.Target) bool {
	return hasVariables(wc, filled.ClusterAPI) && hasTemplateImages(wc, filled.ClusterAPI) && hasCommitted(wc, filled.ClusterAPI, valuesByName(filled))
}

func hasVariables(wc *fleetv1.WorkloadCluster, t *fleetv1.ClusterAPITarget) bool {
	if len(t.VariableList()) == 0 || wc.Status.ClusterClass == "" && t.ChangesTemplates() {
		return true
	}
	changes, err := t.VariableChanges(wc.Status.Variables)
	return err == nil && len(changes) == 0
}

// candidateFor converts a selected cluster, and returns the target with its values. AtTarget means only that the cluster has those.
func candidateFor(w *release.Workload, wc *fleetv1.WorkloadCluster, mc *fleetv1.ManagementCluster, t fleetv1.Target) (plan.Candidate, plan.Target) {
	filled, missing := targetFor(t, wc, w.Declared)
	own := Target(filled)
	c := candidate(w, wc, own)
	c.AtTarget = c.Known
	_, c.MissingValues = revisionsFor(t.Snap(), wc)
	if !c.Known || !own.Traits().WritesVersion {
		return c, own
	}
	hidden := unregistered(wc, mc, filled.ClusterAPI)
	c.MissingValues, c.Refusal = missing, cmp.Or(c.Refusal, withoutClass(wc, filled.ClusterAPI))
	if len(missing) == 0 {
		c.Refusal = cmp.Or(c.Refusal, unfitVariable(t, filled, wc), variableRefusal(wc, filled.ClusterAPI, hidden), imageRefusal(wc, filled.ClusterAPI))
	}
	if len(missing) == 0 && len(t.Values) > 0 {
		c.Refusal = cmp.Or(c.Refusal, invalidName(filled.ClusterAPI))
	}
	c.AtTarget = len(missing)+len(hidden) == 0 && hasTemplates(wc, own) && hasValues(wc, filled)
	return c, own
}

// unregistered returns the variables of a target that the registration lacks. The inventory may omit them, or their overrides.
func unregistered(wc *fleetv1.WorkloadCluster, mc *fleetv1.ManagementCluster, t *fleetv1.ClusterAPITarget) (fields []string) {
	for _, v := range t.VariableList() {
		if wc.Status.ClusterClass != "" && !slices.Contains(mc.Spec.Variables, v.Field()) {
			fields = append(fields, v.Field())
		}
	}
	return fields
}

func withoutClass(wc *fleetv1.WorkloadCluster, t *fleetv1.ClusterAPITarget) policy.Waiting {
	if wc.Status.ClusterClass != "" || len(t.VariableList()) == 0 || t.ChangesTemplates() {
		return policy.Waiting{}
	}
	return refusal(policy.ReasonVariableRefused, "it has no ClusterClass and therefore no variables, so it would keep its node image: set target.clusterAPI.images")
}

// variableRefusal leaves the decision to the upgrade if a variable cannot be seen until it is registered.
func variableRefusal(wc *fleetv1.WorkloadCluster, t *fleetv1.ClusterAPITarget, hidden []string) policy.Waiting {
	unseen := slices.ContainsFunc(hidden, func(field string) bool {
		return !slices.ContainsFunc(wc.Status.Variables, func(v fleetv1.ClusterVariable) bool { return v.Field() == field })
	})
	if _, err := t.VariableChanges(wc.Status.Variables); err != nil && !unseen && wc.Status.ClusterClass != "" {
		return refusal(policy.ReasonVariableRefused, "%v", err)
	}
	return policy.Waiting{}
}

// invalidName refuses a target whose values have resulted in a name that the API server would reject.
func invalidName(t *fleetv1.ClusterAPITarget) policy.Waiting {
	fields := [...]string{"clusterClass", "templates.controlPlane", "templates.workers"}
	for i, name := range [...]string{t.ClusterClass, t.Templates.ControlPlane, t.Templates.Workers} {
		if sample := (fleetv1.MachineTemplates{Workers: name}).ForPool("workers"); name != "" && len(validation.IsDNS1123Subdomain(sample)) > 0 {
			return refusal(policy.ReasonValueInvalid, "target.clusterAPI.%s would be %q, which is not an object name such as ubuntu-v2: "+
				"correct the value in the VersionCatalog", fields[i], name)
		}
	}
	for _, v := range t.VariableList() {
		if len(v.Value) > validation.DNS1123SubdomainMaxLength {
			return refusal(policy.ReasonValueInvalid, "variable %s would be longer than 253 characters: correct the value in the VersionCatalog", v.Label())
		}
	}
	for i, image := range t.ImageList() {
		if utf8.RuneCountInString(image.Value) > validation.DNS1123SubdomainMaxLength {
			return refusal(policy.ReasonValueInvalid, "target.clusterAPI.images[%d] would be longer than 253 characters: correct the value in the VersionCatalog", i)
		}
	}
	return policy.Waiting{}
}

// storableTarget returns the target for a ClusterUpgrade. If its values are missing or invalid, it returns the original one and false.
func storableTarget(t fleetv1.Target, wc *fleetv1.WorkloadCluster, declared bool) (fleetv1.Target, bool) {
	filled, missing := targetFor(t, wc, declared)
	if len(missing) > 0 {
		return t, false
	}
	if len(t.ClusterAPI.ValueNames()) > 0 && cmp.Or(invalidName(filled.ClusterAPI), unfitVariable(t, filled, wc)).Reason != "" {
		return t, false
	}
	return filled, true
}

// KeepsTarget reports whether a node group still has what an upgrade by replacement has written. Otherwise it was set back.
func KeepsTarget(wc *fleetv1.WorkloadCluster, cu *fleetv1.ClusterUpgrade) bool {
	isWritten := func(image release.Image) bool {
		return slices.ContainsFunc(cu.Spec.Variables, func(c fleetv1.VariableChange) bool { return nodeimage.Same(image.Value, c.To) })
	}
	hasImage := len(cu.Spec.Variables) == 0 || slices.ContainsFunc(imagesOf(wc), isWritten)
	hasSpec := func(o fleetv1.OwnerStatus) bool {
		return slices.ContainsFunc(cu.Spec.Owners, func(planned fleetv1.UpgradeOwner) bool {
			hasOldTemplate := planned.PreviousTemplate != "" && planned.PreviousTemplate == o.MachineTemplate
			return planned.Name == o.Name && !hasOldTemplate && release.Target{Version: planned.Version}.IsMetBy(o.Version)
		})
	}
	return hasImage && value(cu.Status.Commit).RevertedAt == nil && slices.ContainsFunc(NodeGroupsOf(wc, policy.ControlPlaneFirst), hasSpec)
}
