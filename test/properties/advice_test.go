// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"context"
	"html"
	"net/http"
	"net/http/httptest"
	"net/url"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/board"
	"github.com/windlass-dev/windlass/cmd/windlass/diagnose"
	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/virtual"
)

// advised remembers what checkAdvice has checked.
type advised struct {
	revision int
	// tried are the reasons and verbs of the steps that a hub has accepted.
	tried []string
	// actionsPage is kept because parsing its templates is slow.
	actionsPage http.HandlerFunc
}

func (f *randomFleet) state() *hubstate.State {
	s, err := hubstate.Read(context.Background(), f.Operator(), hubstate.Scope{Namespace: virtual.Namespace, With: hubstate.Rollouts})
	if err != nil {
		f.t.Fatal(err)
	}
	return s
}

// required returns the items that windlass status lists.
func (f *randomFleet) required() []advice.Item {
	r, _ := show.ReportOf(f.state(), "", f.Clock.Now())
	return r.Required
}

// checkAdvice compares doctor, the dashboard and the metrics with status, and tries the steps.
func (f *randomFleet) checkAdvice() {
	if f.advised.revision == f.Revision() {
		return
	}
	f.advised.revision = f.Revision()
	items := f.required()
	f.checkDoctor(items)
	f.checkDashboard(items)
	want := map[string]float64{}
	for _, item := range items {
		want[item.Kind+" "+item.Policy+" "+item.Reason]++
		f.checkSteps(item)
	}
	if diff := cmp.Diff(want, clitest.RequiredByMetrics(f.Env)); diff != "" {
		f.violates("disagreement", "(-status +metrics):\n%s", diff)
	}
	for _, ro := range f.unfinished() {
		if ro.Status.Until == fleetv1.UntilAct && !slices.ContainsFunc(items, func(item advice.Item) bool { return listsRollout(item, ro) }) {
			f.violates("disagreement", "rollout %s requires action, and is not listed", ro.Name)
		}
	}
}

// listsRollout includes the item of a cause that stops several rollouts: one that a minor upgrade shares with its patch policy, or
// one with a command for this rollout, as in an outage.
func listsRollout(item advice.Item, ro *fleetv1.Rollout) bool {
	continues := func(step advice.Step) bool { return isAction(step) && slices.Contains(step.Args, ro.Name) }
	return item.Name == ro.Name || slices.Contains(item.OtherPolicies, ro.Spec.Policy.Name) || slices.ContainsFunc(item.Steps, continues)
}

// fleetOnly may list only the kinds of the fleet API.
type fleetOnly struct{ client.WithWatch }

func (c fleetOnly) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	if reflect.TypeOf(list).Elem().PkgPath() != reflect.TypeFor[fleetv1.Rollout]().PkgPath() {
		return apierrors.NewForbidden(schema.GroupResource{}, "", nil)
	}
	return c.WithWatch.List(ctx, list, opts...)
}

func (f *randomFleet) diagnose() []diagnose.Finding {
	seen, err := diagnose.Collect(context.Background(), fleetOnly{f.Operator()}, virtual.Namespace)
	if err != nil {
		f.t.Fatal(err)
	}
	seen.Fleet.Leader = nil // a hub that is down has no metrics to compare
	return diagnose.Diagnose(seen, diagnose.CLIBuild{}, f.Clock.Now()).ToDo
}

func (f *randomFleet) checkDoctor(items []advice.Item) {
	got := f.diagnose()
	if !slices.EqualFunc(items, got, func(item advice.Item, found diagnose.Finding) bool {
		return strings.Contains(found.Message, item.Name) && found.Steps == term.Steps("    ", "", item.Steps, "")
	}) {
		f.violates("disagreement", "doctor lists %q", got)
	}
}

