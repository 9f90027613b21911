// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package protocol

// Prefixes of the annotation keys.
const (
	// OwnPrefix is that of all keys of Windlass.
	OwnPrefix = "windlass.dev/"
	// ProviderPrefix is that of the keys of the Canonical Kubernetes providers.
	ProviderPrefix = "v1beta2.k8sd.io/"
)

// Annotations of Windlass beside the protocol's own. They never carry the protocol's prefix.
const (
	// PlanKey stands on an owner, and on a machine that the owner has marked: what the engine needs to know beyond
	// the target, as JSON (see Plan).
	PlanKey = "windlass.dev/plan"
	// HolderKey stands beside whatever we write: "<hub id>/<ClusterUpgrade UID>".
	HolderKey = "windlass.dev/holder"
	// StartBeforeKey stands on a Cluster: the instant (RFC 3339) at which the permission to begin machines ends.
	StartBeforeKey = "windlass.dev/start-before"
	// AttemptKey stands on a machine while it is upgraded: what was sent, when, how often (see Attempt).
	AttemptKey = "windlass.dev/attempt"
	// WaitingKey stands on an owner while it waits for something else than its own machine in flight (see Waiting).
	WaitingKey = "windlass.dev/waiting"
	// SkipRemediationKey stands on a machine beside Cluster API's annotation skip-remediation where we have set that
	// one: from the machine's mark to its proof or withdrawal. Without it that annotation is somebody else's and stays.
	SkipRemediationKey = "windlass.dev/skip-remediation"
	// RequestKey stands on a machine that the engine has asked the existing controllers to refresh, until that refresh is
	// known to have ended (see Request). While it stands, what the machine runs is not known.
	RequestKey = "windlass.dev/provider-request"
)

// SkipRemediationSet is the value of SkipRemediationKey.
const SkipRemediationSet = "set"

// Keys are the five annotation keys of the protocol.
type Keys struct {
	// To asks for an upgrade; its value is a Target.
	To string
	// Status is StatusInProgress, StatusDone or StatusFailed.
	Status string
	// Release is the target last reached; its value is a Target.
	Release string
	// ChangeID is snapd's id of the change in flight. Its presence counts, the value may be empty.
	ChangeID string
	// LastFailed is when an attempt failed last (RFC 1123 with numeric zone).
	LastFailed string
	// unsure is a key beside which Release says nothing. Empty: there is none.
	unsure string
}

// The keys in use.
var (
	// Own are the keys that owners are asked under, and that the engine answers.
	Own = under(OwnPrefix)
	// Provider are the keys that the existing controllers answer.
	Provider = under(ProviderPrefix)
	// OnMachine are the engine's keys on machines. What a machine was last refreshed to is one annotation for everybody,
	// whoever refreshed it: that of the existing controllers.
	OnMachine = Keys{
		To: Own.To, Status: Own.Status, ChangeID: Own.ChangeID, LastFailed: Own.LastFailed, Release: Provider.Release,
		unsure: RequestKey,
	}
)

// KeysFor returns the keys under a prefix that ends in a slash.
//
// Deprecated: Use Own, Provider or OnMachine.
func KeysFor(prefix string) Keys { return under(prefix) }

func under(prefix string) Keys {
	name := prefix + "in-place-upgrade-"
	return Keys{
		To:         name + "to",
		Status:     name + "status",
		Release:    name + "release",
		ChangeID:   name + "change-id",
		LastFailed: name + "last-failed-attempt-at",
	}
}

// All returns the five keys in the order of the fields.
func (k Keys) All() []string { return []string{k.To, k.Status, k.Release, k.ChangeID, k.LastFailed} }

// OnOwner returns the keys that stand on owners: To, Status and Release.
func (k Keys) OnOwner() []string { return []string{k.To, k.Status, k.Release} }

// Values of the Status annotation.
const (
	StatusInProgress = "in-progress"
	StatusDone       = "done"
	StatusFailed     = "failed"
)

// ChangeAsked is a machine's ChangeID from the request to the existing controllers until they have begun a change for it.
const ChangeAsked = "asked"

// Reasons of the protocol's events.
const (
	EventInProgress = "InPlaceUpgradeInProgress"
	EventDone       = "InPlaceUpgradeDone"
	EventFailed     = "InPlaceUpgradeFailed"
	EventCancelled  = "InPlaceUpgradeCancelled"
)
