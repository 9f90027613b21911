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
	if len(in.Variables)+len(in.Missing) == 0 && in.PostBuild.Strategy != "Always" {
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

// substitution matches an escaped dollar sign, or an expression without a nested one and without a default, and the name of its variable.
var substitution = regexp.MustCompile(`\$\$|\$\{#?(\w+)(?:(?::[^-=${}]|[^-=:${}\w])[^${}]*)?\}`)

// unknownPrefix starts the name of a variable that stays as it is. The library has no escape that works inside a default.
const unknownPrefix = "WINDLASS_UNKNOWN_"

// substitute replaces each ${...} in text, with the library that Flux uses. If an input is missing, it may define any other variable.
// Such a variable gets its default, as in ${NAMESPACE:=shop}, or else its name stands for its value: ${REGION:0:2} stays ${REGION}.
func (in inputs) substitute(text string) (string, error) {
	text = substitution.ReplaceAllStringFunc(text, func(expression string) string {
		name := substitution.FindStringSubmatch(expression)[1]
		if _, defined := in.Variables[name]; name != "" && !defined && len(in.Missing) > 0 {
			return "${" + unknownPrefix + name + "}"
		}
		return expression
	})
	text, err := envsubst.Eval(text, func(name string) (string, bool) {
		if original, isUnknown := strings.CutPrefix(name, unknownPrefix); isUnknown {
			return "${" + original + "}", true
		}
		return strings.ReplaceAll(in.Variables[name], "\n", ""), true
	})
	if err != nil {
		return "", fmt.Errorf("substituting variables: %w", err)
	}
	return text, nil
}
