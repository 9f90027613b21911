// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/virtual"
)

const blockNodeB = "catalog block images v1.33.9 --value image=node-b"

// secondImageSession has clusters that have soaked with node-b. Their catalog has just got node-c for the same version.
func secondImageSession(t *testing.T, withClass bool, nodeC virtual.Image, spec ...string) *session {
	t.Helper()
	s, target := sessionForPatches(t, withClass, 2)
	s.env.AddImage(mgmt, "node-b", virtual.Image{})
	s.env.AddImage(mgmt, "node-c", nodeC)
	s.addPolicy("prod", append(spec, target, canaryThenRest)...)
	s.env.Run(time.Hour)
	s.quietly("catalog add images v1.33.9 --value image=node-b")
	s.env.Run(8 * time.Hour)
	s.wantNodes("cp node-b", "md node-b")
	s.quietly("catalog add images v1.33.9 --value image=node-c")
	return s
}

// wantSteps checks that the required actions have steps with some verbs, and none with those that start with "!".
func (s *session) wantSteps(verbs ...string) map[string]advice.Step {
	s.t.Helper()
	steps := map[string]advice.Step{}
	for _, item := range (&views{session: s}).statusReport().Required {
		for _, step := range item.Steps {
			steps[step.Verb] = step
		}
	}
	for _, want := range verbs {
		verb, absent := strings.CutPrefix(want, "!")
		if _, found := steps[verb]; found == absent {
			s.t.Fatalf("want the step %q in:\n%s", want, s.quietly("status"))
		}
	}
	return steps
}

func TestABlockRefusesARequestedRollback(t *testing.T) {
	for name, withClass := range map[string]bool{"a variable": true, "a machine template": false} {
		t.Run(name, func(t *testing.T) {
			s := secondImageSession(t, withClass, virtual.Image{})
			s.env.Run(2 * time.Hour)
			s.quietly(blockNodeB)
			s.quietly("catalog block images v1.33.9 --value image=node-c")
			s.env.Run(time.Minute)
			s.wantText(s.windlass("rollback eu-1 --reason=volumes"), "cannot go back, because VersionCatalog images blocks image=node-b of v1.33.9",
				"add another image", "windlass catalog unblock images v1.33.9 -n fleet --value 'image=node-b'")
			s.env.Run(time.Hour)
			s.wantNodes("cp node-c", "md node-c")

			s.quietly("catalog unblock images v1.33.9 --value image=node-b")
			s.windlass("rollback eu-1 --reason=volumes")
			s.repair(fleetv1.RolloutSucceeded)
			s.wantNodes("cp node-b", "md node-b")
		})
	}
}

func TestABlockOfThePreviousPatchKeepsRunningWorkers(t *testing.T) {
	s := patchSession(t, false, virtual.Image{})
	s.env.Run(2 * time.Hour)
	s.quietly("catalog block images v1.33.4")
	s.wantText(s.windlass("rollback eu-1 --reason=volumes"), "VersionCatalog images blocks v1.33.4", "windlass catalog unblock images v1.33.4 -n fleet")
	s.env.Run(time.Hour)
	s.wantNodes("cp node-b", "md node-b")
}

func TestABlockRefusesAnAutomaticRollback(t *testing.T) {
	for name, c := range map[string]struct {
		answer func(s *session, steps map[string]advice.Step)
		image  string
	}{
		"the block is lifted": {func(s *session, steps map[string]advice.Step) { s.take(steps["catalog unblock"]) }, "node-b"},
		"a correction": {func(s *session, _ map[string]advice.Step) {
			s.quietly("catalog add images v1.33.9 --value image=node-d")
		}, "node-d"},
	} {
		t.Run(name, func(t *testing.T) {
			s := secondImageSession(t, true, virtual.Image{}, repairsPatches)
			s.quietly(blockNodeB)
			s.env.Run(time.Hour)
			s.breakWorkers()
			s.env.Run(4 * time.Hour)
			s.wantNodes("cp node-c", "md node-c")
			c.answer(s, s.wantSteps("catalog unblock", "catalog add", "!rollback"))
			s.repair(fleetv1.RolloutSucceeded)
			s.wantNodes("cp "+c.image, "md "+c.image)
		})
	}
}

// breakWorkers breaks both of eu-1, since one unhealthy machine causes no rollback.
func (s *session) breakWorkers() {
	for _, node := range s.env.Nodes() {
		if strings.HasPrefix(node, "eu-1-md") {
			s.env.EditNode(node, func(n *virtual.Node) { n.NotReady = true })
		}
	}
}

