// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/fluxcd/pkg/envsubst"
	"sigs.k8s.io/yaml"
)

// substituteAll replaces Flux's variables. Like Flux, it does so in the YAML of each object, so that a value can become a number.
func substituteAll(objects []Object, in inputs) ([]Object, error) {
	if len(in.Variables)+len(in.Missing) == 0 {
		return objects, nil
	}
	for i, object := range objects {
		if object.disables("kustomize.toolkit.fluxcd.io/substitute") {
			continue
		}
		data, err := yaml.Marshal(object.Object)
		if err != nil {
			return nil, err
		}
		if !strings.Contains(string(data), "$") {
			continue
		}
		text, err := in.substitute(string(data))
		if err != nil {
			return nil, err
		}
		substituted, err := parse(object.File, []byte(text)).result(object.File, true)
		if err != nil || len(substituted) != 1 {
			return nil, fmt.Errorf("%s is not valid YAML after the substitution of variables", object.ID())
		}
		objects[i] = substituted[0]
	}
	return objects, nil
}

// substitution matches an escaped dollar sign, or an expression without a nested one and the name of its variable.
var substitution = regexp.MustCompile(`\$\$|\$\{#?(\w+)[^${}]*\}`)

// substitute replaces each ${...} in text, with the library that Flux uses. If an input is missing, it may define any other
// variable, whose name then stands for its value: ${REGION:0:2} becomes ${REGION}.
func (in inputs) substitute(text string) (string, error) {
	isUnknown := func(name string) bool {
		_, defined := in.Variables[name]
		return !defined && len(in.Missing) > 0
	}
	text = substitution.ReplaceAllStringFunc(text, func(expression string) string {
		if name := substitution.FindStringSubmatch(expression)[1]; name != "" && isUnknown(name) {
			return "${" + name + "}"
		}
		return expression
	})
	text, err := envsubst.Eval(text, func(name string) (string, bool) {
		if isUnknown(name) {
			return "${" + name + "}", true
		}
		return strings.ReplaceAll(in.Variables[name], "\n", ""), true
	})
	if err != nil {
		return "", fmt.Errorf("substituting variables: %w", err)
	}
	return text, nil
}
