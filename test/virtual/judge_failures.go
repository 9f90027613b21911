// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"encoding/json"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
)

// failureRecord is the value of failedArtifactsKey.
type failureRecord struct {
	Cluster   string `json:"cluster"`
	Artifacts []struct {
		Name string `json:"name"`
	} `json:"artifacts"`
}

// recordedFailures returns the names of the artifacts in the annotation of a Cluster, or nil if that is invalid or of another one.
func recordedFailures(o *unstructured.Unstructured) (names []string) {
	var r failureRecord
	if json.Unmarshal([]byte(o.GetAnnotations()[failedArtifactsKey]), &r) != nil || r.Cluster != o.GetNamespace()+"/"+o.GetName() {
		return nil
	}
	for _, a := range r.Artifacts {
		names = append(names, a.Name)
	}
	return names
}

// onlyInforms reports whether a write adds only a record or the next upgrade to a Cluster, or the verified version to a node group. That
// needs no claim.
func (w judgedWrite) onlyInforms() bool {
	if w.after.GetKind() != "Cluster" {
		return w.additions() == "sets "+verifiedVersionKey
	}
	return slices.Contains([]string{"sets " + failedArtifactsKey, "sets " + minorUpgradeKey, "sets " + nextUpgradeKey, "sets " + earlierValuesKey}, w.additions())
}

// recordsFalseVersion finds a node group that gets a verified version which its nodes do not run.
func (w judgedWrite) recordsFalseVersion() string {
	if set, _ := w.changedAnnotations(); !slices.Contains(set, verifiedVersionKey) {
		return ""
	}
	verified := w.after.GetAnnotations()[verifiedVersionKey]
	if kubelets := w.is.kubelets(w.is.nodesOf(w.after.GetName())); len(kubelets) > 0 && CompareVersions(kubelets[0], verified) < 0 {
		return "it records " + verified + " as verified, while a node runs " + kubelets[0]
	}
	return ""
}

// recordsFalseVariable finds a Cluster that gets an earlier value which it has never had.
func (j *Judge) recordsFalseVariable(w judgedWrite) string {
	if w.before.GetKind() != "Cluster" {
		return ""
	}
	seen := j.seenValues[w.before.GetUID()].Union(sets.New(earlierValues(w.before)...))
	for at, value := range variablesOf(w.before) {
		seen.Insert(at.String() + "=" + value)
	}
	j.seenValues[w.before.GetUID()] = seen
	for _, entry := range earlierValues(w.after) {
		if !seen.Has(entry) {
			return "it records " + entry + " as an earlier value, which the Cluster never had"
		}
	}
	return ""
}

// recordsFalseFailure finds a record that is unbounded, or that gets an artifact which no upgrade was allowed to install in the cluster.
func (w judgedWrite) recordsFalseFailure() string {
	if set, _ := w.changedAnnotations(); !slices.Contains(set, failedArtifactsKey) {
		return ""
	}
	before, after := recordedFailures(w.before), recordedFailures(w.after)
	if w.after.GetKind() != "Cluster" || len(after) == 0 || len(after) > 8 {
		return "its record of failures is not that of a Cluster with 1 to 8 artifacts"
	}
	h := w.is.env.history
	for _, name := range after {
		got := func(u *seenUpgrade) bool {
			return u.clusterUID == w.after.GetUID() && u.admittedWith != nil && h.installs(u, name)
		}
		isWatched := slices.ContainsFunc(h.upgrades, func(u *seenUpgrade) bool { return u.clusterUID == w.after.GetUID() })
		if isWatched && !slices.Contains(before, name) && !slices.ContainsFunc(h.upgrades, got) {
			return "it records that " + name + " has failed, which the cluster never got"
		}
	}
	return ""
}

// installs reports whether the Rollout of an upgrade has the version and the values of an artifact.
func (h *history) installs(u *seenUpgrade, artifact string) bool {
	target := h.rollouts[u.rollout].Spec.Target
	version, values, _ := strings.Cut(artifact, " with ")
	var pairs []string
	for _, v := range target.Values {
		pairs = append(pairs, v.Name+"="+v.Value)
	}
	lacks := func(pair string) bool { return pair != "" && !slices.Contains(pairs, pair) }
	return !h.isRollback(u) && version == target.Version && !slices.ContainsFunc(strings.Split(values, ", "), lacks)
}
