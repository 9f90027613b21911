// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive_test

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
)

// A version is written where Cluster API reads it: for a cluster with a ClusterClass in its topology, and nowhere else.
func TestReplaceWritesTheVersionWhereClusterAPIReadsIt(t *testing.T) {
	wants := drive.Version{Version: "v1.34.2", Class: "quick-start-v2"}
	version := map[string]any{"version": "v1.34.2"}
	for name, c := range map[string]struct {
		class, owner string
		cluster, own map[string]any
	}{
		"a ClusterClass": {"quick-start", "eu-1-cp", map[string]any{
			"topology": map[string]any{"version": "v1.34.2", "classRef": map[string]any{"name": "quick-start-v2"}},
		}, nil},
		"a control plane": {"", "eu-1-cp", nil, version},
		"a pool":          {"", "eu-1-md", nil, map[string]any{"template": map[string]any{"spec": version}}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, object(kinds.Cluster, "eu-1", ours()), object(cp, "eu-1-cp"), object(kinds.MachineDeployment, "eu-1-md"))
			seen, kind := w.cluster(), cp
			seen.Class = c.class
			if c.owner == "eu-1-md" {
				kind = kinds.MachineDeployment
			}
			if err := w.member.Replace(t.Context(), seen, w.owner(kind, c.owner), wants); err != nil {
				t.Fatal(err)
			}
			spec := func(o *unstructured.Unstructured) map[string]any {
				spec, _, _ := unstructured.NestedMap(o.Object, "spec")
				return spec
			}
			got := [2]map[string]any{spec(w.Get(kinds.Cluster, "eu-1")), spec(w.Get(kind, c.owner))}
			if diff := cmp.Diff([2]map[string]any{c.cluster, c.own}, got); diff != "" {
				t.Errorf("specs of the cluster and of the owner (-want +got):\n%s", diff)
			}
		})
	}
}

func TestAPoolIsHeldUntilItIsReleased(t *testing.T) {
	pool := kinds.MachineDeployment
	w := newFixture(t, object(kinds.Cluster, "eu-1", ours()), object(pool, "eu-1-md", foreign))
	look := func() (bool, any, map[string]string) {
		o := w.Get(pool, "eu-1-md")
		paused, _, _ := unstructured.NestedFieldNoCopy(o.Object, "metadata", "annotations", capi.PausedAnnotation)
		return isHeld(capi.ParseMachineDeployment(o).Meta), paused, o.GetAnnotations()
	}
	if err := w.member.SetPaused(t.Context(), w.cluster(), w.owner(pool, "eu-1-md"), true); err != nil {
		t.Fatal(err)
	}
	if held, paused, _ := look(); !held || paused != capi.PausedByWindlass {
		t.Errorf("held: %t, paused: %v", held, paused)
	}
	if err := w.member.SetPaused(t.Context(), w.cluster(), w.owner(pool, "eu-1-md"), false); err != nil {
		t.Fatal(err)
	}
	held, paused, annotations := look()
	if diff := cmp.Diff(foreign, annotations); diff != "" || held || paused != nil {
		t.Errorf("held: %t, paused: %v, annotations (-want +got):\n%s", held, paused, diff)
	}
}

func TestReplaceNeedsTheClaim(t *testing.T) {
	w := newFixture(t, object(kinds.Cluster, "eu-1", claim("hub-2", "cu-9", "uid-eu-1")), object(cp, "eu-1-cp"))
	err := w.member.Replace(t.Context(), w.cluster(), w.owner(cp, "eu-1-cp"), drive.Version{Version: "v1.34.2"})
	if !errors.Is(err, drive.ErrClaimLost) || len(w.Writes) != 0 {
		t.Errorf("%v, %+v", err, w.Writes)
	}
}

// A version and its machine template in two writes would be two rollouts.
func TestReplaceWritesTheMachineTemplateWithTheVersion(t *testing.T) {
	w := newFixture(t, object(kinds.Cluster, "eu-1", ours()), object(cp, "eu-1-cp"), object(kinds.MachineDeployment, "eu-1-md"))
	reference := map[string]any{"infrastructureRef": map[string]any{"name": "ubuntu-v1.34.2"}}
	with := func(more map[string]any) map[string]any {
		more["version"] = "v1.34.2"
		return more
	}
	for name, c := range map[string]struct {
		kind  schema.GroupVersionKind
		owner string
		field []string
		want  map[string]any
	}{
		"a control plane of the contract v1beta2": {
			cp, "eu-1-cp",
			[]string{"spec", "machineTemplate", "spec", "infrastructureRef"},
			with(map[string]any{"machineTemplate": map[string]any{"spec": reference}}),
		},
		"a control plane of the contract v1beta1": {
			cp, "eu-1-cp", []string{"spec", "machineTemplate", "infrastructureRef"}, with(map[string]any{"machineTemplate": reference}),
		},
		"a pool": {
			kinds.MachineDeployment, "eu-1-md",
			[]string{"spec", "template", "spec", "infrastructureRef"},
			map[string]any{"template": map[string]any{"spec": with(map[string]any{"infrastructureRef": reference["infrastructureRef"]})}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			w.Change(c.kind, c.owner, func(o *unstructured.Unstructured) { delete(o.Object, "spec") })
			o, sent := w.owner(c.kind, c.owner), len(w.Writes)
			o.Template = capi.Template{Name: "ubuntu-v1.34.2", Field: c.field}
			if err := w.member.Replace(t.Context(), w.cluster(), o, drive.Version{Version: "v1.34.2"}); err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(c.want, w.Get(c.kind, c.owner).Object["spec"]); diff != "" || len(w.Writes) != sent+1 {
				t.Errorf("%d writes; (-want +got):\n%s", len(w.Writes)-sent, diff)
			}
		})
	}
}

