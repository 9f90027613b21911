// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build browser

package board_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	"github.com/onsi/gomega/gexec"
)

// stepTimeout is how long a step in the browser may take.
const stepTimeout = time.Minute

// zone is that of the CLI. Its days differ from those of UTC in the evening, when many windows open.
const zone = "America/New_York"

// origin is the origin of the dashboard under test.
var origin string

// start runs the CLI until the end of the container, and opens the URL that it prints. All later pages rely on the cookie.
func start(args ...string) *gexec.Session {
	GinkgoHelper()
	command := exec.Command(windlass, append(args, "--port=0")...)
	command.Env = append(os.Environ(), "TZ="+zone)
	session, err := gexec.Start(command, nil, GinkgoWriter)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Eventually(session.Interrupt()).Should(gexec.Exit()) })
	openPrintedURL(session.Out, session.Err, func() bool { return session.ExitCode() >= 0 })
	return session
}

// openPrintedURL waits for the URL in the output of a dashboard. ended tells that it will print none.
func openPrintedURL(out, errs *gbytes.Buffer, ended func() bool) {
	GinkgoHelper()
	printed := func() string { return regexp.MustCompile(`http://localhost:\S+`).FindString(string(out.Contents())) }
	Eventually(func() bool { return printed() != "" || ended() }).WithTimeout(3 * time.Minute).Should(BeTrue())
	Expect(printed()).NotTo(BeEmpty(), "%s", errs.Contents())
	origin, _, _ = strings.Cut(printed(), "/?")
	do(desktop.apply(), chromedp.Navigate(printed()), chromedp.WaitReady("main"))
}

// do performs steps in the browser.
func do(steps ...chromedp.Action[chromedp.Void]) {
	GinkgoHelper()
	ctx, cancel := context.WithTimeout(browser, stepTimeout)
	defer cancel()
	Expect(chromedp.Do(ctx, steps...)).To(Succeed())
}

func evaluate[T any](expression string) (T, error) {
	ctx, cancel := context.WithTimeout(browser, stepTimeout)
	defer cancel()
	return chromedp.Run(ctx, chromedp.Evaluate[T](expression, func(p *runtime.EvaluateParams) { p.AwaitPromise = new(true) }))
}

// get is the value of an expression in the page.
func get[T any](expression string) T {
	GinkgoHelper()
	value, err := evaluate[T](expression)
	Expect(err).NotTo(HaveOccurred())
	return value
}

// value polls an expression, which may fail while the browser loads another page.
func value(expression string) func() (string, error) {
	return func() (string, error) { return evaluate[string](expression) }
}

// text polls the visible text of the elements that a selector matches, separated by " | ", with single spaces.
func text(selector string) func() (string, error) {
	return value(fmt.Sprintf(`[...document.querySelectorAll(%q)].map(e => e.innerText.replace(/\s+/g, ' ').trim()).join(' | ')`, selector))
}

// address polls the path and the query of the page.
var address = value(`document.readyState === 'complete' ? location.pathname + location.search : ''`)

// open loads a page.
func open(path string) {
	GinkgoHelper()
	do(chromedp.Navigate(origin+path), chromedp.WaitReady("main"))
}

// click clicks the first element that a selector matches and that starts with a text, as soon as there is one.
func click(selector, label string) {
	GinkgoHelper()
	Eventually(value(fmt.Sprintf(`(e => e ? (e.focus(), e.click(), 'clicked') : document.body.innerText)(
		[...document.querySelectorAll(%q)].find(e => e.textContent.trim().startsWith(%q)))`, selector, label))).Should(Equal("clicked"))
}

// press focuses an element and types keys.
func press(selector string, keys ...string) {
	GinkgoHelper()
	get[bool](fmt.Sprintf(`document.querySelector(%q).focus(); true`, selector))
	for _, key := range keys {
		do(chromedp.KeyEvent(key))
	}
}

// screen is a theme and a width.
type screen struct {
	theme string
	width int64
}

var (
	desktop     = screen{"light", 1280}
	allScreens  = []screen{desktop, {"dark", 1280}, {"light", 390}, {"dark", 390}}
	someScreens = []screen{desktop, {"dark", 390}}
)

func (s screen) apply() chromedp.Action[chromedp.Void] {
	return chromedp.Func(func(ctx context.Context, t *chromedp.Target) error {
		_, err := cdp.Call(ctx, t, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
			Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: s.theme}},
		})
		return errors.Join(err, chromedp.Do(ctx, chromedp.EmulateViewport(s.width, 800)))
	})
}

func setScripts(enabled bool) {
	GinkgoHelper()
	do(chromedp.Func(func(ctx context.Context, t *chromedp.Target) error {
		_, err := cdp.Call(ctx, t, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: !enabled})
		return err
	}))
}

// inspect opens a page, and expects that it shows some texts and is accessible on each screen. It saves a picture of each.
func inspect(name, path string, screens []screen, shows ...string) {
	GinkgoHelper()
	open(path)
	for _, want := range shows {
		Eventually(text("body")).Should(ContainSubstring(want), name)
	}
	for _, s := range screens {
		do(s.apply())
		file := fmt.Sprintf("%s-%s-%d", name, s.theme, s.width)
		expectAccessible(file)
		savePicture(file)
	}
	do(desktop.apply())
}

func savePicture(name string) {
	GinkgoHelper()
	ctx, cancel := context.WithTimeout(browser, 3*stepTimeout) // A page with 5,000 clusters is long.
	defer cancel()
	picture, err := chromedp.Run(ctx, chromedp.FullScreenshot(100))
	Expect(err).NotTo(HaveOccurred(), name)
	Expect(os.WriteFile(filepath.Join(os.Getenv("PICTURES"), name+".png"), picture, 0o600)).To(Succeed())
}

// expectDistinctSymbols expects that the map has some number of states, and another symbol for each.
func expectDistinctSymbols(states int) {
	GinkgoHelper()
	symbols := get[[]string](`[...document.querySelectorAll('.legend i')].map(i => getComputedStyle(document.querySelector('.tiles .' + i.className), '::before').content)`)
	Expect(symbols).To(HaveLen(states))
	Expect(slices.Compact(slices.Sorted(slices.Values(symbols)))).To(HaveLen(states))
}

// expectAccessible expects that axe finds nothing serious, that the page fits its window, and that it has loaded nothing foreign.
func expectAccessible(name string) {
	GinkgoHelper()
	if !get[bool](`'axe' in window`) {
		get[bool](axe + "; true")
	}
	Expect(get[[]string](`axe.run({resultTypes: ['violations']}).then(r => r.violations.filter(v => v.impact === 'serious' || v.impact === 'critical')
		.map(v => v.id + ': ' + v.nodes.map(n => n.html + ' ' + n.failureSummary).join(' | ')))`)).To(BeEmpty(), name)
	Expect(get[bool](`document.documentElement.scrollWidth > innerWidth`)).To(BeFalse(), "%s scrolls sideways", name)
	Expect(get[bool](`innerWidth >= 1280 && [...document.querySelectorAll('.wide:has(.clusters)')].some(e => e.scrollWidth > e.clientWidth)`)).
		To(BeFalse(), "%s hides a part of the table of clusters", name)
	Expect(get[[]string](`performance.getEntriesByType('resource').map(r => r.name)`)).To(HaveEach(HavePrefix(origin+"/")), name)
	Expect(get[int](`document.querySelectorAll('body img, body script').length`)).To(BeZero(), "%s has markup from a user's text", name)
}
