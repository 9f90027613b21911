// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// endOfLifeNotice is how long before the end of life of a minor version action is required.
const endOfLifeNotice = 30 * 24 * time.Hour

// minorVersion is 34 for v1.34.
type minorVersion int

// minorOf returns zero for a string that is not a version.
func minorOf(v string) (minor minorVersion) {
	_, _ = fmt.Sscanf(strings.TrimPrefix(v, "v"), "1.%d", &minor)
	return minor
}

func (m minorVersion) String() string { return fmt.Sprintf("v1.%d", int(m)) }

// expiringCluster runs a minor version near or past its end of life, which its patch policy is not going to leave.
type expiringCluster struct {
	*fleetv1.WorkloadCluster
	// patchPolicy is the subject of that policy.
	patchPolicy subject
	minor       minorVersion
	end         time.Time
	// supported is the next minor version that requires no action.
	supported minorVersion
	// upgrade is the policy that selects it for a minor upgrade, or nil.
	upgrade *minorPolicy
}

// expiringClusters returns the clusters near their end of life in all following policies, sorted by policy.
func (a advisor) expiringClusters() (all []expiringCluster) {
	for _, p := range a.Policies {
		s := a.subjectOf(p)
		catalog := s.Catalog(s.namespace, s.follow().Catalog)
		if catalog == nil || len(catalog.Spec.Minors)+len(catalog.Status.Minors) == 0 || p.HasPatchPolicies() {
			continue
		}
		upgrades := a.minorPolicies(p.Namespace)
		for _, wc := range s.Series(p).Selected() {
			c := expiringCluster{WorkloadCluster: wc, patchPolicy: s, minor: minorOf(model.OldestKubelet(wc))}
			c.end = model.EndOfSupport(catalog, wc, c.minor.String())
			if !s.isNear(c.end) || wc.Status.Unsupported != "" || s.leaves(c.minor) {
				continue
			}
			c.supported = c.minor + 1
			for s.isNear(model.EndOfSupport(catalog, wc, c.supported.String())) {
				c.supported++
			}
			c.upgrade = c.upgradeAmong(upgrades)
			all = append(all, c)
		}
	}
	slices.SortStableFunc(all, func(a, b expiringCluster) int { return cmp.Compare(a.patchPolicy.name, b.patchPolicy.name) })
	return all
}

// upgradeAmong prefers a policy that is going to upgrade the cluster. A fleet that is two minor versions behind first finishes one upgrade.
func (c expiringCluster) upgradeAmong(all []*minorPolicy) (found *minorPolicy) {
	for _, m := range all {
		// While a patch policy is missing, it selects nothing.
		wouldSelect := slices.Contains(m.object.Spec.PatchedBy, c.patchPolicy.name) && len(m.missingPolicies(m.object)) > 0
		switch {
		case m.selected()[c.Name] == nil && !wouldSelect:
		case m.to == c.minor+1 && m.takes(c.WorkloadCluster):
			return m
		case m.to == c.minor+1, m.to == c.minor && m.isRunning() && found == nil:
			found = m
		}
	}
	return found
}

func (c expiringCluster) isUnderWay() bool {
	if c.upgrade == nil {
		return false
	}
	return c.upgrade.to == c.minor || c.upgrade.takes(c.WorkloadCluster)
}

func (c expiringCluster) support() string {
	if c.patchPolicy.now.After(c.end) {
		return fmt.Sprintf("%s has been unsupported since %s", c.minor, text.Date(c.end))
	}
	return fmt.Sprintf("support for %s ends on %s", c.minor, text.Date(c.end))
}

// EndOfLifeUnderWay describes the clusters near their end of life that require no action, because their minor upgrade is under way.
func EndOfLifeUnderWay(s *hubstate.State, now time.Time) map[*fleetv1.WorkloadCluster]string {
	all := map[*fleetv1.WorkloadCluster]string{}
	for _, c := range (advisor{s, now}).expiringClusters() {
		if !c.isUnderWay() {
			continue
		}
		by := "policy " + c.upgrade.label()
		if c.upgrade.isRunning() {
			by = "rollout " + c.upgrade.rollout + " of " + by
		}
		all[c.WorkloadCluster] = c.support() + "; " + by + " upgrades it"
		if c.upgrade.to == c.minor {
			all[c.WorkloadCluster] = c.support() + "; after " + by + ", another minor upgrade is due"
		}
	}
	return all
}

// endsOfLife returns one item for the patch policies of a catalog, since one draft upgrades them all, and one for each policy that climbs.
func (a advisor) endsOfLife(listed []Item) (items []Item) {
	groups := map[string][]expiringCluster{}
	for _, c := range a.expiringClusters() {
		isListed := c.upgrade != nil && slices.ContainsFunc(listed, func(item Item) bool { return item.Affects(c.upgrade.object) })
		if isListed || c.isUnderWay() || a.isInMinorUpgrade(c.Namespace, c.Path()) {
			continue
		}
		key := c.Namespace + "/patches/" + c.patchPolicy.catalogName()
		if climbs(c.patchPolicy.ownPolicy()) {
			key = c.Namespace + "/climbs/" + c.patchPolicy.name
		}
		groups[key] = append(groups[key], c)
	}
	for _, key := range slices.Sorted(maps.Keys(groups)) {
		items = append(items, endOfLifeItem(groups[key]))
	}
	return items
}