// mapped is a client that knows which kinds are served.
type mapped struct {
	client.Client

	serves meta.RESTMapper
}

func (m mapped) RESTMapper() meta.RESTMapper { return m.serves }

func TestAMachineTemplateMustExist(t *testing.T) {
	template := schema.GroupVersionKind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta2", Kind: "DevMachineTemplate"}
	w := newFixture(t, object(cp, "eu-1-cp"), object(kinds.MachineDeployment, "eu-1-md"), object(template, "ubuntu-v1.34.2"))
	serves := meta.NewDefaultRESTMapper([]schema.GroupVersion{template.GroupVersion()})
	serves.Add(template, meta.RESTScopeNamespace)
	w.member.Client = mapped{w.Controller, serves}
	to := func(name string, field ...string) capi.Template {
		return capi.Template{Group: template.Group, Kind: template.Kind, Name: name, Field: field}
	}
	field := "spec.template.spec.infrastructureRef"
	for name, c := range map[string]struct {
		controlPlane, pool capi.Template
		want               string
	}{
		"both stay":  {capi.Template{}, capi.Template{}, ""},
		"both exist": {to("ubuntu-v1.34.2", field), to("ubuntu-v1.34.2", field), ""},
		"the pool's is missing, which is reported before the control plane is upgraded": {
			to("ubuntu-v1.34.2", field), to("ubuntu-v1.34.3", field),
			"DevMachineTemplate shop/ubuntu-v1.34.3, the machine template for eu-1-md, does not exist: create it, or change " +
				"target.clusterAPI.templates",
		},
		"the control plane has none": {
			to("ubuntu-v1.34.2"),
			capi.Template{},
			"CK8sControlPlane shop/eu-1-cp has no machine template reference to change: remove it from target.clusterAPI.templates",
		},
	} {
		t.Run(name, func(t *testing.T) {
			groups := []drive.NodeGroup{w.owner(cp, "eu-1-cp"), w.owner(kinds.MachineDeployment, "eu-1-md")}
			groups[0].Template, groups[1].Template = c.controlPlane, c.pool
			got, err := w.member.MissingTemplate(t.Context(), groups)
			if got != c.want || err != nil {
				t.Errorf("%q, %v", got, err)
			}
		})
	}
}

func TestHoldsNeedTheClaim(t *testing.T) {
	w := newFixture(t, object(kinds.Cluster, "eu-1", claim("hub-2", "cu-9", "uid-eu-1")), object(kinds.MachineDeployment, "eu-1-md"))
	pool := w.owner(kinds.MachineDeployment, "eu-1-md")
	for _, hold := range []bool{true, false} {
		for _, err := range []error{
			w.member.SetPaused(t.Context(), w.cluster(), pool, hold), w.member.SetDeferred(t.Context(), w.cluster(), pool, hold),
		} {
			if !errors.Is(err, drive.ErrClaimLost) || len(w.Writes) != 0 {
				t.Errorf("%d writes: %v", len(w.Writes), err)
			}
		}
	}
}

func TestNoHoldIsRemovedFromAClusterThatWasPausedSinceItWasRead(t *testing.T) {
	w := newFixture(t, object(kinds.Cluster, "eu-1", ours()), object(kinds.MachineDeployment, "eu-1-md"))
	seen, pool := w.cluster(), w.owner(kinds.MachineDeployment, "eu-1-md")
	w.Change(kinds.Cluster, "eu-1", func(o *unstructured.Unstructured) { o.Object["spec"] = map[string]any{"paused": true} })
	sent := len(w.Writes)
	for _, err := range []error{w.member.SetPaused(t.Context(), seen, pool, false), w.member.SetDeferred(t.Context(), seen, pool, false)} {
		if !errors.Is(err, drive.ErrStale) || len(w.Writes) != sent {
			t.Errorf("%d writes: %v", len(w.Writes)-sent, err)
		}
	}
}
