// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package config_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	kubeyaml "k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"

	"github.com/windlass-dev/windlass/config"
)

// image is a reference by digest.
var image = "registry.example.com/windlass-hub@sha256:" + strings.Repeat("a", 64)

// render returns the objects that the chart installs.
func render(t *testing.T, values map[string]any) ([]*unstructured.Unstructured, error) {
	t.Helper()
	chart, err := config.Chart("1.2.3", image, "")
	if err != nil {
		t.Fatal(err)
	}
	text, err := config.Manifests(chart, values)
	if err != nil {
		return nil, err
	}
	return objects(t, text), nil
}

func objects(t *testing.T, text []byte) []*unstructured.Unstructured {
	t.Helper()
	var all []*unstructured.Unstructured
	for d := kubeyaml.NewYAMLOrJSONDecoder(bytes.NewReader(text), 4096); ; {
		o := &unstructured.Unstructured{}
		if err := d.Decode(o); errors.Is(err, io.EOF) {
			return all
		} else if err != nil {
			t.Fatal(err)
		}
		if len(o.Object) > 0 {
			all = append(all, o)
		}
	}
}

func names(all []*unstructured.Unstructured, kind string) []string {
	var found []string
	for _, o := range all {
		if o.GetKind() == kind {
			found = append(found, strings.TrimPrefix(o.GetNamespace()+"/"+o.GetName(), "/"))
		}
	}
	return found
}

func TestValuesControlTheInstalledObjects(t *testing.T) {
	usual, err := render(t, nil)
	if err != nil {
		t.Fatal(err)
	}
	all, err := render(t, map[string]any{
		"namespaces": []any{"eu", "windlass-system"}, "networkPolicy": false, "disruptionBudget": false,
		"monitoring": map[string]any{"serviceMonitor": true, "alerts": true, "dashboard": true, "labels": map[string]any{"release": "p"}},
	})
	if err != nil {
		t.Fatal(err)
	}
	for kind, want := range map[string][2][]string{
		"Namespace": {{"windlass-system", "fleet"}, {"windlass-system", "eu"}},
		"RoleBinding": {{"windlass-system/windlass-hub-lease-reader", "fleet/windlass-hub-secrets", "windlass-system/windlass-hub-leader-election"}, {
			"windlass-system/windlass-hub-lease-reader", "eu/windlass-hub-secrets", "windlass-system/windlass-hub-secrets", "windlass-system/windlass-hub-leader-election",
		}},
		"NetworkPolicy":       {{"windlass-system/windlass-hub"}, nil},
		"PodDisruptionBudget": {{"windlass-system/windlass-hub"}, nil},
		"Service":             {nil, {"windlass-system/windlass-hub"}},
		"ServiceMonitor":      {nil, {"windlass-system/windlass-hub"}},
		"PrometheusRule":      {nil, {"windlass-system/windlass"}},
		"ConfigMap":           {nil, {"windlass-system/windlass-dashboard"}},
	} {
		if diff := cmp.Diff(want, [2][]string{names(usual, kind), names(all, kind)}); diff != "" {
			t.Errorf("%s (-want +got):\n%s", kind, diff)
		}
	}
	if all[0].GetName() != config.Namespace {
		t.Errorf("%s comes first, and not the hub's namespace", all[0].GetName())
	}
}

// Deleting a CRD or a namespace would also delete the fleet's objects.
func TestCRDsAndNamespacesAreKeptOnUninstall(t *testing.T) {
	all, err := render(t, nil)
	if err != nil {
		t.Fatal(err)
	}
	kinds := 0
	for _, o := range all[1:] { // the first is not in the chart
		switch o.GetKind() {
		case "CustomResourceDefinition":
			kinds++
		case "Namespace":
		default:
			continue
		}
		if o.GetAnnotations()["helm.sh/resource-policy"] != "keep" {
			t.Errorf("%s %s goes with the chart", o.GetKind(), o.GetName())
		}
	}
	files, err := filepath.Glob("chart/templates/crds/*.yaml")
	if err != nil || kinds == 0 || kinds != len(files) {
		t.Errorf("%d of %d kinds are installed: %v", kinds, len(files), err)
	}
}

// Helm would alter a description if it interpreted its braces as template actions.
func TestGeneratedFilesAreInstalledUnchanged(t *testing.T) {
	all, err := render(t, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, pattern := range []string{"crds/*.yaml", "admission/*.yaml", "roles/*.yaml"} {
		files, err := filepath.Glob("chart/templates/" + pattern)
		if err != nil || len(files) == 0 {
			t.Fatal(pattern, err)
		}
		for _, file := range files {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			for _, want := range objects(t, text) {
				if !slices.ContainsFunc(all, func(o *unstructured.Unstructured) bool { return cmp.Equal(o, want) }) {
					t.Errorf("%s: %s %s is installed otherwise, or not at all", file, want.GetKind(), want.GetName())
				}
			}
		}
	}
}

func TestInvalidValuesAreRejected(t *testing.T) {
	for name, c := range map[string]struct {
		values map[string]any
		want   string
	}{
		"misspelt":                       {map[string]any{"replica": 3}, "replica"},
		"a mutable tag":                  {map[string]any{"image": map[string]any{"digest": "v1"}}, "digest"},
		"no image":                       {map[string]any{"image": map[string]any{"repository": ""}}, "repository"},
		"no namespace":                   {map[string]any{"namespaces": []any{}}, "namespaces"},
		"a hub without a name":           {map[string]any{"hubID": ""}, "hubID"},
		"an argument that is not a flag": {map[string]any{"args": []any{"max-clusters-per-member"}}, "args"},
		"an invalid boolean":             {map[string]any{"monitoring": map[string]any{"alerts": "yes"}}, "alerts"},
	} {
		t.Run(name, func(t *testing.T) {
			if _, err := render(t, c.values); err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("got %v, want an error that names %s", err, c.want)
			}
		})
	}
}

