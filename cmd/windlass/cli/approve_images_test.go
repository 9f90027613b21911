// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"slices"
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

func sessionAwaitingApproval(t *testing.T, target string, publish ...string) *session {
	t.Helper()
	gpu := onVSphere("eu-3")
	gpu.Labels = map[string]string{"gpu": "true"}
	s := sessionWithClusters(t, onVSphere("eu-1"), onVSphere("eu-2"), gpu)
	s.env.RegisterTemplates(mgmt, vSphere)
	for _, values := range publish {
		s.quietly("catalog add images v1.33.9 --value " + values)
	}
	s.addPolicy("prod", target, "clusters: {all: true}, canaries: {none: true}, waves: [{name: rest, rest: true, approval: {count: 1}}]",
		"anyTime: true, change: {requestedBy: rita@example.com}")
	s.env.Run(5 * time.Minute)
	return s
}

func TestARequestForApprovalShowsTheImages(t *testing.T) {
	const target = "target: {version: v1.33.9, valuesFrom: images, clusterAPI: {images: [{value: '${values.image}'}]}}"
	s := sessionAwaitingApproval(t, target, "image=node-b", "image=gpu-b -l gpu=true")
	for _, command := range []string{"status", "explain eu-1", "approve prod --dry-run=server --reason preview"} {
		if out := s.windlass(command); !mentions(out, "image=node-b") || !mentions(out, "image=gpu-b") {
			t.Errorf("%s lacks an image:\n%s", command, out)
		}
	}
	events := s.env.Events[virtual.List[*fleetv1.Rollout](s.env)[0].Name]
	asks := func(event string) bool {
		return strings.HasPrefix(event, "ApprovalWanted") && strings.Contains(event, "image=node-b")
	}
	if !slices.ContainsFunc(events, asks) {
		t.Errorf("no event asks for the approval of the image: %q", events)
	}
	golden.Equal(t, "testdata/approve-images.txt", s.transcript.String())
}

func TestApproveShowsAnImageThatThePolicyNames(t *testing.T) {
	s := sessionAwaitingApproval(t, "target: {version: v1.33.9, clusterAPI: {images: [{value: node-b}]}}")
	s.wantText(s.windlass("approve prod --dry-run=server --reason preview"), "Values in the policy: node-b")
}
