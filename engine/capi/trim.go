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
	{"spec", "controlPlaneEndpoint"},
	{"spec", "controlPlaneRef"},
	{"spec", "machineTemplate", "infrastructureRef"},
	{"spec", "machineTemplate", "spec", "infrastructureRef"},
	{"spec", "paused"},
	{"spec", "providerID"},
	{"spec", "replicas"},
	bootstrapRef,
	workerRelease,
	drainTimeoutField,
	drainTimeoutFieldV1beta1,
	drainStartField,
	{"spec", "template", "spec", "infrastructureRef"},
	{"spec", "template", "spec", "version"},
	{"spec", "topology", "class"},
	{"spec", "topology", "classNamespace"},
	{"spec", "topology", "classRef", "name"},
	{"spec", "topology", "classRef", "namespace"},
	{"spec", "topology", "version"},
	{"spec", "version"},
	{"status", "certificatesExpiryDate"},
	{"status", "nodeInfo", "architecture"},
	{"status", "nodeInfo", "kernelVersion"},
	{"status", "nodeInfo", "kubeletVersion"},
	{"status", "nodeInfo", "osImage"},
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
	controlPlaneRelease,
	k0sStrategy,
	renewalFields[0],
	renewalFields[1],
	airGappedFields[0],
	airGappedFields[1],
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
}

// generations are kept only while they differ, because they are only ever compared.
var generations = [...][]string{{"metadata", "generation"}, {"status", "observedGeneration"}}

// keptMetadata are the fields of metadata that are read. Eight fit into the smallest map.
var keptMetadata = [...]string{
	"name", "namespace", "uid", "resourceVersion", "creationTimestamp", "deletionTimestamp", "labels", "annotations", "ownerReferences",
}

// Trim is a cache transform that saves memory: it removes the fields that this package does not read. Never write a
// trimmed object back; patch single annotations instead.
func Trim(obj any) (any, error) {
	u, ok := obj.(*unstructured.Unstructured)
	if !ok {
		return obj, nil
	}
	clients := ClientsOf(u) // before trimMetadata removes annotations and owners
	trimmed := map[string]any{"apiVersion": u.Object["apiVersion"], "kind": u.Object["kind"], "metadata": trimMetadata(u)}
	if clients != (Clients{}) {
		trimmed[clientsField] = clients.encode()
	}
	o := object{u.Object}
	keepSummaries(trimmed, u)
	o.keepVariables(object{trimmed}, clusterVariables, o.versionNumber())
	o.keepVariables(object{trimmed}, controlPlaneOverrides, o.versionNumber())
	for _, path := range strategyFields {
		if o.text(path...) == onDelete {
			setField(trimmed, onDelete, path...)
		}
	}
	for _, path := range fieldsToKeep(u) {
		if v, found, err := unstructured.NestedFieldNoCopy(u.Object, path...); err == nil && found {
			setField(trimmed, v, path...)
		}
	}
	for _, path := range [...][]string{{"status", "conditions"}, {"status", "v1beta2", "conditions"}} {
		if list, is := sliceAt(u.Object, path...); is {
			setField(trimmed, append(trimConditions(list), failedConditions(list, u.GetKind())...), path...)
		}
	}
	for _, path := range [...][]string{poolsOfTopology, machinePoolsOfTopology} {
		if list, is := sliceAt(u.Object, path...); is {
			setField(trimmed, trimPools(list, o.versionNumber()), path...)
		}
	}
	u.Object = trimmed
	return u, nil
}

// keepSummaries reduces large fields to the parts that this package reads.
func keepSummaries(trimmed map[string]any, u *unstructured.Unstructured) {
	if since := (object{u.Object}).upToDateTransition(); since != "" {
		trimmed[upToDateField] = since
	}
	if strings.HasSuffix(u.GetKind(), "ControlPlane") {
		trimmed[configHashField] = configHash(u)
		keepFlags(object{trimmed}, u)
		keepSettings(object{trimmed}, u)
		if oldest := (object{u.Object}).oldestReported(); oldest != "" {
			setField(trimmed, oldest, "status", "version")
		}
	}
	if config := ParseSnapConfig(u); config != nil && config.Held {
		trimmed[snapHeldField] = true
	}
	if u.GetKind() == "Machine" {
		object{u.Object}.keepMachineProblem(object{trimmed})
		object{u.Object}.keepUpdate(object{trimmed})
	}
	if u.GetKind() == MachinePoolKind {
		if ready, counted := (object{u.Object}).readyNodes(); counted {
			setField(trimmed, int64(ready), readyNodesField...)
		}
		var refs []any
		for _, name := range ParseMachinePool(u).Nodes {
			refs = append(refs, map[string]any{"name": name})
		}
		setField(trimmed, refs, "status", "nodeRefs")
	}
	if pinned := embeddedVersion(u); pinned != "" {
		embedded := asoVersions[u.GetKind()]
		setField(trimmed, []any{map[string]any{"kind": embedded.kind, "spec": map[string]any{embedded.field: pinned}}}, "spec", "resources")
	}
}

