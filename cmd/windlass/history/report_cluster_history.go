// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"io"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// ClusterHistory is the output of windlass report --cluster. The page of a cluster in the dashboard shows it too.
type ClusterHistory struct {
	// APIVersion and Kind are constants. The kind is ClusterHistory.
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	Namespace  string `json:"namespace"`
	Cluster    string `json:"cluster"`
	// Upgrades has the latest first. It includes those of running rollouts, and those that never started.
	Upgrades []ClusterEntry `json:"upgrades"`
	// Events are its faults, reverts, holds, pauses and Freezes, and the lag with which it was deleted. The latest is first.
	Events []Event `json:"events,omitempty"`
}

const (
	// notStarted is the result of a cluster that a rollout has never reached.
	notStarted fleetv1.UpgradePhase = "NotStarted"
	// superseded is the result of an upgrade from which a newer rollout has taken over.
	superseded fleetv1.UpgradePhase = "Superseded"
)

// ClusterEntry is one upgrade of a cluster. Its From and Variables are those of its Start, and only without that the planned ones.
type ClusterEntry struct {
	fleetv1.RecordedCluster

	Rollout string `json:"rollout"`
	Version string `json:"version"`
	// Image describes its node image or snap revision, and Repair a rollback or a correction.
	Image  string `json:"image,omitempty"`
	Repair string `json:"repair,omitempty"`
	// Running means that its rollout has not ended.
	Running   bool      `json:"running,omitempty"`
	PlannedAt time.Time `json:"plannedAt"`
	// Approvals have let the cluster start.
	Approvals []fleetv1.RecordedApproval `json:"approvals,omitempty"`
	// Exceptions are the actions on the cluster or on its whole rollout, rejections of its wave, blocks of its release, and any work
	// outside its windows.
	Exceptions []Event `json:"exceptions,omitempty"`
}

// Paths returns the clusters that have a history, deleted ones too.
func Paths(s *hubstate.State, now time.Time) (all []string) {
	for _, c := range builderOfAll(s, now).clusters {
		all = append(all, c.path)
	}
	return slices.Compact(all)
}

// builderOfAll has all clusters, and the whole past.
func builderOfAll(s *hubstate.State, now time.Time) *builder {
	b, _ := newBuilder(s, nil, Options{to: now, now: now, zone: now.Location(), selector: labels.Everything()}) // It fails only for a named policy.
	return b
}

// ClusterHistoryOf returns the history of the last cluster with a path. The state needs the same objects as for Build, and the CheckRuns.
// The result has the time zone of now.
func ClusterHistoryOf(s *hubstate.State, path string, now time.Time) ClusterHistory {
	h := ClusterHistory{APIVersion: show.APIVersion, Kind: "ClusterHistory", Namespace: s.Namespace, Cluster: path, Upgrades: []ClusterEntry{}}
	b, c := builderOfAll(s, now), &cluster{}
	for _, other := range b.clusters {
		if other.path == path && c.object == nil {
			c = other
		}
	}
	for _, u := range slices.Backward(c.upgrades) {
		h.Upgrades = append(h.Upgrades, b.entry(u))
	}
	for _, e := range c.episodes {
		h.Events = append(h.Events, e.event(now))
	}
	if c.lastLag != nil {
		h.Events = append(h.Events, c.lastLag.event(now))
	}
	h.Events = slices.DeleteFunc(b.inOrder(append(h.Events, b.stopsOf(c)...)), func(e Event) bool {
		return c.object != nil && !e.Until.IsZero() && !c.existedAt(e.Until)
	})
	slices.Reverse(h.Events)
	return h
}

func (b *builder) entry(u upgrade) ClusterEntry {
	e := ClusterEntry{
		RecordedCluster: *u.RecordedCluster, Rollout: u.in.Rollout.Name, Version: u.in.Version, Repair: u.in.Repair, Running: u.in.EndedAt == nil,
		Image: u.image(), PlannedAt: u.in.plannedAt().In(b.zone), Approvals: u.approvals(),
	}
	if !e.Running && e.Result == fleetv1.UpgradePending { // The record has its last state, as if it were still waiting.
		e.Result = notStarted
		e.Reason = string(u.in.Phase)
		e.Message = "its rollout has ended before its turn"
	}
	if u.wasSuperseded() {
		e.Result = superseded
		e.Message = "its rollout was superseded before it ended"
	}
	own := *u.in
	own.Actions = slices.DeleteFunc(slices.Clone(own.Actions), func(a fleetv1.RecordedAction) bool {
		namesClusters := slices.Contains([]fleetv1.Verb{fleetv1.VerbRetry, fleetv1.VerbSkip, fleetv1.VerbUpgradeNow}, a.Verb)
		return namesClusters && a.Name != u.Action
	})
	ofItsWave := slices.DeleteFunc(slices.Clone(own.Approvals), func(a fleetv1.RecordedApproval) bool {
		return a.Wave != u.Wave || u.EndedAt.Before(a.At)
	})
	e.Exceptions = append(own.actions(), own.objections(ofItsWave, b.zone)...)
	for _, block := range b.blocks {
		if u.in.hasBlock(block) {
			e.Exceptions = append(e.Exceptions, b.blockEvent(block))
		}
	}
	if u.OutsideWindow != "" {
		e.Exceptions = append(e.Exceptions, u.outsideWindowEvent())
	}
	e.Exceptions = b.inOrder(e.Exceptions)
	return e
}

