// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose

import (
	"context"
	"fmt"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/inventory"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/next"
)

// The code in preflight*.go runs checks on demand, through the hub or directly, and prints their results.

// CheckRun is one check in one cluster, and its result.
type CheckRun struct {
	Cluster  string              `json:"cluster"`
	Check    string              `json:"check"`
	Result   fleetv1.CheckResult `json:"result"`
	Message  string              `json:"message,omitempty"`
	Findings []fleetv1.Finding   `json:"findings,omitempty"`

	spec              fleetv1.CheckRunSpec
	managementCluster string
	// unread are the Findings about facts that are missing, and notes those that a correct fleet can have too.
	unread, notes []fleetv1.Finding
}

// NewCheckRun returns a run without a result. spec names the check and its parameters.
func NewCheckRun(wc *fleetv1.WorkloadCluster, spec fleetv1.CheckRunSpec) *CheckRun {
	spec.At, spec.WorkloadCluster, spec.Cluster = fleetv1.Manual, wc.Name, new(wc.Spec.Cluster)
	return &CheckRun{
		Cluster: wc.Path(), Check: spec.Check + string(spec.Builtin), Result: fleetv1.CheckUnknown, spec: spec, managementCluster: wc.Spec.ManagementCluster,
		Message: "the hub has not evaluated it in time",
	}
}

// Readiness returns the runs that check whether a cluster is ready for an upgrade. The exemptions of its policy's Checks apply.
func (f Fleet) Readiness(u next.Planned, spec fleetv1.CheckRunSpec) (runs []*CheckRun) {
	for _, spec.Builtin = range []fleetv1.Builtin{fleetv1.BuiltinDisruptionBudgets, fleetv1.BuiltinWebhooks, fleetv1.BuiltinRemovedAPIs} {
		runs = append(runs, NewCheckRun(u.Cluster, spec))
	}
	if u.Upgrade == nil {
		return runs
	}
	checks := model.NewChecks(nil, u.Policy.Spec.Checks, f.Checks, nil)
	exempts := func(rule fleetv1.PolicyCheck) bool {
		own := checks.Specs[rule.Name]
		return own != nil && len(own.ExemptBudgets) > 0 && rule.AppliesTo(u.Upgrade.Spec.Wave)
	}
	if i := slices.IndexFunc(checks.Rules, exempts); i >= 0 {
		runs[0].spec.Check = checks.Rules[i].Name
		runs[0].spec.Builtin = ""
	}
	return runs
}

// Obstacles returns a run with the findings of the table for each cluster, which need no request. addOns is a note that is printed once.
func (f Fleet) Obstacles(upgrades []next.Planned) (runs []*CheckRun, addOns string) {
	byPath := map[string]*CheckRun{}
	for _, u := range upgrades {
		if path := u.Cluster.Path(); byPath[path] == nil {
			byPath[path] = &CheckRun{Cluster: path, Check: "KnownObstacles", Result: fleetv1.CheckPassed}
			runs = append(runs, byPath[path])
		}
	}
	for _, found := range findings.Find(findings.Input{State: hubstate.New(f.Snapshot), Now: f.Now, Upgrades: upgrades}, findings.Preflight) {
		if found.Rule == findings.AddOns {
			addOns = max(addOns, found.Message) // The note for kubeadm includes the other.
		} else {
			byPath[found.Object].add(found, f.HubFlags)
		}
	}
	return runs, addOns
}

func (r *CheckRun) add(found findings.Finding, hubFlags string) {
	f := found.AsResult(hubFlags)
	r.Findings = append(r.Findings, f)
	switch {
	case !f.Warning:
		r.Result = fleetv1.CheckFailed
	case found.Obstacle.Unread:
		r.unread = append(r.unread, f)
		if r.Result == fleetv1.CheckPassed {
			r.Result = fleetv1.CheckUnknown
		}
	case found.Severity == findings.Note:
		r.notes = append(r.notes, f)
	}
}

func (r *CheckRun) set(s fleetv1.CheckRunStatus) {
	r.Result, r.Message, r.Findings = s.Result, s.Message, s.Findings
}

// Management is a client of a management cluster, and its configuration.
type Management struct {
	Reader client.Reader
	Config *rest.Config
}

// Direct evaluates built-in checks from this process. management has the clients by the name of the management cluster.
func Direct(ctx context.Context, management map[string]Management, runs []*CheckRun, now func() time.Time) {
	const atOnce = 12
	var group errgroup.Group
	group.SetLimit(atOnce)
	for _, r := range runs {
		group.Go(func() error {
			m := management[r.managementCluster]
			r.set(inventory.Preflight(ctx, m.Reader, m.Config, r.spec, now))
			return nil
		})
	}
	_ = group.Wait() // errors are results
}

// trialLabel has the same value on the CheckRuns of one command.
const trialLabel = "fleet.windlass.dev/trial"

// OnHub creates a CheckRun for each run and waits for the results until the timeout. id must be unique. The hub deletes the CheckRuns.
func OnHub(ctx context.Context, hub client.Client, namespace, id string, timeout time.Duration, runs []*CheckRun) error {
	byName, labels := map[string]*CheckRun{}, map[string]string{trialLabel: id}
	var requests []*fleetv1.CheckRun
	for i, r := range runs {
		name := fmt.Sprintf("manual-%s-%d", id, i+1)
		byName[name] = r
		requests = append(requests, &fleetv1.CheckRun{Namespace: namespace, Name: name, Labels: labels, Spec: r.spec})
	}
	for _, some := range [][]*fleetv1.CheckRun{requests[:1], requests[1:]} { // a refusal is reported once
		if err := kube.Create(ctx, hub, some...); err != nil {
			return err
		}
	}
	interval := 250*time.Millisecond + time.Duration(len(runs))*time.Millisecond
	err := wait.PollUntilContextTimeout(ctx, interval, timeout, false, func(context.Context) (bool, error) {
		stored, err := kube.List[fleetv1.CheckRun](ctx, hub, client.InNamespace(namespace), client.MatchingLabels(labels))
		for _, run := range stored {
			if r := byName[run.Name]; r != nil && run.Status.Result != "" {
				r.set(run.Status)
			}
			if run.Status.Done {
				delete(byName, run.Name)
			}
		}
		return len(byName) == 0, err
	})
	if wait.Interrupted(err) {
		return ctx.Err()
	}
	return err
}
