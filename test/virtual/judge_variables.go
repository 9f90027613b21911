// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// fill replaces each reference to a value by the first entry that matches the labels of the Cluster.
func (c clusterView) fill(pattern string, t fleetv1.Target) string {
	own := labels.Merge(c.object.GetLabels(), labels.Set{"fleet.windlass.dev/management-cluster": c.server})
	for _, v := range t.Values {
		if selector, err := metav1.LabelSelectorAsSelector(v.Clusters); v.Clusters == nil || err == nil && selector.Matches(own) {
			pattern = strings.ReplaceAll(pattern, "${values."+v.Name+"}", v.Value)
		}
	}
	return pattern
}

func hasVariables(t fleetv1.Target) bool {
	return t.ClusterAPI != nil && len(t.ClusterAPI.Variables) > 0
}

// patternFor returns the entry of a target for a variable, still with its references to values; empty if there is none.
func patternFor(t fleetv1.Target, at variableAt) (pattern string) {
	if !hasVariables(t) {
		return ""
	}
	for _, v := range t.ClusterAPI.Variables {
		if strings.TrimSuffix(v.Name+"."+v.Path, ".") == at.field && (v.Pool == at.pool || v.Pool == "" && pattern == "") {
			pattern = v.Value
		}
	}
	return expand(pattern, cmp.Or(at.pool, "default"), t)
}

// expand fills in a pool and the version of a target.
func expand(pattern, pool string, t fleetv1.Target) string {
	version := strings.ReplaceAll(t.Version, "+", "-")
	minor := strings.TrimPrefix(t.Version[:max(strings.LastIndex(strings.Split(t.Version, "+")[0], "."), 0)], "v")
	return strings.NewReplacer("${pool}", pool, "${version}", version, "${version.number}", strings.TrimPrefix(version, "v"), "${minor}", minor).Replace(pattern)
}

// wantedImage returns the node image that a target gives a node group; empty if it names none.
func (c clusterView) wantedImage(g *group, t fleetv1.Target) string {
	class, name := c.fill(t.ClusterAPI.ClusterClass, t), g.object.GetName()
	field := text(c.object, "spec", "imageVariable")
	if class != "" {
		field = c.env.imageVariable(c.server, class)
	}
	switch hasClass := specVersion(c.object) != ""; {
	case g.isHosted():
		return ""
	case c.isChart(), c.owner().IsDeclared() && class == "" && !hasVariables(t):
		return c.markedImage(t)
	case hasClass && field != "":
		return c.fill(patternFor(t, effectiveVariable(c.object, topologyName(c.name, name), field)), t)
	case hasClass:
		return class
	case g.isMachinePool():
		return ""
	}
	return c.imageWithoutClass(g, t)
}

func (c clusterView) imageWithoutClass(g *group, t fleetv1.Target) string {
	if hasImages(t) {
		return c.fill(c.imagePattern(g, t), t)
	}
	template := t.ClusterAPI.Templates.Workers
	if g.isControlPlane() {
		template = t.ClusterAPI.Templates.ControlPlane
	}
	template = expand(strings.ReplaceAll(template, "${cluster}", c.name), g.object.GetName(), t)
	return c.env.imageOf(c.server, c.fill(template, t))
}

// oldVariables describes the variables and overrides that differ from a target.
func (c clusterView) oldVariables(t fleetv1.Target) (problems []string) {
	if hasVariables(t) && !hasImages(t) && specVersion(c.object) == "" && t.ClusterAPI.Templates == (fleetv1.MachineTemplates{}) && !c.isChart() {
		return []string{"it has no ClusterClass, and keeps its image"}
	}
	for at, value := range variablesOf(c.object) {
		if want := c.fill(patternFor(t, at), t); want != "" && want != value {
			problems = append(problems, fmt.Sprintf("variable %s is %q instead of %q", at, value, want))
		}
	}
	slices.Sort(problems)
	return problems
}

// variableObstacle returns why the variables of a target cannot be applied; empty if they can.
func (c clusterView) variableObstacle(t fleetv1.Target) string {
	if specVersion(c.object) == "" {
		return strings.Join(c.oldVariables(t), "")
	}
	all := variablesOf(c.object)
	for at, value := range all {
		general := variableAt{"", at.field}
		switch want := c.fill(patternFor(t, at), t); {
		case want == "":
		case !slices.Contains(c.env.members[c.server].Variables, at.field):
			return "a variable is not registered"
		case c.env.imageVariable(c.server, text(c.object, "spec", "topology", "classRef", "name")) == "":
			return "its class ignores variables"
		case value != want && c.reachesMachinePool(at):
			return "the image of a MachinePool cannot be verified"
		case value != want && value != all[general] && patternFor(t, at) == patternFor(t, general):
			return "an override would lose its difference"
		}
	}
	return ""
}

func (c clusterView) reachesMachinePool(at variableAt) bool {
	return slices.ContainsFunc(c.groups, func(g *group) bool {
		return g.isMachinePool() && effectiveVariable(c.object, topologyName(c.name, g.object.GetName()), at.field) == at
	})
}

