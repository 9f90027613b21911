// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build browser

package board_test

import (
	"context"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/approval"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
	"github.com/windlass-dev/windlass/test/k8sd"
	"github.com/windlass-dev/windlass/test/lenient"
)

const (
	member  = "mgmt-eu"
	policy  = "k8s-1-33"
	version = "v1.33.9"
	// hostile is text that users can write, and that must stay text.
	hostile = `<img src=x onerror="document.title='owned'"><script>document.title='owned'</script>`
)

// startHub starts a hub with six clusters. A worker of web-1 fails twice.
func startHub() *fleet.Fleet {
	GinkgoHelper()
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Minute) // the binaries may have to be built
	defer cancel()
	cluster := func(name string) build.ClusterSpec {
		return build.Cluster("shop", name).ControlPlane(3).Pool("blue", 2).Release("channel=1.33-classic/old")
	}
	prod := func(name string) build.ClusterSpec { return cluster(name).Label("tier", "prod") }
	f, err := fleet.Start(ctx, GinkgoWriter, fleet.Member{Name: member, Refresh: fleetv1.RefreshK8sd, WorkloadAccess: fleetv1.WorkloadAccessRead, Clusters: []build.ClusterSpec{
		prod("canary"), prod("web-1"), prod("web-2"), prod("db").Annotate(fleetv1.HoldAnnotation, hostile), cluster("lab-1"), cluster("lab-2"),
	}})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(f.Close)
	f.World.Sim().Default(k8sd.Done(200 * time.Millisecond))
	f.World.Sim().Release("channel=1.33-classic/stable", version)
	Expect(f.StartHub()).To(Succeed())
	node, err := f.Node(member+"/shop/web-1", "web-1-blue-0")
	Expect(err).NotTo(HaveOccurred())
	failure := k8sd.Error(200*time.Millisecond, "disk full: "+hostile)
	Expect(f.World.Sim().Script(node, failure, failure)).To(Succeed())
	for _, o := range configuration() {
		o.SetNamespace(env.HubNamespace)
		Expect(f.Hub.Create(ctx, o)).To(Succeed())
	}
	return f
}

// configuration is a policy with a canary, a soak, a check and an approval, and a catalog, calendars and a Freeze.
func configuration() []client.Object {
	named := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Name: name} }
	day := func(days int) *metav1.Time { return fleetv1.WholeSeconds(time.Now().AddDate(0, 0, days)) }
	daily := func(schedule fleetv1.Schedule, d time.Duration) []fleetv1.CalendarWindow {
		return []fleetv1.CalendarWindow{{Schedule: &schedule, Duration: &metav1.Duration{Duration: d}}}
	}
	return []client.Object{
		&fleetv1.MaintenanceCalendar{ObjectMeta: named("always"), Spec: fleetv1.MaintenanceCalendarSpec{Windows: daily("0 0 * * *", 24*time.Hour)}},
		&fleetv1.MaintenanceCalendar{
			ObjectMeta: named("berlin-nights"), Spec: fleetv1.MaintenanceCalendarSpec{TimeZone: new("Europe/Berlin"), Windows: daily("0 2 * * *", 4*time.Hour)},
		},
		&fleetv1.Freeze{ObjectMeta: named("holidays"), Spec: fleetv1.FreezeSpec{
			Scope: fleetv1.FreezeScope{All: new(true)}, From: day(5), Until: day(9), Reason: hostile, By: "carol@example.com", Reference: "CHG0042",
		}},
		&fleetv1.VersionCatalog{ObjectMeta: named("vendor"), Spec: fleetv1.VersionCatalogSpec{
			Versions: []fleetv1.ListedVersion{{Version: version}}, Minors: []fleetv1.CatalogMinor{{Minor: "v1.33", EndOfLife: day(30).Format(time.DateOnly)}},
		}},
		&fleetv1.Check{ObjectMeta: named("named"), Spec: fleetv1.CheckSpec{Objects: &fleetv1.ObjectsCheck{
			In: fleetv1.InManagement, APIVersion: "cluster.x-k8s.io/v1beta2", Kind: "Cluster", Expression: `object.metadata.name != ""`,
		}}},
		lenient.Policy(&fleetv1.RolloutPolicy{ObjectMeta: named(policy), Spec: fleetv1.RolloutPolicySpec{
			Target:    fleetv1.Target{Channel: new("1.33-classic/stable"), Version: version},
			Clusters:  fleetv1.ClusterSelection{Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"tier": "prod"}}},
			Canaries:  fleetv1.Canaries{Names: []string{member + "/shop/canary"}, SoakDuration: &metav1.Duration{Duration: time.Hour}},
			Waves:     []fleetv1.Wave{{Name: "rest", Rest: new(true), Approval: &fleetv1.ApprovalGate{Count: 1}}},
			Checks:    []fleetv1.PolicyCheck{{Name: "named", At: fleetv1.AfterCluster}},
			Change:    &fleetv1.Change{RequestedBy: "carol@example.com", Reference: "CHG0043"},
			Upgrade:   &fleetv1.PolicyUpgrade{Machine: &fleetv1.PolicyMachine{MaxAttempts: new(int32(1))}},
			Calendars: []string{"always"},
		}}),
	}
}

