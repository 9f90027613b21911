// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utilversion "k8s.io/apimachinery/pkg/util/version"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// NotAtTarget returns the differences between a cluster and a target. It reads only the management cluster and the nodes, and uses
// none of the code with which Windlass verifies an upgrade. The version of the target must be complete.
func (e *Env) NotAtTarget(managementCluster, name string, target fleetv1.Target) []string {
	c := e.view(managementCluster, name)
	if c.object == nil {
		return []string{"the cluster does not exist"}
	}
	problems := c.oldVariables(target)
	for _, g := range c.includedGroups() {
		name := g.object.GetName()
		if len(g.machines) != g.replicas() {
			problems = append(problems, lacks(name, "machines", fmt.Sprint(len(g.machines)), fmt.Sprint(g.replicas())))
		}
		if target.ClusterAPI != nil && len(g.machines) > 0 && !reaches(g.version(), target.Version) {
			problems = append(problems, lacks(name, "version", g.version(), target.Version))
		}
		problems = append(problems, c.nodesNotAt(g, target)...)
	}
	return problems
}

func lacks(object, what, got, want string) string {
	return fmt.Sprintf("%s has %s %q instead of %q", object, what, got, want)
}

// reaches reports whether a version is newer than a target, or the same with the same build.
func reaches(version, target string) bool {
	if target == "" || version == target || version == target+"+k0s.0" { // k0s installs that for a version without a suffix.
		return true
	}
	_, err := utilversion.ParseSemantic(version)
	return err == nil && CompareVersions(version, target) > 0
}

// includedGroups omits the node groups that their owner has deleted or excluded.
func (c clusterView) includedGroups() []*group {
	return slices.DeleteFunc(slices.Clone(c.groups), func(g *group) bool { return deleting(g.object) || g.excluded() || g.leftTopologyOf(c.object) })
}

// nodesNotAt returns what the nodes of a group lack of a target. A later version or snap revision will do.
func (c clusterView) nodesNotAt(g *group, target fleetv1.Target) (problems []string) {
	for _, m := range g.machines {
		name := m.GetName()
		node, state := c.env.nodes[name], c.env.NodeState(name)
		if !reaches(state.Kubelet, target.Version) {
			problems = append(problems, lacks(name, "kubelet", state.Kubelet, target.Version))
		}
		switch {
		case target.ClusterAPI != nil:
			if image := c.wantedImage(g, target); image != "" && node.Image != image {
				problems = append(problems, lacks(name, "image", node.Image, image))
			}
		case node.hasSnap():
			if revision := c.env.RevisionOf(target, node.Architecture); state.Revision < revision {
				problems = append(problems, lacks(name, "revision", state.Revision, revision))
			}
		case target.Channel != nil && state.Target != "" && state.Target != "channel="+*target.Channel: // It is empty before the first refresh.
			problems = append(problems, lacks(name, "snap", state.Target, "channel="+*target.Channel))
		}
	}
	return problems
}

// leftTopologyOf reports whether a pool was removed from the topology of a cluster that has one.
func (g *group) leftTopologyOf(cluster *unstructured.Unstructured) bool {
	_, listed := deferrals(cluster)[strings.TrimPrefix(g.object.GetName(), cluster.GetName()+"-")]
	return !listed && !g.isControlPlane() && specVersion(cluster) != ""
}

// VersionRange returns the oldest and the newest version that a cluster runs or requests. In-place upgrades leave the specs behind, so
// only kubelets count for the oldest.
func (e *Env) VersionRange(managementCluster, name string) (oldest, newest string) {
	c := e.view(managementCluster, name)
	all := c.kubelets(c.nodes())
	for _, g := range c.groups {
		all = append(all, cmp.Or(specVersion(c.object), g.version()), g.version())
	}
	return all[0], slices.MaxFunc(all, CompareVersions)
}

// Obstacle returns why a cluster cannot be upgraded to a target as it is; empty if it is healthy and the target is feasible. Holds of
// Windlass are no obstacle.
func (e *Env) Obstacle(managementCluster, name string, target fleetv1.Target) string {
	c := e.view(managementCluster, name)
	if problem := c.versionObstacle(target); problem != "" {
		return problem
	}
	for _, g := range c.groups {
		if problem := cmp.Or(c.obstacleIn(g, target), c.reachObstacle(g, target)); problem != "" {
			return g.object.GetName() + " " + problem
		}
	}
	return cmp.Or(c.variableObstacle(target), c.imageObstacle(target), c.templateObstacle(target), c.gitObstacle())
}

// versionObstacle returns why a release is not meant for a cluster.
func (c clusterView) versionObstacle(target fleetv1.Target) string {
	switch oldest, newest := c.env.VersionRange(c.server, c.name); {
	case CompareVersions(newest, target.Version) > 0:
		return "it has the newer version " + newest
	case MinorsAhead(target.Version, oldest) > 1:
		return "it would skip a minor version from " + oldest
	case target.Channel != nil && CompareVersions(c.env.Releases["channel="+*target.Channel], target.Version) < 0:
		return "the channel has an older version"
	case len(c.groups) > 1 && isRKE2Rebuild(specVersion(c.object), target.Version):
		return "with a ClusterClass, Cluster API never gives its workers that rebuild"
	}
	return ""
}

