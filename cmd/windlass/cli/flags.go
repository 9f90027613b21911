// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/policy/text"
)

// explainFlag adds a suggested correction to a flag parsing error.
func explainFlag(c *cobra.Command, err error) error {
	var unknown *pflag.NotExistError
	var invalid *pflag.InvalidValueError
	switch {
	case errors.As(err, &invalid) && invalid.GetFlag().Value.Type() == "bool":
		return fmt.Errorf("--%s %q is neither true nor false; write --%[1]s or --%[1]s=false", invalid.GetFlag().Name, invalid.GetValue())
	case errors.As(err, &unknown):
		var names []string
		c.Flags().VisitAll(func(f *pflag.Flag) { names = append(names, f.Name) })
		meant := ""
		if nearest := text.Nearest(unknown.GetSpecifiedName(), names); nearest != "" {
			meant = "did you mean --" + nearest + "? "
		}
		return fmt.Errorf("%w; %s%s --help lists all flags", err, meant, c.CommandPath())
	}
	return fmt.Errorf("%w; see %s --help", err, c.CommandPath())
}

// onePolicy accepts no name or one.
func onePolicy(_ *cobra.Command, args []string) error {
	if len(args) > 1 {
		return fmt.Errorf("%d policies were specified (%s); specify at most one", len(args), strings.Join(args, ", "))
	}
	return nil
}

// oneRollout accepts the name of a rollout or policy.
func oneRollout(c *cobra.Command, args []string) error {
	switch len(args) {
	case 0:
		return rolloutAndMoreArgs(c, args)
	case 1:
		return nil
	}
	return fmt.Errorf("%s applies to a whole rollout, but %d names were specified; specify one rollout or policy", c.Name(), len(args))
}

// oneCluster accepts the name of a cluster.
func oneCluster(c *cobra.Command, args []string) error {
	if len(args) != 1 {
		return fmt.Errorf("specify one cluster: %s", usage(c))
	}
	return nil
}

// rolloutAndMoreArgs accepts the name of a rollout or policy, and then others.
func rolloutAndMoreArgs(c *cobra.Command, args []string) error {
	if len(args) == 0 {
		return fmt.Errorf("specify a rollout or policy: %s; %s status -n %s lists them", usage(c), programName(c), namespaceHint(c))
	}
	return nil
}

// flagsOnly accepts no arguments.
func flagsOnly(c *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	instead := "use flags only"
	if f := c.Flags().Lookup("filename"); f != nil {
		instead = "use -f " + args[0]
	}
	return fmt.Errorf("%s takes no arguments, but got %q; %s", c.CommandPath(), args[0], instead)
}

// helpTopicArgs accepts the name of a command.
func helpTopicArgs(c *cobra.Command, args []string) error {
	_, _, err := c.Root().Find(args)
	return err
}

// outputFlag adds --output to a command, and validates it before the command runs. plain is the default format.
func outputFlag(command *cobra.Command, output *string, plain string, more ...string) {
	command.Flags().StringVarP(output, "output", "o", plain, "Output format: "+strings.Join(append([]string{plain}, more...), ", ")+", json or yaml")
	command.PreRunE = func(*cobra.Command, []string) error { return term.CheckOutput(*output, plain, more...) }
}