// failedConditions keeps the conditions of a control plane that its provider's entry in the table names, if they are False.
func failedConditions(all []any, kind string) (trimmed []any) {
	if !strings.HasSuffix(kind, "ControlPlane") {
		return nil
	}
	for _, want := range ProviderOf(kind).Conditions {
		for _, c := range all {
			if fields, _ := c.(map[string]any); fields["type"] == want.Type && fields["status"] == string(False) {
				trimmed = append(trimmed, map[string]any{
					"type": want.Type, "status": string(False), "reason": fields["reason"], "message": object{fields}.message(),
				})
			}
		}
	}
	return trimmed
}

func fieldsToKeep(u *unstructured.Unstructured) [][]string {
	kept, o := keptFields[:], object{u.Object}
	switch kind := u.GetKind(); {
	case kind == MachinePoolKind:
		kept = append(kept, []string{"status", "versions"})
	case strings.HasSuffix(kind, "ControlPlane"):
		kept = append(kept, keptControlPlaneFields[:]...)
	}
	if path := o.earlyAddresses(); path != nil {
		kept = append(kept, path)
	}
	if path, _ := o.withoutSurge(); path != nil {
		kept = append(kept, path)
	}
	if o.specNotObserved(u.GetGeneration()) || o.topologyStatus(u.GetGeneration()).Stale {
		kept = append(kept, generations[:]...)
	}
	return kept
}

// setField sets a field without a copy of the value.
func setField(in map[string]any, value any, path ...string) {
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
	trimmed := make(map[string]any, len(keptMetadata)-1) // few objects are being deleted
	for _, name := range keptMetadata {
		if v, found := all[name]; found {
			trimmed[name] = v
		}
	}
	if manager := gitOpsManager(u); manager != "" {
		entry := map[string]any{"manager": manager}
		setField(entry, map[string]any{}, fieldsPath(VersionField(u.GetKind()))...)
		trimmed["managedFields"] = []any{entry}
	}
	if manager, pools := coOwnedPools(u); len(pools) > 0 {
		kept, _ := sliceAt(trimmed, "managedFields")
		trimmed["managedFields"] = append(kept, manager.fields)
	}
	if annotations, is := trimmed["annotations"].(map[string]any); is {
		delete(annotations, "kubectl.kubernetes.io/last-applied-configuration") // it is as large as the object itself
	}
	if owners, is := trimmed["ownerReferences"].([]any); is {
		trimmed["ownerReferences"] = slices.DeleteFunc(owners, func(o any) bool {
			return !slices.Contains(keptOwners, asObject(o).text("kind"))
		})
	}
	return trimmed
}

// keptOwners are the kinds of owners that are read.
var keptOwners = []string{"Cluster", "MachineDeployment", MachinePoolKind, "MachineSet"}

// trimPools keeps names, overrides, and the annotations that defer pools.
func trimPools(pools []any, version string) []any {
	trimmed := make([]any, 0, len(pools))
	for _, p := range pools {
		o := asObject(p)
		annotations := map[string]any{}
		for _, key := range [...]string{DeferAnnotation, holdSequenceAnnotation} {
			if o.has("metadata", "annotations", key) {
				annotations[key] = o.text("metadata", "annotations", key)
			}
		}
		kept := map[string]any{"name": o.text("name"), "metadata": map[string]any{"annotations": annotations}}
		if replicas := o.count("replicas"); replicas != nil && annotations[DeferAnnotation] == DeferredByWindlass {
			kept["replicas"] = int64(*replicas)
		}
		if own := o.text("version"); own != "" {
			kept["version"] = own
		}
		o.keepVariables(object{kept}, poolOverrides, version)
		trimmed = append(trimmed, kept)
	}
	return trimmed
}

// trimConditions keeps the conditions that are read. Most objects have the same ones, and share them.
func trimConditions(all []any) []any {
	var trimmed []any
	for _, c := range all {
		fields, _ := c.(map[string]any)
		kind, _ := fields["type"].(string)
		status, _ := fields["status"].(string)
		reason, _ := fields["reason"].(string)
		if kind == topologyReconciled || kind == deleting && status == string(True) {
			trimmed = append(trimmed, map[string]any{
				"type": kind, "status": status, "reason": reason, "message": object{fields}.message(), "observedGeneration": fields["observedGeneration"],
			})
			continue
		}
		if reason == reasonAwaitsRemediation || reason == reasonNodeSilent {
			trimmed = append(trimmed, map[string]any{"type": kind, "status": status, "reason": reason})
			continue
		}
		if reason != reasonUpdating {
			reason = "" // no other reason is read
		}
		if shared := keptConditions[condition{kind, status, reason}]; shared != nil {
			trimmed = append(trimmed, shared)
		} else if slices.Contains(readConditions, kind) {
			trimmed = append(trimmed, map[string]any{"type": kind})
		}
	}
	return trimmed
}

const reasonAwaitsRemediation, reasonNodeSilent = "WaitingForRemediation", "NodeReadyUnknown"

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
