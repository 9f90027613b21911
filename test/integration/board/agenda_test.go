// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build browser

package board_test

import (
	"fmt"
	"net/url"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// patchedFleet is a hub in virtual time, since months of records take too long with a real one. Its regions have different windows.
type patchedFleet struct{ *virtual.Env }

func newPatchedFleet(clusters int) patchedFleet {
	f := patchedFleet{virtual.NewFleet(GinkgoTB(), time.Date(2026, 9, 1, 9, 0, 0, 0, time.UTC), member,
		virtual.ManagementCluster{Variables: []string{"amiID"}})}
	f.SkipIdlePolls = true
	for i := range clusters {
		region := []string{"eu", "us", "ap"}[i%3]
		name := fmt.Sprint(region, "-", i/3+1)
		f.AddCluster(member, virtual.Cluster{
			Name: name, Kind: virtual.Kubeadm, ImageVariable: "amiID", Version: virtual.InitialVersion, ControlPlane: 1, Labels: map[string]string{"region": region},
		})
		f.SetWorkloads(member, name, virtual.WorkloadsAvailable)
	}
	f.CreateFromYAML(&fleetv1.VersionCatalog{}, `{metadata: {name: vendor}, spec: {keepValuesFor: 2400h}}`)
	f.CreateFromYAML(&fleetv1.Check{}, `{metadata: {name: workloads}, spec: {builtin: Workloads}}`)
	f.CreateFromYAML(&fleetv1.MaintenanceCalendar{}, `{metadata: {name: nights}, spec: {timeZone: Europe/Berlin,
  windows: [{schedule: "0 2 * * 2,4,6", duration: 4h}]}}`)
	f.CreateFromYAML(&fleetv1.RolloutPolicy{}, fmt.Sprintf(`{metadata: {name: production}, spec: {
  target: {clusterAPI: {variables: [{name: amiID, value: "${values.image}"}]}, follow: {catalog: vendor}},
  clusters: {all: true}, calendars: [nights], change: {requestedBy: carol}, upgrade: {finishInWindow: false},
  recovery: Manual, checkWorkloads: false, catchUp: {behind: Report},
  canaries: {names: [%s/shop/eu-1], soakDuration: 1h}, checks: [{name: workloads, at: Soak, waves: [canaries]}],
  waves: [{name: europe, selector: {matchLabels: {region: eu}}, maxConcurrency: 4, soakDuration: 24h}, {name: rest, rest: true, maxConcurrency: 4}]}}`, member))
	f.Run(time.Minute)
	return f
}

func (f patchedFleet) publish(v string) {
	f.AddImage(member, "ami-"+v, virtual.Image{})
	virtual.Edit(f.Env, "vendor", func(c *fleetv1.VersionCatalog) {
		c.Spec.Versions = append(c.Spec.Versions, fleetv1.ListedVersion{Version: v, Values: []fleetv1.ReleaseValue{{Name: "image", Value: "ami-" + v}}})
	})
}

// freeze stops a cluster in a period that is given in days from now.
func (f patchedFleet) freeze(cluster string, from, until int, reason string) {
	today := f.Clock.Now().Truncate(24 * time.Hour)
	o := &fleetv1.Freeze{Spec: fleetv1.FreezeSpec{
		Scope: fleetv1.FreezeScope{Clusters: []string{member + "/shop/" + cluster}}, Reason: reason, By: "carol",
		From: fleetv1.WholeSeconds(today.AddDate(0, 0, from)), Until: fleetv1.WholeSeconds(today.AddDate(0, 0, until)),
	}}
	o.Namespace = virtual.Namespace
	o.Name = "launch-" + cluster
	f.Create(o)
}

// awaitApproval lets a release pass the canary, after which each wave needs an approval.
func (f patchedFleet) awaitApproval(v string) {
	virtual.Edit(f.Env, "production", func(p *fleetv1.RolloutPolicy) {
		for i := range p.Spec.Waves {
			p.Spec.Waves[i].Approval = &fleetv1.ApprovalGate{Count: 1}
		}
	})
	f.freeze("us-2", 2, 6, hostile)
	f.publish(v)
	Expect(f.RunUntil(96*time.Hour, func() bool {
		for _, ro := range virtual.List[*fleetv1.Rollout](f.Env) {
			if ro.Status.Phase == fleetv1.RolloutAwaitingApproval {
				return true
			}
		}
		return false
	})).To(BeTrue())
	f.Run(5 * time.Minute)
}

var _ = Describe("the agenda, an approval and the patch lag", Label("agenda"), func() {
	It("are readable for nine clusters with a history", func() {
		f := newPatchedFleet(9)
		f.freeze("ap-1", 14, 36, "an audit")
		for patch := 5; patch < 9; patch++ {
			f.publish(fmt.Sprint("v1.33.", patch))
			f.Run(18 * 24 * time.Hour)
		}
		f.awaitApproval("v1.33.9")
		servePages(f.Env)

		inspect("9-agenda", "/agenda", allScreens, "8 of 9 clusters will be upgraded in the next two weeks", "Needed now", "1 frozen", "Freeze launch-us-2", hostile)
		click("main a", "Review wave europe")
		Eventually(address).Should(HavePrefix("/approval/"))
		inspect("9-approval", get[string](`location.pathname + location.search`), allScreens,
			"Check workloads during the soak: 1 passed", "Soak of 1h is complete", "v1.33.9 on 2 clusters", "windlass approve")
		Expect(text("[data-dialog]")()).To(BeEmpty())
		inspect("9-lag", "/report", allScreens, "A cluster was over the objective of 14d during", "The records start on Tue 1 Sep 2026")
		inspect("9-agenda-error", "/agenda?label="+url.QueryEscape("region in eu"), someScreens, `The parameter label is "region in eu"`)
	})

	It("are readable for 500 clusters", func() {
		f := newPatchedFleet(500)
		f.awaitApproval("v1.33.9")
		servePages(f.Env)

		inspect("500-agenda", "/agenda", allScreens, "of 500 clusters will be upgraded in the next two weeks")
		inspect("500-agenda-eu", "/agenda?label=region%3Deu", someScreens, "of 167 clusters")
		inspect("500-approval", "/approval/"+virtual.Namespace+"/production", allScreens, "Approval of wave europe")
		inspect("500-agenda-one", "/agenda?search=us-167", someScreens, "1 of 1 cluster will be upgraded")
		inspect("500-lag", "/report", someScreens, "Patch lag by week", "500 clusters in namespace fleet", "Clusters behind now 499")
		Expect(get[int](`fetch('/report.csv').then(r => r.text()).then(csv => csv.trim().split('\n').length)`)).To(Equal(1 + 500))
	})
})
