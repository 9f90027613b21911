// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy/text"
)

// headline is the one statement with which the overview starts.
type headline struct {
	// State gives it its color and its symbol.
	State status.State
	// Title and Detail may contain an RFC 3339 time, like a message. Link leads to its subject, if it has one.
	Title, Detail, Link string
}

// stateTitles are the headlines of a fleet that has no harm and requires no action. The first state that a cluster has counts.
var stateTitles = []struct {
	state status.State
	words string
	// isTrouble means that it comes before a Freeze of the whole fleet.
	isTrouble bool
}{
	{status.StateUnhealthy, "unhealthy", true},
	{status.StateUnknown, "in an unknown state", true},
	{status.StateBehind, "behind, and no upgrade is planned", true},
	{status.StateUpgrading, "being upgraded", false},
	{status.StateWaiting, "waiting for a release", false},
	{status.StateUpToDate, "up to date", false},
	{status.StateExempt, "frozen or deferred", false},
	{status.StateNotManaged, "without a policy", false},
}

// headlineOf picks the most urgent fact about a fleet. Harm and Freezes have the sentences of windlass status.
func headlineOf(r *show.Report) headline {
	actions := "No action is required"
	if len(r.Required) > 0 {
		actions = are(len(r.Required), text.Count(len(r.Required), "action")) + " required"
	} else if len(r.Broken) > 0 {
		actions += " yet"
	}
	all := r.Headline(func(t time.Time) string { return t.Format(time.RFC3339) })
	if r.NeedsActionSummary() {
		all = append(all, actions+".")
	}
	sentences := strings.Join(all, " ")
	harm, detail, _ := strings.Cut(sentences, ". ")

	switch {
	case r.Hub.Problem() != "":
		return headline{status.StateUnknown, "The hub is not running", "The state of the clusters is unknown, and no upgrade starts.", ""}
	case len(r.Broken) == 1:
		return headline{status.StateBroken, harm, detail, clusterLink(r.Broken[0].Namespace, r.Broken[0].Cluster)}
	case len(r.Broken) > 1:
		return headline{status.StateBroken, harm, detail, "/clusters?health=broken"}
	case len(r.Blocked) > 0:
		return headline{status.StateBroken, harm, detail, "/clusters?patch=blocked"}
	case len(r.Required) > 0:
		return headline{status.StateNeedsAction, actions, clustersIn(r, status.StateUpToDate) + " up to date.", "/actions"}
	}
	return calmHeadline(r, actions, sentences)
}

// calmHeadline is the headline of a fleet that has no harm and requires no action. sentences describe its Freezes.
func calmHeadline(r *show.Report, actions, sentences string) headline {
	// A Freeze does not change the state of a cluster that is up to date.
	isFrozen := slices.ContainsFunc(r.Freezes, func(f status.Freeze) bool {
		return f.Active && len(f.Policies) == 0 && len(f.Clusters) == len(r.Clusters)
	})
	for _, t := range stateTitles {
		switch {
		case r.States[t.state] == 0:
		case t.isTrouble, !isFrozen:
			return headline{t.state, clustersIn(r, t.state) + " " + t.words, actions + ".", link("/clusters", nil, "state", string(t.state))}
		case t.state == status.StateUpgrading:
			return headline{status.StateExempt, "The fleet is frozen", sentences + " " + clustersIn(r, t.state) + " still being upgraded.", ""}
		default:
			return headline{status.StateExempt, "The fleet is frozen", sentences, ""}
		}
	}
	return headline{status.StateNotManaged, "There are no clusters yet", actions + ".", ""}
}

// clustersIn counts the clusters in a state for the start of a sentence, such as "2 of 9 clusters are".
func clustersIn(r *show.Report, state status.State) string {
	n, total := r.States[state], len(r.Clusters)
	switch {
	case total <= 1:
		return are(n, text.Count(n, "cluster"))
	case n == total:
		return "All " + number(total) + " clusters are"
	}
	return are(n, number(n)+" of "+number(total)+" clusters")
}

// are adds the verb to a subject that counts n things.
func are(n int, subject string) string {
	if n == 1 {
		return subject + " is"
	}
	return subject + " are"
}
