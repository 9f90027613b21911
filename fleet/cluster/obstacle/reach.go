// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package obstacle

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/version"
)

// Cluster API defers only versions. Any other change of spec.topology, and a commit to a cluster without a ClusterClass, can reach
// all node groups that are not paused at once. The hub holds the included MachineDeployments. These facts find the other pools.

// Edit is a line that a commit changes.
type Edit struct {
	// Kind and Name identify the manifest with the line. They are empty if the line may affect any object.
	Kind, Name string
	// UsesValues means that it gets a value of the release.
	UsesValues bool
}

// reach is how a write affects a pool.
type reach uint8

const (
	notReached reach = iota
	// withVersion means that it gets all changes together with a new version of spec.topology, which a deferral holds.
	withVersion
	// atOnce means that only a pause holds it.
	atOnce
)

// unheldPools applies a function to those pools, if one write is due that gives all node groups the target.
func unheldPools(find func(subject, fleetv1.UnheldPool) match) fact {
	return func(s subject) (all []match) {
		together := s.Declared || s.Cluster.ClusterClass != ""
		if !together || s.group == nil || len(s.Edits) == 0 && !s.awaitsWrite() {
			return nil
		}
		for _, pool := range s.Cluster.UnheldPools {
			if m := find(s, pool); m.text != "" {
				all = append(all, m)
			}
		}
		return all
	}
}

func (s subject) reachOf(pool fleetv1.UnheldPool) reach {
	switch {
	case s.Cluster.ClusterClass == "":
		if s.commitAvoids(pool) {
			return notReached
		}
		return atOnce
	case pool.Entry == "":
		return notReached
	case !version.SpecFits(pool.Version, s.group.Version), !version.SpecFits(pool.Version, s.Target):
		return withVersion
	case s.changesClass(), len(s.ClusterAPI.MarkedValues()) > 0, s.changedVariable(pool) != "":
		return atOnce
	}
	return notReached
}

// commitAvoids reports whether each edit is in the manifest of an included node group, or of a machine template that the pool does not
// share. The hub cannot know what a chart renders from its values.
func (s subject) commitAvoids(pool fleetv1.UnheldPool) bool {
	included := append([]fleetv1.OwnerStatus{*s.group}, s.Cluster.Pools...)
	mayReach := func(e Edit) bool {
		return !slices.ContainsFunc(included, func(g fleetv1.OwnerStatus) bool {
			if strings.HasSuffix(e.Kind, "MachineTemplate") {
				return e.Name == g.MachineTemplate && e.Name != pool.MachineTemplate
			}
			return e.Kind == g.Kind && e.Name == g.Name
		})
	}
	return len(s.Edits) > 0 && !s.isFromHelm() && !slices.ContainsFunc(s.Edits, mayReach)
}

// changedVariable returns a field that the target changes in a variable or an override that applies to a pool; empty if there is none.
func (s subject) changedVariable(pool fleetv1.UnheldPool) string {
	changes, _ := s.ClusterAPI.VariableChanges(s.Cluster.Variables) // The plan and the hub report the error.
	for _, c := range changes {
		isOverride := func(v fleetv1.ClusterVariable) bool { return v.Pool == pool.Entry && v.Field() == c.Field() }
		isInherited := c.Pool == "" && !slices.ContainsFunc(s.Cluster.Variables, isOverride)
		if pool.Entry != "" && (isInherited || c.Pool == pool.Entry) {
			return c.Field()
		}
	}
	return ""
}

// reachedMachinePool finds a MachinePool that would start together with the control plane, or get a node image that none can verify.
func reachedMachinePool(s subject, pool fleetv1.UnheldPool) match {
	const unverifiable = "can be neither held nor verified"
	id := pool.Kind + "/" + pool.Name
	mayUseValues := len(s.Edits) == 0 || slices.ContainsFunc(s.Edits, func(e Edit) bool { return e.UsesValues })
	switch variable := s.changedVariable(pool); {
	case pool.Excluded:
	case s.Cluster.ClusterClass == "":
		return match{
			object: "without a ClusterClass, MachinePool " + pool.Name, text: "cannot be held until the control plane is upgraded",
			fix: "give the cluster a ClusterClass, or upgrade it directly",
		}
	case variable != "":
		return match{
			object: "variable " + variable, text: "would change for " + id + ", whose node image " + unverifiable,
			fix: "give it an override, and keep that value with an entry with pool: " + pool.Entry + " in target.clusterAPI.variables",
		}
	case s.changesClass() && s.reachOf(pool) == atOnce:
		return match{
			object: "ClusterClass " + s.ClusterAPI.ClusterClass,
			text:   "would reach " + id + " at once, because it has that version already, and its node image " + unverifiable,
			fix:    "change the class together with a newer version, or set it in the Cluster yourself",
		}
	case s.Declared && len(s.ClusterAPI.MarkedValues()) > 0 && mayUseValues:
		m := match{
			object: "a new value", text: "might change the node image of MachinePool " + pool.Name + ", which " + unverifiable,
			fix: "use target.clusterAPI.variables instead of values",
		}
		if len(s.Edits) == 0 {
			m.unless = "Git has the values of the release already"
			m.mistake = true
		}
		return m
	}
	return match{}
}

// reachedExcludedPool finds an excluded pool that its owner has not protected. The hub does not hold it, because it could never release it.
func reachedExcludedPool(s subject, pool fleetv1.UnheldPool) match {
	m := match{object: "the change", text: "could replace the machines of " + pool.Kind + "/" + pool.Name + ", which is excluded"}
	switch how := s.reachOf(pool); {
	case !pool.Excluded, how == notReached, how == withVersion && pool.Deferred:
		return match{}
	case how == withVersion:
		m.fix = fmt.Sprintf("add the annotation %s to its entry %s in spec.topology.workers of the Cluster", capi.DeferAnnotation, pool.Entry)
	case pool.Kind == capi.MachinePoolKind:
		m.fix = "keep the change from it, with an override or with a deferral and a newer version. A pause does not stop its provider"
	case pool.Paused:
		return match{}
	default:
		m.fix = fmt.Sprintf("pause it, since a deferral holds only a version. In the management cluster, run kubectl --context=… annotate "+
			"machinedeployment %s -n %s %s=true", pool.Name, path.Base(path.Dir(s.Cluster.Path)), capi.PausedAnnotation)
	}
	if s.Cluster.ClusterClass == "" && len(s.Edits) == 0 && !s.isFromHelm() {
		m.unless = "the commit changes only the manifests of other node groups"
	}
	return m
}
