// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// The files guarantee_*.go are the judge of docs/concepts/guarantees.md. It reads the nodes, Git, check results, the policies and the
// commands of users. Of the hub's own records it reads only which Rollout starts a cluster, and what that claims to have achieved. It
// never reads a reason, a message or a trial, and knows none of the hub's timeouts.
//
// This file derives from a policy what applies to one cluster.

const canaryWave = "canaries"

// subject is what a policy and a release can distinguish about a cluster.
type subject struct {
	server, cluster string
	clusterUID      types.UID
	labels          labels.Set
	hasClass, inGit bool
	// imagePatterns are the entries of target.clusterAPI.images that reach its node groups.
	imagePatterns string
	architectures []string
}

func (c clusterView) subject(t fleetv1.Target) subject {
	s := subject{server: c.server, cluster: c.name, labels: labels.Set{"fleet.windlass.dev/management-cluster": c.server}}
	if c.object == nil {
		return s
	}
	s.clusterUID = c.object.GetUID()
	s.labels = labels.Merge(c.object.GetLabels(), s.labels)
	s.hasClass = specVersion(c.object) != ""
	s.inGit = c.owner().IsDeclared()
	for _, g := range c.groups {
		s.imagePatterns += fmt.Sprint(c.imagePatterns(g, t))
	}
	for _, node := range c.nodes() {
		s.architectures = append(s.architectures, cmp.Or(c.env.nodes[node].Architecture, AMD64))
	}
	return s
}

func (s subject) path() string { return s.server + "/" + ClusterNamespace + "/" + s.cluster }

func matches(selector *metav1.LabelSelector, set labels.Set) bool {
	parsed, err := metav1.LabelSelectorAsSelector(selector)
	return err == nil && parsed.Matches(set)
}

func (h *history) selects(selection fleetv1.ClusterSelection, s subject) bool {
	if except := selection.Except; except != nil {
		excepts := func(selector metav1.LabelSelector) bool { return matches(&selector, s.labels) }
		if slices.Contains(except.Names, s.path()) || slices.ContainsFunc(except.Selectors, excepts) {
			return false
		}
	}
	if selection.ManagementClusterSelector != nil && !matches(selection.ManagementClusterSelector, h.registration(s.server).Labels) {
		return false
	}
	if len(selection.Names) > 0 {
		return slices.Contains(selection.Names, s.path())
	}
	return selection.Selector == nil || matches(selection.Selector, s.labels)
}

// registration returns an empty object for a management cluster that is not registered.
func (h *history) registration(server string) *fleetv1.ManagementCluster {
	if mc, found := h.env.objects.get(key{hubServer, "ManagementCluster", Namespace, server}).(*fleetv1.ManagementCluster); found {
		return mc
	}
	return &fleetv1.ManagementCluster{}
}

// policyNamed returns nil if there is none.
func (h *history) policyNamed(name string) *fleetv1.RolloutPolicy {
	p, _ := h.env.objects.get(key{hubServer, "RolloutPolicy", Namespace, name}).(*fleetv1.RolloutPolicy)
	return p
}

// patchPolicyOf returns the last policy in patchedBy that selects a cluster, or nil.
func (h *history) patchPolicyOf(minor *fleetv1.RolloutPolicySpec, s subject) *fleetv1.RolloutPolicy {
	for _, name := range slices.Backward(minor.PatchedBy) {
		if p := h.policyNamed(name); p != nil && h.selects(p.Spec.Clusters, s) {
			return p
		}
	}
	return nil
}

// waveIn returns the wave that a policy gives the cluster. It is empty if that depends on a percentage, and thus on the plan.
func (s subject) waveIn(p *fleetv1.RolloutPolicySpec) string {
	if slices.Contains(p.Canaries.Names, s.path()) || matches(p.Canaries.Selector, s.labels) {
		return canaryWave
	}
	for _, w := range p.Waves {
		if w.Percent != nil {
			break
		}
		if w.Rest != nil || slices.Contains(w.Names, s.path()) || matches(w.Selector, s.labels) {
			return w.Name
		}
	}
	return ""
}

func waveOf(p *fleetv1.RolloutPolicySpec, name string) fleetv1.Wave {
	if name == canaryWave {
		return fleetv1.Wave{SoakDuration: p.Canaries.SoakDuration, Approval: p.Canaries.Approval}
	}
	if i := slices.IndexFunc(p.Waves, func(w fleetv1.Wave) bool { return w.Name == name }); i >= 0 {
		return p.Waves[i]
	}
	return fleetv1.Wave{}
}

// gatingWaves returns the waves whose checks and approvals apply to an upgrade.
func (u *seenUpgrade) gatingWaves() []string {
	if u.first {
		return []string{u.wave, canaryWave}
	}
	return []string{u.wave}
}

// artifactOf identifies what the cluster installs from a target: its version, with the values that can reach the cluster.
func (s subject) artifactOf(t fleetv1.Target) string {
	values := map[string]string{}
	for _, v := range slices.Backward(t.Values) { // The first match wins.
		applies := v.Clusters == nil || matches(v.Clusters, s.labels)
		if applies && s.usesValue(t.ClusterAPI, v.Name) {
			values[v.Name] = v.Value
		}
	}
	installed, _ := json.Marshal(fleetv1.Target{
		Version: t.Version, Channel: t.Channel, Revision: t.Revision, LocalPath: t.LocalPath, ClusterAPI: t.ClusterAPI, RefreshedAfter: t.RefreshedAfter,
	})
	return fmt.Sprint(string(installed), values)
}

// usesValue reports whether a value of the catalog can reach the cluster. Markers in Git may refer to any.
func (s subject) usesValue(t *fleetv1.ClusterAPITarget, name string) bool {
	if t == nil { // The values are snap revisions.
		return slices.ContainsFunc(s.architectures, func(a string) bool { return strings.HasSuffix(strings.ToLower(name), a) })
	}
	patterns := fmt.Sprint(t.Templates, s.imagePatterns)
	if s.hasClass {
		patterns = fmt.Sprint(t.ClusterClass, t.Variables)
	}
	return s.inGit || strings.Contains(patterns, "${values."+name+"}")
}

// releaseName is how users name a version together with its images or snap revisions.
func releaseName(t fleetv1.Target) string {
	return strings.TrimSuffix(t.Version+"@"+strings.Join(fleetv1.Fingerprints(t.Values), ","), "@")
}

// listing returns the entry of a version in the catalog of a policy, and that catalog. Either may be empty.
func (h *history) listing(p *fleetv1.RolloutPolicySpec, version string) (fleetv1.ListedVersion, *fleetv1.VersionCatalog) {
	c, found := h.env.objects.get(key{hubServer, "VersionCatalog", Namespace, p.Target.Catalog()}).(*fleetv1.VersionCatalog)
	if !found {
		return fleetv1.ListedVersion{}, &fleetv1.VersionCatalog{}
	}
	if i := slices.IndexFunc(c.Spec.Versions, func(v fleetv1.ListedVersion) bool { return v.Version == version }); i >= 0 {
		return c.Spec.Versions[i], c
	}
	return fleetv1.ListedVersion{}, c
}
