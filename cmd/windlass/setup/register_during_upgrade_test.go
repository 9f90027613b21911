// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestAnUpgradeAllowsTheChangesThatDoNotStrandIt(t *testing.T) {
	type settings = setup.Settings
	const accepted, refused = "mgmt-eu is registered", "during an upgrade"
	shop := []string{"shop"}
	inPlace := settings{Access: "Upgrade", Namespaces: shop}
	replacing := settings{Access: "Upgrade", ClusterAPI: new(true), WorkloadAccess: "None", Namespaces: []string{"*"}}
	for title, c := range map[string]struct {
		first, second settings
		want          string
	}{
		"the printed command for workload access": {replacing, settings{Access: "Upgrade", ClusterAPI: new(true), WorkloadAccess: "Read", Namespaces: shop}, accepted},

		"a new token":         {inPlace, settings{}, "token expires on Wed 1 Dec 2027 09:30 UTC"},
		"--renew-token":       {inPlace, settings{RenewToken: new(true)}, accepted},
		"--access Upgrade":    {settings{}, inPlace, accepted},
		"--cluster-api":       {inPlace, settings{ClusterAPI: new(true)}, accepted},
		"--drain":             {inPlace, settings{Drain: new(true)}, accepted},
		"a further namespace": {inPlace, settings{Namespaces: []string{"bank", "shop"}}, accepted},
		"all namespaces":      {inPlace, settings{Namespaces: []string{"*"}}, accepted},
		"another namespace":   {replacing, settings{WorkloadAccess: "Read", Namespaces: []string{"bank"}}, refused},
		"--access ReadOnly":   {inPlace, settings{Access: "ReadOnly"}, refused},
		"--cluster-api=false": {replacing, settings{ClusterAPI: new(false)}, refused},
		"--drain=false":       {settings{Access: "Upgrade", Namespaces: shop, Drain: new(true)}, settings{Drain: new(false)}, refused},
		"--refresh":           {inPlace, settings{Refresh: "K8sd"}, refused},
		"--engine":            {settings{Access: "Upgrade", Namespaces: shop, Refresh: "K8sd"}, settings{Engine: "Agent"}, refused},
	} {
		t.Run(title, func(t *testing.T) {
			w := newFixture(t, &fleetv1.ClusterUpgrade{
				Namespace: "fleet", Name: "a",
				Spec:   fleetv1.ClusterUpgradeSpec{ManagementCluster: name, Cluster: fleetv1.ObjectRef{Namespace: "shop", Name: "eu-1"}, Intent: fleetv1.IntentRun},
				Status: fleetv1.ClusterUpgradeStatus{Phase: fleetv1.UpgradeProgressing},
			})
			w.finds.Engine.Drain = c.first.Drain != nil
			if _, err := w.register(setup.Options{Settings: c.first}); err != nil {
				t.Fatal(err)
			}
			if got := fmt.Sprint(w.register(setup.Options{Settings: c.second})); !strings.Contains(got, c.want) {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}
