// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package protocol

// Prefixes of the annotation keys.
const (
	// OwnPrefix is the prefix of Windlass annotations.
	OwnPrefix = "windlass.dev/"
	// ProviderPrefix is the prefix of the annotations of the Canonical Kubernetes providers.
	ProviderPrefix = "v1beta2.k8sd.io/"
)

// Windlass adds these annotations to those of the protocol. They never have the providers' prefix.
const (
	// PlanKey holds JSON: `expectedVersion`, `timeout`, `maxAttempts`, `backoff`, `maxConcurrentMachines`,
	// `allowSingleControlPlane`, `drain`, `byRevision`, `only`, and `hub`, which is empty for an agent.
	// +windlass:annotation=Windlass;Node group, Machine
	PlanKey = "windlass.dev/plan"
	// HolderKey holds `<hub ID>/<ClusterUpgrade UID>`, beside every annotation that Windlass writes.
	// +windlass:annotation=Windlass;Node group, Machine
	HolderKey = "windlass.dev/holder"
	// StartBeforeKey holds the RFC 3339 time from which no machine starts.
	// +windlass:annotation=Windlass;Cluster
	StartBeforeKey = "windlass.dev/start-before"
	// AttemptKey holds JSON: the target, count, time, previous version and last error.
	// +windlass:annotation=Windlass;Machine
	AttemptKey = "windlass.dev/attempt"
	// WaitingKey holds JSON: `reason`, `message`, `since`, while it waits for anything but its own machine.
	// +windlass:annotation=Windlass;Node group
	WaitingKey = "windlass.dev/waiting"
	// SkipRemediationKey holds `set` if the engine set `cluster.x-k8s.io/skip-remediation`. Otherwise that annotation is kept.
	// +windlass:annotation=Windlass;Machine
	SkipRemediationKey = "windlass.dev/skip-remediation"
	// RequestKey holds the pending request to the providers, and the previous release. While it exists, the machine's release is
	// unknown.
	// +windlass:annotation=Windlass;Machine
	RequestKey = "windlass.dev/provider-request"
	// ClearedReleaseKey holds the release that was removed for `refreshedAfter` from a machine with a newer patch than the target's
	// version. It shows that the refresh is no downgrade.
	// +windlass:annotation=Windlass;Machine
	ClearedReleaseKey = "windlass.dev/cleared-release"
)

// SkipRemediationSet is the value of SkipRemediationKey.
const SkipRemediationSet = "set"

// Keys are the five annotation keys of the protocol.
type Keys struct {
	// To requests an upgrade; its value is a Target.
	To string
	// Status is StatusInProgress, StatusDone or StatusFailed.
	Status string
	// Release is the target last reached; its value is a Target.
	Release string
	// ChangeID is snapd's ID of the change in progress. The annotation is significant even if its value is empty.
	ChangeID string
	// LastFailed is when an attempt failed last (RFC 1123 with numeric zone).
	LastFailed string
	// invalidatesRelease is an optional key whose presence makes Release unreliable.
	invalidatesRelease string
}

// These are the key sets in use.
var (
	// Own are the keys with which node group upgrades are requested from the engine.
	Own = keysWithPrefix(OwnPrefix)
	// Provider are the keys that the Canonical Kubernetes providers act on.
	Provider = keysWithPrefix(ProviderPrefix)
	// OnMachine are the engine's keys on machines. Release is shared with the providers, whose orchestrators read it. Machine
	// templates overwrite it, so use ReadInstalled to learn about the last refresh.
	OnMachine = Keys{
		To: Own.To, Status: Own.Status, ChangeID: Own.ChangeID, LastFailed: Own.LastFailed, Release: Provider.Release,
		invalidatesRelease: RequestKey,
	}
)

func keysWithPrefix(prefix string) Keys {
	name := prefix + "in-place-upgrade-"
	return Keys{
		To:         name + "to",
		Status:     name + "status",
		Release:    name + "release",
		ChangeID:   name + "change-id",
		LastFailed: name + "last-failed-attempt-at",
	}
}

// OnNodeGroup returns the keys that are used on node groups: To, Status and Release.
func (k Keys) OnNodeGroup() []string { return []string{k.To, k.Status, k.Release} }

// Values of the Status annotation.
const (
	StatusInProgress = "in-progress"
	StatusDone       = "done"
	StatusFailed     = "failed"
)

// ChangeAsked is the placeholder ChangeID of a machine until the providers have started a change for its request.
const ChangeAsked = "asked"

// Reasons of the protocol's events.
const (
	EventInProgress = "InPlaceUpgradeInProgress"
	EventDone       = "InPlaceUpgradeDone"
	EventFailed     = "InPlaceUpgradeFailed"
	EventCancelled  = "InPlaceUpgradeCancelled"
)
