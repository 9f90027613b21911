// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/test/virtual"
)

// Another author has committed the release, so the hub does not know which image it has replaced.
func TestAPoolWithoutAMarkerSucceedsOnlyWithTheCommittedImage(t *testing.T) {
	t.Parallel()
	eu := inGit("eu", false)
	eu.Overrides = map[string]string{"md2": "gpu"}
	f := newGitFixture(t, newVersion, eu)
	f.AddImage(mgmt, "gpu", virtual.Image{})
	f.SuspendSync(true)
	f.commitTarget()
	f.Run(5 * time.Minute)
	f.SuspendSync(false)
	f.await(3*time.Hour, "eu", "CommitRefused.* the machine template of .*md2 has none of them")
	f.editFile("gpu", "new")
	f.await(time.Hour, "eu", "^Succeeded")
	f.wantCommits(0)
}
