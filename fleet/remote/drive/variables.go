// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

// Variables are written together with the version of a Cluster with a ClusterClass.
type Variables struct {
	Changes []fleetv1.VariableChange
	// Record is the value of the annotation windlass.dev/previous-variables.
	Record string
}

// writeVariables writes the version, the class and variables in one JSON patch. A merge patch would have to repeat whole lists, with the
// values of other variables. The API server refuses the patch if the Cluster has changed since the decision.
func (m Member) writeVariables(ctx context.Context, seen capi.Cluster, v Version, options ...client.PatchOption) error {
	live := capi.Object(m.Kinds.Cluster)
	if err := m.Live.Get(ctx, seen.Key(), live); err != nil {
		return fmt.Errorf("reading the variables of cluster %s: %w", seen.Key(), err)
	}
	var patch []object
	put := func(path, value string) { patch = append(patch, object{"op": "add", "path": path, "value": value}) }
	annotate := func(key, value string) { put("/metadata/annotations/"+strings.ReplaceAll(key, "/", "~1"), value) }
	if len(live.GetAnnotations()) == 0 {
		patch = append(patch, object{"op": "add", "path": "/metadata/annotations", "value": object{}})
	}
	put("/metadata/uid", string(seen.UID))
	put("/metadata/resourceVersion", seen.ResourceVersion)
	annotate(workload.ReplacingKey, m.Holder.String())
	annotate(workload.PreviousVariablesKey, v.Variables.Record)
	put("/spec/topology/version", v.Version)
	if v.Class != "" {
		put("/"+strings.Join(m.ClassField(), "/"), v.Class)
	}
	for _, c := range v.Variables.Changes {
		for _, pointer := range capi.VariablePointers(live, c.Pool, c.Name, c.Path) {
			if put(pointer, c.To); seen.HasInteger(c.Pool, c.Name, c.Path) {
				patch[len(patch)-1]["value"] = json.Number(c.To)
			}
		}
	}
	body, err := json.Marshal(patch)
	if err != nil {
		return err
	}
	return m.Client.Patch(ctx, live, client.RawPatch(types.JSONPatchType, body), append([]client.PatchOption{client.FieldOwner(fieldOwner)}, options...)...)
}

// ForgetVariables removes the record of a Cluster's previous variables.
func (m Member) ForgetVariables(ctx context.Context, seen capi.Cluster) error {
	return m.patchGroup(ctx, seen, NodeGroup{Meta: seen.Meta, GVK: m.Kinds.Cluster}, remove(workload.PreviousVariablesKey))
}

// RecordVariables replaces the record of a Cluster's previous variables.
func (m Member) RecordVariables(ctx context.Context, seen capi.Cluster, record string) error {
	return m.patchGroup(ctx, seen, NodeGroup{Meta: seen.Meta, GVK: m.Kinds.Cluster}, set(workload.PreviousVariablesKey, record))
}

// VariableManagers returns the managers other than Windlass that own a string in the variables of a Cluster.
func (m Member) VariableManagers(ctx context.Context, seen capi.Cluster, ref fleetv1.VariableRef) ([]string, error) {
	live := capi.Object(m.Kinds.Cluster)
	if err := m.Live.Get(ctx, seen.Key(), live); err != nil {
		return nil, fmt.Errorf("reading the field managers of cluster %s: %w", seen.Key(), err)
	}
	return slices.DeleteFunc(capi.VariableManagers(live, ref.Pool, ref.Name, ref.Path), isOwnManager), nil
}
