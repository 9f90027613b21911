// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package config_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v4/pkg/chart/common"
	appsv1 "k8s.io/api/apps/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func firstOf[T any](t *testing.T, all []*unstructured.Unstructured, kind string) (typed T) {
	t.Helper()
	o := all[slices.IndexFunc(all, func(o *unstructured.Unstructured) bool { return o.GetKind() == kind })]
	if err := runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(o.Object, &typed, true); err != nil {
		t.Fatal(err)
	}
	return typed
}

func TestOneFileConfiguresThePodsOfTheHubAndTheAgent(t *testing.T) {
	const file = "testdata/pod-values.yaml"
	given := *must(setup.ReadAgentValues(file))
	agent := setup.Registration{
		Spec: fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade, Engine: fleetv1.EngineAgent}, EngineImage: image, Agent: setup.Agent{Values: given},
	}
	for name, all := range map[string][]*unstructured.Unstructured{
		"windlass-hub": must(render(t, must(common.ReadValues(must(os.ReadFile(file)))))), "windlass-engine": must(agent.MemberObjects()),
	} {
		d, want, selector := firstOf[appsv1.Deployment](t, all, "Deployment"), given, map[string]string{"app.kubernetes.io/name": name}
		want.PodLabels = labels.Merge(given.PodLabels, selector)
		pod, container := d.Spec.Template, d.Spec.Template.Spec.Containers[0]
		probe := container.StartupProbe
		got := setup.AgentValues{
			Tolerations: pod.Spec.Tolerations, NodeSelector: pod.Spec.NodeSelector, Affinity: pod.Spec.Affinity,
			TopologySpreadConstraints: pod.Spec.TopologySpreadConstraints, PriorityClassName: pod.Spec.PriorityClassName,
			PodAnnotations: pod.Annotations, PodLabels: pod.Labels,
			ExtraEnv: container.Env, ExtraVolumes: pod.Spec.Volumes, ExtraVolumeMounts: container.VolumeMounts,
			StartupProbe: setup.ProbeTiming{
				InitialDelaySeconds: probe.InitialDelaySeconds, PeriodSeconds: probe.PeriodSeconds,
				TimeoutSeconds: probe.TimeoutSeconds, FailureThreshold: probe.FailureThreshold,
			},
		}
		var ports []int
		for _, p := range firstOf[networkingv1.NetworkPolicy](t, all, "NetworkPolicy").Spec.Egress[1].Ports {
			ports = append(ports, p.Port.IntValue())
		}
		if diff := cmp.Diff(want, got) + cmp.Diff(selector, d.Spec.Selector.MatchLabels) + cmp.Diff([]int{443, 6443, 3128}, ports); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestInvalidPodValuesAreRejected(t *testing.T) {
	for values, want := range map[string]string{
		"podLabels: {app.kubernetes.io/name: x}": "selects its Pods by this label",
		"extraEnv: {HTTPS_PROXY: x}":             "extraEnv",
		"startupProbe: {period: 1}":              "period",
	} {
		if _, err := render(t, must(common.ReadValues([]byte(values)))); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", values, err, want)
		}
	}
}

// helm upgrade --reuse-values replaces the defaults of the chart with those of the installed one.
func TestValuesThatTheFirstChartLacksHaveDefaultsInTheTemplates(t *testing.T) {
	released := strings.Fields("image imagePullSecrets replicas hubID namespaces args fleet resources networkPolicy disruptionBudget monitoring")
	chart := must(config.Chart("1.2.3", image, ""))
	for name := range chart.Values {
		if !slices.Contains(released, name) {
			delete(chart.Values, name)
		}
	}
	if diff := cmp.Diff(must(render(t, nil)), objects(t, must(config.Manifests(chart, nil)))); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
