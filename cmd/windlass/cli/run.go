// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package cli defines the commands and flags of windlass.
package cli

import (
	"cmp"
	"context"
	"errors"
	"io"
	"path/filepath"
	"strings"
	"time"

	"github.com/go-logr/logr"
	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/rand"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/client-go/rest"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/internal/program"
	"github.com/windlass-dev/windlass/cmd/windlass/act"
	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/fleet/remote/git"
)

// Exit codes.
const (
	exitOK = 0
	// exitError means that the command failed.
	exitError = 1
	// exitFinding means that the command ran, and doctor, a check, --fail-on, --until-done or --must-succeed found a problem.
	exitFinding = 2
	// exitExempt means that only deferred clusters lack the release of watch --release.
	exitExempt = 3
)

// Run executes one command line and returns the exit code.
func Run(ctx context.Context, args []string, out, errs io.Writer) int {
	now := func() time.Time { return time.Now().UTC() } // Commands print times in its zone.
	return Dependencies{Connect: connect, openBranch: findings.OpenBranch, Now: now, Suffix: func() string { return rand.String(5) }}.Run(ctx, args, out, errs)
}

// Dependencies holds the external dependencies of commands, so that tests can replace them.
type Dependencies struct {
	// Connect returns a client for a hub.
	Connect func(*rest.Config) (client.WithWatch, error)
	Now     func() time.Time
	// openBranch connects to Git servers.
	openBranch func(url, branch string) git.Branch
	// Suffix makes the name of a new object unique.
	Suffix func() string
	// hubClient replaces the hub client from the kubeconfig if it is set.
	hubClient client.WithWatch
	// hubFlags select the hub. A command that the dashboard runs inherits them.
	hubFlags string
	// exact is act.Commands.Exact.
	exact func(args []string)
}

// Run executes one command line with these dependencies and returns the exit code.
func (w Dependencies) Run(ctx context.Context, args []string, out, errs io.Writer) int {
	// Libraries would log errors that are printed below anyway.
	klog.SetLogger(logr.Discard())
	ctrl.SetLogger(logr.Discard())
	command := root(filepath.Base(args[0]), w)
	command.SetArgs(args[1:])
	selectHub := command.PersistentPreRun
	command.PersistentPreRun = func(c *cobra.Command, positional []string) {
		selectHub(c, positional)
		warn(c.ErrOrStderr(), repeatedFlags(c, args[1:]))
	}
	out, errs = term.Escaped{Writer: out}, term.Escaped{Writer: errs}
	command.SetOut(out)
	command.SetErr(errs)
	executed, err := command.ExecuteContextC(ctx)
	_, refused := errors.AsType[*act.RefusedError](err)
	message, inline := errors.AsType[term.HubError](err)
	if inline {
		err = errors.New(message(hubFlags(executed)))
	}
	code, text := exitOK, ""
	if err != nil {
		code, text = exitError, "Error: "+err.Error()+"\n"
	}
	if refused || errors.Is(err, act.ErrChanged) { // wrapped like the other results of an action
		text = term.Wrap(term.DefaultWidth, "", "  ", text)
	}
	if errors.As(err, new(*findingError)) || errors.As(err, new(*show.EndedError)) || errors.As(err, new(*forecast.UnsuccessfulError)) {
		code = exitFinding
	}
	if errors.As(err, new(*show.ExemptError)) {
		code = exitExempt
	}
	// If the error stream itself is closed, there is nothing left to do.
	_, _ = io.WriteString(errs, term.Visible(text+flagsNote(executed, code == exitError && !inline, refused)))
	return code
}

// root returns the root command. When it runs as a kubectl plugin, its help uses the name "kubectl windlass".
func root(name string, w Dependencies) *cobra.Command {
	o := &options{Dependencies: w, flags: genericclioptions.NewConfigFlags(true)}
	command := &cobra.Command{
		Use:   "windlass",
		Short: "Plan, monitor and control upgrades of a Cluster API fleet",
		Long: "windlass plans, monitors and controls Kubernetes upgrades across a fleet of Cluster API clusters.\n" +
			"It connects to the Windlass hub in the current kubeconfig context.\n" +
			"Rollout control commands require --reason, and --dry-run=server previews them.",
		Version:      program.DescribeVersion(),
		SilenceUsage: true, SilenceErrors: true,
		PersistentPreRun: func(c *cobra.Command, _ []string) { o.hubFlags = cmp.Or(w.hubFlags, hubFlags(c)) },
	}
	if plugin, is := strings.CutPrefix(name, "kubectl-"); is {
		command.Annotations = map[string]string{cobra.CommandDisplayNameAnnotation: "kubectl " + plugin}
	}
	flags := command.PersistentFlags()
	o.flags.AddFlags(flags)
	flags.BoolVarP(&o.allNamespaces, "all-namespaces", "A", false, "Read every namespace of the hub")
	command.SetFlagErrorFunc(explainFlag)
	addGroup(command, "plan", "Planning Commands:", inventoryCommand(o), planCommand(o), simulateCommand(o.Now), preflightCommand(o),
		policyCommand(o), (&repositoryOptions{options: o}).command(), versionCatalogCommand(o), calendarCommand(o), checkCommand(o))
	addGroup(command, "inspect", "Monitoring Commands:", statusCommand(o), clustersCommand(o), boardCommand(o), watchCommand(o), explainCommand(o),
		reportCommand(o), versionsCommand(o))
	addGroup(command, "acts", "Rollout Control Commands:",
		append(actionCommands(o), expediteCommand(o), rollbackCommand(o), approveCommand(o), rejectCommand(o), freezeCommand(o), thawCommand(o))...)
	addGroup(command, "setup", "Setup Commands:",
		initCommand(o), migrateCommand(o), doctorCommand(o), registerCommand(o), unregisterCommand(o),
		(&backupOptions{options: o}).backup(), (&backupOptions{options: o}).restore(), uninstallCommand(o), cleanupCommand(o))
	addGroup(command, "other", "Other Commands:", versionCommand(), optionsCommand())
	command.AddCommand(foreignVerbs()...)
	command.SetHelpCommandGroupID("other")
	command.SetCompletionCommandGroupID("other")
	command.SetUsageTemplate(withCommonFlags(command))
	command.InitDefaultHelpCmd()
	if help, _, err := command.Find([]string{"help"}); err == nil {
		help.Args = helpTopicArgs
	}
	return command
}

func addGroup(parent *cobra.Command, id, title string, commands ...*cobra.Command) {
	parent.AddGroup(&cobra.Group{ID: id, Title: title})
	for _, c := range commands {
		c.GroupID = id
		parent.AddCommand(c)
	}
}
