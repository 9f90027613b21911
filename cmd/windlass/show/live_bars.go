// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/jedib0t/go-pretty/v6/progress"
	prettytext "github.com/jedib0t/go-pretty/v6/text"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

const (
	// barLength and textLength are the columns of a bar and of the text beside it, so that both fit on a terminal.
	barLength, textLength = 12, term.DefaultWidth - 22
	// clustersShown is the highest number of clusters with a bar, so that all bars fit on a screen.
	clustersShown = 12
)

// bars draws progress bars for the fleet, each wave and each cluster in progress, with the changes above them.
type bars struct {
	writer progress.Writer
	// drawn holds the visible bars by name.
	drawn map[string]*progress.Tracker
	ended chan struct{}
}

func newBars(out io.Writer) *bars {
	w := progress.NewWriter()
	w.SetOutputWriter(out)
	w.SetAutoStop(false)
	w.SetTrackerLength(barLength)
	w.SetTrackerPosition(progress.PositionLeft)
	w.SetUpdateFrequency(2 * debounceInterval)
	w.SetSortBy(progress.SortByIndex)
	style := progress.StyleBlocks
	style.Options.Separator = "  "
	style.Options.PercentFormat = "%4.0f%%"
	style.Visibility.Value, style.Visibility.Time = false, false
	w.SetStyle(style)
	b := &bars{writer: w, drawn: map[string]*progress.Tracker{}, ended: make(chan struct{})}
	// Without a bar the writer draws nothing, not even the changes, so there is one from the start.
	b.set(bar{name: "fleet", text: "fleet", of: 1})
	go func() {
		defer close(b.ended)
		w.Render()
	}()
	return b
}

// bar is the desired state of one progress bar.
type bar struct {
	name, text string
	index      uint64
	done, of   int
}

func (b *bars) draw(r Report) {
	b.writer.SetPinnedMessages(headlines(r)...)
	keep := map[string]bool{}
	for _, w := range barsOf(r) {
		keep[w.name] = true
		b.set(w)
	}
	for name, tracker := range b.drawn {
		if !keep[name] {
			tracker.MarkAsDone()
			delete(b.drawn, name)
		}
	}
}

// set creates or updates a bar.
func (b *bars) set(w bar) {
	indent := w.text[:len(w.text)-len(strings.TrimLeft(w.text, " "))]
	// Names may be truncated here, since the changes above the bars show them in full.
	w.text = prettytext.Snip(indent+term.Line(w.text), textLength, "…")
	tracker, there := b.drawn[w.name]
	if !there {
		tracker = &progress.Tracker{
			Message: w.text, Total: int64(max(1, w.of)), Index: w.index, AutoStopDisabled: true, RemoveOnCompletion: true,
		}
		b.drawn[w.name] = tracker
		b.writer.AppendTracker(tracker)
	}
	tracker.UpdateTotal(int64(max(1, w.of)))
	tracker.SetValue(int64(min(w.done, max(1, w.of))))
	tracker.UpdateMessage(w.text)
}

// barsOf returns the bars of a report in display order.
func barsOf(r Report) []bar {
	u := r.Fleet.Upgrades
	list := []bar{{name: "fleet", text: progressLine(u), done: u.Done, of: u.Total}}
	put := func(name, text string, done, of int) {
		list = append(list, bar{name: name, text: text, index: uint64(len(list)), done: done, of: of})
	}
	var working []status.RolloutCluster
	for _, ro := range r.Rollouts {
		for _, w := range ro.Waves {
			name := ro.Name + "/" + w.Name
			line := fmt.Sprintf("wave %s %s: %d/%d clusters%s", w.Name, policy.Phrase(w.Phase), w.Succeeded, w.Planned, reasonSuffix(w.Phase, w.Why, r.Time.UTC()))
			put(name, line, w.Succeeded, w.Planned)
		}
		for c := range ro.Clusters {
			if phase := policy.ClusterPhase(c.Phase); phase != policy.Pending && !phase.Ended() {
				working = append(working, *c)
			}
		}
	}
	for _, c := range working[:min(len(working), clustersShown)] {
		done := c.Done()
		line := fmt.Sprintf("  %s: %s machines, %s%s", c.Name, done, c.Machine, reasonSuffix(c.Phase, c.Why, r.Time.UTC()))
		put(c.Namespace+"/"+c.Name, line, done.Done, done.Total)
	}
	return list
}

// reasonSuffix returns the phrase of a reason in parentheses, unless it only repeats the phase.
func reasonSuffix(phase string, why *advice.Why, now time.Time) string {
	if why == nil || why.Reason == phase {
		return ""
	}
	phrase := policy.Phrase(why.Reason)
	if until, err := time.Parse(time.RFC3339, why.Until); err == nil {
		phrase += ", until " + text.When(until, now)
	} else if why.Until == fleetv1.UntilAct {
		phrase += "; action required"
	}
	return " (" + phrase + ")"
}

// headlines returns the lines above the bars, with the sentence that windlass status has for each rollout.
func headlines(r Report) []string {
	var list []string
	if problem := r.Hub.Problem(); problem != "" {
		list = strings.Split(strings.TrimSpace(term.Wrap(term.DefaultWidth, "", "", "The hub is not running: "+problem)), "\n")
	}
	for _, ro := range r.Rollouts {
		line := "rollout " + ro.Name + ", " + cmp.Or(ro.Version, ro.Target) + ": " + text.WithTimes(summary{&page{Report: r}}.progressOf(ro), r.Time.UTC())
		list = append(list, strings.Split(strings.TrimSpace(term.Wrap(term.DefaultWidth, "", "", line)), "\n")...)
	}
	for i, line := range list { // A redraw counts lines, so a long word must not overflow.
		list[i] = term.Clip(line, term.DefaultWidth)
	}
	return list
}

func (b *bars) line(c Change) error {
	b.writer.Log(c.String())
	return nil
}

// close draws a last time. It repeats Stop, since a writer that has not started yet ignores it.
func (b *bars) close() {
	for {
		b.writer.Stop()
		select {
		case <-b.ended:
			return
		case <-time.After(debounceInterval):
		}
	}
}
