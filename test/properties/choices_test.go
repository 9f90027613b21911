// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// A seed means another case as soon as a draw is added. A case is therefore stored as its choices, one "<label>: <value>" in each line.
// In a replay, a draw takes the next stored value of its label, or its first value if there is none. So give a new draw a new label,
// and list first the value with which it changes nothing.

const caseHeader = "# SPDX-FileCopyrightText: The Windlass Authors\n# SPDX-License-Identifier: Apache-2.0\n"

// choices makes the draws of one case.
type choices struct {
	// random is nil in a replay.
	random *rand.Rand
	// stored are the lines that a replay has yet to use, and made those of the draws so far.
	stored, made []string
}

func parseChoices(file string) (c choices) {
	for line := range strings.Lines(file) {
		if line = strings.TrimSpace(line); line != "" && !strings.HasPrefix(line, "#") {
			c.stored = append(c.stored, line)
		}
	}
	return c
}

func (c *choices) file() string { return caseHeader + strings.Join(c.made, "\n") + "\n" }

// choose returns the index of one of some names.
func (c *choices) choose(label string, names []string) (int, error) {
	return c.chooseWith(c.random, label, names)
}

func (c *choices) chooseWith(random *rand.Rand, label string, names []string) (int, error) {
	prefix, chosen := label+": ", 0
	if random != nil {
		chosen = random.IntN(len(names))
	}
	if next := slices.IndexFunc(c.stored, func(line string) bool { return strings.HasPrefix(line, prefix) }); next >= 0 {
		if chosen = slices.Index(names, strings.TrimPrefix(c.stored[next], prefix)); chosen < 0 {
			return 0, fmt.Errorf("the stored choice %q is not among %q", c.stored[next], slices.Compact(names))
		}
		c.stored = slices.Delete(c.stored, next, next+1)
	}
	c.made = append(c.made, prefix+names[chosen])
	return chosen, nil
}

// option names a value whose own text is not readable, or not stable.
type option[T any] struct {
	name  string
	value T
}

func (o option[T]) String() string { return o.name }

// nameOf returns the text under which a value is stored. For a function or a method, that is its name.
func nameOf[T any](value T) string {
	if v := reflect.ValueOf(value); v.Kind() == reflect.Func {
		name := strings.TrimSuffix(runtime.FuncForPC(v.Pointer()).Name(), "-fm")
		return name[strings.LastIndex(name, ".")+1:]
	}
	if name := strings.TrimSpace(fmt.Sprint(value)); name != "" {
		return name
	}
	return "none"
}

// oneOf draws with equal probabilities.
func oneOf[T any](f *randomFleet, label string, all ...T) T {
	var names []string
	for _, value := range all {
		names = append(names, nameOf(value))
	}
	chosen, err := f.t.choose(label, names)
	if err != nil {
		f.t.Fatal(err)
	}
	return all[chosen]
}

// oneIn is true once in n draws.
func (f *randomFleet) oneIn(n int, label string) bool {
	return oneOf(f, label, append(make([]bool, n-1), true)...)
}

// pick calls a function with one of some things, if there are any.
func pick[T any](f *randomFleet, all []T, do func(T)) {
	if len(all) > 0 {
		do(oneOf(f, "which", all...))
	}
}

// pickNamed is pick for things that a function names. It numbers those of the same name.
func pickNamed[T any](f *randomFleet, all []T, name func(T) string, do func(T)) {
	var options []option[T]
	count := map[string]int{}
	for _, value := range all {
		o := option[T]{name(value), value}
		if count[o.name]++; count[o.name] > 1 {
			o.name += fmt.Sprint(" #", count[o.name])
		}
		options = append(options, o)
	}
	pick(f, options, func(o option[T]) { do(o.value) })
}

// pickObject picks one of the hub's objects of a kind.
func pickObject[P client.Object](f *randomFleet, do func(P)) {
	all := virtual.List[P](f.Env)
	slices.SortStableFunc(all, func(a, b P) int { return a.GetCreationTimestamp().Compare(b.GetCreationTimestamp().Time) })
	pickNamed(f, all, func(o P) string { return f.describe(o) }, do)
}

// describe identifies an object without a generated name, which changes with the product.
func (f *randomFleet) describe(o client.Object) string {
	rollout := func(name string) string { return f.rollouts[name].policy + " to " + f.rollouts[name].target.Version }
	switch o := o.(type) {
	case *fleetv1.Rollout:
		return rollout(o.Name)
	case *fleetv1.ClusterUpgrade:
		return o.Spec.Cluster.Name + " in " + rollout(o.Spec.Rollout.Name)
	case *fleetv1.CheckRun:
		return o.Spec.Check + " at " + string(o.Spec.At)
	case *fleetv1.Freeze:
		return "Freeze"
	}
	return o.GetName()
}

func TestAReplayTakesItsChoicesByLabelAndValue(t *testing.T) {
	t.Parallel()
	type result struct {
		Values, Unused []string
		Fails          bool
	}
	for name, c := range map[string]struct {
		file string
		want result
	}{
		"values keep their order within a label": {"event: thaw\nevent: freeze\nwhich: eu-2", result{Values: []string{"thaw", "eu-2", "freeze"}}},
		"an unknown draw takes its first value":  {caseHeader + "event: thaw\nevent: thaw", result{Values: []string{"thaw", "eu-1", "thaw"}}},
		"a value that no longer exists fails":    {"which: eu-3", result{Values: []string{"freeze"}, Unused: []string{"which: eu-3"}, Fails: true}},
		"a choice that is not drawn is left":     {"pools: 2", result{Values: []string{"freeze", "eu-1", "freeze"}, Unused: []string{"pools: 2"}}},
	} {
		t.Run(name, func(t *testing.T) {
			replay, got := parseChoices(c.file), result{}
			names := map[string][]string{"event": {"freeze", "thaw"}, "which": {"eu-1", "eu-2"}}
			for _, label := range []string{"event", "which", "event"} {
				chosen, err := replay.choose(label, names[label])
				if got.Fails = err != nil; got.Fails {
					break
				}
				got.Values = append(got.Values, names[label][chosen])
			}
			got.Unused = append(got.Unused, replay.stored...)
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
