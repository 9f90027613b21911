// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package nodeimage

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Group is a node group whose machine template can be copied.
type Group struct {
	// ID is Kind/Name.
	ID string
	// Pool is the value of ${pool}, and Name the whole name of a MachineDeployment.
	Pool, Name string
	Source     *fleetv1.KubeletSource
	// Version comes from the spec of the node group. Only Copy needs it.
	Version string
}

// NewGroup describes a node group of a cluster.
func NewGroup(cluster, kind, name string, source *fleetv1.KubeletSource) Group {
	g := Group{ID: kind + "/" + name, Pool: PoolOf(cluster, kind, name), Source: cmp.Or(source, &fleetv1.KubeletSource{TemplateUnread: true})}
	if kind == "MachineDeployment" {
		g.Name = name
	}
	return g
}

// PoolOf returns Group.Pool. A MachinePool has none.
func PoolOf(cluster, kind, name string) string {
	switch kind {
	case "MachineDeployment":
		return strings.TrimPrefix(name, cluster+"-")
	case capi.MachinePoolKind:
		return ""
	}
	return fleetv1.ControlPlanePool
}

// Groups returns the node groups of a cluster in the inventory. With a ClusterClass it has none.
func Groups(cluster string, s *fleetv1.WorkloadClusterStatus) (all []Group) {
	if s.ClusterClass != "" || s.ControlPlane == nil {
		return nil
	}
	for _, o := range append([]fleetv1.OwnerStatus{*s.ControlPlane}, s.Pools...) {
		if o.MachineTemplate != "" {
			all = append(all, NewGroup(cluster, o.Kind, o.Name, o.KubeletSource))
		}
	}
	return all
}

// Change is a new value for a field in the machine template of a node group.
type Change struct {
	fleetv1.ImageField
	Group Group
	To    string
	// shared means that the value comes from an entry for all node groups, and common is the result of commonValue.
	shared bool
	common string
}

// ErrUnread is wrapped by the errors of Changes that may only mean that the inventory is incomplete.
var ErrUnread = errors.New("its node image cannot be changed")

func hasKind(image fleetv1.TemplateImage, kind string) bool {
	short, _, _ := strings.Cut(kind, ".")
	return image.Kind == "" || image.Kind == kind || image.Kind == short
}

// Uses reports whether an entry applies to the node group. One without a field adds no image to a template that needs none.
func (g Group) Uses(image fleetv1.TemplateImage) bool {
	s := g.Source
	switch {
	case !hasKind(image, s.TemplateKind) && s.TemplateKind != "":
		return false
	case g.lacksChecksum(image):
		return false
	case image.Pool != "":
		return image.Pool == g.Pool || image.Pool == g.Name
	case image.Field != "", s.TemplateUnread, s.Image() != "":
		return true
	}
	return !capi.InfrastructureOf(s.TemplateKind).Lookup
}

// lacksChecksum reports whether an entry sets the checksum of an image that has none, such as one from an OCI registry.
func (g Group) lacksChecksum(image fleetv1.TemplateImage) bool {
	s := g.Source
	setsChecksum := image.Field != "" && image.Field == capi.InfrastructureOf(s.TemplateKind).Checksum
	return setsChecksum && s.Image() != "" && !slices.ContainsFunc(s.Images, func(f fleetv1.ImageField) bool { return f.Field == image.Field })
}

// Used returns the entries that apply to any of the node groups.
func Used(images []fleetv1.TemplateImage, groups []Group) (used []fleetv1.TemplateImage) {
	for _, image := range images {
		if slices.ContainsFunc(groups, func(g Group) bool { return g.Uses(image) }) {
			used = append(used, image)
		}
	}
	return used
}

// Changes compares node groups with the images of a target, whose version and values are filled in. The error explains why they cannot
// be applied. The changes of the other node groups are returned with it.
func Changes(images []fleetv1.TemplateImage, groups []Group) (all []Change, err error) {
	for _, g := range groups {
		own, problem := g.values(images)
		all = append(all, own...)
		err = cmp.Or(err, problem)
	}
	alignEarlier(all)
	for i := range all {
		var problem error
		all[i].common, problem = commonValue(all[i], all)
		err = cmp.Or(err, problem)
	}
	return slices.DeleteFunc(all, func(c Change) bool { return c.To == c.Value }), err
}

// Written returns the changes with which the hub's copies have given a node group the images of a target. It returns none unless the
// group has all of those.
func (g Group) Written(images []fleetv1.TemplateImage) (all []Change) {
	values, err := g.values(images)
	if err != nil || slices.ContainsFunc(values, func(c Change) bool { return c.To != c.Value }) {
		return nil
	}
	for _, c := range values {
		if c.Previous != "" {
			c.Value = c.Previous
			all = append(all, c)
		}
	}
	return all
}

