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
	What string
	// Link leads to its rollout, if it has one.
	Link   string
	Causes truncatedList[problem]
	Next   []advice.Step
	// Contacts are those of the clusters that it names.
	Contacts truncatedList[advice.Contact]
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
	return problem{Cluster: c.Path, Link: c.Link(), Machine: c.Report.Machine, Why: c.Report.Why, LastError: last, Whole: true}
}

// requiredActions converts advice items for display, and limits the number of causes of each.
func (s *hubView) requiredActions(needs []advice.Item, causes int) (all []requiredAction) {
	for _, n := range needs {
		a := requiredAction{What: n.What, Next: withoutDryRun(n.Steps), Contacts: first(n.Contacts, causes), Harm: s.isHarm(n)}
		if n.Kind == "Rollout" {
			a.Link = rolloutLink(n.Namespace, n.Name)
		}
		shown := first(n.Causes, causes)
		a.Causes.More = shown.More + n.More
		for _, cause := range shown.List {
			p := problem{Cluster: cause.Cluster, Why: cause.Why}
			p.Whole = len(a.Causes.List) == 0
			if c := s.fleet().byKey[clusterKey{n.Namespace, cause.Cluster}]; c != nil {
				if p.Link = c.Link(); c.Rollout != nil && c.Rollout.Name == n.Name {
					p.Machine = c.Report.Machine
				}
			}
			a.Causes.List = append(a.Causes.List, p)
		}
		all = append(all, s.withFailure(a, n))
	}
	return all
}

func (s *hubView) isHarm(item advice.Item) bool {
	return slices.ContainsFunc(item.Causes, func(cause advice.Cause) bool {
		if c := s.status.Cluster(item.Namespace, cause.Cluster); c != nil {
			return c.Health == status.Broken || c.Progress.Activity == status.Failed
		}
		return cause.Why != nil && policy.ReasonIs(cause.Why.Reason, policy.NamesFailure)
	})
}

// withFailure adds the fields of the one failed cluster that has halted a rollout. They replace the message of the halt, which has the same facts.
func (s *hubView) withFailure(a requiredAction, n advice.Item) requiredAction {
	if len(n.Causes) != 1 || n.Causes[0].Cluster != "" || n.Causes[0].Why == nil ||
		!policy.ReasonIs(n.Causes[0].Why.Reason, policy.NamesFailure) {
		return a
	}
	_, ro, err := s.rollout(n.Namespace, n.Name)
	if err != nil {
		return a
	}
	if failed := slices.DeleteFunc(s.fleet().in(ro), func(c *cluster) bool { return c.Progress != progressFailed }); len(failed) == 1 {
		a.Causes.List = []problem{{Why: &advice.Why{Reason: n.Causes[0].Why.Reason}}, problemOf(failed[0])}
	}
	return a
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
	return "Required actions", listPage[requiredAction]{s.requiredActions(needs, causes), p}, err
}
