// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"context"
	"fmt"
	"slices"
	"strings"

	jsonpatch "github.com/evanphx/json-patch/v5"
	"go.yaml.in/yaml/v3"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/view/advice"
)

// setting is a change that an object of a tool needs, such as wait: false. Who makes it depends on what applies that object:
//
//   - a tool, from the checkout: the command edits its file;
//   - a tool, from elsewhere: the user has to edit it there, since the tool would undo a patch;
//   - nothing: the user gets a kubectl command. A copy in the checkout is edited too.
type setting struct {
	// cluster is the first one that needs it, and reader has read the object.
	cluster *fleetv1.WorkloadCluster
	reader  *ApplierReader
	object  *unstructured.Unstructured
	// causes continue the name of the object, and patch is a JSON merge patch of that.
	causes []string
	patch  string

	// file declares the object. It is empty if the checkout does not.
	file string
	// isEdited means that the file gets the setting now, and isInFile that it has it, now or since an earlier run.
	isEdited, isInFile bool
}

func (s *setting) add(fix workload.Fix) {
	merged, _ := jsonpatch.MergeMergePatches([]byte(s.patch), []byte(fix.Patch)) // Both are valid.
	s.patch = string(merged)
	s.causes = append(s.causes, fix.Cause)
}

// applier names what keeps applying the object; empty if nothing does.
func (s *setting) applier() string {
	if owner := metav1.GetControllerOf(s.object); owner != nil {
		return owner.Kind + " " + owner.Name
	}
	if applier := applierOf(s.object); applier.Name != "" {
		return applier.String()
	}
	return ""
}

// editSettings returns the edits for those settings whose objects are in the checkout.
func (r *Connection) editSettings(ctx context.Context, checkout *Checkout, git clone) (all []edit) {
	var declared []*setting
	var sources []clusterToMark
	for _, s := range r.settings {
		if source, found := s.source(ctx, checkout, git, r.branch); found {
			declared = append(declared, s)
			sources = append(sources, clusterToMark{Inventory: s.cluster, Source: source})
		}
	}
	w := newWorkspace(checkout, sources, true)
	// Several objects can come from one document. Two different patches could add the same key to that.
	patches := map[*yaml.Node]string{}
	for i, s := range declared {
		o, found := w.scopes[i].graph.find(s.object.GetKind(), s.object.GetNamespace(), s.object.GetName())
		if !found {
			continue
		}
		s.file = o.File
		if s.isInFile = len(patchedFields(o.Unstructured, s.patch)) == 0; s.isInFile {
			continue
		}
		edits, document := w.patchObject(w.scopes[i], o, s.patch)
		if other, isTaken := patches[document]; document == nil || isTaken && other != s.patch {
			continue
		}
		patches[document] = s.patch
		all = append(all, edits...)
		s.file = edits[0].path
		s.isEdited = true
		s.isInFile = true
	}
	return all
}

// source returns what renders the object from the checkout, if anything does.
func (s *setting) source(ctx context.Context, checkout *Checkout, git clone, branch string) (Source, bool) {
	if s.applier() == "" {
		declared := checkout.declarations()
		i := slices.IndexFunc(declared, func(d declaration) bool { return d.Name == idOf(s.object).String() })
		if i < 0 {
			return Source{}, false
		}
		return Source{Path: declared[i].file}, true
	}
	chain, err := s.reader.chainOf(ctx, s.object)
	if err != nil || len(chain) == 0 {
		return Source{}, false // The user may lack access to it, and then gets the setting as a warning.
	}
	l, err := locate(checkout, git, idOf(s.object), chain)
	return l.source, err == nil && l.branch == branch
}

// text says what was edited and why, or else what the user has to edit. It is empty if there is nothing to do.
func (s *setting) text() string {
	var fields []string
	for _, f := range patchedFields(s.object, s.patch) {
		fields = append(fields, f.Path+" to "+f.After)
	}
	cause := refOf(s.object).String() + " " + strings.Join(s.causes, ". It also ")
	switch {
	case s.isEdited:
		return fmt.Sprintf("Edited %s to set %s, because %s.", s.file, strings.Join(fields, " and "), cause)
	case s.applier() == "":
		return cause + ". A step below changes it."
	case s.isInFile:
		return ""
	case s.file != "":
		return fmt.Sprintf("Warning: %s. Set its %s in %s, or in the patch that overrides that file.", cause, strings.Join(fields, " and "), s.file)
	}
	return fmt.Sprintf("Warning: %s. In the source of %s, which applies it, set its %s.", cause, s.applier(), strings.Join(fields, " and "))
}

// steps has the command for an object that nothing applies.
func (s *setting) steps() []advice.Step {
	if s.applier() != "" {
		return nil
	}
	kind := s.object.GroupVersionKind()
	return []advice.Step{{
		When: fmt.Sprintf("Change %s in management cluster %s:", refOf(s.object), s.cluster.Spec.ManagementCluster),
		Tool: advice.MemberKubectl, Verb: "patch", Args: []string{strings.ToLower(kind.Kind) + "s." + kind.Group + "/" + s.object.GetName()},
		Namespace: s.object.GetNamespace(), Flags: []string{"--type=merge", "--patch", s.patch},
	}}
}
