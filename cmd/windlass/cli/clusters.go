// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"text/tabwriter"
	"time"
	"unicode/utf8"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/fleet/view/status"
)

// clustersOutput is the output of windlass clusters.
type clustersOutput struct {
	APIVersion string        `json:"apiVersion"`
	Kind       string        `json:"kind"`
	Time       time.Time     `json:"time"`
	Totals     status.Totals `json:"totals"`
	// States add up to the clusters.
	States   map[status.State]int `json:"states"`
	Clusters []clusterRow         `json:"clusters"`

	state        *hubstate.State
	labelColumns []string
}

type clusterRow struct {
	status.Row

	Next *next.Upgrade `json:"next,omitempty"`
	// Image lists its node images, if they are known.
	Image string `json:"image,omitempty"`
	// Labels are those that --label-columns names.
	Labels map[string]string `json:"labels,omitempty"`

	status *status.Cluster
}

func clustersCommand(o *options) *cobra.Command {
	var output, selector, sortBy, hubNamespace string
	var labelColumns []string
	command := &cobra.Command{
		Use: "clusters", Short: "List each cluster with its version, state, patch lag and next upgrade",
		Long: "LAG is how long a cluster has lacked a release of its minor version. DETAILS is cut to the width of the terminal;\n" +
			"-o wide has all of it, and the path and node image of each cluster. windlass explain has more about one cluster.",
		Example: "  windlass clusters\n  windlass clusters -l tier=production -L region\n  windlass clusters --sort-by lag\n  windlass clusters -o csv",
		Args:    flagsOnly,
		RunE: func(c *cobra.Command, _ []string) error {
			matches, err := labels.Parse(selector)
			if err != nil {
				return fmt.Errorf("--selector %q is not a label selector; write, for example, region=eu,tier!=test", selector)
			}
			order, err := clusterOrder(sortBy)
			if err != nil {
				return err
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
			list.addLabels(labelColumns)
			if output != "table" {
				list.addImages()
			}
			slices.SortStableFunc(list.Clusters, order)
			if output == "csv" {
				return list.csv(c.OutOrStdout())
			}
			return term.Print(c.OutOrStdout(), output, list, func(w io.Writer) error { return list.table(w, output == "wide") })
		},
	}
	outputFlag(command, &output, "table", "wide", "csv")
	command.Flags().StringVarP(&selector, "selector", "l", "", "List only the clusters with these labels, such as region=eu,tier!=test")
	command.Flags().StringSliceVarP(&labelColumns, "label-columns", "L", nil, "Add a column for each of these labels, such as region,tier")
	command.Flags().StringVar(&sortBy, "sort-by", "cluster", "Sort by cluster, version, state, lag or next, or by a label, as in .labels.region")
	hubNamespaceFlag(command.Flags(), &hubNamespace)
	return command
}

func listClusters(fleet *status.Fleet, selector labels.Selector) clustersOutput {
	selected := slices.DeleteFunc(slices.Clone(fleet.Clusters), func(c *status.Cluster) bool { return !selector.Matches(labels.Set(c.Object.Labels)) })
	list := clustersOutput{
		APIVersion: show.APIVersion, Kind: "ClusterList", Time: fleet.Time.UTC().Truncate(time.Second), Totals: status.TotalsOf(selected),
		States: status.StatesOf(selected), Clusters: make([]clusterRow, 0, len(selected)), state: fleet.State,
	}
	for _, c := range selected {
		list.Clusters = append(list.Clusters, clusterRow{Row: c.Row(), Next: c.NextInList(), status: c})
	}
	return list
}

func (l *clustersOutput) addLabels(keys []string) {
	l.labelColumns = keys
	for i, row := range l.Clusters {
		l.Clusters[i].Labels = map[string]string{}
		for _, key := range keys {
			if value, found := row.status.Object.Labels[key]; found {
				l.Clusters[i].Labels[key] = value
			}
		}
	}
}

func (l *clustersOutput) addImages() {
	images := findings.CompareImage(&l.state.Snapshot)
	for i, row := range l.Clusters {
		l.Clusters[i].Image = images[row.status.Object].Image
	}
}

// table prints one line for each cluster, so that grep and wc work.
func (l clustersOutput) table(w io.Writer, wide bool) error {
	if len(l.Clusters) == 0 {
		_, err := io.WriteString(w, "No cluster matches.\n")
		return err
	}
	header := []string{"CLUSTER", "VERSION", "STATE", "LAG"}
	if wide {
		header = append(header, "IMAGE")
	}
	for _, key := range l.labelColumns {
		header = append(header, term.Line(strings.ToUpper(path.Base(key)))) // as in kubectl
	}
	rows, details := [][]string{header}, []string{"DETAILS"}
	for _, c := range l.Clusters {
		rows = append(rows, l.cells(c, wide))
		details = append(details, term.Line(c.status.Sentence()))
	}
	var aligned, out strings.Builder
	columns := tabwriter.NewWriter(&aligned, 0, 0, 2, ' ', 0)
	for _, row := range rows {
		_, _ = io.WriteString(columns, strings.Join(row, "\t")+"\t\n") // A Builder does not fail.
	}
	_ = columns.Flush()
	// Long names leave the details at least this much, even if the line then wraps.
	const minDetails = 20
	for i, start := range strings.Split(strings.TrimSuffix(aligned.String(), "\n"), "\n") {
		if !wide {
			details[i] = term.Clip(details[i], max(minDetails, term.Width()-utf8.RuneCountInString(start)))
		}
		out.WriteString(strings.TrimRight(start+details[i], " ") + "\n")
	}
	_, err := io.WriteString(w, out.String())
	return err
}

func (l clustersOutput) cells(c clusterRow, wide bool) []string {
	const none = "-"
	name, lag := c.status.ShortName(), none
	if wide || name == c.Cluster || l.state.Namespace == "" {
		name = l.state.Qualify(c.Namespace, c.Cluster)
	}
	if !c.BehindSince.IsZero() {
		lag = shortAge(c.BehindSince, l.Time)
	}
	cells := []string{name, term.Line(c.Version), term.StateLabel(c.State), lag}
	if wide {
		cells = append(cells, cmp.Or(term.Line(c.Image), none))
	}
	for _, key := range l.labelColumns {
		cells = append(cells, cmp.Or(term.Line(c.Labels[key]), none))
	}
	return cells
}

func (l clustersOutput) csv(w io.Writer) error {
	rows := [][]string{{"namespace", "cluster", "version", "health", "release", "behindSince", "next", "nextExpected", "now", "state", "contact", "image"}}
	rows[0] = append(rows[0], l.labelColumns...)
	for _, c := range l.Clusters {
		u := cmp.Or(c.Next, &next.Upgrade{})
		row := []string{
			c.Namespace, c.Cluster, c.Version, string(c.Health), c.Release, term.Stamp(c.BehindSince, time.RFC3339),
			u.Release, term.Stamp(u.Expected, time.RFC3339), c.Now, string(c.State), c.Contact, c.Image,
		}
		for _, key := range l.labelColumns {
			row = append(row, c.Labels[key])
		}
		rows = append(rows, row)
	}
	return term.WriteCSV(w, rows)
}
