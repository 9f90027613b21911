// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build browser

// Package board_test claims what people see and can do in the browser with `windlass board`, on a real hub with a rollout that is under
// way. It needs Chromium and axe-core: make test-ui runs it.
package board_test

import (
	"cmp"
	"context"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
	"github.com/windlass-dev/windlass/test/k8sd"
)

const (
	member  = "mgmt-eu"
	policy  = "k8s-1-33"
	target  = "channel=1.33-classic/stable"
	version = "v1.33.9"
)

// hostile is text that people can write, and that must stay text. The pictures in docs/ have other WORDS.
var hostile = cmp.Or(os.Getenv("WORDS"), `<img src=x onerror="document.title='owned'"><script>document.title='owned'</script>`)

var (
	world *fleet.Fleet
	// browser is a tab, and url the address of the board.
	browser context.Context
	url     string
	// secret is the query of the printed URL.
	secret string
	// axe is the script that looks for what people with a handicap cannot use.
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

	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Minute) // the binaries may have to be built
	defer cancel()
	cluster := func(name string) build.ClusterSpec {
		return build.Cluster("shop", name).Label("tier", "prod").ControlPlane(3).Pool("blue", 2).Release("channel=1.33-classic/old")
	}
	world, err = fleet.Start(ctx, GinkgoWriter, fleet.Member{Name: member, Refresh: fleetv1.RefreshK8sd, Clusters: []build.ClusterSpec{
		cluster("canary"), cluster("web-1"), cluster("web-2"), cluster("db").Annotate(fleetv1.HoldAnnotation, hostile),
	}})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() error { return world.Close() })
	world.World.Sim().Default(k8sd.Done(200 * time.Millisecond))
	world.World.Sim().Release(target, version)
	Expect(world.StartHub()).To(Succeed())
	node, err := world.Node(member+"/shop/web-1", "web-1-blue-0")
	Expect(err).NotTo(HaveOccurred())
	Expect(world.World.Sim().Script(node, k8sd.Error(200*time.Millisecond, "disk full: "+hostile))).To(Succeed())
	makePolicy(ctx)
	openBoard(ctx)
})

// makePolicy asks for a canary, and for the other clusters after an approval, with a calendar and a Freeze to be seen.
func makePolicy(ctx context.Context) {
	GinkgoHelper()
	day := func(days int) *metav1.Time {
		return new(metav1.NewTime(time.Now().AddDate(0, 0, days).Truncate(time.Second)))
	}
	for _, o := range []client.Object{
		&fleetv1.MaintenanceCalendar{
			ObjectMeta: metav1.ObjectMeta{Name: "always"},
			Spec: fleetv1.MaintenanceCalendarSpec{Windows: []fleetv1.CalendarWindow{{
				Schedule: new(fleetv1.Schedule("0 0 * * *")), Duration: &metav1.Duration{Duration: 24 * time.Hour},
			}}},
		},
		&fleetv1.MaintenanceCalendar{
			ObjectMeta: metav1.ObjectMeta{Name: "berlin-nights"},
			Spec: fleetv1.MaintenanceCalendarSpec{TimeZone: new("Europe/Berlin"), Windows: []fleetv1.CalendarWindow{{
				Schedule: new(fleetv1.Schedule("0 2 * * *")), Duration: &metav1.Duration{Duration: 4 * time.Hour},
			}}},
		},
		&fleetv1.Freeze{
			ObjectMeta: metav1.ObjectMeta{Name: "holidays"},
			Spec: fleetv1.FreezeSpec{
				Scope: fleetv1.FreezeScope{All: new(true)}, From: day(5), Until: day(9), Reason: hostile, By: "carol@example.com", Reference: "CHG0042",
			},
		},
		&fleetv1.RolloutPolicy{
			ObjectMeta: metav1.ObjectMeta{Name: policy},
			Spec: fleetv1.RolloutPolicySpec{
				Target: fleetv1.Target{Channel: new("1.33-classic/stable"), Version: version}, Clusters: fleetv1.ClusterSelection{All: new(true)},
				Canaries:  fleetv1.Canaries{Names: []string{member + "/shop/canary"}},
				Waves:     []fleetv1.Wave{{Name: "rest", Rest: new(true), Approval: &fleetv1.ApprovalGate{Count: 1}}},
				Change:    &fleetv1.Change{RequestedBy: "carol@example.com", Reference: "CHG0043"},
				Upgrade:   &fleetv1.PolicyUpgrade{Machine: &fleetv1.PolicyMachine{MaxAttempts: new(int32(1))}},
				Calendars: []string{"always"},
			},
		},
	} {
		o.SetNamespace(env.HubNamespace)
		Expect(world.Hub.Create(ctx, o)).To(Succeed())
	}
}

// openBoard starts `windlass board` and a browser.
func openBoard(ctx context.Context) {
	GinkgoHelper()
	program, err := world.World.Build(ctx, "windlass")
	Expect(err).NotTo(HaveOccurred())
	kubeconfig := filepath.Join(world.World.Dir(), "person")
	Expect(os.WriteFile(kubeconfig, world.Server.Kubeconfig(), 0o600)).To(Succeed())
	running, err := world.World.Run("board", program, "board", "--port=0", "--kubeconfig="+kubeconfig, "--namespace="+env.HubNamespace,
		"--as=vera@example.com", "--as-group=system:masters")
	Expect(err).NotTo(HaveOccurred())
	address := regexp.MustCompile(`http://localhost:\S+`)
	Eventually(func(g Gomega) {
		g.Expect(running.Ended()).NotTo(HaveOccurred())
		log, err := os.ReadFile(filepath.Join(world.World.Dir(), "board.log"))
		g.Expect(err).NotTo(HaveOccurred())
		url, secret, _ = strings.Cut(address.FindString(string(log)), "/?")
		g.Expect(url).NotTo(BeEmpty(), "%s", log)
	}).Should(Succeed())

	options := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.Flag("disable-quic", true), chromedp.Flag("disable-gpu", true))
	if os.Geteuid() == 0 {
		options = append(options, chromedp.Flag("no-sandbox", true)) // Chromium does not start as root without this
	}
	allocator, stop := chromedp.NewExecAllocator(context.Background(), options...)
	DeferCleanup(stop)
	tab, end := chromedp.NewContext(allocator)
	DeferCleanup(end)
	Expect(chromedp.Do(tab)).To(Succeed())
	browser = tab
}
