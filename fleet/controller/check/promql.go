// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

var (
	// token matches the parts of PromQL that matter here: a comment, a string with the operator of a regular expression if it follows one,
	// or a placeholder outside of both.
	token = regexp.MustCompile(`#.*|([=!]~(?:\s|#.*)*)?("(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|` + "`[^`]*`" + `)|\$\{`)
	// placeholder does not match ${1} of label_replace.
	placeholder = regexp.MustCompile(`\$\{[a-zA-Z][^}]*\}`)
)

// substitute replaces the placeholders in the strings of a query. Cluster owners write the values, which therefore never end a string
// and never act as a regular expression.
func substitute(query string, variable func(name string) (string, error)) (result string, failed error) {
	result = token.ReplaceAllStringFunc(query, func(match string) string {
		parts := token.FindStringSubmatch(match)
		operator, literal := parts[1], parts[2]
		if match == "${" {
			failed = cmp.Or(failed, fmt.Errorf("a placeholder must be inside a string, for example %s", `{cluster="${cluster.name}"}`))
		}
		if literal == "" {
			return match
		}
		return operator + placeholder.ReplaceAllStringFunc(literal, func(name string) string {
			value, err := variable(name[len("${") : len(name)-len("}")])
			if operator != "" {
				value = regexp.QuoteMeta(value)
			}
			if literal[0] == '`' && strings.Contains(value, "`") {
				err = fmt.Errorf("the value of %s needs a string in double quotes", name)
			}
			failed = cmp.Or(failed, err)
			return escape(value, literal[0])
		})
	})
	return result, failed
}

func escape(value string, quote byte) string {
	if quote == '`' {
		return value
	}
	quoted := strconv.Quote(value)
	return strings.NewReplacer(`\\`, `\\`, `\"`, `\x22`, `'`, `\x27`).Replace(quoted[1 : len(quoted)-1])
}