// templateObstacle finds a pool that was added with a template of its own, which one template for all workers would replace.
func (c clusterView) templateObstacle(t fleetv1.Target) string {
	if t.ClusterAPI == nil || t.ClusterAPI.Templates.Workers == "" || specVersion(c.object) != "" {
		return ""
	}
	pools := slices.DeleteFunc(slices.Clone(c.groups), func(g *group) bool { return g.object.GetKind() != "MachineDeployment" || g.excluded() })
	for _, g := range pools {
		isOlder := func(other *group) bool {
			return other.object.GetCreationTimestamp().Time.Before(g.object.GetCreationTimestamp().Time) && other.template() != g.template()
		}
		if g.template() != c.wantedImage(g, t) && slices.ContainsFunc(pools, isOlder) {
			return g.object.GetName() + " would lose its own template"
		}
	}
	return ""
}

// isRKE2Rebuild reports whether two versions differ only in their build of RKE2.
func isRKE2Rebuild(has, wants string) bool {
	version, build, _ := strings.Cut(has, "+rke2")
	wantedVersion, wantedBuild, _ := strings.Cut(wants, "+rke2")
	return version == wantedVersion && build != wantedBuild
}

func (c clusterView) obstacleIn(g *group, target fleetv1.Target) string {
	images := []string{g.template(), text(c.object, "spec", "topology", "classRef", "name")}
	if target.ClusterAPI != nil {
		images = append(images, c.wantedImage(g, target))
		if specVersion(c.object) != "" {
			images = append(images, c.fill(target.ClusterAPI.ClusterClass, target))
		}
	}
	for _, m := range g.machines {
		images = append(images, c.env.nodes[m.GetName()].Image)
	}
	switch {
	case g.isMachinePool() && target.Channel != nil:
		return "cannot be upgraded in place"
	case slices.ContainsFunc(g.machines, func(m *unstructured.Unstructured) bool { return !g.ready(m) }):
		return "has a node that is not ready"
	case strings.Contains(strings.Join(images, " "), "${values."):
		return "lacks a value"
	case slices.ContainsFunc(images, c.isBadImage):
		return "has or would get a bad image"
	}
	return ""
}

func (c clusterView) isBadImage(name string) bool {
	template, class := c.env.Object(c.server, templateKind.Kind, name), c.env.Object(c.server, classKind.Kind, name)
	return template != nil && (flag(template, "spec", "neverBoots") || text(template, "spec", "kubelet") != "") ||
		class != nil && specVersion(c.object) != "" && flag(class, "spec", "broken")
}

// Leftovers returns what Windlass has written to a management cluster or for checks that still has an effect, each as "<kind> <name>: <what>".
// Annotations that only record the result of a refresh, failed artifacts, why pools have different templates, that nodes have an old
// image, or that a hold awaits a commit, are not included.
func (e *Env) Leftovers(managementCluster string) []string {
	records := []string{
		"windlass.dev/in-place-upgrade-release", "windlass.dev/in-place-upgrade-status", "windlass.dev/provider-request",
		"windlass.dev/template-release", "windlass.dev/installed", failedArtifactsKey, minorUpgradeKey, verifiedVersionKey, earlierValuesKey,
		fleetv1.AllowSingleControlPlaneAnnotation, fleetv1.ExcludeAnnotation, fleetv1.RunsHubAnnotation, fleetv1.RunsManagementClusterAnnotation,
		fleetv1.KubeletSourceAnnotation, fleetv1.ReplaceImageAnnotation, fleetv1.ContactAnnotation, // which only users write
	}
	effects := []string{"cluster.x-k8s.io/paused", "cluster.x-k8s.io/skip-remediation", "v1beta2.k8sd.io/in-place-upgrade-to"}
	all := e.checkLeftovers()
	add := func(kind, name, what string) { all = append(all, kind+" "+name+": "+what) }
	for _, gvk := range Kinds.All() {
		for _, o := range e.Objects(managementCluster, gvk.Kind) {
			for key, value := range o.GetAnnotations() {
				if key == pausedKey && value != byWindlass && o.GetAnnotations()[excludeKey] != "" {
					continue
				}
				record := slices.Contains(records, key) || e.isNeededRecord(managementCluster, o, key)
				if strings.Contains(key, "windlass.dev/") && !record || slices.Contains(effects, key) {
					add(gvk.Kind, o.GetName(), key)
				}
			}
			if flag(o, "spec", "paused") {
				add(gvk.Kind, o.GetName(), "spec.paused")
			}
			if strings.Contains(fmt.Sprint(o.Object["spec"]), "/defer-upgrade:"+byWindlass) {
				add(gvk.Kind, o.GetName(), "defer-upgrade")
			}
		}
	}
	for _, lock := range e.objects[managementCluster]["ConfigMap"] {
		if lock.GetLabels()[kustomizationKind.Group+"/name"] == "" { // Otherwise it has the Helm values of a cluster owner.
			add("ConfigMap", lock.GetName(), "lock")
		}
	}
	slices.Sort(all)
	return all
}

func (e *Env) isNeededRecord(managementCluster string, o *unstructured.Unstructured, key string) bool {
	switch c := e.view(managementCluster, o.GetName()); key {
	case "windlass.dev/previous-template":
		return e.poolsDiffer(managementCluster, o)
	case "windlass.dev/previous-variables":
		return c.lagsBehindTopology() || c.holdsForCommit()
	case pendingCommitKey:
		return c.holdsForCommit()
	}
	return false
}

// poolsDiffer reports whether another MachineDeployment of the same cluster has another machine template.
func (e *Env) poolsDiffer(managementCluster string, pool *unstructured.Unstructured) bool {
	path := []string{"spec", "template", "spec", "infrastructureRef", "name"}
	others := e.objectsOf(key{managementCluster, "Cluster", ClusterNamespace, text(pool, "spec", "clusterName")}, pool.GetKind())
	return slices.ContainsFunc(others, func(o *unstructured.Unstructured) bool { return text(o, path...) != text(pool, path...) })
}
