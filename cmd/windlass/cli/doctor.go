// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"github.com/spf13/cobra"

	"github.com/windlass-dev/windlass/cmd/internal/program"
	"github.com/windlass-dev/windlass/cmd/windlass/diagnose"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
)

func doctorCommand(o *options) *cobra.Command {
	output := ""
	command := &cobra.Command{
		Use: "doctor", Short: "Check the hub and its management clusters, and suggest fixes",
		Long: "doctor checks that the hub is installed correctly and running, whether it can use its\n" +
			"management clusters, and which clusters no policy can upgrade. It changes nothing, and lists the objects that you may not\n" +
			"read. It fetches each ClusterRepository with its Secret, and checks the paths and markers of its clusters.\n" +
			"The exit code is 2 if action is required.",
		Example: "  windlass doctor\n  windlass doctor --all-namespaces -o json",
		Args:    flagsOnly,
		RunE: func(c *cobra.Command, _ []string) error {
			d, err := o.diagnosis(c)
			if err != nil {
				return err
			}
			if err := term.Print(c.OutOrStdout(), output, d, d.Text); err != nil || len(d.ToDo) == 0 {
				return err
			}
			return &findingError{d.Summary()}
		},
	}
	outputFlag(command, &output, "text")
	return command
}

func (o *options) diagnosis(c *cobra.Command) (diagnose.Diagnosis, error) {
	hub, namespace, err := o.hub()
	if err != nil {
		return diagnose.Diagnosis{}, err
	}
	seen, err := diagnose.Collect(c.Context(), hub, namespace)
	if err != nil {
		return diagnose.Diagnosis{}, withAdvice(err)
	}
	progress := progressOn(c.ErrOrStderr())
	progress("Fetching repositories")
	now := o.Now() // A slow fetch must not look like clock skew.
	seen.FetchRepositories(c.Context(), hub, o.openBranch)
	progress("")
	own := diagnose.CLIBuild{Version: program.Version, HubFlags: hubFlags(c)}
	if own.CRDs, err = input.CRDs(); err != nil {
		return diagnose.Diagnosis{}, err
	}
	return diagnose.Diagnose(seen, own, now), nil
}
