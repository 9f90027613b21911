// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/windlass-dev/windlass/cmd/windlass/act"
	"github.com/windlass-dev/windlass/cmd/windlass/history"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/status"
)

// reportOptions holds the options of the report command.
type reportOptions struct {
	*options
	history.Request
	cluster, output, hubNamespace string
}

func reportCommand(o *options) *cobra.Command {
	r := &reportOptions{options: o}
	command := &cobra.Command{
		Use:   "report (<rollout> | --since <start> | --period <month> | --cluster <cluster> | --fix <version>)",
		Short: "Report how quickly the fleet was patched, or print the record of a rollout or a cluster",
		Long: "With --since or --period, report shows the share of clusters and patches within an objective, who is behind and why,\n" +
			"failures, rollbacks, and exceptions with their authors. -o html prints one file to mail or to print.\n\n" +
			"With --cluster, it prints each upgrade of that cluster with its times, approvers, checks and exceptions.\n" +
			"Together with a period or a rollout, --cluster selects a cluster of the kubeconfig, as in other commands.\n\n" +
			"With --fix, it prints when each cluster got a version or a later patch, and why the others lack it.\n\n" +
			"With a rollout, it prints its audit record: its approvals and actions, when each cluster was upgraded, and\n" +
			"any upgrade outside a maintenance window. That also works after the rollout and its policy were deleted.",
		Example: "  windlass report --since 30d --objective 14d\n  windlass report --period 2026-Q4 --group-by region -o html > report.html\n" +
			"  windlass report --period 2026-12 -o xlsx > report.xlsx\n" +
			"  windlass report --cluster eu-1\n  windlass report --fix v1.35.9,v1.36.5\n  windlass report production-7c2f1 -o csv > clusters.csv",
		Args:              checkReportArgs,
		ValidArgsFunction: o.completeRecords,
		RunE: func(c *cobra.Command, args []string) error {
			if wantsHistory(c, args) {
				return r.printHistory(c)
			}
			if err := r.selectKubeconfigCluster(); err != nil {
				return err
			}
			if len(args) == 0 {
				return r.printPeriod(c)
			}
			return r.printRecord(c, args[0])
		},
	}
	flags := command.Flags()
	flags.StringVar(&r.Since, "since", "", "Start of the period, as a duration such as 30d or a date in UTC")
	flags.StringVar(&r.Until, "until", "", "End of the period, as a time or the start of a date in UTC. Default: now")
	flags.StringVar(&r.Period, "period", "", "A month or a quarter in UTC, such as 2026-12 or 2026-Q4")
	flags.StringVar(&r.cluster, "cluster", "", "Print the history of this cluster. With a period or a rollout: the kubeconfig's cluster to use")
	flags.StringVar(&r.Objective, "objective", history.DefaultObjective, "How long a cluster may lack a patch")
	flags.StringVar(&r.Policy, "policy", "", "Include only the clusters of this policy")
	flags.StringVarP(&r.Selector, "selector", "l", "", "Include only the clusters with these labels")
	flags.StringVar(&r.GroupBy, "group-by", "", "Add the figures for each value of this label")
	flags.StringVarP(&r.output, "output", "o", "text", "Output format: text, json, yaml or csv, "+
		"for a period also html, and for a period or --fix xlsx (a workbook)")
	hubNamespaceFlag(flags, &r.hubNamespace)
	r.addFixFlag(command)
	return command
}

var periodFlags = []string{"since", "until", "period", "objective", "policy", "selector", "group-by"}

// wantsHistory reports whether --cluster names a workload cluster. With a rollout or a period it is the global flag that it hides.
func wantsHistory(c *cobra.Command, args []string) bool {
	has := c.Flags().Changed
	return has("cluster") && len(args) == 0 && !has("since") && !has("period")
}

// selectKubeconfigCluster passes --cluster on to the global flag. It must run before the kubeconfig is loaded.
func (r *reportOptions) selectKubeconfigCluster() error {
	if r.cluster == "" {
		return nil
	}
	*r.flags.ClusterName = r.cluster
	// Connecting to the hub reports a kubeconfig that cannot be read.
	if raw, err := r.flags.ToRawKubeConfigLoader().RawConfig(); err == nil && raw.Clusters[r.cluster] == nil {
		return fmt.Errorf("--cluster %q is not a cluster of the kubeconfig, which it selects together with a period or a rollout; "+
			"for the history of a workload cluster, give only --cluster", r.cluster)
	}
	return nil
}

