// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// beforeThirdImage returns a cluster whose next upgrade both deletes and creates copies.
func beforeThirdImage(t *testing.T) *fixture {
	t.Helper()
	f := copyFixture(t, func(c *virtual.Cluster) { c.Pools = []int{1} })
	f.apply(f.built(virtual.InitialVersion, "a"))
	f.wantSuccess()
	f.retarget(f.built(virtual.InitialVersion, "b"))
	f.wantSuccess()
	f.Created = nil
	f.retarget(f.built(newVersion, "c"))
	return f
}

// wantThirdImage leaves the search for duplicates to the judge.
func (f *fixture) wantThirdImage() {
	f.t.Helper()
	f.wantSuccess()
	f.wantNodeImages("c")
	if len(f.Created) != len(f.Nodes()) {
		f.t.Errorf("%q were created for %q", f.Created, f.Nodes())
	}
}

// wantRecovery also requires that the next image makes up for a deletion that a fault has prevented.
func (f *fixture) wantRecovery() {
	f.t.Helper()
	f.wantThirdImage()
	f.retarget(f.built(newVersion, "d"))
	f.wantSuccess()
	f.wantCopies("eu-cp", "eu-cp", "eu-md", "eu-md")
}

func TestACrashAtAnyWriteLeavesNoDuplicateCopy(t *testing.T) {
	t.Parallel()
	f := beforeThirdImage(t)
	for i, point := range f.crashPoints(f.wantThirdImage) {
		if !sample.Runs(t, i%13 == 0 || strings.Contains(point.text, vsphereKind)) {
			continue
		}
		f := point.fork(t)
		f.StartHub()
		if f.wantRecovery(); t.Failed() {
			t.Fatalf("the hub crashed %s", point.text)
		}
	}
}

func TestATimeoutAtAnyPointLeavesNoDuplicateCopy(t *testing.T) {
	t.Parallel()
	f := beforeThirdImage(t)
	start := crashPoint{state: fixture{Env: f.Fork(t), canary: f.canary}}
	var writes []virtual.Write
	f.TimeOutWrite(mgmt, virtual.WriteTimeout{Matches: func(w virtual.Write) bool {
		writes = append(writes, w)
		return false
	}})
	f.wantThirdImage()
	for i, write := range writes {
		if !sample.Runs(t, write.Kind == vsphereKind) {
			continue
		}
		for name, timeout := range map[string]virtual.WriteTimeout{"dropped": {Dropped: true}, "applied": {}, "late": {Delay: 3 * time.Second}} {
			t.Run(fmt.Sprint(i, " ", write.Verb, " ", write.Kind, " ", name), func(t *testing.T) {
				f, sent := start.fork(t), 0
				timeout.Matches = func(virtual.Write) bool {
					sent++
					return sent > i
				}
				f.TimeOutWrite(mgmt, timeout)
				f.StartHub()
				if f.wantRecovery(); f.ClearWriteTimeouts(mgmt) > 0 {
					t.Error("no write has timed out")
				}
			})
		}
	}
}

func TestADeniedCopyStopsTheClusterBeforeItsFirstWrite(t *testing.T) {
	t.Parallel()
	for _, code := range []int32{http.StatusForbidden, http.StatusUnprocessableEntity, http.StatusInternalServerError} {
		t.Run(fmt.Sprint(code), func(t *testing.T) {
			f := copyFixture(t)
			f.Deny(mgmt, virtual.Denial{Kind: vsphereKind, Code: code})
			f.apply(f.built(newVersion, "new"))
			f.Run(3 * time.Hour)
			f.wantAdvice(virtual.DenialText)
			f.wantUntouched()
			f.Deny(mgmt, virtual.Denial{})
			f.wantSuccess()
		})
	}
}

func TestAnUnreadableTemplateDoesNotDelayAStop(t *testing.T) {
	t.Parallel()
	for name, stop := range map[string]func(*fixture){"Freeze": func(f *fixture) { f.freeze() }, "cancel": (*fixture).cancel} {
		for _, code := range []int32{http.StatusForbidden, http.StatusInternalServerError} {
			t.Run(fmt.Sprint(name, " ", code), func(t *testing.T) {
				f := copyFixture(t)
				f.apply(f.built(newVersion, "new"))
				f.awaitStart("-md-")
				f.Deny(mgmt, virtual.Denial{Kind: vsphereKind, Code: code, Reads: true})
				f.StartHub() // It forgets the templates that it has read.
				stop(f)
				if f.Run(5 * time.Second); !f.isPaused(mgmt, "eu-md") {
					t.Errorf("the pool is not held: %s", f.state("eu"))
				}
				f.wantWorkersStopped()
			})
		}
	}
}

func TestAnUnreadableTemplateIsNoSuccess(t *testing.T) {
	withAndWithoutNewVersion(t, func(t *testing.T, version string) {
		f := copyFixture(t)
		f.apply(f.built(version, "new"))
		f.awaitStart("-cp")
		f.Deny(mgmt, virtual.Denial{Kind: vsphereKind, Code: http.StatusInternalServerError, Reads: true})
		f.StartHub()
		f.Run(10 * time.Minute)
		f.Deny(mgmt, virtual.Denial{})
		f.wantSuccess()
		f.wantCopiedInOrder("new")
	})
}

func TestACopyThatIsDeletedBeforeItsUseIsCreatedAgain(t *testing.T) {
	t.Parallel()
	f := copyFixture(t)
	f.apply(f.built(newVersion, "new"))
	f.awaitStart("-cp")
	f.RemoveObject(mgmt, vsphereKind, f.Copies(mgmt)[2])
	f.wantUpgradedOnce()
	f.wantCopiedInOrder("new")
}

func TestARevertedReferenceIsWrittenAgainOnlyByARetry(t *testing.T) {
	t.Parallel()
	f := copyFixture(t)
	f.apply(f.built(virtual.InitialVersion, "new"))
	f.awaitStart("-md-")
	f.SetField(mgmt, "MachineDeployment", "eu-md", "eu-md", "spec", "template", "spec", "infrastructureRef", "name")
	f.await(time.Minute, "eu", "^Failed ChangedByOther")
	f.Run(time.Hour)
	f.request("again", fleetv1.VerbRetry, "eu")
	f.wantSuccess()
	f.wantCopiedInOrder("new")
}

func TestARevertedVersionIsWrittenAgainByARetryWithTheSameCopy(t *testing.T) {
	t.Parallel()
	f := copyFixture(t)
	f.apply(f.built(newVersion, "new"))
	f.awaitStart("-md-")
	f.SetField(mgmt, "MachineDeployment", "eu-md", virtual.InitialVersion, "spec", "template", "spec", "version")
	f.await(time.Minute, "eu", "^Failed ChangedByOther")
	f.Run(time.Hour)
	f.request("again", fleetv1.VerbRetry, "eu")
	f.wantSuccess()
	f.wantCopiedInOrder("new")
}