// lagsBehindTopology reports whether the version or the image variable of the Cluster has yet to reach a node group or a node.
func (c clusterView) lagsBehindTopology() bool {
	all, field := variablesOf(c.object), text(c.object, "spec", "imageVariable")
	return slices.ContainsFunc(c.groups, func(g *group) bool {
		image := all[effectiveVariable(c.object, topologyName(c.name, g.object.GetName()), field)]
		if g.excluded() {
			return false
		}
		return g.version() != specVersion(c.object) || slices.ContainsFunc(g.machines, g.outdated) ||
			!g.isHosted() && image != c.env.imageOf(c.server, g.template())
	})
}

// claimedTarget returns the target of the Rollout that has the claim, and false if there is none.
func (c clusterView) claimedTarget() (fleetv1.Target, bool) {
	if ro := c.claimedRollout(); ro != nil {
		return ro.Spec.Target, true
	}
	return fleetv1.Target{}, false
}

func (c clusterView) claimedRollout() *fleetv1.Rollout {
	holder, _ := c.claim()
	_, name, _ := strings.Cut(holder.Rollout, "/")
	ro, _ := c.env.objects.get(key{hubServer, "Rollout", Namespace, name}).(*fleetv1.Rollout)
	return ro
}

// writesUnknownValue finds a change of a variable that is not registered, or to a value that the Rollout does not have.
func (w judgedWrite) writesUnknownValue() string {
	after := variablesOf(w.after)
	for _, at := range changedVariables(variablesOf(w.before), after) {
		mc, _ := w.is.env.objects.get(key{hubServer, "ManagementCluster", Namespace, w.is.server}).(*fleetv1.ManagementCluster)
		if mc == nil || !slices.Contains(mc.Spec.Variables, at.field) {
			return fmt.Sprintf("it changes variable %s, which is not registered", at)
		}
		if t, found := w.was.claimedTarget(); found && !fits(patternFor(t, at), after[at], t) {
			return fmt.Sprintf("it sets variable %s to %q, which its Rollout does not have", at, after[at])
		}
	}
	return ""
}

// fits reports whether the values of a target can fill a pattern so. Any entry of a name is accepted, since labels may have changed
// after the plan.
func fits(pattern, filled string, t fleetv1.Target) bool {
	pattern = regexp.QuoteMeta(pattern)
	for _, v := range t.Values {
		reference := regexp.QuoteMeta("${values." + v.Name + "}")
		pattern = strings.ReplaceAll(pattern, reference, "("+regexp.QuoteMeta(v.Value)+"|"+reference+")")
	}
	return regexp.MustCompile("^" + pattern + "$").MatchString(filled)
}

// writtenVariable is a variable that an upgrade has written.
type writtenVariable struct {
	holder string
	at     variableAt
}

// rewritesVariable finds an upgrade that writes a variable again after another client has changed it.
func (j *Judge) rewritesVariable(w judgedWrite) (problem string) {
	for _, at := range changedVariables(variablesOf(w.before), variablesOf(w.after)) {
		holder, _ := w.was.claim()
		k := writtenVariable{holder.String(), at}
		if last, found := j.variables[k]; found && !j.retriedSince(last) {
			problem = fmt.Sprintf("another client has changed variable %s, and it is written again without a retry", at)
		}
		j.variables[k] = j.env.Clock.Now()
	}
	return problem
}

// startedGroup is the image with which an upgrade has made Cluster API replace the machines of a node group.
type startedGroup struct{ holder, image string }

// replacing reports whether Cluster API is replacing the machines of a node group with the image that the claim's upgrade gave it.
func (j *Judge) replacing(c clusterView, groupName string) bool {
	holder, _ := c.claim()
	wanted, moves := c.goals()[groupName]
	return moves && j.started[groupName] == startedGroup{holder.String(), c.env.imageOf(c.server, wanted.template)}
}

// breaksOrder finds a pool that a rollout with variables, images or Git starts before the control plane has finished, or beside another pool.
func (j *Judge) breaksOrder(w judgedWrite) string {
	c := w.is
	if t, _ := w.was.claimedTarget(); !hasVariables(t) && !hasImages(t) && !c.owner().IsDeclared() {
		return ""
	}
	holder, _ := w.was.claim()
	before, started := w.was.goals(), c.goals()
	maps.DeleteFunc(started, func(name string, g goal) bool { return before[name] == g })
	for name, g := range started {
		j.started[name] = startedGroup{holder.String(), c.env.imageOf(c.server, g.template)}
	}
	for _, g := range c.groups {
		name := g.object.GetName()
		if _, starts := started[name]; !starts || g.isControlPlane() {
			continue
		}
		if i := slices.IndexFunc(c.groups, func(other *group) bool { return g.waitsFor(other) && j.replacing(c, other.object.GetName()) }); i >= 0 {
			return fmt.Sprintf("it starts %s before %s has finished", name, c.groups[i].object.GetName())
		}
	}
	return ""
}

// waitsFor reports whether a pool must not be replaced beside another group. A degraded pool is released early, so that it is repaired.
func (g *group) waitsFor(other *group) bool {
	return other.isControlPlane() || other != g && !g.degraded() && !other.degraded()
}

func (g *group) degraded() bool {
	ready, _ := where(g.machines, func(m *unstructured.Unstructured) bool { return g.ready(m) && !deleting(m) })
	return len(ready) < g.replicas()
}
