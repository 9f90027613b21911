// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"net/http"
	"slices"

	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// requiredAction is an entry of the list of required actions.
type requiredAction struct {
	advice.Item
	Problems truncatedList[problem]
	// FirstContacts is the start of Contacts.
	FirstContacts truncatedList[advice.Contact]
	// Harm means that a cluster is broken, or that an upgrade has failed. Other actions, such as an approval, are routine.
	Harm bool
}

// problem is a failure or a wait in separate fields. Cluster is empty if it is not about one.
type problem struct {
	Cluster, Link, Machine string
	Why                    *advice.Why
	// LastError is empty if the message contains it.
	LastError string
	Next      []advice.Step
	// Whole means that long messages are not cut. That of a failure ends with its remedy.
	Whole bool
}

func problemOf(c *cluster) problem {
	last := text.Unrepeated(cmp.Or(c.Report.Why, &advice.Why{}).Message, c.Report.LastError)
	return problem{Cluster: c.Name, Link: clusterLink(c.Namespace, c.Name), Machine: c.Report.Machine, Why: c.Report.Why, LastError: last, Whole: true}
}

// requiredActions converts the first items for display, and limits the number of causes of each.
func (s *hubView) requiredActions(items []advice.Item, most, causes int) truncatedList[requiredAction] {
	return convert(first(items, most), func(item advice.Item) requiredAction {
		item.Steps = withoutDryRun(item.Steps)
		return requiredAction{item, s.problemsIn(item, causes), first(item.Contacts, causes), s.isHarm(item)}
	})
}

func (s *hubView) isHarm(item advice.Item) bool {
	return slices.ContainsFunc(item.Causes, func(cause advice.Cause) bool {
		if c := s.status.Cluster(item.Namespace, cause.Cluster); c != nil {
			return c.IsBroken() || c.Progress.Stage == status.StageFailed
		}
		return cause.Why != nil && policy.ReasonIs(cause.Why.Reason, policy.NamesFailure)
	})
}

// problemsIn returns the first causes of an item. The fields of the one failed cluster that has halted a rollout replace the message
// of the halt, which has the same facts.
func (s *hubView) problemsIn(item advice.Item, most int) truncatedList[problem] {
	halt := cmp.Or(item.Causes...)
	isHalt := len(item.Causes) == 1 && halt.Cluster == "" && halt.Why != nil && policy.ReasonIs(halt.Why.Reason, policy.NamesFailure)
	if ro, err := s.rollout(item.Namespace, item.Name); err == nil && isHalt {
		if failed := slices.DeleteFunc(s.fleet().in(ro), func(c *cluster) bool { return c.Stage() != status.StageFailed }); len(failed) == 1 {
			return truncatedList[problem]{[]problem{{Why: &advice.Why{Reason: halt.Why.Reason}}, problemOf(failed[0])}, item.More}
		}
	}
	problems := convert(first(item.Causes, most), func(cause advice.Cause) problem {
		p := problem{Cluster: cause.Cluster, Why: cause.Why, Whole: cause == item.Causes[0]}
		if c := s.fleet().byKey[clusterKey{item.Namespace, cause.Cluster}]; c != nil {
			p.Link = clusterLink(c.Namespace, c.Name)
			if c.Rollout != nil && c.Rollout.Name == item.Name {
				p.Machine = c.Report.Machine
			}
		}
		return p
	})
	problems.More += item.More
	return problems
}

// withoutDryRun omits the review before an approval, which its dialog shows.
func withoutDryRun(steps []advice.Step) []advice.Step {
	if len(steps) > 1 && steps[0].Verb == "approve" {
		steps = slices.Clone(steps[1:])
		steps[0].When = "Review the wave. " + steps[0].When
	}
	return steps
}

func (b *board) actionsPage(r *http.Request, s *hubView) (string, any, error) {
	const size, causes = 12, 5
	needs, p, err := paged(r, s.report.Required, size)
	return "Required actions", listPage[requiredAction]{s.requiredActions(needs, size, causes).List, p}, err
}
