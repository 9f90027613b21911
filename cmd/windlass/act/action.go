// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/rollout"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

// Action describes a RolloutAction to create.
type Action struct {
	Verb fleetv1.Verb
	// Rollout is the name of a Rollout, or of a policy to select its current Rollout. Rollback finds it by its cluster.
	Rollout string
	// Clusters holds cluster paths or unique suffixes of them. Failed adds all failed clusters.
	Clusters []string
	Failed   bool
	// Until is when UpgradeNow expires. It defaults to one day from now.
	Until time.Time
	// Bypass lists the gates that UpgradeNow ignores: calendar, freeze, deferral, checks, health or obstacles.
	Bypass []string
	// CountAsVerified sets spec.countAsVerified of the RolloutAction.
	CountAsVerified bool
}

// Command is the name of a verb on the command line.
func Command(v fleetv1.Verb) string {
	if v == fleetv1.VerbUpgradeNow {
		return "upgrade-now"
	}
	return strings.ToLower(string(v))
}

// nounOf names a verb in a sentence.
func nounOf(v fleetv1.Verb) string {
	if v == fleetv1.VerbUpgradeNow {
		return "an immediate upgrade"
	}
	return string(v)
}

// Do creates a RolloutAction and prints its result.
func (p *Commands) Do(ctx context.Context, a Action) error {
	if a.Verb == fleetv1.VerbRollback {
		return rollbackCommand{p}.rollBack(ctx, a)
	}
	err := p.actOnRollout(ctx, a)
	if err != nil && a.Verb == fleetv1.VerbUpgradeNow && p.explainUnlisted(ctx, a) {
		return err
	}
	return p.withExpediteHint(ctx, a, err)
}

func (p *Commands) actOnRollout(ctx context.Context, a Action) error {
	bypass, err := a.bypass()
	if err != nil {
		return err
	}
	if a, err = p.withRolloutOfCluster(ctx, a); err != nil {
		return err
	}
	ro, err := p.rolloutOf(ctx, a)
	if err != nil {
		p.suggestContinuing(ctx, a.Verb, a.Rollout)
		return err
	}
	named, err := p.selectedClusters(ctx, a, ro)
	if err != nil {
		if len(a.Clusters) == 0 {
			p.suggestContinuing(ctx, a.Verb, ro.Name)
		}
		return err
	}
	exact, err := p.exactArgs(ctx, a, ro, named)
	if err != nil {
		return err
	}
	by, err := p.userName(ctx)
	if err != nil {
		return err
	}
	o := &fleetv1.RolloutAction{
		ObjectMeta: p.meta(Command(a.Verb), ro.Name),
		Spec: fleetv1.RolloutActionSpec{
			Rollout: ro.Name, Verb: a.Verb, Clusters: named, Until: fleetv1.WholeSeconds(a.Until), Bypass: bypass,
			Reason: p.Reason, Reference: p.Reference, By: by, CountAsVerified: a.CountAsVerified,
		},
	}
	of := "rollout " + ro.Name
	if len(named) > 0 {
		of = strings.Join(named, ", ") + " in " + of
	}
	p.printf("%s requests %s of %s.", by, nounOf(a.Verb), of)
	if err := p.preview(ctx, o); err != nil {
		p.suggestContinuing(ctx, a.Verb, ro.Name)
		return err
	}
	done, err := p.submit(ctx, actionRequest(o, exact))
	switch {
	case done && a.Verb == fleetv1.VerbUpgradeNow:
		p.suggest("Check its remaining start conditions with:", fmt.Sprintf("%s explain %s -n %s", p.Program, named[0], p.Namespace))
	case done:
		p.suggest("Follow it with:", fmt.Sprintf("%s watch %s -n %s", p.Program, ro.Spec.Policy.Name, p.Namespace))
	case o.Status.Result == fleetv1.ActionRefused:
		p.suggestContinuing(ctx, a.Verb, ro.Name)
	}
	return err
}

