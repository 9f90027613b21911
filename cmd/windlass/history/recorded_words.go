// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/text"
)

// Records have the names of the API, such as AfterCluster, and RFC 3339 times in their messages. This file words them for people.

// recordedTime formats a time for a report, which may be read much later. It is empty for nil.
func recordedTime(t *metav1.Time, zone *time.Location) string {
	if t.IsZero() {
		return ""
	}
	return text.Time(t.In(zone))
}

// recordedMessage rewrites the times in a message of the hub. Each has its day and its year, since none is near the zero time.
func recordedMessage(message string, zone *time.Location) string {
	return text.WithTimes(message, time.Time{}.In(zone))
}

// bypassed lists what an upgrade has not waited for, such as "calendar, wave order".
func bypassed(all []fleetv1.Bypass) string {
	var words []string
	for _, b := range all {
		words = append(words, strings.ToLower(text.Words(b)))
	}
	return text.List(words)
}

// CheckPoint says when a check runs, such as "after the upgrade".
func CheckPoint(at fleetv1.CheckPoint) string {
	phrases := map[fleetv1.CheckPoint]string{
		fleetv1.BeforeCluster: "before the upgrade", fleetv1.AfterMachine: "after each machine", fleetv1.AfterCluster: "after the upgrade",
		fleetv1.BeforeWave: "before the wave", fleetv1.Soak: "during the soak", fleetv1.Finally: "at the end", fleetv1.Manual: "on request",
	}
	return cmp.Or(phrases[at], strings.ToLower(text.Words(at)))
}

// describeCheck describes a result without its message, such as "check errors passed during the soak".
func describeCheck(c fleetv1.RecordedCheck) string {
	result := "had no result"
	if c.Result == fleetv1.CheckPassed || c.Result == fleetv1.CheckFailed {
		result = strings.ToLower(string(c.Result))
	}
	return "check " + c.Name + " " + result + " " + CheckPoint(c.At)
}

// CheckFailure describes an occasion on which a check did not pass, and what came of it.
func CheckFailure(f fleetv1.CheckFailure) string {
	words := cmp.Or(f.Cluster, "a wave") + ": " + describeCheck(f.RecordedCheck) + ": " + cmp.Or(f.Message, "no message")
	switch {
	case f.PassedLater:
		return words + "; it passed later"
	case f.AcceptedBy != "":
		return words + "; counted as verified by " + f.AcceptedBy
	}
	return words
}

// withdrawnAt returns when the author of a rejection next approved its wave, which withdraws it. It is nil if they never have.
// The approvals are those of one record, the oldest first.
func withdrawnAt(rejection fleetv1.RecordedApproval, approvals []fleetv1.RecordedApproval) *metav1.Time {
	for _, a := range approvals {
		isOfSameReview := a.By == rejection.By && a.Wave == rejection.Wave
		isVerifiedApproval := a.Decision != fleetv1.DecisionRejected && a.Valid != fleetv1.AuthorUnverifiedReason
		if isOfSameReview && isVerifiedApproval && rejection.At.Before(a.At) {
			return a.At
		}
	}
	return nil
}
