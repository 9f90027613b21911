// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build browser

package board_test

import (
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/windlass-dev/windlass/cmd/windlass/board"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

const day = 24 * time.Hour

// newStagedFleet has two clusters in staging, and seven in production.
func newStagedFleet() *virtual.Env {
	e := virtual.New(GinkgoTB(), time.Date(2026, 11, 2, 8, 0, 0, 0, time.UTC))
	e.SkipIdlePolls = true
	clusters := map[string][]string{"mgmt-eu": {"stage-1", "eu-1", "eu-2", "eu-3", "eu-4"}, "mgmt-us": {"stage-2", "us-1", "us-2", "us-3"}}
	for _, member := range []string{"mgmt-eu", "mgmt-us"} {
		e.AddManagementCluster(member, virtual.ManagementCluster{})
		for i, name := range clusters[member] {
			labels := map[string]string{"tier": "production"}
			if i == 0 {
				labels["tier"] = "staging"
			}
			e.AddCluster(member, virtual.Cluster{Name: name, Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{2}, Labels: labels})
			e.SetWorkloads(member, name, virtual.WorkloadsAvailable)
		}
	}
	e.Annotate("mgmt-eu", "Cluster", "stage-1", map[string]string{fleetv1.ContactAnnotation: "#team-checkout <b>on call</b>"})
	e.StartHub()
	e.CreateFromYAML(&fleetv1.VersionCatalog{}, "{metadata: {name: k8s}, spec: {versions: [{version: v1.33.4}], minors: [{minor: v1.33, endOfLife: '2027-06-28'}]}}")
	const common = `waves: [{name: rest, rest: true}], anyTime: true, rollback: Never`
	e.CreateFromYAML(&fleetv1.RolloutPolicy{}, `{metadata: {name: staging}, spec: {target: {clusterAPI: {}, follow: {catalog: k8s}},
		clusters: {selector: {matchLabels: {tier: staging}}}, canaries: {names: [mgmt-eu/shop/stage-1], soakDuration: 2h}, `+common+`}}`)
	e.CreateFromYAML(&fleetv1.RolloutPolicy{}, `{metadata: {name: production}, spec: {target: {clusterAPI: {}, follow: {catalog: k8s, after: staging}},
		clusters: {selector: {matchLabels: {tier: production}}}, canaries: {names: [mgmt-eu/shop/eu-1], soakDuration: 2h}, `+common+`}}`)
	e.Run(time.Hour)
	return e
}

func publish(ctx SpecContext, e *virtual.Env, version string) {
	GinkgoHelper()
	catalog := virtual.List[*fleetv1.VersionCatalog](e)[0].DeepCopy()
	catalog.Spec.Versions = append(catalog.Spec.Versions, fleetv1.ListedVersion{Version: version})
	Expect(e.Operator().Update(ctx, catalog)).To(Succeed())
}

func runUntil(e *virtual.Env, cluster, version string, phase fleetv1.UpgradePhase) {
	GinkgoHelper()
	matches := func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Spec.Cluster.Name == cluster && cu.Spec.Artifact == version && cu.Status.Phase == phase
	}
	Expect(e.RunUntil(day, func() bool { return slices.ContainsFunc(virtual.List[*fleetv1.ClusterUpgrade](e), matches) })).To(BeTrue())
}

// servePages serves the dashboard of a virtual fleet, without live updates: its time passes only between pages.
func servePages(e *virtual.Env) {
	var serving sync.Mutex
	pages := board.Pages(e.Operator(), virtual.Namespace, e.Clock.Now)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/changes" {
			w.WriteHeader(http.StatusNoContent)
			return
		}
		serving.Lock()
		defer serving.Unlock()
		pages(w, r)
	}))
	DeferCleanup(server.Close)
	origin = server.URL
}

var _ = Describe("nine clusters with a history", Ordered, Label("history"), func() {
	const canary = "/cluster/fleet/mgmt-eu/shop/stage-1"
	var e *virtual.Env

	BeforeAll(func(ctx SpecContext) {
		e = newStagedFleet()
		for _, version := range []string{"v1.33.5", "v1.33.6"} {
			publish(ctx, e, version)
			e.Run(3 * day)
		}
		servePages(e)
	})

	It("is calm while all are up to date", func() {
		inspect("9-calm", "/", someScreens, "All 9 clusters are up to date", "No action is required")
	})

	It("tells frozen, waiting, upgrading and current clusters apart", func(ctx SpecContext) {
		e.CreateFromYAML(&fleetv1.Freeze{}, `{metadata: {name: launch}, spec: {scope: {clusters: [mgmt-eu/shop/eu-3]}, until: '2026-11-23T00:00:00Z',
			reason: product launch, by: `+e.User+`}}`)
		publish(ctx, e, "v1.33.7")
		runUntil(e, "eu-2", "v1.33.7", fleetv1.UpgradeProgressing)
		e.Run(2 * time.Minute)
		inspect("9-overview", "/", allScreens, "1 of 9 clusters is being upgraded", "Freeze launch stops mgmt-eu/shop/eu-3 until Mon 23 Nov")
		Expect(text(".states li:not(.none)")()).To(Equal("Upgrading 1 | Deferred 1 | Waiting 4 | Up to date 3"))
		expectDistinctSymbols(4)
		inspect("9-upgrading", "/cluster/fleet/mgmt-eu/shop/eu-2", someScreens, "Its machines are being upgraded")
	})

	It("starts with a broken canary, and has its required action on the first screen of a phone", func(ctx SpecContext) {
		e.Run(day)
		publish(ctx, e, "v1.33.8")
		runUntil(e, "stage-1", "v1.33.8", fleetv1.UpgradeSucceeded)
		e.SetWorkloads("mgmt-eu", "stage-1", virtual.WorkloadsBroken)
		e.Run(10 * time.Minute)
		inspect("9-breaking", "/", someScreens, "stage-1 is broken", "Action is required from ")
		e.Run(4 * time.Hour)
		inspect("9-broken", "/", allScreens, "stage-1 is broken", "Contact: #team-checkout <b>on call</b>")
		do(screen{"light", 390}.apply())
		const smallPhone = 667
		Expect(get[float64](`document.querySelector('.action h3').getBoundingClientRect().bottom`)).To(BeNumerically("<", smallPhone))
	})

	It("has further accessible pages", func() {
		inspect("9-cluster", canary, allScreens, "Contact #team-checkout <b>on call</b>", "v1.33.5")
		inspect("9-clusters", "/clusters", allScreens, "9 clusters", "product launch")
		inspect("9-actions", "/actions", allScreens, "stage-1")
		inspect("9-policies", "/policies", allScreens, "Broken 1")
		inspect("9-policy", "/policy/fleet/production", allScreens, "v1.33.8")
		inspect("9-versions", "/versions", allScreens, "Mon 28 Jun 2027")
		Expect(text(".minors h2")()).To(Equal("v1.33"), "the canary with its suspended release is in the same minor version")
		Expect(text(".patches tbody tr:first-child")()).To(Equal("v1.33.8 1 Ahead"))
		inspect("9-fleet", "/fleet", allScreens, "Freeze launch")
		inspect("9-rollouts", "/rollouts", allScreens, "v1.33.5")
		inspect("9-rollout", get[string](`document.querySelector('tbody a[href*=production]').pathname`), allScreens, "6 of 7")
	})
})
