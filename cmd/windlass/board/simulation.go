// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"net/http"
	"regexp"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/window"
)

// ServeSimulation serves a read-only dashboard of a simulation until the context ends. Only Port, Out and Zone of the options are used.
func ServeSimulation(ctx context.Context, o Options, course *forecast.Replay) error {
	return serve(ctx, Options{Port: o.Port, Out: o.Out, Zone: o.Zone}, func(b *board) { b.simulate(ctx, course) })
}

// simulation holds a replay and the virtual time that all pages show.
type simulation struct {
	course *forecast.Replay
	span   window.Span
	now    atomic.Pointer[time.Time]
	// moving serializes changes of the time.
	moving sync.Mutex
}

// simulate shows the middle of a simulation.
func (b *board) simulate(ctx context.Context, course *forecast.Replay) {
	b.simulation = &simulation{course: course, span: course.Span()}
	b.Now = func() time.Time { return *b.simulation.now.Load() }
	b.moveTo(ctx, course.Middle())
}

// moveTo sets the virtual time, within the simulation.
func (b *board) moveTo(ctx context.Context, at time.Time) {
	sim := b.simulation
	sim.moving.Lock()
	defer sim.moving.Unlock()
	at = policy.Later(sim.span.Start, policy.Earlier(at, sim.span.End)).In(b.Zone)
	state := sim.course.At(at)
	in, _ := hubstate.Read(ctx, state.Objects, hubstate.Scope{Namespace: state.Namespace, With: hubstate.Rollouts}) // reading from memory does not fail
	s := newHubView(in, state.Objects, at)
	s.simulated = state.Fleets
	sim.now.Store(&at)
	b.show(s)
}

// clock is the control of the virtual time. Its numbers are seconds since the start.
type clock struct {
	Position, End, Step int64
	// Exact is for display, and Local for an input element.
	Exact, Local, Zone string
	// Jump is how far the buttons move the time.
	Jump      time.Duration
	JumpLabel string
}

// clock returns nil for a real hub.
func (b *board) clock() *clock {
	const positions, jumps = 400, 45
	if b.simulation == nil {
		return nil
	}
	span, now := b.simulation.span, b.Now().In(b.Zone)
	length := span.End.Sub(span.Start)
	step, jump := scaleFor(length, positions).length(), scaleFor(length, jumps).length()
	return &clock{
		Position: int64(now.Sub(span.Start).Seconds()), End: int64((length + step - 1).Truncate(step).Seconds()), Step: int64(step.Seconds()),
		Exact: b.exact(now), Local: now.Format("2006-01-02T15:04"), Zone: b.Zone.String(), Jump: jump, JumpLabel: text.Duration(jump),
	}
}

// setTime moves the virtual time by a duration, to a time, or to a position of the slider, and returns to the page.
func (b *board) setTime(w http.ResponseWriter, r *http.Request) {
	if b.simulation == nil {
		http.Error(w, "only a simulation has a virtual time", http.StatusNotFound)
		return
	}
	if err := b.readForm(r); err != nil {
		http.Error(w, err.Error(), http.StatusForbidden)
		return
	}
	at, err := b.requestedTime(r.PostForm.Get("by"), r.PostForm.Get("time"), r.PostForm.Get("position"))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	b.moveTo(r.Context(), at)
	back := r.PostForm.Get("back")
	if !localPath.MatchString(back) {
		back = "/"
	}
	http.Redirect(w, r, back, http.StatusSeeOther) //nolint:gosec // localPath admits no other host
}

// localPath matches a path of this server, and no URL that a browser would read as another host.
var localPath = regexp.MustCompile(`^/[a-z?]`)

func (b *board) requestedTime(by, exact, position string) (time.Time, error) {
	if by == "" && exact != "" {
		return term.Instant("time", exact, b.Zone, time.Time{})
	}
	if by != "" {
		d, err := time.ParseDuration(by)
		if err != nil {
			return time.Time{}, badParameter("by", by, "a duration such as -6h")
		}
		return b.Now().Add(d), nil
	}
	seconds, err := strconv.ParseInt(position, 10, 32)
	if err != nil {
		return time.Time{}, badParameter("position", position, "a number of seconds since the start")
	}
	return b.simulation.span.Start.Add(time.Duration(seconds) * time.Second), nil
}
