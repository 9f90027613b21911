// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/internal/program"
	"github.com/windlass-dev/windlass/cmd/windlass/act"
	"github.com/windlass-dev/windlass/cmd/windlass/diagnose"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
)

// checkFlags holds the flags of the commands that run checks.
type checkFlags struct {
	cluster, to, output string
	timeout             time.Duration
	// known are results that needed no request.
	known []*diagnose.CheckRun
	// addOns is diagnose.PreflightReport.AddOns.
	addOns string
	// summarizes groups the text by finding.
	summarizes bool
}

func (t *checkFlags) add(flags *pflag.FlagSet) {
	flags.StringVar(&t.cluster, "cluster", "", "The cluster: its name, or <management cluster>/<namespace>/<name>")
	flags.StringVarP(&t.output, "output", "o", "text", "Output format: text, json or yaml")
	flags.Var(program.NewDurationFlag(&t.timeout, 15*time.Minute), "timeout", "How long to wait for the hub's results")
}

func (t *checkFlags) validate() error {
	if t.to != "" {
		to, err := term.ParseVersion("--to", t.to)
		if err != nil {
			return fmt.Errorf("--to %q must be a Kubernetes version, for example v1.34 or v1.34.2", t.to)
		}
		if !strings.HasPrefix(t.to, "v") { // Checks get ${version} as it was typed.
			to = strings.TrimPrefix(to, "v")
		}
		t.to = to
	}
	return term.CheckOutput(t.output, "text")
}

// selected returns the cluster that --cluster names; without the flag, all.
func (t *checkFlags) selected(clusters []*fleetv1.WorkloadCluster, where string) ([]*fleetv1.WorkloadCluster, error) {
	if len(clusters) == 0 {
		return nil, fmt.Errorf("%s has no cluster to check", where)
	}
	if t.cluster == "" {
		return clusters, nil
	}
	wc, err := act.WorkloadCluster(t.cluster, where, clusters)
	if err != nil {
		return nil, err
	}
	return []*fleetv1.WorkloadCluster{wc}, nil
}

// onHub has the hub evaluate runs, and prints their results.
func (t *checkFlags) onHub(c *cobra.Command, hub client.Client, namespace, id string, runs []*diagnose.CheckRun) error {
	for _, run := range runs { // a result replaces the message
		run.Message += "; increase --timeout, or run " + term.ForHub("windlass doctor", textFlags(c)) + " -n " + namespace
	}
	progress := progressOn(c.ErrOrStderr())
	progress("Waiting for " + term.Plural(len(runs), "result"))
	err := diagnose.OnHub(c.Context(), hub, namespace, id, t.timeout, runs)
	if progress(""); apierrors.IsForbidden(err) {
		return fmt.Errorf("%w; you need to create CheckRuns, as the ClusterRole windlass-editor allows", err)
	}
	if err != nil {
		return withAdvice(err)
	}
	return t.print(c, runs)
}

func (t *checkFlags) print(c *cobra.Command, runs []*diagnose.CheckRun) error {
	unknown := diagnose.NewPreflightReport(t.to, runs).Unknown // An unread fact about obstacles stops no upgrade, and some are never read.
	r := diagnose.NewPreflightReport(t.to, append(runs, t.known...))
	r.AddOns = t.addOns
	printText := r.Text
	if t.summarizes {
		printText = r.Summary
	}
	switch err := term.Print(c.OutOrStdout(), t.output, r, printText); {
	case err != nil:
		return err
	case r.Failed > 0:
		return &findingError{term.Plural(r.Failed, "check") + " failed"}
	case unknown > 0:
		return fmt.Errorf("the result of %s is unknown", term.Plural(unknown, "check"))
	}
	return nil
}

func checkCommand(o *options) *cobra.Command {
	var t checkFlags
	var wave string
	run := &cobra.Command{
		Use: "run <check> --cluster <cluster>", Short: "Run a Check once, before a policy depends on it",
		Long: "run has the hub evaluate a Check for one cluster, as it would in a rollout. A Job really runs, and a webhook is called\n" +
			"with the point Manual. The exit code is 2 if the check fails, and 1 if its result is unknown.",
		Example: "  windlass check run error-rate --cluster eu-1",
		RunE: func(c *cobra.Command, args []string) error {
			if len(args) != 1 || t.cluster == "" {
				return errors.New("specify one Check and its cluster: " + usage(c))
			}
			if err := t.validate(); err != nil {
				return err
			}
			hub, namespace, err := o.oneNamespace(c)
			if err != nil {
				return err
			}
			clusters, err := kube.List[fleetv1.WorkloadCluster](c.Context(), hub, client.InNamespace(namespace))
			if err != nil {
				return withAdvice(err)
			}
			if clusters, err = t.selected(clusters, "namespace "+namespace); err != nil {
				return err
			}
			return t.onHub(c, hub, namespace, o.Suffix(), []*diagnose.CheckRun{diagnose.NewCheckRun(clusters[0], fleetv1.CheckRunSpec{Check: args[0], To: t.to, Wave: wave})})
		},
	}
	t.add(run.Flags())
	run.Flags().StringVar(&t.to, "to", "", "The target version, for ${version}, webhooks and RemovedAPIs")
	run.Flags().StringVar(&wave, "wave", "", "The wave, for ${wave} and webhooks")
	command := &cobra.Command{Use: "check", Short: "Try a Check"}
	command.AddCommand(run)
	return command
}
