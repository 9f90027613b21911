// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
)

const guard = "windlass-member-guard" + suffix

// guardedNamespaces returns the namespaces of the guard's binding: "*" for all, and "" if there is no binding.
func (w *fixture) guardedNamespaces() string {
	w.t.Helper()
	var b admissionv1.ValidatingAdmissionPolicyBinding
	if err := w.member.Get(w.t.Context(), client.ObjectKey{Name: guard}, &b); client.IgnoreNotFound(err) != nil {
		w.t.Fatal(err)
	}
	switch {
	case b.Name == "":
		return ""
	case b.Spec.MatchResources == nil:
		return "*"
	}
	return strings.Join(b.Spec.MatchResources.NamespaceSelector.MatchExpressions[0].Values, ",")
}

func TestGuardVersions(t *testing.T) {
	type settings = setup.Settings
	type result struct {
		Field, Policy, Summary bool
		Namespaces             string
	}
	const requires = "--guard-versions requires --cluster-api and --access Upgrade"
	in := func(namespaces string) result {
		return result{Field: true, Policy: true, Summary: true, Namespaces: namespaces}
	}
	on, off := settings{GuardVersions: new(true)}, settings{GuardVersions: new(false)}
	inShop := settings{GuardVersions: new(true), Namespaces: []string{"shop"}}
	for title, tc := range map[string]struct {
		first, second settings
		upgrading     bool
		want          result
		wantError     string
	}{
		"on by default":              {want: in("*")},
		"off after a renewal":        {first: off},
		"kept by a renewal":          {first: on, want: in("*")},
		"in namespaces":              {first: inShop, want: in("shop")},
		"in other namespaces":        {first: inShop, second: settings{Namespaces: []string{"bank", "windlass-members"}}, want: in("bank,windlass-members")},
		"in all namespaces again":    {first: inShop, second: settings{Namespaces: []string{"*"}}, want: in("*")},
		"added in an upgrade":        {first: off, second: on, upgrading: true, want: in("*")},
		"removed in an upgrade":      {first: on, second: off, upgrading: true},
		"removed with the access":    {first: on, second: settings{Access: "ReadOnly"}},
		"removed with --cluster-api": {first: on, second: settings{ClusterAPI: new(false)}},
		"read-only":                  {first: off, second: settings{Access: "ReadOnly", GuardVersions: new(true)}, wantError: requires},
		"without --cluster-api":      {first: off, second: settings{ClusterAPI: new(false), GuardVersions: new(true)}, wantError: requires},
	} {
		t.Run(title, func(t *testing.T) {
			w := newFixture(t)
			tc.first.Access = "Upgrade"
			tc.first.ClusterAPI = new(true)
			if tc.first.Namespaces == nil {
				tc.first.Namespaces = []string{"*"}
			}
			_, err := w.register(setup.Options{Settings: tc.first})
			if err == nil && tc.upgrading {
				err = startUpgrade(w)
			}
			if err != nil {
				t.Fatal(err)
			}
			output, err := w.register(setup.Options{Settings: tc.second})
			if (err == nil) != (tc.wantError == "") || !strings.Contains(fmt.Sprint(err), tc.wantError) {
				t.Errorf("got the error %v, want %q", err, tc.wantError)
			}
			_, mc, _ := w.person()
			got := result{
				Field: mc.Spec.GuardVersions, Policy: slices.Contains(w.createdObjects(), guard), Namespaces: w.guardedNamespaces(),
				Summary: strings.Contains(output, "keeps other clients"),
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("output %q (-want +got):\n%s", output, diff)
			}
		})
	}
}

func TestUnregisterRemovesTheGuardAndReportsIt(t *testing.T) {
	w := newFixture(t)
	if _, err := w.register(setup.Options{Access: "Upgrade", ClusterAPI: new(true), Namespaces: []string{"shop"}}); err != nil {
		t.Fatal(err)
	}
	p, mc, out := w.person()
	if err := p.Unregister(t.Context(), mc, false); err != nil {
		t.Fatal(err)
	}
	if left := w.createdObjects(); len(left) > 0 || w.guardedNamespaces() != "" || !strings.Contains(out.String(), "--guard-versions") {
		t.Errorf("left %v and a binding for %q, with the output %q", left, w.guardedNamespaces(), out)
	}
}

func TestRegisterWarnsOfAServerThatIsTooOldForTheGuard(t *testing.T) {
	for server, want := range map[string]string{"v1.29.8-eks-a737599": "Warning: --guard-versions has no effect", "v1.30.0": "keeps other clients"} {
		w := newFixture(t)
		w.finds.ServerVersion = server
		output, err := w.register(setup.Options{Access: "Upgrade", ClusterAPI: new(true), Namespaces: []string{"shop"}})
		if err != nil || !strings.Contains(output, want) {
			t.Errorf("%s: got %q and the error %v, want %q", server, output, err, want)
		}
	}
}