// image describes the node image or snap revision of an upgrade. It names the previous one only if the start has recorded that.
func (u upgrade) image() string {
	var targets []string
	for _, c := range u.Variables {
		targets = append(targets, c.Label()+" "+c.To)
	}
	changes := term.Line(strings.Join(targets, ", "))
	if u.Start != nil {
		changes = findings.ImageChanges(u.Variables)
	}
	return cmp.Or(changes, findings.ImageLabel(fleetv1.Target{Values: u.in.Values}))
}

// approvals returns those that have counted at the start. One that was deleted before its rollout ended has no reason any more.
func (u upgrade) approvals() (all []fleetv1.RecordedApproval) {
	for _, counted := range cmp.Or(u.Start, &fleetv1.UpgradeStart{}).Approvals {
		a := fleetv1.RecordedApproval{Name: counted.Name, Wave: u.Wave, Decision: fleetv1.DecisionApproved, By: counted.By, At: counted.At, Used: true}
		i := slices.IndexFunc(u.in.Approvals, func(full fleetv1.RecordedApproval) bool { return full.Name == a.Name && full.At.Equal(a.At) })
		if i >= 0 {
			a = u.in.Approvals[i]
		}
		all = append(all, a)
	}
	return all
}

// Notes returns a line for each approval, bypass and exception.
func (e ClusterEntry) Notes() (all []string) {
	for _, a := range e.Approvals {
		all = append(all, strings.TrimSuffix("Approved by "+a.By+" on "+recordedTime(a.At, e.PlannedAt.Location())+": "+a.Reason, ": "))
	}
	if len(e.Bypass) > 0 {
		all = append(all, "Bypassed: "+bypassed(e.Bypass))
	}
	if e.Start == nil && e.StartedAt != nil {
		all = append(all, "An earlier hub has started it, and has not recorded its approvers or what the cluster ran then")
	}
	for _, exception := range e.Exceptions {
		all = append(all, exception.details())
	}
	return all
}

// EventLines returns a line for each event.
func (h ClusterHistory) EventLines() (all []string) {
	for _, e := range h.Events {
		all = append(all, e.dates()+": "+e.details())
	}
	return all
}

// Text prints the history.
func (h ClusterHistory) Text(w io.Writer) error {
	var b strings.Builder
	lines := func(indent string, all ...string) {
		for _, words := range all {
			b.WriteString(term.Wrap(term.DefaultWidth, indent, indent+"  ", term.Line(words)))
		}
	}
	lines("", h.Cluster+" has been in "+text.Count(len(h.Upgrades), "rollout")+" that the hub has a record of.")
	for _, e := range h.Upgrades {
		b.WriteString("\n")
		lines("", e.title()+": "+text.Words(e.Result))
		lines("  ", append(e.facts(), e.Notes()...)...)
	}
	if len(h.Events) > 0 {
		b.WriteString("\nFAULTS AND STOPS\n")
		lines("  ", h.EventLines()...)
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func (e ClusterEntry) title() string {
	keepsVersion := e.Start != nil && slices.Equal(e.From, []string{e.Version})
	switch {
	case e.Repair != "":
		return e.Repair
	case keepsVersion && len(e.Variables) > 0:
		return e.Version + " with a new image"
	case keepsVersion:
		return e.Version + " with a new snap revision"
	case e.Start == nil:
		return "To " + e.Version
	}
	return strings.Join(e.From, ", ") + " to " + e.Version
}

func (e ClusterEntry) facts() []string {
	place := "Rollout " + e.Rollout
	if e.Running {
		place += " (still running)"
	}
	all := []string{strings.TrimSuffix(place+", wave "+e.Wave, ", wave "), "Planned " + text.Time(e.PlannedAt)}
	if e.StartedAt != nil {
		all[1] = "Started " + recordedTime(e.StartedAt, e.PlannedAt.Location())
	}
	if e.EndedAt != nil {
		all[1] += ", ended " + recordedTime(e.EndedAt, e.PlannedAt.Location())
	}
	if e.Image != "" {
		all = append(all, "With "+e.Image)
	}
	if e.Commit != "" {
		all = append(all, "Commit "+e.Commit)
	}
	if e.Result != fleetv1.UpgradeSucceeded && e.Reason != "" {
		all = append(all, "Why: "+policy.Cause(e.Reason, recordedMessage(e.Message, e.PlannedAt.Location())))
	}
	for _, c := range e.Checks {
		all = append(all, text.Capitalize(describeCheck(c)))
	}
	return all
}
