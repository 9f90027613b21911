// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/text"
)

// describeEdit returns what applying the chosen policy over a stored one does. It must be called before Simulate, and is empty if
// nothing changes.
func describeEdit(s *Series, stored *fleetv1.RolloutPolicy) string {
	atOnce, nextRollout := changedFields(&stored.Spec, &s.chosen().Spec)
	var lines []string
	if len(atOnce) > 0 {
		lines = append(lines, "Applies now: "+strings.Join(atOnce, ", "))
	}
	if len(nextRollout) > 0 {
		lines = append(lines, "Applies from the next rollout on: "+strings.Join(nextRollout, ", "))
	}
	for _, ro := range s.objects.Rollouts {
		if ro.Spec.Policy.UID == stored.UID && ro.Status.EndedAt == nil {
			lines = append(lines, effectOn(s, ro)...)
		}
	}
	if len(lines) == 0 {
		return ""
	}
	p := &printer{}
	p.list("CHANGES TO POLICY "+stored.Name, lines)
	return strings.TrimPrefix(p.b.String(), "\n") + "\n"
}

// effectOn describes what the edit, also of a calendar or a Check, does to a running rollout and its approvals.
func effectOn(s *Series, ro *fleetv1.Rollout) (lines []string) {
	var causes []string
	if i := slices.IndexFunc(s.steps, func(step *seriesStep) bool { return step.continued && step.Hub.Rollout.UID == ro.UID }); i >= 0 {
		if left := policy.Filter(s.steps[i].Fleet.Clusters, func(c policy.Cluster) bool { return c.Unselected }); len(left) > 0 {
			lines = append(lines, fmt.Sprintf("Rollout %s omits %s that the policy no longer selects", ro.Name, text.Count(len(left), "cluster")))
		}
		if approved, err := plan.ParseSettings(ro.Status.Settings); err == nil && s.steps[i].Fleet.Digest != ro.Status.Digest {
			causes = plan.Wider(approved, model.Settings(s.steps[i].Hub, s.steps[i].Fleet))
		}
	} else if !ro.IsRollback() && !model.Wants(s.chosen(), ro.Spec) {
		lines = append(lines, "Supersedes rollout "+ro.Name+", which stops after its current machines")
		causes = []string{"the target is another one"}
	}
	for _, a := range s.objects.Approvals {
		if len(causes) > 0 && a.Spec.Rollout == ro.Name && a.Spec.PlanDigest == ro.Status.Digest && a.Spec.Decision != fleetv1.DecisionRejected {
			lines = append(lines, fmt.Sprintf("Voids the approval of wave %s by %s: %s", a.Spec.Wave, a.Spec.By, strings.Join(causes, "; ")))
		}
	}
	return lines
}

// changedFields returns the names of the fields that differ, by when their edit applies (docs/reference/rollout-rules.md).
func changedFields(previous, current *fleetv1.RolloutPolicySpec) (atOnce, nextRollout []string) {
	before, after := fieldsOf(previous), fieldsOf(current)
	all := maps.Clone(before)
	maps.Copy(all, after)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		if before[name] == after[name] {
			continue
		}
		wave, _, _ := strings.Cut(name, ".")
		isOfOneSide := strings.HasPrefix(name, "waves[") && before[wave+".name"] != after[wave+".name"]
		switch {
		case isOfOneSide: // The order of the waves has changed too.
		case plannedField.MatchString(name), lowersApproval(name, before[name], after[name]):
			nextRollout = append(nextRollout, name)
		default:
			atOnce = append(atOnce, name)
		}
	}
	return atOnce, nextRollout
}

// lowersApproval reports whether a field is an approval, and has a lower count after an edit. An absent one has no JSON.
func lowersApproval(field, before, after string) bool {
	count := func(text string) int32 {
		var gate fleetv1.ApprovalGate
		_ = json.Unmarshal([]byte(text), &gate)
		return gate.Count
	}
	return strings.HasSuffix(field, ".approval") && count(after) < count(before)
}

// plannedField matches the fields that a rollout reads only for its plan.
var plannedField = regexp.MustCompile(`^(clusters|upgrade|deferral)\.|^unreachable\.beforeStart$|^waves$|\.(names|selector|percent|rest|none)$`)

// fieldsOf returns the JSON of each field, two levels deep. The field waves has only their names.
func fieldsOf(spec *fleetv1.RolloutPolicySpec) map[string]string {
	var top map[string]json.RawMessage
	data, _ := json.Marshal(spec) // A spec is always valid JSON.
	_ = json.Unmarshal(data, &top)
	delete(top, "waves")
	fields := map[string]string{}
	for _, w := range spec.WavesOrDefault() {
		fields["waves"] += w.Name + " "
		top["waves["+w.Name+"]"], _ = json.Marshal(w)
	}
	for name, value := range top {
		var inner map[string]json.RawMessage
		if json.Unmarshal(value, &inner) != nil {
			fields[name] = string(value)
		}
		for key, part := range inner {
			fields[name+"."+key] = string(part)
		}
	}
	return fields
}