// preview returns the hub's refusal of a dry run, which the API server would accept.
func (p *Commands) preview(ctx context.Context, a *fleetv1.RolloutAction) error {
	if !p.isDryRun() {
		return nil
	}
	s, err := p.readState(ctx, hubstate.Rollouts|hubstate.CheckRuns)
	// Freezes refuse no action, and a tenant may not list those of the hub.
	if err != nil || s.Lacks(model.HubKinds&^model.KindHubFreeze) {
		return nil //nolint:nilerr // A user who may read only some kinds still gets the answer of the API server.
	}
	ro := s.Rollout(p.Namespace, a.Spec.Rollout)
	if ro == nil { // Only the hub knows whether a deleted one can be restarted.
		return nil
	}
	if why := rollout.Refusal(s.Hub(ro), a, p.Now); why != "" {
		return &RefusedError{why}
	}
	return nil
}

func (p *Commands) readState(ctx context.Context, with model.Kinds) (*hubstate.State, error) {
	return hubstate.Read(ctx, p.Hub, hubstate.Scope{Namespace: p.Namespace, HubNamespace: config.Namespace, With: with})
}

func (p *Commands) rolloutOf(ctx context.Context, a Action) (*fleetv1.Rollout, error) {
	if a.Verb == fleetv1.VerbRestart {
		return p.rolloutToRestart(ctx, a.Rollout)
	}
	return p.rollout(ctx, a.Rollout, a.Clusters...)
}

// actionRequest returns the request for a RolloutAction. exact is as in request.
func actionRequest(o *fleetv1.RolloutAction, exact []string) request {
	role := editor
	if o.Spec.Verb == fleetv1.VerbUpgradeNow || o.Spec.Verb == fleetv1.VerbExpedite {
		role = emergency
	}
	result := func() (string, error) {
		switch o.Status.Result {
		case fleetv1.ActionDone:
			return "Done: " + o.Status.Message, nil
		case fleetv1.ActionRefused:
			return "", &RefusedError{o.Status.Message}
		}
		return "", nil
	}
	return request{kind: "RolloutAction", object: o, list: &fleetv1.RolloutActionList{}, role: role, exact: exact, result: result}
}

// selectedClusters returns the paths of the clusters that an action applies to.
func (p *Commands) selectedClusters(ctx context.Context, a Action, ro *fleetv1.Rollout) ([]string, error) {
	if !AboutClusters(a.Verb) {
		return nil, nil
	}
	upgrades, err := p.upgrades(ctx, ro)
	if err != nil {
		return nil, err
	}
	if a.Failed {
		a.Clusters = slices.Concat(a.Clusters, failedPaths(upgrades))
	}
	found, err := clusters(a.Clusters, "rollout "+ro.Name, pathsOf(upgrades))
	switch {
	case err != nil || len(found) > 0:
		return found, err
	case a.Failed:
		return nil, fmt.Errorf("no cluster of rollout %s has failed", ro.Name)
	}
	example := fmt.Sprintf("specify the clusters, for example: %s %s %s eu-1 -n %s", p.Program, Command(a.Verb), a.Rollout, p.Namespace)
	if a.Verb == fleetv1.VerbRetry {
		example += "; or use --failed for all that failed"
	}
	return nil, errors.New(example)
}

// AboutClusters reports whether a verb applies to individual clusters rather than to the whole rollout.
func AboutClusters(v fleetv1.Verb) bool {
	return v == fleetv1.VerbRetry || v == fleetv1.VerbSkip || v == fleetv1.VerbUpgradeNow || v == fleetv1.VerbRollback
}

func (a Action) bypass() ([]fleetv1.Bypass, error) {
	known := map[string]fleetv1.Bypass{
		"calendar": fleetv1.BypassCalendar, "freeze": fleetv1.BypassFreeze, "deferral": fleetv1.BypassDeferral, "checks": fleetv1.BypassChecks,
		"health": fleetv1.BypassHealth, "obstacles": fleetv1.BypassObstacles,
	}
	var all []fleetv1.Bypass
	for _, name := range a.Bypass {
		b, found := known[strings.ToLower(name)]
		if !found {
			return nil, fmt.Errorf("unknown value %q for --bypass; use calendar, freeze, deferral, checks, health or obstacles", name)
		}
		all = append(all, b)
	}
	return all, nil
}
