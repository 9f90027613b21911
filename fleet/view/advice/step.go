// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
)

// Tool is the program that runs a step. It is empty for windlass.
type Tool string

// The other tools.
const (
	// Kubectl addresses the hub.
	Kubectl Tool = "kubectl"
	// MemberKubectl addresses a management cluster, whose context the user fills in.
	MemberKubectl Tool = "member-kubectl"
	// Shell runs Verb, which is a whole command from the status of an object.
	Shell Tool = "shell"
	// WorkloadShell is like Shell for a command on a node of a workload cluster, or for kubectl, whose context the user fills in.
	WorkloadShell Tool = "workload-shell"
	// Git runs in any clone, with the user's own credentials.
	Git Tool = "git"
)

// Step is one command.
type Step struct {
	// When is the sentence that introduces the command.
	When string `json:"when"`
	Tool Tool   `json:"tool,omitempty"`
	Verb string `json:"verb"`
	// Args name its object. For an action, that is the rollout.
	Args      []string `json:"args,omitempty"`
	Clusters  []string `json:"clusters,omitempty"`
	Flags     []string `json:"flags,omitempty"`
	Namespace string   `json:"namespace,omitempty"`
	// Input is a manifest in JSON for kubectl apply.
	Input string `json:"input,omitempty"`
	// ReadOnly means that the command changes nothing.
	ReadOnly bool `json:"readOnly,omitempty"`
}

// actions are the verbs that policy.Act decides.
var actions = map[string]policy.Verb{
	"retry": policy.VerbRetry, "skip": policy.VerbSkip, "resume": policy.VerbResume, "cancel": policy.VerbCancel,
	"promote": policy.VerbPromote, "restart": policy.VerbRestart, "upgrade-now": policy.VerbUpgradeNow,
}

// Words returns the arguments of the tool, without --reason.
func (s Step) Words() []string {
	const named = 10
	if s.Verb == "retry" && len(s.Clusters) > named { // Names are preferred, since --failed includes clusters that fail later.
		s.Clusters = []string{"--failed"}
	}
	words := slices.Concat([]string{s.Verb}, s.Args, s.Clusters)
	switch {
	case s.Namespace == "":
		return append(words, s.Flags...)
	case s.needsReason():
		return slices.Concat(words, s.Flags, []string{"-n", s.Namespace})
	}
	return slices.Concat(words, []string{"-n", s.Namespace}, s.Flags)
}

func (s Step) needsReason() bool {
	return actions[s.Verb] != "" || slices.Contains([]string{"approve", "reject", "freeze", "thaw", "rollback", "expedite"}, s.Verb)
}

var plainWord = regexp.MustCompile(`^[\w@%+=:,./…-]+$`)

// Command returns the step for a shell. program replaces "windlass", and hubFlags select the hub, such as --context=prod. Both may be empty.
func (s Step) Command(program, hubFlags string) string {
	line := strings.TrimSpace(cmp.Or(string(s.Tool), program, "windlass") + " " + s.Verb + " " + hubFlags)
	switch s.Tool {
	case Kubectl:
	case WorkloadShell:
		return s.Verb
	case Shell:
		return strings.TrimSpace(s.Verb + " " + hubFlags)
	case Git:
		line = "git " + s.Verb
	case MemberKubectl:
		line = "kubectl --context=… " + s.Verb
	}
	for _, word := range s.Words()[1:] {
		if !plainWord.MatchString(word) { // Object names come from a management cluster, and are not trusted.
			word = "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
		}
		line += " " + word
	}
	switch {
	case s.Input != "":
		return "echo '" + strings.NewReplacer("'", `\u0027`, " ", `\u0020`).Replace(s.Input) + "' | " + line + " -f -"
	case s.needsReason():
		return line + ` --reason="…"`
	}
	return line
}

// Accepts reports whether the hub would accept a step now. It does not know the user's RBAC permissions.
func Accepts(s *hubstate.State, step Step, now time.Time) bool {
	switch verb := actions[step.Verb]; {
	case verb == "":
		return true
	case verb == policy.VerbRestart:
		return advisor{s, now}.restartable(step.Namespace, step.Args[0])
	default: // Cancel skips policy.Act, which is slow for a large rollout and accepts it until the rollout ends.
		ro := s.Rollout(step.Namespace, step.Args[0])
		return ro != nil && (!outcome.Ended(ro.Status.Phase) || verb == policy.VerbSkip) &&
			(verb == policy.VerbCancel || !policy.Act(s.Fleet(ro), policy.Action{Name: "(advice)", Verb: verb, Clusters: step.Clusters}, now).Refused)
	}
}

// restartable reports whether a rollout has ended or was deleted, and its policy still wants its target.
func (a advisor) restartable(namespace, name string) bool {
	ro := a.Rollout(namespace, name)
	if ro == nil {
		return slices.ContainsFunc(a.Policies, func(p *fleetv1.RolloutPolicy) bool {
			return p.Namespace == namespace && slices.Contains(p.Status.CurrentRollouts(), name)
		})
	}
	p := a.Policy(namespace, ro.Spec.Policy.Name)
	if a.restartsWithNewerRelease(ro) {
		return true
	}
	return p != nil && p.DeletionTimestamp.IsZero() && outcome.Ended(ro.Status.Phase) && (a.IsCurrent(ro) || p.WaitsForRestart() || inheritsCancellation(p, ro)) &&
		model.Wants(p, ro.Spec) && (p.Spec.Target.Catalog() == "" || a.Fleet(ro).Blocked == "" && !a.valuesReplaced(ro))
}

// steps returns the accepted steps of a reason. A newer hub may report one that has no row.
func (s subject) steps(reason string) []Step {
	row, found := table[reason]
	if !found {
		row = []remedy{skip, describe}
	}
	return s.offer(nil, row...)
}

// fixed returns the remedy whose steps do not depend on the subject.
func fixed(steps ...Step) remedy {
	return func(subject) []Step { return steps }
}

// offer appends the accepted steps of some remedies. An introduction in lower case is an alternative to the earlier steps.
func (s subject) offer(steps []Step, remedies ...remedy) []Step {
	var candidates []Step
	for _, r := range remedies {
		candidates = append(candidates, r(s)...)
	}
	for _, step := range candidates {
		if !slices.Contains([]Tool{MemberKubectl, WorkloadShell, Git}, step.Tool) && step.Verb != "cleanup" && step.Verb != "restore" {
			step.Namespace = cmp.Or(step.Namespace, s.namespace)
		}
		if len(steps) > 0 && unicode.IsLower(rune(step.When[0])) {
			step.When = "or " + step.When
		}
		step.When = strings.ToUpper(step.When[:1]) + step.When[1:] + s.objectionTo(step) + ":"
		if Accepts(s.State, step, s.now) {
			steps = append(steps, step)
		}
	}
	return steps
}
