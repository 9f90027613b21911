// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// addImageFleet adds a cluster for each of the policies staging and production.
func (s *session) addImageFleet() {
	s.env.RegisterVariables(mgmt, "amiID")
	for _, name := range []string{"staging", "production"} {
		s.env.AddCluster(mgmt, virtual.Cluster{Name: name, Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{2}, ImageVariable: "amiID"})
	}
	s.env.Settle()
}

// createImagePolicies creates the catalog with an image of v1.33.9, and the policies.
func (s *session) createImagePolicies(image string) {
	s.create(&fleetv1.VersionCatalog{}, "{metadata: {name: upstream}, spec: {versions: [{version: v1.33.9, values: [{name: image, value: "+image+"}]}]}}")
	const spec = "target: {clusterAPI: {variables: [{name: amiID, value: '${values.image}'}]}, follow: {catalog: upstream%s}}, " +
		"clusters: {names: [mgmt/shop/%s]}, canaries: {none: true}, waves: [{name: rest, rest: true}], anyTime: true"
	s.addPolicy("staging", fmt.Sprintf(spec, "", "staging"))
	s.addPolicy("production", fmt.Sprintf(spec, ", after: staging, minAge: 30m", "production"))
}

func (s *session) wantImages(want string) {
	s.t.Helper()
	for _, name := range s.env.Nodes() {
		if image, kubelet := s.env.Node(name).Image, s.env.NodeState(name).Kubelet; image != want || kubelet != "v1.33.9" {
			s.t.Errorf("%s has %s and the image %s, want v1.33.9 and %s", name, kubelet, image, want)
		}
	}
}

func lose[P client.Object](e *virtual.Env) {
	for _, o := range virtual.List[P](e) {
		virtual.Edit(e, o.GetName(), func(o P) { o.SetFinalizers(nil) })
		e.Delete(o)
	}
}

// restoreHub creates the objects of a lost hub again under a Freeze, as from Git, with an image in the catalog. The edits are for staging.
func (s *session) restoreHub(image string, edits ...func(*fleetv1.RolloutPolicy)) {
	s.env.StopHub()
	for _, kind := range []func(*virtual.Env){
		lose[*fleetv1.RolloutPolicy], lose[*fleetv1.Rollout], lose[*fleetv1.ClusterUpgrade], lose[*fleetv1.RolloutRecord],
		lose[*fleetv1.VersionCatalog], lose[*fleetv1.WorkloadCluster],
	} {
		kind(s.env)
	}
	s.env.Run(time.Hour)
	s.env.StartHub()
	s.env.Run(time.Minute)
	s.wantExit("freeze --all --reason=restore", exitOK)
	s.createImagePolicies(image)
	for _, edit := range edits {
		virtual.Edit(s.env, "staging", edit)
	}
}

// restoreManagementCluster removes the managedFields of the objects that can have holds, as a backup tool does.
func (s *session) restoreManagementCluster() {
	for _, o := range append(s.env.Objects(mgmt, "Cluster"), s.env.Objects(mgmt, "MachineDeployment")...) {
		o = o.DeepCopy()
		o.SetManagedFields([]metav1.ManagedFieldsEntry{{}})
		if err := s.env.Client(mgmt).Update(s.t.Context(), o); err != nil || len(o.GetManagedFields()) > 0 {
			s.t.Fatalf("%s has the managedFields %v: %v", o.GetName(), o.GetManagedFields(), err)
		}
	}
}

