// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/format"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/hint"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/hubstate"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
)

func versionsCommand(o *options) *cobra.Command {
	var output, catalog string
	command := &cobra.Command{
		Use: "versions", Short: "List the fleet by version, with patches behind and end of life",
		Long: "versions groups clusters by their oldest kubelet, and compares each version with the first VersionCatalog that has\n" +
			"releases of its minor version and distribution. Blocked releases do not count as newer.",
		Example: "  windlass versions\n  windlass versions --catalog upstream -o json",
		Args:    flagsOnly,
		RunE: func(c *cobra.Command, _ []string) error {
			hub, namespace, err := o.oneNamespace(c)
			if err != nil {
				return err
			}
			s, err := hubstate.Read(c.Context(), hub, hubstate.Scope{Namespace: namespace})
			if err = cmp.Or(err, s.Unread["VersionCatalog"]); err != nil {
				return withAdvice(err)
			}
			catalogs := slices.DeleteFunc(s.Catalogs, func(vc *fleetv1.VersionCatalog) bool { return cmp.Or(catalog, vc.Name) != vc.Name })
			if catalog != "" && len(catalogs) == 0 {
				return errors.New("--catalog " + catalog + " does not exist; " +
					hint.ForHub("kubectl get", hubFlags(c)) + " versioncatalogs -n " + namespace + " lists them")
			}
			warn(c.ErrOrStderr(), catalogWarnings(catalogs))
			all := struct {
				Versions []observe.FleetVersion `json:"versions"`
			}{observe.FleetVersions(s.WorkloadClusters, catalogs)}
			return format.Print(c.OutOrStdout(), output, all, func(out io.Writer) error {
				_, err := io.WriteString(out, versionsTable(all.Versions, o.now()))
				return err
			})
		},
	}
	command.Flags().StringVar(&catalog, "catalog", "", "Compare with this VersionCatalog only")
	outputFlag(command, &output, "table")
	return command
}

func catalogWarnings(catalogs []*fleetv1.VersionCatalog) (warnings []string) {
	if len(catalogs) == 0 {
		return []string{"there is no VersionCatalog to compare with; see docs/releases.md"}
	}
	for _, c := range catalogs {
		if ready := meta.FindStatusCondition(c.Status.Conditions, fleetv1.ReadyCondition); ready != nil && ready.Status != metav1.ConditionTrue {
			warnings = append(warnings, fmt.Sprintf("VersionCatalog %s may be out of date since %s: %s", c.Name, fleetv1.UntilText(&ready.LastTransitionTime), ready.Message))
		}
	}
	return warnings
}

func versionsTable(versions []observe.FleetVersion, now time.Time) string {
	var rows []format.Row
	var blocked []string
	for _, v := range versions {
		behind, end := "unknown", "unknown"
		if v.Newest != "" {
			behind = strconv.Itoa(v.PatchesBehind)
		}
		switch days := int(v.EndOfLife.Sub(now.UTC().Truncate(24*time.Hour)).Hours() / 24); {
		case v.EndOfLife.IsZero():
		case days < 0:
			end = fmt.Sprintf("%s, %s ago", v.EndOfLife.Format(time.DateOnly), format.Plural(-days, "day"))
		default:
			end = fmt.Sprintf("%s, in %s", v.EndOfLife.Format(time.DateOnly), format.Plural(days, "day"))
		}
		if v.Blocked {
			blocked = append(blocked, v.Clusters...)
		}
		rows = append(rows, format.Row{Cells: []string{format.Line(v.Version), strconv.Itoa(len(v.Clusters)), cmp.Or(v.Newest, "-"), behind, end}})
	}
	text := format.Table("", "VERSION CLUSTERS NEWEST BEHIND END-OF-LIFE", rows)
	if len(blocked) > 0 {
		text += "\n" + format.Wrap(format.Width, "", "  ", "On a blocked version: "+policy.JoinNames(blocked))
	}
	return text
}
