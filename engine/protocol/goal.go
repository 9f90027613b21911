// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package protocol

import (
	"cmp"
	"encoding/json"
	"fmt"
)

// GoalKey holds JSON: `revisions`, `refresh`, `readNodes`, `skipUnjoined`, `stopAfterUndo` and `unreadyFirst`, if the upgrade needs one
// of them.
// +windlass:annotation=Windlass;Node group, Machine
const GoalKey = "windlass.dev/goal"

// Goal complements a Plan, as JSON under GoalKey. It has the settings that an agent of an earlier release can safely ignore: such an
// agent rejects a plan with unknown fields.
type Goal struct {
	// Revisions has the minimum snap revision for each architecture.
	Revisions map[string]string `json:"revisions,omitempty"`
	// Refresh means that each machine needs a completed refresh to the target, whatever version it runs.
	Refresh bool `json:"refresh,omitzero"`
	// ReadNodes allows an engine that refreshes through the providers to read the revisions of Nodes. Other engines always may.
	ReadNodes bool `json:"readNodes,omitzero"`
	// SkipUnjoined upgrades a control plane without its machines that have no Node.
	SkipUnjoined bool `json:"skipUnjoined,omitzero"`
	// StopAfterUndo makes an attempt that snapd has undone the last one.
	StopAfterUndo bool `json:"stopAfterUndo,omitzero"`
	// UnreadyFirst starts with a machine whose Node is NotReady after an earlier refresh, and does not drain it.
	UnreadyFirst bool `json:"unreadyFirst,omitzero"`
}

// ParseGoal parses a goal. It ignores unknown fields, and an empty string yields the zero value.
func ParseGoal(text string) (Goal, error) {
	var g Goal
	if text == "" {
		return g, nil
	}
	if err := json.Unmarshal([]byte(text), &g); err != nil {
		return Goal{}, fmt.Errorf(`annotation %s %q: %w; write, for example, {"revisions":{"amd64":"4200"}}`, GoalKey, text, err)
	}
	return g, nil
}

// Format encodes the goal as an annotation value. The zero value needs no annotation, and yields an empty string.
func (g Goal) Format() string {
	if text := format(g); text != "{}" {
		return text
	}
	return ""
}

// RevisionTarget returns the target that installs the revision for an architecture; empty if there is none.
func (g Goal) RevisionTarget(architecture string) string {
	if g.Revisions[architecture] == "" {
		return ""
	}
	return Target{Option: Revision, Value: g.Revisions[architecture]}.String()
}

// ReadPlan parses the plan and the goal of a node group or a machine.
func ReadPlan(annotations map[string]string) (Plan, Goal, error) {
	plan, planErr := ParsePlan(annotations[PlanKey])
	goal, goalErr := ParseGoal(annotations[GoalKey])
	if adoption, active := ReadAdoption(annotations); active {
		plan = adoption.Complete(plan)
	}
	return plan, goal, cmp.Or(planErr, goalErr)
}
