// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func (c clusterView) registration() fleetv1.ManagementClusterSpec {
	if mc, found := c.env.objects.get(key{hubServer, "ManagementCluster", Namespace, c.server}).(*fleetv1.ManagementCluster); found {
		return mc.Spec
	}
	return fleetv1.ManagementClusterSpec{}
}

// RevisionOf returns the revision among the values of a target that the store has built for an architecture; empty if there is none.
func (e *Env) RevisionOf(target fleetv1.Target, architecture string) string {
	for _, v := range target.Values {
		if r := e.snaps.revision(v.Value); r.architecture == architecture {
			return r.number
		}
	}
	return ""
}

// refreshBreaksSnap finds a refresh that k8sd's hook or snapd cannot take.
func (c clusterView) refreshBreaksSnap(node, target string) string {
	n, state := c.env.nodes[node], c.env.NodeState(node)
	if !n.hasSnap() {
		return ""
	}
	r, k8sd := c.env.snaps.resolve(target, n.Architecture), k8sdModel{c.env, n.cluster}
	failsHook := r.number != state.Revision && k8sd.usesUpgrades(node) && k8sd.cannotOpen(r)
	switch claimed, _ := c.claimedTarget(); {
	case failsHook && c.registration().CompleteK8sdUpgrades:
		return "its hook fails, because the finished Upgrade " + r.upgradeName() + " exists"
	case !strings.HasPrefix(target, "revision="):
	case r.number == state.Revision && n.reported.number == state.Revision:
		return "it already runs that revision"
	case claimed.Revision != nil: // The user has chosen it.
	case r.number == "":
		return "that is not a revision for " + n.Architecture
	case MinorsAhead(r.version, state.Kubelet) != 0:
		return "it leaves the minor version of " + state.Kubelet + ", and still tracks " + n.Tracks
	}
	return ""
}

// whyUnverified returns what one of some nodes lacks of the claimed target. A channel may have installed something later.
func (c clusterView) whyUnverified(nodes []string) string {
	target, claimed := c.claimedTarget()
	if !claimed {
		return "no rollout has claimed the cluster"
	}
	for _, node := range nodes {
		state := c.env.NodeState(node)
		switch revision := c.env.RevisionOf(target, c.env.nodes[node].Architecture); {
		case state.Kubelet == "":
			return node + " has no Node"
		case state.Refreshing:
			return node + " is refreshing"
		case CompareVersions(state.Kubelet, target.Version) < 0:
			return node + " runs " + state.Kubelet
		case state.Revision < revision:
			return node + " runs revision " + state.Revision
		}
	}
	return ""
}

func (c clusterView) joined(nodes []string) []string {
	return slices.DeleteFunc(nodes, func(node string) bool { return c.env.NodeState(node).Kubelet == "" })
}

// changesMachineTemplate finds a change of a template's annotations other than the registered one.
func (w judgedWrite) changesMachineTemplate() string {
	before, after := templateAnnotations(w.before), templateAnnotations(w.after)
	if maps.Equal(before, after) {
		return ""
	}
	delete(before, ReleaseAnnotation)
	delete(after, ReleaseAnnotation)
	switch {
	case !maps.Equal(before, after), w.after.GetKind() != "MachineDeployment":
		return "it changes more of a machine template than the release of workers"
	case !w.was.registration().SetWorkerRelease:
		return "it changes the release of new workers, which the registration does not allow"
	case specVersion(w.was.object) != "", w.was.owner().IsDeclared():
		return "it changes a machine template that a ClusterClass or Git owns"
	}
	return ""
}

// setsUnverifiedRelease finds a release for new workers that the existing nodes do not run.
func (w judgedWrite) setsUnverifiedRelease() string {
	c, release := w.is, templateAnnotations(w.after)[ReleaseAnnotation]
	if release == "" || release == templateAnnotations(w.before)[ReleaseAnnotation] {
		return ""
	}
	if problem := c.whyUnverified(c.joined(append(c.nodesOf(c.name+"-cp"), c.nodesOf(w.after.GetName())...))); problem != "" {
		return "it sets " + release + " for new workers, although " + problem
	}
	version := c.env.Releases[release]
	if g := c.group(w.after.GetName()); g.snap() != nil {
		version = c.env.snaps.resolve(release, g.architecture()).version
	}
	if target, _ := c.claimedTarget(); version == "" || MinorsAhead(version, target.Version) != 0 {
		return fmt.Sprintf("it sets %s for new workers, which installs %s", release, cmp.Or(version, "nothing"))
	}
	return ""
}

// judgedUpgradeWrite makes a write by Windlass to an Upgrade of k8sd, and shows it to the judge.
func (e *Env) judgedUpgradeWrite(k key, write func() error) error {
	server, cluster, _ := strings.Cut(k.server, "/")
	before, _ := e.objects.get(k).(*unstructured.Unstructured)
	err := write()
	after, _ := e.objects.get(k).(*unstructured.Unstructured)
	if j := e.members[server].judge; j != nil && j.env == e && before != after {
		j.report("Windlass writes Upgrade "+k.name+" of "+cluster, invariant(16, j.view(cluster).misusesUpgrade(before, after)))
	}
	return err
}

func (c clusterView) misusesUpgrade(before, after *unstructured.Unstructured) string {
	switch _, claimed := c.claim(); {
	case !c.registration().CompleteK8sdUpgrades:
		return "the registration does not allow it"
	case !claimed:
		return "no rollout has claimed the cluster"
	case before == nil:
		return "it creates it"
	case after != nil:
		return c.miscountsNodes(parseK8sdUpgrade(before), parseK8sdUpgrade(after))
	case parseK8sdUpgrade(before).IsOpen():
		return "it deletes it while it is open, so the features are not upgraded"
	}
	return ""
}

func (c clusterView) miscountsNodes(before, after K8sdUpgrade) string {
	without := func(all, others []string) []string {
		return slices.DeleteFunc(slices.Clone(all), func(node string) bool { return slices.Contains(others, node) })
	}
	switch {
	case before.Phase != nodePhase:
		return "it changes it in phase " + before.Phase
	case after.Phase != before.Phase, after.Strategy != before.Strategy, len(without(before.UpgradedNodes, after.UpgradedNodes)) > 0:
		return "it does more than add nodes"
	}
	if problem := c.whyUnverified(append(without(after.UpgradedNodes, before.UpgradedNodes), c.joined(c.nodes())...)); problem != "" {
		return "it adds nodes, although " + problem
	}
	return ""
}
