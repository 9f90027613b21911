// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package config_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v4/pkg/chart/common"
	"helm.sh/helm/v4/pkg/chart/common/util"
	"helm.sh/helm/v4/pkg/engine"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const (
	dashboardDigest = "@sha256:dddd"
	withSidecar     = "dashboard: {namespaces: [fleet], sidecar: {image: proxy}}\n"
	certificate     = "# Ours\n-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"
)

// renderRelease renders the chart of a release for a cluster that also serves the given APIs.
func renderRelease(t *testing.T, values string, apis ...string) (all []*unstructured.Unstructured) {
	t.Helper()
	chart := must(config.Chart("v1.2.3", image, "registry.example.com/windlass-dashboard"+dashboardDigest))
	capabilities := common.DefaultCapabilities.Copy()
	capabilities.APIVersions = apis
	options := common.ReleaseOptions{Name: config.Release, Namespace: config.Namespace}
	for name, text := range must(engine.Render(chart, must(util.ToRenderValues(chart, must(common.ReadValues([]byte(values))), options, capabilities)))) {
		if strings.Contains(name, "/hub/") || strings.Contains(name, "/dashboard/") {
			all = append(all, objects(t, []byte(text))...)
		}
	}
	return all
}

func named(all []*unstructured.Unstructured, name string) []*unstructured.Unstructured {
	return slices.DeleteFunc(slices.Clone(all), func(o *unstructured.Unstructured) bool { return o.GetName() != name })
}

func podOf(t *testing.T, all []*unstructured.Unstructured, name string) corev1.PodTemplateSpec {
	t.Helper()
	return firstOf[appsv1.Deployment](t, named(all, name), "Deployment").Spec.Template
}

