// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"regexp"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/hubstate"
	"github.com/windlass-dev/windlass/fleet/internal/nodeimage"
)

// FileEdit has the values that one object needs in the manifest, chart or code that declares a cluster.
type FileEdit struct {
	Kind string `json:"kind"`
	// Name of a machine template is that of the original, from which the hub has made its copies.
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

// FileEdits returns what the file that declares a cluster needs after the hub has written to its objects. They are the present values,
// so applying them replaces no machine. It returns nil while those are changing, or are the earlier ones.
func FileEdits(s *hubstate.State, wc *fleetv1.WorkloadCluster) (edits []FileEdit) {
	status := &wc.Status
	v, d := status.Verified, status.DeclaredBy
	switch {
	case v == nil, v.Committed, v.WentBack(), status.ClaimedBy != "", status.ControlPlane == nil:
		return nil
	case d == nil, d.IgnoresVersion, s.RepositoryOf(wc) != nil:
		return nil
	case status.ClusterClass != "":
		return []FileEdit{topologyEdit(wc)}
	}
	var templates []FileEdit
	for _, o := range append([]fleetv1.OwnerStatus{*status.ControlPlane}, status.Pools...) {
		i := slices.IndexFunc(v.Objects, func(verified fleetv1.VerifiedObject) bool { return verified.Kind == o.Kind && verified.Name == o.Name })
		if i < 0 {
			continue
		}
		edit := FileEdit{Kind: o.Kind, Name: o.Name, Fields: []FileField{{Field: "version", Value: o.Version}}}
		template, isCopy := templateEdit(o)
		if isCopy || len(v.Objects[i].Earlier) > 0 {
			edit.Fields = append(edit.Fields, FileField{Field: "infrastructureRef.name", Value: o.MachineTemplate})
		}
		edits = append(edits, edit)
		if isCopy && !slices.ContainsFunc(templates, func(other FileEdit) bool { return other.Fields[0] == template.Fields[0] }) {
			templates = append(templates, template)
		}
	}
	return append(edits, templates...)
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
		isChanged := slices.ContainsFunc(s.Verified.Objects, func(o fleetv1.VerifiedObject) bool {
			return slices.ContainsFunc(o.Earlier, func(earlier fleetv1.EarlierValue) bool { return earlier.Field == v.Label() })
		})
		if isChanged {
			edit.Fields = append(edit.Fields, FileField{Field: "variable " + v.Label(), Value: v.Value})
		}
	}
	return edit
}
