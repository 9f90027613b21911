// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

// discoverable adds the discovery of Cluster API to a client of a virtual management cluster.
type discoverable struct {
	client.Client
	env *virtual.Env
}

func (d discoverable) RESTMapper() meta.RESTMapper {
	var all meta.MultiRESTMapper
	for _, name := range []string{"Cluster", "KubeadmControlPlane"} {
		kind := d.env.Objects(mgmt, name)[0].GroupVersionKind()
		mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{kind.GroupVersion()})
		mapper.Add(kind, meta.RESTScopeNamespace)
		all = append(all, mapper)
	}
	return all
}

func (discoverable) Watch(context.Context, client.ObjectList, ...client.ListOption) (watch.Interface, error) {
	return nil, errors.ErrUnsupported
}

func TestVersionsReadsFilesAndManagementClusters(t *testing.T) {
	e := virtual.NewFleet(t, fakeapi.Start, mgmt, virtual.ManagementCluster{})
	for _, c := range [][2]string{{"eu-1", "v1.33.4"}, {"eu-2", "v1.33.8"}} {
		e.AddCluster(mgmt, virtual.Cluster{Name: c[0], Version: c[1], Kind: virtual.Kubeadm, ControlPlane: 1})
	}
	e.Settle()
	s := newSession(t, e)
	writeInventory(t, e, filepath.Join(s.dir, "fleet.yaml"))
	const catalog = "apiVersion: fleet.windlass.dev/v1alpha1\nkind: VersionCatalog\nmetadata: "
	s.write("listed.yaml", catalog+"{name: listed}\nspec: {versions: [{version: v1.33.6}, {version: v1.33.7}, {version: v1.33.8, blocked: true}],"+
		" minors: [{minor: v1.33, endOfLife: '2026-09-21'}]}")
	s.write("unread.yaml", catalog+"{name: unread, namespace: fleet}\nspec: {source: Kubernetes, endOfLifeURL: 'https://example.com/eol'}")
	s.write("exported.yaml", catalog+"{name: exported, namespace: team}\nspec: {source: Kubernetes}\n"+
		"status: {source: Kubernetes, versions: [{version: v1.33.12, published: true, firstSeen: '2026-08-01T00:00:00Z'}]}")
	s.write("kubeconfig", `{clusters: [{name: a, cluster: {server: "https://mgmt.example"}}], contexts: [{name: mgmt, context: {cluster: a}}]}`)
	s.windlass("versions -f ./listed.yaml")
	withoutHub := Dependencies{Now: e.Clock.Now, Connect: func(config *rest.Config) (client.WithWatch, error) {
		if config.Host != "https://mgmt.example" {
			return nil, errors.New("there is no hub")
		}
		return discoverable{e.Client(mgmt), e}, nil
	}}
	const direct = "--member-kubeconfig ./kubeconfig --member-context "
	for _, flags := range []string{
		"-f ./fleet.yaml -f ./listed.yaml", "-f ./fleet.yaml -f ./unread.yaml", "-f ./fleet.yaml -f ./exported.yaml", "-f ./fleet.yaml --catalog listed",
		direct + "mgmt -f ./exported.yaml", direct + "mgmt -f ./fleet.yaml -f ./listed.yaml --member-context gone", direct + "gone",
		direct + "mgmt -f ./exported.yaml -f ./unread.yaml", "--namespaces shop", "-f " + dump,
	} {
		var out bytes.Buffer
		code := withoutHub.Run(t.Context(), strings.Fields("windlass versions "+strings.ReplaceAll(flags, "./", s.dir+"/")), &out, &out)
		fmt.Fprintf(&s.transcript, "$ windlass versions %s\n%s[exit code %d]\n\n", flags, out.String(), code)
	}
	golden.Equal(t, "testdata/versions.txt", s.transcript.String())
}

func TestVersionsDoesNotTrustAnUnmaintainedCatalog(t *testing.T) {
	s := sessionWithClusters(t, onVSphere("eu-1"))
	s.saveInventory()
	const listed = "{versions: [{version: v1.33.4}]}"
	for spec, want := range map[string][]string{
		"{}":   {"has no source and no release", "v1.33.4 1 - unknown"},
		listed: {"does not show its age"},
		listed + "\nstatus: {versions: [{version: v1.33.4, firstSeen: '2026-01-01T00:00:00Z'}]}": {"no new release since Thu 1 Jan 2026", "v1.33.4 1 - unknown"},
	} {
		s.write("catalog.yaml", strings.Replace(emptyCatalogFile, "{source: Kubernetes}", spec, 1))
		out := s.windlass("versions -f ./fleet.yaml -f ./catalog.yaml")
		for _, phrase := range want {
			if !mentions(out, phrase) {
				t.Errorf("%s: the output lacks %q:\n%s", spec, phrase, out)
			}
		}
	}
}