func TestExtraCACertificatesReachTheHubAndTheSidecar(t *testing.T) {
	const own = "extraEnv: [{name: A}]\nextraVolumes: [{name: own}]\nextraVolumeMounts: [{name: own, mountPath: /own}]\n"
	all := renderRelease(t, own+withSidecar+"extraCACertificates: "+strconv.Quote(certificate))
	changed := renderRelease(t, own+withSidecar+"extraCACertificates: "+strconv.Quote(certificate+certificate))
	for name, want := range map[string][]string{
		"windlass-hub":       {"A=", "WINDLASS_EXTRA_CA_FILE=/etc/windlass-extra-ca/ca.crt", "own at /own", "windlass-extra-ca at /etc/windlass-extra-ca"},
		"windlass-dashboard": {"SSL_CERT_DIR=/etc/ssl/certs:/etc/windlass-extra-ca", "windlass-extra-ca at /etc/windlass-extra-ca"},
	} {
		pod := podOf(t, all, name)
		container := pod.Spec.Containers[len(pod.Spec.Containers)-1]
		var got []string
		for _, e := range container.Env {
			if e.ValueFrom == nil {
				got = append(got, e.Name+"="+e.Value)
			}
		}
		for i, mount := range container.VolumeMounts {
			got = append(got, pod.Spec.Volumes[i].Name+" at "+mount.MountPath)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
		if cmp.Equal(pod, podOf(t, changed, name)) {
			t.Errorf("%s keeps its Pods when the certificates change", name)
		}
	}
	if diff := cmp.Diff([]string{"windlass-system/windlass-extra-ca", "fleet/windlass-extra-ca"}, names(all, "ConfigMap")) +
		cmp.Diff(map[string]string{"ca.crt": certificate}, firstOf[corev1.ConfigMap](t, all, "ConfigMap").Data); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestInvalidPlatformValuesAreRejected(t *testing.T) {
	for values, want := range map[string]string{
		"extraCACertificates: ca.crt": "extraCACertificates is not in PEM format",
		"extraCACertificates: " + strconv.Quote(strings.ReplaceAll(certificate, "\n", " ")):   "extraCACertificates is not in PEM format",
		"extraCACertificates: " + strconv.Quote(certificate+certificate[:40]):                 "extraCACertificates is not in PEM format",
		"extraCACertificates: " + strconv.Quote(certificate+"-----BEGIN EC PRIVATE KEY-----"): "has a private key",
		"{networkPolicy: false, networkPolicyEgress: [{ports: [{port: 443}]}]}":               "set networkPolicy to true",
		"networkPolicyEgress: [{ipBlock: {cidr: 10.0.0.0/8}}]":                                "ipBlock",
		"networkPolicyEgress: [{to: []}]":                                                     "networkPolicyEgress/0/to",
	} {
		if _, err := render(t, must(common.ReadValues([]byte(values)))); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: %v, want %q", values, err, want)
		}
	}
}

func TestReplicasPreferDifferentNodes(t *testing.T) {
	agent := setup.Registration{Spec: fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade, Engine: fleetv1.EngineAgent}, EngineImage: image}
	for name, all := range map[string][]*unstructured.Unstructured{
		"windlass-hub": renderRelease(t, "affinity: {nodeAffinity: {}}"), "windlass-engine": must(agent.MemberObjects()),
	} {
		want := []corev1.TopologySpreadConstraint{{
			MaxSkew: 1, TopologyKey: corev1.LabelHostname, WhenUnsatisfiable: corev1.ScheduleAnyway, MatchLabelKeys: []string{"pod-template-hash"},
			LabelSelector: &metav1.LabelSelector{MatchLabels: map[string]string{"app.kubernetes.io/name": name}},
		}}
		if diff := cmp.Diff(want, podOf(t, all, name).Spec.TopologySpreadConstraints); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestNarrowedEgressKeepsOnlyDNS(t *testing.T) {
	const (
		values = "extraEnv: [{name: HTTPS_PROXY, value: 'http://proxy:3128'}]\nnetworkPolicyEgress:\n"
		own    = "- {to: [{ipBlock: {cidr: 10.0.0.0/8}}], ports: [{port: 6443}]}\n"
		dns    = "- ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]\n"
	)
	for api, rules := range map[string]string{
		"v1": own + dns,
		"security.openshift.io/v1": own + dns + "- to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: openshift-dns}}}]\n" +
			"  ports: [{protocol: UDP, port: 5353}, {protocol: TCP, port: 5353}]",
	} {
		var want []networkingv1.NetworkPolicyEgressRule
		if err := yaml.UnmarshalStrict([]byte(rules), &want); err != nil {
			t.Fatal(err)
		}
		got := firstOf[networkingv1.NetworkPolicy](t, renderRelease(t, values+own, api), "NetworkPolicy").Spec.Egress
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", api, diff)
		}
	}
}

func TestNoIDIsFixedOnOpenShift(t *testing.T) {
	for name, tc := range map[string]struct {
		values, api string
		want        []string
	}{
		"detected":  {api: "security.openshift.io/v1"},
		"declared":  {values: "openShift: true"},
		"elsewhere": {want: []string{"runAsUser: 65532"}}, // of the sidecar, whose image may have no numeric user
	} {
		all := renderRelease(t, withSidecar+tc.values, tc.api)
		var got []string
		for line := range strings.Lines(string(must(yaml.Marshal([]corev1.PodTemplateSpec{podOf(t, all, "windlass-hub"), podOf(t, all, "windlass-dashboard")})))) {
			field, _, _ := strings.Cut(strings.TrimSpace(line), ":")
			if slices.Contains([]string{"runAsUser", "runAsGroup", "fsGroup", "seLinuxOptions"}, field) {
				got = append(got, strings.TrimSpace(line))
			}
		}
		if diff := cmp.Diff(tc.want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestOnlyTheDashboardOfThisReleaseIsProbed(t *testing.T) {
	for setting, want := range map[string]bool{
		"hosts: []": true, "image: mirror.example.com/d" + dashboardDigest: true, "image: 'mirror.example.com/d:v1.2.3'": true,
		"image: mirror.example.com/d@sha256:eeee": false, "image: 'mirror.example.com/d:v1.2.2'": false,
	} {
		c := podOf(t, renderRelease(t, "dashboard: {namespaces: [fleet], "+setting+"}"), "windlass-dashboard").Spec.Containers[0]
		probed := func(p *corev1.Probe) bool {
			return p != nil && cmp.Equal(p.HTTPGet, &corev1.HTTPGetAction{Path: "/healthz", Port: intstr.FromInt32(8766)})
		}
		got := []bool{slices.Contains(c.Args, "--health-probe-bind-address=:8766"), probed(c.LivenessProbe), probed(c.ReadinessProbe)}
		if diff := cmp.Diff([]bool{want, want, want}, got); diff != "" {
			t.Errorf("%s: flag, liveness and readiness (-want +got):\n%s", setting, diff)
		}
	}
}

func TestTheDashboardTakesAPriorityClass(t *testing.T) {
	for values, want := range map[string]string{
		"{priorityClassName: high, dashboard: {namespaces: [fleet]}}":                         "high",
		"{priorityClassName: high, dashboard: {namespaces: [fleet], priorityClassName: low}}": "low",
		"{priorityClassName: system-cluster-critical, dashboard: {namespaces: [fleet]}}":      "",
	} {
		if got := podOf(t, renderRelease(t, values), "windlass-dashboard").Spec.PriorityClassName; got != want {
			t.Errorf("%s: %q, want %q", values, got, want)
		}
	}
}

// helm upgrade --reuse-values replaces the defaults of the chart with those of the installed one.
func TestADashboardRendersWithoutTheDefaultsOfLaterValues(t *testing.T) {
	chart, values := must(config.Chart("v1.2.3", image, "d"+dashboardDigest)), must(common.ReadValues([]byte(withSidecar)))
	want := string(must(config.Manifests(chart, values)))
	for _, name := range []string{"extraCACertificates", "openShift", "networkPolicyEgress"} {
		delete(chart.Values, name)
	}
	delete(must(common.Values(chart.Values).Table("dashboard")), "priorityClassName")
	if diff := cmp.Diff(want, string(must(config.Manifests(chart, values)))); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