func TestRolloutsFinishAfterARestore(t *testing.T) {
	runScenarios(t, map[string]func(*session, *virtual.Env){
		"restored-hub": func(s *session, e *virtual.Env) {
			s.addImageFleet()
			s.createImagePolicies("june")
			awaitNode(e, "production-cp-2")
			s.restoreHub("june")
			accept := s.expect(time.Minute, "ValuesNotVerified: annotate edit edit", "PoolHeld: cleanup")["annotate"] //nolint:dupword // both policies
			key, value, _ := strings.Cut(accept.Flags[1], "=")
			virtual.Edit(e, accept.Args[1], func(p *fleetv1.RolloutPolicy) { metav1.SetMetaDataAnnotation(&p.ObjectMeta, key, value) })
			s.take(s.expect(time.Minute, "Frozen: thaw")["thaw"])
			s.expect(time.Hour)
			s.wantImages("june")

			s.wantExit("catalog add upstream v1.33.9 --value image=july", exitOK)
			if e.Run(20 * time.Minute); e.Owner(mgmt, "production").Variable("", "amiID") != "june" {
				s.t.Error("the annotation has accepted a later image too")
			}
		},
		"restored-hub-without-values": func(s *session, e *virtual.Env) {
			s.create(&fleetv1.VersionCatalog{}, oneRelease)
			e.AddCluster(mgmt, virtual.Cluster{Name: "staging", Version: "v1.33.9", Kind: virtual.Kubeadm, ControlPlane: 1})
			s.startRollout(virtual.Kubeadm, "target: {clusterAPI: {}, follow: {catalog: upstream, after: staging}}, clusters: {names: [mgmt/shop/eu-1]}", oneWave)
			s.addPolicy("staging", followTarget, "clusters: {names: [mgmt/shop/staging]}", oneWave)
			e.SetField(mgmt, virtual.Kubeadm, "eu-1-cp", "v1.33.9", "spec", "version")
			s.expect(20*time.Minute, "VersionNotVerified: annotate edit")
		},
		"restored-old-image": func(s *session, e *virtual.Env) {
			s.addImageFleet()
			s.createImagePolicies("july")
			e.Run(2 * time.Hour)
			s.restoreHub("june")
			thaw := s.expect(time.Minute, "Frozen: thaw")["thaw"]
			created := len(e.Created)
			s.windlass("catalog add upstream v1.33.9 --value image=july")
			s.windlass("cancel staging --reason=test")
			s.take(thaw)
			if s.expect(2 * time.Hour); len(e.Created) > created {
				s.t.Errorf("%q were created after the restore", e.Created[created:])
			}
		},
		"restored-failure": func(s *session, e *virtual.Env) {
			e.AddImage(mgmt, "june", virtual.Image{NeverBoots: true})
			s.addImageFleet()
			s.createImagePolicies("june")
			recovers := func(p *fleetv1.RolloutPolicy) { p.Spec.Recovery = fleetv1.RecoveryAutomatic }
			virtual.Edit(e, "staging", recovers)
			e.Run(2 * time.Hour)
			s.restoreHub("june", recovers)
			s.wantExit("thaw "+virtual.List[*fleetv1.Freeze](e)[0].Name+" --reason=restored", exitOK)
			s.take(s.expect(time.Minute, "ReleaseFailed: catalog block catalog add annotate cleanup")["catalog block"])
			s.expect(time.Minute, "ClusterBroken: catalog add describe annotate cleanup")
			s.wantExit("catalog add upstream v1.33.9 --value image=july", exitOK)
			s.expect(3 * time.Hour)
			s.wantImages("july")
		},
		"restored-holds": func(s *session, e *virtual.Env) {
			s.addImageFleet()
			s.createImagePolicies("june")
			awaitNode(e, "staging-cp-2")
			s.restoreManagementCluster() // The hub removes this deferral.
			awaitNode(e, "production-cp-2")
			s.wantExit("cancel production --reason=test", exitOK)
			e.Run(time.Hour)
			s.restoreManagementCluster()
			s.take(s.expect(time.Minute, "PoolHeld: restart cleanup")["cleanup"])
			s.windlass("cleanup --member-context=… --hold=Cluster/shop/production")
			s.windlass("cleanup --member-context=… --hold=production")
			s.expect(time.Hour)
			s.wantImages("june")
		},
	})
}
