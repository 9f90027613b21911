// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func inRegion(region, image string) fleetv1.ReleaseValue {
	return fleetv1.ReleaseValue{Name: "image", Value: image, Clusters: &metav1.LabelSelector{MatchLabels: map[string]string{"region": region}}}
}

// variables parses words of the form [POOL:]NAME[.PATH]=VALUE.
func variables(text string) (all []fleetv1.ClusterVariable) {
	for word := range strings.FieldsSeq(text) {
		var v fleetv1.ClusterVariable
		if pool, rest, found := strings.Cut(word, ":"); found {
			v.Pool, word = pool, rest
		}
		word, v.Value, _ = strings.Cut(word, "=")
		v.Name, v.Path, _ = strings.Cut(word, ".")
		all = append(all, v)
	}
	return all
}

func TestAClusterGetsTheFirstValueThatMatchesIt(t *testing.T) {
	general := fleetv1.ReleaseValue{Name: "image", Value: "any"}
	for name, c := range map[string]struct {
		values []fleetv1.ReleaseValue
		want   string
	}{
		"its region":          {[]fleetv1.ReleaseValue{inRegion("us", "b"), inRegion("eu", "a"), general}, "a-1.34 a []"},
		"the general entry":   {[]fleetv1.ReleaseValue{inRegion("us", "b"), general, inRegion("eu", "a")}, "any-1.34 any []"},
		"no entry":            {[]fleetv1.ReleaseValue{inRegion("us", "b")}, "${values.image}-1.34 ${values.image} [image]"},
		"an invalid selector": {[]fleetv1.ReleaseValue{inRegion("e u", "a"), general}, "${values.image}-1.34 ${values.image} [image]"},
		"a template":          {[]fleetv1.ReleaseValue{inRegion("eu", "${pool}")}, "${values.image}-1.34 ${values.image} [image]"},
	} {
		t.Run(name, func(t *testing.T) {
			target := fleetv1.Target{ClusterAPI: &fleetv1.ClusterAPITarget{ClusterClass: "${values.image}-${minor}", Variables: variables("ami=${values.image}")}}
			target = target.ForVersion("v1.34.2").WithValues(c.values)
			before := target.DeepCopy()
			filled, missing := target.ForCluster(map[string]string{"region": "eu"})
			got := fmt.Sprint(filled.ClusterAPI.ClusterClass, " ", filled.ClusterAPI.VariableList()[0].Value, " ", missing)
			if diff := cmp.Diff(c.want, got) + cmp.Diff(*before, target); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestAFingerprintCoversTheValuesTheSelectorsAndTheirOrder(t *testing.T) {
	eu, us := inRegion("eu", "a"), inRegion("us", "b")
	seen := map[string]bool{}
	for _, values := range [][]fleetv1.ReleaseValue{{eu}, {eu, us}, {us, eu}, {inRegion("eu", "b")}, {inRegion("us", "a")}} {
		got := fleetv1.Fingerprints(values)[0]
		if seen[got] || got != fleetv1.Fingerprints(append(values, fleetv1.ReleaseValue{Name: "other", Value: "x"}))[0] {
			t.Errorf("%s of %v is not unique, or depends on another name", got, values)
		}
		seen[got] = true
	}
}

func TestOverridesChangeWithTheirVariableOrAreRefused(t *testing.T) {
	for name, c := range map[string]struct{ current, wanted, changes, refusal string }{
		"a string":               {"ami=a other=a", "ami=b", "ami=b", ""},
		"no change":              {"ami=b gpu:ami=b", "ami=b", "", ""},
		"inside an object":       {"node.image.name=a node.size=a", "node.image.name=b", "node.image.name=b", ""},
		"an equal override":      {"ami=a control-plane:ami=a", "ami=b", "ami=b control-plane:ami=b", ""},
		"a different override":   {"ami=a gpu:ami=g", "ami=b", "", `variable ami of gpu is "g", unlike that of the Cluster`},
		"told apart by the pool": {"ami=a gpu:ami=g", "ami=b-${pool}", "ami=b-default gpu:ami=b-gpu", ""},
		"an entry for the pool":  {"ami=a gpu:ami=g", "ami=b gpu:ami=h arm:ami=c", "ami=b gpu:ami=h", ""},
		"only the override":      {"ami=a gpu:ami=g", "gpu:ami=h", "", `variable ami would keep "a"`},
		"a missing variable":     {"image=a", "ami=b", "", "the Cluster has no variable ami that is an integer or a plain name"},
		"a missing value":        {"ami=a", "ami=${values.image}", "", "not a plain name"},
	} {
		t.Run(name, func(t *testing.T) {
			changes, err := (&fleetv1.ClusterAPITarget{Variables: variables(c.wanted)}).VariableChanges(variables(c.current))
			var got []fleetv1.ClusterVariable
			for _, change := range changes {
				got = append(got, fleetv1.ClusterVariable{VariableRef: change.VariableRef, Value: change.To})
			}
			if diff := cmp.Diff(variables(c.changes), got); diff != "" || (err == nil) != (c.refusal == "") || !strings.Contains(fmt.Sprint(err), c.refusal) {
				t.Errorf("error %v, want %q; changes (-want +got):\n%s", err, c.refusal, diff)
			}
		})
	}
}

func TestNamesForCopiesAndForShells(t *testing.T) {
	type accepted struct{ Image, Plain bool }
	for want, names := range map[accepted][]string{
		{true, true}: {"ami-0a1b", "101", "Ubuntu 24.04 - LTS", "https://example.com:8443/a.img", "a:"},
		{true, false}: {
			"/dc/vm/Templates (Linux)/a", "[store 1] a.vmdk", "http://[fd00::1]:80/a%20b", "~a", "Büro", "Bu\u0308ro", "镜像", "a /b", "a: b",
			strings.Repeat("ü", 253),
		},
		{false, false}: {
			"", " a", "a ", "a  b", "-a", "a -b", "a,b", "a=b", "$(id)", "${version}", "a;b", "a'b", "a\nb", "a\x1bb", "a\u202eb", "a\u2066b",
			"a\u200bb", "a\u00a0b", "a\xffb", strings.Repeat("a", 254), "(hidden 8c9b2854)",
		},
	} {
		for _, name := range names {
			if diff := cmp.Diff(want, accepted{fleetv1.IsImageName(name), fleetv1.IsPlainName(name)}); diff != "" {
				t.Errorf("%q (-want +got):\n%s", name, diff)
			}
		}
	}
}
