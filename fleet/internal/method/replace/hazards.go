// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"context"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/observe"
)

// controlPlaneSpec has the settings with which a provider accepts a new version, and then harms the cluster or ignores that version.
// The cache does not keep them.
type controlPlaneSpec struct {
	Replicas        *int32 `json:"replicas"`
	RolloutStrategy *struct {
		Type          string `json:"type"`
		RollingUpdate struct {
			MaxSurge *intstr.IntOrString `json:"maxSurge"`
		} `json:"rollingUpdate"`
	} `json:"rolloutStrategy"`
	MachineTemplate struct {
		Metadata metav1.ObjectMeta `json:"metadata"`
	} `json:"machineTemplate"`
	K0s struct {
		Args []string `json:"args"`
	} `json:"k0sConfigSpec"`
	Talos struct {
		ControlPlane json.RawMessage `json:"controlplane"`
	} `json:"controlPlaneConfig"`
	AKS struct {
		Channel string `json:"upgradeChannel"`
	} `json:"autoUpgradeProfile"`
}

// hazards are the rules for each kind of control plane. A rule returns why the target must not be written; empty if it may.
var hazards = map[string][]func(group, controlPlaneSpec) string{
	"AzureManagedControlPlane": {upgradesAllPools},
	"CK8sControlPlane":         {deletesBeforeSurge, pinsRelease},
	"K0sControlPlane":          {recreatesSingleNode, restartsDespiteTemplate},
	"RKE2ControlPlane":         {deletesBeforeSurge, lacksStrategyType},
	"TalosControlPlane":        {deletesBeforeSurge, pinsImages},
}

// hazard returns why the provider of a node group must not get the target; empty if it may.
func (g group) hazard(ctx context.Context) (string, error) {
	if g.upgrade.State.Provider().Name == "GKE" && g.Version == "" {
		return g.ID() + " has no version, so GKE upgrades it by itself. With one, its provider would try to undo each automatic upgrade: " +
			"remove the cluster from the policy, or set the version that it runs", nil
	}
	rules := hazards[g.GVK.Kind]
	if len(rules) == 0 {
		return "", nil
	}
	object := capi.Object(g.GVK)
	if err := g.upgrade.Writer.Live.Get(ctx, g.Key(), object); err != nil {
		return "", fmt.Errorf("reading %s: %w", g.ID(), err)
	}
	var typed struct {
		Spec controlPlaneSpec `json:"spec"`
	}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, &typed); err != nil {
		return fmt.Sprintf("the spec of %s cannot be read: %v", g.ID(), err), nil
	}
	for _, rule := range rules {
		if why := rule(g, typed.Spec); why != "" {
			return why, nil
		}
	}
	return "", nil
}

// deletesBeforeSurge applies the rule of kubeadm's webhook, which other providers lack.
func deletesBeforeSurge(g group, s controlPlaneSpec) string {
	if r := s.RolloutStrategy; r == nil || r.RollingUpdate.MaxSurge == nil || r.RollingUpdate.MaxSurge.IntValue() > 0 || ptr.Deref(s.Replicas, 1) >= 3 {
		return ""
	}
	return g.ID() + " has fewer than 3 machines, and its provider would try to delete one before it creates the next: " +
		"set spec.rolloutStrategy.rollingUpdate.maxSurge to 1"
}

func lacksStrategyType(g group, s controlPlaneSpec) string {
	if s.RolloutStrategy == nil || s.RolloutStrategy.Type == "RollingUpdate" {
		return ""
	}
	return fmt.Sprintf("spec.rolloutStrategy.type of %s is %q, so its provider would replace no machine: set it to RollingUpdate", g.ID(), s.RolloutStrategy.Type)
}

func pinsRelease(g group, s controlPlaneSpec) string {
	const release = "v1beta2.k8sd.io/in-place-upgrade-release"
	if s.MachineTemplate.Metadata.Annotations[release] == "" {
		return ""
	}
	return observe.PinnedMessage(g.ID(), "spec.machineTemplate.metadata.annotations["+release+"]")
}

// talosImage matches a tagged image of a Kubernetes component, in any of the three forms in which Talos takes its configuration.
var talosImage = regexp.MustCompile(`\b(kubelet|kube-(apiserver|controller-manager|scheduler|proxy))[-a-z0-9]*[:@](v[0-9]|sha256)[-.:\w]*`)

// pinsImages finds a component that keeps its version while the kubelets report the target.
func pinsImages(g group, s controlPlaneSpec) string {
	if image := talosImage.Find(s.Talos.ControlPlane); image != nil {
		return observe.PinnedMessage(g.ID(), "the image "+string(image)+" in spec.controlPlaneConfig.controlplane")
	}
	return ""
}

func recreatesSingleNode(g group, s controlPlaneSpec) string {
	if !slices.Contains(s.K0s.Args, "--single") || g.keepsMachines() {
		return ""
	}
	return g.ID() + " runs k0s with --single, so no new machine could join it: upgrade it with updateStrategy InPlace, and without a new " +
		"template or ClusterClass"
}

// restartsDespiteTemplate covers k0smotron up to 2.0.3, which restarts the machines for a new version even if the template changes too.
func restartsDespiteTemplate(g group, _ controlPlaneSpec) string {
	if !g.RestartsInPlace || !g.changesTemplate() || g.versionWritten() || g.upgrade.AllowsSingleControlPlane() {
		return ""
	}
	return g.ID() + " has updateStrategy InPlace and fewer than 3 machines, and may be unavailable during the upgrade despite its new " +
		"template: set its updateStrategy to Recreate, or upgrade.singleControlPlane: Allow"
}

func upgradesAllPools(g group, s controlPlaneSpec) string {
	if !slices.Contains([]string{"patch", "stable", "rapid"}, s.AKS.Channel) {
		return ""
	}
	return fmt.Sprintf("spec.autoUpgradeProfile.upgradeChannel of %s is %q, so its provider would upgrade all pools at once, regardless of "+
		"windows and Freezes: set it to none or node-image", g.ID(), s.AKS.Channel)
}

func (g group) keepsMachines() bool { return g.imageWritten() && !g.Recreates }