func checkReportArgs(c *cobra.Command, args []string) error {
	has := c.Flags().Changed
	switch {
	case wantsHistory(c, args):
		if slices.ContainsFunc(periodFlags, has) {
			return errors.New("--cluster prints the whole history of one cluster; omit the flags of a period")
		}
		return nil
	case has("period") && slices.ContainsFunc([]string{"since", "until"}, has):
		return errors.New("--period has its own start and end; omit --since and --until")
	case len(args) == 0 && slices.ContainsFunc([]string{"since", "period"}, has):
		return nil
	}
	if len(args) != 1 {
		return errors.New("specify one rollout; " + term.ForHub("kubectl get", hubFlags(c)) + " rolloutrecords -n " + namespaceHint(c) +
			" lists those that have ended. For a period, use --since 30d")
	}
	for _, name := range periodFlags {
		if c.Flags().Changed(name) {
			return fmt.Errorf("--%s is for a period, but %q names one rollout; for a policy, use --since 30d --policy %[2]s", name, args[0])
		}
	}
	return nil
}

// destination returns the writer for the output, which must be text, json, yaml or one of formats. A workbook is binary: it bypasses
// the escaping of control characters, and therefore never goes to a terminal.
func (r *reportOptions) destination(c *cobra.Command, formats ...string) (io.Writer, error) {
	if r.output != "xlsx" {
		return c.OutOrStdout(), term.CheckOutput(r.output, "text", formats...)
	}
	out, isTerminal := terminal(c.OutOrStdout())
	if isTerminal {
		return nil, errors.New("--output xlsx is a binary file; redirect it, as in -o xlsx > report.xlsx")
	}
	return out, nil
}

func (r *reportOptions) printPeriod(c *cobra.Command) error {
	out, err := r.destination(c, "csv", "xlsx", "html")
	if err != nil {
		return err
	}
	request, err := r.Parse(r.Now())
	if err != nil {
		return fmt.Errorf("--%w", err)
	}
	if d, err := time.ParseDuration(r.Since); err == nil && d < time.Hour && strings.HasSuffix(r.Since, "m") {
		warn(c.ErrOrStderr(), []string{fmt.Sprintf("--since %s means minutes; for as many months, write %dd", r.Since, 30*int(d.Minutes()))})
	}
	hub, namespace, err := r.oneNamespace(c)
	if err != nil {
		return err
	}
	s, err := history.Read(c.Context(), hub, namespace, r.hubNamespace, 0)
	if err != nil {
		return withAdvice(err)
	}
	result, err := history.BuildReport(s, status.Of(s, r.Now()), request)
	if err != nil {
		return fmt.Errorf("--%w", err)
	}
	return result.Print(out, r.output)
}

func (r *reportOptions) printHistory(c *cobra.Command) error {
	if err := term.CheckOutput(r.output, "text"); err != nil {
		return err
	}
	hub, namespace, err := r.oneNamespace(c)
	if err != nil {
		return err
	}
	s, err := history.Read(c.Context(), hub, namespace, r.hubNamespace, hubstate.CheckRuns)
	if err != nil {
		return withAdvice(err)
	}
	warn(c.ErrOrStderr(), s.Warnings())
	path, err := act.Cluster(r.cluster, "namespace "+namespace, history.Paths(s, r.Now()))
	if err != nil {
		return err
	}
	history := history.ClusterHistoryOf(s, path, r.Now())
	return term.Print(c.OutOrStdout(), r.output, history, history.Text)
}

func (r *reportOptions) printRecord(c *cobra.Command, rollout string) error {
	if err := term.CheckOutput(r.output, "text", "csv"); err != nil {
		return err
	}
	hub, namespace, err := r.hub()
	if err != nil {
		return err
	}
	if r.allNamespaces {
		return errors.New("a rollout is in one namespace: use --namespace instead of --all-namespaces")
	}
	record, err := history.LoadRollout(c.Context(), hub, namespace, rollout)
	if err != nil {
		return withAdvice(err)
	}
	if r.output == "csv" {
		return record.CSV(c.OutOrStdout())
	}
	return term.Print(c.OutOrStdout(), r.output, record, record.Text)
}

// completeRecords returns the names of rollouts that have a record, for shell completion.
func (o *options) completeRecords(c *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	hub, namespace, err := o.hub()
	if err != nil {
		return nil, cobra.ShellCompDirectiveError
	}
	names, err := history.Rollouts(c.Context(), hub, namespace, "")
	if err != nil {
		return nil, cobra.ShellCompDirectiveError
	}
	return names, cobra.ShellCompDirectiveNoFileComp
}
