// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/window"
)

const (
	day = 24 * time.Hour
	// lead is how long before its window an upgrade is announced.
	lead = day
	// recentStart is for how long an upgrade that had no time for a notice still gets one.
	recentStart = 10 * time.Minute
	// maxNames keeps a message within the limits of chats.
	maxNames = 50
)

// topic is what one message is about.
type topic struct {
	policy, release, version, when string
	// overrules means that the owners of its clusters defer them. Such a message has no window, since it is sent at once.
	overrules bool
}

// Announcement is the message about one release and window. A webhook can get it for only some of its clusters.
type Announcement struct {
	topic
	// movedUp means that a cluster was announced for a later window.
	movedUp   bool
	expedited string
	deferral  time.Duration
	entries   []entry
}

// entry is a cluster with its next upgrade, which is nil unless its policy announces it.
type entry struct {
	cluster *fleetv1.WorkloadCluster
	upgrade *next.Upgrade
	// annotate is false if only webhooks may get it.
	annotate bool
}

// String returns the message about all clusters.
func (n *Announcement) String() string { return n.For(labels.Everything()) }

// Page returns the path in the dashboard that shows the clusters of For.
func (n *Announcement) Page(selector labels.Selector) string { return pageOf(n.matching(selector)) }

func (n *Announcement) matching(selector labels.Selector) (all []*fleetv1.WorkloadCluster) {
	for _, e := range n.entries {
		if selector.Matches(labels.Set(e.cluster.Labels)) {
			all = append(all, e.cluster)
		}
	}
	return all
}

// For returns the message about the clusters that a selector matches. It is empty if there are none.
func (n *Announcement) For(selector labels.Selector) string {
	clusters := n.matching(selector)
	if len(clusters) == 0 {
		return ""
	}
	var first time.Time
	var waiting, proposed []*fleetv1.WorkloadCluster
	for _, e := range n.entries {
		if !selector.Matches(labels.Set(e.cluster.Labels)) {
			continue
		}
		first = policy.Earlier(first, cmp.Or(e.upgrade.Expected, e.upgrade.NotBefore)).UTC()
		if !e.upgrade.Started {
			waiting = append(waiting, e.cluster)
		}
		if e.upgrade.Proposal {
			proposed = append(proposed, e.cluster)
		}
	}
	if n.overrules {
		return fmt.Sprintf("%s will get %s from %s on despite a deferral or hold, because deferral.max is %s. To prevent that, ask the operators of the hub for a Freeze",
			namesOf(clusters), n.release, first.Format("Mon 2006-01-02"), text.Setting(n.deferral))
	}
	message := fmt.Sprintf("%s is expected on %s in %s", n.release, n.when, namesOf(clusters)) + proposalText(proposed, len(clusters))
	if n.movedUp {
		message += ". That is earlier than announced"
	}
	if n.expedited != "" {
		message += ". It is expedited " + n.expedited + ", and starts at about " + first.Format("15:04 MST")
	}
	if len(waiting) == 0 {
		return message + ". The upgrade has started, and can no longer be deferred"
	}
	if n.deferral == 0 {
		return message + ". The policy allows no deferral"
	}
	message += ". To defer a cluster"
	if policy.LimitsDeferral(n.deferral) {
		message += " for up to " + text.Setting(n.deferral)
	}
	return message + ", annotate it in its management cluster: " + deferCommand(waiting, first.Add(min(n.deferral, day)))
}

// proposalText returns a message suffix if some of the clusters of a notice start with a pull request.
func proposalText(proposed []*fleetv1.WorkloadCluster, clusters int) string {
	const meaning = "is the day of the pull request: its merge upgrades the control plane at any time, and the workers follow in their maintenance window"
	switch len(proposed) {
	case 0:
		return ""
	case clusters:
		return ". That " + meaning
	}
	return ". For " + namesOf(proposed) + ", that " + meaning
}

// deferCommand has a placeholder only for what differs between the clusters. windlass register names a management cluster after its context.
func deferCommand(clusters []*fleetv1.WorkloadCluster, until time.Time) string {
	parts := strings.Split(clusters[0].Path(), "/")
	for _, wc := range clusters {
		for i, part := range strings.Split(wc.Path(), "/") {
			if part != parts[i] {
				parts[i] = [...]string{"…", "NAMESPACE", "NAME"}[i]
			}
		}
	}
	return fmt.Sprintf("kubectl --context=%s annotate clusters.cluster.x-k8s.io %s -n %s --overwrite %s='%s; REASON'",
		parts[0], parts[2], parts[1], fleetv1.DeferUntilAnnotation, until.Truncate(time.Minute).Format(time.RFC3339))
}

func namesOf(clusters []*fleetv1.WorkloadCluster) string {
	var paths []string
	for _, wc := range clusters {
		paths = append(paths, wc.Path())
	}
	slices.Sort(paths)
	return text.Abbreviate(paths, maxNames)
}

func pageOf(clusters []*fleetv1.WorkloadCluster) string {
	if len(clusters) != 1 {
		return "/clusters"
	}
	return "/cluster/" + clusters[0].Namespace + "/" + clusters[0].Path()
}

// history has the topics that were announced for each cluster, with the start of their window.
type history map[types.UID]map[topic]time.Time

// due returns the notices to send, the history after them, and when the next one is due.
func (h history) due(entries []entry, now time.Time) (notices []*Announcement, after history, recheck time.Time) {
	after = history{}
	byTopic := map[topic]*Announcement{}
	for _, e := range entries {
		told := h.relevant(e, now)
		topics, at := topicsOf(e.upgrade, now)
		recheck = policy.Earlier(recheck, at)
		for _, t := range topics {
			if _, found := told[t]; found {
				continue
			}
			if byTopic[t] == nil {
				byTopic[t] = &Announcement{topic: t, expedited: e.upgrade.Expedited}
				notices = append(notices, byTopic[t])
			}
			n := byTopic[t]
			n.entries = append(n.entries, e)
			for earlier, opens := range told {
				if earlier.release == t.release && opens.After(e.upgrade.Opens) {
					n.movedUp = true
				}
			}
			told[t] = e.upgrade.Opens
		}
		if len(told) > 0 {
			after[e.cluster.UID] = told
		}
	}
	return notices, after, recheck
}

// relevant returns what was announced for a cluster and could be due again.
func (h history) relevant(e entry, now time.Time) map[topic]time.Time {
	told := map[topic]time.Time{}
	for t, opens := range h[e.cluster.UID] {
		keeps := now.Sub(opens) < window.MaxDuration
		if t.overrules {
			keeps = model.OwnerDefers(e.cluster, now)
		}
		if keeps {
			told[t] = opens
		}
	}
	return told
}

// topicsOf returns what can be announced about an upgrade now, and when its window can.
func topicsOf(u *next.Upgrade, now time.Time) (all []topic, later time.Time) {
	if u == nil {
		return nil, later
	}
	if u.OverrulesDeferral {
		all = append(all, topic{policy: u.Policy, release: u.Release, overrules: true})
	}
	switch {
	case u.Expected.IsZero(), u.Started && now.Sub(u.Expected) > recentStart:
	case u.Opens.Sub(now) > lead:
		later = u.Opens.Add(-lead)
	default:
		all = append(all, topic{policy: u.Policy, release: u.Release, version: u.Version, when: u.When()})
	}
	return all, later
}