func (f *randomFleet) checkDashboard(items []advice.Item) {
	response := httptest.NewRecorder()
	if f.advised.actionsPage == nil {
		f.advised.actionsPage = board.ActionsPage(func() (*hubstate.State, time.Time) { return f.state(), f.Clock.Now() })
	}
	f.advised.actionsPage(response, httptest.NewRequest(http.MethodGet, "/actions", nil))
	page := html.UnescapeString(response.Body.String())
	items = items[:min(len(items), 12)] // the first page
	agrees := response.Code == http.StatusOK && strings.Count(page, `<ul class="next">`) == len(items)
	for _, item := range items {
		agrees = agrees && strings.Contains(page, item.What)
		for _, step := range item.Steps {
			// A button records a reason, which a catalog does not store. Only the CLI expedites.
			if strings.HasPrefix(step.Verb, "catalog ") || step.Verb == "expedite" {
				agrees = agrees && strings.Contains(page, step.Command("", ""))
			} else if isAction(step) {
				agrees = agrees && strings.Contains(page, "/act?"+url.Values{"w": step.Words()}.Encode())
			}
		}
	}
	if !agrees {
		f.violates("disagreement", "the dashboard shows\n%s", page)
	}
}

// isAction reports whether a step is a complete windlass command that changes the hub.
func isAction(step advice.Step) bool {
	hasPlaceholder := strings.Contains(strings.Join(step.Args, " "), "…")
	return step.Tool == "" && !step.ReadOnly && !hasPlaceholder && !slices.Contains([]string{"register", "cleanup", "policy new", "catalog add"}, step.Verb)
}

// checkSteps runs each step against a copy of the hub. A rollout needs more than cancel, unless its plan or its canaries are lost.
func (f *randomFleet) checkSteps(item advice.Item) {
	justChanged := func(cu *fleetv1.ClusterUpgrade) bool {
		return f.Clock.Since(fleetv1.Instant(cu.Status.Since)) < time.Second
	}
	if f.Hub == nil || slices.ContainsFunc(virtual.List[*fleetv1.ClusterUpgrade](f.Env), justChanged) {
		return // the hub has yet to react
	}
	for _, step := range item.Steps {
		if kind := item.Reason + " " + step.Verb; isAction(step) && !slices.Contains(f.advised.tried, kind) {
			f.advised.tried = append(f.advised.tried, kind)
			fork := f.Fork(f.t)
			if fork.StartHub(); approves(step) {
				fork.User = "another-reviewer"
			}
			args := append(strings.Fields(step.Verb), step.Words()[1:]...)
			if args[0] != "catalog" {
				args = append(args, "--reason=test")
			}
			if out, code := f.windlassIn(fork, args...); code != 0 {
				f.violates("dead end", "%s is refused: %s", step.Command("", ""), out)
			}
		}
	}
	continues := func(step advice.Step) bool {
		return reviewCommand(step) != "" || step.Verb != "cancel" && (!step.ReadOnly || step.Tool == advice.MemberKubectl)
	}
	if item.Kind != "Rollout" || slices.ContainsFunc(item.Steps, continues) || f.hasLostUpgrade(item.Name) || f.lostCanary(item.Name) {
		return
	}
	if len(item.Steps) == 0 || !f.continuesAfterCancel(item) {
		f.violates("dead end", "no step continues after: %s", item.What)
	}
}

// continuesAfterCancel cancels a rollout in a copy of the hub. Its policy must then start another one, or have no cluster behind.
func (f *randomFleet) continuesAfterCancel(item advice.Item) bool {
	fork := f.Fork(f.t)
	fork.StartHub()
	before := len(virtual.List[*fleetv1.Rollout](fork))
	if _, code := f.windlassIn(fork, "cancel", item.Name, "--reason=test"); code != 0 {
		return false
	}
	fork.Run(10 * time.Minute)
	isCurrent := func(p *fleetv1.RolloutPolicy) bool { return p.Name == item.Policy && p.Status.Behind == nil }
	return len(virtual.List[*fleetv1.Rollout](fork)) > before || slices.ContainsFunc(virtual.List[*fleetv1.RolloutPolicy](fork), isCurrent)
}

func (f *randomFleet) lostCanary(rollout string) bool {
	return slices.ContainsFunc(virtual.List[*fleetv1.ClusterUpgrade](f.Env), func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Spec.Rollout.Name == rollout && cu.Spec.Canary && (cu.Status.Phase == fleetv1.UpgradeRemoved || cu.Status.Phase == fleetv1.UpgradeIneligible)
	})
}
