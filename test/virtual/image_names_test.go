// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"crypto/pbkdf2"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// setImage publishes one image for all clusters, whose name may have spaces.
func (f *fixture) setImage(image string) {
	f.PublishImage(image, virtual.Image{Kubelet: virtual.InitialVersion})
	f.setImages("placeholder")
	virtual.Edit(f.Env, "upstream", func(c *fleetv1.VersionCatalog) { c.ValuesOf(virtual.InitialVersion)[0].Value = image })
}

func fromCatalog(t fleetv1.ClusterAPITarget) fleetv1.Target {
	return fleetv1.Target{Version: virtual.InitialVersion, ValuesFrom: "upstream", ClusterAPI: &t}
}

// wantUnseen searches what the hub stores about its clusters.
func (f *fixture) wantUnseen(secret string) {
	f.t.Helper()
	clusters, _ := json.Marshal(virtual.List[*fleetv1.WorkloadCluster](f.Env))
	upgrades, _ := json.Marshal(virtual.List[*fleetv1.ClusterUpgrade](f.Env))
	rollouts, _ := json.Marshal(virtual.List[*fleetv1.Rollout](f.Env))
	policies, _ := json.Marshal(virtual.List[*fleetv1.RolloutPolicy](f.Env))
	for _, stored := range [][]byte{clusters, upgrades, rollouts, policies} {
		if strings.Contains(string(stored), secret) {
			f.t.Errorf("%s is in %s", secret, stored)
		}
	}
}

// wantUnguessable searches what the hub stores for the hash that anyone can compute from a value.
func (f *fixture) wantUnguessable(value string) {
	f.t.Helper()
	hash, _ := pbkdf2.Key(sha256.New, fmt.Sprintf("%.4x", sha256.Sum256([]byte(value))), []byte("windlass.dev/hidden"), 50_000, 4)
	f.wantUnseen(fmt.Sprintf("%x", hash))
}

func TestCopiesTakeAndRestoreNamesThatAreNotPlainOrHidden(t *testing.T) {
	t.Parallel()
	for first, next := range map[string]string{
		"/dc/Vorlagen (Büro)/[a] ~1":        "http://[fd00::1]/Büro (b)%20~2",
		"https://bob:hunter2@example.com/a": "https://bob:public@example.com/b",
	} {
		f := copyFixture(t, func(c *virtual.Cluster) { c.Image = first })
		f.setImages("bad")
		f.apply(fromCatalog(fleetv1.ClusterAPITarget{Images: []fleetv1.TemplateImage{{Value: "${values.image}"}}}), rollsBack)
		f.awaitRollback(fleetv1.RolloutSucceeded)
		f.wantFleet(2*time.Hour, 2, first)
		f.wantUnguessable(first)
		f.setImage(next)
		f.wantFleet(4*time.Hour, 3, next)
		f.wantAdvice("^$")
		f.wantUnseen("hunter2")
	}
}

func TestAPolicySetsAHiddenFieldOnce(t *testing.T) {
	t.Parallel()
	f := copyFixture(t, func(c *virtual.Cluster) { c.Infrastructure.Spec = `{template: "${image}", password: hunter2}` })
	f.apply(withImages(virtual.InitialVersion, firstImage, fleetv1.TemplateImage{Field: "password", Value: "public"}))
	f.wantUpgradedOnce()
	f.wantFleet(4*time.Hour, 1, firstImage)
	f.wantCopiedInOrder(firstImage)
	f.wantAdvice("^$")
	f.wantUnseen("hunter2")
	f.wantUnguessable("hunter2")
}

func TestAClusterThatHasTheHiddenValueOfItsTargetKeepsItsMachines(t *testing.T) {
	t.Parallel()
	f := copyFixture(t, func(c *virtual.Cluster) { c.Infrastructure.Spec = `{template: "${image}", password: public}` })
	f.apply(withImages(virtual.InitialVersion, firstImage, fleetv1.TemplateImage{Field: "password", Value: "public"}))
	f.wantFleet(48*time.Hour, 1, firstImage) // Until an upgrade names the value, no decision can see that the cluster has it.
	f.wantGroupOrder()
	f.wantAdvice("^$")
}

func TestOnlyAVariableThatAppliesNeedsAPlainName(t *testing.T) {
	t.Parallel()
	const image = "Linux (a)"
	both := fromCatalog(fleetv1.ClusterAPITarget{
		Images:    []fleetv1.TemplateImage{{Value: "${values.image}"}},
		Variables: []fleetv1.ClusterVariable{{Name: "amiID", Value: "${values.image}"}},
	})
	mc := virtual.ManagementCluster{Variables: []string{"amiID"}, CopyTemplates: []string{vsphereKind}}
	f := newFixture(t, mc, onVSphere("eu"))
	f.setImage(image)
	f.apply(both)
	f.wantFleet(3*time.Hour, 1, image)

	f = newFixture(t, mc, regional("eu"))
	f.setImage(image)
	f.apply(both)
	f.Run(time.Hour)
	f.wantAdvice("may pass a variable to a shell")
	f.wantGroupOrder()
}

func TestAMarkerNeedsAPlainName(t *testing.T) {
	t.Parallel()
	f := newGitShape(t, "chart image")
	f.setImage("~linux")
	f.await(time.Hour, "eu", "a chart may pass it to a shell")
	f.wantCommits(0)
}
