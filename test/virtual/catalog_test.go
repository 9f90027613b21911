// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

const oldRelease, newRelease = "v1.33.4", "v1.33.5"

// catalogFixture has a cluster at oldRelease, and a catalog whose mirror offers newRelease.
type catalogFixture struct {
	*fixture

	spec     fleetv1.VersionCatalogSpec
	response atomic.Pointer[string]
}

func newCatalogFixture(t *testing.T, kind string, source fleetv1.VersionSource) *catalogFixture {
	t.Helper()
	f := &catalogFixture{fixture: mixedFleet(t, kind, false, "a "+oldRelease)}
	mirror := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, *f.response.Load()) }))
	t.Cleanup(mirror.Close)
	f.spec = fleetv1.VersionCatalogSpec{Source: source, URL: mirror.URL}
	f.offer(newRelease)
	f.createCatalog(f.spec)
	return f
}

// offer sets the release of each architecture, in the formats of RKE2, K3s and Snap at once.
func (f *catalogFixture) offer(versions ...string) {
	var channels []string
	for _, v := range versions {
		channels = append(channels, fmt.Sprintf(`{"channel": {"track": "1.33-classic", "risk": "stable"}, "version": %q}`, v))
	}
	f.response.Store(new(fmt.Sprintf(`{"data": [{"id": "v1.33", "latest": %q}], "channel-map": [%s]}`, versions[0], strings.Join(channels, ","))))
}

func (f *catalogFixture) createCatalog(spec fleetv1.VersionCatalogSpec) {
	f.Create(&fleetv1.VersionCatalog{Name: "upstream", Spec: spec})
}

func (f *catalogFixture) deleteCatalog() {
	for _, c := range virtual.List[*fleetv1.VersionCatalog](f.Env) {
		f.Delete(c)
	}
}

func (f *catalogFixture) list(versions ...fleetv1.ListedVersion) {
	virtual.Edit(f.Env, "upstream", func(c *fleetv1.VersionCatalog) { c.Spec.Versions = versions })
	f.Run(time.Minute)
}

func (f *catalogFixture) followAfter(minAge int) {
	target := fleetv1.Target{Follow: &fleetv1.Follow{Catalog: "upstream", MinAge: minutes(minAge)}, ClusterAPI: &fleetv1.ClusterAPITarget{}}
	if f.spec.Source == fleetv1.SourceSnap {
		target.ClusterAPI, target.Channel, f.Releases["channel=1.33/stable"] = nil, new("${minor}/stable"), newRelease
	}
	f.apply(target, func(s *fleetv1.RolloutPolicySpec) { s.CatchUp = &fleetv1.CatchUp{Behind: fleetv1.BehindUpgrade} })
	f.Run(time.Minute)
}

func (f *catalogFixture) wantMachines(want int) {
	f.t.Helper()
	if f.Run(20 * time.Minute); len(f.Created) != want {
		f.t.Fatalf("new machines: %v, want %d; %+v", f.Created, want, f.policy(policyName).Status)
	}
}

// wantAdvice checks that the actions which windlass status requires contain each text.
func (f *catalogFixture) wantAdvice(texts ...string) {
	f.t.Helper()
	in, err := hubstate.Read(f.t.Context(), f.Operator(), hubstate.Scope{Namespace: virtual.Namespace, With: hubstate.Rollouts})
	if err != nil {
		f.t.Fatal(err)
	}
	r, err := show.ReportOf(in, "", f.Clock.Now())
	if err != nil {
		f.t.Fatal(err)
	}
	var lines []string
	for _, item := range r.Required {
		lines = append(lines, item.What)
		for _, step := range item.Steps {
			lines = append(lines, step.When+" "+step.Command("", ""))
		}
	}
	for _, text := range texts {
		if got := strings.Join(lines, "\n"); !strings.Contains(got, text) {
			f.t.Errorf("%q is missing in %s", text, got)
		}
	}
}

