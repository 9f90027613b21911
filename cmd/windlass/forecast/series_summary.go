// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// SeriesSummary is the result of a Series.
type SeriesSummary struct {
	Policy string    `json:"policy"`
	From   time.Time `json:"from"`
	// Steps are the rollouts in the order of their start.
	Steps []StepSummary `json:"steps"`
	// Waiting describes the steps that are still pending at the end, and Ineligible names the clusters that no step includes.
	Waiting    []string `json:"waiting,omitempty"`
	Ineligible []string `json:"ineligible,omitempty"`
	// Versions counts the clusters of the inventory at the end.
	Versions map[string]int `json:"versions"`
	Verdict  `json:",inline"`

	// Pending has the steps that Waiting describes, by the name of their policy.
	Pending map[string][]fleetv1.PolicyStep `json:"-"`

	// blocked is why the policy does not start the rollout of its next version.
	blocked string
	patched bool
	// oneVersion means that the target of the policy is a single version, and no list or catalog.
	oneVersion bool
}

// StepSummary is one rollout of a Series. plan sets Plan, and simulate Simulation.
type StepSummary struct {
	// Name identifies the step by its Rollout. The hub gives a new Rollout another name.
	Name       string    `json:"rollout"`
	Policy     string    `json:"policy"`
	Version    string    `json:"version"`
	Planned    int       `json:"planned"`
	Succeeded  int       `json:"succeeded"`
	StartedAt  time.Time `json:"startedAt"`
	EndedAt    time.Time `json:"endedAt,omitzero"`
	Phase      string    `json:"phase"`
	Message    string    `json:"message,omitempty"`
	Plan       *Preview  `json:"plan,omitempty"`
	Simulation *Summary  `json:"simulation,omitempty"`

	// Image distinguishes the steps of one version. It is empty for a target without values and variables.
	Image string `json:"image,omitempty"`
	// RollbackOf is set if the step is a rollback or a Correction. It names the Rollout that has broken the cluster.
	RollbackOf string `json:"rollbackOf,omitempty"`
	Correction bool   `json:"correction,omitempty"`
	// Rollout and Result are its input and its whole result.
	Rollout *Rollout    `json:"-"`
	Result  *Simulation `json:"-"`
}

func (s *Series) summary() SeriesSummary {
	o := SeriesSummary{Policy: s.chosen().Name, From: s.in.From, Steps: []StepSummary{}, Versions: map[string]int{}, Pending: map[string][]fleetv1.PolicyStep{}}
	for _, step := range s.steps {
		if !step.finished {
			s.updateInventory(step)
		}
		step.applyLaterStatus()
		t := step.simulation
		item := StepSummary{
			Policy: step.Policy.Name, Version: step.Hub.Rollout.Spec.Target.Version, Planned: step.Plan.Patch + step.Plan.Minor, StartedAt: step.At,
			Name: step.Hub.Rollout.Name, EndedAt: t.EndedAt, Phase: string(t.Phase), Message: cmp.Or(t.Stopped, t.Message), Rollout: step.Rollout, Result: t,
			Succeeded: t.count(policy.Succeeded), Image: findings.ImageLabel(step.Hub.Rollout.Spec.Target),
		}
		if undo := step.Hub.Rollout.Spec.Rollback; undo != nil {
			item.RollbackOf = undo.Rollout
			item.Correction = undo.Correction
		}
		if s.in.Quiet {
			item.Plan = new(step.previewOf(t))
		} else {
			item.Simulation = new(step.summaryOf(t))
		}
		o.Steps = append(o.Steps, item)
	}
	o.patched = s.isPatched(s.chosen())
	o.oneVersion = !s.chosen().Spec.Target.HasSteps()
	for _, p := range s.state.Policies {
		if !slices.Contains(s.chosen().Spec.PatchedBy, p.Name) {
			o.addStatus(p)
		}
	}
	for _, wc := range s.state.WorkloadClusters {
		o.Versions[cmp.Or(model.OldestKubelet(wc), "unknown")]++
	}
	return o
}

// isPatched reports whether a policy is ready, has a version for its clusters, and none of them lacks a release that qualifies.
func (s *Series) isPatched(p *fleetv1.RolloutPolicy) bool {
	ready := len(p.Status.Steps) > 0 && meta.IsStatusConditionTrue(p.Status.Conditions, fleetv1.ReadyCondition)
	return ready && s.seriesOf(p).LackingSince(s.now).IsZero()
}

// addStatus adds the reasons for which a policy starts no further rollout.
func (o *SeriesSummary) addStatus(p *fleetv1.RolloutPolicy) {
	for _, step := range p.Status.Steps {
		line := fmt.Sprintf("%s, %s: %s", p.Name, cmp.Or(step.Next, step.Minor), policy.Cause(step.Reason, step.Message))
		pending := step.Next != "" || step.Reason == policy.ReasonStepCancelled
		if pending || step.Rollout == "" && step.Reason != policy.ReasonNoVersion || !o.hasRollout(p.Name) {
			o.Waiting = append(o.Waiting, line)
			o.Pending[p.Name] = append(o.Pending[p.Name], step)
		}
		if pending && p.Name == o.Policy {
			o.blocked = cmp.Or(o.blocked, line)
		}
	}
	if all := p.Status.Ineligible; all != nil {
		o.Ineligible = append(o.Ineligible, all.Messages...)
		if more := int(all.Count) - len(all.Messages); more > 0 {
			o.Ineligible = append(o.Ineligible, fmt.Sprintf("and %d more of policy %s", more, p.Name))
		}
	}
}

