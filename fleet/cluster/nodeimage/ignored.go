// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package nodeimage

import (
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// ignoredAnnotation holds the variables that the hub has changed, separated by commas, if the ClusterClass ignores all of them.
// +windlass:annotation=Windlass;WorkloadCluster
const ignoredAnnotation = "fleet.windlass.dev/ignored-variables"

// RecordIgnored annotates a WorkloadCluster with the changed variables that its ClusterClass ignores.
func RecordIgnored(wc *metav1.ObjectMeta, fields []string) {
	if len(fields) == 0 {
		delete(wc.Annotations, ignoredAnnotation)
		return
	}
	metav1.SetMetaDataAnnotation(wc, ignoredAnnotation, fleetv1.Bound(strings.Join(fields, ",")))
}

// IgnoresVariables reports whether the machines of a cluster have neither the new nor the previous values of its changed variables.
func IgnoresVariables(wc *fleetv1.WorkloadCluster) bool {
	return wc.Annotations[ignoredAnnotation] != ""
}
