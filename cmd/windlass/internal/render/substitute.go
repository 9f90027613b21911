// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package render

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"strconv"
	"strings"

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

// substitute replaces each ${...} in text. $$ is a literal $, and $name stays as it is.
func (in inputs) substitute(text string) (string, error) {
	var out strings.Builder
	for {
		before, rest, found := strings.Cut(text, "$")
		out.WriteString(before)
		if !found {
			return out.String(), nil
		}
		end := closingBrace(rest)
		if end < 0 {
			out.WriteByte('$')
			text = strings.TrimPrefix(rest, "$")
			continue
		}
		value, err := in.expand(rest[1:end])
		if err != nil {
			return "", err
		}
		out.WriteString(value)
		text = rest[end+1:]
	}
}

// closingBrace returns the index of the brace that closes the one with which text starts, or -1.
func closingBrace(text string) int {
	if !strings.HasPrefix(text, "{") {
		return -1
	}
	depth := 1
	for i := 1; i < len(text); i++ {
		switch {
		case text[i] == '{' && text[i-1] == '$':
			depth++
		case text[i] == '}' && depth == 1:
			return i
		case text[i] == '}':
			depth--
		}
	}
	return -1
}

var expression = regexp.MustCompile(`(?s)^(#?)(\w+)(:[-=]|=|:|//|/#|/%|/|##?|%%?|\^\^?|,,?|$)(.*)$`)

func (in inputs) expand(text string) (string, error) {
	parts := expression.FindStringSubmatch(text)
	if parts == nil {
		return "", unsupported("the substitution ${%s} is not supported", text)
	}
	value, defined := in.Variables[parts[2]]
	if !defined && len(in.Missing) > 0 {
		// A missing input may define it, so the name stands for its value.
		return "${" + parts[2] + "}", nil
	}
	value = strings.ReplaceAll(value, "\n", "")
	if parts[1] == "#" {
		return strconv.Itoa(len(value)), nil
	}
	argument, err := in.substitute(parts[4])
	if err != nil {
		return "", err
	}
	return operate(value, parts[3], argument), nil
}

// operate applies one of the shell's operators for parameter expansion.
func operate(value, operator, argument string) string {
	first := min(1, len(value))
	switch operator {
	case ":-", ":=", "=":
		return cmp.Or(value, argument)
	case ":":
		return substring(value, argument)
	case "/", "//", "/#", "/%":
		return replace(value, operator, argument)
	case "#", "##", "%", "%%":
		return trim(value, operator, argument)
	case "^":
		return strings.ToUpper(value[:first]) + value[first:]
	case "^^":
		return strings.ToUpper(value)
	case ",":
		return strings.ToLower(value[:first]) + value[first:]
	case ",,":
		return strings.ToLower(value)
	}
	return value
}

func substring(value, argument string) string {
	position, length, _ := strings.Cut(argument, ":")
	start, err := strconv.Atoi(strings.TrimSpace(position))
	if err != nil {
		return value
	}
	if start < 0 {
		start = max(0, len(value)+start)
	}
	value = value[min(start, len(value)):]
	if count, err := strconv.Atoi(length); err == nil && count >= 0 {
		return value[:min(count, len(value))]
	}
	return value
}

func replace(value, operator, argument string) string {
	old, replacement, _ := strings.Cut(argument, "/")
	switch {
	case operator == "/":
		return strings.Replace(value, old, replacement, 1)
	case operator == "//":
		return strings.ReplaceAll(value, old, replacement)
	case operator == "/#" && strings.HasPrefix(value, old):
		return replacement + strings.TrimPrefix(value, old)
	case operator == "/%" && strings.HasSuffix(value, old):
		return strings.TrimSuffix(value, old) + replacement
	}
	return value
}

// trim removes the shortest or, with a doubled operator, the longest prefix (#) or suffix (%) that matches a pattern.
func trim(value, operator, pattern string) string {
	// In the shell's patterns, a slash is an ordinary character.
	hideSlashes := strings.NewReplacer("/", "\x00").Replace
	result := value
	for length := range len(value) + 1 {
		removed, kept := value[:length], value[length:]
		if operator[0] == '%' {
			kept, removed = value[:len(value)-length], value[len(value)-length:]
		}
		if matches, _ := path.Match(hideSlashes(pattern), hideSlashes(removed)); !matches {
			continue
		}
		if len(operator) == 1 {
			return kept
		}
		result = kept
	}
	return result
}
