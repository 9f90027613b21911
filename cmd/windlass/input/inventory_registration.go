// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package input

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// offlineLabel marks a ManagementCluster that is not the registration of a hub.
const offlineLabel, offlineValue = "app.kubernetes.io/created-by", "windlass-inventory"

// IsOffline reports whether a ManagementCluster was made up by Collect, so that its real registration is unknown.
func IsOffline(mc *fleetv1.ManagementCluster) bool { return mc.Labels[offlineLabel] == offlineValue }

// Unregistered removes the access that an inventory without a hub has made up. Its management clusters may not be registered at all.
func Unregistered(s model.Snapshot) model.Snapshot {
	s.ManagementClusters = slices.Clone(s.ManagementClusters)
	for i, mc := range s.ManagementClusters {
		if IsOffline(mc) {
			s.ManagementClusters[i] = &fleetv1.ManagementCluster{ObjectMeta: mc.ObjectMeta, Status: mc.Status}
		}
	}
	return s
}

// managementCluster returns a registration that allows both upgrade methods, so that a plan shows the full effect of a policy.
func managementCluster(name, namespace string, now time.Time) *fleetv1.ManagementCluster {
	mc := &fleetv1.ManagementCluster{
		Namespace: namespace, Name: name, Labels: map[string]string{offlineLabel: offlineValue},
		Spec: fleetv1.ManagementClusterSpec{
			KubeconfigSecretRef: fleetv1.SecretRef{Name: name}, Access: fleetv1.AccessUpgrade, ClusterAPI: true, RollbackPatches: true,
			GuardVersions: true,
		},
	}
	mc.SetGroupVersionKind(fleetv1.GroupVersion.WithKind("ManagementCluster"))
	mc.Status.Conditions = []metav1.Condition{{
		Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue, Reason: "Available", LastTransitionTime: metav1.NewTime(now),
		Message: "read by windlass inventory",
	}}
	return mc
}

// allowImages adds the variables and the machine templates of clusters to a registration.
func allowImages(mc *fleetv1.ManagementCluster, clusters []*fleetv1.WorkloadCluster) {
	var fields, kinds []string
	for _, wc := range clusters {
		for _, v := range wc.Status.Variables {
			fields = append(fields, v.Field())
		}
		for _, group := range model.NodeGroupsOf(wc, policy.ControlPlaneFirst) {
			if source := group.KubeletSource; source != nil && source.TemplateKind != "" && wc.Status.ClusterClass == "" {
				kinds = append(kinds, source.TemplateKind)
			}
		}
	}
	extend(mc, &mc.Spec.Variables, fields)
	extend(mc, &mc.Spec.CopyTemplates, kinds)
}

// extend appends entries to a list of a registration if its CRD accepts them, since the other commands validate their input.
func extend(mc *fleetv1.ManagementCluster, list *[]string, entries []string) {
	for _, entry := range slices.Compact(slices.Sorted(slices.Values(entries))) {
		previous := *list
		*list = append(*list, entry)
		if !isValid(mc) {
			*list = previous
		}
	}
}

func isValid(mc *fleetv1.ManagementCluster) bool {
	object, err := runtime.DefaultUnstructuredConverter.ToUnstructured(mc)
	if err != nil {
		return false
	}
	refused, err := Admit(object)
	return err == nil && len(refused) == 0
}
