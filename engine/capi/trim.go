// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// keptFields are the fields of spec and status that this package reads.
var keptFields = [...][]string{
	{"spec", "clusterName"},
	{"spec", "controlPlaneRef"},
	{"spec", "machineTemplate", "infrastructureRef"},
	{"spec", "machineTemplate", "spec", "infrastructureRef"},
	{"spec", "paused"},
	{"spec", "replicas"},
	bootstrapRef,
	{"spec", "template", "spec", "infrastructureRef"},
	{"spec", "template", "spec", "version"},
	{"spec", "topology", "class"},
	{"spec", "topology", "classRef", "name"},
	{"spec", "topology", "version"},
	{"spec", "version"},
	{"status", "nodeInfo", "architecture"},
	{"status", "nodeInfo", "kubeletVersion"},
	{"status", "nodeRef", "name"},
	{"status", "phase"},
	{"status", "readyReplicas"},
	{"status", "replicas"},
	{"status", "upToDateReplicas"},
	{"status", "updatedReplicas"},
	{"status", "v1beta2", "workers", "desiredReplicas"},
	{"status", "workers", "desiredReplicas"},
}

// keptControlPlaneFields are read in addition from control planes.
var keptControlPlaneFields = [...][]string{
	{"spec", "infrastructureTemplate"},
	{"spec", "machineTemplate", "infrastructureTemplate"},
	aksChannel,
	k0sStrategy,
	{"spec", "controlPlaneVersion"},
	{"spec", "k0sConfigSpec", "downloadURL"},
	{"spec", "k0sConfigSpec", "preInstalledK0s"},
	{"spec", "kthreesConfigSpec", "version"},
	{"spec", "spec", "channel"},
	{"spec", "spec", "localPath"},
	{"spec", "spec", "revision"},
	{"spec", "spec", "version"},
	{"status", "autoUpgradeVersion"},
	{"status", "externalManagedControlPlane"},
	{"status", "ready"},
	{"status", "version"},
}

// generations are kept only while they differ: they are read for nothing else.
var generations = [...][]string{{"metadata", "generation"}, {"status", "observedGeneration"}}

// keptMetadata are the fields of metadata that are read. Eight fit into the smallest map.
var keptMetadata = [...]string{
	"name", "namespace", "uid", "resourceVersion", "creationTimestamp", "deletionTimestamp", "labels", "annotations", "ownerReferences",
}

// Trim is a cache transform that saves memory: it removes what this package does not read. Never write a trimmed object back; patch
// single annotations instead.
func Trim(obj any) (any, error) {
	u, ok := obj.(*unstructured.Unstructured)
	if !ok {
		return obj, nil
	}
	small := map[string]any{"apiVersion": u.Object["apiVersion"], "kind": u.Object["kind"], "metadata": trimMetadata(u)}
	o := object{u.Object}
	keepSummaries(small, u)
	for _, path := range strategyFields {
		if o.text(path...) == onDelete {
			put(small, onDelete, path...)
		}
	}
	for _, path := range fieldsToKeep(u) {
		if v, found, err := unstructured.NestedFieldNoCopy(u.Object, path...); err == nil && found {
			put(small, v, path...)
		}
	}
	for _, path := range [...][]string{{"status", "conditions"}, {"status", "v1beta2", "conditions"}} {
		if list, is := sliceAt(u.Object, path...); is {
			put(small, append(trimConditions(list), problems(list, u.GetKind())...), path...)
		}
	}
	for _, path := range [...][]string{poolsOfTopology, machinePoolsOfTopology} {
		if list, is := sliceAt(u.Object, path...); is {
			put(small, trimPools(list), path...)
		}
	}
	u.Object = small
	return u, nil
}

// keepSummaries keeps the little that is read of large fields.
func keepSummaries(small map[string]any, u *unstructured.Unstructured) {
	if u.GetKind() == MachinePoolKind {
		put(small, int64(object{u.Object}.readyNodes()), readyNodesField...)
		var refs []any
		for _, name := range ParseMachinePool(u).Nodes {
			refs = append(refs, map[string]any{"name": name})
		}
		put(small, refs, "status", "nodeRefs")
	}
	if pinned := embeddedVersion(u); pinned != "" {
		embedded := asoVersions[u.GetKind()]
		put(small, []any{map[string]any{"kind": embedded.kind, "spec": map[string]any{embedded.field: pinned}}}, "spec", "resources")
	}
}

// problems keeps the conditions of a control plane that its provider's entry in the table names, if they are False.
func problems(all []any, kind string) (small []any) {
	if !strings.HasSuffix(kind, "ControlPlane") {
		return nil
	}
	for _, want := range ProviderOf(kind).Conditions {
		for _, c := range all {
			if fields, _ := c.(map[string]any); fields["type"] == want.Type && fields["status"] == string(False) {
				small = append(small, map[string]any{"type": want.Type, "status": string(False), "reason": fields["reason"], "message": object{fields}.message()})
			}
		}
	}
	return small
}

