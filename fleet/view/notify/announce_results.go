// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/labels"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
)

// A team that has read "v1.35.9 is expected on Saturday" must not be left waiting. Each notice therefore gets one further message, which
// says for each cluster whether its upgrade is done, has failed, is deferred or is called off. A webhook gets it as soon as that is known
// for its own clusters.

// doubt is how long an upgrade must stay away from its window until that is reported. It briefly has no date between two rollouts.
const doubt = 5 * time.Minute

// promise is the upgrade of one cluster in a notice.
type promise struct {
	cluster       *fleetv1.WorkloadCluster
	toldAt, opens time.Time
	// doubtedAt is when the upgrade left its window, or zero.
	doubtedAt time.Time
	// settledAt is when its result became known, or zero. The result is empty if the cluster
	// is gone, or if a notice of an earlier window has replaced this one.
	settledAt time.Time
	result    upgradeResult
}

// upgradeResult is the text before and after the names of its clusters.
type upgradeResult struct{ verb, detail string }

// upgradeResults is the message that follows a Notice.
type upgradeResults struct {
	topic

	promises []promise
	at       time.Time
}

// String returns the message about all clusters. It is empty until each has a result.
func (r *upgradeResults) String() string { return r.For(labels.Everything()) }

// Page returns the path in the dashboard that shows the clusters of For.
func (r *upgradeResults) Page(selector labels.Selector) string {
	return pageOf(slices.Concat(slices.Collect(maps.Values(r.due(selector)))...))
}

// due returns the clusters that a selector matches by their result, if the last of them has just got one.
func (r *upgradeResults) due(selector labels.Selector) map[upgradeResult][]*fleetv1.WorkloadCluster {
	clusters, isNew := map[upgradeResult][]*fleetv1.WorkloadCluster{}, false
	for _, p := range r.promises {
		if !selector.Matches(labels.Set(p.cluster.Labels)) {
			continue
		}
		if p.settledAt.IsZero() {
			return nil
		}
		isNew = isNew || p.settledAt.Equal(r.at)
		clusters[p.result] = append(clusters[p.result], p.cluster)
	}
	if delete(clusters, upgradeResult{}); !isNew {
		return nil
	}
	return clusters
}

// For returns the message about the clusters that a selector matches, or an empty one if none is due.
func (r *upgradeResults) For(selector labels.Selector) string {
	var parts []string
	for result, clusters := range r.due(selector) {
		parts = append(parts, result.verb+" in "+namesOf(clusters)+result.detail)
	}
	if len(parts) == 0 {
		return ""
	}
	slices.Sort(parts)
	return fmt.Sprintf("%s, announced for %s, %s", r.release, r.when, strings.Join(parts, ". It "))
}

// promises has the notices whose results are incomplete.
type promises map[topic][]promise

func (all promises) add(n *Announcement, now time.Time) {
	if n.overrules {
		return
	}
	for _, e := range n.entries {
		others := slices.DeleteFunc(all[n.topic], func(p promise) bool { return p.cluster.UID == e.cluster.UID })
		all[n.topic] = append(others, promise{cluster: e.cluster, toldAt: now.Truncate(time.Second), opens: e.upgrade.Opens})
	}
}

// review returns the topics with a new result, and when to call it again. A cluster that returns to its window is announced again.
func (all promises) review(s *hubstate.State, finder *next.Finder, told history, now time.Time) (changed []*upgradeResults, recheck time.Time) {
	clusters := model.ByName(s.WorkloadClusters)
	for t, list := range all {
		for i := range list {
			p := &list[i]
			switch wc := clusters[p.cluster.Name]; {
			case !p.settledAt.IsZero():
				continue
			case wc == nil:
				p.settledAt = now
			default:
				p.review(t, s.HistoryOf(wc), finder.OfRelease(wc, t.release), now)
			}
			if !p.settledAt.IsZero() && p.result.verb != "" {
				delete(told[p.cluster.UID], t)
			} else if p.settledAt.IsZero() && !p.doubtedAt.IsZero() {
				recheck = policy.Earlier(recheck, p.doubtedAt.Add(doubt))
			}
		}
		if slices.ContainsFunc(list, func(p promise) bool { return p.settledAt.Equal(now) }) {
			changed = append(changed, &upgradeResults{t, slices.Clone(list), now})
		}
		if !slices.ContainsFunc(list, func(p promise) bool { return p.settledAt.IsZero() }) {
			delete(all, t)
		}
	}
	slices.SortFunc(changed, func(a, b *upgradeResults) int { return cmp.Compare(a.release+a.when, b.release+b.when) })
	return changed, recheck
}

// review settles a promise if its result is known. u is the upgrade to its release, or nil if none is coming.
func (p *promise) review(t topic, upgrades hubstate.ClusterHistory, u *next.Upgrade, now time.Time) {
	p.result = p.ended(t, upgrades)
	switch {
	case p.result.verb != "":
	case u == nil:
		p.result = upgradeResult{verb: "is called off"}
		p.doubtedAt = cmp.Or(p.doubtedAt, now)
	case u.Started && !u.Opens.Before(p.opens), u.Estimating, u.When() == t.when, p.mayBeKept(u):
		p.doubtedAt = time.Time{}
		return
	case !u.Opens.IsZero() && u.Opens.Before(p.opens):
	default:
		p.result = deferral(u)
		p.doubtedAt = cmp.Or(p.doubtedAt, now)
	}
	if now.Sub(p.doubtedAt) >= doubt {
		p.settledAt = now
	}
}

// mayBeKept reports whether an upgrade has lost its date to a wait, such as an outage, that may still clear before its window closes.
func (p *promise) mayBeKept(u *next.Upgrade) bool {
	return !u.MayOpen.IsZero() && !u.MayOpen.After(p.opens)
}

// ended returns the result of an upgrade to the release that has ended since the notice, or the zero value.
func (p *promise) ended(t topic, upgrades hubstate.ClusterHistory) upgradeResult {
	for _, cu := range slices.Backward(upgrades) {
		if len(cu.Spec.Owners) == 0 || fleetv1.Instant(cu.Status.EndedAt).Before(p.toldAt) || cu.Spec.Owners[0].Version != t.version {
			continue
		}
		if cu.Status.Phase == fleetv1.UpgradeSucceeded {
			return upgradeResult{verb: "is done"}
		}
		if cu.Status.Phase == fleetv1.UpgradeFailed {
			return upgradeResult{"has failed", " (" + policy.Phrase(cu.Status.Reason) + ")"}
		}
	}
	return upgradeResult{}
}

func deferral(u *next.Upgrade) upgradeResult {
	r := upgradeResult{verb: "is deferred"}
	if u.Continues {
		r.verb = "is paused midway"
	}
	if u.When() != "" {
		r.detail = ", and is now expected on " + u.When()
	} else if u.Waits() != "" {
		r.detail = ", and waits for " + u.Waits()
	}
	return r
}
