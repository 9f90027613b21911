// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy/text"
)

// versionsOptions holds the options of the versions command.
type versionsOptions struct {
	*options
	contextFlags

	output, catalog string
	paths, below    []string
}

func versionsCommand(o *options) *cobra.Command {
	v := &versionsOptions{options: o}
	command := &cobra.Command{
		Use: "versions", Short: "List the fleet by version, with patches behind and end of life",
		Long: "versions groups clusters by their oldest kubelet, and compares each version with the first VersionCatalog that has\n" +
			"releases of its minor version and distribution. Blocked releases do not count as newer.\n" +
			"A cluster is also behind if the catalog has another node image for its version.\n" +
			"For the policies on the hub that follow a catalog, it shows how far each release has come, and the patch lag.\n" +
			"With --member-context, or files that contain an inventory, no hub is used. If a management cluster cannot be read,\n" +
			"it prints the others and exits with code 1.",
		Example: "  windlass versions\n  windlass versions --catalog upstream -o json\n  windlass versions --below v1.35.9,v1.36.5 -o csv\n" +
			"  windlass versions -f fleet.yaml -f catalog.yaml\n  windlass versions --member-context mgmt-eu -f catalog.yaml",
		Args: flagsOnly,
		RunE: func(c *cobra.Command, _ []string) error { return v.run(c) },
	}
	flags := command.Flags()
	flags.StringVar(&v.catalog, "catalog", "", "Compare with this VersionCatalog only")
	flags.StringSliceVarP(&v.paths, "filename", "f", nil, "File or directory with VersionCatalogs or an inventory, or - for standard input; can be repeated")
	v.addTo(flags)
	flags.StringSliceVar(&v.below, "below", nil, "List the clusters below this version by name. With several, the highest of each minor version applies to it")
	outputFlag(command, &v.output, "table", "csv")
	return command
}

func (v *versionsOptions) run(c *cobra.Command) error {
	below, err := term.ParseVersions("--below", v.below...)
	if err = cmp.Or(v.validateContexts(), err); err != nil {
		return err
	}
	v.below = below
	objects, err := input.Read(c.InOrStdin(), v.paths...)
	if warn(c.ErrOrStderr(), objects.Notes); err != nil {
		return err
	}
	namespace, err := input.InventoryNamespace(objects, *v.flags.Namespace)
	switch {
	case err != nil:
		return err
	case len(v.contexts)+len(objects.WorkloadClusters)+len(objects.ManagementClusters) > 0:
		return v.direct(c, objects, cmp.Or(namespace, config.FleetNamespace))
	case len(v.paths) > 0 && len(objects.Catalogs) == 0:
		return errors.New("the files have no WorkloadCluster and no VersionCatalog; create an inventory with windlass inventory -o yaml")
	}
	return v.throughHub(c, objects, namespace)
}

func (v *versionsOptions) throughHub(c *cobra.Command, objects *model.Snapshot, namespace string) error {
	hub, given, err := v.oneNamespace(c)
	if err != nil {
		return err
	}
	namespace = cmp.Or(namespace, given)
	s, err := hubstate.Read(c.Context(), hub, hubstate.Scope{Namespace: namespace, With: hubstate.Rollouts | model.KindRecord})
	if apierrors.IsForbidden(err) { // The statuses of the policies have most of the evidence.
		s, err = hubstate.Read(c.Context(), hub, hubstate.Scope{Namespace: namespace})
	}
	if err = cmp.Or(err, s.Err(model.KindCatalog)); err != nil {
		return withAdvice(err)
	}
	warn(c.ErrOrStderr(), input.Restrict(objects, namespace))
	onHub := releaseReportOf(s, v.catalog, v.Now())
	input.ApplyCatalogs(objects, s.Catalogs, v.Now())
	objects.Merge(&s.Snapshot)
	return v.print(c, objects, onHub, term.ForHub("kubectl get", hubFlags(c))+" versioncatalogs -n "+namespace+" lists them")
}

func (v *versionsOptions) direct(c *cobra.Command, fromFiles *model.Snapshot, namespace string) error {
	sources := v.contextSources(v.contextFlags)
	progress := progressOn(c.ErrOrStderr())
	progress("Reading management clusters")
	objects, unread := input.CollectInventory(c.Context(), sources, namespace, v.Now())
	progress("")
	warn(c.ErrOrStderr(), append(objects.Notes, input.Restrict(fromFiles, namespace)...))
	live := map[string]bool{}
	for _, wc := range objects.WorkloadClusters {
		live[wc.Path()] = true
	}
	fromFiles.WorkloadClusters = slices.DeleteFunc(fromFiles.WorkloadClusters, func(wc *fleetv1.WorkloadCluster) bool { return live[wc.Path()] })
	if objects.Merge(fromFiles); unread != nil && len(objects.WorkloadClusters) == 0 {
		return unread
	}
	input.ApplyCatalogs(objects, nil, v.Now())
	return errors.Join(v.print(c, objects, releaseReport{}, "specify its file with -f"), unread)
}

