// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/test/virtual"
)

func TestThePoolsStayHeldUntilAnEditedProposalIsApplied(t *testing.T) {
	edited := func(pairs ...string) func(gitFixture) {
		return func(f gitFixture) {
			f.requireReviews()
			b := f.awaitProposal("eu")
			f.SuspendSync(true)
			mergedWith(f, b, pairs...)
			f.wantAfter(time.Hour, "^Failed ChangedByOther")
			f.SuspendSync(false)
			f.Run(time.Hour)
			f.wantGroupOrder("cp")
			if left := f.Object(mgmt, "Cluster", "eu").GetAnnotations()["windlass.dev/pending-commit"]; left != "" {
				f.t.Errorf("the Cluster still announces %s", left)
			}
		}
	}
	runGitScenarios(t, map[string]func(gitFixture){"another image": edited(`"new"`, `"other"`)})
	t.Run("only the image", func(t *testing.T) {
		edited(newVersion[1:]+" ", virtual.InitialVersion[1:]+" ")(newGitShape(t, "chart version"))
	})
}

func TestAnOwnersEditOfAMarkedValueIsNoMerge(t *testing.T) {
	runGitScenarios(t, map[string]func(gitFixture){"another image": func(f gitFixture) {
		f.requireReviews()
		f.awaitProposal("eu")
		before := f.Git.File(virtual.FileOf("eu"))
		edited := strings.ReplaceAll(before, `"`+virtual.InitialImage+`"`, `"other"`)
		if edited == before {
			f.t.Fatalf("no image in %s", before)
		}
		f.CommitFile(virtual.FileOf("eu"), edited)
		f.wantAfter(2*time.Hour, "WaitingForMerge")
		f.mergeOpen(virtual.Squash)
		f.wantAfter(2*time.Hour, "^Succeeded")
	}})
}
