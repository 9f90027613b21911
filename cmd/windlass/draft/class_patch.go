// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// imageVariable is the name of the variable that a ClusterClass gets. It also starts those of the companions.
const imageVariable = "nodeImage"

// patchable matches the fields that a ClusterClass can set. Of a list, it can reach only into the first entry.
var patchable = regexp.MustCompile(`^([-\w]+(\[0\])?\.)*[-\w]+$`)

// fixedGroups returns the control plane and the MachineDeployments of a cluster if one patch of its class can set the image of them all.
func fixedGroups(wc *fleetv1.WorkloadCluster) (all []fleetv1.OwnerStatus) {
	if wc.Status.ClusterClass == "" || !hasFixedKubelet(wc) {
		return nil
	}
	for _, o := range model.NodeGroupsOf(wc, policy.ControlPlaneFirst) {
		s := o.KubeletSource
		if s == nil || o.Kind == capi.MachinePoolKind {
			continue
		}
		all = append(all, o)
		isFixed := s.Type == fleetv1.KubeletTemplate && s.Variable == "" && len(patchedFields(s)) > 0
		if !isFixed || patchID(s) != patchID(all[0].KubeletSource) {
			return nil
		}
	}
	return all
}

// patchedFields returns the image field of a source and its companions; none unless variables can set them all.
func patchedFields(s *fleetv1.KubeletSource) []fleetv1.ImageField {
	i := slices.IndexFunc(s.Images, func(f fleetv1.ImageField) bool { return f.Value == s.Image() })
	if i < 0 {
		return nil
	}
	all := append([]fleetv1.ImageField{s.Images[i]}, s.Companions()...)
	if slices.ContainsFunc(all, func(f fleetv1.ImageField) bool {
		return !patchable.MatchString(f.Field) || !fleetv1.IsPlainName(f.Value)
	}) {
		return nil
	}
	return all
}

// patchID is equal for the sources that need the same patch.
func patchID(s *fleetv1.KubeletSource) string {
	words := []string{s.TemplateKind, s.TemplateAPIVersion}
	for _, f := range patchedFields(s) {
		words = append(words, f.Field)
	}
	return strings.Join(words, " ")
}

// variableFor names the variable for one of patchedFields.
func variableFor(i int, f fleetv1.ImageField) string {
	if i == 0 {
		return imageVariable
	}
	return imageVariable + findings.ValueSuffix(strings.ToLower(strings.TrimPrefix(findings.CompanionValue(f), "image")))
}

// classChanges returns Result.ClassChanges.
func classChanges(clusters []*fleetv1.WorkloadCluster) (all []string) {
	classes := groupBy(clusters, func(wc *fleetv1.WorkloadCluster) string {
		if groups := fixedGroups(wc); len(groups) > 0 {
			return wc.Status.ClusterClass + " " + patchID(groups[0].KubeletSource)
		}
		return ""
	})
	delete(classes, "")
	for _, key := range slices.Sorted(maps.Keys(classes)) {
		using := classes[key]
		all = append(all,
			comment("ClusterClass "+using[0].Status.ClusterClass+" needs a variable for its node image. Append these entries to its spec:", classPatch(using))+
				comment("Then give the Clusters their current images, which replaces no machine, and draft again:", currentValues(using)))
	}
	return all
}

func comment(text string, lines []string) string {
	return term.Wrap(term.DefaultWidth, "# ", "# ", term.Line(text)) + "#   " + strings.Join(lines, "\n#   ") + "\n"
}

// classPatch returns the lines of YAML for a class. They change nothing in a Cluster without the variable.
func classPatch(clusters []*fleetv1.WorkloadCluster) []string {
	resources := map[string]bool{}
	for _, wc := range clusters {
		for _, o := range fixedGroups(wc) {
			if o.Kind == "MachineDeployment" {
				resources[`        machineDeploymentClass: {names: ["*"]}`] = true
			} else {
				resources["        controlPlane: true"] = true
			}
		}
	}
	s := fixedGroups(clusters[0])[0].KubeletSource
	var variables, patches []string
	for i, f := range patchedFields(s) {
		valueType := "string"
		if f.Integer {
			valueType = "integer"
		}
		variables = append(variables, "- name: "+variableFor(i, f), "  required: false", "  schema: {openAPIV3Schema: {type: "+valueType+"}}")
		pointer := strings.NewReplacer(".", "/", "[0]", "/0").Replace(f.Field)
		patches = append(patches, "    - op: add", "      path: /spec/template/spec/"+pointer, "      valueFrom: {variable: "+variableFor(i, f)+"}")
	}
	kind, _, _ := strings.Cut(s.TemplateKind, ".")
	selector := []string{
		"patches:", "- name: " + imageVariable, `  enabledIf: "{{ if .` + imageVariable + ` }}true{{ end }}"`, "  definitions:", "  - selector:",
		"      apiVersion: " + term.Line(cmp.Or(s.TemplateAPIVersion, "<as in the class's references to this kind>")),
		"      kind: " + term.Line(kind), "      matchResources:",
	}
	return slices.Concat([]string{"variables:"}, variables, selector, slices.Sorted(maps.Keys(resources)), []string{"    jsonPatches:"}, patches)
}

// currentValues returns the variables that keep the images of some clusters, each after the places that need them.
func currentValues(clusters []*fleetv1.WorkloadCluster) (lines []string) {
	variables := map[string][]string{}
	var overrides []string
	for _, wc := range clusters {
		groups := fixedGroups(wc)
		general := variableEntries(groups[0].KubeletSource)
		variables[general] = append(variables[general], wc.Path())
		for _, o := range groups {
			if own := variableEntries(o.KubeletSource); own != general {
				overrides = append(overrides, term.Line("In variables.overrides of the pool for "+o.Name+" in "+wc.Path()+":"))
				overrides = append(overrides, strings.Split(own, "\n")...)
			}
		}
	}
	for _, entries := range slices.Sorted(maps.Keys(variables)) {
		lines = append(lines, term.Line("In spec.topology.variables of "+strings.Join(variables[entries], ", ")+":"))
		lines = append(lines, strings.Split(entries, "\n")...)
	}
	return append(lines, overrides...)
}

func variableEntries(s *fleetv1.KubeletSource) string {
	var lines []string
	for i, f := range patchedFields(s) {
		value := f.Value
		if !f.Integer {
			value = strconv.Quote(value)
		}
		lines = append(lines, fmt.Sprintf("- {name: %s, value: %s}", variableFor(i, f), value))
	}
	return strings.Join(lines, "\n")
}
