// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/policy/text"
)

// namesShown is the number of names that an error lists.
const namesShown = 5

// UnknownPolicyError reports that a policy does not exist.
type UnknownPolicyError struct {
	// Policy is the requested name. Namespace is empty if all namespaces were searched.
	Policy, Namespace string
	// Known lists the existing policies in any order.
	Known []string
}

// Error names the policy and the namespace, and lists the existing policies.
func (e *UnknownPolicyError) Error() string {
	where, elsewhere := "in any namespace", "choose another hub with --context or --kubeconfig"
	if e.Namespace != "" {
		where = fmt.Sprintf("in namespace %q", e.Namespace)
		elsewhere = "choose another namespace with --namespace, or --all-namespaces"
	}
	problem := fmt.Sprintf("there is no RolloutPolicy %q %s", e.Policy, where)
	names := slices.Compact(slices.Sorted(slices.Values(e.Known)))
	if len(names) == 0 {
		return problem + "; " + elsewhere
	}
	if nearest := text.Nearest(e.Policy, names); nearest != "" {
		return fmt.Sprintf("%s; did you mean %q? Available: %s", problem, nearest, text.Abbreviate(names, namesShown))
	}
	return fmt.Sprintf("%s; available: %s", problem, text.Abbreviate(names, namesShown))
}