func TestNoChangeOfTheCatalogAndNoActionInstallsAnExcludedRelease(t *testing.T) {
	t.Parallel()
	for excluded, exclude := range map[string]func(*catalogFixture){
		"blocked":   func(f *catalogFixture) { f.list(fleetv1.ListedVersion{Version: newRelease, Blocked: true}) },
		"withdrawn": func(f *catalogFixture) { f.offer(oldRelease); f.Run(5 * time.Minute) },
	} {
		for replaced, replace := range map[string]func(*catalogFixture){
			"missing":     func(*catalogFixture) {},
			"same source": func(f *catalogFixture) { f.createCatalog(f.spec) },
			"not read":    func(f *catalogFixture) { f.Hub.Stuck = []string{"VersionCatalog"}; f.createCatalog(f.spec) },
			"other source": func(f *catalogFixture) {
				f.offer(newRelease)
				f.spec.Source = fleetv1.SourceK3s
				f.createCatalog(f.spec)
			},
			"no source": func(f *catalogFixture) { f.publish(newRelease) },
		} {
			t.Run(excluded+", "+replaced, func(t *testing.T) {
				f := newCatalogFixture(t, virtual.Kubeadm, fleetv1.SourceRKE2)
				freeze := f.freeze()
				f.followAfter(0)
				exclude(f)
				f.Delete(freeze)
				f.wantMachines(0)
				f.deleteCatalog()
				f.StartHub()
				replace(f)
				for _, verb := range []fleetv1.Verb{fleetv1.VerbResume, fleetv1.VerbUpgradeNow, fleetv1.VerbCancel, fleetv1.VerbRestart} {
					f.request(strings.ToLower(string(verb)), verb, map[fleetv1.Verb][]string{fleetv1.VerbUpgradeNow: {"a"}}[verb]...)
					f.wantMachines(0)
				}
				f.StartHub()
				f.publish()
				f.list(fleetv1.ListedVersion{Version: newRelease, Accepted: true})
				f.request("accepted", fleetv1.VerbResume)
				f.wantMachines(1)
			})
		}
	}
}

func TestARolloutIsPausedUntilItsCatalogOffersItsVersion(t *testing.T) {
	t.Parallel()
	unread := func(edit func(*fleetv1.VersionCatalog)) func(*catalogFixture) {
		return func(f *catalogFixture) {
			f.Hub.Stuck = []string{"VersionCatalog"}
			virtual.Edit(f.Env, "upstream", edit)
		}
	}
	for name, tc := range map[string]struct {
		change                 func(*catalogFixture)
		wantReason, wantAdvice string
	}{
		"missing":       {(*catalogFixture).deleteCatalog, policy.ReasonCatalogUnavailable, "kubectl apply -n fleet -f"},
		"unknown field": {unread(func(c *fleetv1.VersionCatalog) { c.Spec.Unknown = []string{"spec.block"} }), policy.ReasonCatalogUnavailable, "kubectl apply -n fleet -f"},
		"other source":  {unread(func(c *fleetv1.VersionCatalog) { c.Spec.Source = fleetv1.SourceK3s }), policy.ReasonCatalogNotRead, ""},
		"not listed":    {func(f *catalogFixture) { f.deleteCatalog(); f.publish() }, policy.ReasonVersionWithdrawn, `{"version":"v1.33.5","accepted":true}`},
	} {
		t.Run(name, func(t *testing.T) {
			f := newCatalogFixture(t, virtual.Kubeadm, fleetv1.SourceRKE2)
			freeze := f.freeze()
			f.followAfter(0)
			tc.change(f)
			f.Delete(freeze)
			f.wantMachines(0)
			if diff := cmp.Diff(tc.wantReason, f.rollout().Status.Waiting.Reason); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
			f.wantAdvice(tc.wantAdvice)
			f.StartHub()
			f.deleteCatalog()
			f.createCatalog(f.spec)
			f.wantMachines(1)
		})
	}
}

func TestARetryWaitsForTheCatalog(t *testing.T) {
	f := newCatalogFixture(t, virtual.Canonical, fleetv1.SourceSnap)
	f.script(f.Nodes()[0], virtual.Fails)
	f.followAfter(0)
	f.Run(2 * time.Hour)
	f.script(f.Nodes()[0], virtual.Succeeds)
	before := f.refreshes()
	f.deleteCatalog()
	f.request("retry", fleetv1.VerbRetry, "a")
	if f.Run(time.Hour); f.refreshes() != before {
		t.Error("a machine was refreshed without a catalog")
	}
	f.wantAdvice("kubectl apply -n fleet -f")
	f.createCatalog(f.spec)
	f.Run(time.Hour)
	f.wantSteps(policyName, "v1.33.5 Succeeded > NoNewerVersion")
}

func TestCatchUpDoesNotInstallAWithdrawnRelease(t *testing.T) {
	f := newCatalogFixture(t, virtual.Kubeadm, fleetv1.SourceRKE2)
	f.followAfter(0)
	f.wantMachines(1)
	f.offer(oldRelease)
	f.AddCluster(mgmt, virtual.Cluster{Name: "late", Version: oldRelease, Kind: virtual.Kubeadm, ControlPlane: 1})
	f.Run(2 * time.Hour)
	f.wantSteps(policyName, "v1.33.5 Succeeded > v1.33.5 VersionWithdrawn")
	f.wantAdvice(`"accepted":true`)
	f.deleteCatalog()
	f.wantMachines(1)
	f.publish()
	f.list(fleetv1.ListedVersion{Version: newRelease, Accepted: true})
	f.wantMachines(2)
}

