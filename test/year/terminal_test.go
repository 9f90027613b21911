// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/cli"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/virtual"
)

type output struct {
	stdout, stderr string
	code           int
}

// execute runs the real CLI.
func (f *fleet) execute(args ...string) output {
	var stdout, stderr strings.Builder
	code := cli.Dependencies{
		Connect: func(cfg *rest.Config) (client.WithWatch, error) { return clitest.ConnectTo(f.Env, cfg) },
		Now:     f.now,
		Suffix: func() string {
			f.suffixes++
			return strconv.Itoa(f.suffixes)
		},
	}.Run(f.t.Context(), slices.Concat([]string{"windlass"}, args, []string{"--kubeconfig", f.kubeconfig}), &stdout, &stderr)
	return output{stdout.String(), stderr.String(), code}
}

func (f *fleet) mustExecute(args ...string) output {
	out := f.execute(args...)
	if out.code != 0 {
		f.fail("windlass %s exits with %d:\n%s%s", strings.Join(args, " "), out.code, out.stdout, out.stderr)
	}
	return out
}

// terminal runs and counts the commands of a person. None of them may fail.
type terminal struct {
	*fleet
	// commands counts by the program and its verb.
	commands map[string]int
}

func (t *terminal) count(command string, args ...string) {
	t.commands[command]++
	t.note("$ %s %s", command, strings.Join(args, " "))
}

func (t *terminal) windlass(verb string, args ...string) string {
	t.count("windlass "+verb, args...)
	if kind, found := map[string]string{"cancel": "Cancel", "restart": "Restart", "upgrade-now": "UpgradeNow", "rollback": "Rollback"}[verb]; found {
		t.actions = append(t.actions, entry{kind, args[0], period{from: t.now()}})
		t.entries = append(t.entries, entry{kind: kind, from: t.now()})
	}
	out := t.mustExecute(append(strings.Fields(verb), args...)...)
	if *showDetails {
		t.note("\n%s%s", out.stdout, out.stderr)
	}
	return out.stdout
}

func (f *fleet) parse(manifests string) *model.Snapshot {
	all, err := input.Read(strings.NewReader(manifests), input.Stdin)
	if err != nil {
		f.fail("%v in\n%s", err, manifests)
	}
	return all
}

// apply is kubectl apply for new objects.
func (t *terminal) apply(all *model.Snapshot) {
	t.count("kubectl apply")
	t.createAll(all)
}

func (f *fleet) createAll(all *model.Snapshot) {
	f.Create(slices.Concat(asObjects(all.Catalogs), asObjects(all.Checks), asObjects(all.Calendars), asObjects(all.Policies))...)
}

func asObjects[P client.Object](all []P) (objects []client.Object) {
	for _, o := range all {
		objects = append(objects, o)
	}
	return objects
}

// kubectl has the effect of a command for one object on the hub. The last argument is the annotation or the patch.
func (t *terminal) kubectl(verb string, args ...string) {
	t.count("kubectl "+verb, args...)
	meta := metav1.ObjectMeta{Namespace: virtual.Namespace, Name: args[1]}
	o, known := map[string]client.Object{
		"rolloutpolicy":       &fleetv1.RolloutPolicy{ObjectMeta: meta},
		"maintenancecalendar": &fleetv1.MaintenanceCalendar{ObjectMeta: meta},
	}[args[0]]
	if !known || !slices.Contains([]string{"delete", "annotate", "patch"}, verb) {
		t.fail("kubectl %s %s is not simulated", verb, args[0])
	}
	patch, patchType := args[len(args)-1], types.MergePatchType
	switch {
	case verb == "delete":
		t.Delete(o)
		return
	case verb == "annotate":
		key, value, _ := strings.Cut(patch, "=")
		patch = fmt.Sprintf(`{"metadata": {"annotations": {%q: %q}}}`, key, value)
	case slices.Contains(args, "--type=json"):
		patchType = types.JSONPatchType
	}
	if err := t.Operator().Patch(t.t.Context(), o, client.RawPatch(patchType, []byte(patch))); err != nil {
		t.fail("kubectl %s fails: %v", verb, err)
	}
}
