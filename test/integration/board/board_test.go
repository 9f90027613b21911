// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build browser

package board_test

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/approval"
	"github.com/windlass-dev/windlass/test/env"
)

// do carries out steps in the browser.
func do(steps ...chromedp.Action[chromedp.Void]) {
	GinkgoHelper()
	ctx, cancel := context.WithTimeout(browser, 20*time.Second)
	defer cancel()
	Expect(chromedp.Do(ctx, steps...)).To(Succeed())
}

// get is the value of an expression in the page.
func get[T any](expression string) T {
	GinkgoHelper()
	ctx, cancel := context.WithTimeout(browser, 20*time.Second)
	defer cancel()
	value, err := chromedp.Run(ctx, chromedp.Evaluate[T](expression, func(p *runtime.EvaluateParams) { p.AwaitPromise = new(true) }))
	Expect(err).NotTo(HaveOccurred())
	return value
}

// open loads a page.
func open(path string) {
	GinkgoHelper()
	logIn.Do(func() { do(chromedp.Navigate(url+"/?"+secret), chromedp.WaitReady("main")) })
	do(chromedp.Navigate(url+path), chromedp.WaitReady("main"))
}

// page is the text that a person reads.
func page() string {
	GinkgoHelper()
	return get[string](`document.body.innerText`)
}

func rolloutPath(ctx context.Context) string {
	GinkgoHelper()
	list := &fleetv1.RolloutList{}
	Expect(world.Hub.List(ctx, list, client.InNamespace(env.HubNamespace))).To(Succeed())
	Expect(list.Items).To(HaveLen(1))
	return "/rollout/" + env.HubNamespace + "/" + list.Items[0].Name
}

func clusterPath(name string) string {
	return "/cluster/" + env.HubNamespace + "/" + member + "/shop/" + name
}