// A cluster that drives up a container's memory use must not starve other Pods on the node.
func TestContainersHaveMemoryLimits(t *testing.T) {
	all, err := render(t, nil)
	if err != nil {
		t.Fatal(err)
	}
	engine, err := os.ReadFile("engine/deployment.yaml")
	if err != nil {
		t.Fatal(err)
	}
	found := 0
	for _, o := range append(all, objects(t, engine)...) {
		if o.GetKind() != "Deployment" {
			continue
		}
		found++
		d := appsv1.Deployment{}
		if err := runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(o.Object, &d, true); err != nil {
			t.Fatal(err)
		}
		c := d.Spec.Template.Spec.Containers[0]
		if c.Resources.Limits.Memory().IsZero() {
			t.Errorf("%s has no limit for memory", o.GetName())
		}
		if len(c.Env) != 1 || c.Env[0].Name != "GOMEMLIMIT" || c.Env[0].ValueFrom.ResourceFieldRef.Resource != "limits.memory" {
			t.Errorf("%s does not tell Go the limit: %+v", o.GetName(), c.Env)
		}
	}
	if found != 2 {
		t.Errorf("%d Deployments, want those of hub and engine", found)
	}
}

func TestTheHubsMemoryFollowsTheSizeOfTheFleet(t *testing.T) {
	for values, want := range map[string]string{
		"{}": "100m 256Mi 4Gi",
		"fleet: {managementClusters: 300, machines: 15000}":  "100m 896Mi 4Gi",
		"fleet: {managementClusters: 1000, machines: 50000}": "100m 2690Mi 5380Mi",
		"resources: {limits: {memory: 1Gi}}":                 "100m 256Mi 1Gi",
		"resources: {requests: {memory: 1Gi}}":               "100m 1Gi 4Gi",
	} {
		var parsed map[string]any
		if err := kubeyaml.Unmarshal([]byte(values), &parsed); err != nil {
			t.Fatal(err)
		}
		all, err := render(t, parsed)
		if err != nil {
			t.Fatal(err)
		}
		hub, d := slices.IndexFunc(all, func(o *unstructured.Unstructured) bool { return o.GetKind() == "Deployment" }), appsv1.Deployment{}
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(all[hub].Object, &d); err != nil {
			t.Fatal(err)
		}
		r := d.Spec.Template.Spec.Containers[0].Resources
		if got := fmt.Sprint(r.Requests.Cpu(), r.Requests.Memory(), r.Limits.Memory()); got != want {
			t.Errorf("%s: %s, want %s", values, got, want)
		}
	}
}

// typed returns the first object of a kind.
func typed[T any](t *testing.T, all []*unstructured.Unstructured, kind string) *T {
	t.Helper()
	i, o := slices.IndexFunc(all, func(o *unstructured.Unstructured) bool { return o.GetKind() == kind }), new(T)
	if i < 0 {
		return nil
	}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(all[i].Object, o, true); err != nil {
		t.Fatal(err)
	}
	return o
}

func renderYAML(t *testing.T, values string) []*unstructured.Unstructured {
	t.Helper()
	var parsed map[string]any
	if err := kubeyaml.Unmarshal([]byte(values), &parsed); err != nil {
		t.Fatal(err)
	}
	all, err := render(t, parsed)
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func TestImageValuesSelectTheHubImage(t *testing.T) {
	for values, want := range map[string]string{
		"{}": image,
		"image: {repository: mirror.example.com/hub}":          "mirror.example.com/hub@sha256:" + strings.Repeat("a", 64),
		"image: {repository: mirror.example.com/hub, tag: v1}": "mirror.example.com/hub:v1",
		"{local: true, image: {repository: '', digest: ''}}":   "",
	} {
		got := ""
		if d := typed[appsv1.Deployment](t, renderYAML(t, values), "Deployment"); d != nil {
			got = d.Spec.Template.Spec.Containers[0].Image
		}
		if got != want {
			t.Errorf("%s: %q, want %q", values, got, want)
		}
	}
}

// Cilium does not match nodes by ipBlock, so only a rule without destinations reaches the API server.
func TestAPIPortsAreOpenWithoutADestination(t *testing.T) {
	agent, err := os.ReadFile("engine/network_policy.yaml")
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		objects []*unstructured.Unstructured
		want    []int32
	}{
		"the hub":      {renderYAML(t, "{}"), []int32{443, 6443, 53}},
		"another port": {renderYAML(t, "apiServerPorts: [16443]"), []int32{16443, 53}},
		"no port":      {renderYAML(t, "apiServerPorts: []"), []int32{53}},
		"the agent":    {objects(t, agent), []int32{443, 6443, 53}},
	} {
		var got []int32
		for _, rule := range typed[networkingv1.NetworkPolicy](t, c.objects, "NetworkPolicy").Spec.Egress {
			if len(rule.To) == 0 && len(rule.Ports) == 0 {
				t.Errorf("%s: a rule allows everything", name)
			}
			for _, port := range rule.Ports {
				if len(rule.To) == 0 && *port.Protocol == "TCP" {
					got = append(got, port.Port.IntVal)
				}
			}
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestTheKustomizeDirectoriesBuild(t *testing.T) {
	for dir, want := range map[string]string{"member": "ServiceAccount", "engine": "Deployment"} {
		built, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(filesys.MakeFsOnDisk(), dir)
		if err != nil {
			t.Fatalf("%s: %v", dir, err)
		}
		text, err := built.AsYaml()
		if err != nil || len(names(objects(t, text), want)) == 0 {
			t.Errorf("%s has no %s: %v", dir, want, err)
		}
	}
}
