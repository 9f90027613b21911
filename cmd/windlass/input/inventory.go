// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package input

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/inventory"
	"github.com/windlass-dev/windlass/fleet/model"
)

// The code in inventory*.go builds the inventory of management clusters without a hub, from their API servers or from dumps.

// Source is one management cluster.
type Source struct {
	// Label identifies the source in messages. The name of its ManagementCluster is derived from Name.
	Label, Name string
	// Read returns its Cluster API objects, and notes on those that are missing.
	Read func(context.Context) (objects []*unstructured.Unstructured, notes []string, err error)
}

// CollectInventory reads all sources concurrently. The result has those that could be read, and the error names the others.
func CollectInventory(ctx context.Context, sources []Source, namespace string, now time.Time) (*model.Snapshot, error) {
	if len(validation.IsDNS1123Label(namespace)) > 0 {
		return &model.Snapshot{}, fmt.Errorf("--namespace %q is not the name of a namespace, such as fleet", namespace)
	}
	found, errs := make([]model.Snapshot, len(sources)), make([]error, len(sources))
	var group sync.WaitGroup
	for i, name := range SourceNames(sources) {
		source := sources[i]
		group.Go(func() {
			if err := source.collect(ctx, managementCluster(name, namespace, now), now, &found[i]); err != nil {
				errs[i] = fmt.Errorf("%s: %w", source.Label, err)
			}
		})
	}
	group.Wait()
	all := &model.Snapshot{}
	for i := range found {
		all.Merge(&found[i])
	}
	return all, errors.Join(errs...)
}

// SourceNames returns the name of the ManagementCluster of each source.
func SourceNames(sources []Source) (names []string) {
	for _, source := range sources {
		names = append(names, uniqueName(source.Name, names))
	}
	return names
}

func (s Source) collect(ctx context.Context, mc *fleetv1.ManagementCluster, now time.Time, into *model.Snapshot) error {
	objects, notes, err := s.Read(ctx)
	if err != nil {
		return err
	}
	if into.WorkloadClusters, err = inventory.Snapshot(ctx, mc, objects, now); err != nil {
		return err
	}
	if len(into.WorkloadClusters) == 0 {
		notes = append(notes, "it has no Cluster")
	}
	inventory.DescribeInstallation(&mc.Status, objects)
	allowImages(mc, into.WorkloadClusters)
	into.ManagementClusters = append(into.ManagementClusters, mc)
	for _, note := range notes {
		into.Notes = append(into.Notes, s.Label+": "+note)
	}
	return nil
}

var notInLabel = regexp.MustCompile(`[^a-z0-9]+`)

// uniqueName turns a context such as admin@mgmt or arn:aws:eks:…:cluster/mgmt into a DNS label that is not taken.
func uniqueName(text string, taken []string) string {
	const longest = 36 // leaves room for a number within the 40 characters of a name
	base := notInLabel.ReplaceAllString(strings.ToLower(text[strings.LastIndexAny(text, "@/")+1:]), "-")
	if base = strings.Trim(base[max(0, len(base)-longest):], "-"); base == "" {
		base = "mgmt"
	}
	name := base
	for n := 2; slices.Contains(taken, name); n++ {
		name = fmt.Sprintf("%s-%d", base, n)
	}
	return name
}
