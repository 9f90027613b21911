// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/policy"
)

// A target names one machine template for all clusters. If eu-1 has small machines and eu-2 has large ones, the upgrade would also resize
// one of them. This file finds such cases for windlass plan.

// merge collects the node groups that a target gives the same machine template.
type merge struct {
	name                string
	clusters, templates []string
	// sources say where each template that was read gets its kubelet.
	sources []*fleetv1.KubeletSource
}

// TemplateMerges warns of clusters with different machine templates that clusterAPI.templates gives the same one. The target may have
// placeholders.
func TemplateMerges(t fleetv1.Target, clusters []*fleetv1.WorkloadCluster) (warnings []string) {
	if value(t.ClusterAPI).Templates == (fleetv1.MachineTemplates{}) {
		return nil
	}
	merges := map[string]merge{}
	for _, wc := range clusters {
		filled, _ := ClusterTarget(t, wc)
		for _, o := range NodeGroupsOf(wc, policy.ControlPlaneFirst) {
			source := value(o.KubeletSource)
			name := namedTemplate(&wc.Status, o, Target(filled))
			if name == "" {
				continue
			}
			key := strings.Join([]string{wc.Spec.ManagementCluster, wc.Spec.Cluster.Namespace, source.TemplateKind, name}, "/")
			m := merges[key]
			m.name = name
			m.clusters = append(m.clusters, wc.Path())
			m.templates = append(m.templates, o.MachineTemplate)
			if o.KubeletSource != nil && !source.TemplateUnread {
				m.sources = append(m.sources, &source)
			}
			merges[key] = m
		}
	}
	for _, key := range slices.Sorted(maps.Keys(merges)) {
		if text := merges[key].warning(); text != "" {
			warnings = append(warnings, text)
		}
	}
	return warnings
}

func (m merge) warning() string {
	allRead := len(m.sources) == len(m.templates)
	clusters, fields := distinct(m.clusters), nodeimage.DifferentSettings(m.sources)
	difference := "their templates differ in " + strings.Join(fields, ", ")
	switch {
	case len(clusters) < 2, len(distinct(m.templates)) < 2, allRead && len(fields) == 0:
		return ""
	case len(fields) == 0:
		difference = "they have different templates"
	}
	return fmt.Sprintf("%s would share machine template %s, although %s: put ${cluster} into target.clusterAPI.templates, or use "+
		"target.clusterAPI.images, which changes only the image", policy.JoinNames(clusters), m.name, difference)
}
