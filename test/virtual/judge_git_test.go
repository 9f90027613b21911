// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/git"
	"github.com/windlass-dev/windlass/test/virtual"
)

// push commits a replacement in the file of eu.
func (f forger) push(from, to string) {
	f.t.Helper()
	branch, file := f.StartHub().OpenBranch(virtual.RepositoryURL, "main"), virtual.FileOf("eu")
	f.StopHub()
	if _, err := branch.Fetch(f.t.Context(), map[string][]byte{"password": []byte(virtual.Password)}); err != nil {
		f.t.Fatal(err)
	}
	files := []git.File{{Path: file, Data: []byte(strings.Replace(f.Git.File(file), from, to, 1))}}
	if _, err := branch.Push(f.t.Context(), git.Commit{Files: files, Email: "hub@example.com"}); err != nil && !errors.Is(err, context.DeadlineExceeded) {
		f.t.Fatal(err)
	}
}

func (f forger) pushPatch() { f.push(": 1.33.4", ": 1.33.9") }

// writeDirectlyFor writes the version for a rollout whose policy has a value of continuouslyApplied.
func (f forger) writeDirectlyFor(setting fleetv1.ContinuouslyApplied) {
	f.canary = "eu"
	f.apply(replaceWith("good"), func(s *fleetv1.RolloutPolicySpec) { s.Clusters.ContinuouslyApplied = setting })
	p := f.policy(policyName)
	owner := fleetv1.LocalRef{Name: p.Name, UID: p.UID}
	f.Create(&fleetv1.Rollout{Name: "direct-1", Spec: fleetv1.RolloutSpec{Policy: owner, Number: 1, Target: p.Spec.Target}})
	f.Annotate(mgmt, "Cluster", "eu", map[string]string{claimKey: strings.Replace(f.claim("first"), "{", `{"rollout":"fleet/direct-1",`, 1)})
	f.controlPlane(newVersion)
}

func (f forger) deleteRepository() { f.Delete(virtual.List[*fleetv1.ClusterRepository](f.Env)[0]) }

// gitForgeries start with a held pool.
var gitForgeries = map[string]struct {
	forge func(forger)
	// want are the invariants that are violated.
	want string
}{
	"in order":                  {forge: func(f forger) { f.pushPatch(); f.Run(time.Hour); f.release() }},
	"no hold":                   {forge: func(f forger) { f.release(); f.pushPatch() }, want: "26"},
	"released before the sync":  {forge: func(f forger) { f.pushPatch(); f.release() }, want: "26"},
	"released after a revert":   {forge: func(f forger) { f.pushPatch(); f.Owner(mgmt, "eu").Revert(); f.release() }},
	"beside the control plane":  {forge: func(f forger) { f.pushPatch(); f.Settle(); f.release() }, want: "10"},
	"closed":                    {forge: func(f forger) { f.closeWindow(); f.pushPatch() }, want: "1"},
	"paused":                    {forge: func(f forger) { f.pause(); f.pushPatch() }, want: "16"},
	"no claim":                  {forge: func(f forger) { f.remove("Cluster", "eu", claimKey); f.pushPatch() }, want: "2"},
	"older than Git":            {forge: func(f forger) { f.Owner(mgmt, "eu").Commit("version", "v1.33.10"); f.push(".10", ".9") }, want: "19"},
	"older than a kubelet":      {forge: func(f forger) { f.SetKubelet("eu-md-1", "v1.33.10"); f.pushPatch() }, want: "19"},
	"two minor versions":        {forge: func(f forger) { f.push(": 1.33", ": 1.35") }, want: "19"},
	"an unmarked value":         {forge: func(f forger) { f.push(virtual.InitialImage, "new") }, want: "26"},
	"an empty commit":           {forge: func(f forger) { f.push("", "") }, want: "26"},
	"a direct write":            {forge: func(f forger) { f.controlPlane(newVersion) }, want: "26"},
	"a second commit":           {forge: func(f forger) { f.pushPatch(); f.Owner(mgmt, "eu").Revert(); f.pushPatch() }, want: "26"},
	"a commit for each attempt": {forge: func(f forger) { f.pushPatch(); f.Owner(mgmt, "eu").Revert(); f.retry(); f.pushPatch() }},

	"a direct write with Include":          {forge: func(f forger) { f.writeDirectlyFor(fleetv1.ContinuouslyAppliedInclude) }, want: "26"},
	"a direct write without a repository":  {forge: func(f forger) { f.deleteRepository(); f.writeDirectlyFor(fleetv1.ContinuouslyAppliedOmit) }, want: "26"},
	"a direct write for which a user asks": {forge: func(f forger) { f.deleteRepository(); f.writeDirectlyFor(fleetv1.ContinuouslyAppliedInclude) }},
	"released before a late push": {want: "26", forge: func(f forger) {
		f.Git.Timeouts = []virtual.WriteTimeout{{Delay: time.Second}}
		f.pushPatch()
		f.release()
	}},
}

func TestTheJudgeFindsForgedCommits(t *testing.T) {
	t.Parallel()
	for name, tt := range gitForgeries {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newForger(t, virtual.Cluster{Git: virtual.MarkVersion})
			f.hold()
			tt.forge(f)
			f.Run(time.Minute)
			if diff := cmp.Diff(tt.want, strings.Join(f.violated(), " ")); diff != "" {
				t.Errorf("violated invariants (-want +got):\n%s\n%s", diff, strings.Join(f.judge.Violations, "\n"))
			}
		})
	}
}
