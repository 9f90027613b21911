// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package k8sd

import (
	"context"
	"fmt"
	"strings"
	"time"

	"k8s.io/utils/clock"
)

// writeRetryDelay is the delay before a failed Node update is retried.
const writeRetryDelay = 200 * time.Millisecond

// run completes one change. It updates the Node's version, marks the change as ready, and then applies any delayed effects.
func (s *Simulator) run(n *node, id string, step Step, next snap, taken clock.Timer, polled <-chan struct{}) {
	if !s.wait(taken) || !s.waitForGate(step.finishGate) || step.awaitPoll && !s.waitForGate(polled) {
		return
	}
	if step.succeeds() && step.lag == 0 && !s.install(n, next, step.blip > 0) {
		return
	}
	s.finishChange(n, id, step)
	if !step.succeeds() {
		return
	}
	if step.lag > 0 && !(s.wait(s.timer(step.lag)) && s.install(n, next, step.blip > 0)) {
		return
	}
	if step.blip > 0 && s.wait(s.timer(step.blip)) {
		s.write(func(ctx context.Context, nodes Nodes) error { return nodes.SetReady(ctx, n.name, true) })
	}
}

func (s *Simulator) install(n *node, next snap, blip bool) bool {
	s.mu.Lock()
	n.snap = next
	s.mu.Unlock()
	if blip && !s.write(func(ctx context.Context, nodes Nodes) error { return nodes.SetReady(ctx, n.name, false) }) {
		return false
	}
	return s.write(func(ctx context.Context, nodes Nodes) error { return next.report(ctx, nodes, n.name) })
}

// report writes the version and the revision to a Node.
func (s snap) report(ctx context.Context, nodes Nodes, name string) error {
	err := nodes.SetVersion(ctx, name, s.version)
	annotator, annotates := nodes.(Annotator)
	if err != nil || !annotates || s.revision == "" {
		return err
	}
	info := fmt.Sprintf(`{"revision":%q,"kubernetesVersion":%q}`, s.revision, strings.TrimPrefix(s.version, "v"))
	return annotator.Annotate(ctx, name, "k8sd.io/version", info)
}

func (s *Simulator) finishChange(n *node, id string, step Step) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c := n.changes[id]
	c.status, c.message, c.ready = step.status(), step.message, true
	if step.outage > 0 {
		n.failUntil(Unavailable(), s.opts.Clock.Now().Add(step.outage))
	}
}

// write repeats one write of a Node until it succeeds, as a kubelet does. It returns false if the simulator was closed.
func (s *Simulator) write(do func(context.Context, Nodes) error) bool {
	if s.opts.Nodes == nil {
		return true
	}
	for {
		err := do(s.ctx(), s.opts.Nodes)
		if err == nil {
			return true
		}
		if s.ctx().Err() != nil {
			return false
		}
		_, _ = fmt.Fprintf(s.opts.Log, "k8sd simulator: writing a Node: %v\n", err)
		if !s.wait(s.timer(writeRetryDelay)) {
			return false
		}
	}
}

// timer returns a timer on the simulator's clock, or nil if d is not positive.
func (s *Simulator) timer(d time.Duration) clock.Timer {
	if d <= 0 {
		return nil
	}
	return s.opts.Clock.NewTimer(d)
}

// wait waits for a timer, which may be nil. It returns false if the simulator was closed meanwhile.
func (s *Simulator) wait(t clock.Timer) bool {
	if t == nil {
		return s.ctx().Err() == nil
	}
	defer t.Stop()
	select {
	case <-t.C():
		return true
	case <-s.ctx().Done():
		return false
	}
}

// waitForGate waits for a channel to be closed, unless it is nil. It returns false if the simulator was closed meanwhile.
func (s *Simulator) waitForGate(gate <-chan struct{}) bool {
	if gate == nil {
		return true
	}
	select {
	case <-gate:
		return true
	case <-s.ctx().Done():
		return false
	}
}
