// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestUnregisterRemovesOnlyItsOwnIdentity(t *testing.T) {
	const hub = "https://hub.example.com"
	type identity = setup.Identity
	elsewhere := identity{Suffix: suffix, Owner: "fleet/mgmt-eu", Hub: "https://b"}
	for title, c := range map[string]struct {
		// existing is registered for the namespace shop.
		existing identity
		// These describe the ManagementCluster, which exists if it has a namespace.
		namespace, clusterID, reason, state string
		adopt, wantRemoved                  bool
		want                                string
	}{
		"its legacy identity":           {namespace: "shop", clusterID: "cluster", wantRemoved: true, want: "Removed the hub's"},
		"no ManagementCluster":          {want: "with --adopt"},
		"none, but confirmed":           {adopt: true, wantRemoved: true},
		"it never connected":            {namespace: "shop", want: "with --adopt"},
		"it is another cluster":         {namespace: "shop", clusterID: "other", want: "no ServiceAccount that was created for fleet/mgmt-eu"},
		"it has other namespaces":       {namespace: "bank", clusterID: "cluster"},
		"two tenants may use it":        {namespace: "shop", clusterID: "cluster", reason: fleetv1.AlsoRegisteredReason, want: "with --adopt"},
		"it had its own identity":       {namespace: "shop", clusterID: "cluster", state: `{"account":"windlass-member` + suffix + `"}`},
		"another tenant has renewed it": {existing: identity{Owner: "team/mgmt-eu"}, namespace: "shop", clusterID: "cluster", adopt: true},
		"it has renewed it":             {existing: identity{Owner: "fleet/mgmt-eu", Hub: hub}, wantRemoved: true},
		"another hub has renewed it":    {existing: identity{Owner: "fleet/mgmt-eu", Hub: "https://b"}},
		"the same name on another hub":  {existing: elsewhere, want: "on another hub, at https://b"},
		"on a hub that was replaced":    {existing: elsewhere, adopt: true, wantRemoved: true},
		"another address of its hub":    {existing: elsewhere, namespace: "shop", clusterID: "cluster", wantRemoved: true},
	} {
		t.Run(title, func(t *testing.T) {
			w := newFixture(t)
			p, mc, out := w.person()
			existing := setup.Registration{Name: name, Identity: c.existing, Spec: fleetv1.ManagementClusterSpec{Namespaces: []string{"shop"}}}
			if err := p.Member.Allow(t.Context(), existing); err != nil {
				t.Fatal(err)
			}
			want := w.createdObjects()
			if c.wantRemoved {
				want = nil
			}
			if c.namespace != "" {
				mc.UID, mc.Spec.Namespaces, mc.Status.ClusterID = "uid", []string{c.namespace}, c.clusterID
				mc.Annotations = map[string]string{"fleet.windlass.dev/register-state": c.state}
				mc.Status.Conditions = []metav1.Condition{{Type: fleetv1.ReadyCondition, Reason: c.reason}}
			}
			p.HubAddress, p.Adopt = hub, c.adopt
			if err := p.Unregister(t.Context(), mc, false); err != nil {
				out.WriteString(err.Error())
			}
			if diff := cmp.Diff(want, w.createdObjects()); diff != "" || !strings.Contains(strings.Join(strings.Fields(out.String()), " "), c.want) {
				t.Errorf("printed %q, want %q; objects (-want +got):\n%s", out, c.want, diff)
			}
		})
	}
}

func TestRegisterTakesOverNoAgent(t *testing.T) {
	// The first release did not label its objects.
	for _, label := range []string{"", name, "windlass-member-0123456789abcdef"} {
		w := newFixture(t)
		for _, account := range []string{"windlass-member", "windlass-engine"} {
			o := metav1.ObjectMeta{Namespace: "windlass-system", Name: account, Labels: map[string]string{"fleet.windlass.dev/registration": label}}
			if err := w.member.Create(t.Context(), &corev1.ServiceAccount{ObjectMeta: o}); err != nil {
				t.Fatal(err)
			}
		}
		want := w.createdObjects()
		_, err := w.register(setup.Options{Access: "Upgrade", Engine: "Agent"})
		if diff := cmp.Diff(want, w.createdObjects()); diff != "" || err == nil || !strings.Contains(err.Error(), "use --engine Hub") {
			t.Errorf("label %q: %v (-want +got):\n%s", label, err, diff)
		}
	}
}

func TestAdmissionPoliciesApplyToTheRegistrationsOwnAccounts(t *testing.T) {
	const own = "windlass-member" + suffix
	for engine, want := range map[fleetv1.Engine][]string{fleetv1.EngineHub: {own}, fleetv1.EngineAgent: {"windlass-engine", own}} {
		spec := fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade, Engine: engine}
		objects, err := setup.Registration{Name: name, Spec: spec, Identity: setup.Identity{Suffix: suffix}}.MemberObjects()
		var got []string
		for _, o := range objects {
			text, _ := o.MarshalJSON()
			for _, user := range regexp.MustCompile(`serviceaccount:windlass-system:([\w-]+)`).FindAllSubmatch(text, -1) {
				got = append(got, string(user[1]))
			}
		}
		slices.Sort(got)
		if diff := cmp.Diff(want, slices.Compact(got)); diff != "" || err != nil {
			t.Errorf("engine %s: %v (-want +got):\n%s", engine, err, diff)
		}
	}
}

func TestUnregisterPrintsCommandsForItsOwnNamespaces(t *testing.T) {
	w := newFixture(t)
	if _, err := w.register(setup.Options{Namespaces: []string{"shop"}}); err != nil {
		t.Fatal(err)
	}
	p, mc, out := w.person()
	p.Member = nil
	err := p.Unregister(t.Context(), mc, true)
	want := []string{"windlass unregister mgmt-eu -n fleet --member-context=…", "windlass cleanup --member-context=… --namespaces=shop"}
	if diff := cmp.Diff(want, regexp.MustCompile(`windlass .*`).FindAllString(out.String(), -1)); diff != "" || err != nil {
		t.Errorf("%v (-want +got):\n%s", err, diff)
	}
}
