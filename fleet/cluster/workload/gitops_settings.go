// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/policy/text"
)

// The hub holds the pools of a cluster while its commit is applied, and a held pool does not become ready. A tool that waits for it times
// out, and a HelmRelease that then remediates downgrades the control plane, or with the strategy uninstall deletes the Cluster.
//
// This file finds such settings before the push. One refuses the cluster only if the harm is certain. A long interval, for example, is
// only a warning, because a webhook may trigger the tool.

// difference is a setting in which an object differs from the configurations in docs/platforms/gitops.md.
type difference struct {
	// text continues the name of the object.
	text string
	// advice is how to change the setting, if text does not end with that. patch does it, as a JSON merge patch of the object.
	advice, patch string
	// certain means that a commit would fail or be unsafe.
	certain bool
	// delays means that a commit may arrive only after syncTimeout.
	delays bool
}

// rules each compare one setting. They return zero if it is known to work. A status has limited room, so the delays are first.
var rules = []func(Tool, object) difference{
	otherRevision, slowValues, helmUpgrade, clientSideApply, kustomizationWait, manualSync, otherRepository, unsignedCommits, slowSource,
}

// differences describes the settings of the tool that a function selects.
func (t Tool) differences(selects func(difference) bool) (all []string) {
	for _, rule := range rules {
		for _, o := range t.chain {
			if d := rule(t, o); d.text != "" && selects(d) {
				all = append(all, o.ref.String()+" "+strings.TrimSuffix(d.text+"; "+d.advice, "; "))
			}
		}
	}
	return all
}

// Fix is a change of one object of a tool that needs no decision of the user.
type Fix struct {
	Object ToolRef
	// Cause continues the name of the object, and Patch is a JSON merge patch of that.
	Cause, Patch string
}

// Fixes omits the settings that only a user can choose, such as automated sync, an interval or a branch.
func (t Tool) Fixes() (all []Fix) {
	for _, o := range t.chain {
		for _, rule := range rules {
			if d := rule(t, o); d.patch != "" {
				all = append(all, Fix{o.ref, d.text, d.patch})
			}
		}
	}
	return all
}

// exceedsTimeout describes a delay that is longer than syncTimeout; empty for any other.
func (t Tool) exceedsTimeout(delay time.Duration) string {
	if limit := t.syncTimeout(); delay > limit {
		return fmt.Sprintf("%s, which exceeds syncTimeout (%s)", text.Duration(delay), text.Duration(limit))
	}
	return ""
}

// helmWaits is false for the strategy of Helm 3, which ignores custom resources.
func (o object) helmWaits() bool {
	return o.ref.Kind == helmRelease && !o.Spec.Upgrade.DisableWait && o.Spec.WaitStrategy.Name != "legacy"
}

// helmTimeout is how long a HelmRelease waits before it takes the next values.
func (o object) helmTimeout() time.Duration {
	return cmp.Or(o.Spec.Upgrade.Timeout.Duration, o.Spec.Timeout.Duration, 5*time.Minute)
}

func (o object) remediates() bool {
	remediation := o.Spec.Upgrade.Remediation
	configured := remediation.Retries != 0 || remediation.RemediateLastFailure
	return configured && o.Spec.Upgrade.Strategy.Name != "RetryOnFailure"
}

const retryOnFailure = "set its spec.upgrade.strategy.name to RetryOnFailure"

// helmUpgrade finds a wait, which a held pool never satisfies, and a remediation.
func helmUpgrade(t Tool, o object) difference {
	const (
		noWait  = `"disableWait":true`
		retries = `"strategy":{"name":"RetryOnFailure"}`
	)
	patch := func(fields ...string) string { return `{"spec":{"upgrade":{` + strings.Join(fields, ",") + `}}}` }
	d := difference{advice: retryOnFailure, patch: patch(retries)}
	if o.helmWaits() && t.installsCluster(o) {
		d.advice += ", and spec.upgrade.disableWait to true"
		d.patch = patch(noWait, retries)
	}
	switch {
	case o.remediates() && !t.installsCluster(o):
		d.text = "has spec.upgrade.remediation, so a failed upgrade may undo a commit or delete what it has installed"
	case o.remediates() && o.Spec.Upgrade.Remediation.Strategy == "uninstall":
		d.text = "has spec.upgrade.remediation.strategy: uninstall, so one rejected write would delete the cluster"
		d.certain = true
	case o.helmWaits() && o.remediates():
		d.text = "waits for the machines and has spec.upgrade.remediation, so it would time out and undo the upgrade of the control plane"
		d.certain = true
	case o.remediates():
		d.text = "has spec.upgrade.remediation, so one rejected write would undo the upgrade of the control plane"
	case o.helmWaits() && t.appliesCluster(o):
		return difference{
			text: "waits for the machines, so it will report an upgrade as failed", advice: "set its spec.upgrade.disableWait to true", patch: patch(noWait),
		}
	default:
		return difference{}
	}
	return d
}