func clusterPath(name string) string {
	return "/cluster/" + env.HubNamespace + "/" + member + "/shop/" + name
}

// openDialog presses the button of a verb.
func openDialog(verb string) {
	GinkgoHelper()
	click("main [data-dialog]", verb)
	Eventually(text("dialog[open]")).Should(ContainSubstring("Equivalent command"))
	Expect(text("dialog form button")()).To(Equal(verb), get[string](`document.querySelector('dialog').innerText`))
}

// confirm presses the button of a verb and confirms its dialog with the keyboard.
func confirm(verb, reason string) {
	GinkgoHelper()
	openDialog(verb)
	Expect(get[string](`document.activeElement.id`)).To(BeElementOf("reason", "asked"))
	press("#reason", reason+kb.Enter)
	Eventually(text("dialog[open] #result, dialog[open] [role=alert]")).ShouldNot(BeEmpty())
	Expect(text("dialog[open]")()).To(HavePrefix("Done: "))
	press("dialog [data-close]", kb.Enter)
	Eventually(text("dialog[open]")).Should(BeEmpty())
}

var _ = Describe("the dashboard of a hub", Ordered, func() {
	var f *fleet.Fleet
	var rolloutPath string
	in := client.InNamespace(env.HubNamespace)

	BeforeAll(func() {
		f = startHub()
		kubeconfig := filepath.Join(f.World.Dir(), "user")
		Expect(os.WriteFile(kubeconfig, f.Server.Kubeconfig(), 0o600)).To(Succeed())
		start("board", "--kubeconfig="+kubeconfig, "--namespace="+env.HubNamespace, "--as=vera@example.com", "--as-group=system:masters")
	})

	It("shows a soak and a check in the pipeline, and promotes the wave", func(ctx SpecContext) {
		binding := &admissionv1.ValidatingAdmissionPolicyBinding{}
		Expect(f.Hub.Get(ctx, client.ObjectKey{Name: approval.AdmissionPolicy}, binding)).To(Succeed())
		Eventually(time.Now).Should(BeTemporally(">", binding.CreationTimestamp.Add(approval.AdmissionDelay+time.Second)))
		click(".summary a", policy)
		Eventually(text(".pipeline > li:first-child .gates li")).Should(MatchRegexp(`^Check named After the upgrade: 1 passed \| Soak 1h ends in \d+m$`))
		rolloutPath = get[string](`location.pathname`)
		confirm("Promote", "canary checked")
		Eventually(text(".pipeline")).Should(ContainSubstring("Soak 1h promoted"))
	})

	It("lists an approval as a required action, and gives it", func(ctx SpecContext) {
		open("/")
		Eventually(text(".action")).Should(ContainSubstring("AwaitingApproval"))
		click("main [data-dialog]", "Approve")
		Eventually(text("dialog[open]")).Should(And(ContainSubstring("Approve the wave?"), ContainSubstring(member+"/shop/web-1"), ContainSubstring("windlass approve")))
		Expect(get[int](`document.querySelector('dialog').scrollTop`)).To(BeZero(), "the results of the canary come first")
		Expect(text("dialog .findings")()).To(And(ContainSubstring("Results of wave canaries"), ContainSubstring("Freeze holidays")))
		Expect(text(".action .review")()).To(Equal("Review"))
		expectAccessible("the dialog")
		do(chromedp.KeyEvent(kb.Escape))
		Eventually(value(`document.activeElement.innerText`)).Should(Equal("Approve"))
		confirm("Approve", "canary looked at")
		Expect(kube.List[fleetv1.Approval](ctx, f.Hub, in)).To(ConsistOf(HaveField("Spec", And(
			HaveField("By", "vera@example.com"), HaveField("Reason", "canary looked at"), HaveField("Wave", "rest")))))
	})

	It("shows without a reload that a rollout has halted, and the next steps", func() {
		Eventually(text(".action")).Should(And(ContainSubstring("is halted"), ContainSubstring("windlass retry"), ContainSubstring("disk full")))
		Eventually(text(".action:first-of-type .button")).Should(Equal("Retry | Resume | Cancel rollout"))
		Eventually(text(".tiles .is-NeedsAction b")).Should(ContainSubstring("web-1"))
		Eventually(text(".action .problem div:not(.cause)")).Should(Equal("Cluster mgmt-eu/shop/web-1 | Machine web-1-blue-0"))
	})

	It("shows the text of users as text, and each page is accessible", func() {
		inspect("6-overview", "/", allScreens, "mgmt-eu/shop/web-1", hostile, "Near end of life 6")
		inspect("6-rollout", rolloutPath, allScreens, "Cluster mgmt-eu/shop/web-1 Machine web-1-blue-0 Cause", "mgmt-eu/shop/db", "vera@example.com", hostile)
		inspect("6-cluster", clusterPath("web-1"), allScreens, "web-1-blue-0", "Quarantined", "disk full: "+hostile)
		inspect("6-fleet", "/fleet", allScreens, "mgmt-eu", "v1.33.9", "berlin-nights", "holidays", hostile)
		inspect("6-act", "/act?w=resume&w="+policy+"&w=-n&w="+env.HubNamespace, allScreens, "Resume the rollout?", "windlass resume")
		inspect("6-held", clusterPath("db"), someScreens, "Start conditions", "its owner holds upgrades: "+hostile)
		inspect("6-canary", clusterPath("canary"), someScreens, "named After the upgrade Passed")
		inspect("6-actions", "/actions", someScreens, "is halted")
		inspect("6-rollouts", "/rollouts", someScreens, "Halted 1 of 4")
		inspect("6-clusters", "/clusters", someScreens, "6 clusters", hostile)
		inspect("6-versions", "/versions", someScreens, "catalog vendor", "Near end of life")
		inspect("6-policies", "/policies", someScreens, policy+" "+version+" 4")
		inspect("6-policy", "/policy/"+env.HubNamespace+"/"+policy, someScreens, "1 of 1 upgraded")
		inspect("6-report", "/report?group-by=tier", someScreens, "Promote by vera@example.com", "Not covered by any policy mgmt-eu/shop/lab-1", hostile)
		inspect("6-error", "/clusters?state="+url.QueryEscape("<script>"), someScreens, `The parameter state is "<script>"`)
	})

	It("has one time zone on all pages", func() {
		for _, path := range []string{"/", "/agenda", "/clusters", "/fleet", "/report", rolloutPath, clusterPath("canary"), clusterPath("web-2")} {
			open(path)
			Expect(get[string](`document.querySelector('main').innerHTML`)).To(And(MatchRegexp(`\d E[SD]T`), Not(ContainSubstring("UTC"))), path)
		}
	})

	It("keeps the reason after each kind of error", func() {
		const alert, reason = "dialog [role=alert]", `document.getElementById('reason').value`
		cutRequests := func(condition string) {
			get[bool](`window.connected ??= fetch; fetch = (url, options) => ` + condition + ` ? Promise.reject(new TypeError()) : connected(url, options); true`)
		}
		open("/")
		openDialog("Freeze")
		press("#reason", " "+kb.Enter)
		Eventually(text(alert)).Should(ContainSubstring("Not applied: --reason is required"))
		cutRequests(`options?.method === 'POST'`)
		press("#reason", "disks"+kb.Enter)
		Eventually(text(alert)).Should(HavePrefix("The connection was lost"))
		cutRequests("true")
		Eventually(text("#state")).Should(ContainSubstring("may be stale"))
		press("#reason", kb.Enter)
		Eventually(text(alert)).Should(HavePrefix("Not applied. The dashboard has stopped"))
		Expect(get[string](reason)).To(ContainSubstring("disks"))

		By("keeping the banner in view, until the connection is back")
		Expect(get[float64](`scrollTo(0, document.body.scrollHeight); document.getElementById('state').getBoundingClientRect().top`)).To(BeNumerically(">=", 0))
		cutRequests("false")
		Eventually(text("#state")).Should(BeEmpty())
	})

	It("updates seven tabs", func(ctx SpecContext) {
		first := browser
		DeferCleanup(func() { browser = first })
		tabs := []context.Context{first}
		for range 6 {
			tab, end := chromedp.NewContext(first)
			DeferCleanup(end)
			Expect(chromedp.Do(tab)).To(Succeed())
			tabs = append(tabs, tab)
		}
		for _, browser = range tabs {
			open("/rollouts")
		}
		freeze := &fleetv1.Freeze{Namespace: env.HubNamespace, Name: "seen-by-all", Spec: fleetv1.FreezeSpec{
			Scope: fleetv1.FreezeScope{Clusters: []string{member + "/shop/lab-2"}}, Reason: "tabs", By: "carol@example.com", Reference: "CHG0044",
		}}
		Expect(f.Hub.Create(ctx, freeze)).To(Succeed())
		for _, browser = range tabs {
			Eventually(text(".freeze-list")).Should(ContainSubstring(freeze.Name))
		}
		Expect(f.Hub.Delete(ctx, freeze)).To(Succeed())
	})

	It("skips, freezes, retries, resumes and cancels", func(ctx SpecContext) {
		open(clusterPath("db"))
		confirm("Skip", "in repair")
		open(clusterPath("web-2"))
		click("summary", "Conditions that are met")
		confirm("Freeze", "in use")
		Eventually(text(".gates .open")).Should(ContainSubstring("in use"))
		Expect(text("details")()).To(ContainSubstring("its wave is approved"), "the list has closed")
		open(clusterPath("web-1"))
		confirm("Retry", "disk replaced")
		Eventually(kube.List[fleetv1.ClusterUpgrade]).WithArguments(ctx, f.Hub, in).Should(ContainElement(HaveField("Status", And(
			HaveField("Phase", fleetv1.UpgradeFailed), HaveField("Retries", int32(1)), HaveField("Settled", true)))))
		open(rolloutPath)
		confirm("Resume", "it is only the disk")
		Eventually(text("h1 + .tag")).ShouldNot(Equal("Halted"))
		confirm("Cancel rollout", "enough")
		open("/")
		Eventually(text("main")).Should(ContainSubstring("Ended " + policy + " v1.33.9 Cancelled"))
	})

	It("leads to the record, whose results are in the history of a cluster", func() {
		open(rolloutPath)
		click("main a", "Approvals, actions and results")
		Eventually(address).Should(HavePrefix("/record/"))
		inspect("6-record", get[string](`location.pathname`), someScreens, "vera@example.com", "in repair", "disk replaced")
		open(clusterPath("canary"))
		Eventually(text("[aria-labelledby=history] tbody tr")).Should(MatchRegexp(`^k8s-1-33-\w+ v\S+ v1.33.9 Succeeded .* named after the upgrade: Passed Promote by vera@example.com: `))
	})

	It("has the result, the times and the approver of a past upgrade on a phone", func() {
		open(clusterPath("web-1"))
		do(screen{"light", 390}.apply())
		DeferCleanup(func() { do(desktop.apply()) })
		Expect(text("[aria-labelledby=history] tbody tr")()).To(MatchRegexp(`Failed .* E[SD]T .* E[SD]T .*Approved by vera@example.com on .* E[SD]T`))
		Expect(get[bool](`(e => e.scrollWidth > e.clientWidth)(document.querySelector('#history + .wide'))`)).To(BeFalse())
	})

	It("restarts the cancelled rollout", func(ctx SpecContext) {
		open(rolloutPath)
		confirm("Restart", "disk replaced")
		Eventually(kube.List[fleetv1.Rollout]).WithArguments(ctx, f.Hub, in).Should(HaveLen(2))
	})

	It("freezes the fleet while a machine is being refreshed, and thaws it", func(ctx SpecContext) {
		const machines = "[aria-labelledby=machines] tbody .tag"
		f.World.Sim().Default(k8sd.Done(15 * time.Second))
		Expect(f.Hub.Create(ctx, lenient.Policy(&fleetv1.RolloutPolicy{Namespace: env.HubNamespace, Name: "lab", Spec: fleetv1.RolloutPolicySpec{
			Target:   fleetv1.Target{Channel: new("1.33-classic/stable"), Version: version},
			Clusters: fleetv1.ClusterSelection{Names: []string{member + "/shop/lab-1"}}, Canaries: fleetv1.Canaries{None: new(true)},
			Waves: []fleetv1.Wave{{Name: "rest", Rest: new(true)}}, Calendars: []string{"always"},
		}}))).To(Succeed())
		open(clusterPath("lab-1"))
		Eventually(text(machines)).Should(ContainSubstring("In progress"))
		open("/")
		confirm("Freeze", "nodes lose their disks")
		Eventually(text(".headline [data-dialog]")).Should(BeEmpty())

		open(clusterPath("lab-1"))
		Eventually(text(".lead")).Should(MatchRegexp(`^[12] of 5 machines upgraded; frozen`))
		Expect(text(".freeze-list")()).To(MatchRegexp(`Freeze freeze-all-\w+ stops 6 clusters until it is thawed. By vera@example.com: nodes lose their disks`))
		f.World.Sim().Default(k8sd.Done(200 * time.Millisecond))
		confirm("Thaw", "disks replaced")
		Eventually(text(machines)).Should(Equal("Done | Done | Done | Done | Done"))
	})

	It("keeps the page and the focus while the hub is unreachable, and continues afterwards", func(ctx SpecContext) {
		const away = "The hub is unreachable"
		open("/fleet")
		press("nav a")
		f.Server.Stop()
		Eventually(text("body")).Should(And(ContainSubstring(away), ContainSubstring("berlin-nights")))
		Expect(f.Server.Restart(ctx)).To(Succeed())
		nights := &fleetv1.MaintenanceCalendar{}
		nights.Namespace, nights.Name = env.HubNamespace, "berlin-nights"
		Eventually(f.Hub.Delete).WithContext(ctx).WithArguments(nights).Should(Succeed()) // its CRDs are served a moment later
		Eventually(text("body")).WithTimeout(2 * time.Minute).Should(And(ContainSubstring("holidays"), Not(ContainSubstring(away)), Not(ContainSubstring("berlin-nights"))))
		Expect(get[bool](`document.activeElement.matches('nav a')`)).To(BeTrue())
	})

	It("is shared with one group through oauth2-proxy", func(ctx SpecContext) { testSharing(ctx, f) })

	It("does nothing for another web page", func() {
		do(chromedp.Navigate("data:text/html,<title>elsewhere</title>"))
		Expect(get[string](fmt.Sprintf(`fetch(%q, {method: 'POST', body: new URLSearchParams({w: 'resume'})}).then(r => 'read', () => 'not read')`,
			origin+"/act"))).To(Equal("not read"))
	})
})
