// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build browser

package board_test

import (
	"path/filepath"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gexec"

	"github.com/windlass-dev/windlass/test/tour/inventory"
)

const (
	samples          = "../../../config/samples/"
	simulatedRollout = "/rollout/fleet/k8s-1-36-1"
	failedCluster    = "/cluster/fleet/mgmt-eu-3/prod/eu-3-15-bank"
)

// simulate shows the single rollout of the tour, with a multiple of its fleet.
func simulate(times int) *gexec.Session {
	GinkgoHelper()
	file := filepath.Join(GinkgoT().TempDir(), "inventory.yaml")
	Expect(inventory.Write(file, inventory.Times(times))).To(Succeed())
	return start("simulate", "--board", "-f", samples+"fleet-500", "-f", file, "--events", samples+"events/fleet-500.yaml", "--from", "2026-12-01")
}

// virtualTime polls the time that the server has rendered.
var virtualTime = value(`document.getElementById('time').defaultValue`)

func setTime(at string) {
	GinkgoHelper()
	get[bool](`document.getElementById('time').value = '` + at + `'; true`)
	click("#clock button", "Set")
	Eventually(virtualTime).Should(Equal(at))
}

var _ = Describe("500 clusters that follow releases", Ordered, Label("pictures"), func() {
	BeforeAll(func() {
		file := filepath.Join(GinkgoT().TempDir(), "inventory.yaml")
		Expect(inventory.Write(file, inventory.Staged())).To(Succeed())
		start("simulate", "--board", "-f", samples+"patches-500", "-f", file, "-f", samples+"fleet-500/catalog.yaml",
			"-f", samples+"fleet-500/calendars.yaml", "-f", samples+"fleet-500/holiday.yaml", "--events", samples+"events/patches-500.yaml",
			"--policy", "production", "--from", "2026-12-01", "--until", "2027-02-01")
	})

	It("shows one release in production, and the next one in staging", func() {
		inspect("releases-states", "/", someScreens, "12 of 500 clusters are being upgraded", "No action is required", "christmas will stop 500 clusters from ")
		inspect("releases-policy", "/policy/fleet/production", someScreens, "Not started: policy staging has not verified v1.36.10", "v1.36.9 on 203 of 476")
		inspect("releases-by-version", "/?color=version", someScreens, "202 of 476", "Waits for the soak to end (until Thu 17 Dec ", "policy staging has not verified v1.36.10")
		Expect(text(".legend li")()).To(Equal("v1.36.10 24 | v1.36.9 203 | v1.36.4 273"))
		Expect(text(".summaries")()).NotTo(ContainSubstring(" ago"), "a rollout that only soaks is not overdue")
		inspect("releases-rollout", "/rollout/fleet/production-1", someScreens, "202 of 476", "Freeze christmas")
		inspect("releases-versions", "/versions", someScreens, "v1.36.10 production Untested 0 of 476", "v1.36.9 production Passed 203 of 476")
	})

	It("shows a rollout by state", func() {
		open("/")
		setTime("2026-12-11T00:30")
		inspect("releases-overview", "/", allScreens, "clusters are being upgraded", "No action is required")
		expectDistinctSymbols(3)
	})

	It("keeps a release that is blocked in staging out of production", func() {
		open("/versions")
		setTime("2027-01-06T06:00")
		Eventually(text(".patches tbody tr")).Should(HavePrefix("v1.36.10 24 Blocked | v1.36.9 "))
	})
})

