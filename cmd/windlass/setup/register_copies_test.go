// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	"github.com/windlass-dev/windlass/engine/capi"
)

const (
	aws        = "AWSMachineTemplate"
	acme       = "ACMEMachineTemplate"
	supervisor = "VSphereMachineTemplate.vmware." + capi.InfrastructureGroup
	copies     = "windlass-member-copies" + suffix
)

// servedTemplates is the discovery of the fixture's management cluster.
func servedTemplates() meta.RESTMapper {
	mapper := meta.NewDefaultRESTMapper(nil)
	for _, kind := range []string{aws + "." + capi.InfrastructureGroup, acme + "." + capi.InfrastructureGroup, supervisor} {
		mapper.Add(schema.ParseGroupKind(kind).WithVersion("v1beta2"), meta.RESTScopeNamespace)
	}
	return mapper
}

func copying(kinds ...string) setup.Options {
	return setup.Options{Access: "Upgrade", ClusterAPI: new(true), Namespaces: []string{"shop"}, CopyTemplates: kinds}
}

func addKindOnTheHub(w *fixture) error {
	_, mc, _ := w.person()
	return w.hub.Patch(w.t.Context(), mc, client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec":{"copyTemplates":[%q,%q]}}`, acme, aws)))
}

func unbindCopies(w *fixture) error {
	return w.member.Delete(w.t.Context(), capi.Named(rbacv1.SchemeGroupVersion.WithKind("RoleBinding"), "shop", copies))
}

// copiedKinds returns the kinds of the ManagementCluster and the resources of the role.
func (w *fixture) copiedKinds() string {
	w.t.Helper()
	var role rbacv1.ClusterRole
	if err := w.member.Get(w.t.Context(), client.ObjectKey{Name: copies}, &role); client.IgnoreNotFound(err) != nil {
		w.t.Fatal(err)
	}
	var resources []string
	for _, rule := range role.Rules {
		resources = append(resources, rule.Resources...)
	}
	_, mc, _ := w.person()
	return fmt.Sprint(mc.Spec.CopyTemplates, resources)
}

func TestCopiedKindsChangeOnlyByTheirFlag(t *testing.T) {
	const (
		kept = "[AWSMachineTemplate] [awsmachinetemplates]"
		both = "[ACMEMachineTemplate AWSMachineTemplate] [acmemachinetemplates awsmachinetemplates]"
	)
	for title, tc := range map[string]struct {
		before       func(*fixture) error
		given        []string
		clusterAPI   *bool
		want, output string
	}{
		"a renewal":       {want: kept, output: "with another node image: AWSMachineTemplate."},
		"other spellings": {given: []string{"awsmachinetemplates", " AcmeMachinetemplate", aws + "." + capi.InfrastructureGroup}, want: both},
		"another group":   {given: []string{strings.ToUpper(supervisor)}, want: "[" + supervisor + "] [vspheremachinetemplates]"},
		"an empty list":   {given: []string{}, want: "[] []", output: "is registered"},
		"a known kind that is not served": {
			given: []string{"vspheremachinetemplate"}, want: "[VSphereMachineTemplate] [vspheremachinetemplates]",
			output: "has no VSphereMachineTemplate in the API group infrastructure.cluster.x-k8s.io; its machine templates include " + aws + ", " + supervisor,
		},
		"a typo":                     {given: []string{"AWSMachinTemplate"}, want: kept, output: `"AWSMachinTemplate": the management cluster has no such kind`},
		"a wildcard":                 {given: []string{"*"}, want: kept, output: `--copy-templates "*" must be`},
		"a machine":                  {given: []string{"AWSMachine"}, want: kept, output: "must be the kind of a machine template"},
		"a bootstrap template":       {given: []string{"KubeadmConfigTemplate.bootstrap.cluster.x-k8s.io"}, want: kept, output: "must be the kind"},
		"without --cluster-api":      {given: []string{acme}, clusterAPI: new(false), want: kept, output: "requires --cluster-api"},
		"disabling --cluster-api":    {clusterAPI: new(false), want: "[AWSMachineTemplate] []"},
		"adding during an upgrade":   {before: startUpgrade, given: []string{aws, acme}, want: both},
		"removing during an upgrade": {before: startUpgrade, given: []string{acme}, want: kept, output: "during an upgrade"},
		"a renewal after an edit": {
			before: addKindOnTheHub, want: "[ACMEMachineTemplate AWSMachineTemplate] [awsmachinetemplates]", output: "add --copy-templates=" + acme + "," + aws,
		},
		"a confirmed edit":            {before: addKindOnTheHub, given: []string{acme, aws}, want: both},
		"a renewal without a binding": {before: unbindCopies, want: kept, output: "add --copy-templates=" + aws},
	} {
		t.Run(title, func(t *testing.T) {
			w := newFixture(t)
			_, err := w.register(copying(aws))
			if err == nil && tc.before != nil {
				err = tc.before(w)
			}
			if err != nil {
				t.Fatal(err)
			}
			output := fmt.Sprint(w.register(setup.Options{CopyTemplates: tc.given, ClusterAPI: tc.clusterAPI}))
			output = strings.Join(strings.Fields(output), " ")
			if diff := cmp.Diff(tc.want, w.copiedKinds()); diff != "" || !strings.Contains(output, tc.output) {
				t.Errorf("output %q, want %q; kinds (-want +got):\n%s", output, tc.output, diff)
			}
		})
	}
}

func TestUnregisterRevokesCopies(t *testing.T) {
	w := newFixture(t)
	if _, err := w.register(copying(aws)); err != nil || !slices.Contains(w.createdObjects(), "shop/"+copies) {
		t.Fatalf("created %q: %v", w.createdObjects(), err)
	}
	p, mc, _ := w.person()
	if err := p.Unregister(t.Context(), mc, false); err != nil {
		t.Fatal(err)
	}
	if left := append(w.createdObjects(), w.names(w.member, &rbacv1.ClusterRoleList{})...); len(left) > 0 {
		t.Errorf("%q remain", left)
	}
}

func TestCopiedKindsWithoutAManagementCluster(t *testing.T) {
	var many []string
	for i := range 17 {
		many = append(many, fmt.Sprintf("P%dMachineTemplate", i))
	}
	for title, tc := range map[string]struct {
		given []string
		want  string
	}{
		"a known kind in lower case":    {[]string{"metal3machinetemplate"}, "- metal3machinetemplates\n"},
		"an unknown kind":               {[]string{acme + ".example.com"}, "- example.com\n  resources:\n  - acmemachinetemplates\n"},
		"an unknown kind in lower case": {[]string{"acmemachinetemplate"}, "for example VSphereMachineTemplate"},
		"too many":                      {many, "at most 16"},
	} {
		t.Run(title, func(t *testing.T) {
			p, mc, _ := newFixture(t).person()
			p.Member = nil
			o := copying(tc.given...)
			o.MemberOut = filepath.Join(t.TempDir(), "member.yaml")
			err := p.Register(t.Context(), mc, o)
			written, _ := os.ReadFile(o.MemberOut)
			if !strings.Contains(fmt.Sprint(string(written), err), tc.want) {
				t.Errorf("neither the file nor the error %v has %q", err, tc.want)
			}
		})
	}
}