// values returns the value of each field that an entry sets. An entry for the pool takes precedence, and then one for the kind.
func (g Group) values(images []fleetv1.TemplateImage) (all []Change, err error) {
	images = Used(images, []Group{g})
	slices.SortStableFunc(images, func(a, b fleetv1.TemplateImage) int {
		return cmp.Or(cmp.Compare(len(b.Pool), len(a.Pool)), cmp.Compare(len(b.Kind), len(a.Kind)))
	})
	for _, image := range images {
		field, err := g.field(image)
		if err != nil && image.Field == "" && slices.ContainsFunc(images, namesField) {
			continue // The entry without a field is meant for other providers.
		}
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(all, func(c Change) bool { return c.Field == field.Field }) {
			continue
		}
		to := strings.ReplaceAll(image.Value, "${pool}", g.Pool)
		if Same(field.Value, to) {
			field.Value = to
		}
		all = append(all, Change{ImageField: field, Group: g, To: to, shared: image.Pool == "" && to == image.Value})
	}
	return all, g.check(all)
}

func namesField(image fleetv1.TemplateImage) bool { return image.Field != "" }

// field returns the field that an entry sets.
func (g Group) field(image fleetv1.TemplateImage) (fleetv1.ImageField, error) {
	found := slices.DeleteFunc(slices.Clone(g.Source.Images), func(f fleetv1.ImageField) bool {
		if image.Field == "" {
			return f.Role != fleetv1.ImageRoleImage
		}
		return !matches(image.Field, f.Field)
	})
	inferred := slices.IndexFunc(g.Source.Images, func(f fleetv1.ImageField) bool { return f.Inferred })
	switch {
	case g.Source.TemplateUnread:
		return fleetv1.ImageField{}, fmt.Errorf("the machine template of %s does not exist or cannot be read, so %w: create it, or register "+
			"the management cluster again", g.ID, ErrUnread)
	case len(found) == 1:
		return found[0], nil
	case inferred >= 0 && (image.Field == "" || len(found) > 1):
		return fleetv1.ImageField{}, fmt.Errorf("the %s of %s has the version in %s: set field: %[3]s in target.clusterAPI.images",
			g.Source.TemplateKind, g.ID, g.Source.Images[inferred].Field)
	case len(found) > 1:
		return fleetv1.ImageField{}, fmt.Errorf("the machine template of %s has several images: name one in target.clusterAPI.images, such as field: %s",
			g.ID, found[0].Field)
	case image.Field == "":
		return fleetv1.ImageField{}, fmt.Errorf("the %s of %s has no known image field: name it in target.clusterAPI.images, such as field: image.name",
			g.Source.TemplateKind, g.ID)
	}
	return fleetv1.ImageField{}, fmt.Errorf("the %s of %s has no string or integer in spec.template.spec.%s, so %w: correct that field in "+
		"target.clusterAPI.images, or limit the entry with kind or pool", g.Source.TemplateKind, g.ID, image.Field, ErrUnread)
}

// check returns an error if a copy with these values would not work.
func (g Group) check(values []Change) error {
	checksum := slices.IndexFunc(g.Source.Images, func(f fleetv1.ImageField) bool { return f.Role == fleetv1.ImageRoleChecksum })
	setsChecksum := slices.ContainsFunc(values, func(c Change) bool { return c.Role == fleetv1.ImageRoleChecksum })
	for _, c := range values {
		switch {
		case c.restoresHidden():
		case !fleetv1.IsImageName(c.To):
			return fmt.Errorf("field %s of %s would be %q, which is not a name of up to 253 characters, such as ami-0a1b2c3d", c.Field, g.ID, c.To)
		case c.Integer && !capi.IsInteger(c.To):
			return fmt.Errorf("field %s of %s is an integer, and would be %q: use a value such as 101", c.Field, g.ID, c.To)
		case c.Role == fleetv1.ImageRoleImage && c.To != c.Value && checksum >= 0 && !setsChecksum:
			return fmt.Errorf("field %s of %s would change without its checksum: add an entry with kind: %s and field: %s to target.clusterAPI.images",
				c.Field, g.ID, g.Source.TemplateKind, g.Source.Images[checksum].Field)
		}
	}
	return nil
}

// Of returns the changes of one node group.
func Of(changes []Change, id string) []Change {
	return slices.DeleteFunc(slices.Clone(changes), func(c Change) bool { return c.Group.ID != id })
}

// Recorded converts changes for a ClusterUpgrade. One that all of a number of node groups share is listed once, without a pool.
func Recorded(changes []Change, groups int) (all []fleetv1.VariableChange) {
	general := func(c Change) fleetv1.VariableChange {
		return fleetv1.VariableChange{Name: c.Field, From: c.Value, To: c.To}
	}
	count := map[fleetv1.VariableChange]int{}
	for _, c := range changes {
		count[general(c)]++
	}
	for _, c := range changes {
		recorded := general(c)
		if count[recorded] < groups {
			recorded.Pool = fleetv1.BoundTo(validation.LabelValueMaxLength, c.Group.Pool)
		}
		if !slices.Contains(all, recorded) && len(all) < fleetv1.MaxVariables {
			all = append(all, recorded)
		}
	}
	return all
}