var _ = Describe("the board", Ordered, func() {
	It("shows an approval that is wanted, and takes it", func(ctx SpecContext) {
		open("/")
		Eventually(page).Should(And(ContainSubstring("Action required"), ContainSubstring("AwaitingApproval")))
		binding := &admissionv1.ValidatingAdmissionPolicyBinding{}
		Expect(world.Hub.Get(ctx, client.ObjectKey{Name: approval.AdmissionPolicy}, binding)).To(Succeed())
		Eventually(time.Now).Should(BeTemporally(">", binding.CreationTimestamp.Add(approval.AdmissionDelay+time.Second)))

		do(chromedp.Click(`a[data-dialog][href*="approve"]`), chromedp.WaitVisible(`dialog #reason`))
		Expect(page()).To(And(ContainSubstring("Approve the wave?"), ContainSubstring(member+"/shop/web-1"), ContainSubstring("windlass approve")))
		do(chromedp.SendKeys(`dialog #reason`, "canary looked at"), chromedp.Click(`dialog form button`), chromedp.WaitVisible(`dialog a.button[data-close]`))
		Expect(page()).To(ContainSubstring("Done: Approve the wave"))
		do(chromedp.Click(`dialog a.button[data-close]`))
		approvals := &fleetv1.ApprovalList{}
		Expect(world.Hub.List(ctx, approvals, client.InNamespace(env.HubNamespace))).To(Succeed())
		Expect(approvals.Items).To(ConsistOf(HaveField("Spec", And(
			HaveField("By", "vera@example.com"), HaveField("Reason", "canary looked at"), HaveField("Wave", "rest")))))
	}, SpecTimeout(time.Minute))

	It("shows without a reload that a rollout has halted, and how to go on", func(_ SpecContext) {
		Eventually(page).Should(And(ContainSubstring("is Halted"), ContainSubstring("windlass retry"), ContainSubstring("disk full")))
	}, SpecTimeout(time.Minute))

	It("names the clusters on each page, shows what people wrote as text, and suits everybody", func(ctx SpecContext) {
		pictures := os.Getenv("PICTURES")
		Expect(os.MkdirAll(pictures, 0o755)).To(Succeed())
		for _, p := range []struct {
			name, path string
			shows      []string
		}{
			{"needs", "/", []string{"mgmt-eu/shop/web-1", hostile}},
			{"fleet", "/fleet", []string{"mgmt-eu", "v1.33.9", "berlin-nights", "holidays", hostile}},
			{"rollout", rolloutPath(ctx), []string{"mgmt-eu/shop/web-1", "mgmt-eu/shop/db", "canaries", "vera@example.com"}},
			{"cluster", clusterPath("web-1"), []string{"web-1-blue-0", "Quarantined", "disk full: " + hostile}},
			{"act", "/act?w=resume&w=" + policy + "&w=-n&w=" + env.HubNamespace, []string{"Resume the rollout?", "windlass resume"}},
		} {
			for _, theme := range []string{"light", "dark"} {
				for _, width := range []int64{1280, 390} {
					do(colours(theme), chromedp.EmulateViewport(width, 900))
					open(p.path)
					text := strings.Join(strings.Fields(page()), " ")
					for _, want := range p.shows {
						Expect(text).To(ContainSubstring(strings.Join(strings.Fields(want), " ")), p.name)
					}
					expectUsable(fmt.Sprintf("%s, %s, %d pixels", p.name, theme, width))
					picture, err := chromedp.Run(browser, chromedp.FullScreenshot(100))
					Expect(err).NotTo(HaveOccurred())
					file := filepath.Join(pictures, fmt.Sprintf("%s-%s-%d.png", p.name, theme, width))
					Expect(os.WriteFile(file, picture, 0o600)).To(Succeed())
				}
			}
		}
	}, SpecTimeout(2*time.Minute))

	It("leaves out a cluster, freezes one, ends the rollout, and leads to its record", func(ctx SpecContext) {
		act := func(path, verb string) {
			GinkgoHelper()
			open(path)
			get[bool](`document.querySelector('a[data-dialog][href*="w=` + verb + `"]').click(); true`)
			do(chromedp.WaitVisible(`dialog #reason`), chromedp.SendKeys(`dialog #reason`, "in repair"), chromedp.Click(`dialog form button`),
				chromedp.WaitVisible(`dialog a.button[data-close]`))
			Expect(page()).To(ContainSubstring("Done: "))
		}
		act(clusterPath("db"), "skip")
		act(clusterPath("web-2"), "freeze")
		act(rolloutPath(ctx), "cancel")
		open("/")
		Eventually(page).Should(MatchRegexp(`Ended\s+` + policy + `\s+v1.33.9\s+Cancelled`))
		open(rolloutPath(ctx))
		open(get[string](`document.querySelector('a[href^="/record/"]').pathname`))
		Expect(page()).To(And(ContainSubstring("vera@example.com"), ContainSubstring("in repair")))
	}, SpecTimeout(time.Minute))

	It("keeps the page and the focus while the hub is away, and goes on when it is back", func(ctx SpecContext) {
		const away = "The hub is unreachable"
		open("/fleet")
		get[bool](`document.querySelector('nav a').focus(); true`)
		world.Server.Stop()
		Eventually(page).Should(And(ContainSubstring(away), ContainSubstring("berlin-nights")))
		Expect(world.Server.Restart(ctx)).To(Succeed())
		nights := &fleetv1.MaintenanceCalendar{}
		nights.Namespace, nights.Name = env.HubNamespace, "berlin-nights"
		Eventually(world.Hub.Delete).WithContext(ctx).WithArguments(nights).Should(Succeed()) // its kinds are served a moment later
		Eventually(page).Should(And(ContainSubstring("holidays"), Not(ContainSubstring(away)), Not(ContainSubstring("berlin-nights"))))
		Expect(get[bool](`document.activeElement.matches('nav a')`)).To(BeTrue())
	}, SpecTimeout(2*time.Minute))

	It("does nothing for another web page", func(_ SpecContext) {
		do(chromedp.Navigate("data:text/html,<title>elsewhere</title>"))
		Expect(get[string](fmt.Sprintf(`fetch(%q, {method: 'POST', body: new URLSearchParams({w: 'resume'})}).then(r => 'read', () => 'not read')`,
			url+"/act"))).To(Equal("not read"))
	}, SpecTimeout(time.Minute))
})

// colours sets whether a person likes light or dark pages.
func colours(theme string) chromedp.Action[chromedp.Void] {
	return chromedp.Func(func(ctx context.Context, t *chromedp.Target) error {
		_, err := cdp.Call(ctx, t, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
			Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: theme}},
		})
		return err
	})
}

// expectUsable expects that axe finds nothing serious, and that a page is not wider than its window.
func expectUsable(name string) {
	GinkgoHelper()
	get[bool](axe + "; true")
	found := get[string](`axe.run().then(r => JSON.stringify(r.violations.filter(v => v.impact === 'serious' || v.impact === 'critical')
		.map(v => v.id + ': ' + v.nodes.map(n => n.html).join(' | '))))`)
	var serious []string
	Expect(json.Unmarshal([]byte(found), &serious)).To(Succeed())
	Expect(serious).To(BeEmpty(), name)
	Expect(get[bool](`document.documentElement.scrollWidth > innerWidth`)).To(BeFalse(), "%s: it has to be scrolled sideways", name)
	Expect(get[string](`document.title`)).NotTo(ContainSubstring("owned"))
}

// logIn opens the printed URL once. All later pages rely on its cookie.
var logIn sync.Once
