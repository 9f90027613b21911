// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/test/virtual"
)

func TestPlanAndDoctorWarnOfATemplateThatACommitWouldDelete(t *testing.T) {
	const warning = "so a held pool cannot replace a lost worker; add the annotation " + virtual.PruneAnnotation + ": disabled"
	c := virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}, Git: virtual.MarkVersion, Tool: virtual.Kustomization}
	s := &gitSession{session: sessionWithClusters(t, c)}
	template := s.env.Owner(mgmt, "eu").EnablePruning()[1]
	s.env.SetField(mgmt, "DevMachineTemplate", template, virtual.InitialImage, "spec", "template", "spec", "backend", "docker", "customImage")
	s.addPolicy("prod", replaceTarget, "clusters: {all: true}", oneWave, "paused: true")
	s.env.Run(20 * time.Minute)
	s.expect("plan prod", template, warning)
	s.expect("doctor", template, warning)

	s.env.Annotate(mgmt, "DevMachineTemplate", template, map[string]string{virtual.PruneAnnotation: "disabled"})
	s.env.CommitFile("clusters/shop/eu/template.txt", "annotated") // The Kustomization reports the revision that it has applied.
	s.env.Run(time.Minute)
	s.expect("plan prod", "!"+warning)
	s.expect("doctor", "!"+warning)
}

func TestPlanRefusesACommitThatWouldDeclareATemplateTwice(t *testing.T) {
	s := newGitSession(t)
	s.write("clusters/shop/eu-1/copy.yaml", "kind: AWSMachineTemplate\nmetadata: {name: eu-1-ami-0b7, namespace: shop}\n")
	s.expect("plan -f ./hub -f ./inventory.yaml --checkout ./", "which clusters/shop/eu-1/copy.yaml:1 declares too", "remove that copy from Git")
}
