// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/windlass-dev/windlass/cmd/windlass/format"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/sheet"
	"github.com/windlass-dev/windlass/cmd/windlass/report"
	"github.com/windlass-dev/windlass/fleet/hubstate"
	"github.com/windlass-dev/windlass/fleet/next"
	"github.com/windlass-dev/windlass/fleet/status"
)

// clustersOutput is the output of windlass clusters.
type clustersOutput struct {
	APIVersion string        `json:"apiVersion"`
	Kind       string        `json:"kind"`
	Time       time.Time     `json:"time"`
	Totals     status.Totals `json:"totals"`
	Clusters   []clusterRow  `json:"clusters"`

	state *hubstate.State
}

type clusterRow struct {
	status.Row

	Next *next.Upgrade `json:"next,omitempty"`
}

func clustersCommand(o *options) *cobra.Command {
	var output, selector, hubNamespace string
	command := &cobra.Command{
		Use: "clusters", Short: "List each cluster with its version, health, patch lag and next upgrade",
		Long: "BEHIND is how long a cluster has lacked a release of its minor version. NEXT has the expected start in UTC.\n" +
			"windlass explain has the details of one cluster.",
		Example: "  windlass clusters\n  windlass clusters -l tier=production\n  windlass clusters -o csv",
		Args:    flagsOnly,
		RunE: func(c *cobra.Command, _ []string) error {
			matches, err := labels.Parse(selector)
			if err != nil {
				return fmt.Errorf("--selector %q is not a label selector; write, for example, region=eu,tier!=test", selector)
			}
			hub, namespace, err := o.hub()
			if err != nil {
				return err
			}
			s, err := hubstate.Read(c.Context(), hub, hubstate.Scope{Namespace: namespace, HubNamespace: hubNamespace, With: hubstate.Rollouts | hubstate.Lease})
			if err != nil {
				return withAdvice(err)
			}
			warn(c.ErrOrStderr(), s.ReadErrors())
			list := listClusters(status.Of(s, o.Now()), matches)
			if output == "csv" {
				return list.csv(c.OutOrStdout())
			}
			return format.Print(c.OutOrStdout(), output, list, list.table)
		},
	}
	outputFlag(command, &output, "table", "csv")
	command.Flags().StringVarP(&selector, "selector", "l", "", "List only the clusters with these labels, such as region=eu,tier!=test")
	hubNamespaceFlag(command.Flags(), &hubNamespace)
	return command
}

func listClusters(fleet *status.Fleet, selector labels.Selector) clustersOutput {
	selected := slices.DeleteFunc(slices.Clone(fleet.Clusters), func(c *status.Cluster) bool { return !selector.Matches(labels.Set(c.Object.Labels)) })
	list := clustersOutput{
		APIVersion: report.APIVersion, Kind: "ClusterList", Time: fleet.Time.UTC().Truncate(time.Second), Totals: status.TotalsOf(selected),
		Clusters: make([]clusterRow, 0, len(selected)), state: fleet.State,
	}
	for _, c := range selected {
		list.Clusters = append(list.Clusters, clusterRow{Row: c.Row(), Next: c.NextInList()})
	}
	return list
}

// table prints one line for each cluster, so that grep and wc work.
func (l clustersOutput) table(w io.Writer) error {
	if len(l.Clusters) == 0 {
		_, err := io.WriteString(w, "No cluster matches.\n")
		return err
	}
	const none = "-"
	out := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	_, _ = io.WriteString(out, "CLUSTER\tVERSION\tHEALTH\tBEHIND\tNEXT\tNOW\n") // Flush returns the error.
	for _, c := range l.Clusters {
		behind, upcoming := none, none
		if !c.BehindSince.IsZero() {
			behind = shortAge(c.BehindSince, l.Time)
		}
		if c.Next != nil {
			upcoming = c.Next.Brief(l.Time)
		}
		_, _ = fmt.Fprintf(out, "%s\t%s\t%s\t%s\t%s\t%s\n", l.state.Qualify(c.Namespace, c.Cluster), format.Line(c.Version), c.Health, behind,
			format.Line(upcoming), cmp.Or(format.Line(c.Now), none))
	}
	return out.Flush()
}

func (l clustersOutput) csv(w io.Writer) error {
	instant := func(t time.Time) string {
		if t.IsZero() {
			return ""
		}
		return t.UTC().Format(time.RFC3339)
	}
	rows := [][]string{{"namespace", "cluster", "version", "health", "release", "behindSince", "schedule", "next", "nextExpected", "now"}}
	for _, c := range l.Clusters {
		u := cmp.Or(c.Next, &next.Upgrade{})
		rows = append(rows, []string{
			c.Namespace, c.Cluster, c.Version, string(c.Health), string(c.Release), instant(c.BehindSince), string(c.Schedule), u.Release, instant(u.Expected), c.Now,
		})
	}
	return sheet.Write(w, rows)
}
