// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package program_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/windlass-dev/windlass/cmd/internal/program"
	"github.com/windlass-dev/windlass/config"
	"github.com/windlass-dev/windlass/test/golden"
)

func newScheme(t *testing.T) *runtime.Scheme {
	t.Helper()
	scheme := runtime.NewScheme()
	if err := errors.Join(admissionv1.AddToScheme(scheme), apiextensionsv1.AddToScheme(scheme)); err != nil {
		t.Fatal(err)
	}
	return scheme
}

// chart reads the CRDs and admission policies of the chart.
func chart(t *testing.T) program.InstalledObjects {
	t.Helper()
	crds, _ := fs.Glob(config.Files, "chart/templates/crds/*.yaml")
	policies, _ := fs.Glob(config.Files, "chart/templates/admission/*.yaml")
	decoder := serializer.NewCodecFactory(newScheme(t)).UniversalDeserializer()
	var all program.InstalledObjects
	for _, file := range slices.Concat(crds, policies) {
		text, err := config.Files.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for documents := yaml.NewYAMLToJSONDecoder(bytes.NewReader(text)); ; {
			var document runtime.RawExtension
			if err := documents.Decode(&document); errors.Is(err, io.EOF) {
				break
			} else if err != nil {
				t.Fatal(err)
			}
			switch o, _ := runtime.Decode(decoder, document.Raw); o := o.(type) {
			case *apiextensionsv1.CustomResourceDefinition:
				all.CRDs = append(all.CRDs, *o)
			case *admissionv1.ValidatingAdmissionPolicy:
				all.Policies = append(all.Policies, *o)
			case *admissionv1.ValidatingAdmissionPolicyBinding:
				all.Bindings = append(all.Bindings, *o)
			}
		}
	}
	return all
}

// make generate runs this test with -update.
func TestFingerprintIsCurrent(t *testing.T) {
	text, err := json.MarshalIndent(chart(t).Fingerprint(), "", " ")
	if err != nil {
		t.Fatal(err)
	}
	golden.Equal(t, "fingerprint.json", string(text)+"\n")
}

const approvals, acts = "approvals.fleet.windlass.dev", "windlass-acts"

// The first CRD is that of approvals, and the first policy is windlass-acts.
func dropField(o *program.InstalledObjects) {
	delete(o.CRDs[0].Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"].Properties, "wave")
}

func dropCRD(o *program.InstalledObjects) { o.CRDs = o.CRDs[1:] }

func onlyWarn(o *program.InstalledObjects) {
	o.Bindings[0].Spec.ValidationActions = []admissionv1.ValidationAction{admissionv1.Warn}
}

func dropRule(o *program.InstalledObjects) {
	o.CRDs[0].Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"].Properties["by"].XValidations[0].Rule = "true"
}

func addVariable(o *program.InstalledObjects) {
	o.Policies[0].Spec.Variables = append(o.Policies[0].Spec.Variables, admissionv1.Variable{Name: "mine", Expression: "true"})
}

func newerRevision(o *program.InstalledObjects) {
	o.CRDs[0].Annotations["fleet.windlass.dev/revision"] = "1000"
}

func TestCompareFindsMissingAndChangedObjects(t *testing.T) {
	type changes = []func(*program.InstalledObjects)
	for name, tc := range map[string]struct {
		changes changes
		want    program.Differences
	}{
		"the same": {},
		"a missing CRD": {
			changes{dropCRD}, program.Differences{MissingCRDs: []string{approvals}},
		},
		"a missing field":  {changes{dropField}, program.Differences{MissingFields: map[string][]string{approvals: {"spec.wave"}}}},
		"another rule":     {changes{dropRule}, program.Differences{ChangedCRDs: []string{approvals}}},
		"another variable": {changes{addVariable}, program.Differences{ChangedPolicies: []string{acts}}},
		"a binding that only warns": {
			changes{onlyWarn}, program.Differences{MissingPolicies: []string{acts}},
		},
		"other content of a newer release": {changes{newerRevision, dropRule, addVariable}, program.Differences{}},
		"a missing field despite a newer revision": {
			changes{newerRevision, dropField}, program.Differences{MissingFields: map[string][]string{approvals: {"spec.wave"}}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			installed := chart(t)
			for _, change := range tc.changes {
				change(&installed)
			}
			if diff := cmp.Diff(tc.want, program.OwnFingerprint().Compare(installed.Fingerprint()), cmpopts.EquateEmpty()); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
