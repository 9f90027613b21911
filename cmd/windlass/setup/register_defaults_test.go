// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// defaultedObjects names the bindings and admission policies that the defaults are about. A star stands for all namespaces.
func (w *fixture) defaultedObjects() string {
	var found []string
	for _, object := range w.createdObjects() {
		namespace, role, _ := strings.Cut(strings.TrimSuffix(object, suffix), "windlass-member-")
		if role == "guard" {
			found = append(found, role)
		} else if slices.Contains([]string{"secrets", "cluster-api", "rollback-patches"}, role) {
			found = append(found, strings.TrimPrefix(namespace+"*/", "shop/*/")+role)
		}
	}
	slices.Sort(found)
	return strings.Join(found, " ")
}

func TestOnlyTheFirstGrantOfAnAccessHasItsDefaults(t *testing.T) {
	type settings = setup.Settings
	const everything = "Read: cluster-api guard rollback-patches secrets"
	shop, all, yes, no := []string{"shop"}, []string{"*"}, new(true), new(false)
	upgrade := settings{Access: "Upgrade", Namespaces: shop}
	clusterAPI := settings{Access: "Upgrade", ClusterAPI: yes, Namespaces: shop}
	optedOut := settings{Access: "Upgrade", ClusterAPI: yes, Namespaces: shop, WorkloadAccess: "None", RollbackPatches: no, GuardVersions: no}
	optedOutEverywhere := optedOut
	optedOutEverywhere.Namespaces = all
	const asEarlierRelease = `{"spec":{"workloadAccess":null}}`
	for name, tc := range map[string]struct {
		before *settings
		// edit is a patch of the ManagementCluster after that.
		edit   string
		given  settings
		hubOut bool
		want   string
	}{
		"read-only":                  {want: ": "},
		"upgrades":                   {given: upgrade, want: "Read: secrets"},
		"replacement":                {given: clusterAPI, want: everything},
		"an agent":                   {given: settings{Access: "Upgrade", Engine: "Agent"}, want: "None: "},
		"opting out":                 {given: optedOut, want: "None: cluster-api"},
		"all namespaces, on request": {given: settings{Access: "Upgrade", Namespaces: all}, want: "Read: */secrets"},
		"upgrades are added":         {before: &settings{}, given: upgrade, want: "Read: secrets"},
		"replacement is added":       {before: &upgrade, given: settings{ClusterAPI: yes}, want: everything},
		"upgrades are revoked":       {before: &clusterAPI, given: settings{Access: "ReadOnly"}, want: ": "},
		"a renewal keeps all":        {before: &clusterAPI, want: everything},
		"a renewal keeps None":       {before: &optedOut, given: clusterAPI, want: "None: cluster-api"},
		"an earlier release's":       {before: &optedOut, edit: asEarlierRelease, given: clusterAPI, want: ": cluster-api"},
		"one for all namespaces": {
			before: &optedOutEverywhere, edit: asEarlierRelease, given: settings{Access: "Upgrade", ClusterAPI: yes}, want: ": */cluster-api",
		},
		"a registrar makes it look new": {
			before: &optedOut, edit: `{"spec":{"workloadAccess":null,"access":"ReadOnly"}}`, given: clusterAPI, want: ": cluster-api",
		},
		"new, to a file":                    {given: clusterAPI, hubOut: true, want: ": cluster-api guard rollback-patches secrets"},
		"a renewal to a file keeps all":     {before: &clusterAPI, given: clusterAPI, hubOut: true, want: everything},
		"a renewal to a file gains nothing": {before: &optedOut, given: clusterAPI, hubOut: true, want: "None: cluster-api"},
		"no Secrets in all namespaces":      {given: settings{Access: "Upgrade"}, want: "lets the hub read Secrets: specify the namespaces"},
		"no ConfigMaps in all namespaces":   {given: settings{Access: "Upgrade", ClusterAPI: yes, WorkloadAccess: "None"}, want: "ConfigMaps and Helm values: specify"},
		"nor when they are added":           {before: &settings{Access: "Upgrade", WorkloadAccess: "None"}, given: settings{ClusterAPI: yes}, want: "ConfigMaps"},
		"nor after a registrar has added it": {
			before: &settings{Access: "Upgrade", WorkloadAccess: "None"}, edit: `{"spec":{"clusterAPI":true}}`, given: settings{ClusterAPI: yes},
			want: "add --namespaces='*'",
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t)
			if tc.before != nil {
				if _, err := w.register(setup.Options{Settings: *tc.before}); err != nil {
					t.Fatal(err)
				}
			}
			if _, mc, _ := w.person(); tc.edit != "" {
				if err := w.hub.Patch(t.Context(), mc, client.RawPatch(types.MergePatchType, []byte(tc.edit))); err != nil {
					t.Fatal(err)
				}
			}
			p, mc, _ := w.person()
			o := setup.Options{Settings: tc.given, TokenDuration: time.Hour, Timeout: time.Millisecond}
			if tc.hubOut {
				o.HubOut = filepath.Join(t.TempDir(), "hub.yaml")
				mc = &fleetv1.ManagementCluster{}
				mc.Namespace, mc.Name = "fleet", "mgmt-eu"
			}
			if err := p.Register(t.Context(), mc, o); err != nil {
				if isError := !strings.HasSuffix(tc.want, ": ") && strings.Contains(err.Error(), tc.want); !isError {
					t.Fatalf("got the error %v, want %q", err, tc.want)
				}
				return
			}
			_, mc, _ = w.person()
			if diff := cmp.Diff(tc.want, fmt.Sprint(mc.Spec.WorkloadAccess, ": ", w.defaultedObjects())); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
