// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/format"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// Need is something that goes on only when a person does something.
type Need struct {
	// What is the matter, such as "rollout k8s-1-33-7c2f1 is Halted".
	What string
	// Causes are the reasons, each with whose it is, where that is not clear from What.
	Causes []Cause
	// More clusters that it is about, whose names are not known.
	More int
	// Next are the ways on.
	Next []Way
	// Namespace and Rollout identify the rollout that it is about, if any.
	Namespace, Rollout string
}

// Cause is a reason, and the cluster that it is about; empty: it is clear from the need.
type Cause struct {
	Cluster string
	Why     *Why
}

// Way on for a person: a command, and when it is the right one.
type Way struct{ When, Command string }

// Needs lists what needs a person: first what stops the most.
func (r Report) Needs() []Need {
	var halted, open, ended []Need
	for _, ro := range r.Rollouts {
		switch {
		case ro.ended():
			ended = append(ended, about(ro, r.leftBehind(ro))...)
		case ro.Phase == string(fleetv1.RolloutHalted):
			halted = append(halted, about(ro, r.needsOf(ro))...)
		default:
			open = append(open, about(ro, r.needsOf(ro))...)
		}
	}
	return slices.Concat(r.needsOfHub(), halted, r.needsOfMembers(), open, r.needsOfPolicies(), r.needsOfReleases(), ended, r.needsOfHolds())
}

func about(ro Rollout, needs []Need) []Need {
	for i := range needs {
		needs[i].Namespace, needs[i].Rollout = ro.Namespace, ro.Name
	}
	return needs
}

func (r Report) needsOfMembers() []Need {
	var needs []Need
	for _, mc := range r.ManagementClusters {
		if mc.Expires != nil {
			needs = append(needs, Need{
				What: "the hub's credential for management cluster " + r.name(mc.Namespace, mc.Name) + " expires soon", Causes: []Cause{{Why: mc.Expires}},
				Next: []Way{{"Renew it:", "windlass register " + mc.Name + " -n " + mc.Namespace + " --member-context …"}},
			})
		}
		if mc.Why == nil || mc.Why.Reason == fleetv1.ConnectingReason {
			continue
		}
		clusters := format.Plural(mc.Clusters, "cluster")
		matter := "is not ready, and its " + clusters + " wait"
		switch {
		case mc.Why.Reason == fleetv1.TooManyClustersReason:
			matter = "has more clusters than the " + strconv.Itoa(mc.Clusters) + " that the hub manages"
		case mc.Ready == "True":
			matter = "is read-only, and its " + clusters + " wait"
		}
		needs = append(needs, Need{
			What:   "management cluster " + r.name(mc.Namespace, mc.Name) + " " + matter,
			Causes: []Cause{{Why: mc.Why}},
			Next:   []Way{{"See its conditions:", "kubectl describe mc " + mc.Name + " -n " + mc.Namespace}},
		})
	}
	return needs
}

// needsOfPolicies are the policies that cannot be carried out, unless their rollout says the same.
func (r Report) needsOfPolicies() []Need {
	var needs []Need
	for _, p := range r.Policies {
		told := slices.ContainsFunc(r.Rollouts, func(ro Rollout) bool {
			return ro.Namespace == p.Namespace && ro.Name == p.Rollout && p.Why.same(ro.Why)
		})
		if p.Why.needsPerson() && p.Why.Reason == policy.ReasonCatalogNotReady {
			needs = append(needs, Need{
				What: "policy " + r.name(p.Namespace, p.Name) + " gets no new releases", Causes: []Cause{{Why: p.Why}},
				Next: []Way{{"Correct its catalog:", "kubectl describe versioncatalogs -n " + p.Namespace}},
			})
		} else if p.Why.needsPerson() && !told {
			needs = append(needs, Need{
				What: "policy " + r.name(p.Namespace, p.Name) + " is not reconciled", Causes: []Cause{{Why: p.Why}},
				Next: []Way{planAgain(p.Namespace, p.Name)},
			})
		}
	}
	return needs
}

// needsOf are the needs of a rollout that has not ended: of the whole, of clusters that failed, and of clusters that wait
// for a person.
func (r Report) needsOf(ro Rollout) []Need {
	var needs []Need
	name, halted := "rollout "+r.name(ro.Namespace, ro.Name), ro.Phase == string(fleetv1.RolloutHalted)
	failed := ro.reasons(Cluster.failed)
	switch why := []Cause{{Why: ro.Why}}; {
	case !ro.Why.needsPerson():
	case halted:
		if !ro.haltNames(failed) {
			why = append(why, failed...)
		}
		needs, failed = append(needs, Need{What: name + " is Halted", Causes: why, Next: append(r.waysInCatalog(ro), WaysOn(ro)...)}), nil
	default:
		needs = append(needs, Need{What: name + " waits", Causes: why, Next: append(r.waysInCatalog(ro), WaysOn(ro)...)})
	}
	if len(failed) > 0 {
		needs = append(needs, Need{
			What: format.Plural(len(failed), "cluster") + " of " + name + " failed", Causes: failed,
			Next: []Way{retry(ro), ro.skip("Or skip one:", failed[0].Cluster)},
		})
	}
	waiting := ro.reasons(func(c Cluster) bool {
		return c.Phase != string(fleetv1.UpgradeFailed) && !c.settled() && c.Why.needsPerson() && !c.Why.same(ro.Why)
	})
	if len(waiting) > 0 {
		needs = append(needs, Need{
			What: format.Plural(len(waiting), "cluster") + " of " + name + " cannot continue", Causes: waiting,
			Next: ro.waysAround(waiting[0]),
		})
	}
	return needs
}

