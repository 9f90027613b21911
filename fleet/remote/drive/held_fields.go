// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

// HeldField is a field with which Windlass holds a pool.
type HeldField struct {
	// Path is the JSON pointer whose removal ends the hold.
	Path string
	// Pool and MachinePool identify an entry in the topology of a Cluster. Pool is empty for the fields of a MachineDeployment.
	Pool        string
	MachinePool bool
}

// HeldFields finds the holds on a MachineDeployment or a Cluster by their values, whichever field manager owns them.
func HeldFields(o *unstructured.Unstructured) (all []HeldField) {
	annotations := o.GetAnnotations()
	_, held := annotations[workload.HeldKey]
	if held {
		all = append(all, HeldField{Path: AnnotationPath(workload.HeldKey)})
	}
	switch paused, _, _ := unstructured.NestedBool(o.Object, "spec", "paused"); {
	case annotations[capi.PausedAnnotation] == capi.PausedByWindlass: // Beside this annotation, spec.paused is that of another client.
		all = append(all, HeldField{Path: AnnotationPath(capi.PausedAnnotation)})
	case held && paused:
		all = append(all, HeldField{Path: "/spec/paused"})
	}
	return slices.Concat(all, deferredPools(o, false), deferredPools(o, true))
}

func poolList(machinePools bool) string {
	if machinePools {
		return "machinePools"
	}
	return "machineDeployments"
}

func deferredPools(o *unstructured.Unstructured, machinePools bool) (all []HeldField) {
	list := poolList(machinePools)
	pools, _, _ := unstructured.NestedSlice(o.Object, "spec", "topology", "workers", list)
	for i, item := range pools {
		pool, _ := item.(object)
		annotations, _, _ := unstructured.NestedStringMap(pool, "metadata", "annotations")
		if annotations[capi.DeferAnnotation] != capi.DeferredByWindlass {
			continue
		}
		path := "/metadata" // Cluster API rejects empty metadata, so this is the outermost field that would become empty.
		if metadata, _, _ := unstructured.NestedMap(pool, "metadata"); len(annotations) > 1 {
			path = AnnotationPath(capi.DeferAnnotation)
		} else if len(metadata) > 1 {
			path = "/metadata/annotations"
		}
		name, _, _ := unstructured.NestedString(pool, "name")
		all = append(all, HeldField{fmt.Sprintf("/spec/topology/workers/%s/%d%s", list, i, path), name, machinePools})
	}
	return all
}

// AnnotationPath returns the JSON pointer of an annotation.
func AnnotationPath(key string) string {
	return "/metadata/annotations/" + strings.ReplaceAll(key, "/", "~1")
}

// RemovalPatch removes fields from an object that has not changed since it was read.
func RemovalPatch(o client.Object, paths []string) client.Patch {
	operations := []map[string]string{{"op": "replace", "path": "/metadata/resourceVersion", "value": o.GetResourceVersion()}}
	for _, path := range paths {
		operations = append(operations, map[string]string{"op": "remove", "path": path})
	}
	body, _ := json.Marshal(operations) // Strings always encode.
	return client.RawPatch(types.JSONPatchType, body)
}
