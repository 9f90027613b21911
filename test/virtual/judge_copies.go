// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// writeTemplate makes a write by Windlass to a machine template, and judges it.
func (j *Judge) writeTemplate(k key, late bool, write func() error) error {
	before := j.env.Object(k.server, k.kind, k.name)
	err := write()
	after := j.env.Object(k.server, k.kind, k.name)
	if before == after {
		return err
	}
	c, effect := j.view(cmp.Or(before, after).GetLabels()[copyLabel]), "Windlass deletes "+k.kind+" "+k.name
	if after == nil {
		j.report(effect, invariant(16, c.deletesNeededTemplate(before)))
	} else {
		effect = "Windlass creates " + k.kind + " " + k.name
		j.env.history.copies[after.GetUID()] = true
		j.report(effect, invariant(11, j.duplicates(after)))
	}
	if late {
		return err
	}
	switch holder, claimed := c.claim(); {
	case !claimed || holder.Hub != HubID:
		j.report(effect, invariant(2, "it is not labeled as the copy for a claimed cluster"))
	case c.paused():
		j.report(effect, invariant(16, "the Cluster is paused"))
	case c.owner().IsDeclared():
		j.report(effect, invariant(26, "Git declares its cluster"))
	case !j.isRegistered(k.kind):
		j.report(effect, invariant(21, "that kind is not registered"))
	case after != nil:
		j.report(effect, invariant(21, c.copiesNoGroup(k.name)), invariant(11, c.hasWrongMetadata(after)))
	}
	return err
}

func (j *Judge) isRegistered(kind string) bool {
	mc, found := j.env.objects.get(key{hubServer, "ManagementCluster", Namespace, j.server}).(*fleetv1.ManagementCluster)
	return found && slices.Contains(mc.Spec.CopyTemplates, kind)
}

// duplicates finds an equal copy of the same original for the same cluster.
func (j *Judge) duplicates(created *unstructured.Unstructured) string {
	original, _, _ := strings.Cut(created.GetName(), "-wl-")
	for _, other := range j.env.copies(j.server) {
		related := strings.HasPrefix(other.GetName(), original+"-wl-") && other.GetLabels()[copyLabel] == created.GetLabels()[copyLabel]
		if other != created && related && reflect.DeepEqual(other.Object["spec"], created.Object["spec"]) {
			return "it is a duplicate of " + other.GetName()
		}
	}
	return ""
}

// hasWrongMetadata finds a copy that would outlive its cluster, or that another tool could take for its own.
func (c clusterView) hasWrongMetadata(created *unstructured.Unstructured) string {
	if !slices.ContainsFunc(created.GetOwnerReferences(), func(r metav1.OwnerReference) bool { return r.UID == c.object.GetUID() }) {
		return "the Cluster is not its owner"
	}
	for _, name := range slices.AppendSeq(slices.Sorted(maps.Keys(created.GetLabels())), maps.Keys(created.GetAnnotations())) {
		if !strings.HasPrefix(name, "windlass.dev/") {
			return "it has the label or annotation " + name
		}
	}
	return ""
}

// copiesNoGroup finds a template that the claim's Rollout needs for none of the node groups.
func (c clusterView) copiesNoGroup(name string) string {
	t, found := c.claimedTarget()
	if !found {
		return ""
	}
	var problems []string
	for _, g := range c.groups {
		problem := c.differsFromTarget(g, name, t)
		if problem == "" {
			return ""
		}
		problems = append(problems, problem)
	}
	return strings.Join(problems, "; ")
}

// differsFromTarget compares a template with the one that a node group has. Exactly the fields of the target must have its values.
func (c clusterView) differsFromTarget(g *group, name string, t fleetv1.Target) string {
	own, next, patterns := g.machineTemplate(), c.env.machineTemplate(c.server, name), c.imagePatterns(g, t)
	if next.object == nil || len(patterns) == 0 {
		return fmt.Sprintf("%s is missing, or the Rollout has no image for %s", name, g.object.GetName())
	}
	before, after := leaves("spec", own.object.Object["spec"]), leaves("spec", next.object.Object["spec"])
	all := maps.Clone(before)
	maps.Copy(all, after)
	for _, field := range slices.Sorted(maps.Keys(all)) {
		correct := before[field] == after[field]
		if pattern, named := patterns[strings.TrimPrefix(field, "spec.template.spec.")]; named {
			correct = reflect.TypeOf(before[field]) == reflect.TypeOf(after[field]) && fits(pattern, fmt.Sprint(after[field]), t)
		}
		if !correct {
			return fmt.Sprintf("%s of %s goes from %#v to %#v, which is not what its Rollout has", field, g.object.GetName(), before[field], after[field])
		}
	}
	return ""
}

// switchesTemplate finds a node group that gets only one of the version and the images of its Rollout, or other settings with them.
func (w judgedWrite) switchesTemplate() string {
	t, _ := w.was.claimedTarget()
	i := slices.IndexFunc(w.was.groups, func(g *group) bool { return g.object == w.before })
	if i < 0 || len(w.was.imagePatterns(w.was.groups[i], t)) == 0 {
		return ""
	}
	before, after := w.was.groups[i], w.is.groups[i]
	switch {
	case before.version() == after.version() && before.template() == after.template():
		return ""
	case CompareVersions(after.version(), t.Version) < 0 && w.rollback(false) == nil: // In a rollback, each node group has its own version.
		return "it changes the template without the version"
	case before.template() != after.template():
		w.is.env.history.replacedFor[before.template()] = t
	}
	return w.was.differsFromTarget(before, after.template(), t)
}

// deletesNeededTemplate finds the deletion of anything but a copy that is neither used nor the previous template of a node group.
func (c clusterView) deletesNeededTemplate(deleted *unstructured.Unstructured) string {
	e, name := c.env, deleted.GetName()
	if !e.history.copies[deleted.GetUID()] {
		return "Windlass has not created it"
	}
	if t, found := c.claimedTarget(); found && reflect.DeepEqual(t, e.history.replacedFor[name]) {
		return "it is the previous template of a node group"
	}
	isFromIt := func(m *unstructured.Unstructured) bool { return e.nodes[m.GetName()].template == name }
	for _, cluster := range e.Objects(c.server, "Cluster") {
		for _, g := range e.view(c.server, cluster.GetName()).groups {
			hasWorkers := !g.isControlPlane() && slices.ContainsFunc(g.machines, isFromIt)
			if g.template() == name || hasWorkers {
				return g.object.GetName() + " uses it"
			}
		}
	}
	return ""
}
