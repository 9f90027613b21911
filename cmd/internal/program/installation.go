// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package program

import (
	"cmp"
	"crypto/sha256"
	_ "embed"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
)

// The code in installation*.go compares the CRDs and admission policies of a cluster with those that this build needs.

// InstallCommand installs the CRDs and admission policies of this build.
const InstallCommand = "windlass init"

// revisionAnnotation holds a number that increases with each release, to distinguish a newer installation from a modified one.
// +windlass:annotation=Windlass;CRD
const revisionAnnotation = "fleet.windlass.dev/revision"

// InstalledObjects are the CRDs and admission policies of a cluster or of the chart.
type InstalledObjects struct {
	CRDs     []apiextensionsv1.CustomResourceDefinition
	Policies []admissionv1.ValidatingAdmissionPolicy
	Bindings []admissionv1.ValidatingAdmissionPolicyBinding
}

// Fingerprint summarizes the content of Objects, so that the hub need not contain the chart.
type Fingerprint struct {
	Revision int `json:"revision"`
	// CRDs are keyed by name.
	CRDs map[string]CRD `json:"crds"`
	// Policies has a hash for each admission policy that is enforced by a binding.
	Policies map[string]string `json:"policies"`
}

// CRD summarizes one CustomResourceDefinition.
type CRD struct {
	Hash string `json:"hash"`
	// Fields are the sorted paths of its fields.
	Fields []string `json:"fields"`
}

//go:embed fingerprint.json
var generated []byte

// OwnFingerprint returns the fingerprint of the chart of this build.
var OwnFingerprint = sync.OnceValue(func() Fingerprint {
	var f Fingerprint
	utilruntime.Must(json.Unmarshal(generated, &f))
	return f
})

// Fingerprint summarizes the objects.
func (o InstalledObjects) Fingerprint() Fingerprint {
	f := Fingerprint{CRDs: map[string]CRD{}, Policies: map[string]string{}}
	for _, crd := range o.CRDs {
		revision, _ := strconv.Atoi(crd.Annotations[revisionAnnotation]) // 0 if it has none
		f.Revision = max(f.Revision, revision)
		f.CRDs[crd.Name] = summarize(crd.DeepCopy())
	}
	for _, p := range o.Policies {
		if slices.ContainsFunc(o.Bindings, func(b admissionv1.ValidatingAdmissionPolicyBinding) bool {
			return b.Spec.PolicyName == p.Name && slices.Contains(b.Spec.ValidationActions, admissionv1.Deny)
		}) {
			f.Policies[p.Name] = hash(withDefaults(p.Spec.DeepCopy()))
		}
	}
	return f
}

func summarize(crd *apiextensionsv1.CustomResourceDefinition) CRD {
	var fields []string
	for i := range crd.Spec.Versions {
		v := &crd.Spec.Versions[i]
		v.SelectableFields = nil // Kubernetes 1.30 drops them
		if v.Schema != nil && v.Schema.OpenAPIV3Schema != nil {
			fields = append(fields, fieldPaths("", v.Schema.OpenAPIV3Schema)...)
		}
	}
	slices.Sort(fields)
	return CRD{Hash: hash(crd.Spec.Versions), Fields: slices.Compact(fields)}
}

func fieldPaths(path string, s *apiextensionsv1.JSONSchemaProps) []string {
	var paths []string
	if s.Items != nil && s.Items.Schema != nil {
		paths = fieldPaths(path+"[]", s.Items.Schema)
	}
	for name, field := range s.Properties {
		at := strings.TrimPrefix(path+"."+name, ".")
		paths = append(append(paths, at), fieldPaths(at, &field)...)
	}
	return paths
}

// withDefaults sets the defaults that the API server adds.
func withDefaults(s *admissionv1.ValidatingAdmissionPolicySpec) *admissionv1.ValidatingAdmissionPolicySpec {
	if m := s.MatchConstraints; m != nil {
		m.MatchPolicy = cmp.Or(m.MatchPolicy, new(admissionv1.Equivalent))
		m.NamespaceSelector = cmp.Or(m.NamespaceSelector, &metav1.LabelSelector{})
		m.ObjectSelector = cmp.Or(m.ObjectSelector, &metav1.LabelSelector{})
		for i := range m.ResourceRules {
			m.ResourceRules[i].Scope = cmp.Or(m.ResourceRules[i].Scope, new(admissionv1.AllScopes))
		}
	}
	return s
}

func hash[T any](value T) string {
	text, _ := json.Marshal(value) // API types always encode
	return fmt.Sprintf("%x", sha256.Sum256(text))
}

// Differences lists the objects of a cluster that do not match a build.
type Differences struct {
	// MissingCRDs do not exist, and MissingFields has the fields that each of the others lacks. The API server would drop these
	// from the hub's writes.
	MissingCRDs   []string
	MissingFields map[string][]string
	// ChangedCRDs have all fields, but other validation rules, defaults, columns or descriptions.
	ChangedCRDs []string
	// MissingPolicies do not exist or are not enforced. ChangedPolicies have different content.
	MissingPolicies, ChangedPolicies []string
}

// Compare returns the objects of an installation that are missing or differ. Different content is accepted if it is of a newer revision.
func (f Fingerprint) Compare(installed Fingerprint) Differences {
	d := Differences{MissingFields: map[string][]string{}}
	newer := installed.Revision > f.Revision
	for _, name := range slices.Sorted(maps.Keys(f.CRDs)) {
		got, exists := installed.CRDs[name]
		missing := slices.DeleteFunc(slices.Clone(f.CRDs[name].Fields), func(field string) bool {
			_, found := slices.BinarySearch(got.Fields, field)
			return found
		})
		switch {
		case !exists:
			d.MissingCRDs = append(d.MissingCRDs, name)
		case len(missing) > 0:
			d.MissingFields[name] = missing
		case got.Hash != f.CRDs[name].Hash && !newer:
			d.ChangedCRDs = append(d.ChangedCRDs, name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(f.Policies)) {
		switch got, exists := installed.Policies[name]; {
		case !exists:
			d.MissingPolicies = append(d.MissingPolicies, name)
		case got != f.Policies[name] && !newer:
			d.ChangedPolicies = append(d.ChangedPolicies, name)
		}
	}
	return d
}

// LosesData reports whether the API server would reject the hub's writes or prune fields from them.
func (d Differences) LosesData() bool { return len(d.MissingCRDs)+len(d.MissingFields) > 0 }

// Err describes the differences and names the command that removes them. It is nil if there are none.
func (d Differences) Err() error {
	var parts []string
	add := func(label string, names []string) {
		if len(names) > 0 {
			parts = append(parts, label+": "+strings.Join(names, ", "))
		}
	}
	add("missing CRDs", d.MissingCRDs)
	add("CRDs that lack fields", slices.Sorted(maps.Keys(d.MissingFields)))
	add("outdated or modified CRDs", d.ChangedCRDs)
	add("missing admission policies", d.MissingPolicies)
	add("outdated or modified admission policies", d.ChangedPolicies)
	if len(parts) == 0 {
		return nil
	}
	return fmt.Errorf("the installation does not match this hub (%s); run %q with the CLI of the hub's version",
		strings.Join(parts, "; "), InstallCommand)
}
