// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// This file has the rows about one planned upgrade that starts, but may not go as its user expects.

func overruledDeferral(in *Input, u next.Planned) List {
	if !u.OverrulesDeferral {
		return nil
	}
	wc, request, until := u.Cluster, "holds it", "…"
	if wc.Status.Hold == "" {
		request = "defers it until " + text.Time(wc.Status.DeferUntil.In(in.Now.Location()))
		until = wc.Status.DeferUntil.UTC().Format(time.RFC3339)
	}
	limit := cmp.Or(u.Upgrade.Spec.Upgrade.DeferralMax, &metav1.Duration{Duration: fleetv1.DefaultDeferralMax})
	message := fmt.Sprintf("its owner %s, but policy %s upgrades it from %s on, because deferral.max is %s",
		request, u.Policy.Name, text.Date(u.Start.In(in.Now.Location())), text.Setting(limit.Duration))
	return withSteps(wc.Path(), message, advice.Step{
		When: "To prevent that:", Verb: "freeze", Flags: []string{"--cluster=" + wc.Path(), "--until=" + until}, Namespace: wc.Namespace,
	})
}

func skip(when string, wc *fleetv1.WorkloadCluster, rollout string) advice.Step {
	return advice.Step{When: when, Verb: "skip", Args: []string{rollout}, Clusters: []string{wc.Path()}, Namespace: wc.Namespace}
}

func overlaps(in *Input) (all List) {
	for _, o := range in.Overlaps {
		if o.Undecided {
			all = append(all, about(o.Cluster.Path(), "policy "+o.Other+" selects it too, and whichever is ready first upgrades it, whatever their priorities")...)
			continue
		}
		message := fmt.Sprintf("policies %s and %s both select it, and %[1]s upgrades it first, without the windows and approvals of %[2]s. "+
			"A priority counts only while both could start it", o.First, o.Other)
		steps := []advice.Step{{
			When: "To leave it to " + o.Other + ", remove it from spec.clusters:",
			Tool: advice.Kubectl, Verb: "edit", Args: []string{"rolloutpolicy", o.First}, Namespace: o.Cluster.Namespace,
		}}
		if o.Rollout != "" {
			steps = append(steps, skip("Then remove it from the running rollout:", o.Cluster, o.Rollout))
		}
		all = append(all, withSteps(o.Cluster.Path(), message, steps...)...)
	}
	return all
}

func pausedPools(in *Input, u next.Planned) string {
	if u.PausedUntil.IsZero() || !u.Traits().WritesVersion {
		return ""
	}
	message := "its upgrade does not finish in one window, so its unfinished pools stay paused until " + text.Time(u.PausedUntil.In(in.Now.Location())) +
		". Cluster API neither scales nor remediates them meanwhile"
	if !u.Upgrade.Spec.Upgrade.FinishInWindow {
		message += ". Remove upgrade.finishInWindow: false, so that a cluster which fits into a whole window waits for one"
	}
	return message
}

func skippedWindows(in *Input, u next.Planned) string {
	if u.SkipsUntil.IsZero() {
		return ""
	}
	return "to finish in one window, it skips all shorter windows until " + text.Date(u.SkipsUntil.In(in.Now.Location())) +
		". Make the frequent windows longer, or set upgrade.finishInWindow: false"
}

func canaryIsHost(in *Input) List {
	hosts := model.NewHosts(model.ByName(in.ManagementClusters))
	return ofUpgrade(func(_ *Input, u next.Planned) string {
		if role := hosts.Role(u.Cluster); role != "" && u.Upgrade.Spec.Wave == fleetv1.WaveCanaries {
			return "this canary runs " + role + ", so its failure could stop the upgrades and the repair of other clusters: choose another canary"
		}
		return ""
	})(in)
}

