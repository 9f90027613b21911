// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package input

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	jsonpatch "github.com/evanphx/json-patch/v5"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

// maxHints limits how often a document is parsed again for the text of a field.
const maxHints = 20

// errorTexts formats the validation errors of the API server. A common mistake gets one message, with the value as written and its fix.
func errorTexts(d Document, values map[string]any, refused field.ErrorList) []string {
	var all []string
	hints := map[string]string{}
	for _, e := range refused[:min(len(refused), maxHints)] {
		if written, found := d.Written(e.Field); found {
			if fix := hint(values, e, written); fix != "" {
				hints[e.Field] = fmt.Sprintf("%s: Invalid value: %s: %s", e.Field, written, fix)
			}
		}
	}
	for _, e := range refused {
		text, hinted := hints[e.Field]
		if !hinted {
			text = FieldErrorText(values, e)
		}
		if !hinted || !slices.Contains(all, text) {
			all = append(all, text)
		}
	}
	return all
}

var (
	bareVersion = regexp.MustCompile(`^\d+\.\d+`)
	days        = regexp.MustCompile(`^(\d{1,4})d(?:(\d{1,4})h)?$`)
	percentage  = regexp.MustCompile(`^\d+ ?%$`)
)

func hint(values map[string]any, e *field.Error, written string) string {
	wrongType := e.Type == field.ErrorTypeTypeInvalid
	switch inDays := days.FindStringSubmatch(written); {
	case strings.HasSuffix(e.Field, ".version") && bareVersion.MatchString(written):
		return "a version starts with v; write v" + written
	case inDays != nil && strings.Contains(e.Detail, "duration"):
		d, _ := strconv.Atoi(inDays[1])
		h, _ := strconv.Atoi(inDays[2])
		return fmt.Sprintf("there is no unit d; write %dh", 24*d+h)
	case wrongType && strings.Contains(e.Detail, "of type integer") && percentage.MatchString(written):
		return "must be a number; write " + strings.TrimRight(written, " %")
	case wrongType && strings.Contains(e.Detail, "of type string"):
		return cmp.Or(refusalInQuotes(values, e.Field, written), fmt.Sprintf("must be a string; write %q, in quotes", written))
	}
	return ""
}

// refusalInQuotes returns why a field would refuse its value as a string too, such as a duration without a unit.
func refusalInQuotes(values map[string]any, path, written string) string {
	original, err := json.Marshal(values)
	if err != nil {
		return ""
	}
	pointer := "/" + strings.NewReplacer(".", "/", "[", "/", "]", "").Replace(path)
	patch, err := jsonpatch.DecodePatch(fmt.Appendf(nil, `[{"op": "replace", "path": %q, "value": %q}]`, pointer, written))
	if err != nil {
		return ""
	}
	edited, err := patch.Apply(original)
	quoted := &unstructured.Unstructured{}
	if err != nil || quoted.UnmarshalJSON(edited) != nil {
		return ""
	}
	refused, _ := Admit(quoted.Object)
	if i := slices.IndexFunc(refused, func(e *field.Error) bool { return e.Field == path }); i >= 0 {
		return refused[i].Detail
	}
	return ""
}
