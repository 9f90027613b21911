// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	chart "helm.sh/helm/v4/pkg/chart/v2"
	release "helm.sh/helm/v4/pkg/release/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"
)

func TestResolveValues(t *testing.T) {
	parse := func(text string) map[string]any {
		values := map[string]any{}
		if err := yaml.Unmarshal([]byte(text), &values); err != nil {
			t.Fatal(err)
		}
		return values
	}
	const released = "image: {repository: r, digest: d}"
	for name, c := range map[string]struct {
		// chart has the default values, old those of the installed release, and args those of the Deployment.
		chart, old, given string
		args              []string
		want, err         string
	}{
		"a release":                 {chart: released, want: "{}"},
		"a source build":            {err: "no embedded hub image"},
		"a repository alone":        {given: "image: {repository: r}", err: "no embedded hub image"},
		"a tag":                     {given: "image: {repository: r, tag: t}", want: "image: {repository: r, tag: t}"},
		"the image is kept":         {old: released, given: "replicas: 3", want: "{replicas: 3, " + released + "}"},
		"a digest replaces the tag": {old: "image: {repository: r, tag: t}", given: "image: {digest: d}", want: released},
		"make run":                  {given: "local: true", want: "local: true"},
		"make deploy after make run": {
			old: "{local: true, hubID: eu}", given: released, want: "{hubID: eu, " + released + "}",
		},
		"make run beside a hub": {old: released, args: []string{}, given: "local: true", err: "already running"},
		"a removed flag in the release": {
			chart: released, old: "args: [--engine-lease-namespace, x, --probe-interval=5s]", want: "args: [--probe-interval=5s]",
		},
		"a removed flag in the Deployment": {
			chart: released, args: []string{"--probe-interval=5s", "--engine-lease-namespace=x"}, want: "args: [--probe-interval=5s]",
		},
		"installed without Helm": {
			chart: released, args: []string{"--hub-id", "eu", "--probe-interval=5s"}, want: "{hubID: eu, args: [--probe-interval=5s]}",
		},
	} {
		t.Run(name, func(t *testing.T) {
			var old *release.Release
			if c.old != "" {
				old = &release.Release{Config: parse(c.old)}
			}
			var running *appsv1.Deployment
			if c.args != nil {
				running = &appsv1.Deployment{}
				running.Spec.Template.Spec.Containers = []corev1.Container{{Args: c.args}}
			}
			got, err := resolveValues(&chart.Chart{Values: parse(c.chart)}, parse(c.given), old, running)
			if (err == nil) != (c.err == "") || err != nil && !strings.Contains(err.Error(), c.err) {
				t.Fatalf("error %v, want %q", err, c.err)
			}
			if diff := cmp.Diff(parse(c.want), got); err == nil && diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