func (o SeriesSummary) hasRollout(policyName string) bool {
	return slices.ContainsFunc(o.Steps, func(s StepSummary) bool { return s.Policy == policyName })
}

// Failure returns the phase in which the policy stops short of its target, and the cause. Both are empty if it succeeds.
func (o SeriesSummary) Failure() (phase, message string) {
	const unfinished = "unfinished"
	unusable := o.Findings.Where(func(f findings.Finding) bool { return f.Rule == findings.UnusableCheck })
	step := policy.First(o.Steps, func(s StepSummary) bool { return s.Phase != string(fleetv1.RolloutSucceeded) })
	found := step.Rollout != nil
	if found && step.Rollout.Hub.Rollout.Spec.Step {
		step.Message = step.release() + ": " + step.Message
	}
	switch {
	case found && step.EndedAt.IsZero():
		return unfinished, step.Message
	case found:
		return step.Phase, step.Message
	case len(unusable) > 0: // The simulation has assumed that it passes.
		return unfinished, unusable[0].Message
	case !o.hasRollout(o.Policy) && (o.blocked != "" || !o.patched):
		return unfinished, "no rollout starts: " + strings.Join(slices.Concat(o.Waiting, o.Ineligible), "; ")
	case o.blocked != "":
		return unfinished, o.blocked
	}
	return "", ""
}

func (s StepSummary) release() string {
	name := strings.TrimSpace(s.Version + " " + s.Image)
	switch {
	case s.Correction:
		return name + " (correction)"
	case s.RollbackOf != "":
		return name + " (rollback)"
	}
	return name
}

// result returns the phase in words. The simulation assumes that refused commits are fixed, so a step with one is no success yet.
func (s StepSummary) result() string {
	refused := 0
	for _, repo := range cmp.Or(s.Plan, &Preview{}).Repositories {
		for _, c := range repo.Commits {
			if c.Reason != "" {
				refused++
			}
		}
	}
	if refused > 0 && s.Phase == string(fleetv1.RolloutSucceeded) {
		return fmt.Sprintf("%d refused", refused)
	}
	return s.Result.outcome()
}

// overview returns the part that a plan and a simulation share.
func (s StepSummary) overview() *Overview {
	if s.Plan != nil {
		return &s.Plan.Overview
	}
	return &s.Simulation.Overview
}

func (p *printer) step(s StepSummary) {
	p.from = s.StartedAt
	if s.Plan != nil {
		p.plan(*s.Plan)
	} else {
		p.simulation(*s.Simulation, s.result())
	}
}

// Text returns the plan or the simulation of each step that has one, and then one line for each step. The only rollout of a policy with
// one version needs no such line.
func (o SeriesSummary) Text(zone *time.Location) string {
	p := &printer{zone: zone}
	if o.oneVersion && len(o.Steps) == 1 {
		p.step(o.Steps[0])
		return p.b.String()
	}
	for i, s := range o.Steps {
		if s.Plan != nil || s.Simulation != nil {
			p.line("STEP %d: %s", i+1, s.release())
			p.step(s)
			p.line("")
		}
	}
	p.from = o.From
	p.sentence("RolloutPolicy %s: %s from %s; all times are in %s.", o.Policy, term.Plural(len(o.Steps), "rollout"), p.formatTime(o.From), zone)
	rows := [][]any{{"STEP", "POLICY", "VERSION", "UPGRADED", "START", "END", "RESULT"}}
	var failures, versions []string
	for i, s := range o.Steps {
		upgraded := fmt.Sprintf("%d of %d", s.Succeeded, s.Planned)
		rows = append(rows, []any{i + 1, s.Policy, s.release(), upgraded, p.shortCell(s.StartedAt, time.Time{}), p.shortCell(s.EndedAt, s.StartedAt), s.result()})
		if s.Phase != string(fleetv1.RolloutSucceeded) {
			failures = append(failures, fmt.Sprintf("step %d: %s", i+1, s.Message))
		}
	}
	if len(o.Steps) > 0 {
		p.line("")
		p.table(rows)
	}
	p.list("NOT SUCCEEDED", failures)
	p.list("WAITING AT THE END", o.Waiting)
	p.list("INELIGIBLE", o.Ineligible)
	for _, v := range slices.SortedFunc(maps.Keys(o.Versions), version.CompareReleases) {
		versions = append(versions, fmt.Sprintf("%s (%d)", term.Line(v), o.Versions[v]))
	}
	p.line("")
	p.sentence("Clusters by version at the end: %s.", strings.Join(versions, ", "))
	return p.b.String()
}

func (p *printer) list(title string, lines []string) {
	if len(lines) > 0 {
		p.line("\n%s", title)
	}
	for _, line := range lines {
		p.wrapped("  ", "    ", term.Line(line))
	}
}
