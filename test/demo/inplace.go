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
)

const goodVersion = "v1.35.5"

// The demo shows these lines of the policy and of its plan. The log has the whole plan.
var (
	policyExcerpt = regexp.MustCompile(`(?m)^  (canaries:|waves:|- \{name:).*\n`)
	planExcerpt   = regexp.MustCompile(`(?m)^(  Calendar .*(\n    .*)*|\w+: \d+ clusters?, from .*)\n`)
)

// inPlace takes a patch through the waves and windows of the sandbox, and then publishes a bad one.
func inPlace(ctx context.Context, d *demo) (err error) {
	d.printf("Starting a hub and three management clusters on real API servers. They have nine Canonical Kubernetes clusters at %s, "+
		"whose simulated machines are upgraded in place.", sandbox.FirstVersion)
	if d.sandbox, err = sandbox.Start(ctx, d.dir, io.MultiWriter(d.log, os.Stderr)); err != nil {
		return err
	}
	d.closers = append(d.closers, d.sandbox)
	d.canary = sandbox.PathOf(sandbox.Canary)
	if err := d.observe(ctx, map[string]int{"canaries": 1, "early": 2, "rest": 3}); err != nil {
		return err
	}
	// The other regions take about three minutes, and a window opens at a whole minute.
	lateWindow := time.Now().Add(200*time.Second + time.Minute).Truncate(time.Minute)
	if err := d.sandbox.WritePolicy(sandbox.Times{Soak: 10 * time.Second, MachineTimeout: 45 * time.Second, LateWindow: lateWindow}); err != nil {
		return err
	}
	for _, chapter := range []func(context.Context) error{d.showPlan, d.showWaves, d.showWindow, d.showBadPatch} {
		if err := chapter(ctx); err != nil {
			return err
		}
	}
	return d.verifyInPlace(lateWindow)
}

func (d *demo) showPlan(ctx context.Context) error {
	file := filepath.Join(d.dir, sandbox.PolicyFile)
	manifest, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	d.chapter("1. The policy in %s has a canary, two waves and regional windows.", file)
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
	if err := d.command(ctx, d.log, "kubectl apply -f "+sandbox.PolicyFile); err != nil {
		return err
	}
	if err := d.followUntil(ctx, 1, func(ro show.Rollout) bool { return ro.Why.Reason == policy.ReasonAwaitingApproval }); err != nil {
		return err
	}
	if err := d.command(ctx, d.log, `windlass approve patches rest --context approver --reason "the canary is healthy"`); err != nil {
		return err
	}
	const inOpenRegions = 6
	return d.followUntil(ctx, 1, func(ro show.Rollout) bool { return ro.Upgrades.Done >= inOpenRegions })
}

func (d *demo) showWindow(ctx context.Context) error {
	d.chapter("3. The region %s waits for its maintenance window. One status covers all management clusters.", sandbox.LateRegion)
	if err := d.command(ctx, d.out, "windlass status"); err != nil {
		return err
	}
	printLine(d.out, "")
	return d.followUntil(ctx, 1, hasPhase(fleetv1.RolloutSucceeded))
}

func (d *demo) showBadPatch(ctx context.Context) error {
	d.chapter("4. The next patch leaves a Node NotReady. It stops at the canary.")
	if err := d.command(ctx, d.log, "windlass catalog add snap "+sandbox.BadVersion); err != nil {
		return err
	}
	return d.followUntil(ctx, 2, hasPhase(fleetv1.RolloutHalted))
}

// verifyInPlace fails the demo unless the machines have done what it has told.
func (d *demo) verifyInPlace(lateWindow time.Time) error {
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
		if sandbox.RegionOf(cluster) == sandbox.LateRegion && len(d.sandbox.Refreshes(cluster, lateWindow)) != sandbox.MachinesPerCluster {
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
