// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"maps"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// channelMoves returns the effect on a new step of the releases that are still to be published.
func (s *Series) channelMoves(step *seriesStep) (moves []simulate.ChannelMove) {
	h := step.Hub
	if h.Catalog == nil || h.Rollout.Spec.Target.Channel == nil {
		return nil
	}
	h.Catalog = h.Catalog.DeepCopy()
	h.Catalogs = model.With(h.Catalogs, h.Catalog)
	for _, e := range chronological(s.in.Events) {
		if e.Kind != simulate.ReleasePublished || e.At.Before(s.now) {
			continue
		}
		applyToCatalog(h.Catalog, e)
		move := simulate.ChannelMove{At: e.At, Moved: map[string]string{}}
		for _, c := range model.Fleet(h).Clusters {
			move.Moved[c.ID] = c.ChannelMoved
		}
		moves = append(moves, move)
	}
	return moves
}

// catalogsAt returns copies of the catalogs, with their listed versions in the status.
func catalogsAt(objects *model.Snapshot, at time.Time) (all []*fleetv1.VersionCatalog) {
	for _, c := range objects.Catalogs {
		c = c.DeepCopy()
		c.Status.Versions, c.Status.Source = model.WithListed(c, nil, at), c.Spec.Source
		if c.Status.ReadAt != nil { // a forecast assumes that the source keeps its releases
			c.Status.ReadAt, c.Status.Conditions = nil, nil
		}
		all = append(all, c)
	}
	return all
}

func applyToCatalog(c *fleetv1.VersionCatalog, e simulate.Event) {
	switch {
	case e.Name != "" && e.Name != c.Name:
	case e.Kind == simulate.ReleasePublished:
		publishValues(c, e)
		c.Status.Versions = model.WithListed(c, []string{e.Version}, e.At)
	case e.Kind == simulate.ReleaseBlocked:
		c.Spec.Versions = append(c.Spec.Versions, fleetv1.ListedVersion{Version: e.Version, Blocked: true})
	}
}

// publishValues gives a release the values of an event, for all clusters. It keeps the values of other names.
func publishValues(c *fleetv1.VersionCatalog, e simulate.Event) {
	if e.Values == nil {
		return
	}
	values := slices.DeleteFunc(slices.Clone(c.ValuesOf(e.Version)), func(v fleetv1.ReleaseValue) bool { return (*e.Values)[v.Name] != "" })
	for _, name := range slices.Sorted(maps.Keys(*e.Values)) {
		values = append(values, fleetv1.ReleaseValue{Name: name, Value: (*e.Values)[name]})
	}
	if i := slices.IndexFunc(c.Spec.Versions, func(v fleetv1.ListedVersion) bool { return v.Version == e.Version }); i >= 0 {
		c.Spec.Versions[i].Values = values
	} else {
		c.Spec.Versions = append(c.Spec.Versions, fleetv1.ListedVersion{Version: e.Version, Values: values})
	}
}