func TestAReleaseThatIsWithdrawnDuringMinAgeIsNotStarted(t *testing.T) {
	f := newCatalogFixture(t, virtual.Kubeadm, fleetv1.SourceRKE2)
	f.followAfter(2)
	f.offer(oldRelease) // long before the hourly read
	f.wantMachines(0)
	f.wantSteps(policyName, "> v1.33.5 VersionWithdrawn")
	f.wantAdvice("does not start v1.33.5", `{"version":"v1.33.5","blocked":true}`, `{"version":"v1.33.5","accepted":true}`)
	f.list(fleetv1.ListedVersion{Version: newRelease})
	f.wantMachines(0)
	f.list(fleetv1.ListedVersion{Version: newRelease, Blocked: true})
	f.wantSteps(policyName, "> NoNewerVersion")
	f.list(fleetv1.ListedVersion{Version: newRelease, Accepted: true})
	f.wantMachines(1)
}

func TestMinAgeEndsOnlyWithASuccessfulRead(t *testing.T) {
	f := newCatalogFixture(t, virtual.Kubeadm, fleetv1.SourceRKE2)
	f.followAfter(2)
	f.offer("invalid")
	f.wantMachines(0)
	f.wantSteps(policyName, "> v1.33.5 VersionNotConfirmed")
	f.offer(newRelease)
	f.wantMachines(1)
}

func TestASnapChannelQualifiesOnlyIfEachArchitectureDoes(t *testing.T) {
	f := newCatalogFixture(t, virtual.Canonical, fleetv1.SourceSnap)
	blocked := fleetv1.ListedVersion{Version: "v1.33.6", Blocked: true}
	f.freeze()
	f.followAfter(90)
	f.offer(newRelease, blocked.Version)
	f.Run(2 * time.Hour)
	f.wantSteps(policyName, "> v1.33.5 VersionTooNew")
	f.list(blocked)
	f.Run(time.Hour)
	f.wantSteps(policyName, "> NoNewerVersion")
	f.list()
	f.wantSteps(policyName, "v1.33.5 Progressing >")
	f.list(blocked)
	f.wantSteps(policyName, "v1.33.5 Halted >")
}

func TestTheCommandThatAcceptsAReleaseChangesNothingElse(t *testing.T) {
	t.Parallel()
	other := fleetv1.ListedVersion{Version: "v1.32.1", Blocked: true}
	accepted := fleetv1.ListedVersion{Version: newRelease, Accepted: true}
	for name, c := range map[string]struct{ before, want []fleetv1.ListedVersion }{
		"no list":       {nil, []fleetv1.ListedVersion{accepted}},
		"another entry": {[]fleetv1.ListedVersion{other}, []fleetv1.ListedVersion{other, accepted}},
		"its own entry": {[]fleetv1.ListedVersion{other, {Version: newRelease}}, []fleetv1.ListedVersion{other, accepted}},
	} {
		t.Run(name, func(t *testing.T) {
			f := newCatalogFixture(t, virtual.Canonical, fleetv1.SourceSnap)
			f.followAfter(180)
			virtual.Edit(f.Env, "upstream", func(catalog *fleetv1.VersionCatalog) { catalog.Spec.Versions = c.before })
			f.offer(oldRelease)
			f.Run(2 * time.Hour)
			flags := f.fixture.wantAdvice("^VersionWithdrawn")[0].Steps[1].Flags
			catalog := virtual.List[*fleetv1.VersionCatalog](f.Env)[0]
			want := catalog.Spec
			want.Versions = c.want
			if err := f.Operator().Patch(t.Context(), catalog, client.RawPatch(types.JSONPatchType, []byte(flags[len(flags)-1]))); err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(want, catalog.Spec); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestAWithdrawnReleaseIsListedOnce(t *testing.T) {
	t.Parallel()
	f := newCatalogFixture(t, virtual.Canonical, fleetv1.SourceSnap)
	f.followAfter(180)
	f.offer(oldRelease)
	f.Run(2 * time.Hour)
	if items := f.fixture.wantAdvice("^VersionWithdrawn"); len(items) != 1 {
		t.Errorf("the required actions are %+v", items)
	}
}
