// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// A drafted catalog never declares spec.versions, because kubectl apply would replace the list that windlass catalog add maintains.

// fixedPolicy drafts a policy for one version, and a catalog for its node images if it needs one.
func fixedPolicy(objects *model.Snapshot, provider capi.Provider, d *draft, now time.Time) (string, error) {
	d.PausedFor = d.pausedFor(objects.WorkloadClusters)
	text, err := policyFor(objects, provider, d, now)
	exists := slices.ContainsFunc(objects.Catalogs, func(c *fleetv1.VersionCatalog) bool { return c.Name == d.Catalog })
	if err != nil || exists || len(d.Images.Values) == 0 {
		return text, err
	}
	catalog, err := catalogText(&fleetv1.VersionCatalog{Name: d.Catalog, Namespace: d.Namespace})
	return text + catalog, err
}

func catalogText(c *fleetv1.VersionCatalog) (string, error) {
	var b strings.Builder
	err := policyTemplate.ExecuteTemplate(&b, "catalog", c)
	return b.String(), err
}

// imageCatalogs returns the catalogs from which existing policies take the images of machine templates.
func imageCatalogs(objects *model.Snapshot) (all []*fleetv1.VersionCatalog) {
	catalogs := model.ByName(objects.Catalogs)
	for _, p := range objects.Policies {
		if c := catalogs[p.Spec.Target.Catalog()]; c != nil && len(p.Spec.Target.ClusterAPI.ImageList()) > 0 {
			all = append(all, c)
		}
	}
	return all
}

// catalog returns the VersionCatalog with a source, or a new one with a free name. Clusters with other images need other values, and so a catalog
// of their own. A drafted catalog is shared only by distributions with the same end-of-life dates.
func (f *follower) catalog(spec fleetv1.VersionCatalogSpec, provider capi.Provider, d *draft) (c *fleetv1.VersionCatalog, exists bool) {
	if named := model.ByName(f.existing)[d.FromCatalog]; named != nil {
		return named, true
	}
	all := slices.Concat(f.existing, f.drafted)
	fits := func(c *fleetv1.VersionCatalog) bool {
		otherDates := slices.Contains(f.drafted, c) && c.Spec.EndOfLifeURL != spec.EndOfLifeURL
		return c.Spec.Source == spec.Source && !otherDates && !slices.Contains(f.withValues, c)
	}
	forImages := len(d.Images.Images) > 0 || d.OwnImages
	if i := slices.IndexFunc(all, fits); i >= 0 && spec.Source != "" && d.suffix == "" && !forImages {
		return all[i], true
	}
	name := strings.ToLower(cmp.Or(string(spec.Source), provider.Name)) + d.suffix
	if forImages {
		name = "images"
		if len(f.groups) > 1 {
			name += d.suffix
		}
	}
	for slices.ContainsFunc(all, func(c *fleetv1.VersionCatalog) bool { return c.Name == name }) {
		name += "-releases"
	}
	return &fleetv1.VersionCatalog{Name: name, Namespace: d.Namespace, Spec: spec}, false
}

func (r Request) checkCatalog(existing []*fleetv1.VersionCatalog) error {
	switch byName := model.ByName(existing); {
	case r.FromCatalog == "":
	case !r.Follow:
		return errors.New("--catalog requires --follow")
	case byName[r.FromCatalog] == nil:
		return fmt.Errorf("--catalog %q is not a VersionCatalog of namespace %s, which has %s", r.FromCatalog, r.Namespace,
			cmp.Or(strings.Join(slices.Sorted(maps.Keys(byName)), ", "), "none"))
	}
	return nil
}