func TestABlockHaltsARunningRollback(t *testing.T) {
	for name, c := range map[string]struct {
		answer func(s *session, steps map[string]advice.Step)
		image  string
	}{
		"the block is lifted": {func(s *session, steps map[string]advice.Step) {
			s.take(steps["catalog unblock"])
			s.env.Run(time.Minute)
			s.take(s.wantSteps("resume", "!catalog unblock")["resume"])
		}, "node-b"},
		"a correction": {func(s *session, _ map[string]advice.Step) {
			s.quietly("catalog add images v1.33.9 --value image=node-d")
			s.env.Run(time.Minute)
			s.take(s.wantSteps("rollback")["rollback"])
		}, "node-d"},
	} {
		t.Run(name, func(t *testing.T) {
			s := secondImageSession(t, true, virtual.Image{})
			s.env.Run(2 * time.Hour)
			s.windlass("rollback eu-1 --reason=volumes")
			s.env.Run(time.Minute)
			s.quietly(blockNodeB)
			s.env.Run(3 * time.Hour)
			s.repair(fleetv1.RolloutHalted)
			s.wantNodes("cp node-b", "md node-c") // Cluster API finishes a control plane that it has started.
			c.answer(s, s.wantSteps("catalog unblock", "catalog add", "!rollback", "!resume"))
			s.repair(fleetv1.RolloutSucceeded)
			s.wantNodes("cp "+c.image, "md "+c.image)
		})
	}
}

func TestABlockRefusesNoAbort(t *testing.T) {
	t.Run("of a patch", func(t *testing.T) {
		s := patchSession(t, false, virtual.Image{NeverBoots: true}, repairsPatches)
		s.quietly("catalog block images v1.33.4")
		s.repair(fleetv1.RolloutSucceeded)
		s.wantNodes("cp node-a", "md node-a")
	})
	t.Run("of an image", func(t *testing.T) {
		s := secondImageSession(t, true, virtual.Image{NeverBoots: true}, repairsPatches)
		s.quietly(blockNodeB)
		s.repair(fleetv1.RolloutSucceeded)
		s.wantNodes("cp node-b", "md node-b")
	})
}

func TestABlockOfAnImageWithASimilarNameRefusesNoRollback(t *testing.T) {
	s := secondImageSession(t, true, virtual.Image{})
	s.env.Run(2 * time.Hour)
	s.quietly("catalog block images v1.33.9 --value image=b")
	s.windlass("rollback eu-1 --reason=volumes")
	s.repair(fleetv1.RolloutSucceeded)
	s.wantNodes("cp node-b", "md node-b")
}

func TestCatalogBlockPrintsHowToPublishThePreviousImage(t *testing.T) {
	const publish = "catalog add images v1.33.9 -n fleet --value image=node-b"
	s := secondImageSession(t, true, virtual.Image{})
	s.env.Run(8 * time.Hour)
	s.wantText(s.windlass("catalog block images v1.33.9 --value image=node-c"), "windlass "+publish)
	s.windlass(publish)
	s.env.Run(8 * time.Hour)
	s.wantNodes("cp node-b", "md node-b")
	s.wantText(s.windlass(blockNodeB), "--value image=…") // The only other image is blocked too.
}

func TestCatalogUnblock(t *testing.T) {
	const unblock, blockA = "unblock up v1.34.2", blockRelease + " --value image=a"
	for name, tc := range map[string]struct {
		commands        []string
		entries, output string
		refused         bool
	}{
		"a version":    {commands: []string{blockRelease, unblock}, entries: "v1.34.2 image=a", output: "updated\n  blocked: true → false"},
		"a repetition": {commands: []string{blockRelease, unblock, unblock}, entries: "v1.34.2 image=a", output: "unchanged"},
		"a value keeps the block of its version": {
			commands: []string{blockRelease, blockA, unblock + " --value image=a"},
			entries:  "v1.34.2 blocked image=a", output: "image=a: unblocked\n  blocked: true (unchanged)",
		},
		"a version keeps the blocks of its values": {commands: []string{blockA, unblock}, entries: "v1.34.2 image=a", output: "image=a: still blocked"},
		"another value":       {commands: []string{blockA, unblock + " --value image=b"}, entries: "v1.34.2 image=a", output: "image=b: not blocked"},
		"a dry run":           {commands: []string{blockRelease, unblock + " --dry-run=server"}, entries: "v1.34.2 blocked image=a", output: "Dry run"},
		"an unlisted version": {commands: []string{"unblock up v1.34.3"}, entries: "v1.34.2 image=a", output: "no block to lift", refused: true},
		"a build":             {commands: []string{blockRelease, unblock + "+k3s1"}, entries: "v1.34.2 blocked image=a", output: "all its builds", refused: true},
		"an invalid value":    {commands: []string{unblock + " --value a"}, entries: "v1.34.2 image=a", output: "must end in a name", refused: true},
	} {
		t.Run(name, func(t *testing.T) {
			h, code, output := newCatalogHub(t), 0, ""
			for _, line := range append([]string{addImage + "a"}, tc.commands...) {
				code, output = h.run(t.Context(), line)
			}
			if diff := cmp.Diff(tc.entries, h.entries(t)); diff != "" || !strings.Contains(output, tc.output) || (code != exitOK) != tc.refused {
				t.Errorf("exit %d, output %q, want %q; entries (-want +got):\n%s", code, output, tc.output, diff)
			}
		})
	}
}
