// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// The code in catalog*.go edits one release of a VersionCatalog, and keeps the rest.

// CatalogRelease is a version in a VersionCatalog, which need not list it yet.
type CatalogRelease struct {
	Catalog client.ObjectKey
	Version string
}

// conflicts has more attempts than a release has values, so that one pipeline for each value can run at the same time.
var conflicts = wait.Backoff{Steps: 100, Duration: 10 * time.Millisecond, Jitter: 20}

// CatalogResult describes an edit that has succeeded.
type CatalogResult struct {
	Report string
	// Warnings are about values that would not be installed.
	Warnings []string
	// Notices are about what is left to do after a block.
	Notices []draft.Notice
}

// Apply edits the release on the hub. After a concurrent change it starts again.
func (r CatalogRelease) Apply(ctx context.Context, hub client.Client, edit CatalogEdit, dryRun bool) (CatalogResult, error) {
	note := ""
	if dryRun {
		hub, note = client.NewDryRunClient(hub), "Dry run: nothing was changed.\n"
	}
	var report string
	var edited *fleetv1.VersionCatalog
	var slips, wrong []string
	err := retry.RetryOnConflict(conflicts, func() error {
		var old fleetv1.VersionCatalog
		if err := hub.Get(ctx, r.Catalog, &old); err != nil {
			return err
		}
		if err := r.refuse(&old, edit); err != nil {
			return err
		}
		c, lines := r.edited(&old, edit)
		edited = c.DeepCopy()
		slips = append(r.aheadOfSource(&old, edit), r.repeatedValues(&old, edit)...)
		wrong = r.wrongVersions(ctx, hub, &old, edited, edit.values)
		if len(wrong) > 0 && edit.CheckVersion {
			return errors.New(wrong[0] + "; correct the value, or omit --check-version if the names of your images have changed")
		}
		if equality.Semantic.DeepEqual(old.Spec, c.Spec) {
			report = r.report("unchanged", lines)
			return nil
		}
		report = r.report("updated", lines)
		return hub.Patch(ctx, c, client.MergeFromWithOptions(&old, client.MergeFromWithOptimisticLock{}),
			client.FieldOwner("windlass-catalog"), client.FieldValidation(metav1.FieldValidationStrict))
	})
	switch {
	case apierrors.IsNotFound(err):
		return CatalogResult{}, fmt.Errorf("there is no VersionCatalog %q in namespace %s; create it, or choose another namespace with -n", r.Catalog.Name, r.Catalog.Namespace)
	case err != nil:
		return CatalogResult{}, fmt.Errorf("changing %s in VersionCatalog %s: %w", r.Version, r.Catalog, err)
	}
	counts, warnings := r.reach(ctx, hub, edited, edit.values)
	warnings = slices.Concat(slips, warnings, wrong, r.unknownValues(edited, edit.blockedValues))
	notices := append(r.replacements(edited, edit), unstopped(ctx, hub, edited, edit)...)
	return CatalogResult{Report: report + counts + note, Warnings: warnings, Notices: notices}, nil
}

// refuse returns an error if an edit would do more to a catalog than its user asks for.
func (r CatalogRelease) refuse(c *fleetv1.VersionCatalog, edit CatalogEdit) error {
	if len(c.Spec.Unknown) > 0 { // the patch would drop them
		return fmt.Errorf("it has unknown fields (%s); correct them, or use the CLI of the hub's release", strings.Join(c.Spec.Unknown, ", "))
	}
	if len(edit.blockedValues) > 0 && len(c.ValuesOf(r.Version))+len(c.RevisionsOf(r.Version)) == 0 { // Listing the version would publish it.
		return errors.New("that version has no values; correct it, or omit --value to block the whole version")
	}
	return r.refuseUnblock(c, edit)
}

// edited returns a copy of the catalog with the edit, and describes the result.
func (r CatalogRelease) edited(old *fleetv1.VersionCatalog, edit CatalogEdit) (c *fleetv1.VersionCatalog, lines []string) {
	c = old.DeepCopy()
	i := slices.IndexFunc(c.Spec.Versions, func(v fleetv1.ListedVersion) bool { return v.Version == r.Version })
	if i < 0 {
		i, c.Spec.Versions = len(c.Spec.Versions), append(c.Spec.Versions, fleetv1.ListedVersion{Version: r.Version})
		lines = append(lines, "added to spec.versions")
	}
	lines = append(lines, edit.apply(&c.Spec.Versions[i])...)
	switch {
	case old.Blocks(r.Version) && !c.Blocks(r.Version):
		lines = append(lines, "blocked: true → false")
	case old.Blocks(r.Version):
		lines = append(lines, "blocked: true (unchanged)")
	case c.Blocks(r.Version):
		lines = append(lines, "blocked: false → true")
	}
	return c, lines
}

func (r CatalogRelease) report(result string, lines []string) string {
	return strings.Join(append([]string{fmt.Sprintf("%s in VersionCatalog %s: %s", r.Version, r.Catalog, result)}, lines...), "\n  ") + "\n"
}
