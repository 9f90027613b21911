// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/virtual"
)

// TestNoReleaseGetsPastACanary publishes good and bad releases in a row, and a good one at the end.
func TestNoReleaseGetsPastACanary(t *testing.T) {
	t.Parallel()
	checkProperty(t, "trials", 2)
}

func checkTrials(t *testCase) {
	f := newTrialFleet(t)
	for range oneOf(f.randomFleet, "releases", 1, 2, 2, 3) {
		f.drawAvailability()
		f.drawPublication()
		if f.oneIn(4, "the next release comes early") {
			f.advance(oneOf(f.randomFleet, "after", time.Minute, 5*time.Minute, 15*time.Minute))
			continue
		}
		f.awaitReleaseOrStop()
		if !f.automatic || f.oneIn(4, "the operator reacts") {
			pickNamed(f.randomFleet, f.offeredSteps(), func(step advice.Step) string { return step.Verb }, f.take)
		}
	}
	f.finishWithGoodRelease()
}

func (f *trialFleet) drawAvailability() {
	c := f.members[0]
	if f.oneIn(3, "not the canary") {
		c = oneOf(f.randomFleet, "cluster", f.members[1:]...)
	}
	if c.unavailable && f.oneIn(2, "available") {
		f.makeAvailable(c)
	} else if !c.unavailable && f.oneIn(4, "unavailable") {
		f.makeUnavailable(c)
	}
}

func (f *trialFleet) drawPublication() {
	qualities := []string{goodImage, unbootableImage}
	if f.checksApplication {
		qualities = append(qualities, breakingImage)
	}
	c := oneOf(f.randomFleet, "for", f.members...)
	if r := f.releases[c.minor]; len(r.images) > 0 && f.oneIn(3, "only one region") {
		r.images[c.region] = f.build(qualities...)
		f.publishRelease(c.minor)
		return
	}
	f.drawRelease(c.minor, qualities...)
}

// advance lets time pass, checks the invariants, and gives one approval wherever status requests some.
func (f *trialFleet) advance(d time.Duration) {
	f.Run(d)
	if len(f.judge.Violations) > 0 {
		f.violates("judge", "%s", strings.Join(f.judge.Violations, "\n"))
	}
	f.approve()
}

// listedStops returns what status lists, except for approvals.
func (f *trialFleet) listedStops() []advice.Item {
	return slices.DeleteFunc(f.required(), func(item advice.Item) bool { return slices.ContainsFunc(item.Steps, approves) })
}

// lagging returns the available clusters whose nodes lack the newest image.
func (f *trialFleet) lagging() (names []string) {
	for _, c := range f.members {
		want := f.releases[c.minor].images[c.region]
		if want != "" && !c.unavailable && !slices.Equal(f.imagesIn(c), []string{want}) {
			names = append(names, c.name)
		}
	}
	return names
}

// await polls less and less often, since most of a long wait is idle.
func (f *trialFleet) await(limit time.Duration, done func() bool) bool {
	for start := f.Clock.Now(); f.Clock.Since(start) < limit; {
		f.advance(min(4*time.Minute+f.Clock.Since(start)/8, 15*time.Minute))
		if done() {
			return true
		}
	}
	return false
}

// awaitReleaseOrStop requires that the fleet gets its images or rolls back a bad one, or that status lists a stop with commands that
// the hub accepts.
func (f *trialFleet) awaitReleaseOrStop() {
	ended := f.await(6*time.Hour+3*f.soak, func() bool {
		return f.hasOrUndidEachRelease() || len(f.listedStops()) > 0 || f.waitsForPerson()
	})
	if !ended {
		f.violates("dead end", "%v lack their image, and no action is required", f.lagging())
	}
	f.advance(5 * time.Minute)
	f.checkAdvice()
}

// hasOrUndidEachRelease reports whether each cluster has the newest image, unless a bad image of that release was rolled back.
func (f *trialFleet) hasOrUndidEachRelease() bool {
	lagging := f.lagging()
	return !slices.ContainsFunc(f.members, func(c *trialCluster) bool {
		images := slices.Collect(maps.Values(f.releases[c.minor].images))
		return slices.Contains(lagging, c.name) && !slices.ContainsFunc(images, f.wasUndone)
	})
}

