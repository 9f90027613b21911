// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"slices"
	"time"
)

// Reason describes a status reason and the behavior that depends on it. All reasons are declared in reasons.go, from which
// the tables in docs/status.md are generated.
type Reason struct {
	// Name is the value that appears in a status.
	Name string
	// Of is the subject that the reason applies to.
	Of Subject
	// Ends is how a wait with this reason ends. It is empty if the reason is not a wait.
	Ends End
	// Means documents the meaning of the reason and the next step.
	Means  string
	Traits []Trait
	// Event names what ends a wait that has no end time, for the column UNTIL. It is empty for work in progress.
	Event string
	// Phrase is what people read instead of Name: a short clause in lower case that answers "why?", such as "waits for approval".
	Phrase string
}

// Subject groups the reasons that share a table in docs/status.md.
type Subject string

// These are the subjects of reasons.
const (
	OfPlanning   Subject = "planning"
	OfRollout    Subject = "rollout"
	OfCluster    Subject = "cluster"
	OfStep       Subject = "step"
	OfIneligible Subject = "ineligible"
	OfUpgrade    Subject = "upgrade"
)

// End is how a wait ends, as shown in the UNTIL column.
type End string

// These are the ways in which a wait ends.
const (
	// NoWait means that the reason is not a wait.
	NoWait End = ""
	// AtInstant means that the wait expires at a known time.
	AtInstant End = "instant"
	// ByEvent means that an event that the hub watches ends the wait.
	ByEvent End = "event"
	// ByAction means that user action is required.
	ByAction End = "act"
)

// Trait is a property of a reason that affects decisions and reports.
type Trait int

// These are the traits of reasons. Their values are released, so add new ones at the end.
const (
	// ReleasesSlot means that a waiting cluster frees its slot for the rest of its wave. It does so immediately if no upgrade
	// was requested, and otherwise after ten minutes.
	ReleasesSlot Trait = iota
	// ShowsAtWork means that only another upgrade attempt can show whether the reason still applies.
	ShowsAtWork
	// Idle means that the rollout starts no cluster meanwhile, so a rollout of lower priority need not wait for it.
	Idle
	// Routine means that the wait is a normal part of every rollout and needs no attention.
	Routine
	// Covered exempts a wait from its Patience: it waits for something that has its own end, or its own required action.
	Covered
	// Brief and Slow select a shorter and a longer Patience than the default.
	Brief
	Slow
	// AgainstArtifact and Local are the classes of failures. With automatic recovery, a Local one defers its cluster, and is no
	// evidence about the release.
	AgainstArtifact
	Local

	// UserStop means that a user has stopped a rollout or some of its clusters on purpose.
	UserStop
	// HoldsRollout marks a UserStop that keeps a newer release from superseding the rollout. The other ones concern single
	// clusters, which must not keep a release from the rest.
	HoldsRollout

	// ForWindow means that the next maintenance window ends the wait.
	ForWindow
	// ForHealth means that the wait ends when the cluster is known to be healthy.
	ForHealth
	// ForRepository means that another read of the ClusterRepository can end the wait.
	ForRepository
	// ForWorkload means that another read of the workload cluster can end the wait.
	ForWorkload

	// CausedByCheck means that a check has stopped the rollout or the cluster. It is also AgainstArtifact once the check has
	// finally failed.
	CausedByCheck
	// CausedByCluster means that the rollout waits for a cluster, whose own reason has the next steps.
	CausedByCluster
	// RunsChecks means that the upgrade keeps its slot while its own checks run.
	RunsChecks
	// InSoak means that a soak has not passed.
	InSoak
	// NormalProgress means that every upgrade may pass through the reason, and that a restarted hub can derive it from the cluster.
	NormalProgress

	// FailedTrial means that the cluster that went first did not verify its artifact, even if other artifacts continue.
	FailedTrial
	// NamesFailure means that the message of the halt describes a failed cluster.
	NamesFailure
	// EndsByRetry means that a successful retry of the failed clusters ends the halt.
	EndsByRetry
	// LostRelease means that the release of the rollout may no longer be installed.
	LostRelease
	// Transient means that a cluster that has missed a rollout for the reason can join the next one once it is healthy and not paused.
	Transient
	// SitsOut means that an ineligible canary only misses this release, and does not prevent the plan.
	SitsOut

	// SharedCause means that a minor upgrade and its patch policies have the reason for the same cause, such as their catalog.
	SharedCause
	// NamesEffect means that an earlier stop or failure of the cluster is the cause.
	NamesEffect

	// Pacing means that a rollout only waits for its own work. Such a wait can return with each cluster, so it is logged at the debug level.
	Pacing

	// GivenUp means that the release is not expected to be installed any more, so it is not shown as the next upgrade of a cluster.
	GivenUp
	// Foreseen means that the next upgrade of each cluster accounts for the wait by itself, so it leaves the others their expected times.
	Foreseen
)

// attribute is an optional part of a declaration.
type attribute interface{ addTo(r *Reason) }

func (t Trait) addTo(r *Reason) { r.Traits = append(r.Traits, t) }

// event declares Reason.Event.
type event string

func (e event) addTo(r *Reason) { r.Event = string(e) }

// IsLocalFailure reports whether a reason is a failure of the class Local.
func IsLocalFailure(reason string) bool { return ReasonIs(reason, Local) }

var declared = struct {
	all   []Reason
	index map[string]int
}{index: map[string]int{}}

// declare adds a reason, and returns its name.
func declare(of Subject, name, phrase string, ends End, means string, attributes ...attribute) string {
	r := Reason{Name: name, Of: of, Ends: ends, Means: means, Phrase: phrase}
	for _, a := range attributes {
		a.addTo(&r)
	}
	declared.index[name] = len(declared.all)
	declared.all = append(declared.all, r)
	return name
}

// Reasons returns all declared reasons, in the order in which they are documented.
func Reasons() []Reason { return slices.Clone(declared.all) }

// LookupReason returns the declaration of a reason, or the zero value if there is none.
func LookupReason(name string) Reason {
	if i, found := declared.index[name]; found {
		return declared.all[i]
	}
	return Reason{}
}

// ReasonIs reports whether a reason has a trait.
func ReasonIs(reason string, t Trait) bool {
	i, found := declared.index[reason]
	return found && slices.Contains(declared.all[i].Traits, t)
}

// RequiresAction reports whether a wait with this reason requires user action.
func RequiresAction(reason string) bool {
	i, found := declared.index[reason]
	return found && declared.all[i].Ends == ByAction
}

// Patience returns how long a wait for an event may last before it requires action. It is zero for all other reasons, and for Covered ones.
func Patience(reason string) time.Duration {
	switch i, found := declared.index[reason]; {
	case !found, declared.all[i].Ends != ByEvent, ReasonIs(reason, Covered):
		return 0
	case ReasonIs(reason, Brief):
		return 15 * time.Minute
	case ReasonIs(reason, Slow):
		return 12 * time.Hour
	}
	return 2 * time.Hour
}