var _ = Describe("a simulation of 500 clusters", Ordered, func() {
	var session *gexec.Session
	BeforeAll(func() { session = simulate(1) })

	It("opens in the middle of the rollout, and each page is accessible", func() {
		Expect(get[string](`location.search`)).To(BeEmpty(), "the secret stays in the address bar")
		inspect("500-overview", "/", allScreens, "Simulation read-only", "Up to date 238", "Upgrading 8", "mgmt-au-2 is not ready")
		Expect(get[int](`document.querySelectorAll('.tiles a').length`)).To(Equal(500))
		inspect("500-rollout", simulatedRollout, allScreens, "236 of 484", "Approval 2 of 2", "Soak 36h", "Freeze christmas", "eu-3-15-bank-1")
		Expect(get[int](`document.querySelectorAll('[data-dialog]').length`)).To(BeZero())
	})

	It("has further accessible pages", func() {
		inspect("500-by-version", "/?color=version&group=wave", someScreens, "v1.36.4 251", "europe 143")
		inspect("500-clusters", "/clusters", allScreens, "1–50 of 500")
		inspect("500-cluster", failedCluster, allScreens, "the store is unreachable from there")
		inspect("500-versions", "/versions", allScreens, "Past end of life", "Sun 28 Feb 2027")
		inspect("500-fleet", "/fleet", allScreens, "weeknights in Europe/Berlin")
	})

	It("regroups and recolors the map, and keeps that in the URL", func() {
		open("/")
		press("[name=group]", kb.ArrowDown)
		Eventually(text(".group h3")).Should(Equal("canaries 2 | early 45 | europe 143 | world 294 | Ineligible 7 | In no rollout 9"))
		Expect(get[string](`document.activeElement.name`)).To(Equal("group"))
		press("[name=color]", kb.ArrowDown)
		Eventually(text(".legend li")).Should(Equal("v1.36.9 245 | v1.36.4 251 | v1.35.8 3 | v1.34.2 1"))
		Expect(address()).To(Equal("/?group=wave&color=version"))
		get[bool](`history.back(); true`)
		Eventually(text(".legend li")).Should(HaveSuffix("Up to date 238"))
		Eventually(address).Should(Equal("/?group=wave"))
	})

	It("gives each state a symbol, and leads through the tiles with the keyboard", func() {
		open("/")
		expectDistinctSymbols(6)
		press(".tiles a", kb.End, kb.Home, kb.ArrowDown, kb.ArrowUp, kb.ArrowRight, kb.ArrowRight, kb.ArrowLeft)
		Expect(get[string](`getComputedStyle(document.activeElement, '::after').content`)).To(Equal(`"mgmt-au-1/prod/au-1-02-shop: Up to date"`))
		do(chromedp.KeyEvent(kb.Tab))
		Expect(get[string](`document.activeElement.innerText`)).To(Equal("mgmt-au-2"))
		press(".tiles [href$=eu-3-15-bank]", kb.Enter)
		Eventually(address).Should(Equal(failedCluster))
	})

	It("shows the exact time on focus and on hover", func() {
		const exact = `getComputedStyle(document.querySelector('.facts time'), '::after').content`
		open(simulatedRollout)
		Expect(text(".facts time")()).To(Equal("17d ago | in 20d"))
		Expect(get[string](exact)).To(Equal("none"))
		press(".facts time")
		Expect(get[string](exact)).To(Equal(`"Tue 1 Dec 2026 00:00 UTC"`))
		press("main")
		at := get[[]float64](`(r => [r.x + 5, r.y + 5])(document.querySelector('.facts time').getBoundingClientRect())`)
		do(chromedp.MouseEvent(chromedp.MouseMoved, at[0], at[1]))
		Eventually(value(exact)).Should(Equal(`"Tue 1 Dec 2026 00:00 UTC"`))
	})

	It("searches, filters, sorts and pages the table", func() {
		open("/")
		click(".states a", "Upgrading")
		Eventually(address).Should(Equal("/clusters?state=Upgrading"))
		Eventually(text("h2")).Should(Equal("8 clusters"))
		open("/")
		click(".lag a", "Clusters that lack a patch")
		Eventually(address).Should(Equal("/clusters?patch=behind"))
		Eventually(text("h2")).Should(Equal("255 clusters"))
		click(".pager a", "Next")
		Eventually(text(".pager span")).Should(Equal("51–100 of 255"))
		Eventually(address).Should(Equal("/clusters?page=2&patch=behind"))
		press("[name=search]", "us-1 bank", kb.Enter)
		Eventually(text("h2")).Should(Equal("7 clusters"))
		Eventually(address).Should(Equal("/clusters?search=us-1+bank&patch=behind"))
		press("[name=patch]", kb.ArrowUp)
		Eventually(text("h2")).Should(Equal("1 cluster"))
		click("main a", "Clear filters")
		Eventually(address).Should(Equal("/clusters"))
		click("thead a", "Version")
		Eventually(text("tbody tr:first-child")).Should(ContainSubstring("v1.34.2"))
		click("thead a", "Version")
		Eventually(text("tbody tr:first-child")).Should(ContainSubstring("v1.36.9"))
		Eventually(address).Should(Equal("/clusters?order=descending&sort=version"))
	})

	It("moves the virtual time, and keeps unfinished input", func() {
		open("/clusters")
		press("[name=search]", "half a wo")
		setTime("2026-12-05T12:00")
		Expect(get[string](`document.querySelector('[name=search]').value`)).To(Equal("half a wo"))
		open("/")
		Expect(text(".action")()).To(And(ContainSubstring("wave europe has 0 of 2 approvals"), ContainSubstring("windlass approve")))
		click("#clock button", "+24h")
		Eventually(virtualTime).Should(Equal("2026-12-06T12:00"))
		press("[type=range]", kb.End)
		Eventually(text(".plain")).Should(ContainSubstring("Partly upgraded"))
		click("#play", "Play")
		Eventually(virtualTime).Should(MatchRegexp("^2026-12-0[2-9]"), "it starts again, and continues")
		click("#play", "Pause")
		Eventually(text("#play")).Should(Equal("Play"))
	})

	It("works without the script", func() {
		setScripts(false)
		DeferCleanup(setScripts, true)
		open("/")
		setTime("2026-12-01T12:00")
		Eventually(address).Should(Equal("/"))
		press("[name=group]", kb.ArrowDown, kb.Tab, kb.Tab, kb.Enter)
		Eventually(text(".group:first-child h3")).Should(Equal("canaries 2"))
	})

	It("states that the page is stale when the command has ended", func() {
		open("/")
		Eventually(session.Interrupt()).Should(gexec.Exit(0))
		Eventually(text("#state")).Should(ContainSubstring("this may be stale"))
		Expect(get[bool](`(main => { // a simulation has no buttons of its own
			main.insertAdjacentHTML('beforeend', '<a class="button" data-dialog>Retry</a>')
			return main.lastChild.checkVisibility()
		})(document.querySelector('main'))`)).To(BeFalse())
	})
})

var _ = Describe("a simulation of 5,000 clusters", func() {
	It("aggregates the map, whose tiles lead to their clusters", func() {
		simulate(10)
		inspect("5000-rollout", simulatedRollout, someScreens, "of 4,840")
		inspect("5000-overview", "/", someScreens, "5,000 clusters", "Each tile stands for up to 5 clusters")
		click(".tiles [title^='mgmt-eu-3, 1 cluster: Needs action']", "")
		Eventually(text(".clusters tbody th")).Should(Equal("mgmt-eu-3/prod/eu-3-15-bank"))
	})
})
