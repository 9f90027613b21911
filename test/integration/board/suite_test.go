// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build browser

// Package board_test tests the dashboard in a browser, with a real hub and with simulations. It needs Chromium and axe-core:
// make test-ui runs it.
package board_test

import (
	"context"
	"os"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	ctrl "sigs.k8s.io/controller-runtime"
)

// windlass is the CLI of make build.
const windlass = "../../../bin/windlass"

var (
	// browser is a tab.
	browser context.Context
	// axe is the script that finds accessibility problems.
	axe string
)

func TestBoard(t *testing.T) {
	RegisterFailHandler(Fail)
	RunSpecs(t, "Board")
}

var _ = BeforeSuite(func() {
	ctrl.SetLogger(GinkgoLogr)
	EnforceDefaultTimeoutsWhenUsingContexts()
	SetDefaultEventuallyTimeout(time.Minute)
	SetDefaultEventuallyPollingInterval(100 * time.Millisecond)
	text, err := os.ReadFile(os.Getenv("AXE"))
	Expect(err).NotTo(HaveOccurred())
	axe = string(text)
	Expect(os.MkdirAll(os.Getenv("PICTURES"), 0o755)).To(Succeed())

	options := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.Flag("disable-quic", true), chromedp.Flag("disable-gpu", true))
	options = append(options, chromedp.Flag("ignore-certificate-errors", true)) // The Gitea of the tests has a self-signed one.
	if os.Geteuid() == 0 {
		options = append(options, chromedp.Flag("no-sandbox", true)) // Chromium does not start as root without this
	}
	allocator, stop := chromedp.NewExecAllocator(context.Background(), options...)
	DeferCleanup(stop)
	tab, end := chromedp.NewContext(allocator)
	DeferCleanup(end)
	Expect(chromedp.Do(tab)).To(Succeed())
	browser = tab
	do(chromedp.Func(func(ctx context.Context, t *chromedp.Target) error { // a headless window has no focus
		_, err := cdp.Call(ctx, t, emulation.SetFocusEmulationEnabled, emulation.SetFocusEmulationEnabledParams{Enabled: true})
		return err
	}))
})
