// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// releasesFor returns the requested patch, or else those of the minor version that the catalog of a stage does not exclude, the newest
// first. They have the build that a cluster needs.
func (d *drafter) releasesFor(s *minorStage, example *fleetv1.WorkloadCluster) (all []string) {
	catalog := cmp.Or(d.namespace.Series(s.RolloutPolicy).Catalog, &fleetv1.VersionCatalog{})
	releases := model.ReleasesOf(catalog)
	provider := capi.ProviderOf(ptr.Deref(example.Status.ControlPlane, fleetv1.OwnerStatus{}).Kind)
	for _, known := range catalog.Status.Versions {
		v := known.Version
		fits := version.MinorOf(v) == d.Version || strings.HasPrefix(v, d.Version+"+")
		if fits && provider.Version(v) == v && !releases.Excludes(v) {
			all = append(all, v)
		}
	}
	if !d.isFixed() {
		return all
	}
	if blocked := releases.Block(d.Version); blocked != "" {
		d.warn(blocked + ". Choose another release")
	}
	return append(all, d.Version)[:1]
}

// firstRelease returns the version for the commands of the draft. It is empty if all that the draft could start with have failed.
func (d *drafter) firstRelease(f *fleet) string {
	for _, v := range f.releases {
		switch failure := d.failureOf(f, v); {
		case failure == "":
			return v
		case d.isFixed():
			d.warn(failure + ". Choose another release")
			return v
		case f.isInPlace(): // A channel has only its newest release.
			d.warn(failure + ". The minor upgrade waits for the next release of its channel")
			return ""
		default:
			d.warn(failure + ". The minor upgrade does not install it")
		}
	}
	return ""
}

// failureOf returns what a stage has found against a version with its current values, or an empty string.
func (d *drafter) failureOf(f *fleet, v string) string {
	for _, s := range f.stages {
		series := d.namespace.Series(s.RolloutPolicy)
		target := series.Target(v)
		for _, known := range series.Progress(d.Now) {
			if !isArtifactOf(known.Artifact, target) {
				continue
			}
			if objection := series.Objection(known.Artifact, ""); objection != "" {
				return known.Artifact + " " + objection
			}
		}
	}
	return ""
}

func isArtifactOf(artifact string, t fleetv1.Target) bool {
	v, values := release.SplitArtifact(artifact)
	current := pairsOf(t.Values)
	isReplaced := func(pair string) bool { return pair != "" && !slices.Contains(current, pair) }
	return v == t.Version && !slices.ContainsFunc(strings.Split(values, ", "), isReplaced)
}

// pairsOf returns values as NAME=VALUE.
func pairsOf(values []fleetv1.ReleaseValue) (pairs []string) {
	for _, v := range values {
		pairs = append(pairs, v.Name+"="+v.Value)
	}
	return pairs
}