// wasUndone reports whether a bad image has reached a cluster, and no node runs it any more.
func (f *trialFleet) wasUndone(name string) bool {
	tried := slices.ContainsFunc(f.images, func(image *trialImage) bool { return image.name == name && image.booted })
	runs := slices.ContainsFunc(f.members, func(c *trialCluster) bool { return slices.Contains(f.imagesIn(c), name) })
	return f.rollsBack && tried && !runs && !strings.HasPrefix(name, goodImage)
}

// waitsForPerson reports whether a person has caused the lag: the operator, or a cluster owner for whom the hub has days of patience.
func (f *trialFleet) waitsForPerson() bool {
	if f.abandoned && len(f.unfinished()) == 0 {
		return true
	}
	return slices.ContainsFunc(f.members, func(c *trialCluster) bool { return c.unavailable && !f.canPassOver(c) })
}

// canPassOver reports whether the others must get their releases while a cluster is unavailable.
func (f *trialFleet) canPassOver(c *trialCluster) bool {
	return f.automatic && !c.interrupted
}

// offeredSteps returns the commands that status lists for stops.
func (f *trialFleet) offeredSteps() (steps []advice.Step) {
	for _, item := range f.listedStops() {
		for _, step := range item.Steps {
			if isAction(step) && item.Hold == nil && !strings.HasPrefix(step.Verb, "catalog") {
				steps = append(steps, step)
			}
		}
	}
	return steps
}

// take runs a command, and records what the operator has given up.
func (f *trialFleet) take(step advice.Step) {
	for _, c := range f.members {
		skipped := step.Verb == "skip" && strings.Contains(step.Command("", ""), "/"+c.name)
		c.stopped = c.stopped || skipped || step.Verb == "cancel" || step.Verb == "restart"
	}
	f.abandoned = f.abandoned || step.Verb != "retry"
	f.runCommand(step.Command("", ""))
	f.advance(5 * time.Minute)
}

// finishWithGoodRelease requires that it reaches all available clusters. Only manual recovery may need commands, to end earlier rollouts.
func (f *trialFleet) finishWithGoodRelease() {
	for _, c := range f.members {
		if !c.unavailable {
			continue
		}
		if !f.canPassOver(c) || f.Workloads(mgmt, c.name) == virtual.WorkloadsUnreachable || f.oneIn(2, "available") {
			f.makeAvailable(c)
		}
	}
	earlier := f.unfinished()
	for _, minor := range slices.Sorted(maps.Keys(f.releases)) {
		f.drawRelease(minor, goodImage)
	}
	reached := f.await(10*time.Hour+4*f.soak, func() bool {
		if !f.automatic {
			f.cancelStopped(earlier)
		}
		f.allowSkippedVersion()
		return len(f.lagging()) == 0
	})
	if !reached {
		f.violates("needless stop", "the good release does not reach %v", f.lagging())
	}
	f.advance(15 * time.Minute)
	f.checkAdvice()
}

func (f *trialFleet) cancelStopped(rollouts []*fleetv1.Rollout) {
	for _, item := range f.listedStops() {
		i := slices.IndexFunc(item.Steps, func(step advice.Step) bool { return step.Verb == "cancel" })
		if i >= 0 && slices.ContainsFunc(rollouts, func(ro *fleetv1.Rollout) bool { return ro.Name == item.Name }) {
			f.take(item.Steps[i])
		}
	}
}

// allowSkippedVersion runs the command that status lists for a cluster which the operator has stopped before its workers.
// Cluster API refuses any other version for it.
func (f *trialFleet) allowSkippedVersion() {
	for _, item := range f.listedStops() {
		for _, c := range f.members {
			advises := func(cause advice.Cause) bool {
				return cause.Why != nil && strings.Contains(cause.Why.Message, c.name+" -n shop "+capi.SkipVersionCheckAnnotation+"=")
			}
			if c.stopped && slices.ContainsFunc(item.Causes, advises) {
				f.Annotate(mgmt, "Cluster", c.name, map[string]string{capi.SkipVersionCheckAnnotation: ""})
			}
		}
	}
}
