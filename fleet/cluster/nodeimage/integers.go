// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package nodeimage

import (
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// This file records which variables of a WorkloadCluster are integers. Its status has all values as strings.

// annotation holds the entries of status.variables that are integers, as FIELD or POOL/FIELD separated by commas.
// +windlass:annotation=Windlass;WorkloadCluster
const annotation = "fleet.windlass.dev/integer-variables"

// RecordIntegers annotates a WorkloadCluster with those of the listed variables that are integers in its Cluster.
func RecordIntegers(wc *metav1.ObjectMeta, cluster capi.Cluster, listed []fleetv1.ClusterVariable) {
	var keys []string
	for _, v := range listed {
		if cluster.HasInteger(v.Pool, v.Name, v.Path) {
			keys = append(keys, key(v.VariableRef))
		}
	}
	if len(keys) == 0 {
		delete(wc.Annotations, annotation)
		return
	}
	metav1.SetMetaDataAnnotation(wc, annotation, strings.Join(keys, ","))
}

// IsInteger reports whether a variable is recorded as an integer.
func IsInteger(wc *fleetv1.WorkloadCluster, ref fleetv1.VariableRef) bool {
	return slices.Contains(strings.Split(wc.Annotations[annotation], ","), key(ref))
}

// CheckIntegers returns an error unless a change can be written to a variable that is an integer.
func CheckIntegers(c fleetv1.VariableChange) error {
	if capi.IsInteger(c.To) {
		return nil
	}
	return fmt.Errorf("variable %s is an integer, and would be %q: use a value such as 101", c.Label(), c.To)
}

func key(ref fleetv1.VariableRef) string {
	if ref.Pool == "" {
		return ref.Field()
	}
	return ref.Pool + "/" + ref.Field()
}
