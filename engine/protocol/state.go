// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package protocol

import (
	"strings"
	"time"
)

// State is the upgrade state of a machine, derived from its five annotations.
type State string

// The states of a machine.
const (
	// Idle means that no upgrade is requested and no unfinished one has left annotations.
	Idle State = "Idle"
	// Leftover means that no upgrade is requested, but annotations of an unfinished one remain.
	Leftover State = "Leftover"
	// Requested means that an upgrade is requested and has no change yet.
	Requested State = "Requested"
	// Retrying means that an attempt has failed, and the next one has no change yet.
	Retrying State = "Retrying"
	// InProgress means that a change is running.
	InProgress State = "InProgress"
	// Finishing means that the change is done and the result not yet recorded.
	Finishing State = "Finishing"
	// FailedAttempt means that the change failed and the next attempt has not been prepared.
	FailedAttempt State = "FailedAttempt"
	// Inconsistent means that there is a change ID without a known status.
	Inconsistent State = "Inconsistent"
	// Abandoned means that there is a change whose request has been withdrawn.
	Abandoned State = "Abandoned"
)

// Annotations are the five annotations of one object, as read.
type Annotations struct {
	To, Status, Release, ChangeID, LastFailed string
	// HasTo and HasChangeID distinguish an empty annotation from a missing one.
	HasTo, HasChangeID bool
}

// Read extracts the protocol's values from an object's annotations.
func (k Keys) Read(annotations map[string]string) Annotations {
	m := Annotations{Status: annotations[k.Status], Release: annotations[k.Release], LastFailed: annotations[k.LastFailed]}
	m.To, m.HasTo = annotations[k.To]
	m.To = string([]rune(m.To)) // replace invalid UTF-8 as JSON does, so that the target matches its recorded attempt
	m.ChangeID, m.HasChangeID = annotations[k.ChangeID]
	if _, pending := annotations[k.invalidatesRelease]; pending {
		m.Release = ""
	}
	return m
}

// State returns the state of a machine. Every combination of annotations has exactly one state.
func (m Annotations) State() State {
	switch {
	case m.HasTo && m.HasChangeID:
		return m.inFlight()
	case m.HasTo && m.LastFailed != "":
		return Retrying
	case m.HasTo:
		return Requested
	case m.HasChangeID:
		return Abandoned
	case m.Status == StatusInProgress, m.Status == StatusFailed, m.LastFailed != "":
		return Leftover
	default:
		return Idle
	}
}

func (m Annotations) inFlight() State {
	switch m.Status {
	case StatusInProgress:
		return InProgress
	case StatusDone:
		return Finishing
	case StatusFailed:
		return FailedAttempt
	default:
		return Inconsistent
	}
}

// Busy reports whether the machine has an upgrade request or may still be upgrading.
func (m Annotations) Busy() bool { return m.HasTo || m.HasChangeID }

// IsIdle reports whether the annotations of a machine or a node group show no upgrade, or only a finished one. Then the
// engine has nothing to do for it.
func IsIdle(annotations map[string]string) bool {
	for key := range annotations {
		if strings.HasPrefix(key, OwnPrefix) && key != Own.Status && key != Own.Release && key != InstalledKey {
			return false
		}
	}
	return Own.Read(annotations).State() == Idle && !Foreign(annotations)
}

// FormatFailedAt formats a time for the LastFailed annotation, in UTC.
func FormatFailedAt(t time.Time) string { return t.UTC().Format(time.RFC1123Z) }

// ParseFailedAt parses a LastFailed annotation. It returns false if the value is not a valid time.
func ParseFailedAt(text string) (time.Time, bool) {
	t, err := time.Parse(time.RFC1123Z, text)
	return t, err == nil
}

// InFlight reports whether a refresh may have been sent and is not known to have finished. Until it has, the machine must
// not be refreshed again and its annotations must be kept.
func (m Annotations) InFlight(a Attempt) bool {
	switch m.State() {
	case InProgress, Finishing, Inconsistent:
		return true
	case Abandoned:
		return m.Status == StatusInProgress
	case Requested, Retrying:
		return !a.SentAt.IsZero() && a.FailedAt.Before(a.SentAt)
	case Idle, Leftover, FailedAttempt:
		return false
	}
	return false
}
