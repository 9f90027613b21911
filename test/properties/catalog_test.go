// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"context"
	"regexp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// catalogHistory is the test's own record of the catalog. Its maps are by version.
type catalogHistory struct {
	blockedAt, removedAt map[string]time.Time
	// inherited are the policies that took versions or values from a catalog which was deleted with a block.
	inherited map[string][]types.UID
	// deleted are the versions of the catalog while it is missing.
	deleted []fleetv1.ListedVersion
}

func newCatalogHistory() catalogHistory {
	return catalogHistory{blockedAt: map[string]time.Time{}, removedAt: map[string]time.Time{}, inherited: map[string][]types.UID{}}
}

func (h catalogHistory) record(before, after []fleetv1.ListedVersion, now time.Time) {
	for _, l := range before {
		blocks := func(next fleetv1.ListedVersion) bool { return next.Version == l.Version && next.Blocked }
		if h.removedAt[l.Version] = now; !slices.ContainsFunc(after, blocks) {
			delete(h.blockedAt, l.Version)
		}
	}
	for _, l := range after {
		if delete(h.removedAt, l.Version); l.Blocked || l.Accepted {
			delete(h.inherited, l.Version)
		}
		if l.Blocked && h.blockedAt[l.Version].IsZero() {
			h.blockedAt[l.Version] = now
		}
	}
}

func (f *randomFleet) followers() []*fleetv1.RolloutPolicy {
	return slices.DeleteFunc(virtual.List[*fleetv1.RolloutPolicy](f.Env), func(p *fleetv1.RolloutPolicy) bool { return p.Spec.Target.Follow == nil })
}

// catalogForbids returns why a rollout must not install a version; empty if it may.
func (f *randomFleet) catalogForbids(ro knownRollout, version string, seen func(time.Time) bool) string {
	h, policies := f.stops.catalog, virtual.List[*fleetv1.RolloutPolicy](f.Env)
	switch i := slices.IndexFunc(policies, func(p *fleetv1.RolloutPolicy) bool { return p.Name == ro.policy }); {
	case seen(h.blockedAt[version]):
		return "the catalog blocks " + version
	case i < 0, policies[i].Spec.Target.Catalog() == "":
	case slices.Contains(h.inherited[version], policies[i].UID):
		return "a deleted catalog has blocked " + version
	case ro.declared.Follow != nil && policies[i].Spec.Target.Follow != nil && seen(h.removedAt[ro.target.Version]):
		return "the catalog is missing, or no longer has " + ro.target.Version
	}
	return ""
}

// catalogLacks reports whether the catalog has lost the version of a rollout, or never had it
// because the policy began to follow the catalog during the rollout.
func (f *randomFleet) catalogLacks(ro *fleetv1.Rollout) bool {
	follows := slices.ContainsFunc(f.followers(), func(p *fleetv1.RolloutPolicy) bool { return p.Name == ro.Spec.Policy.Name })
	return !f.stops.catalog.removedAt[ro.Spec.Target.Version].IsZero() ||
		follows && len(virtual.List[*fleetv1.VersionCatalog](f.Env)) > 0 && !slices.Contains(f.listed(), ro.Spec.Target.Version)
}

func (f *randomFleet) catalogEvents() []fleetEvent {
	if len(virtual.List[*fleetv1.VersionCatalog](f.Env)) == 0 {
		return []fleetEvent{{"create the catalog again", min(len(f.stops.catalog.deleted), 1) * 20, f.createCatalog}}
	}
	block := func(v string) { f.list(fleetv1.ListedVersion{Version: v, Blocked: true}) }
	return []fleetEvent{
		{"publish a release", 6, f.with(f.versions, func(v string) {
			if !slices.Contains(f.listed(), v) && (f.replace || v != f.Releases["channel=1.33/edge"]) { // which the other channels lack
				f.list(fleetv1.ListedVersion{Version: v})
			}
		})},
		{"block a release", 10, f.with(f.listed, block)},
		{"accept a release", 2, f.with(f.listed, func(v string) { f.list(fleetv1.ListedVersion{Version: v, Accepted: true}) })},
		{"withdraw a release", 6, f.with(f.listed, func(v string) { f.replaceEntry(v) })},
		{"delete the catalog", 10, f.deleteCatalog},
		{"block a release, replace the catalog and resume", 10, f.with(f.listed, func(v string) {
			block(v)
			f.deleteCatalog()
			f.createCatalog()
			pickNamed(f, f.followers(), (*fleetv1.RolloutPolicy).GetName, func(p *fleetv1.RolloutPolicy) { f.command("resume", p.Name) })
		})},
	}
}

