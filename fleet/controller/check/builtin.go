// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/text"
)

// The code in builtin*.go evaluates the checks that need no configuration. They only read a workload cluster.

// Result is the outcome of one evaluation: a status without its times.
type Result = fleetv1.CheckRunStatus

// BuiltinRequest is the input of one evaluation.
type BuiltinRequest struct {
	// IgnoresK8sd omits the Upgrades of k8sd, which stay open while an upgrade stands still.
	IgnoresK8sd bool
	// Spec has the builtin and its parameters.
	Spec fleetv1.CheckRunSpec
	// Baseline is the state before the upgrade. Without one, Workloads requires every workload to be available.
	Baseline *fleetv1.Baseline
	// Unchecked means that an earlier upgrade may have damaged the cluster, so that a new baseline must not be worse than Baseline.
	Unchecked bool
	// KeepsBaseline means that the result also has the last good state.
	KeepsBaseline bool
	// Passing means that the previous evaluation has passed.
	Passing bool
	// CountsPods means that the status of workloads may be frozen, so that Workloads also counts their ready Pods.
	CountsPods bool
	// LacksWorkers means that a pool was scaled to zero since the upgrade has started, so that Workloads excuses Pods without a Node.
	LacksWorkers bool
	// APIServers are the samples of the previous evaluation.
	APIServers []fleetv1.APIServerSample
	// ExemptBudgets are the patterns of the Check.
	ExemptBudgets []string
	Now           time.Time
}

// EvaluateBuiltin evaluates a built-in check. An error means that its result is unknown.
func EvaluateBuiltin(ctx context.Context, c *Cluster, r BuiltinRequest) (Result, error) {
	switch r.Spec.Builtin {
	case fleetv1.BuiltinWorkloads:
		return workloads(ctx, c, r)
	case fleetv1.BuiltinDisruptionBudgets:
		return disruptionBudgets(ctx, c, r)
	case fleetv1.BuiltinWebhooks:
		return webhooks(ctx, c)
	case fleetv1.BuiltinRemovedAPIs:
		return removedAPIs(ctx, c, r)
	}
	return Result{}, fmt.Errorf("builtin: %q must be Workloads, DisruptionBudgets, Webhooks or RemovedAPIs", r.Spec.Builtin)
}

// maxMessage limits each text of a result.
const maxMessage = 512

// newResult returns a result with a message.
func newResult(result fleetv1.CheckResult, format string, args ...any) Result {
	return Result{Result: result, Message: oneLine(fmt.Sprintf(format, args...))}
}

func oneLine(s string) string {
	return fleetv1.BoundTo(maxMessage, strings.Join(strings.Fields(s), " "))
}

// UnknownResult is the result of an evaluation that has failed.
func UnknownResult(err error) Result {
	if _, namesServer := errors.AsType[*url.Error](err); !namesServer && errors.Is(err, context.DeadlineExceeded) {
		return newResult(fleetv1.CheckUnknown, "the request timed out")
	}
	return newResult(fleetv1.CheckUnknown, "%v", err)
}

// judgeBuiltin returns a failed result that names the first findings if any is more than a warning. Otherwise it uses
// passed as the message.
func judgeBuiltin(findings []fleetv1.Finding, passed string) Result {
	const named = 3
	findings = slices.SortedFunc(slices.Values(findings), func(a, b fleetv1.Finding) int { return cmp.Compare(a.Object, b.Object) })
	blocking := slices.DeleteFunc(slices.Clone(findings), func(f fleetv1.Finding) bool { return f.Warning })
	warnings := slices.DeleteFunc(findings, func(f fleetv1.Finding) bool { return !f.Warning })
	result := newResult(fleetv1.CheckPassed, "%s", passed)
	switch {
	case len(blocking) > 0:
		var parts []string
		for _, f := range blocking[:min(named, len(blocking))] {
			parts = append(parts, f.Object+" "+f.Problem)
		}
		if len(blocking) > named {
			parts = append(parts, fmt.Sprintf("and %d more", len(blocking)-named))
		}
		result = newResult(fleetv1.CheckFailed, "%s", strings.Join(parts, "; "))
	case len(warnings) > 0:
		result = newResult(fleetv1.CheckPassed, "%s; %s", passed, text.Count(len(warnings), "warning"))
	}
	all := slices.Concat(blocking, warnings)
	for _, f := range all[:min(len(all), fleetv1.MaxFindings)] {
		f.Object, f.Problem, f.Fix = oneLine(f.Object), oneLine(f.Problem), oneLine(f.Fix)
		result.Findings = append(result.Findings, f)
	}
	return result
}

// BuiltinTimeout limits one evaluation.
const BuiltinTimeout = 20 * time.Second
