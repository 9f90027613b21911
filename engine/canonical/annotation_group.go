// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package canonical

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// theirs are the keys of Canonical's controllers, and own those of the engine.
var theirs, own = protocol.Provider, protocol.Own

// group is a node group with its machines. That of the workers without a MachineDeployment has no name.
type group struct {
	capi.Meta
	gvk      schema.GroupVersionKind
	machines []capi.Machine
	mode     mode
}

// wanted returns the request that the node group should work on. The current one keeps its turn.
func (g group) wanted() (protocol.Adoption, bool) {
	var all []protocol.Adoption
	if marks := theirs.Read(g.Annotations); marks.HasTo {
		all = append(all, protocol.Adoption{Target: marks.To})
	}
	for _, m := range g.machines {
		if target, found := requestOf(m); found && !g.hasFinished(m, target) {
			all = append(all, protocol.Adoption{Target: target, Machine: m.Name})
		}
	}
	current, _ := protocol.ReadAdoption(g.Annotations)
	if len(all) == 0 || g.mode != answer {
		return protocol.Adoption{}, false
	}
	return all[max(0, slices.Index(all, current))], true
}

// patch returns the next change of the node group's annotations.
func (g group) patch() member.Patch {
	current, active := protocol.ReadAdoption(g.Annotations)
	wanted, found := g.wanted()
	hasOtherRequest := own.Read(g.Annotations).HasTo && !active
	switch {
	case !found, hasOtherRequest, g.Annotations[protocol.HolderKey] != "", active && current.Machine != wanted.Machine:
		return g.withdraw()
	case !active && g.isDone(wanted):
		return done(wanted.Target)
	case current != wanted || !active:
		return g.adopt(wanted)
	case wanted.Machine != "":
		return nil
	}
	marks := own.Read(g.Annotations)
	p := member.Patch{theirs.Status: cmp.Or(marks.Status, protocol.StatusInProgress)}
	if marks.LastFailed != "" {
		p[theirs.LastFailed] = marks.LastFailed
	}
	if marks.Release == "" { // The orchestrator removes it with the first machine.
		p[theirs.Release] = nil
	}
	return p
}

func (g group) adopt(wanted protocol.Adoption) member.Patch {
	// The orchestrator would give a machine of the previous request the target of this one.
	isOfOtherRequest := func(m capi.Machine) bool { return m.Name != wanted.Machine && m.Annotations[protocol.PlanKey] != "" }
	if wanted.Machine != "" && slices.ContainsFunc(g.machines, isOfOtherRequest) {
		return nil
	}
	p := member.Patch{
		protocol.AdoptedKey: wanted.Format(), own.To: wanted.Target, own.Status: nil, own.LastFailed: nil,
		protocol.WaitingKey: nil, theirs.Status: nil, theirs.LastFailed: nil,
	}
	if release := g.Annotations[theirs.Release]; release != "" && g.Annotations[protocol.AdoptedKey] == "" {
		p[own.Release] = release // Canonical's controllers may have written it.
	}
	if wanted.Machine == "" {
		p[theirs.Status] = protocol.StatusInProgress
	}
	return p
}

// withdraw removes what adopt has written. A machine in progress finishes. If the node group still has the release of its previous request,
// that is done again.
func (g group) withdraw() member.Patch {
	if g.Annotations[protocol.AdoptedKey] == "" {
		return nil
	}
	p := member.Patch{protocol.AdoptedKey: nil, theirs.Status: nil, theirs.LastFailed: nil}
	if _, active := protocol.ReadAdoption(g.Annotations); active {
		p[own.To] = nil
		p[own.Status] = nil
		p[own.LastFailed] = nil
	}
	switch release := g.Annotations[own.Release]; {
	case release == "":
		p[theirs.Release] = nil
	case g.Annotations[theirs.Release] != "":
		p[theirs.Release] = release
		p[theirs.Status] = protocol.StatusDone
	}
	if _, endsRequest := p[own.To]; endsRequest && g.Annotations[own.Release] != "" {
		p[own.Status] = protocol.StatusDone
	}
	return p
}

// isDone reports whether the orchestrator has finished a request for the whole node group, and no machine has joined without it since.
func (g group) isDone(wanted protocol.Adoption) bool {
	lacksTarget := func(m capi.Machine) bool { return !g.hasFinished(m, wanted.Target) }
	marks := own.Read(g.Annotations)
	return wanted.Machine == "" && marks.Status == protocol.StatusDone && marks.Release == wanted.Target && !slices.ContainsFunc(g.machines, lacksTarget)
}

// waitsFor returns why the orchestrator does not continue; empty if it does.
func (g group) waitsFor() string {
	w, _ := protocol.ParseWaiting(g.Annotations[protocol.WaitingKey]) // An unreadable one is written again.
	return w.Message
}

// failure returns why the orchestrator has failed the request. It is empty if it has not, and after an attempt that is retried.
func (g group) failure() string {
	if g.Annotations[own.Status] != protocol.StatusFailed {
		return ""
	}
	return g.waitsFor()
}

func done(target string) member.Patch {
	return member.Patch{protocol.AdoptedKey: nil, theirs.To: nil, theirs.Status: protocol.StatusDone, theirs.Release: target, theirs.LastFailed: nil}
}

// progress reports the request of a machine that has not succeeded.
func progress(annotations map[string]string, failed bool, now time.Time) member.Patch {
	switch {
	case !failed:
		return member.Patch{theirs.Status: protocol.StatusInProgress}
	case annotations[theirs.Status] == protocol.StatusFailed:
		return member.Patch{}
	}
	return member.Patch{theirs.Status: protocol.StatusFailed, theirs.LastFailed: protocol.FormatFailedAt(now)}
}
