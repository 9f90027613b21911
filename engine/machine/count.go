// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine

import (
	"cmp"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/policy/text"
)

// Attempts are counted on the Machine, where another client can remove the count, or the record of a success. The refreshes of each
// upgrade are therefore also counted in memory (invariant "Bounded attempts").

// upgradeID identifies one upgrade of one machine by a hub. A retry of the cluster has another claim.
type upgradeID struct {
	machine             types.UID
	claim, target, plan string
}

type refreshCount struct {
	upgrade upgradeID
	count   int
}

// refreshes returns how many were requested for a machine in its current upgrade, and starts counting if that is a new one.
func (p *Pace) refreshes(m capi.Machine, c capi.Cluster) int {
	id := upgradeID{
		machine: m.UID, claim: c.Annotations[protocol.ClaimKey],
		target: m.Annotations[keys.To], plan: m.Annotations[protocol.PlanKey],
	}
	if id.claim == "" || id.target == "" || id.plan == "" {
		return 0
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.counts == nil {
		p.counts = map[types.NamespacedName]refreshCount{}
	}
	if p.counts[m.Key()].upgrade != id {
		p.counts[m.Key()] = refreshCount{upgrade: id}
	}
	return p.counts[m.Key()].count
}

func (p *Pace) addRefreshes(machine types.NamespacedName, n int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if c, found := p.counts[machine]; found {
		c.count = max(c.count+n, 0)
		p.counts[machine] = c
	}
}

func (p *Pace) forgetRefreshes(machine types.NamespacedName) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.counts, machine)
}

// exhausted quarantines a machine that has had all its refreshes, although its annotations do not show that.
func (o Observation) exhausted(now time.Time, a protocol.Attempt) Step {
	a.Target = o.Marks.To
	a.Count = o.Refreshes
	a.Quarantined = true
	why := "it was refreshed " + text.Times(o.Refreshes) + " without a lasting result: check for a client that reverts its snap or annotations"
	return o.failed(now, a, cmp.Or(a.LastError, why), member.Patch{})
}
