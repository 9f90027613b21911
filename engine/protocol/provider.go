// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package protocol

import "time"

// ProviderFresh is how long ago a leader Lease may have been renewed for its holder to be alive (docs/provider.md).
const ProviderFresh = time.Minute

// AgentLease is the name of the Lease that decides which replica of windlass-engine works in its management cluster.
const AgentLease = "windlass-engine"

// ProviderLeases are the names of the leader Leases of the controllers that may already answer the protocol, in whatever
// namespace: one of them renewed within ProviderFresh means that they are present.
func ProviderLeases() []string {
	return []string{"6b2b21b1.k8s.io", "148fa072.controlplane.cluster.x-k8s.io"}
}

// Request is what the existing controllers were asked for, as JSON under RequestKey.
type Request struct {
	// Target that the machine is to be refreshed to.
	Target string `json:"target"`
	// Release that the machine had before; it returns if the request is taken back before a refresh has begun.
	Release string `json:"release,omitempty"`
	// Again: a refresh of before was given up while it may have been running. K8sd refuses another one until it has ended.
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

// ParseRequest reads a request; what cannot be read is one for nothing.
func ParseRequest(text string) Request {
	var r Request
	if parse(RequestKey, text, &r) != nil {
		return Request{}
	}
	return r
}

// Format writes the request as its annotation carries it.
func (r Request) Format() string { return format(r) }

// Foreign reports whether the existing controllers are asked to refresh a machine, or may be refreshing it, and not by the
// engine.
func Foreign(annotations map[string]string) bool {
	marks := Provider.Read(annotations)
	text, ours := annotations[RequestKey]
	if !ours {
		return marks.Busy()
	}
	_, asked := annotations[Own.To]
	return marks.HasTo && marks.To != PollOnly && (!asked || marks.To != ParseRequest(text).Target)
}

// PollOnly is a value of the provider's annotation To that is not a target. With it the provider follows the change that it has started,
// but cannot start another one.
const PollOnly = "windlass-poll-only"

// RepeatUntil returns until when the refresh of a revoked request is waited for; zero if there is none.
func RepeatUntil(annotations map[string]string) time.Time {
	r := ParseRequest(annotations[RequestKey])
	if r.RepeatUntil.IsZero() || r.Repeated || !Provider.Read(annotations).ChangeOpen() {
		return r.RepeatUntil
	}
	plan, _ := ParsePlan(annotations[PlanKey]) // an unreadable one has the default timeout
	return r.RepeatUntil.Add(time.Duration(plan.WithDefaults().Timeout))
}

// ChangeOpen reports whether the provider has started a change that has not failed, and has not recorded its release yet.
func (m Marks) ChangeOpen() bool {
	return m.ChangeID != "" && (m.Status == StatusInProgress || m.Status == StatusDone)
}

// RepeatedAt returns when the provider last retried a failed refresh by itself, as it does while the hub cannot reach it; zero if it has
// not. The timeout of its current change counts from then.
func RepeatedAt(annotations map[string]string) time.Time {
	marks := Provider.Read(annotations)
	if at, valid := ParseFailedAt(marks.LastFailed); valid && marks.HasTo && !Foreign(annotations) {
		return at
	}
	return time.Time{}
}