func unpublishedImage(in *Input, u next.Planned) List {
	runs, catalog := model.OldestKubelet(u.Cluster), u.Policy.Spec.Target.Catalog()
	if len(u.MissingValues) == 0 || model.ByName(in.Catalogs)[catalog] == nil || !version.LaterMinor(u.Assumed, runs) {
		return nil
	}
	add := advice.Step{When: "Publish it:", Verb: "catalog add", Args: []string{catalog, u.Assumed}, Namespace: u.Cluster.Namespace}
	if version.OnlyMinor(u.Assumed) {
		add.Args[1] += ".…"
	}
	for _, name := range u.MissingValues {
		add.Flags = append(add.Flags, "--value", name+"=…")
	}
	all := withSteps(u.Cluster.Path(), "the node image of "+u.Assumed+" is not in VersionCatalog "+catalog+" yet", add)
	all[0].Obstacle.Unread = true
	return all
}

// unreadImage is only a doubt, because the hub plans such a cluster, and reads its template before it starts.
func unreadImage(_ *Input, u next.Planned) string {
	if _, err := model.ImageChanges(u.Upgrade.Spec.ClusterAPI, u.Cluster); errors.Is(err, nodeimage.ErrUnread) {
		return "unless the inventory is only incomplete, " + err.Error()
	}
	return ""
}

// unsetVariables names each variable that may keep an old node image.
func unsetVariables(_ *Input, u next.Planned) (all List) {
	wc, repo := u.Cluster, u.Upgrade.Spec.Repository
	if !u.Traits().WritesVersion || len(wc.Status.Variables) == 0 {
		return nil
	}
	seen := slices.Clone(u.Upgrade.Spec.ClusterAPI.VariableList())
	for _, v := range append(ImageVariables(wc), hiddenVariables(wc)...) {
		markerCanSet := repo != nil && (len(repo.Values) > 0 || HasVersion(wc, v.Value))
		isStockImage := KubeletSource(wc) == FromDownload && !HasVersion(wc, v.Value)
		if HasImage(seen, v.Field()) || markerCanSet || isStockImage {
			continue
		}
		seen = append(seen, v)
		all = append(all, about(wc.Path(), describeUnset(wc, v))...)
	}
	return all
}

func describeUnset(wc *fleetv1.WorkloadCluster, v fleetv1.ClusterVariable) string {
	problem, fix := "looks like a node image", "add it to target.clusterAPI.variables"
	switch {
	case v.Value == "":
		problem = "contains the current version or looks like a node image"
		fix += ", which can set a plain name or an integer up to six keys deep and outside lists, or let the ClusterClass derive it"
	case HasVersion(wc, v.Value):
		problem = "contains the current version"
	}
	return fmt.Sprintf("variable %s %s, and the policy does not set it, so new machines may get the old image; %s", v.Field(), problem, fix)
}

// replacedControlPlane is nil unless a real or simulated rollout has Cluster API replace the machines of a cluster.
func replacedControlPlane(u next.Planned) *fleetv1.OwnerStatus {
	if u.Assumed != "" || !u.Traits().WritesVersion {
		return nil
	}
	return u.Cluster.Status.ControlPlane
}

func smallControlPlane(_ *Input, u next.Planned) string {
	if cp := replacedControlPlane(u); cp == nil || cp.Hosted || cp.Replicas >= 3 {
		return ""
	}
	return "the control plane has fewer than 3 machines, so one failed machine can cost etcd its quorum during the replacement"
}

func machinePoolImage(_ *Input, u next.Planned) string {
	isPool := func(o fleetv1.OwnerStatus) bool { return o.Kind == capi.MachinePoolKind }
	if replacedControlPlane(u) == nil || !slices.ContainsFunc(u.Cluster.Status.Pools, isPool) {
		return ""
	}
	t, class := UpgradeTarget(u.Upgrade, u.Rollout.Spec.Target), u.Cluster.Status.ClusterClass
	getsTemplate := class == "" && t.WorkerTemplate != ""
	getsClass := class != "" && t.ClusterClass != "" && t.ClusterClass != class
	if !getsTemplate && !getsClass {
		return ""
	}
	return "templates.workers does not apply to a MachinePool, and only its kubelet versions are verified, not its node image"
}

func providerChoosesPatch(_ *Input, u next.Planned) string {
	cp := replacedControlPlane(u)
	if cp == nil || !capi.ProviderOf(cp.Kind).ChoosesPatch || version.Fits(version.MinorOf(u.Version())+".0", u.Version()) {
		return ""
	}
	return "the provider chooses the patch version, so only the minor version is verified"
}