// print prints the comparison. ifMissing is the next step if --catalog does not exist.
func (v *versionsOptions) print(c *cobra.Command, objects *model.Snapshot, onHub releaseReport, ifMissing string) error {
	catalogs := slices.DeleteFunc(objects.Catalogs, func(vc *fleetv1.VersionCatalog) bool { return cmp.Or(v.catalog, vc.Name) != vc.Name })
	if v.catalog != "" && len(catalogs) == 0 {
		return errors.New("--catalog " + v.catalog + " does not exist; " + ifMissing)
	}
	objects.Catalogs = catalogs
	fleet := status.Of(hubstate.New(*objects), v.Now())
	all := struct {
		releaseReport

		Versions []fleetVersion `json:"versions"`
		Totals   status.Totals  `json:"totals"`
	}{onHub, fleetVersions(fleet), totalsOf(fleet)}
	warn(c.ErrOrStderr(), append(catalogWarnings(catalogs, v.Now()), unmaintained(catalogs, all.Versions, v.Now())...))
	if len(v.below) > 0 {
		all.Versions = slices.DeleteFunc(all.Versions, func(f fleetVersion) bool { return !mayBeBelow(f.Version, v.below) })
		warn(c.ErrOrStderr(), unreachableWarnings(objects.ManagementClusters))
	}
	if v.output == "csv" {
		return versionsCSV(c.OutOrStdout(), all.Versions)
	}
	return term.Print(c.OutOrStdout(), v.output, all, func(out io.Writer) error {
		if len(v.below) > 0 {
			_, err := io.WriteString(out, belowTable(all.Versions, v.below))
			return err
		}
		_, err := io.WriteString(out, versionsTable(all.Versions, v.Now())+behindLine(all.Totals)+imagesTable(all.Versions)+onHub.releasesText(v.Now())+onHub.lagsTable(v.Now()))
		return err
	})
}

// totalsOf counts the clusters of a hub or of files.
func totalsOf(fleet *status.Fleet) status.Totals {
	all := status.TotalsOf(fleet.Clusters)
	totals := status.Totals{}
	for _, figure := range []status.Figure{status.FigureClusters, status.FigureBehind, status.FigureAwaitingCorrection, status.FigureBlocked} {
		totals[figure] = all[figure] // The others need objects that this command does not read.
	}
	return totals
}

// behindLine counts clusters. The column BEHIND counts patches.
func behindLine(totals status.Totals) string {
	if totals[status.FigureBehind] == 0 {
		return ""
	}
	line := fmt.Sprintf("Behind: %d of %s", totals[status.FigureBehind], term.Plural(totals[status.FigureClusters], "cluster"))
	if n := totals[status.FigureAwaitingCorrection]; n > 0 {
		line += fmt.Sprintf(", %d of them only by a release that has failed", n)
	}
	return "\n" + term.Wrap(term.DefaultWidth, "", "  ", line+".")
}

func catalogWarnings(catalogs []*fleetv1.VersionCatalog, now time.Time) (warnings []string) {
	if len(catalogs) == 0 {
		return []string{"there is no VersionCatalog to compare with; see docs/reference/release-rules.md"}
	}
	for _, c := range catalogs {
		if ready := meta.FindStatusCondition(c.Status.Conditions, fleetv1.ReadyCondition); ready != nil && ready.Status != metav1.ConditionTrue {
			warnings = append(warnings, fmt.Sprintf("VersionCatalog %s may be out of date since %s: %s",
				c.Name, text.When(ready.LastTransitionTime.UTC(), now), text.WithTimes(ready.Message, now.UTC())))
			continue
		}
		if c.Spec.Source != "" && !slices.ContainsFunc(c.Status.Versions, func(v fleetv1.SeenVersion) bool { return v.Published }) {
			warnings = append(warnings, fmt.Sprintf("VersionCatalog %s has no releases from source %s, which only a hub reads; only spec.versions is used",
				c.Name, c.Spec.Source))
		}
		if c.Spec.EndOfLifeURL != "" && len(c.Status.Minors) == 0 {
			warnings = append(warnings, fmt.Sprintf("VersionCatalog %s has no dates from endOfLifeURL, which only a hub reads; only spec.minors is used", c.Name))
		}
	}
	return warnings
}

// unmaintained warns of the catalogs without a source that cannot show that a cluster is current.
func unmaintained(catalogs []*fleetv1.VersionCatalog, fleet []fleetVersion, now time.Time) (warnings []string) {
	const consequence = ", so newer patches are unknown; see docs/reference/release-rules.md#catalogs-without-a-source"
	for _, c := range catalogs {
		isBehind := func(v fleetVersion) bool { return v.Catalog == c.Name && v.PatchesBehind > 0 }
		switch since := model.StaleSince(c, now); {
		case c.Spec.Source != "":
		case len(c.Status.Versions) == 0:
			warnings = append(warnings, "VersionCatalog "+c.Name+" has no source and no release"+consequence)
		case !since.IsZero():
			warnings = append(warnings, "VersionCatalog "+c.Name+" has had no new release since "+text.Date(since.UTC())+consequence)
		case c.CreationTimestamp.IsZero() && !slices.ContainsFunc(fleet, isBehind):
			warnings = append(warnings, "VersionCatalog "+c.Name+" has no source, and its file does not show its age"+consequence)
		}
	}
	return warnings
}

func versionsTable(versions []fleetVersion, now time.Time) string {
	var rows []term.Row
	var blocked []string
	for _, v := range versions {
		if v.Blocked {
			blocked = append(blocked, v.Clusters...)
		}
		rows = append(rows, term.Row{Cells: []string{term.Line(v.Version), strconv.Itoa(len(v.Clusters)), cmp.Or(v.Newest, "-"), v.behind(), endOfLifeCell(v.EndOfLife, now)}})
	}
	return term.Table("", "VERSION CLUSTERS NEWEST BEHIND END-OF-LIFE", rows) + clusterList("On a blocked version", blocked)
}

func endOfLifeCell(end, now time.Time) string {
	days := int(end.Sub(now.UTC().Truncate(24*time.Hour)).Hours() / 24)
	switch {
	case end.IsZero():
		return "unknown"
	case days < 0:
		return "unsupported since " + text.Date(end.UTC())
	}
	return text.Date(end.UTC()) + ", in " + term.Plural(days, "day")
}
