// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member_test

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/windlass-dev/windlass/engine/capi"
	member "github.com/windlass-dev/windlass/fleet/remote/member"
)

// serveTemplates answers the discovery of an infrastructure provider with two versions, and reports whether it has.
func serveTemplates(w http.ResponseWriter, r *http.Request) bool {
	older := metav1.GroupVersionForDiscovery{GroupVersion: capi.InfrastructureGroup + "/v1beta1", Version: "v1beta1"}
	preferred := metav1.GroupVersionForDiscovery{GroupVersion: capi.InfrastructureGroup + "/v1beta2", Version: "v1beta2"}
	switch {
	case r.URL.Path == "/apis":
		reply(w, http.StatusOK, object{"groups": []metav1.APIGroup{{
			Name: capi.InfrastructureGroup, Versions: []metav1.GroupVersionForDiscovery{older, preferred}, PreferredVersion: preferred,
		}}})
	case strings.HasPrefix(r.URL.Path, "/apis/"+capi.InfrastructureGroup):
		reply(w, http.StatusOK, object{"resources": []metav1.APIResource{{Name: "templates", Kind: "Template"}, {Name: "hosts", Kind: "Host"}}})
	default:
		return false
	}
	return true
}

func TestUnwatchedKindsAreDiscoveredOneByOne(t *testing.T) {
	var installed atomic.Bool
	s := serve(t, func(s *server) {
		s.tokens = func(w http.ResponseWriter, r *http.Request) bool {
			return installed.Load() && !s.gone.Load() && serveTemplates(w, r)
		}
	})
	p, _ := started(t, member.Options{})
	if err := p.Connect(t.Context(), "fleet/a", to(s, "1")); err != nil {
		t.Fatal(err)
	}
	m, _ := p.Member("fleet/a")
	lookUp := func(kind string, versions []string) string {
		mapping, err := m.Cluster.GetRESTMapper().RESTMapping(schema.GroupKind{Group: capi.InfrastructureGroup, Kind: kind}, versions...)
		switch {
		case meta.IsNoMatchError(err):
			return "missing"
		case err != nil:
			return "unknown"
		}
		return mapping.Resource.Version + "/" + mapping.Resource.Resource
	}
	for _, step := range []struct {
		name, kind, want       string
		versions               []string
		installed, unreachable bool
	}{
		{name: "before its CRD exists", kind: "Template", want: "missing"},
		{name: "a failed discovery is no missing kind", kind: "Template", unreachable: true, want: "unknown"},
		{name: "a given version", kind: "Template", versions: []string{"v1beta1"}, installed: true, want: "v1beta1/templates"},
		{name: "the preferred version", kind: "Template", installed: true, want: "v1beta2/templates"},
		{name: "a kind that the group lacks", kind: "Other", installed: true, want: "missing"},
		{name: "a result is kept", kind: "Template", unreachable: true, want: "v1beta2/templates"},
		{name: "also for its version", kind: "Template", versions: []string{"v1beta2"}, unreachable: true, want: "v1beta2/templates"},
		{name: "other kinds are not kept", kind: "Host", unreachable: true, want: "unknown"},
	} {
		installed.Store(step.installed)
		s.gone.Store(step.unreachable)
		if diff := cmp.Diff(step.want, lookUp(step.kind, step.versions)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", step.name, diff)
		}
	}
}