func (t Tool) appliesCluster(o object) bool { return o.ref == t.chain[0].ref }

// installsCluster reports whether a HelmRelease applies the cluster, directly or through other HelmReleases. One that applies only a
// ConfigMap or an Application need not wait for the machines.
func (t Tool) installsCluster(o object) bool {
	next := t.chain[0].ref
	for _, link := range t.chain {
		if link.ref != next || link.ref.Kind != helmRelease {
			return false
		}
		if link.ref == o.ref {
			return true
		}
		next = link.parent
	}
	return false
}

// slowValues is never certain, because a flag of helm-controller or a webhook can replace the label.
func slowValues(t Tool, o object) (d difference) {
	late := t.exceedsTimeout(o.Spec.Interval.Duration)
	const fix = "the label " + watchLabel + ": Enabled, unless helm-controller's --watch-configs-label-selector matches it"
	for _, v := range o.values {
		switch {
		case late == "", v.prompt:
		case v.read:
			return difference{delays: true, text: fmt.Sprintf("may read the marked values of %s only every %s; give that %s", v.ref, late, fix)}
		default:
			d.text = fmt.Sprintf("has an interval of %s, and values from %s, which the hub cannot read; if that has markers, it needs %s", late, v.ref, fix)
		}
	}
	return d
}

const serverSideOption = "ServerSideApply=true"

func (o object) syncsServerSide(cluster capi.Meta) bool {
	return slices.Contains(o.Spec.SyncPolicy.SyncOptions, serverSideOption) ||
		strings.Contains(cluster.Annotations["argocd.argoproj.io/sync-options"], serverSideOption)
}

func clientSideApply(t Tool, o object) difference {
	if !t.clientSide || !t.appliesCluster(o) {
		return difference{}
	}
	d := difference{
		text:   "uses client-side apply, which can remove the holds on the pools of a ClusterClass",
		advice: "set its spec.upgrade.serverSideApply to enabled", patch: `{"spec":{"upgrade":{"serverSideApply":"enabled"}}}`,
	}
	if o.ref.Kind == application {
		options, _ := json.Marshal(append([]string{serverSideOption}, o.Spec.SyncPolicy.SyncOptions...)) // Strings cannot fail.
		d.advice = "add " + serverSideOption + " to its spec.syncPolicy.syncOptions"
		d.patch = `{"spec":{"syncPolicy":{"syncOptions":` + string(options) + `}}}`
	}
	return d
}

// healthTimeout is how long a Kustomization checks its objects before it takes the next commit.
func (o object) healthTimeout() time.Duration {
	return cmp.Or(o.Spec.Timeout.Duration, o.Spec.Interval.Duration-30*time.Second)
}

func kustomizationWait(t Tool, o object) difference {
	if !o.Spec.Wait || !t.appliesCluster(o) {
		return difference{}
	}
	d := difference{
		text:   "has wait: true, so it is not ready while a pool is held, and those that depend on it get no changes meanwhile",
		advice: "remove spec.wait", patch: `{"spec":{"wait":false}}`,
	}
	if late := t.exceedsTimeout(o.healthTimeout()); late != "" {
		d.text = "has wait: true, so a held pool delays the commits of all its clusters by up to " + late
		d.advice += ", or shorten spec.timeout"
	}
	return d
}

func manualSync(_ Tool, o object) difference {
	if !o.syncsByHand() {
		return difference{}
	}
	return difference{text: "has no spec.syncPolicy.automated, so the control plane is upgraded whenever it is synced, even outside a window"}
}
