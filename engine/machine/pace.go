// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine

import (
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// These constants control how often a change is polled.
const (
	minPollInterval = 250 * time.Millisecond
	maxPollInterval = 10 * time.Second
	// jitterShare is the largest random share that is added to an interval, so that machines that started together
	// are not polled together.
	jitterShare = 0.2
)

// Pace schedules the polls of each machine's change, at increasing intervals. Its state is in memory, so a restart resets
// the intervals.
type Pace struct {
	// Jitter returns a number in [0, 1).
	Jitter func() float64

	mu         sync.Mutex
	polls      map[types.NamespacedName]pollState
	counts     map[types.NamespacedName]refreshCount
	nextDrains map[types.NamespacedName]time.Time
}

type pollState struct {
	key   string
	count int
	next  time.Time
}

// pollKey identifies the state being polled. When the node's version or the providers' annotations change, the refresh has
// probably finished, so the intervals are reset.
func pollKey(m capi.Machine) string {
	providerMarks := protocol.Provider.Read(m.Annotations)
	return strings.Join([]string{
		keys.Read(m.Annotations).ChangeID, m.KubeletVersion, providerMarks.To, providerMarks.Status, providerMarks.ChangeID, providerMarks.LastFailed,
	}, " ")
}

// NextPoll is the earliest time to poll a machine. The zero time means immediately.
func (p *Pace) NextPoll(machine types.NamespacedName, key string) time.Time {
	p.mu.Lock()
	defer p.mu.Unlock()
	if a := p.polls[machine]; a.key == key {
		return a.next
	}
	return time.Time{}
}

// Polled records a poll and returns the time of the next one.
func (p *Pace) Polled(machine types.NamespacedName, key string, now time.Time) time.Time {
	p.mu.Lock()
	defer p.mu.Unlock()
	a := p.polls[machine]
	if a.key != key {
		a = pollState{key: key}
	}
	interval := min(minPollInterval<<min(a.count, 10), maxPollInterval)
	a.count++
	a.next = now.Add(interval + time.Duration(p.Jitter()*jitterShare*float64(interval)))
	if p.polls == nil {
		p.polls = map[types.NamespacedName]pollState{}
	}
	p.polls[machine] = a
	return a.next
}

// Forget removes the polls of a machine.
func (p *Pace) Forget(machine types.NamespacedName) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.polls, machine)
}

// NextDrain is the earliest time of the next call to drain or uncordon a machine's node. The zero time means immediately.
func (p *Pace) NextDrain(machine types.NamespacedName) time.Time {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.nextDrains[machine]
}

// DrainTried records a call to drain or uncordon a machine's node and returns the time of the next one.
func (p *Pace) DrainTried(machine types.NamespacedName, now time.Time) time.Time {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.nextDrains == nil {
		p.nextDrains = map[types.NamespacedName]time.Time{}
	}
	p.nextDrains[machine] = now.Add(drainInterval)
	return p.nextDrains[machine]
}

// ForgetDrain removes the time of the next drain.
func (p *Pace) ForgetDrain(machine types.NamespacedName) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.nextDrains, machine)
}
