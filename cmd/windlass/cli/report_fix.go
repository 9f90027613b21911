// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/windlass-dev/windlass/cmd/windlass/history"
	"github.com/windlass-dev/windlass/fleet/view/status"
)

// addFixFlag adds --fix to the report command, with its own validation and output.
func (r *reportOptions) addFixFlag(command *cobra.Command) {
	versions := command.Flags().StringSlice("fix", nil, "Print when each cluster got this version or a later patch; one for each minor version")
	checkOthers, printOthers := command.Args, command.RunE
	command.Args = func(c *cobra.Command, args []string) error {
		if !c.Flags().Changed("fix") {
			return checkOthers(c, args)
		}
		if len(args) > 0 || slices.ContainsFunc([]string{"since", "until", "period", "objective", "group-by", "cluster"}, c.Flags().Changed) {
			return errors.New("--fix covers all rollouts and times; limit it only with --policy or --selector")
		}
		return nil
	}
	command.RunE = func(c *cobra.Command, args []string) error {
		if !c.Flags().Changed("fix") {
			return printOthers(c, args)
		}
		return r.printFix(c, *versions)
	}
}

func (r *reportOptions) printFix(c *cobra.Command, versions []string) error {
	out, err := r.destination(c, "csv", "xlsx")
	if err != nil {
		return err
	}
	fix, err := history.ParseFix(versions)
	if err != nil {
		return fmt.Errorf("--%w", err)
	}
	hub, namespace, err := r.oneNamespace(c)
	if err != nil {
		return err
	}
	s, err := history.Read(c.Context(), hub, namespace, r.hubNamespace, 0)
	if err != nil {
		return withAdvice(err)
	}
	warn(c.ErrOrStderr(), s.Warnings())
	result, err := history.BuildFix(s, status.Of(s, r.Now()), fix, r.Request, r.Now())
	if err != nil {
		return fmt.Errorf("--%w", err)
	}
	return result.Print(out, r.output)
}
