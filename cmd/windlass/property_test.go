// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"pgregory.net/rapid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/report"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// TestRolloutsTellTheTruthHaveNoDeadEndAndLeaveNothingBehind mixes faults, crashes, edits, deletions and commands, for both upgrade
// methods. It is in this package because it runs the commands that windlass status prints.
func TestRolloutsTellTheTruthHaveNoDeadEndAndLeaveNothingBehind(t *testing.T) {
	t.Setenv("KUBECONFIG", kubeconfig(t, "https://hub.example.com"))
	rapid.Check(t, func(t *rapid.T) {
		f := newRandomFleet(t)
		for range rapid.IntRange(1, 7).Draw(t, "events") {
			f.Run(time.Duration(rapid.SampledFrom([]int{0, 20, 100, 170, 400, 1000}).Draw(t, "seconds")) * time.Second)
			f.disturb()
		}
		f.Run(time.Duration(rapid.SampledFrom([]int{0, 5, 60}).Draw(t, "minutes")) * time.Minute)
		f.repair()
		f.finish()
		f.checkLeftovers()
	})
}

func (f *randomFleet) violates(invariant, format string, args ...any) {
	f.t.Helper()
	status, _ := f.windlass("status", "--all")
	f.t.Fatalf("%s: %s\nat %s windlass status prints:\n%s", invariant, fmt.Sprintf(format, args...), f.Clock.Now().Format(time.TimeOnly), status)
}

// judge compares each claim of success with the management cluster and the nodes, at the instant at which it is written.
func (f *randomFleet) judge(before, after client.Object) {
	verify := func(rollout, cluster string, target fleetv1.Target) {
		f.verified[rollout+" "+cluster] = true
		if problems := f.NotAtTarget(mgmt, cluster, target); len(problems) > 0 {
			f.lies = append(f.lies, fmt.Sprintf("rollout %s reports %s at its target: %s", rollout, cluster, strings.Join(problems, "; ")))
		}
	}
	switch o := after.(type) {
	case *fleetv1.Rollout:
		f.targets[o.Name] = o.Spec.Target
		if was, is := before.(*fleetv1.Rollout); is && was.Status.Plan == nil && o.Status.Plan != nil && !o.Spec.Step { // a step has only some clusters
			for _, c := range f.Objects(mgmt, "Cluster") {
				planned := func(cu *fleetv1.ClusterUpgrade) bool {
					return cu.Spec.Rollout.UID == o.UID && cu.Spec.Cluster.Name == c.GetName()
				}
				if !slices.ContainsFunc(virtual.List[*fleetv1.ClusterUpgrade](f.Env), planned) {
					verify(o.Name, c.GetName(), o.Spec.Target)
				}
			}
		}
	case *fleetv1.ClusterUpgrade:
		if was, is := before.(*fleetv1.ClusterUpgrade); is && was.Status.Phase != o.Status.Phase && o.Status.Phase == fleetv1.UpgradeSucceeded {
			verify(o.Spec.Rollout.Name, o.Spec.Cluster.Name, f.targets[o.Spec.Rollout.Name])
			f.judgeChecks(o)
		}
	case *fleetv1.CheckRun:
		f.judgeRun(before, o)
	case *fleetv1.RolloutRecord:
		for _, c := range o.Spec.Clusters {
			if name := path.Base(c.Name); c.Result == fleetv1.UpgradeSucceeded && !f.verified[o.Spec.Rollout.Name+" "+name] {
				f.lies = append(f.lies, fmt.Sprintf("record %s reports that %s succeeded", o.Name, name))
			}
		}
	}
}

func (f *randomFleet) unfinished() []*fleetv1.Rollout {
	return slices.DeleteFunc(virtual.List[*fleetv1.Rollout](f.Env), func(ro *fleetv1.Rollout) bool { return ro.Status.EndedAt != nil })
}

