// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// The runbook's fleet runs previousImage, and its pipeline publishes patchImage.
const (
	previousImage = "ubuntu-" + guideVersion
	patchImage    = "ubuntu-" + guidePatch
)

// situations defines the events before and between the commands of each section.
var situations = map[string]func(*situation){
	"A cluster is broken": func(s *situation) {
		q := s.useDraft()
		s.awaitCanary()
		s.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsBroken)
		s.Run(45 * time.Minute)
		s.record("status")
		s.Run(105 * time.Minute)
		s.run("status")
		s.PublishImage(patchImage+"-2", virtual.Image{Kubelet: guidePatch})
		s.run("catalog")
		s.Run(5 * time.Minute)
		s.record("status")
		s.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsAvailable)
		s.Run(time.Hour)
		s.record("status")
		q.wantNodes("eu-1", guidePatch, patchImage+"-2")
		q.wantNodes("eu-2", guideVersion, previousImage)
	},
	"A release is halted": func(s *situation) {
		q := s.useDraft()
		s.Run(time.Hour)
		s.SetWorkloads(mgmt, "eu-1", virtual.WorkloadsBroken)
		s.Run(40 * time.Minute)
		s.run("status")
		s.Run(90 * time.Minute)
		s.record("status")
		q.wantNodes("eu-2", guideVersion, previousImage)
		q.declareUnrelated(s.windlass("status"))
		s.Run(30 * time.Minute)
		s.record("status")
		q.wantNodes("eu-2", guidePatch, patchImage)
	},
	"A cluster was reverted": func(s *situation) {
		q := s.draftFleet()
		applyOldManifest := s.Owner(mgmt, "eu-2").SaveFile("kubectl")
		s.publishPatch(q)
		s.Run(6 * time.Hour)
		applyOldManifest()
		s.Run(20 * time.Minute)
		s.run("status")
		s.Run(90 * time.Minute)
		q.wantNodes("eu-2", guidePatch, patchImage)
		s.record("status")
		s.RegisterGuard(mgmt)
		s.Run(time.Minute)
		q.wantText(s.windlass("status"), "No action required")
	},
	"Stop everything now": func(s *situation) {
		s.useDraft()
		s.Run(30 * time.Minute)
		s.run("freeze")
		s.Run(10 * time.Minute)
		s.run("thaw")
	},
	"Upgrade one cluster during a freeze": func(s *situation) {
		q := s.useDraft(shortenSoak)
		s.Run(30 * time.Minute)
		s.freeze()
		s.Run(30 * time.Minute)
		s.run("upgrade-now")
		s.Run(30 * time.Minute)
		q.wantNodes("eu-3", guidePatch, patchImage)
		q.wantNodes("eu-2", guideVersion, previousImage)
	},
	"Upgrade one cluster outside its rollout": func(s *situation) {
		q := s.useDraft()
		s.windlass("cancel", "patches", "--reason=test")
		s.apply()
		s.Run(30 * time.Minute)
		q.wantNodes("eu-3", guidePatch, patchImage)
	},
	"Approve a wave": func(s *situation) {
		s.useDraft(shortenSoak, func(p *fleetv1.RolloutPolicy) {
			approved := policyOf(s.t, "{spec: {waves: [{approval: {count: 1}}], change: {reference: CHG0042, requestedBy: rita@example.com}}}")
			p.Spec.Waves = []fleetv1.Wave{{Name: fleetv1.WaveRest, Rest: new(true), MaxConcurrency: new(intstr.FromInt(2)), Approval: approved.Spec.Waves[0].Approval}}
			p.Spec.Change = approved.Spec.Change
		})
		s.Run(time.Hour)
		s.run("approve")
	},
	"Cancel and restart a rollout": func(s *situation) {
		s.useDraft()
		s.Run(5 * time.Minute)
		s.run("cancel")
		s.Run(20 * time.Minute)
		s.run("restart")
	},
	"Put a fleet on automatic patches": func(s *situation) {
		s.useTutorialFleet(virtual.Kubeadm)
		s.registerTutorialFleetForPatches()
		wantDraft(s.t, firstPage, s.windlass("policy", "new", "--follow"))
		s.record("policy new --follow")
		s.run("policy", "plan", "apply")
		s.Run(time.Hour)
		s.run("status", "explain")
		s.Run(80 * time.Hour)
		s.record("versions")
	},
	"Canonical Kubernetes": func(s *situation) {
		s.useTutorialFleet(virtual.Canonical)
		s.record("policy new --follow")
		s.record("policy new")
		s.run("policy", "apply")
		s.Run(65 * time.Minute)
		s.record("status")
		s.Run(4 * time.Hour)
		s.record("watch --until-done")
	},
}

// registerTutorialFleetForPatches grants what register --preset patches adds to the default registration of a test.
func (s *situation) registerTutorialFleetForPatches() {
	for _, region := range []string{"eu", "us"} {
		name := "mgmt-" + region
		s.RegisterRollbackPatches(name, true)
		s.RegisterGuard(name)
		for _, n := range []string{"-1", "-2", "-3"} {
			s.SetWorkloads(name, region+n, virtual.WorkloadsAvailable) // This also grants workload access.
		}
	}
}

// draftFleet starts over with three vSphere clusters, and the policy that the quick start drafts for them.
func (s *situation) draftFleet() *quickStart {
	s.t.Helper()
	clusters := []virtual.Cluster{vSphereCluster("eu-1"), vSphereCluster("eu-2"), vSphereCluster("eu-3")}
	for i := range clusters {
		clusters[i].Version = guideVersion
		clusters[i].Image = previousImage
		clusters[i].ControlPlane = 3
	}
	q := newQuickStartTo(s.t, guidePatch, "--follow", clusters...)
	q.apply()
	s.Env = q.env
	s.hub = s.Operator()
	return q
}

// publishPatch publishes the image, and skips its minAge.
func (s *situation) publishPatch(q *quickStart) {
	s.t.Helper()
	q.publish("eu-1", patchImage)
	jump(s.Env, 72*time.Hour)
}

// useDraft edits the drafted policy, and runs until its release starts.
func (s *situation) useDraft(edits ...func(*fleetv1.RolloutPolicy)) *quickStart {
	s.t.Helper()
	q := s.draftFleet()
	for _, edit := range edits {
		virtual.Edit(s.Env, "patches", edit)
	}
	s.publishPatch(q)
	s.Run(time.Minute)
	return q
}

// shortenSoak saves time in situations that start after the soak.
func shortenSoak(p *fleetv1.RolloutPolicy) {
	p.Spec.Canaries.SoakDuration = &metav1.Duration{Duration: 30 * time.Minute}
}

// awaitCanary runs until a worker of the canary has the patch.
func (s *situation) awaitCanary() {
	s.t.Helper()
	isNewWorker := func(node string) bool { return strings.HasPrefix(node, "eu-1-md") && s.Node(node).Image == patchImage }
	if !s.RunUntil(2*time.Hour, func() bool { return slices.ContainsFunc(s.Nodes(), isNewWorker) }) {
		s.t.Fatal("the canary has no new worker")
	}
}
