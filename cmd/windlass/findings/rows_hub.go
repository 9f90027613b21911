// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
)

// This file has the rows about a running hub that require no action yet.

func ignoredChecks(in *Input) List {
	samples := map[string][]*fleetv1.CheckRun{}
	for _, run := range in.CheckRuns {
		if run.Spec.RecordsBaseline && run.Status.Baseline == nil {
			samples[run.Spec.ClusterUpgrade] = append(samples[run.Spec.ClusterUpgrade], run)
		}
	}
	if len(samples) == 0 {
		return nil
	}
	return eachCluster(func(_ *Input, wc *fleetv1.WorkloadCluster) (all List) {
		for _, cu := range in.UpgradesOf(wc.Namespace, wc.Path()) {
			ro := in.Rollout(cu.Namespace, cu.Spec.Rollout.Name)
			if ro == nil || len(samples[cu.Name]) == 0 {
				continue
			}
			for _, check := range model.NewChecks(ro, ro.Status.Checks, nil, samples[cu.Name]).IgnoredBetweenMachines(cu) {
				all = append(all, about(wc.Path(), "check "+check+" is ignored between its machines, because it has failed since before the upgrade. "+
					"It applies again from its first pass, and after the last machine. To make a cluster wait for it instead, also run it at BeforeCluster")...)
			}
		}
		return all
	})(in)
}

func endOfLife(in *Input) List {
	messages := advice.EndOfLifeUnderWay(in.State, in.Now)
	return ofCluster(func(_ *Input, wc *fleetv1.WorkloadCluster) string { return messages[wc] })(in)
}

// unreadDates relies on the fact that an available catalog has a message only then.
func unreadDates(in *Input) (all List) {
	for _, c := range in.Catalogs {
		ready := meta.FindStatusCondition(c.Status.Conditions, fleetv1.ReadyCondition)
		if ready != nil && ready.Reason == fleetv1.AvailableReason && ready.Message != "" {
			all = append(all, about(in.name("VersionCatalog", c), ready.Message+
				". Patching continues, but an end of life may go unreported; if this lasts, replace the URL with dates in spec.minors")...)
		}
	}
	return all
}

func briefOutages(in *Input) (all List) {
	for _, item := range advice.BriefOutages(in.State, in.Now) {
		all = append(all, about(item.What, item.Causes[0].Why.Message+". The hub keeps retrying")...)
	}
	return all
}

func outdatedGuards(in *Input) (all List) {
	for _, mc := range in.ManagementClusters {
		if mc.Spec.GuardVersions && mc.Status.GuardOutdated {
			all = append(all, withSteps(in.name("management cluster", mc), "its guard lacks rules of this release, so the hub reverts no late commit by default",
				register(mc, "To update it:", "--guard-versions"))...)
		}
	}
	return all
}

func unknownHost(in *Input, wc *fleetv1.WorkloadCluster) string {
	name := wc.Status.RunsManagementCluster
	if name == "" || in.ManagementCluster(wc.Namespace, name) != nil {
		return ""
	}
	return fmt.Sprintf("its annotation %s is %q: use the name of a ManagementCluster in namespace %s, such as %s",
		fleetv1.RunsManagementClusterAnnotation, name, wc.Namespace, wc.Spec.ManagementCluster)
}
