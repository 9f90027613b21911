// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy/text"
)

// headline is the one statement with which the overview starts.
type headline struct {
	// State gives it its color and its symbol.
	State status.State
	// Detail may contain an RFC 3339 time, like a message.
	Title, Detail string
}

// headlineOf picks the most urgent fact about a fleet, whose clusters are counted by state.
func headlineOf(r *show.Report, counts map[status.State]int) headline {
	total := 0
	for _, n := range counts {
		total += n
	}
	actions := requiredText(len(r.Required)) + "."
	switch {
	case r.Hub.Problem() != "":
		return headline{status.StateUnknown, "The hub is not running", "The state of the clusters is unknown, and no upgrade starts."}
	case len(r.Broken) > 0:
		return brokenHeadline(r)
	case len(r.Blocked) > 0:
		return headline{status.StateBroken, blockedText(r), actions}
	case len(r.Required) > 0:
		return headline{status.StateNeedsAction, requiredText(len(r.Required)), upToDateText(counts, total) + "."}
	case total == 0:
		return headline{status.StateNotManaged, upToDateText(counts, total), actions}
	}
	for _, trouble := range []struct {
		state status.State
		words string
	}{{status.StateUnhealthy, "unhealthy"}, {status.StateUnknown, "in an unknown state"}, {status.StateBehind, "behind, and no upgrade is planned"}} {
		if n := counts[trouble.state]; n > 0 {
			return headline{trouble.state, clustersThat(n, "is", "are") + " " + trouble.words, actions}
		}
	}
	// A Freeze does not change the state of a cluster that is up to date.
	coversAll := func(f status.Freeze) bool { return f.Active && len(f.Policies) == 0 && len(f.Clusters) == total }
	if i := slices.IndexFunc(r.Freezes, coversAll); i >= 0 {
		return frozenHeadline(r.Freezes[i], counts[status.StateUpgrading])
	}
	return calmHeadline(counts, total)
}

func frozenHeadline(f status.Freeze, upgrading int) headline {
	detail := "Until it is thawed"
	if !f.Until.IsZero() {
		detail = "Until " + f.Until.Format(time.RFC3339)
	}
	if f.By != "" {
		detail += ", by " + f.By
	}
	if upgrading > 0 {
		detail += ". " + clustersThat(upgrading, "is", "are") + " still being upgraded"
	}
	return headline{status.StateExempt, "The fleet is frozen", detail + "."}
}

// link leads to the subject of a headline. It is empty if no cluster has its state.
func (h headline) link(r *show.Report, counts map[status.State]int) string {
	switch {
	case h.State == status.StateBroken && len(r.Broken) == 1:
		return clusterLink(r.Broken[0].Namespace, r.Broken[0].Cluster)
	case h.State == status.StateBroken && len(r.Broken) == 0:
		return "/clusters?patch=blocked"
	case h.State == status.StateNeedsAction:
		return "/actions"
	case counts[h.State] == 0:
		return ""
	}
	return link("/clusters", nil, "state", string(h.State))
}

// brokenHeadline names the first broken cluster, with what the hub does about it.
func brokenHeadline(r *show.Report) headline {
	broken := r.Broken[0]
	name := broken.Cluster
	isBroken := func(c show.ClusterState) bool {
		return c.Namespace == broken.Namespace && c.Cluster == broken.Cluster
	}
	if i := slices.IndexFunc(r.Clusters, isBroken); i >= 0 {
		name = r.Clusters[i].ShortName
	}
	title, outlook := name+" is broken", text.Capitalize(broken.Outlook)
	if len(r.Broken) > 1 {
		title = clustersThat(len(r.Broken), "is", "are") + " broken"
		outlook = "For " + name + ", " + broken.Outlook
	}
	detail := "No action is required yet."
	if len(r.Required) > 0 {
		detail = requiredText(len(r.Required)) + "."
	} else if broken.Outlook != "" {
		detail = outlook + "."
	}
	if len(r.Blocked) > 0 {
		detail += " " + blockedText(r) + "."
	}
	return headline{status.StateBroken, title, detail}
}

func blockedText(r *show.Report) string {
	return clustersThat(len(r.Blocked), "runs", "run") + " a blocked release"
}

// calmHeadline describes a fleet that has no trouble, and requires no action.
func calmHeadline(counts map[status.State]int, total int) headline {
	const noAction = "No action is required."
	switch {
	case counts[status.StateUpgrading] > 0:
		return headline{status.StateUpgrading, clustersThat(counts[status.StateUpgrading], "is", "are") + " being upgraded", noAction}
	case counts[status.StateWaiting] > 0:
		return headline{status.StateWaiting, "A release is on its way to " + text.Count(counts[status.StateWaiting], "cluster"), noAction}
	case counts[status.StateNotManaged] == total:
		return headline{status.StateNotManaged, "No cluster is managed yet", "No policy selects a cluster."}
	case counts[status.StateUpToDate] == 0:
		return headline{status.StateExempt, clustersThat(counts[status.StateExempt], "is", "are") + " frozen or deferred", noAction}
	}
	return headline{status.StateUpToDate, upToDateText(counts, total), noAction}
}

func upToDateText(counts map[status.State]int, total int) string {
	switch n := counts[status.StateUpToDate]; {
	case total == 0:
		return "There are no clusters yet"
	case n == 0:
		return "No cluster is up to date"
	case total == 1:
		return "The cluster is up to date"
	case n == total:
		return "All " + number(total) + " clusters are up to date"
	case n == 1:
		return "1 of " + number(total) + " clusters is up to date"
	default:
		return fmt.Sprintf("%s of %s clusters are up to date", number(n), number(total))
	}
}

func requiredText(actions int) string {
	switch actions {
	case 0:
		return "No action is required"
	case 1:
		return "1 action is required"
	}
	return number(actions) + " actions are required"
}

// clustersThat returns a number of clusters with its verb, such as "2 clusters are".
func clustersThat(n int, singular, plural string) string {
	if n == 1 {
		return "1 cluster " + singular
	}
	return number(n) + " clusters " + plural
}
