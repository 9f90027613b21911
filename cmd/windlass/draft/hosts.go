// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// A host is a cluster that runs Cluster API or the hub. A release that breaks it also stops the repair of all others, so another cluster
// has to soak each release first. The hub ensures that only within one rollout. This file reviews the policies of a first draft, and
// finds a leader for each host that would go first: a policy that the host follows in the second draft.

// written is a policy of the draft.
type written struct {
	draft
	clusters []*fleetv1.WorkloadCluster
	// others are its clusters that are not hosts. testers are the others that it can upgrade now.
	others, testers []*fleetv1.WorkloadCluster
}

// record adds a complete policy to those of its group.
func (d draft) record(objects *model.Snapshot) {
	others := withoutHosts(objects.WorkloadClusters, objects)
	testers := slices.DeleteFunc(slices.Clone(others), func(wc *fleetv1.WorkloadCluster) bool { return !d.canStart(wc) || d.omits(wc, objects) })
	*d.group = append(*d.group, written{d, objects.WorkloadClusters, others, testers})
}

// fitness is how well a policy can try the releases of a host.
type fitness int

const (
	cannotTry fitness = iota
	// triesLater means that its clusters are omitted or refused, until a user changes that.
	triesLater
	// triesWithFailures means that it soaks a release, but verifies none while the hub refuses one of its clusters.
	triesWithFailures
	tries
)

func (p written) fitnessFor(host *fleetv1.WorkloadCluster) fitness {
	getsSameVersion := func(wc *fleetv1.WorkloadCluster) bool {
		return p.Following == nil || maps.Equal(minorOf(wc), minorOf(host))
	}
	switch {
	case !slices.ContainsFunc(p.others, getsSameVersion):
		return cannotTry
	case !slices.ContainsFunc(p.testers, getsSameVersion):
		return triesLater
	case slices.ContainsFunc(p.clusters, func(wc *fleetv1.WorkloadCluster) bool { return p.obstacles.stopped[wc.Path()] }):
		return triesWithFailures
	}
	return tries
}

// protects reports whether a host of the policy goes after another cluster without a leader.
func (p written) protects(host *fleetv1.WorkloadCluster) bool {
	followsStaging := p.Following != nil && p.Following.After != "" && !p.TimesOut()
	return followsStaging || p.fitnessFor(host) >= triesWithFailures
}

// canFollow reports whether another policy installs the same releases, and whether this one can wait for it.
func (p written) canFollow(leader written) bool {
	if p.Following == nil { // It can only be paused as a whole.
		return len(p.others) == 0 && p.fixedVersion() == leader.fixedVersion()
	}
	if p.group == leader.group {
		return true
	}
	// A policy verifies a release together with its node images, and another group has other ones.
	source := sourceOf(p.Provider, p.Following.InPlace)
	return source != "" && source == sourceOf(leader.Provider, leader.Following.InPlace) && len(p.Images.Values) == 0
}

// leaderOf returns the fittest policy that a host can follow. Production is preferred to staging.
func (p written) leaderOf(host *fleetv1.WorkloadCluster, all []written) (name string, best fitness) {
	for _, leader := range slices.Backward(all) {
		if f := leader.fitnessFor(host); f > best && p.canFollow(leader) {
			name, best = leader.Name, f
		}
	}
	return name, best
}

// orderHosts returns the leaders by the name of their WorkloadCluster, and warnings about the hosts that go first or wait for a user.
func orderHosts(all []written, objects *model.Snapshot) (leaders map[string]string, risks findings.List) {
	warn := func(wc *fleetv1.WorkloadCluster, message string) {
		risks = append(risks, findings.Of(findings.DraftGap, wc.Path(), message)...)
	}
	hosts := model.NewHosts(model.ByName(objects.ManagementClusters))
	leaders = map[string]string{}
	for _, p := range all {
		for _, wc := range p.clusters {
			role := hosts.Role(wc)
			if role == "" || p.protects(wc) {
				continue
			}
			leader, f := p.leaderOf(wc, all)
			leaders[wc.Name] = leader
			switch {
			case f == cannotTry:
				warn(wc, "it runs "+role+", and no other cluster can try its releases first. A bad one could stop the upgrades and the "+
					"repair of other clusters: add a test cluster with the same distribution, minor version and node image, and draft again")
			case p.Following == nil:
				warn(wc, "it runs "+role+", so policy "+p.Name+" is paused. Remove paused once policy "+leader+" has succeeded")
			case f < tries:
				warn(wc, "it runs "+role+", so it waits for policy "+leader+", which verifies no release until it can upgrade its clusters")
			}
		}
	}
	return leaders, risks
}

// withHostsLast moves the hosts that have a leader to stages that follow it. The new stages come after all others.
func withHostsLast(stages []stage) []stage {
	var added []stage
	for i, s := range stages {
		parts := groupBy(s.clusters, func(wc *fleetv1.WorkloadCluster) string { return s.leaders[wc.Name] })
		for n, leader := range slices.Sorted(maps.Keys(parts)) {
			part := s
			part.clusters = parts[leader]
			if leader != "" {
				part.Following = new(*s.Following)
				part.Following.After = leader
				part.Following.MinAge = "24h"
				part.Following.Stage = "They run Cluster API or the hub, and so go last."
				part.Following.Last = true
				part.Following.untried = nil
			}
			if n == 0 {
				stages[i] = part
				continue
			}
			part.Name += "-last"
			if n > 1 {
				part.Name += strconv.Itoa(n)
			}
			part.Selection = clusterSelection{ByName: true}
			stages[i].except = append(stages[i].except, part.clusters...)
			added = append(added, part)
		}
	}
	return append(stages, added...)
}

// Except returns the YAML of the hosts that the policy leaves to another one; empty if there are none.
func (d draft) Except() string {
	if len(d.except) == 0 || d.Selection.ByName {
		return ""
	}
	return byName(d.except...)
}

// pausedFor returns the leader of a policy with a fixed version, which cannot follow it. It is empty if there is none.
func (d draft) pausedFor(clusters []*fleetv1.WorkloadCluster) (leader string) {
	for _, wc := range clusters {
		leader = cmp.Or(leader, d.leaders[wc.Name])
	}
	return leader
}
