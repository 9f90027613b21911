// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/version"
)

// chooseTarget chooses a fixed target, derives the policy's name from it, and picks an eligible cluster as the canary.
func (d *draft) chooseTarget(objects *model.Snapshot, provider capi.Provider, current version.Version, labels []valueCount, now time.Time) error {
	inPlace, targets := slices.ContainsFunc(objects.WorkloadClusters, model.SupportsInPlace), []string{current.Minor(0), current.Minor(1)}
	switch {
	case d.Target != "":
		targets = []string{d.Target}
	case !inPlace:
		first := current.Minor(1) + ".0" + provider.Build.First
		known := newestPatch(objects, first, now)
		targets, d.Guessed = []string{cmp.Or(known, first)}, known == ""
	}
	var rejected error
	for _, target := range targets {
		d.setTarget(provider, target, inPlace)
		d.Minor = version.LaterMinor(target, current.String())
		planned, err := d.plan(objects, now)
		if len(planned) > 0 {
			err = d.findObstacles(objects, now)
			d.Canaries = d.canary(planned, objects, labels)
			return err
		}
		rejected = cmp.Or(rejected, err)
	}
	if scope := managedScope[provider.Name]; scope != "" && provider.ChoosesPatch && rejected != nil {
		return fmt.Errorf("%s: %w", scope, rejected)
	}
	return rejected
}

// setTarget leaves the draft without canaries, since the eligible clusters are not known yet.
func (d *draft) setTarget(provider capi.Provider, target string, inPlace bool) {
	v, _ := version.Parse(target) // The caller has validated it.
	minor := strings.TrimPrefix(v.Minor(0), "v")
	d.Name = cmp.Or(d.prefix, "k8s-") + strings.ReplaceAll(minor, ".", "-")
	d.Canaries = noCanaries
	d.Channel = minor + "-classic/stable"
	if !inPlace {
		d.Version, d.Provider = target, provider
	}
}

// fixedVersion returns the version of a fixed target, or the minor version of its channel.
func (d draft) fixedVersion() string {
	minor, _, _ := strings.Cut(d.Channel, "-")
	return cmp.Or(d.Version, d.Target, "v"+minor)
}

// newestPatch returns the newest release that a catalog offers or a cluster runs, of the minor version and distribution of another
// one; empty if there is none.
func newestPatch(objects *model.Snapshot, like string, now time.Time) (newest string) {
	usable := map[string]bool{}
	for _, wc := range objects.WorkloadClusters {
		if cp := wc.Status.ControlPlane; cp != nil && len(cp.ByKubelet) > 0 && version.Same(cp.ByKubelet[0].Name, cp.Version) {
			usable[cp.Version] = true
		}
	}
	for _, c := range objects.Catalogs {
		for _, seen := range model.WithListed(c, nil, now) {
			previous, known := usable[seen.Version]
			usable[seen.Version] = (previous || !known) && !seen.Withdrawn && !c.Blocks(seen.Version)
		}
	}
	for _, v := range slices.SortedFunc(maps.Keys(usable), version.CompareReleases) {
		if usable[v] && version.Fits(v, like) && version.SameDistribution(v, like) {
			newest = v
		}
	}
	return newest
}
