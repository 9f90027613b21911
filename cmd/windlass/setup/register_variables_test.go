// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func startUpgrade(w *fixture) error {
	cu := &fleetv1.ClusterUpgrade{
		Namespace: "fleet", Name: "a",
		Spec: fleetv1.ClusterUpgradeSpec{ManagementCluster: name, Cluster: fleetv1.ObjectRef{Namespace: "shop"}, Intent: fleetv1.IntentRun},
	}
	if err := w.hub.Create(w.t.Context(), cu); err != nil {
		return err
	}
	cu.Status.Phase = fleetv1.UpgradeProgressing
	return w.hub.Status().Update(w.t.Context(), cu)
}

func addVariableOnTheHub(w *fixture) error {
	_, mc, _ := w.person()
	return w.hub.Patch(w.t.Context(), mc, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"variables":["ami","os"]}}`)))
}

// variables returns the variables that the ManagementCluster and the admission policy each allow.
func (w *fixture) variables() string {
	w.t.Helper()
	var p admissionv1.ValidatingAdmissionPolicy
	if err := w.member.Get(w.t.Context(), client.ObjectKey{Name: "windlass-member-writes" + suffix}, &p); err != nil {
		w.t.Fatal(err)
	}
	_, mc, _ := w.person()
	return fmt.Sprint(mc.Spec.Variables, " ", p.Spec.Variables[0].Expression)
}

func TestVariablesChangeOnlyByTheirFlag(t *testing.T) {
	const kept, both = `[ami] ["ami"]`, `[ami os] ["ami","os"]`
	for title, tc := range map[string]struct {
		before       func(*fixture) error
		given        []string
		clusterAPI   *bool
		want, output string
	}{
		"a renewal":                  {want: kept, output: "variables of its Clusters: ami."},
		"repeated names":             {given: []string{"os", "ami", "os"}, want: both, output: "ami, os."},
		"an empty list":              {given: []string{}, want: "[] []", output: "is registered"},
		"the name of the account":    {given: []string{"windlass-member"}, want: `[windlass-member] ["windlass-member"]`},
		"a wildcard":                 {given: []string{"node.*"}, want: kept, output: `--variables "node.*" must be`},
		"too many":                   {given: strings.Split("abcdefghijklmnopq", ""), want: kept, output: "at most 16"},
		"without --cluster-api":      {given: []string{"os"}, clusterAPI: new(false), want: kept, output: "requires --cluster-api"},
		"adding during an upgrade":   {before: startUpgrade, given: []string{"ami", "os"}, want: both},
		"removing during an upgrade": {before: startUpgrade, given: []string{"os"}, want: kept, output: "during an upgrade"},
		"a renewal after an edit":    {before: addVariableOnTheHub, want: `[ami os] ["ami"]`, output: "has os, which the admission policy"},
		"a confirmed edit":           {before: addVariableOnTheHub, given: []string{"ami", "os"}, want: both},
	} {
		t.Run(title, func(t *testing.T) {
			w := newFixture(t)
			_, err := w.register(setup.Options{
				Access: "Upgrade", ClusterAPI: new(true), Namespaces: []string{"shop"}, Variables: []string{"ami"},
			})
			if err == nil && tc.before != nil {
				err = tc.before(w)
			}
			if err != nil {
				t.Fatal(err)
			}
			output := fmt.Sprint(w.register(setup.Options{Variables: tc.given, ClusterAPI: tc.clusterAPI}))
			if diff := cmp.Diff(tc.want, w.variables()); diff != "" || !strings.Contains(output, tc.output) {
				t.Errorf("output %q, want %q; variables (-want +got):\n%s", output, tc.output, diff)
			}
		})
	}
}