func endOfLifeItem(clusters []expiringCluster) Item {
	var policies, paths []string
	bySupport := map[string][]string{}
	for _, c := range clusters {
		policies = union(policies, c.patchPolicy.name)
		paths = append(paths, c.Path())
		bySupport[c.support()] = append(bySupport[c.support()], c.Path())
	}
	s := clusters[0].patchPolicy
	s.expiring = clusters
	who := "policy " + s.label() + " keeps "
	if len(policies) > 1 {
		who = "policies " + s.Qualify(s.namespace, policy.JoinNames(policies)) + " keep "
	}
	item := s.item(endOfLife, who+text.Count(len(union(paths)), "cluster")+" near or past the end of life")
	item.OtherPolicies = append(item.OtherPolicies, policies[1:]...)
	for _, support := range slices.Sorted(maps.Keys(bySupport)) {
		item.Causes = append(item.Causes, Cause{Why: action(endOfLife, support+": "+policy.JoinNames(union(bySupport[support])), nil)})
	}
	return item
}

func (a advisor) isNear(end time.Time) bool {
	return !end.IsZero() && end.Sub(a.now) <= endOfLifeNotice
}

// leaves reports whether the policy is going to upgrade the clusters of a minor version to the next one.
func (s subject) leaves(minor minorVersion) bool {
	next := s.Series(s.ownPolicy()).Target((minor + 1).String() + ".0")
	return next.MinorUpgrade == fleetv1.MinorUpgradeAllow && s.hasRelease(minor+1)
}

func (s subject) hasRelease(minor minorVersion) bool {
	return model.ReleasesOf(s.Catalog(s.namespace, s.catalogName())).HasMinor(int(minor))
}

// leaveMinorVersions returns the steps, in their order, that take the expiring clusters to their next minor version.
func leaveMinorVersions(s subject) (steps []Step) {
	if climbs(s.ownPolicy()) {
		return climbFurther(s)
	}
	stopped := map[minorVersion]*minorPolicy{}
	for _, c := range s.expiring {
		stopped[c.minor+1] = cmp.Or(stopped[c.minor+1], c.upgrade)
	}
	for _, next := range slices.Sorted(maps.Keys(stopped)) {
		steps = append(steps, addFirstRelease(s, next)...)
		switch m := stopped[next]; {
		case m == nil:
			steps = append(steps, startMinorUpgrade(s, next)...)
		case m.rollout != "" || s.hasRelease(next):
			steps = append(steps, m.continuation()...)
		}
	}
	return steps
}

// startMinorUpgrade advises no draft beside a running upgrade, since both would select its remaining clusters.
func startMinorUpgrade(s subject, to minorVersion) []Step {
	for _, m := range s.minorPolicies(s.namespace) {
		isActive := m.isRunning() || m.hasNextRelease()
		if m.to == to && isActive && len(m.remaining()) > 0 {
			when := fmt.Sprintf("Policy %s upgrades other clusters to %s. To include these, change its spec.clusters", m.name, to)
			return kubectl(when, "edit", []string{"rolloutpolicy", m.name})
		}
	}
	return []Step{draftMinorUpgrade(s, to, "Draft the minor upgrade to "+to.String()+", review it, and apply it")}
}

func addFirstRelease(s subject, minor minorVersion) []Step {
	step := addToCatalog("Add a release of "+minor.String(), s.catalogName(), minor.String()+".…", s.ownPolicy().Spec.Target.ClusterAPI.ValueNames()...)
	return stepsIf(!s.hasRelease(minor), step)
}

// climbFurther takes the clusters of a policy that climbs all the way to a supported minor version, after those of its earlier stages.
func climbFurther(s subject) (steps []Step) {
	var needed []minorVersion
	for _, c := range s.expiring {
		for next := c.minor + 1; next <= c.supported; next++ {
			needed = append(needed, next)
		}
	}
	slices.Sort(needed)
	needed = slices.Compact(needed)
	for _, minor := range needed {
		steps = append(steps, addFirstRelease(s, minor)...)
	}
	upTo := slices.Max(needed)
	for _, p := range s.stages() {
		follow := p.Spec.Target.Follow
		stopsEarlier := minorOf(follow.UpTo) < upTo || follow.MaxMinorsBehind != nil
		if climbs(p) && stopsEarlier { // Any other stage has an item of its own.
			steps = append(steps, raiseUpTo(p, upTo)...)
		}
	}
	return steps
}

// stages returns the following policies that the subject's policy waits for, and then that policy.
func (s subject) stages() (stages []*fleetv1.RolloutPolicy) {
	p := s.ownPolicy()
	for p != nil && p.Spec.Target.Follow != nil && !slices.Contains(stages, p) {
		stages = slices.Insert(stages, 0, p)
		p = s.Policy(s.namespace, p.Spec.Target.Follow.After)
	}
	return stages
}

func raiseUpTo(p *fleetv1.RolloutPolicy, upTo minorVersion) []Step {
	object := []string{"rolloutpolicy", p.Name}
	if channel := p.Spec.Target.Channel; channel != nil && !strings.Contains(*channel, "${") {
		return kubectl("Put ${minor} into the channel, and set follow.upTo: "+upTo.String(), "edit", object)
	}
	if p.Spec.Target.Follow.MaxMinorsBehind != nil {
		return kubectl("Lower follow.maxMinorsBehind until it and follow.upTo allow "+upTo.String(), "edit", object)
	}
	patch := fmt.Sprintf(`{"spec":{"target":{"follow":{"upTo":%q}}}}`, upTo)
	return kubectl(fmt.Sprintf("Let %s upgrade its clusters to %s, which cannot be undone", p.Name, upTo), "patch", object, "--type=merge", "-p", patch)
}
