// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/demo/sandbox"
	"github.com/windlass-dev/windlass/test/k8sd"
)

const goodVersion = "v1.35.5"

// The hub reads each upgraded cluster again after ten seconds, so the four groups of clusters take a minute. All other waits are short.
const (
	refreshTime = 100 * time.Millisecond
	soak        = 2 * time.Second
	// No machine reaches the timeout of the good patch, even on a busy computer. That of the bad patch is awaited.
	goodPatchTimeout, badPatchTimeout = 2 * time.Minute, 6 * time.Second
)

// The demo shows these lines of the policy and of its plan. The log has the whole plan.
var (
	policyExcerpt = regexp.MustCompile(`(?m)^  (canaries:|waves:|checkWorkloads:|- \{name:).*\n`)
	planExcerpt   = regexp.MustCompile(`(?m)^(  Calendar .*(\n    .*)*|\w+: \d+ clusters?, from .*)\n`)
)

// inPlace takes a patch through the waves and windows of the sandbox, and then publishes a bad one.
func inPlace(ctx context.Context, d *demo) (err error) {
	d.printf("Starting a hub and three management clusters on real API servers. They have nine Canonical Kubernetes clusters at %s, "+
		"whose simulated machines are upgraded in place. The start takes about 20 seconds.", sandbox.FirstVersion)
	if d.sandbox, err = sandbox.Start(ctx, d.dir, io.MultiWriter(d.log, os.Stderr)); err != nil {
		return err
	}
	d.closers = append(d.closers, d.sandbox)
	d.sandbox.World.Sim().Default(k8sd.Done(refreshTime))
	d.canary = sandbox.PathOf(sandbox.Canary)
	if err := d.observe(ctx, map[string]int{"canaries": 1, "early": 2, "rest": 3}); err != nil {
		return err
	}
	d.times = sandbox.Times{Soak: soak, MachineTimeout: goodPatchTimeout, LateWindow: time.Now().Add(3 * time.Hour), SkipWorkloads: true}
	if err := d.sandbox.WritePolicy(d.times); err != nil {
		return err
	}
	for _, chapter := range []func(context.Context) error{d.showPlan, d.showWaves, d.showWindow, d.showBadPatch} {
		if err := chapter(ctx); err != nil {
			return err
		}
	}
	return errors.Join(d.verifyInPlace(), d.verifyReadme())
}

// apply writes the policy and its calendars with the current times, and applies them.
func (d *demo) apply(ctx context.Context) error {
	if err := d.sandbox.WritePolicy(d.times); err != nil {
		return err
	}
	return d.command(ctx, d.log, "kubectl apply -f "+sandbox.PolicyFile)
}

func (d *demo) showPlan(ctx context.Context) error {
	file := filepath.Join(d.dir, sandbox.PolicyFile)
	manifest, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	d.chapter("1. The policy in %s upgrades one cluster first, the canary, and then two waves. Each region has a maintenance window. "+
		"To save time, the canary must stay healthy for only %s, its soak, and workloads are not checked.", file, soak)
	d.printExcerpt(policyExcerpt, string(manifest))
	if err := d.command(ctx, d.log, "windlass catalog add snap "+goodVersion); err != nil {
		return err
	}
	var plan strings.Builder
	err = d.command(ctx, io.MultiWriter(&plan, d.log), "windlass plan -f "+sandbox.PolicyFile)
	d.printExcerpt(planExcerpt, plan.String())
	return err
}

func (d *demo) printExcerpt(lines *regexp.Regexp, text string) {
	for _, line := range lines.FindAllString(text, -1) {
		printLine(d.out, "  %s", strings.Join(strings.Fields(line), " "))
	}
}

func (d *demo) showWaves(ctx context.Context) error {
	d.chapter("2. The patch goes to the canary, and then wave by wave. A second user approves the last wave.")
	if err := d.applyAndApprove(ctx, "the canary is healthy"); err != nil {
		return err
	}
	const inOpenRegions = 6
	return d.followUntil(ctx, 1, func(ro show.Rollout) bool {
		return ro.Upgrades.Done >= inOpenRegions && ro.Why.Reason == policy.ReasonWindowClosed
	})
}

// applyAndApprove applies the policy and its calendars, and approves the last wave when that waits for it.
func (d *demo) applyAndApprove(ctx context.Context, reason string) error {
	if err := d.apply(ctx); err != nil {
		return err
	}
	if err := d.followUntil(ctx, 1, func(ro show.Rollout) bool { return ro.Why.Reason == policy.ReasonAwaitingApproval }); err != nil {
		return err
	}
	return d.command(ctx, d.log, fmt.Sprintf("windlass approve patches rest --context approver --reason %q", reason))
}

func (d *demo) showWindow(ctx context.Context) error {
	d.chapter("3. The region %s waits for its maintenance window. The status covers all three management clusters.", sandbox.LateRegion)
	if err := d.command(ctx, d.out, "windlass status"); err != nil {
		return err
	}
	d.chapter("Instead of waiting three hours, the demo moves that window to now. This changes the plan, so the wave needs another approval.")
	d.times.LateWindow = time.Now()
	if err := d.applyAndApprove(ctx, "an earlier window is fine"); err != nil {
		return err
	}
	return d.followUntil(ctx, 1, hasPhase(fleetv1.RolloutSucceeded))
}

func (d *demo) showBadPatch(ctx context.Context) error {
	d.chapter("4. The next patch leaves a Node NotReady, and stops at the canary. The demo first lowers the policy's machine.timeout to %s.",
		badPatchTimeout)
	d.times.MachineTimeout = badPatchTimeout
	if err := d.apply(ctx); err != nil {
		return err
	}
	if err := d.command(ctx, d.log, "windlass catalog add snap "+sandbox.BadVersion); err != nil {
		return err
	}
	return d.followUntil(ctx, 2, hasPhase(fleetv1.RolloutHalted))
}

// verifyInPlace fails the demo unless the machines have done what it has told.
func (d *demo) verifyInPlace() error {
	all := sandbox.Clusters()
	errs := []error{d.verifyOrder(len(all)+1, 0, len(all))}
	if got, want := len(d.sandbox.World.Sim().Log()), (len(all)+1)*sandbox.MachinesPerCluster; got != want {
		errs = append(errs, fmt.Errorf("%d refreshes were requested, expected %d", got, want))
	}
	others := slices.DeleteFunc(all, func(cluster string) bool { return cluster == sandbox.Canary })
	if got := d.sandbox.Running(goodVersion); !slices.Equal(got, others) {
		errs = append(errs, fmt.Errorf("%v run %s, expected %v", got, goodVersion, others))
	}
	for _, cluster := range others {
		if sandbox.RegionOf(cluster) == sandbox.LateRegion && len(d.sandbox.Refreshes(cluster, d.times.LateWindow)) != sandbox.MachinesPerCluster {
			errs = append(errs, fmt.Errorf("%s was not upgraded within its window", cluster))
		}
	}
	if err := errors.Join(errs...); err != nil {
		return err
	}
	d.chapter("Verified on the machines: the canary went first, the region %s waited for its window, and %s reached no other cluster.",
		sandbox.LateRegion, sandbox.BadVersion)
	return nil
}
