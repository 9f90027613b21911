// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"fmt"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// PossibleRollbacks warns if a policy is about to change only the node image of clusters, although it has never installed their
// version. Images have no order, so the hub cannot tell a newer image from that of a catalog which was restored from a backup.
// A value that was published after the policy was created is none of those.
func PossibleRollbacks(s *hubstate.State, series model.Series) (warnings []string) {
	p := series.Policy
	if len(p.Spec.Target.ClusterAPI.ValueNames()) == 0 || p.HasPatchPolicies() {
		return nil
	}
	for _, v := range firstVersions(series, s.Steps(p)) {
		if isPublishedSince(series.Catalog, v, p.CreationTimestamp.Time) {
			continue
		}
		if clusters := withOtherImage(s, series, v); len(clusters) > 0 {
			warnings = append(warnings, fmt.Sprintf("policy %s is going to replace the node image of %s, which it has not installed, with the values "+
				"of %s in VersionCatalog %s. If the hub was restored from a backup, that may be a rollback: add the images that were published since to "+
				"the catalog, and cancel a rollout that has the old ones", s.Qualify(p.Namespace, p.Name), policy.JoinNames(clusters), v, p.Spec.Target.Catalog()))
		}
	}
	return warnings
}

// firstReadDelay is how long the hub may take to read a new catalog.
const firstReadDelay = 5 * time.Second

// isPublishedSince reports whether an edit of a catalog has given a version a value after some time. Values that the catalog was created
// with may be those of a backup.
func isPublishedSince(c *fleetv1.VersionCatalog, v string, since time.Time) bool {
	if c == nil || c.Generation <= 1 {
		return false
	}
	isNew := func(value fleetv1.SeenValue) bool {
		return !value.Since.Time.Before(since) && value.Since.After(c.CreationTimestamp.Add(firstReadDelay))
	}
	return slices.ContainsFunc(c.Status.Versions, func(seen fleetv1.SeenVersion) bool {
		return seen.Version == v && slices.ContainsFunc(seen.Values, isNew)
	})
}

// firstVersions returns the versions of a policy's current or next rollouts, unless it has started a cluster with them before. It
// omits a release that has failed, is suspended or blocked, or was cancelled, since that is not about to replace anything.
func firstVersions(s model.Series, steps []fleetv1.PolicyStep) []string {
	all := []string{s.Policy.Spec.Target.Version}
	for _, step := range steps {
		if lacksValues(s, step.Next) {
			continue
		}
		if ro := model.ByName(s.OwnRollouts)[step.Rollout]; ro != nil && !hasLostRelease(ro) {
			all = append(all, step.Version)
		}
		if !hubstate.StopsRelease(step.Reason) {
			all = append(all, step.Next)
		}
	}
	slices.Sort(all)
	return slices.DeleteFunc(slices.Compact(all), func(v string) bool {
		return v == "" || slices.ContainsFunc(s.OwnRollouts, func(ro *fleetv1.Rollout) bool { return ro.Spec.Target.Version == v && ro.Status.StartedAt != nil })
	})
}

func hasLostRelease(ro *fleetv1.Rollout) bool {
	isStopped := ro.Status.Waiting != nil && hubstate.StopsRelease(ro.Status.Waiting.Reason)
	return isStopped || ro.Status.Phase == fleetv1.RolloutCancelled
}

func lacksValues(s model.Series, v string) bool {
	if v == "" {
		return false
	}
	names, _ := s.MissingValues(v)
	return len(names) > 0
}

// withOtherImage returns the clusters whose control plane has a version, but not the values that the policy is going to install with it.
func withOtherImage(s *hubstate.State, series model.Series, v string) (paths []string) {
	target := series.Target(v)
	for _, ro := range series.OwnRollouts {
		if ro.Spec.Target.Version == v && !outcome.Ended(ro.Status.Phase) { // It keeps the values that it was created with.
			target = ro.Spec.Target
		}
	}
	for _, wc := range series.Selected() {
		cp := wc.Status.ControlPlane
		if len(target.Values) > 0 && cp != nil && version.Same(cp.Version, v) && !model.HasImages(target, wc, s.RepositoryOf(wc) != nil) {
			paths = append(paths, wc.Path())
		}
	}
	slices.Sort(paths)
	return paths
}
