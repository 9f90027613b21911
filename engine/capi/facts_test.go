// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/engine/capi"
)

// asReadAndCached returns an object as it is, and after one and two calls of Trim.
func asReadAndCached(t *testing.T, text string) (all []*unstructured.Unstructured) {
	t.Helper()
	u := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(text), u); err != nil {
		t.Fatal(err)
	}
	for range 3 {
		all = append(all, u.DeepCopy())
		if _, err := capi.Trim(u); err != nil {
			t.Fatal(err)
		}
	}
	return all
}

func TestFlagsOfBothAPIVersions(t *testing.T) {
	for _, args := range []string{`{feature-gates: "A=true, kube:B=false", v: a=b}`, `[{name: v, value: a=b}, {name: feature-gates, value: "B=true,A=1,B=False"}]`} {
		for _, u := range asReadAndCached(t, `{kind: KubeadmControlPlane, spec: {kubeadmConfigSpec: {clusterConfiguration: {scheduler: {extraArgs: `+args+`}},
 initConfiguration: {nodeRegistration: {kubeletExtraArgs: {unused: x}}}}}}`) {
			var want []capi.Flag
			for _, name := range []string{"--feature-gates", "--v", "A", "B"} {
				want = append(want, capi.Flag{
					Component: "kube-scheduler", Field: "spec.kubeadmConfigSpec.clusterConfiguration.scheduler.extraArgs", Name: name,
					Value: map[string]string{"A": "true", "B": "false"}[name],
				})
			}
			if diff := cmp.Diff(want, capi.ParseControlPlane(u).Flags); diff != "" {
				t.Errorf("%s (-want +got):\n%s", args, diff)
			}
		}
	}
}

func TestFlagsInOtherForms(t *testing.T) {
	for manifest, want := range map[string][]string{
		`RKE2ControlPlane, spec: {serverConfig: {kubeAPIServer: {extraArgs: [--token=secret, "disable-admission-plugins=A, B"]}}}`: {
			"kube-apiserver --disable-admission-plugins=", "kube-apiserver --token=", "kube-apiserver plugin:A=", "kube-apiserver plugin:B=",
		},
		`KThreesControlPlane, spec: {kthreesConfigSpec: {agentConfig: {kubeletArgs: [feature-gates=A=false]}, serverConfig: {kubeAPIServerArg: [v=2]}}}`: {
			"kubelet --feature-gates=", "kubelet A=false", "kube-apiserver --v=",
		},
		`KubeadmControlPlane, spec: {kubeadmConfigSpec: {clusterConfiguration: {featureGates: {A: true, B: false}}}}`: {
			"kubeadm A=true", "kubeadm B=false",
		},
		`KamajiControlPlane, spec: {admissionControllers: [A], apiServer: {extraArgs: [--profiling, two words]}}`: {
			"kube-apiserver --profiling=", "kube-apiserver plugin:A=",
		},
	} {
		for _, u := range asReadAndCached(t, "{kind: "+manifest+"}") {
			var got []string
			for _, f := range capi.ParseControlPlane(u).Flags {
				got = append(got, f.Component+" "+f.Name+"="+f.Value)
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("%s (-want +got):\n%s", manifest, diff)
			}
		}
	}
}

func TestTheProblemOfAMachine(t *testing.T) {
	const quota = "{type: InfrastructureReady, status: 'False', reason: InstanceProvisionFailed, message: quota}"
	const waits = "{type: BootstrapReady, status: 'False', reason: Waiting, message: soon}"
	failure := capi.Problem{Message: "its condition InfrastructureReady is False: quota", Failure: true}
	for status, want := range map[string]capi.Problem{
		"conditions: [" + waits + ", " + quota + "]": failure,
		"v1beta2: {conditions: [" + quota + "]}":     failure,
		"conditions: [" + waits + "]":                {Message: "its condition BootstrapReady is False: soon"},
		"failureMessage: terminated":                 {Message: "its failureMessage is: terminated", Failure: true},

		"conditions: [{type: APIServerPodHealthy, status: Unknown, reason: InspectionFailed, message: x}]": {},
	} {
		for _, u := range asReadAndCached(t, "{kind: Machine, status: {"+status+"}}") {
			if diff := cmp.Diff(want, capi.ParseMachine(u).Problem); diff != "" {
				t.Errorf("%s (-want +got):\n%s", status, diff)
			}
		}
	}
}

func TestInstalledRelease(t *testing.T) {
	image := func(tag string) string {
		return `{apiVersion: apps/v1, kind: Deployment, metadata: {name: capi-controller-manager}, spec: {template: {spec: {containers:
 [{name: proxy, image: "proxy:v1.2.3"}, {name: manager, image: "example.com:5000/capi` + tag + `"}]}}}}`
	}
	const clusterctl = "{apiVersion: clusterctl.cluster.x-k8s.io/v1alpha3, kind: Provider, version: v1.12.7, metadata: "
	const operator = "{apiVersion: operator.cluster.x-k8s.io/v1alpha2, kind: CoreProvider, metadata: {name: cluster-api}, spec: {version: v1.14.0}"
	for want, texts := range map[string][]string{
		"v1.12.7":         {image(":latest"), clusterctl + "{name: cluster-api}}"},
		"v1.14.2":         {clusterctl + "{name: cluster-api}}", image(":v1.14.2")},
		"v1.13.1":         {operator + ", status: {installedVersion: v1.13.1}}"},
		"v1.9.0":          {operator + "}", image(":v1.9.0@sha256:ab")},
		"v1.9.3+vendor.1": {image(":v1.9.3_vendor.1")},
		"":                {clusterctl + "{name: infrastructure-aws}}", image("@sha256:ab"), image(":latest")},
	} {
		var objects []*unstructured.Unstructured
		for _, text := range texts {
			objects = append(objects, asReadAndCached(t, text)[0])
		}
		if got := capi.InstalledRelease(objects); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAControlPlaneHasTheOldestVersionThatItReports(t *testing.T) {
	for name, tc := range map[string]struct{ status, want string }{
		"only the list":        {`versions: [{version: v1.33.9}]`, "v1.33.9"},
		"during an upgrade":    {`versions: [{version: v1.33.4, replicas: 1}, {version: v1.33.10, replicas: 2}]`, "v1.33.4"},
		"in the wrong order":   {`versions: [{version: v1.33.10}, {version: v1.33.4}]`, "v1.33.4"},
		"two builds":           {`versions: [{version: v1.33.4+rke2r2}, {version: v1.33.4+rke2r1}]`, "v1.33.4+rke2r1"},
		"both fields":          {`version: v1.33.9, versions: [{version: v1.33.4}]`, "v1.33.4"},
		"an empty list":        {`version: v1.33.9, versions: []`, "v1.33.9"},
		"a list of other form": {`version: v1.33.9, versions: [v1.33.9]`, "v1.33.9"},
		"neither field":        {`ready: true`, ""},
	} {
		for _, u := range asReadAndCached(t, "{kind: ExampleControlPlane, status: {"+tc.status+"}}") {
			if diff := cmp.Diff(tc.want, capi.ParseControlPlane(u).StatusVersion); diff != "" {
				t.Errorf("%s (-want +got):\n%s", name, diff)
			}
		}
	}
}
