// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act_test

import (
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/act"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/golden"
)

// actionCases holds the commands under test, keyed by the name of the golden file.
var actionCases = map[string]struct {
	options act.Options
	do      func(*testing.T, *act.Commands) error
}{
	"retry": {do: func(t *testing.T, p *act.Commands) error {
		return p.Do(t.Context(), act.Action{Verb: fleetv1.VerbRetry, Rollout: "k8s-1-33", Failed: true})
	}},
	"retry-yaml": {act.Options{Output: "yaml", Reference: "INC4711"}, func(t *testing.T, p *act.Commands) error {
		return p.Do(t.Context(), act.Action{Verb: fleetv1.VerbRetry, Rollout: "k8s-1-33", Clusters: []string{"eu-1", "mgmt-a/shop/eu-2", "eu-1"}})
	}},
	"upgrade-now-yaml": {act.Options{Output: "yaml", DryRun: "server"}, func(t *testing.T, p *act.Commands) error {
		return p.Do(t.Context(), act.Action{
			Verb: fleetv1.VerbUpgradeNow, Rollout: "k8s-1-33-bd968", Clusters: []string{"mgmt-a/shop/eu-3"}, Until: now.Add(4 * time.Hour),
			Bypass: []string{"calendar", "Freeze"},
		})
	}},
	"cancel-dry-run": {act.Options{DryRun: "server"}, func(t *testing.T, p *act.Commands) error {
		return p.Do(t.Context(), act.Action{Verb: fleetv1.VerbCancel, Rollout: "k8s-1-33"})
	}},
	"approve": {do: func(t *testing.T, p *act.Commands) error {
		return p.Approve(t.Context(), fleetv1.DecisionApproved, "k8s-1-33", "")
	}},
	"approve-ended-wave": {do: func(t *testing.T, p *act.Commands) error {
		return p.Approve(t.Context(), fleetv1.DecisionApproved, "k8s-1-33", "first")
	}},
	"reject": {do: func(t *testing.T, p *act.Commands) error {
		return p.Approve(t.Context(), fleetv1.DecisionRejected, "k8s-1-33", "early")
	}},
	"approve-yaml": {act.Options{Output: "yaml"}, func(t *testing.T, p *act.Commands) error {
		return p.Approve(t.Context(), fleetv1.DecisionApproved, "k8s-1-33", "")
	}},
	"freeze": {do: func(t *testing.T, p *act.Commands) error {
		return p.Freeze(t.Context(), act.Scope{All: true}, time.Time{}, time.Time{})
	}},
	"freeze-yaml": {act.Options{Output: "yaml"}, func(t *testing.T, p *act.Commands) error {
		return p.Freeze(t.Context(), act.Scope{Clusters: []string{"eu-1"}}, now, now.Add(time.Hour))
	}},
	"thaw": {do: func(t *testing.T, p *act.Commands) error { return p.Thaw(t.Context(), "freeze-all-4d2kq") }},
	"thaw-yaml": {act.Options{Output: "yaml", Reference: "INC4711"}, func(t *testing.T, p *act.Commands) error {
		return p.Thaw(t.Context(), "freeze-all-4d2kq")
	}},
	"thaw-before-it-begins": {do: func(t *testing.T, p *act.Commands) error { return p.Thaw(t.Context(), "holidays") }},
}

func TestActionOutputMatchesGoldenFiles(t *testing.T) {
	base := newFixture(t)
	for name, c := range actionCases {
		t.Run(name, func(t *testing.T) {
			w := base.fork(t)
			if strings.HasPrefix(name, "thaw") {
				w.freeze()
			}
			p, out := w.person(c.options)
			if err := c.do(t, p); err != nil {
				t.Fatal(err)
			}
			if !strings.HasSuffix(name, "yaml") {
				golden.Fits(t, 80, out.String())
			}
			digest := w.rollout().Status.Digest
			masked := strings.NewReplacer(digest, "<digest>", policy.ShortDigest(digest), "<short digest>")
			golden.Equal(t, "testdata/"+name+".txt", masked.Replace(out.String()))
		})
	}
}

func TestADryRunAndAPrintedObjectChangeNothing(t *testing.T) {
	base := newFixture(t)
	for name, c := range actionCases {
		for _, options := range []act.Options{{DryRun: "server"}, {Output: "yaml"}} {
			if name == "thaw-before-it-begins" && options.Output != "" {
				continue // there is nothing to print
			}
			w := base.fork(t)
			w.freeze()
			before := w.Revision()
			p, _ := w.person(options)
			if err := c.do(t, p); err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			if w.Revision() != before {
				t.Errorf("%s with %+v wrote to the hub", name, options)
			}
		}
	}
}

func TestThawRecordsWhoLiftedTheFreeze(t *testing.T) {
	w := newFixture(t)
	w.freeze()
	p, _ := w.person(act.Options{})
	if err := p.Thaw(t.Context(), "freeze-all-4d2kq"); err != nil {
		t.Fatal(err)
	}
	var got fleetv1.Freeze
	if err := w.Operator().Get(t.Context(), client.ObjectKey{Namespace: "fleet", Name: "freeze-all-4d2kq"}, &got); err != nil {
		t.Fatal(err)
	}
	want := "nodes lose their disks; ended: disk replaced"
	if !got.Spec.Until.Time.Equal(now) || got.Spec.Reason != want || got.Spec.By != "jane@example.com" ||
		got.Spec.LiftedBy != "oncall@example.com" {
		t.Errorf("%+v", got.Spec)
	}
}

