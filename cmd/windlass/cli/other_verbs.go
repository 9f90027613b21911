// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/windlass-dev/windlass/cmd/windlass/act"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// continuations are the verbs that let a rollout continue.
var continuations = []continuation{
	{fleetv1.VerbRetry, "a cluster has failed, and you have fixed the cause"},
	{fleetv1.VerbResume, "the rollout is halted, and you accept the failures"},
	{fleetv1.VerbRestart, "the rollout has ended, and clusters lack its target"},
	{fleetv1.VerbPromote, "a wave soaks, and you have seen enough"},
	{fleetv1.VerbUpgradeNow, "a cluster cannot wait for its wave"},
}

type continuation struct {
	verb fleetv1.Verb
	when string
}

// neighbors returns the end of the help of one of the continuations; empty for another verb.
func neighbors(verb fleetv1.Verb) string {
	others := slices.DeleteFunc(slices.Clone(continuations), func(c continuation) bool { return c.verb == verb })
	if len(others) == len(continuations) {
		return ""
	}
	var b strings.Builder
	for _, c := range others {
		fmt.Fprintf(&b, "\n  %-12s if %s", act.Command(c.verb), c.when)
	}
	return "\n\nSee also:" + b.String()
}

// foreignVerbs answer the verbs of Flux and kubectl with the commands that do the same.
func foreignVerbs() (all []*cobra.Command) {
	type step struct{ purpose, command string }
	stop := []step{{"To stop the upgrades of a policy until you run thaw", `freeze --policy <policy> --reason "…"`}}
	for verb, steps := range map[string][]step{
		"pause": stop, "suspend": stop,
		"get":      {{"To list the policies, rollouts and clusters", "status --all"}},
		"describe": {{"To see why a cluster waits", "explain <cluster>"}, {"To see the waves of a policy", "status <policy>"}},
	} {
		all = append(all, &cobra.Command{
			Use: verb, Hidden: true, FParseErrWhitelist: cobra.FParseErrWhitelist{UnknownFlags: true},
			Short: steps[0].purpose + ", use " + steps[0].command,
			RunE: func(c *cobra.Command, _ []string) error {
				var b strings.Builder
				for _, s := range steps {
					fmt.Fprintf(&b, "\n%s:\n  %s %s -n %s", s.purpose, programName(c), s.command, namespaceHint(c))
				}
				return fmt.Errorf("unknown command %q%s", verb, b.String())
			},
		})
	}
	return all
}
