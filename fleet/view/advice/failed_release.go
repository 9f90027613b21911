// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/text"
)

// The hub never tries a failed release again by itself, although the fault may have had another cause. Unless another release is published,
// the fleet would stay unpatched without a word.

// correctionPatience is how long a pipeline may take to replace a failed release.
const correctionPatience = 24 * time.Hour

// stoppedRelease has the items for a release that the hub does not install again by itself.
type stoppedRelease struct{ subject }

// failedItems returns the item of a policy whose clusters lack only a release that has failed in one of them, unless a listed item
// is about that policy or that cluster. A rollback that has not healed its cluster leaves the release in doubt, so that needs no patience.
func (s stoppedRelease) failedItems(listed []Item) []Item {
	p := s.ownPolicy()
	overdue := policy.Filter(failedIncidents(p), func(x release.Incident) bool {
		if wc := s.Cluster(p.Namespace, x.Cluster); wc != nil && isListed(wc, listed) {
			return false
		}
		return x.Result == release.NotHealed || s.observedFor(x.Since) >= correctionPatience
	})
	if len(overdue) == 0 || slices.ContainsFunc(listed, s.isStoppedBy) {
		return nil
	}
	for _, l := range s.Series(p).Lags(s.now) {
		i := slices.IndexFunc(overdue, func(x release.Incident) bool { return x.Artifact == l.Wants })
		if i < 0 || isStopped(p, l) {
			continue
		}
		x := overdue[i]
		s.version, s.rollout = policy.ParseArtifact(x.Artifact).Version, stepOf(p, l).Rollout
		publish := addToCatalog("if the node image is at fault, publish a corrected one", s.catalogName(), s.version, p.Spec.Target.ClusterAPI.ValueNames()...)
		steps := s.tryAgain(s.offer(nil, fixed(stepsIf(len(publish.Flags) > 0, publish)...)))
		what := fmt.Sprintf("policy %s installs no release, because %s has failed", s.label(), x.Artifact)
		return []Item{s.itemWith(steps, patchOverdue, what, Cause{x.Cluster, action(patchOverdue, "it had this fault with the release: "+x.Message, &metav1.Time{Time: x.Since})})}
	}
	return nil
}

// tryAgain appends the steps that install the release of the subject's rollout again. A restart requires that the rollout has ended.
func (s stoppedRelease) tryAgain(steps []Step) []Step {
	const when = "if the fault had another cause, "
	if ro := s.Rollout(s.namespace, s.rollout); ro == nil || ro.Status.EndedAt != nil {
		return s.offer(steps, act(when+"try the release again", "restart"))
	}
	restart := Step{When: "Then try the release again:", Verb: "restart", Args: []string{s.rollout}, Namespace: s.namespace}
	return append(s.offer(steps, act(when+"end the rollout", "cancel")), restart)
}

// ownersImageItems returns the item of the clusters that have kept an image of their owners for too long, if there are any.
func (s stoppedRelease) ownersImageItems(lags []model.ClusterLag) []Item {
	if len(lags) == 0 {
		return nil
	}
	var all []Cause
	for _, l := range lags {
		all = append(all, Cause{l.Cluster.Path(), action(patchOverdue, "its owner has replaced "+l.Wants+" with another image", &metav1.Time{Time: l.Since})})
	}
	s.version = policy.ParseArtifact(lags[0].Wants).Version
	s.rollout = stepOf(s.ownPolicy(), lags[0]).Rollout
	publish := addToCatalog("if all clusters should get that image, publish it", s.catalogName(), s.version, s.ownPolicy().Spec.Target.ClusterAPI.ValueNames()...)
	steps := s.offer(nil, fixed(stepsIf(len(publish.Flags) > 0, publish)...), act("replace it with the image of the release", "restart"))
	what := fmt.Sprintf("policy %s has left %s with another image than that of the release", s.label(), text.Count(len(lags), "cluster"))
	return []Item{s.itemWith(steps, patchOverdue, what, all...)}
}
