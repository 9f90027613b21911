// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package input

import (
	"fmt"
	"io/fs"
	"regexp"
	"strings"
	"sync"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/config"
)

// kind is the schema of one of the hub's kinds, in one version.
type kind struct {
	schema    *schema.Structural
	validator validation.SchemaValidator
	// rules are compiled on first use, since that takes a while.
	rules func() *cel.Validator
}

// CRDs returns the CRDs embedded in this binary, which match those of a hub of the same version.
var CRDs = sync.OnceValues(func() ([]apiextensionsv1.CustomResourceDefinition, error) {
	files, err := fs.Glob(config.Files, "chart/templates/crds/*.yaml")
	if err != nil {
		return nil, err
	}
	all := make([]apiextensionsv1.CustomResourceDefinition, len(files))
	for i, name := range files {
		text, err := config.Files.ReadFile(name)
		if err != nil {
			return nil, err
		}
		if err := yaml.UnmarshalStrict(text, &all[i]); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
	}
	return all, nil
})

// known contains the hub's kinds by apiVersion and kind.
var known = sync.OnceValues(func() (map[string]func() (*kind, error), error) {
	crds, err := CRDs()
	if err != nil {
		return nil, err
	}
	all := map[string]func() (*kind, error){}
	for _, crd := range crds {
		for _, v := range crd.Spec.Versions {
			all[crd.Spec.Group+"/"+v.Name+" "+crd.Spec.Names.Kind] = sync.OnceValues(func() (*kind, error) {
				return newKind(v.Schema.OpenAPIV3Schema)
			})
		}
	}
	return all, nil
})

func kindOf(object map[string]any) (*kind, error) {
	all, err := known()
	if err != nil {
		return nil, err
	}
	name := fmt.Sprintf("%v %v", object["apiVersion"], object["kind"])
	find, is := all[name]
	if !is {
		return nil, fmt.Errorf("%s is not a Windlass kind", name)
	}
	return find()
}

func newKind(properties *apiextensionsv1.JSONSchemaProps) (*kind, error) {
	var internal apiextensions.JSONSchemaProps
	if err := apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(properties, &internal, nil); err != nil {
		return nil, err
	}
	structural, err := schema.NewStructural(&internal)
	if err != nil {
		return nil, err
	}
	validator, _, err := validation.NewSchemaValidator(&internal)
	if err != nil {
		return nil, err
	}
	rules := sync.OnceValue(func() *cel.Validator { return cel.NewValidator(structural, true, ruleBudget) })
	return &kind{schema: structural, validator: validator, rules: rules}, nil
}

var index = regexp.MustCompile(`\[[^]]*\]`)

// describe returns the first sentence of the description of a field, if its schema has one, and whether it has a pattern.
func describe(object map[string]any, path string) (description string, pattern bool) {
	k, err := kindOf(object)
	if err != nil {
		return "", false
	}
	at := k.schema
	for step := range strings.SplitSeq(path, ".") {
		next, known := at.Properties[index.ReplaceAllString(step, "")]
		if !known {
			return "", false
		}
		at = &next
		if at.Items != nil && strings.HasSuffix(step, "]") {
			at = at.Items
		}
	}
	sentence, _, _ := strings.Cut(strings.Join(strings.Fields(at.Description), " "), ". ")
	return strings.TrimSuffix(sentence, "."), at.ValueValidation != nil && at.ValueValidation.Pattern != ""
}
