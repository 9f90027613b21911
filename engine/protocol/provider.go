// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package protocol

import "time"

// ProviderFresh is the maximum time since the renewal of a leader Lease for its holder to count as running (docs/reference/canonical-controllers.md).
const ProviderFresh = time.Minute

// AgentLease is the name of the leader election Lease of windlass-engine.
const AgentLease = "windlass-engine"

// BatchesLabel on that Lease means that the agent knows Plan.Only, and records what it installs. The hub works with no other agent.
const BatchesLabel = "windlass.dev/batches"

// ProviderLeases returns the names of the providers' leader election Leases. The providers count as running if one of
// these, in any namespace, was renewed within ProviderFresh.
func ProviderLeases() []string {
	return []string{"6b2b21b1.k8s.io", "148fa072.controlplane.cluster.x-k8s.io"}
}

// Request records a refresh request to the providers, as JSON under RequestKey.
type Request struct {
	// Target is the requested target.
	Target string `json:"target"`
	// Release is the machine's previous release. It is restored if the request is revoked before a refresh has started.
	Release string `json:"release,omitempty"`
	// Again means that an earlier refresh was abandoned and may still be running. k8sd refuses another one until it has finished.
	Again bool `json:"again,omitzero"`
	// Superseded means that an earlier request for another target never finished, so a new kubelet version may be its result.
	Superseded bool `json:"superseded,omitzero"`
	// From is the kubelet version to which Release applies, while Release is restored on the machine and RepeatUntil is set.
	From string `json:"from,omitempty"`
	// RepeatUntil is set while the provider may be refreshing the machine although the request was revoked: it was still waiting for
	// k8sd, or has repeated a failed refresh. It is the end of the wait for that. Repeated means that it has reported the change.
	RepeatUntil time.Time `json:"repeatUntil,omitzero"`
	Repeated    bool      `json:"repeated,omitzero"`
}

// ParseRequest parses a request. It returns the zero value for invalid input.
func ParseRequest(text string) Request {
	var r Request
	if parse(RequestKey, text, &r) != nil {
		return Request{}
	}
	return r
}

// Format encodes the request as an annotation value.
func (r Request) Format() string { return format(r) }

// Foreign reports whether the providers have a request for a machine, or may be refreshing it, on behalf of a client other
// than the engine.
func Foreign(annotations map[string]string) bool {
	marks := Provider.Read(annotations)
	if annotations[AdoptedKey] != "" {
		return marks.ChangeID != ""
	}
	text, ours := annotations[RequestKey]
	if !ours {
		// The providers may send a request twice, and report after the upgrade that the second one had nothing to do.
		if _, refreshed := annotations[InstalledKey]; refreshed && marks.ChangeID == "" {
			return marks.HasTo
		}
		return marks.Busy()
	}
	_, requested := annotations[Own.To]
	return marks.HasTo && marks.To != PollOnly && (!requested || marks.To != ParseRequest(text).Target)
}

// PollOnly is a value of the provider's annotation To that is not a target. With it the provider follows the change that it has started,
// but cannot start another one.
const PollOnly = "windlass-poll-only"

// RepeatUntil returns the deadline for the refresh of a revoked request, or zero if there is none.
func RepeatUntil(annotations map[string]string) time.Time {
	r := ParseRequest(annotations[RequestKey])
	if r.RepeatUntil.IsZero() || r.Repeated || !Provider.Read(annotations).ChangeOpen() {
		return r.RepeatUntil
	}
	plan, _ := ParsePlan(annotations[PlanKey]) // an unreadable one has the default timeout
	return r.RepeatUntil.Add(time.Duration(plan.WithDefaults().Timeout))
}

// ChangeOpen reports whether the provider has started a change that has not failed, and has not recorded its release yet.
func (m Annotations) ChangeOpen() bool {
	return m.ChangeID != "" && (m.Status == StatusInProgress || m.Status == StatusDone)
}

// Succeeded reports whether the provider has completed a refresh and removed its request. It also writes the release then, but a machine
// template may overwrite that at once.
func (m Annotations) Succeeded() bool { return m.Status == StatusDone && !m.Busy() }

// RepeatedAt returns when the provider last retried a failed refresh by itself, as it does while the hub cannot reach it; zero if it has
// not. The timeout of its current change counts from then.
func RepeatedAt(annotations map[string]string) time.Time {
	marks := Provider.Read(annotations)
	if at, valid := ParseFailedAt(marks.LastFailed); valid && marks.HasTo && !Foreign(annotations) {
		return at
	}
	return time.Time{}
}