func fieldsToKeep(u *unstructured.Unstructured) [][]string {
	kept, o := keptFields[:], object{u.Object}
	switch kind := u.GetKind(); {
	case kind == MachinePoolKind:
		kept = append(kept, []string{"status", "versions"})
	case strings.HasSuffix(kind, "ControlPlane"):
		kept = append(kept, keptControlPlaneFields[:]...)
	}
	if path, _ := o.withoutSurge(); path != nil {
		kept = append(kept, path)
	}
	if o.specNotObserved(u.GetGeneration()) || o.topologyStatus(u.GetGeneration()).Stale {
		kept = append(kept, generations[:]...)
	}
	return kept
}

// put sets a field without a copy of the value.
func put(in map[string]any, value any, path ...string) {
	for _, name := range path[:len(path)-1] {
		next, is := in[name].(map[string]any)
		if !is {
			next = map[string]any{}
			in[name] = next
		}
		in = next
	}
	in[path[len(path)-1]] = value
}

func trimMetadata(u *unstructured.Unstructured) map[string]any {
	all, _ := u.Object["metadata"].(map[string]any)
	small := make(map[string]any, len(keptMetadata)-1) // few objects are being deleted
	for _, name := range keptMetadata {
		if v, found := all[name]; found {
			small[name] = v
		}
	}
	if manager := gitOpsManager(u); manager != "" {
		entry := map[string]any{"manager": manager}
		put(entry, map[string]any{}, fieldsPath(VersionField(u.GetKind()))...)
		small["managedFields"] = []any{entry}
	}
	if manager, pools := coOwnedPools(u); len(pools) > 0 {
		kept, _ := sliceAt(small, "managedFields")
		small["managedFields"] = append(kept, manager.fields)
	}
	if annotations, is := small["annotations"].(map[string]any); is {
		delete(annotations, "kubectl.kubernetes.io/last-applied-configuration") // as long as the object
	}
	if owners, is := small["ownerReferences"].([]any); is {
		small["ownerReferences"] = slices.DeleteFunc(owners, func(o any) bool {
			return !slices.Contains(keptOwners, asObject(o).text("kind"))
		})
	}
	return small
}

// keptOwners are the kinds of owners that are read.
var keptOwners = []string{"Cluster", "MachineDeployment", MachinePoolKind, "MachineSet"}

// trimPools keeps names, and the annotations that defer pools.
func trimPools(pools []any) []any {
	small := make([]any, 0, len(pools))
	for _, p := range pools {
		o := asObject(p)
		annotations := map[string]any{}
		for _, key := range [...]string{DeferAnnotation, holdSequenceAnnotation} {
			if o.has("metadata", "annotations", key) {
				annotations[key] = o.text("metadata", "annotations", key)
			}
		}
		small = append(small, map[string]any{"name": o.text("name"), "metadata": map[string]any{"annotations": annotations}})
	}
	return small
}

// trimConditions keeps the conditions that are read. Most objects have the same ones, and share them.
func trimConditions(all []any) []any {
	var small []any
	for _, c := range all {
		fields, _ := c.(map[string]any)
		kind, _ := fields["type"].(string)
		status, _ := fields["status"].(string)
		reason, _ := fields["reason"].(string)
		if kind == topologyReconciled || kind == deleting && status == string(True) {
			small = append(small, map[string]any{
				"type": kind, "status": status, "reason": reason, "message": object{fields}.message(), "observedGeneration": fields["observedGeneration"],
			})
			continue
		}
		if reason != reasonUpdating {
			reason = "" // no other is read
		}
		if shared := keptConditions[condition{kind, status, reason}]; shared != nil {
			small = append(small, shared)
		} else if slices.Contains(readConditions, kind) {
			small = append(small, map[string]any{"type": kind})
		}
	}
	return small
}

type condition struct{ kind, status, reason string }

var readConditions = []string{
	"Available", "EtcdClusterHealthy", "EtcdMemberHealthy", "EtcdPodHealthy", "HealthCheckSucceeded", "MachinesSpecUpToDate", "NodeHealthy",
	"NodeReady", "RemoteConnectionProbe", "RollingOut", "UpToDate", "Updating", "EKSControlPlaneUpdating", "GKEControlPlaneUpdating",
}

// keptConditions are the conditions that objects share.
var keptConditions = func() map[condition]map[string]any {
	all := map[condition]map[string]any{}
	for _, kind := range readConditions {
		for _, status := range []string{"True", "False", "Unknown"} {
			all[condition{kind, status, ""}] = map[string]any{"type": kind, "status": status}
			all[condition{kind, status, reasonUpdating}] = map[string]any{"type": kind, "status": status, "reason": reasonUpdating}
		}
	}
	return all
}()
