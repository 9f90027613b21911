// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/notify"
	"github.com/windlass-dev/windlass/test/virtual"
)

// inStatus is the source of a call that is a new item in windlass status and the metrics.
const inStatus = "status"

// call is one request for a person. A cause normally has two: its item, and its event.
type call struct {
	// At is the time of the poll that has found it.
	At time.Time
	// Source is inStatus, or the reason of the event.
	Source string
	// Cluster lists the paths of its clusters, and is empty if it names none.
	Cluster string
	Reason  string
	Message string
}

// callLog collects the calls of an environment.
type callLog struct {
	tb  testing.TB
	env *virtual.Env

	// notifier lives as long as the hub does.
	hub      *virtual.Hub
	notifier *notify.RequiredActions
	// read counts the known events of each object, and listed the items of each subject in the last poll.
	read, listed map[string]int
	all          []call
}

func newCallLog(tb testing.TB, env *virtual.Env) *callLog {
	return &callLog{tb: tb, env: env, read: map[string]int{}}
}

// run lets time pass with a poll after each interval, and returns all calls so far.
func (l *callLog) run(d, interval time.Duration) []call {
	l.tb.Helper()
	for range d / interval {
		l.env.Run(interval)
		l.poll()
	}
	return l.all
}

// poll records the calls since the last one. The hub notifies only of an item that two polls in a row have listed.
func (l *callLog) poll() {
	l.tb.Helper()
	l.readEvents()
	if l.env.Hub == nil {
		return
	}
	if l.hub != l.env.Hub {
		l.hub = l.env.Hub
		l.notifier = &notify.RequiredActions{Hub: l.env.Operator(), Events: l, Clock: l.env.Clock}
	}
	l.readItems()
	if err := l.notifier.Poll(l.tb.Context()); err != nil {
		l.tb.Fatal(err)
	}
}

// readEvents finds the events of controllers that require action.
func (l *callLog) readEvents() {
	for _, name := range slices.Sorted(maps.Keys(l.env.Events)) {
		for _, event := range l.env.Events[name][l.read[name]:] {
			source, rest, _ := strings.Cut(event, " ")
			if _, message, _ := strings.Cut(rest, " "); slices.Contains([]string{"Halted", "Stalled", "CheckFailed", "CheckUnknown"}, source) {
				l.Eventf(nil, nil, "", source, source, "%s", message)
			}
		}
		l.read[name] = len(l.env.Events[name])
	}
}

var clusterPath = regexp.MustCompile(`[\w-]+/` + virtual.ClusterNamespace + `/[\w-]+`)

// Eventf implements events.EventRecorder.
func (l *callLog) Eventf(_, _ runtime.Object, _, reason, action, note string, args ...any) {
	message := fmt.Sprintf(note, args...)
	l.add(reason, action, message, clusterPath.FindAllString(message, -1))
}

// readItems finds the items that have returned after a gap, however short, and those that repeat the cluster of another one.
func (l *callLog) readItems() {
	l.tb.Helper()
	state, err := hubstate.Read(l.tb.Context(), l.env.Operator(), hubstate.Scope{Namespace: virtual.Namespace, With: hubstate.Rollouts})
	if err != nil {
		l.tb.Fatal(err)
	}
	listed := map[string]int{}
	isNew := func(subject string) bool {
		listed[subject]++
		return listed[subject] > l.listed[subject]
	}
	for _, item := range advice.Required(state, l.env.Clock.Now()) {
		clusters := clustersOf(item)
		if len(clusters) == 0 && isNew(cmp.Or(item.Policy, item.Name)+" "+item.Reason) {
			l.add(inStatus, item.Reason, item.What, nil)
		}
		if clusters = slices.DeleteFunc(clusters, func(path string) bool { return !isNew(path) }); len(clusters) > 0 {
			l.add(inStatus, item.Reason, item.What, clusters)
		}
	}
	l.listed = listed
}

func clustersOf(item advice.Item) []string {
	paths := clusterPath.FindAllString(item.Name, 1)
	for _, c := range item.Causes {
		if c.Cluster != "" && !slices.Contains(paths, c.Cluster) {
			paths = append(paths, c.Cluster)
		}
	}
	return paths
}

func (l *callLog) add(source, reason, message string, clusters []string) {
	slices.Sort(clusters)
	l.all = append(l.all, call{At: l.env.Clock.Now(), Source: source, Cluster: strings.Join(slices.Compact(clusters), " "), Reason: reason, Message: message})
}