// createCatalog creates the catalog unless it exists. A release of an old minor version keeps it from becoming empty.
func (f *randomFleet) createCatalog() {
	if len(virtual.List[*fleetv1.VersionCatalog](f.Env)) > 0 {
		return
	}
	h, versions := &f.stops.catalog, []fleetv1.ListedVersion{{Version: f.release("v1.20.0")}, f.withImages(fleetv1.ListedVersion{Version: f.release("v1.33.9")})}
	if len(h.deleted) > 0 {
		switch oneOf(f, "the new catalog", "initial", "initial", "empty", "restored") {
		case "empty":
			versions = versions[:1]
		case "restored":
			versions = h.deleted
		}
		h.deleted = nil
		f.note("the new catalog has %+v", versions)
	}
	h.record(nil, versions, f.Clock.Now())
	spec := fleetv1.VersionCatalogSpec{Versions: versions}
	if !f.shortest && f.relaxes("keepValuesFor") {
		spec.KeepValuesFor = &metav1.Duration{}
	}
	f.Create(&fleetv1.VersionCatalog{Name: catalogName, Spec: spec})
}

func (f *randomFleet) deleteCatalog() {
	f.Run(noticeTime)
	h, c := &f.stops.catalog, virtual.List[*fleetv1.VersionCatalog](f.Env)[0]
	for v := range h.blockedAt {
		for _, p := range virtual.List[*fleetv1.RolloutPolicy](f.Env) {
			if f.Hub != nil && p.Spec.Target.Catalog() != "" { // a stopped hub may never have seen the block
				h.inherited[v] = append(h.inherited[v], p.UID)
			}
		}
	}
	h.deleted = slices.Clone(c.Spec.Versions)
	h.record(h.deleted, nil, f.Clock.Now())
	f.Delete(c)
}

// listed are the releases that concern the fleet.
func (f *randomFleet) listed() (all []string) {
	for _, l := range virtual.List[*fleetv1.VersionCatalog](f.Env)[0].Spec.Versions[1:] {
		all = append(all, l.Version)
	}
	return all
}

func (f *randomFleet) list(l fleetv1.ListedVersion) { f.replaceEntry(l.Version, f.withImages(l)) }

func (f *randomFleet) replaceEntry(version string, with ...fleetv1.ListedVersion) {
	virtual.Edit(f.Env, catalogName, func(c *fleetv1.VersionCatalog) {
		after := append(slices.DeleteFunc(slices.Clone(c.Spec.Versions), func(l fleetv1.ListedVersion) bool { return l.Version == version }), with...)
		f.stops.catalog.record(c.Spec.Versions, after, f.Clock.Now())
		c.Spec.Versions = after
	})
}

var catalogCommand = regexp.MustCompile(`^kubectl patch versioncatalog ` + catalogName + ` -n ` + virtual.Namespace + ` --type=json -p '(.*)'$`)

// patchCatalog has the effect of a printed command that blocks or accepts a version.
func (f *randomFleet) patchCatalog(text string) {
	c := &fleetv1.VersionCatalog{Namespace: virtual.Namespace, Name: catalogName}
	err := f.Operator().Get(context.Background(), client.ObjectKeyFromObject(c), c)
	before := slices.Clone(c.Spec.Versions)
	if err == nil {
		err = f.Operator().Patch(context.Background(), c, client.RawPatch(types.JSONPatchType, []byte(text)))
	}
	if err != nil {
		f.violates("dead end", "the patch %s of the catalog fails: %v", text, err)
	}
	for _, l := range c.Spec.Versions {
		if !slices.ContainsFunc(before, func(old fleetv1.ListedVersion) bool { return equality.Semantic.DeepEqual(old, l) }) {
			f.stops.catalog.record(before, c.Spec.Versions, f.Clock.Now())
			f.list(l)
		}
	}
}
