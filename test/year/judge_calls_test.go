// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/test/virtual"
)

// A call is a new required action in windlass status. Each needs a cause of its own in the ledger.

// callJudge requires one call for each cause, and none without.
type callJudge struct {
	*fleet
	// subjectsOf is byItem or byCluster. An action is new if the last poll had one of its subjects less often.
	subjectsOf func(advice.Item) []string
	// state, required and listed are from the last poll. listed counts the actions with each subject.
	state    *hubstate.State
	required []advice.Item
	listed   map[string]int
	// causeOf has the cause of the last call, by subjectOf. approvals are the Rollouts that have asked for one.
	causeOf   map[string]*cause
	approvals map[string]bool
	byReason  map[string]int
}

func newCallJudge(f *fleet, subjectsOf func(advice.Item) []string) *callJudge {
	return &callJudge{fleet: f, subjectsOf: subjectsOf, causeOf: map[string]*cause{}, approvals: map[string]bool{}, byReason: map[string]int{}}
}

func subjectOf(item advice.Item) string {
	return fmt.Sprintf("%s of %s %s", item.Reason, item.Kind, item.Name)
}

// byItem suits a user, who answers each action.
func byItem(item advice.Item) []string { return []string{subjectOf(item)} }

var clusterPath = regexp.MustCompile(`[\w-]+/` + virtual.ClusterNamespace + `/[\w-]+`)

// byCluster suits faults that nobody answers. Their clusters stay listed while one rollout replaces another, and each further one is a call.
func byCluster(item advice.Item) []string {
	paths := clusterPath.FindAllString(item.Name, 1)
	for _, c := range item.Causes {
		if c.Cluster != "" && !slices.Contains(paths, c.Cluster) {
			paths = append(paths, c.Cluster)
		}
	}
	if len(paths) == 0 {
		return []string{cmp.Or(item.Policy, item.Name) + " " + item.Reason}
	}
	return paths
}

// poll returns the required actions that are new since the last one.
func (j *callJudge) poll() (calls []advice.Item) {
	state, err := hubstate.Read(j.t.Context(), j.Operator(), hubstate.Scope{Namespace: virtual.Namespace, With: hubstate.Rollouts})
	if err != nil {
		j.t.Fatal(err)
	}
	j.state = state
	j.required = advice.Required(state, j.now())
	listed := map[string]int{}
	for _, item := range j.required {
		isNew := false
		for _, subject := range j.subjectsOf(item) {
			listed[subject]++
			isNew = isNew || listed[subject] > j.listed[subject]
		}
		if isNew {
			j.judgeCall(item)
			calls = append(calls, item)
		} else if j.hasOutlastedCause(item) {
			j.object("%s still requires action, although no cause is left", subjectOf(item))
		}
	}
	j.listed = listed
	return calls
}

// judgeCall gives a call to one of its causes: preferably one that needs a person and has had no call.
func (j *callJudge) judgeCall(item advice.Item) {
	causes := append(j.eventsOf(item), j.faultsOf(item)...)
	j.note("a person is called for %s, because of %v", describeAction(item), causes)
	j.byReason[item.Reason]++
	if newRollout.explains(item) && !isPatchRollout(item.Name) {
		if j.approvals[item.Name] {
			j.object("rollout %s asks for an approval again", item.Name)
		}
		j.approvals[item.Name] = true
	}
	if len(causes) == 0 {
		j.object("a person is called for %s, without a new cause", subjectOf(item))
		return
	}
	i := slices.IndexFunc(causes, func(x *cause) bool { return x.needsPerson() && len(x.calls) == 0 })
	if i < 0 {
		i = max(0, slices.IndexFunc(causes, (*cause).needsPerson))
	}
	causes[i].calls = append(causes[i].calls, j.now().Format("Jan _2 15:04 ")+item.Reason)
	j.causeOf[subjectOf(item)] = causes[i]
}

// hasOutlastedCause ties an action to the event that it was called for. Faults overlap, so any of them may keep their cluster listed.
func (j *callJudge) hasOutlastedCause(item advice.Item) bool {
	if x := j.causeOf[subjectOf(item)]; x != nil && x.kind.isEvent() {
		return !j.isCurrent(x)
	}
	return len(j.faultsOf(item)) == 0
}

// eventsOf returns the current events that explain an action, and have had no call.
func (j *callJudge) eventsOf(item advice.Item) []*cause {
	return slices.DeleteFunc(slices.Clone(j.causes), func(x *cause) bool { return len(x.calls) > 0 || !x.contains(j.now()) || !x.explains(item) })
}

// faultsOf returns the current faults in the clusters that an action names. Any other can explain a lag, or an action without a cluster.
func (j *callJudge) faultsOf(item advice.Item) []*cause {
	isAboutMember := item.Kind == "ManagementCluster"
	isNamed := func(c *cluster) bool {
		isOwnMember := isAboutMember && item.Name == c.member
		return isOwnMember || c.isNamedIn(item)
	}
	var own, all []*cause
	for _, x := range j.causes {
		if isAboutMember && x.kind != unreachable {
			continue
		}
		if _, mayNeed := selfHealing[x.kind]; !mayNeed || !j.isCurrent(x) {
			continue
		}
		all = append(all, x)
		if slices.ContainsFunc(x.clusters, isNamed) {
			own = append(own, x)
		}
	}
	isGeneral := item.Reason == "PatchOverdue" || !slices.ContainsFunc(j.clusters, isNamed)
	if len(own) == 0 && isGeneral {
		return all
	}
	return own
}

// names reports whether an action of the last poll names a cluster.
func (j *callJudge) names(c *cluster) bool { return slices.ContainsFunc(j.required, c.isNamedIn) }

func (c *cluster) isNamedIn(item advice.Item) bool {
	text, _ := json.Marshal(item) //nolint:errchkjson // It is output of windlass status -o json.
	return regexp.MustCompile(`/` + c.name + `\b`).Match(text)
}

func describeAction(item advice.Item) string {
	parts := []string{subjectOf(item) + ": " + item.What}
	for _, c := range item.Causes {
		parts = append(parts, c.Cluster+" "+cmp.Or(c.Why, &advice.Why{}).Message)
	}
	return strings.Join(parts, "; ")
}

// callCount divides the calls. first has one for each cause that has needed a person and got a call.
type callCount struct{ first, repeated, needless []string }

func (j *callJudge) count() (count callCount) {
	for _, x := range j.causes {
		for i, call := range x.calls {
			text := fmt.Sprintf("%s for %s", call, x)
			switch {
			case !x.needsPerson():
				count.needless = append(count.needless, text)
			case i > 0:
				count.repeated = append(count.repeated, text)
			default:
				count.first = append(count.first, text)
			}
		}
	}
	return count
}

// requireOnePerCause is called at the end, since only then is it known which faults have ended by themselves in time.
func (j *callJudge) requireOnePerCause() {
	if count := j.count(); len(count.repeated)+len(count.needless) > 0 {
		j.object("these calls are repeated: %q, and these needless: %q", count.repeated, count.needless)
	}
}
