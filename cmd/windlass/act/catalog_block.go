// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/view/advice"
)

// maxReason is the limit of blockReason.
const maxReason = 256

// Block returns the Edit that blocks values of the form NAME=VALUE, or without any the whole version. The reason may be empty.
func Block(pairs []string, reason string) (CatalogEdit, error) {
	reason = strings.TrimSpace(reason)
	if n := utf8.RuneCountInString(reason); n > maxReason {
		return CatalogEdit{}, fmt.Errorf("--reason has %d characters; shorten it to %d", n, maxReason)
	}
	if err := validatePairs(pairs); err != nil {
		return CatalogEdit{}, err
	}
	return CatalogEdit{Block: len(pairs) == 0, blockedValues: pairs, reason: reason}, nil
}

// validatePairs allows several values with the same name.
func validatePairs(pairs []string) error {
	for _, pair := range pairs {
		if _, err := SetValues([]string{pair}, ""); err != nil {
			return err
		}
	}
	return nil
}

// replacements says how to publish the previous values again in place of current ones that an edit has blocked. The hub does not go back
// to those by itself, so the version would have no usable image.
func (r CatalogRelease) replacements(c *fleetv1.VersionCatalog, edit CatalogEdit) []draft.Notice {
	var steps []advice.Step
	for _, current := range c.ValuesOf(r.Version) {
		if !slices.Contains(edit.blockedValues, current.Pair()) {
			continue
		}
		step := advice.Step{Verb: "catalog add", Args: []string{c.Name, r.Version}, Namespace: c.Namespace}
		if previous, found := r.previousValue(c, current); found {
			step.When = "To install the previous one in place of " + current.Value + ", publish it again:"
			step.Flags = []string{"--value", previous.Pair()}
		} else {
			step.When = "Publish the previous image or a corrected one in place of " + current.Value + ":"
			step.Flags = []string{"--value", current.Name + "=…"}
		}
		if current.Clusters != nil {
			step.Flags = append(step.Flags, "-l", metav1.FormatLabelSelector(current.Clusters))
		}
		steps = append(steps, step)
	}
	if len(steps) == 0 || c.Blocks(r.Version) {
		return nil
	}
	return []draft.Notice{{Message: "Clusters that have a blocked value keep it", Steps: steps}}
}

// previousValue returns the last unblocked value that an entry has had, if the catalog still keeps one.
func (r CatalogRelease) previousValue(c *fleetv1.VersionCatalog, current fleetv1.ReleaseValue) (fleetv1.ReleaseValue, bool) {
	i := slices.IndexFunc(c.Status.Versions, func(seen fleetv1.SeenVersion) bool { return seen.Version == r.Version })
	if i < 0 {
		return fleetv1.ReleaseValue{}, false
	}
	for _, published := range slices.Backward(c.Status.Versions[i].History) {
		for _, v := range published.ReleaseValues() {
			if sameEntry(v, current) && c.BlockedValue(r.Version, []fleetv1.ReleaseValue{v}) == "" {
				return v, true
			}
		}
	}
	return fleetv1.ReleaseValue{}, false
}

// unknownValues warns about blocked values that the catalog does not have. A running rollout may still have them.
func (r CatalogRelease) unknownValues(c *fleetv1.VersionCatalog, pairs []string) (warnings []string) {
	for _, pair := range pairs {
		if !slices.Contains(findings.KnownValues(c, r.Version), pair) {
			warnings = append(warnings, fmt.Sprintf("%s is neither a current nor a retained value of %s; check the spelling.", pair, r.Version))
		}
	}
	return warnings
}

// unstopped warns of the minor upgrades that continue despite a block.
func unstopped(ctx context.Context, hub client.Client, edited *fleetv1.VersionCatalog, edit CatalogEdit) []draft.Notice {
	if !edit.Block && len(edit.blockedValues) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, countTimeout)
	defer cancel()
	// The edit has succeeded, and a pipeline may have access only to the catalog.
	rollouts, _ := kube.List[fleetv1.Rollout](ctx, hub, client.InNamespace(edited.Namespace))
	return draft.ReadRisks(ctx, hub, rollouts, edited)
}
