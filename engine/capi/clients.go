// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Clients names who declares and who has written the version and the machine template of a Cluster or a node group.
type Clients struct {
	Declarer Declarer
	// VersionWriter and TemplateWriter are the field managers that have last changed the version, and the name of the machine template
	// or of the ClusterClass. They can be any client, also Windlass, and are empty if the object does not show it.
	VersionWriter, TemplateWriter string
}

// Declarer is a client with a manifest that has the version or the machine template of an object. It is zero if there is none.
type Declarer struct {
	// Name is a field manager, or the controller of the object as KIND/NAME.
	Name string
	// Tool is the product; empty if it is not known.
	Tool string
	// Continuous means that it applies the object again by itself.
	Continuous bool
}

// Outranks reports whether d matters more to an upgrade: a client that keeps applying comes first, then a known tool, then a guess.
func (d Declarer) Outranks(other Declarer) bool { return d.rank() > other.rank() }

func (d Declarer) rank() int {
	switch {
	case d.Continuous:
		return 3
	case d.Tool != "":
		return 2
	case d.Name != "":
		return 1
	}
	return 0
}

// clientsField is where a trimmed object has its Clients, as one line for each value.
const clientsField = "clients"

func (c Clients) encode() string {
	d := c.Declarer
	return strings.Join([]string{d.Name, d.Tool, strconv.FormatBool(d.Continuous), c.VersionWriter, c.TemplateWriter}, "\n")
}

// ClientsOf reads the managed fields and the owner references of a Cluster or a node group, which may be trimmed.
func ClientsOf(u *unstructured.Unstructured) Clients {
	if kind := u.GetKind(); kind == "Machine" || kind == "MachineSet" {
		return Clients{}
	}
	if v := strings.Split(object{u.Object}.text(clientsField), "\n"); len(v) == 5 {
		return Clients{Declarer{v[0], v[1], v[2] == "true"}, v[3], v[4]}
	}
	entries, version, template := managedEntries(u), VersionField(u.GetKind()), templateField(u)
	c := Clients{Declarer: operatorOf(u)}
	if !(object{u.Object}).has(version...) {
		return c
	}
	c.VersionWriter = writerOf(owning(entries, version))
	c.TemplateWriter = writerOf(owning(entries, template))
	if c.Declarer.Name != "" {
		return c
	}
	candidates := slices.Concat(authors(u, entries), owning(entries, version), owning(entries, template))
	if strings.Contains(object{u.Object}.text(lastApplied...), `"version":`) {
		// A client-side apply owns only the fields that it has changed, so that may be all that shows an adoption.
		candidates = append(candidates, owning(entries, lastApplied)...)
	}
	slices.SortStableFunc(candidates, func(a, b object) int { return cmp.Compare(b.text("time"), a.text("time")) })
	for _, entry := range candidates {
		if d := declarerOf(entry.text("manager")); d.Outranks(c.Declarer) {
			c.Declarer = d
		}
	}
	return c
}

var lastApplied = []string{"metadata", "annotations", "kubectl.kubernetes.io/last-applied-configuration"}

// managedEntries omits the entries for the subresources status and scale.
func managedEntries(u *unstructured.Unstructured) (entries []object) {
	all, _ := sliceAt(u.Object, "metadata", "managedFields")
	for _, value := range all {
		if entry := asObject(value); entry.text("subresource") == "" {
			entries = append(entries, entry)
		}
	}
	return entries
}

// owning returns the entries that own a field. In v1beta1, a reference is owned only as a whole.
func owning(entries []object, field []string) (owners []object) {
	if len(field) == 0 {
		return nil
	}
	path := fieldsPath(field)
	for _, entry := range entries {
		parent, found, _ := unstructured.NestedFieldNoCopy(entry.fields, path[:len(path)-1]...)
		ownsReference := found && field[len(field)-1] == "name" && len(asObject(parent).fields) == 0
		if ownsReference || entry.has(path...) {
			owners = append(owners, entry)
		}
	}
	return owners
}

// writerOf prefers an update, which owns a field only if it has changed it. An apply also shares a field whose value it repeats.
func writerOf(owners []object) string {
	if len(owners) == 0 {
		return ""
	}
	i := slices.IndexFunc(owners, func(entry object) bool { return entry.text("operation") == "Update" })
	return owners[max(i, 0)].text("manager")
}

// templateField returns the path of the name of the machine template or the ClusterClass; nil if the object has none.
func templateField(u *unstructured.Unstructured) []string {
	o := object{u.Object}
	var ref []string
	switch kind := u.GetKind(); kind {
	case "Cluster":
		if class := []string{"spec", "topology", "class"}; o.has(class...) {
			return class
		}
		ref = []string{"spec", "topology", "classRef"}
	case "MachineDeployment", MachinePoolKind:
		ref = []string{"spec", "template", "spec", "infrastructureRef"}
	default:
		ref = o.template(ProviderOf(kind).Templates...).Field
	}
	if len(ref) == 0 {
		return nil
	}
	return append(slices.Clip(ref), "name")
}

// authors returns the entries that own the fields beside the version which every manifest has. They still show who declares the
// version after an upgrade or an edit has taken that over.
func authors(u *unstructured.Unstructured, entries []object) []object {
	entries = slices.DeleteFunc(slices.Clone(entries), func(entry object) bool { return isEditor(entry.text("manager")) })
	var required []string
	parent := []string{"spec"}
	switch template := templateField(u); {
	case u.GetKind() == "Cluster":
		required = template
		parent = []string{"spec", "topology"}
	case u.GetKind() == "MachineDeployment", u.GetKind() == MachinePoolKind:
		required = []string{"spec", "clusterName"}
	case template != nil:
		required = slices.Concat(template[:len(template)-1], []string{"kind"})
	}
	if owners := owning(entries, required); len(owners) > 0 {
		return owners
	}
	// A hosted control plane has no such field, and an upgrade can take over a class, or a whole reference of v1beta1.
	return slices.DeleteFunc(entries, func(entry object) bool {
		owned, _, _ := unstructured.NestedFieldNoCopy(entry.fields, fieldsPath(parent)...)
		for key := range asObject(owned).fields {
			if !slices.Contains(operationalFields, key) {
				return false
			}
		}
		return true
	})
}

// operationalFields are set by clients that have no manifest of the object.
var operationalFields = []string{"f:replicas", "f:rollout", "f:rolloutAfter", "f:controlPlaneEndpoint", "f:paused"}

// operatorOf returns the controller of an object if that is no part of Cluster API.
func operatorOf(u *unstructured.Unstructured) Declarer {
	owners, _ := sliceAt(u.Object, "metadata", "ownerReferences")
	for _, value := range owners {
		owner := asObject(value)
		group, _, _ := strings.Cut(owner.text("apiVersion"), "/")
		if owner.is(true, "controller") && group != "" && !strings.HasSuffix(group, Group) {
			return Declarer{Name: owner.text("kind") + "/" + owner.text("name"), Tool: operatorTool(group), Continuous: true}
		}
	}
	return Declarer{}
}
