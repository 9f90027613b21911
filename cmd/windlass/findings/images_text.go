// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// ImageValues formats each value of a release, such as "image=ami-0a1b (region=eu)".
func ImageValues(values []fleetv1.ReleaseValue) (all []string) {
	for _, v := range values {
		text := v.Name + "=" + v.Value
		if s := v.Clusters; s != nil && len(s.MatchLabels)+len(s.MatchExpressions) > 0 {
			text += " (" + metav1.FormatLabelSelector(s) + ")"
		}
		all = append(all, text)
	}
	return all
}

// ImageLabel returns a short text that distinguishes Rollouts of one version. It is empty for a target without values, variables and images. If it
// omits some of them, it ends in a hash of all.
func ImageLabel(t fleetv1.Target) string {
	var names []string
	for _, v := range t.Values {
		names = append(names, v.Value)
	}
	for _, value := range wantedValues(t.ClusterAPI) {
		if !strings.Contains(value, "${values.") {
			names = append(names, value)
		}
	}
	if unique := distinct(names); len(unique) > 2 {
		sum := sha256.Sum256(fmt.Append(nil, names, ImageValues(t.Values)))
		return fmt.Sprintf("%s and %d more (%x)", unique[0], len(unique)-1, sum[:3])
	}
	return join(names)
}

// Why explains a Status that is Old.
func (s ImageStatus) Why() string {
	if s.Image == s.Newest {
		return "not on all machines yet"
	}
	return "behind " + s.Newest
}

// ImageChanges formats changes of variables or image fields, such as "amiID from ami-1 to ami-2".
func ImageChanges(changes []fleetv1.VariableChange) string {
	all := make([]string, 0, len(changes))
	for _, c := range changes {
		all = append(all, fmt.Sprintf("%s from %s to %s", c.Label(), cmp.Or(c.From, "unknown"), c.To))
	}
	return term.Line(strings.Join(all, ", "))
}

func join(names []string) string { return term.Line(strings.Join(distinct(names), ", ")) }

func distinct(names []string) (unique []string) {
	for _, name := range names {
		if name != "" && !slices.Contains(unique, name) {
			unique = append(unique, name)
		}
	}
	return unique
}
