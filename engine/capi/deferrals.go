// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import "k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

// holdManager is the field manager with which Windlass defers pools in spec.topology.
const holdManager = "windlass-hub-hold"

// Keys in managedFields for an entry of a list itself, and for the name that identifies it.
const entryItself, entryName = ".", "f:name"

// coOwnedPools returns the entry of Windlass in the managedFields of a Cluster, and its field sets for the pools that it owns as a
// whole. Both are parts of the object, not copies.
func coOwnedPools(u *unstructured.Unstructured) (manager object, pools []object) {
	entries, _ := sliceAt(u.Object, "metadata", "managedFields")
	for _, entry := range entries {
		if manager = asObject(entry); manager.text("manager") != holdManager {
			continue
		}
		for _, list := range [...][]string{poolsOfTopology, machinePoolsOfTopology} {
			owned, _, _ := unstructured.NestedFieldNoCopy(manager.fields, fieldsPath(list)...)
			for _, set := range asObject(owned).fields {
				if pool := asObject(set); pool.has(entryItself) {
					pools = append(pools, pool)
				}
			}
		}
		if len(pools) > 0 {
			return manager, pools
		}
	}
	return object{}, nil
}

func asObject(value any) object {
	fields, _ := value.(map[string]any)
	return object{fields}
}

// DisownPools edits the managedFields of a Cluster so that Windlass owns only the annotations of the pools that it has deferred. It
// reports whether that is a change.
func DisownPools(u *unstructured.Unstructured) bool {
	_, pools := coOwnedPools(u)
	for _, pool := range pools {
		delete(pool.fields, entryItself)
		delete(pool.fields, entryName)
	}
	return len(pools) > 0
}