func TestInvalidRequestsReturnAnExplanation(t *testing.T) {
	base := newFixture(t)
	base.freeze()
	do := func(a act.Action) func(*testing.T, *act.Commands) error {
		return func(t *testing.T, p *act.Commands) error { return p.Do(t.Context(), a) }
	}
	retry := func(clusters ...string) func(*testing.T, *act.Commands) error {
		return do(act.Action{Verb: fleetv1.VerbRetry, Rollout: "k8s-1-33", Clusters: clusters})
	}
	for name, c := range map[string]struct {
		do   func(*testing.T, *act.Commands) error
		want string
	}{
		"the hub refuses": {
			do(act.Action{Verb: fleetv1.VerbResume, Rollout: "k8s-1-33"}), "refused: the rollout is not halted: it is AwaitingApproval",
		},
		"a misspelt policy": {
			do(act.Action{Verb: fleetv1.VerbCancel, Rollout: "k8s-1-3"}),
			`there is no rollout or policy "k8s-1-3" in namespace "fleet"; did you mean k8s-1-33? available: k8s-1-33, k8s-1-34`,
		},
		"a policy without a rollout": {
			do(act.Action{Verb: fleetv1.VerbCancel, Rollout: "k8s-1-34"}), "policy k8s-1-34 has no rollout yet",
		},
		"no cluster":        {retry(), "specify the clusters, for example: windlass retry k8s-1-33 eu-1 -n fleet; or use --failed"},
		"an unknown one":    {retry("us-1"), `there is no cluster "us-1" in rollout k8s-1-33-bd968; available: mgmt-a/shop/eu-1`},
		"one of two":        {retry("eu-3"), `2 clusters are named "eu-3"; specify one of: mgmt-a/shop/eu-3, mgmt-b/shop/eu-3`},
		"an unknown bypass": {do(act.Action{Rollout: "k8s-1-33", Bypass: []string{"quorum"}}), "use calendar, freeze, deferral, checks, health or obstacles"},
		"an unknown wave": {func(t *testing.T, p *act.Commands) error {
			return p.Approve(t.Context(), fleetv1.DecisionApproved, "k8s-1-33", "erly")
		}, `has no wave "erly"; did you mean early?`},
		"a Freeze of nothing": {func(t *testing.T, p *act.Commands) error {
			return p.Freeze(t.Context(), act.Scope{}, time.Time{}, time.Time{})
		}, "exactly one of --all, --policy, --cluster and --management-cluster"},
		"a Freeze of a misspelt management cluster": {func(t *testing.T, p *act.Commands) error {
			return p.Freeze(t.Context(), act.Scope{ManagementClusters: []string{"mgmt-aa"}}, time.Time{}, time.Time{})
		}, `there is no "mgmt-aa" in namespace "fleet"; did you mean mgmt-a?`},
		"an unknown Freeze": {func(t *testing.T, p *act.Commands) error {
			return p.Thaw(t.Context(), "stop")
		}, `there is no Freeze "stop" in namespace "fleet"; available: freeze-all-4d2kq, holidays`},
	} {
		t.Run(name, func(t *testing.T) {
			p, _ := base.fork(t).person(act.Options{})
			if err := c.do(t, p); err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("said %v, want %q in it", err, c.want)
			}
		})
	}
}

func TestAnUnprocessedRequestIsReported(t *testing.T) {
	w := newFixture(t)
	w.StopHub()
	p, _ := w.person(act.Options{Timeout: time.Millisecond})
	err := p.Do(t.Context(), act.Action{Verb: fleetv1.VerbCancel, Rollout: "k8s-1-33"})
	want := "the hub has not processed the request (--timeout 1ms). RolloutAction cancel-k8s-1-33-bd968-x7k2p exists"
	if _, unconfirmed := errors.AsType[act.UnconfirmedError](err); !unconfirmed || !strings.Contains(err.Error(), want) {
		t.Errorf("said %v", err)
	}
}

func TestADeniedRequestIncludesAdvice(t *testing.T) {
	forbidden := func(message string) error {
		return &apierrors.StatusError{ErrStatus: metav1.Status{Reason: metav1.StatusReasonForbidden, Code: http.StatusForbidden, Message: message}}
	}
	w := newFixture(t)
	for message, want := range map[string]string{
		`rolloutactions.fleet.windlass.dev is forbidden: User "vera" cannot create resource "rolloutactions"`: "; this requires the ClusterRole windlass-editor",
		`ValidatingAdmissionPolicy 'windlass-verbs' denied request: spec.verb: you need the verb cancel`:      "you need the verb cancel",
	} {
		p, _ := w.person(act.Options{})
		p.Hub = w.denying(forbidden(message))
		err := p.Do(t.Context(), act.Action{Verb: fleetv1.VerbCancel, Rollout: "k8s-1-33"})
		var denied *act.DeniedError
		if !errors.As(err, &denied) || !strings.HasPrefix(err.Error(), message) || !strings.HasSuffix(err.Error(), want) {
			t.Errorf("said %v", err)
		}
	}
}

func TestAReasonIsRequired(t *testing.T) {
	for name, c := range map[string]struct {
		options act.Options
		want    string
	}{
		"no reason":            {act.Options{}, `--reason is required, for example --reason "disk replaced"`},
		"a dry run of kubectl": {act.Options{Reason: "x", DryRun: "client"}, "use -o yaml"},
		"an unknown dry run":   {act.Options{Reason: "x", DryRun: "yes"}, "use --dry-run=server"},
		"an unknown output":    {act.Options{Reason: "x", Output: "wide"}, "use text, json or yaml"},
	} {
		if err := c.options.Check("disk replaced"); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: said %v", name, err)
		}
	}
}
