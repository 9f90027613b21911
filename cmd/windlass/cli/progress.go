// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"io"
	"sync"
	"time"

	"k8s.io/utils/clock"
)

const (
	// progressAfter is how long a command runs before it shows progress, and progressEvery how often that is redrawn.
	progressAfter = 2 * time.Second
	progressEvery = 200 * time.Millisecond
)

// progressOn returns a function that shows the current step on one line of a terminal, and does nothing for other output.
func progressOn(out io.Writer) func(step string) {
	if raw, is := terminal(out); is {
		return newProgress(raw, clock.RealClock{}).set
	}
	return func(string) {}
}

type progress struct {
	out   io.Writer
	clock clock.WithDelayedExecution

	mu sync.Mutex
	// step is the current one, and shown the one on the screen.
	step, shown string
	// next is the earliest time to draw, and scheduled is set while a timer runs for it.
	next      time.Time
	scheduled bool
}

func newProgress(out io.Writer, c clock.WithDelayedExecution) *progress {
	return &progress{out: out, clock: c, next: c.Now().Add(progressAfter)}
}

// set changes the step. An empty one clears the line at once.
func (p *progress) set(step string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch p.step = step; {
	case step == "":
		p.draw()
	case !p.scheduled:
		p.scheduled = true
		at := p.next
		if now := p.clock.Now(); at.Before(now) {
			at = now
		}
		p.next = at.Add(progressEvery)
		p.clock.AfterFunc(at.Sub(p.clock.Now()), func() {
			p.mu.Lock()
			defer p.mu.Unlock()
			p.scheduled = false
			p.draw()
		})
	}
}

func (p *progress) draw() {
	if p.shown != p.step {
		p.shown = p.step
		_, _ = fmt.Fprint(p.out, "\r\x1b[K", p.step)
	}
}
