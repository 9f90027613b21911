// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package stored

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/plan"
)

// The code in check_history*.go maintains the CheckHistory of a Rollout, and derives from it whether the rollout has verified its
// version. It makes no requests, and modifies no argument.

// ChecksAfterUpgrade reports whether the checks of a point evaluate the result of an upgrade.
func ChecksAfterUpgrade(at fleetv1.CheckPoint) bool {
	return at == fleetv1.AfterMachine || at == fleetv1.AfterCluster || at == fleetv1.Soak
}

// judges reports whether a wave has a check that evaluates the result of an upgrade.
func judges(rules []fleetv1.PolicyCheck, wave string) bool {
	return slices.ContainsFunc(rules, func(r fleetv1.PolicyCheck) bool { return ChecksAfterUpgrade(r.At) && r.AppliesTo(wave) })
}

// JudgesUpgrade reports whether a cluster has a check that evaluates the result of its upgrade.
func JudgesUpgrade(rules []fleetv1.PolicyCheck, cu *fleetv1.ClusterUpgrade) bool {
	return slices.ContainsFunc(rules, func(r fleetv1.PolicyCheck) bool { return ChecksAfterUpgrade(r.At) && r.Gates(cu) })
}

// edit is a change of one check. The zero value means that there is none.
type edit struct {
	message string
	// revises means that earlier results and approvals no longer count, and addsCondition that a soak has not covered it.
	revises, addsCondition bool
}

// HistoryWithChecks returns a status with the current checks of a policy, and with their changes since the stored ones.
func HistoryWithChecks(stored *fleetv1.RolloutStatus, rules []fleetv1.PolicyCheck, checks []*fleetv1.Check, now time.Time) fleetv1.RolloutStatus {
	s := *stored.DeepCopy()
	h := &s.CheckHistory
	s.Checks, h.Revisions = rules, nil
	for _, name := range names(slices.Concat(stored.Checks, rules)) {
		revision, uses := stored.CheckHistory.Revision(name), rulesOf(rules, name)
		edits := [2]edit{editOfRules(rulesOf(stored.Checks, name), uses)}
		if len(uses) > 0 {
			revision, edits[1] = editOfContent(revision, uses[0], checks)
		}
		for _, e := range edits {
			if e.message == "" || s.Plan == nil {
				continue
			}
			h.EditCount++
			h.Edits = append(h.Edits, fleetv1.CheckEdit{Time: *fleetv1.WholeSeconds(now), Check: name, Message: fleetv1.BoundTo(fleetv1.MaxText, e.message)})
			if e.revises {
				revision.Number = h.EditCount
			}
			if e.addsCondition {
				restartSoak(s.Waves, uses)
				restartTrials(s.Artifacts, uses)
			}
		}
		if len(uses) > 0 {
			h.Revisions = append(h.Revisions, revision)
		}
	}
	h.Edits = h.Edits[max(0, len(h.Edits)-fleetv1.MaxCheckHistory):]
	return s
}

func names(rules []fleetv1.PolicyCheck) (all []string) {
	for _, r := range rules {
		all = append(all, r.Name)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

func rulesOf(rules []fleetv1.PolicyCheck, name string) []fleetv1.PolicyCheck {
	return slices.DeleteFunc(slices.Clone(rules), func(r fleetv1.PolicyCheck) bool { return r.Name != name })
}

func editOfRules(previous, current []fleetv1.PolicyCheck) edit {
	switch {
	case equality.Semantic.DeepEqual(previous, current):
		return edit{}
	case len(current) == 0:
		return edit{message: "was removed from the policy"}
	}
	var points []string
	for _, r := range current {
		points = append(points, strings.TrimSuffix(fmt.Sprintf("%s in %s", r.At, strings.Join(r.Waves, ", ")), " in "))
	}
	return edit{message: "now runs at " + strings.Join(points, " and "), revises: len(previous) == 0 || !covers(current, previous), addsCondition: !covers(previous, current)}
}

// covers reports whether a check runs everywhere with some rules where it does with others.
func covers(rules, others []fleetv1.PolicyCheck) bool {
	return !slices.ContainsFunc(others, func(other fleetv1.PolicyCheck) bool {
		return !slices.ContainsFunc(rules, func(r fleetv1.PolicyCheck) bool {
			lacks := func(wave string) bool { return !r.AppliesTo(wave) }
			return r.At == other.At && (len(r.Waves) == 0 || len(other.Waves) > 0 && !slices.ContainsFunc(other.Waves, lacks))
		})
	})
}

// editOfContent compares a Check with its stored revision. A missing Check never passes, so its deletion needs no new revision.
func editOfContent(previous fleetv1.CheckRevision, rule fleetv1.PolicyCheck, checks []*fleetv1.Check) (fleetv1.CheckRevision, edit) {
	current, spec := previous, []byte(nil)
	current.Check, current.Generation = rule.Name, 0
	if rule.Default {
		checks = []*fleetv1.Check{{Name: rule.Name, Spec: *rule.SpecIn(nil)}}
	}
	if i := slices.IndexFunc(checks, func(c *fleetv1.Check) bool { return c.Name == rule.Name }); i >= 0 {
		current.Hash, current.Generation = plan.ContentHash(&checks[i].Spec), max(1, checks[i].Generation)
		spec, _ = json.Marshal(checks[i].Spec) // it was JSON
	}
	switch {
	case current == previous, previous.Check == "":
		return current, edit{}
	case current.Generation == 0:
		return current, edit{message: "was deleted"}
	case previous.Hash == "":
		return current, edit{message: "was created as " + string(spec), revises: true}
	case current.Hash != previous.Hash:
		return current, edit{message: "was changed to " + string(spec), revises: true, addsCondition: true}
	}
	return current, edit{message: "was restored; no other content was evaluated"}
}

// restartSoak resets the soak of the last wave that has started, if one of the rules checks the result of its
// upgrades.
func restartSoak(waves []fleetv1.WaveStatus, rules []fleetv1.PolicyCheck) {
	for i := range slices.Backward(waves) {
		if w := &waves[i]; w.Planned > 0 && w.StartedAt != nil {
			if judges(rules, w.Name) {
				w.Soak = nil
			}
			return
		}
	}
}

// restartTrials resets the soaks of trials, if one of the rules checks the result of an upgrade.
func restartTrials(artifacts []fleetv1.RolloutArtifact, rules []fleetv1.PolicyCheck) {
	if !slices.ContainsFunc(rules, func(r fleetv1.PolicyCheck) bool { return ChecksAfterUpgrade(r.At) }) {
		return
	}
	for i := range artifacts {
		artifacts[i].Soak = nil
	}
}