// haltNames reports whether a rollout was halted by its only failed cluster, so that its message says it all.
func (ro Rollout) haltNames(failed []Cause) bool {
	byFailure := ro.Why.Reason == policy.ReasonCanaryFailed || ro.Why.Reason == policy.ReasonFailureBudgetExceeded
	return byFailure && len(failed) == 1 && !ro.Why.Since.Before(failed[0].Why.Since)
}

// leftBehind is the need of a rollout that has ended: clusters that are not at its target.
func (r Report) leftBehind(ro Rollout) []Need {
	if !ro.Current || ro.Phase == string(fleetv1.RolloutCancelled) || ro.Phase == string(fleetv1.RolloutSuperseded) {
		return nil
	}
	left, more := ro.reasons(Cluster.failed), 0
	if behind := r.behind(ro); !behind.upgraded {
		left, more = append(left, behind.clusters...), behind.more
	}
	left = slices.DeleteFunc(left, func(of Cause) bool { return r.comes(of.Cluster) })
	if len(left) == 0 {
		return nil
	}
	return []Need{{
		What:   "rollout " + r.name(ro.Namespace, ro.Name) + " has ended without " + format.Plural(len(left)+more, "cluster"),
		Causes: left, More: more,
		Next: []Way{{"Upgrade the remaining clusters in a new rollout:", act(ro, "restart")}},
	}}
}

// comes reports whether another rollout, which has not ended, is going to upgrade a cluster.
func (r Report) comes(path string) bool {
	unfinished := func(c Cluster) bool { return c.Name == path && !policy.ClusterPhase(c.Phase).Ended() }
	return slices.ContainsFunc(r.Rollouts, func(ro Rollout) bool {
		return !ro.ended() && slices.ContainsFunc(ro.clusters(), unfinished)
	})
}

// behind are clusters that the policy of a rollout selects and that the rollout does not upgrade.
type behind struct {
	// clusters without those that failed in the rollout, and how many more there are.
	clusters []Cause
	more     int
	// upgraded: the hub upgrades them by itself when the rollout has ended.
	upgraded bool
}

func (r Report) behind(ro Rollout) behind {
	i := slices.IndexFunc(r.Policies, func(p Policy) bool { return p.Namespace == ro.Namespace && p.Name == ro.Policy })
	if i < 0 || !ro.Current {
		return behind{}
	}
	p := r.Policies[i]
	if len(p.Steps) > 0 {
		p.Behind, p.BehindClusters = 0, nil
	}
	for _, step := range p.Steps {
		if step.Rollout == ro.Name && step.Behind != nil {
			p.Behind, p.BehindClusters = int(step.Behind.Count), step.Behind.Clusters
		}
	}
	b, clusters := behind{more: p.Behind - len(p.BehindClusters), upgraded: p.UpgradesBehind}, ro.clusters()
	for _, path := range p.BehindClusters {
		of := Cause{Cluster: path}
		i := slices.IndexFunc(clusters, func(c Cluster) bool { return c.Name == path })
		switch {
		case i >= 0 && (clusters[i].failed() || clusters[i].settled()):
			continue
		case i >= 0 && clusters[i].Phase == string(fleetv1.UpgradeSkipped):
			of.Why = clusters[i].Why
		}
		b.clusters = append(b.clusters, of)
	}
	return b
}

// reasons are the clusters of a rollout that are as is says, each with its reason and the last error.
func (ro Rollout) reasons(is func(Cluster) bool) []Cause {
	var list []Cause
	for _, c := range ro.clusters() {
		if is(c) {
			list = append(list, Cause{c.Name, c.whyWithError()})
		}
	}
	return list
}

// clusters are those of all waves, in plan order.
func (ro Rollout) clusters() []Cluster {
	var all []Cluster
	for _, w := range ro.Waves {
		all = append(all, w.Clusters...)
	}
	return all
}

// whyWithError is the reason of a cluster, with the last error of k8sd where its message lacks that: the one for which it
// failed, or that of the machine at work, which is tried again.
func (c Cluster) whyWithError() *Why {
	if c.Why.own() == nil {
		return c.Why
	}
	why, last := *c.Why, ""
	if c.Phase == string(fleetv1.UpgradeFailed) {
		last = format.Line(c.LastError)
	}
	for _, m := range c.Machines {
		if c.running() && m.Name == c.Machine && m.State != MachineDone && m.Attempts > 1 {
			why.Message = join(why.Message, fmt.Sprintf("attempt %d of %d", m.Attempts, c.MaxAttempts))
			last = format.Line(m.LastError)
		}
	}
	if last != "" && !strings.Contains(format.Line(why.Message), last) {
		why.Message = strings.TrimPrefix(why.Message+"; last error: "+last, "; ")
	}
	return &why
}

// brief is a reason without its message, where that stands elsewhere on the page.
func (w *Why) brief(is bool) *Why {
	if w == nil || !is {
		return w
	}
	brief := *w
	brief.Message = ""
	return &brief
}

// needsPerson reports whether a wait is over only when a person does something.
func (w *Why) needsPerson() bool { return w != nil && w.Until == fleetv1.UntilAct }

// same reports whether other tells this reason already.
func (w *Why) same(other *Why) bool {
	return w.own() == nil || other != nil && w.Reason == other.Reason
}
