// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// patchesPreset must never grow, since scripts repeat it with newer releases. A further permission needs a new preset.
const patchesPreset = "--access=Upgrade --cluster-api --rollback-patches --guard-versions --workload-access=Read --renew-token"

// presetGrants explains the flags of presets.
var presetGrants = map[string]string{ //nolint:gosec // --renew-token is a flag, not a credential
	"--access=Upgrade":       "read clusters, and upgrade them in place",
	"--cluster-api":          "change versions, which replaces machines",
	"--rollback-patches":     "return a node group to an earlier patch",
	"--guard-versions":       "keep other clients from undoing an upgrade",
	"--workload-access=Read": "read Secrets, and so the clusters' admin kubeconfigs",
	"--renew-token":          "renew its own token",
}

// preset is the flag --preset of register.
type preset struct {
	name string
	// flags lists what the preset has set.
	flags []string
}

// expand sets each flag of the preset that the user has not given.
func (p *preset) expand(c *cobra.Command, args []string) error {
	flags := c.Flags()
	if !flags.Changed("preset") {
		return nil
	}
	if p.name != "patches" {
		return fmt.Errorf("--preset %q is unknown; use patches", p.name)
	}
	for flag := range strings.FieldsSeq(patchesPreset) {
		name, value, _ := strings.Cut(strings.TrimPrefix(flag, "--"), "=")
		if flags.Changed(name) {
			continue
		}
		if err := flags.Set(name, cmp.Or(value, "true")); err != nil {
			return err
		}
		p.flags = append(p.flags, flag)
	}
	if slices.ContainsFunc([]string{"member-context", "member-kubeconfig", "member-out"}, flags.Changed) {
		return nil
	}
	return flags.Set("member-context", args[0])
}

// keepJobs keeps the preset from lowering the workload access of an existing registration.
func (p *preset) keepJobs(given *setup.Settings, mc *fleetv1.ManagementCluster) {
	if slices.Contains(p.flags, "--workload-access=Read") && mc.Spec.WorkloadAccess == fleetv1.WorkloadAccessRunJobs {
		given.WorkloadAccess = ""
	}
}

func (p *preset) describe(out io.Writer) {
	if len(p.flags) > 0 {
		_, _ = fmt.Fprintf(out, "--preset %s lets the hub do this in the registered namespaces:\n", p.name)
	}
	for _, flag := range p.flags {
		_, _ = fmt.Fprintf(out, "  %-24s%s\n", flag, presetGrants[flag])
	}
}
