// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// rollingUpdateFields are where v1beta2 and v1beta1 have the limits of a MachineDeployment's rollout.
var rollingUpdateFields = [...][]string{{"spec", "rollout", "strategy", "rollingUpdate"}, {"spec", "strategy", "rollingUpdate"}}

// withoutSurge returns the path and the limits of a rolling update whose maxSurge is zero; no path if it is not.
func (o object) withoutSurge() (path []string, limits object) {
	for _, path := range rollingUpdateFields {
		value, _, _ := unstructured.NestedFieldNoCopy(o.fields, path...)
		if limits := asObject(value); limits.has("maxSurge") && limits.scaled("maxSurge", 100) == 0 {
			return path, limits
		}
	}
	return nil, object{}
}

// scaled reads a number or a percentage of a total, rounded down. It is negative if there is neither.
func (o object) scaled(field string, total int32) int32 {
	if n := o.count(field); n != nil {
		return *n
	}
	n, err := intstr.GetScaledValueFromIntOrPercent(new(intstr.FromString(o.text(field))), int(total), false)
	if err != nil {
		return -1
	}
	return int32(n)
}

// deletesFirst is the value of MachineDeployment.DeletesFirst. Cluster API deletes one machine if both limits are zero.
func (o object) deletesFirst() int32 {
	path, limits := o.withoutSurge()
	if path == nil {
		return 0
	}
	return max(1, limits.scaled("maxUnavailable", orZero(o.count("spec", "replicas"))))
}
