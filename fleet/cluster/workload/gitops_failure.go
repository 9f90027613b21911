// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// buildFailed is the reason of a Kustomization whose files do not render. The same revision fails again with each attempt.
const buildFailed = "BuildFailed"

// applyErrors are the reasons with which a tool reports that it cannot render or apply a revision. Except for buildFailed, an outage
// can cause them too.
var applyErrors = []string{buildFailed, "ReconciliationFailed", "UpgradeFailed", "ComparisonError", syncError}

// Failure quotes the error with which the tool fails on a commit that was pushed at some time; empty if it reports none. revisions are the
// hashes that are known to contain the commit. lasting means that the error cannot end without another commit.
func (t Tool) Failure(pushedAt time.Time, revisions ...string) (failure string, lasting bool) {
	for _, o := range t.chain {
		c := o.condition()
		if o.Spec.Suspend || c.Status != metav1.ConditionFalse || !slices.Contains(applyErrors, c.Reason) {
			continue
		}
		concernsCommit := !c.LastTransitionTime.Time.Before(pushedAt)
		if o.ref.Kind == kustomization { // Only that names the commit which it has attempted.
			concernsCommit = slices.ContainsFunc(revisions, func(hash string) bool { return strings.HasSuffix(o.Status.LastAttemptedRevision, ":"+hash) })
		}
		if concernsCommit {
			return o.ref.String() + " " + quote(c), c.Reason == buildFailed
		}
	}
	return "", false
}
