// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Settings are the fields of a control plane with which its provider accepts a new version, and then harms the cluster or ignores
// that version. The WorkloadCluster API describes each.
type Settings struct {
	NoSurge, NoRollingUpdate, Single, Recreates bool
	PinnedField, PinnedBy                       string
	UpgradeChannel, Datastore, EtcdTag          string
}

var (
	rolloutStrategy = []string{"spec", "rolloutStrategy"}
	datastoreType   = []string{"spec", "spec", "controlPlane", "datastoreType"}
	etcdImageTag    = []string{"spec", "kubeadmConfigSpec", "clusterConfiguration", "etcd", "local", "imageTag"}
)

// settingsField holds the Settings in a trimmed object, as JSON. Most control planes have none.
const settingsField = "settings"

func settingsOf(u *unstructured.Unstructured) (s Settings) {
	o := object{u.Object}
	if o.has(configHashField) { // It is trimmed.
		_ = json.Unmarshal([]byte(o.text(settingsField)), &s) // An empty text leaves the zero value.
		return s
	}
	switch u.GetKind() {
	case "KubeadmControlPlane":
		s.EtcdTag = o.text(etcdImageTag...)
	case "CK8sControlPlane":
		s.NoSurge = o.lacksSurge()
		s.Datastore = o.text(datastoreType...)
		if TemplateRelease(u) != "" {
			s.PinnedField = "spec.machineTemplate.metadata.annotations[v1beta2.k8sd.io/in-place-upgrade-release]"
		}
	case "RKE2ControlPlane":
		s.NoSurge = o.lacksSurge()
		s.NoRollingUpdate = o.has(rolloutStrategy...) && o.descend(rolloutStrategy).text("type") != "RollingUpdate"
	case talosKind:
		s.NoSurge = o.lacksSurge()
		s.PinnedField = pinnedTalosImage(u)
	case "K0sControlPlane":
		args, _, _ := unstructured.NestedStringSlice(u.Object, "spec", "k0sConfigSpec", "args")
		s.Single = slices.Contains(args, "--single")
		s.Recreates = strings.HasPrefix(o.text(k0sStrategy...), "Recreate")
	case "AzureManagedControlPlane":
		s.UpgradeChannel = o.text(aksChannel...)
	case "AzureASOManagedControlPlane":
		s.UpgradeChannel = embeddedResource(u).text(aksChannel...)
	case "GCPManagedControlPlane":
		s.UpgradeChannel = o.text("spec", "releaseChannel")
	case "AWSManagedControlPlane":
		s.UpgradeChannel = o.text("spec", "upgradePolicy")
	}
	return s
}

// lacksSurge reads the maxSurge of a control plane as providers do, for which a percentage is zero.
func (o object) lacksSurge() bool {
	limits := o.descend(rolloutStrategy).descend([]string{"rollingUpdate"})
	if n := limits.count("maxSurge"); n != nil {
		return *n <= 0
	}
	n, _ := strconv.Atoi(limits.text("maxSurge"))
	return limits.has("maxSurge") && n <= 0
}

func keepSettings(trimmed object, u *unstructured.Unstructured) {
	if s := settingsOf(u); s != (Settings{}) {
		encoded, _ := json.Marshal(s) // It has only strings and booleans.
		setField(trimmed.fields, string(encoded), settingsField)
	}
}
