// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// LastWriter describes the other client that last wrote to a cluster or its node groups, or returns an empty
// string if none is known (invariant "Other clients are respected"). The cache drops managedFields, so the objects
// are read live.
func (m Member) LastWriter(ctx context.Context, seen capi.Cluster, groups []NodeGroup) (string, error) {
	last, text := metav1.ManagedFieldsEntry{}, ""
	for _, of := range append([]NodeGroup{{Meta: seen.Meta, GVK: m.Kinds.Cluster}}, groups...) {
		o := capi.Object(of.GVK)
		if err := m.Live.Get(ctx, of.Key(), o); err != nil {
			return "", fmt.Errorf("reading the field managers of %s %s: %w", of.GVK.Kind, of.Key(), err)
		}
		for _, e := range o.GetManagedFields() {
			if strings.HasPrefix(e.Manager, "windlass-") || e.Subresource != "" {
				continue
			}
			if text == "" || compareEntries(e, last) > 0 {
				last = e
				text = fmt.Sprintf("%q last wrote %s %s at %s", e.Manager, of.GVK.Kind, of.Name, fleetv1.Instant(e.Time).UTC().Format(time.RFC3339))
			}
		}
	}
	return text, nil
}

// compareEntries puts the managed fields entries that hold an annotation of ours after the others, then compares their times.
func compareEntries(a, b metav1.ManagedFieldsEntry) int {
	return cmp.Or(policy.CompareBools(ownsWindlassAnnotation(a), ownsWindlassAnnotation(b)), fleetv1.Instant(a.Time).Compare(fleetv1.Instant(b.Time)))
}

// ownsWindlassAnnotation reports whether a manager has written an annotation that only Windlass writes.
func ownsWindlassAnnotation(e metav1.ManagedFieldsEntry) bool {
	if e.FieldsV1 == nil {
		return false
	}
	fields := e.FieldsV1.GetRawString()
	return strings.Contains(fields, `"f:windlass.dev/`) || strings.Contains(fields, `"f:`+ClaimKey)
}

// FieldManagers returns the managers other than Windlass that own a field of an object. A reference may be owned as a whole.
func (m Member) FieldManagers(ctx context.Context, of NodeGroup, field []string) ([]string, error) {
	o := capi.Object(of.GVK)
	if err := m.Live.Get(ctx, of.Key(), o); err != nil {
		return nil, fmt.Errorf("reading the field managers of %s %s: %w", of.GVK.Kind, of.Key(), err)
	}
	managers := capi.FieldManagers(o, field)
	if len(managers) == 0 && field[len(field)-1] == "name" {
		managers = capi.FieldManagers(o, field[:len(field)-1])
	}
	return slices.DeleteFunc(managers, isOwnManager), nil
}

func isOwnManager(name string) bool { return strings.HasPrefix(name, "windlass-") }
