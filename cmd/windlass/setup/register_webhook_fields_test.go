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
)

func addWebhookFieldOnTheHub(w *fixture) error {
	_, mc, _ := w.person()
	return w.hub.Patch(w.t.Context(), mc, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"webhookFields":["label:a","variable:b"]}}`)))
}

func TestWebhookFieldsChangeOnlyByTheirFlag(t *testing.T) {
	const kept, both = `[label:a] ["label:a"]`, `[label:a variable:b] ["label:a","variable:b"]`
	for title, tc := range map[string]struct {
		before       func(*fixture) error
		given        []string
		clusterAPI   *bool
		want, output string
	}{
		"a renewal":               {want: kept, output: "label:a."},
		"an empty list":           {given: []string{}, want: "[] []", output: "is registered"},
		"no kind of field":        {given: []string{"a"}, want: kept, output: `--webhook-fields "a" must be`},
		"a quotation mark":        {given: []string{`label:a"`}, want: kept, output: "must be label:KEY"},
		"without --cluster-api":   {given: []string{"label:b"}, clusterAPI: new(false), want: kept, output: "requires --cluster-api"},
		"during an upgrade":       {before: startUpgrade, given: []string{"variable:b", "label:a"}, want: both},
		"a renewal after an edit": {before: addWebhookFieldOnTheHub, want: `[label:a variable:b] ["label:a"]`, output: "has variable:b, which"},
		"a confirmed edit":        {before: addWebhookFieldOnTheHub, given: []string{"label:a", "variable:b"}, want: both},
	} {
		t.Run(title, func(t *testing.T) {
			w := newFixture(t)
			_, err := w.register(setup.Options{
				Access: "Upgrade", ClusterAPI: new(true), Namespaces: []string{"shop"}, WebhookFields: []string{"label:a"},
			})
			if err == nil && tc.before != nil {
				err = tc.before(w)
			}
			if err != nil {
				t.Fatal(err)
			}
			output := fmt.Sprint(w.register(setup.Options{WebhookFields: tc.given, ClusterAPI: tc.clusterAPI}))
			var p admissionv1.ValidatingAdmissionPolicy
			if err := w.member.Get(t.Context(), client.ObjectKey{Name: "windlass-member-writes" + suffix}, &p); err != nil {
				t.Fatal(err)
			}
			_, mc, _ := w.person()
			got := fmt.Sprint(mc.Spec.WebhookFields, " ", p.Spec.Variables[1].Expression)
			if diff := cmp.Diff(tc.want, got); diff != "" || !strings.Contains(output, tc.output) {
				t.Errorf("output %q, want %q; fields (-want +got):\n%s", output, tc.output, diff)
			}
		})
	}
}
