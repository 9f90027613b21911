// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"regexp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

// After the hub has upgraded a cluster to v1.35.6, the manifest that created it still says v1.35.4, and applying it again would undo the
// upgrade. This file lists the edits that make such a manifest current.

// FileEdit has the values that one object needs in the manifest, chart or code that declares a cluster.
type FileEdit struct {
	Kind string `json:"kind"`
	// Name is the name in the user's file. For a machine template, that is the original which the hub has copied.
	Name   string      `json:"name"`
	Fields []FileField `json:"fields"`
}

// FileField is one value of a FileEdit.
type FileField struct {
	// Field is a path, the end of one if the rest depends on the API version, or a variable.
	Field string `json:"field"`
	// Value is empty if the hub does not show it, since it may be a credential.
	Value   string `json:"value,omitempty"`
	Integer bool   `json:"integer,omitempty"`
}

// FileEdits returns the present values of each node group, with which the file that declares a cluster replaces no machine. It does not
// depend on the record of an upgrade, which an abort or clusterctl move does not leave.
func FileEdits(s *hubstate.State, wc *fleetv1.WorkloadCluster) (edits []FileEdit) {
	if !mayOutdateFile(s, wc) {
		return nil
	}
	if wc.Status.ClusterClass != "" {
		return []FileEdit{topologyEdit(wc)}
	}
	var templates []FileEdit
	for _, o := range append([]fleetv1.OwnerStatus{*wc.Status.ControlPlane}, wc.Status.Pools...) {
		edit := FileEdit{Kind: o.Kind, Name: o.Name}
		if o.Version != "" {
			edit.Fields = append(edit.Fields, FileField{Field: "version", Value: o.Version})
		}
		if paths := capi.ProviderOf(o.Kind).Templates; o.MachineTemplate != "" && len(paths) > 0 {
			edit.Fields = append(edit.Fields, FileField{Field: paths[0][len(paths[0])-1] + ".name", Value: o.MachineTemplate})
		}
		if len(edit.Fields) == 0 {
			continue
		}
		template, isCopy := templateEdit(o)
		edits = append(edits, edit)
		if isCopy && !slices.ContainsFunc(templates, func(other FileEdit) bool { return other.Fields[0] == template.Fields[0] }) {
			templates = append(templates, template)
		}
	}
	return append(edits, templates...)
}

// mayOutdateFile reports whether the hub may have written to the specs of a cluster, and they have not been set back since.
func mayOutdateFile(s *hubstate.State, wc *fleetv1.WorkloadCluster) bool {
	v, d := wc.Status.Verified, wc.Status.DeclaredBy
	switch {
	case wc.Status.ControlPlane == nil, s.RepositoryOf(wc) != nil, d != nil && d.IgnoresVersion:
		return false
	case v != nil:
		return !v.Committed && !v.WentBack()
	}
	mc := s.ManagementCluster(wc.Namespace, wc.Spec.ManagementCluster)
	return mc != nil && mc.Spec.ClusterAPI && !model.SupportsInPlace(wc) && !d.UndoesWrites()
}

var copyName = regexp.MustCompile(`^(.+)-wl-[0-9a-f]{10}$`)

// templateEdit turns the original of a machine template into the hub's copy. The file then carries that object, and stays valid after
// the hub has deleted it.
func templateEdit(o fleetv1.OwnerStatus) (FileEdit, bool) {
	match := copyName.FindStringSubmatch(o.MachineTemplate)
	if match == nil || o.KubeletSource == nil {
		return FileEdit{}, false
	}
	kind, _, _ := strings.Cut(o.KubeletSource.TemplateKind, ".")
	edit := FileEdit{Kind: kind, Name: match[1], Fields: []FileField{{Field: "metadata.name", Value: o.MachineTemplate}}}
	for _, f := range o.KubeletSource.Images {
		field := FileField{Field: "spec.template.spec." + f.Field, Value: f.Value, Integer: f.Integer}
		if nodeimage.IsHidden(f.Value) {
			field.Value = ""
		}
		if f.Value != "" {
			edit.Fields = append(edit.Fields, field)
		}
	}
	return edit, true
}

func topologyEdit(wc *fleetv1.WorkloadCluster) FileEdit {
	s := &wc.Status
	edit := FileEdit{Kind: "Cluster", Name: wc.Spec.Cluster.Name, Fields: []FileField{
		{Field: "spec.topology.version", Value: s.ControlPlane.Version}, {Field: "ClusterClass", Value: s.ClusterClass},
	}}
	for _, v := range s.Variables {
		edit.Fields = append(edit.Fields, FileField{Field: "variable " + v.Label(), Value: v.Value})
	}
	return edit
}
