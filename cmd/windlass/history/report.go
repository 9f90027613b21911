// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import "time"

// The code in report*.go reports how quickly a fleet was patched over a period, for windlass report --since and the dashboard.
//
//	records and running rollouts ──report_history.go──▶ upgrades of each cluster ──report_rows.go──▶ rows ──report_figures.go──▶ figures

// Report is the output of windlass report --since.
type Report struct {
	// APIVersion and Kind are constants. The kind is PatchReport.
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	Namespace  string `json:"namespace"`
	// Policy, Selector and GroupBy repeat the request.
	Policy    string    `json:"policy,omitempty"`
	Selector  string    `json:"selector,omitempty"`
	GroupBy   string    `json:"groupBy,omitempty"`
	From      time.Time `json:"from"`
	To        time.Time `json:"to"`
	Objective Seconds   `json:"objectiveSeconds"`

	Figures Figures `json:"figures"`
	// Groups has the figures for each value of the label in GroupBy.
	Groups map[string]Figures `json:"groups,omitempty"`
	// Rows are the lags that have ended in the period or are still open, the oldest first.
	Rows []Row `json:"rows"`
	// Failures includes reverts, retries, rollbacks and corrections. Exceptions are the departures from the policies.
	Failures   []Event `json:"failures,omitempty"`
	Exceptions []Event `json:"exceptions,omitempty"`
	// Unsupported are the clusters whose minor version was past its end of life when the period ended.
	Unsupported []Unsupported `json:"unsupported,omitempty"`
	// Uncovered are the clusters that no policy selects.
	Uncovered   []string `json:"uncovered,omitempty"`
	Unreachable []string `json:"unreachable,omitempty"`
	// Limits state what the report cannot know.
	Limits []string `json:"limits"`

	// isPast means that To is not the present.
	isPast bool
	// lag is only drawn. It reaches further back than From.
	lag *lagHistory
}

// Unsupported is a cluster that gets no more patches, and so never lacks one.
type Unsupported struct {
	Cluster string `json:"cluster"`
	Version string `json:"version"`
	// EndOfLife is a date.
	EndOfLife string `json:"endOfLife"`
}

// Seconds is a duration that is a number in JSON.
type Seconds int64

func secondsOf(d time.Duration) Seconds { return Seconds(max(0, d) / time.Second) }

// Result compares a row with the objective.
type Result string

// The values of Result.
const (
	// Met and Late rows have ended, within the objective or after it.
	Met  Result = "Met"
	Late Result = "Late"
	// Open means that the cluster is still behind.
	Open Result = "Open"
	// Unknown means that the start or the end was not recorded.
	Unknown Result = "Unknown"
)

// Row is one period in which a cluster was behind.
type Row struct {
	Cluster string `json:"cluster"`
	Group   string `json:"group,omitempty"`
	// Policy and Rollout are the last that were planned with the cluster.
	Policy  string `json:"policy,omitempty"`
	Rollout string `json:"rollout,omitempty"`
	// From is the version that it ran, and To the one that it has got or lacks.
	From      string    `json:"from,omitempty"`
	To        string    `json:"to,omitempty"`
	Since     time.Time `json:"behindSince,omitzero"`
	PatchedAt time.Time `json:"patchedAt,omitzero"`
	// ApprovedBy are the users whose approvals have let that patch start.
	ApprovedBy []string `json:"approvedBy,omitempty"`
	// Behind is how long it is known to have been behind.
	Behind Seconds `json:"behindSeconds,omitempty"`
	Result Result  `json:"result"`
	// Missed is true for a late row, and for an open one that is overdue.
	Missed bool `json:"missed"`
	// Why explains a row without a time to patch, and names what has delayed one that missed the objective.
	Why string `json:"why,omitempty"`

	// endedBy is the latest time at which it can have ended.
	endedBy time.Time
}

// Event is a failure, a repair or an exception.
type Event struct {
	At time.Time `json:"at,omitzero"`
	// Until is the end of a fault, a revert, a hold, a pause, a block or a Freeze. It is zero if that has none yet.
	Until time.Time `json:"until,omitzero"`
	// Kind is Broken, Reverted, Failed, Skipped, Rollback, Repair, Freeze, Block, Rejection, OutsideWindow, Caveat, Hold, Pause, or the
	// verb of an action.
	Kind string `json:"kind"`
	// Subject is a cluster, a rollout, a policy, a version or a Freeze.
	Subject   string `json:"subject"`
	By        string `json:"by,omitempty"`
	Message   string `json:"message"`
	Reason    string `json:"reason,omitempty"`
	Reference string `json:"reference,omitempty"`
}