// finish is an operator who does nothing but run the commands that windlass status lists: first the first one, then the others.
func (f *randomFleet) finish() {
	const longestWait = 8 * 24 * time.Hour // deferred clusters have a week to catch up
	ended := func() bool { return len(f.unfinished()) == 0 }
	tried := map[string]int{}
	for range 30 {
		if f.Run(time.Minute); f.RunUntil(2*time.Hour, ended) {
			return
		}
		ways := f.waysFor(f.unfinished()[0])
		for hours := time.Duration(0); len(ways) == 0 && hours < longestWait; hours += 12 * time.Hour {
			if f.RunUntil(12*time.Hour, ended) {
				return
			}
			ways = f.waysFor(f.unfinished()[0])
		}
		if len(ways) == 0 {
			f.violates("dead end", "rollout %s does not finish, and no action is required", f.unfinished()[0].Name)
		}
		command := slices.MinFunc(ways, func(a, b string) int { return tried[a] - tried[b] })
		tried[command]++
		before := f.progress()
		f.runCommand(command)
		if !f.RunUntil(2*time.Hour, func() bool { return !maps.Equal(before, f.progress()) }) {
			f.violates("dead end", "%s has no effect", command)
		}
	}
	f.violates("dead end", "the rollout does not finish after these commands: %v", tried)
}

// progress is the phase of each rollout and of each cluster.
func (f *randomFleet) progress() map[string]string {
	all := map[string]string{}
	for _, ro := range virtual.List[*fleetv1.Rollout](f.Env) {
		all[ro.Name] = fmt.Sprint(ro.Status.Phase, ro.Status.ResumedAt)
	}
	for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
		all[cu.Name] = fmt.Sprint(cu.Status.Phase, cu.Status.Retries)
	}
	return all
}

func (f *randomFleet) needs() []report.Need {
	in, err := report.Load(context.Background(), f.Operator(), virtual.Namespace)
	if err != nil {
		f.t.Fatal(err)
	}
	r, err := report.Build(in, f.Clock.Now())
	if err != nil {
		f.t.Fatal(err)
	}
	return r.Needs()
}

// waysFor returns the commands that status lists for a rollout and that change something.
func (f *randomFleet) waysFor(ro *fleetv1.Rollout) []string {
	var commands []string
	for _, need := range f.needs() {
		for _, way := range need.Next {
			reads := strings.HasPrefix(way.Command, "windlass status") || strings.HasPrefix(way.Command, "windlass plan") ||
				strings.HasPrefix(way.Command, "kubectl get")
			if strings.Contains(need.What, ro.Name) && !reads {
				commands = append(commands, way.Command)
			}
		}
	}
	return commands
}

var applyCommand = regexp.MustCompile(`^echo '(.*)' \| kubectl --context=… apply --server-side --field-manager=(\S+) -f -$`)

// runCommand runs a command that status has listed, which must be accepted.
func (f *randomFleet) runCommand(command string) {
	f.t.Logf("%s $ %s", f.Clock.Now().Format(time.TimeOnly), command)
	if apply := applyCommand.FindStringSubmatch(command); apply != nil {
		o := &unstructured.Unstructured{}
		err := o.UnmarshalJSON([]byte(apply[1]))
		if err == nil {
			err = f.Client(mgmt).Patch(context.Background(), o, client.RawPatch(types.ApplyPatchType, []byte(apply[1])), client.FieldOwner(apply[2]))
		}
		if err != nil {
			f.violates("dead end", "%s fails: %v", command, err)
		}
		return
	}
	if out, code := f.windlass(strings.Fields(command)[1:]...); code != 0 {
		f.violates("dead end", "%s is refused: %s", command, out)
	}
}

func (f *randomFleet) windlass(args ...string) (string, int) {
	var out bytes.Buffer
	f.commands++
	code := outside{
		connect: func(*rest.Config) (client.WithWatch, error) { return f.Operator(), nil },
		now:     f.Clock.Now, suffix: func() string { return fmt.Sprint(f.commands) },
	}.run(context.Background(), append([]string{"windlass"}, args...), &out, &out)
	return out.String(), code
}

// checkLeftovers runs the commands that status lists for holds. Nothing may be left after that.
func (f *randomFleet) checkLeftovers() {
	f.Run(time.Hour)
	if len(f.lies) > 0 {
		f.violates("truth", "%s", strings.Join(f.lies, "\n"))
	}
	for _, need := range f.needs() {
		for _, way := range need.Next {
			if applyCommand.MatchString(way.Command) {
				f.runCommand(way.Command)
			}
		}
	}
	if left := f.Leftovers(mgmt); len(left) > 0 {
		f.violates("left behind", "status does not list:\n%s", strings.Join(left, "\n"))
	}
}
