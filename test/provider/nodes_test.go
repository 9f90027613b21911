// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"context"
	"errors"
	"strconv"
	"time"

	"k8s.io/utils/clock"

	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// nodes are the nodes of all machines.
type nodes struct {
	clock clock.PassiveClock
	// next scripts the next changes of each machine. Later changes succeed after a second.
	next    map[string][]change
	changes map[string][]change
	sent    []refresh
	// unauthorized is how many refreshes are refused before they reach snapd.
	unauthorized int
}

// refresh is a request that was sent to a node.
type refresh struct {
	machine, target string
	at              time.Time
}

// change is a snapd change. The zero value never ends.
type change struct {
	takes time.Duration
	end   k8sd.Status

	begun time.Time
}

func done(after time.Duration) change {
	return change{takes: after, end: k8sd.Status{Status: k8sd.StatusDone, Completed: true}}
}

func failed(message string) change {
	return change{end: k8sd.Status{Status: k8sd.StatusError, Completed: true, ErrorMessage: message}}
}

func (c change) status(now time.Time) k8sd.Status {
	if now.Before(c.begun.Add(c.takes)) {
		return k8sd.Status{Status: "Doing"}
	}
	return c.end
}

// Refresh starts a change, unless one is running.
func (n *nodes) Refresh(_ context.Context, node k8sd.Node, target protocol.Target) (string, error) {
	machine, now := node.Machine, n.clock.Now()
	n.sent = append(n.sent, refresh{machine, target.String(), now})
	if n.unauthorized > 0 {
		n.unauthorized--
		return "", errors.New("HTTP request failed with status code: 401 (invalid token)")
	}
	begun := n.changes[machine]
	if len(begun) > 0 && !begun[len(begun)-1].status(now).Completed {
		return "", errors.New("HTTP request failed with status code: 500 (failed to refresh snap)")
	}
	c := done(time.Second)
	if next := n.next[machine]; len(next) > 0 {
		c, n.next[machine] = next[0], next[1:]
	}
	c.begun = now
	n.changes[machine] = append(begun, c)
	return strconv.Itoa(len(begun) + 1), nil
}

func (n *nodes) RefreshStatus(_ context.Context, node k8sd.Node, changeID string) (k8sd.Status, error) {
	id, err := strconv.Atoi(changeID)
	if err != nil {
		return k8sd.Status{}, err
	}
	return n.changes[node.Machine][id-1].status(n.clock.Now()), nil
}

// refreshes are the targets that were sent for a machine.
func (n *nodes) refreshes(machine string) (targets []string) {
	for _, r := range n.sent {
		if r.machine == machine {
			targets = append(targets, r.target)
		}
	}
	return targets
}
