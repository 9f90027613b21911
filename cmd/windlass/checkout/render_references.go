// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"encoding/base64"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// inputs is a source with the content of the ConfigMaps and Secrets that it names. With the files, it determines a build.
type inputs struct {
	Source
	Variables map[string]string
	// Documents are the YAML values of Helm.From, and Targeted are those with a target path.
	Documents []string
	Targeted  []Parameter
	Missing   []string
	// Repository has the settings of its GitRepository, if that is known.
	Repository gitRepositorySettings
}

func (s Source) references() []Reference {
	switch {
	case s.PostBuild != nil:
		return s.PostBuild.From
	case s.Helm != nil:
		return s.Helm.From
	}
	return nil
}

func (r *rendering) hasInputs(s Source) bool {
	return !slices.ContainsFunc(s.references(), func(ref Reference) bool { return r.objects[ref.id()] == nil })
}

func (r *rendering) inputsOf(s Source, repository gitRepositorySettings) inputs {
	in := inputs{Source: s, Variables: map[string]string{}, Repository: repository}
	for _, ref := range s.references() {
		data, readable := dataOf(r.objects[ref.id()])
		value := data[cmp.Or(ref.ValuesKey, "values.yaml")]
		switch {
		case !readable:
			// Also an optional one can exist in the management cluster.
			in.Missing = append(in.Missing, ref.id().String())
		case s.PostBuild != nil:
			maps.Copy(in.Variables, data)
		case ref.TargetPath != "":
			in.Targeted = append(in.Targeted, Parameter{Name: ref.TargetPath, Value: value, isLiteral: ref.Literal})
		default:
			in.Documents = append(in.Documents, value)
		}
	}
	if s.PostBuild != nil {
		maps.Copy(in.Variables, s.PostBuild.Substitute)
	}
	return in
}

// dataOf returns the entries of a ConfigMap or a Secret, unless it is nil or encrypted.
func dataOf(o *unstructured.Unstructured) (data map[string]string, readable bool) {
	if o == nil || o.Object["sops"] != nil {
		return nil, false
	}
	data, _, err := unstructured.NestedStringMap(o.Object, "data")
	if o.GetKind() != "Secret" {
		return data, err == nil
	}
	decoded := map[string]string{}
	for key, value := range data {
		plain, err := base64.StdEncoding.DecodeString(value)
		if err != nil {
			return nil, false
		}
		decoded[key] = string(plain)
	}
	plain, _, _ := unstructured.NestedStringMap(o.Object, "stringData")
	maps.Copy(decoded, plain)
	return decoded, true
}

// otherFiles returns an error if a build that has read some files, or has failed, may need other files than the checkout has.
func (in inputs) otherFiles(read map[string][]byte, hasFailed bool) *RenderError {
	for _, include := range in.Repository.Include {
		dir := clean(cmp.Or(include.ToPath, include.Repository.Name))
		isRead := slices.ContainsFunc(slices.Collect(maps.Keys(read)), func(file string) bool { return within(file, dir) })
		if hasFailed || isRead || within(dir, in.Path) {
			return unsupported("its GitRepository includes another repository at %s", dir)
		}
	}
	sparse := in.Repository.SparseCheckout
	if len(sparse) > 0 && !slices.ContainsFunc(sparse, func(dir string) bool { return within(in.Path, clean(dir)) }) {
		return unsupported("spec.sparseCheckout of its GitRepository has only a part of %s", in.Path)
	}
	return nil
}
