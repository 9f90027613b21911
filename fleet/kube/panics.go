// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"fmt"
	"runtime/debug"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/log"
)

// This file keeps a bug in code that only reports on the fleet from ending the hub, which serves all tenants. Reconciles need no
// such guard, because controller-runtime recovers and counts their panics.

// Component is the part of the hub in which a panic has occurred.
type Component string

// These are the values of the label component.
const (
	MetricsComponent       Component = "metrics"
	NotificationsComponent Component = "notifications"
	PredictionsComponent   Component = "predictions"
)

// PanicsTotal counts the panics. Each series starts at zero, so that an alert on its increase sees the first one.
var PanicsTotal = func() *prometheus.CounterVec {
	total := prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "windlass_panics_total", Help: "Panics outside of reconciles, from which the hub has recovered.",
	}, []string{"component"})
	for _, c := range []Component{MetricsComponent, NotificationsComponent, PredictionsComponent} {
		total.WithLabelValues(string(c))
	}
	return total
}()

// Guard calls a function, and logs and counts its panic. object names what the function works on.
func (c Component) Guard(object string, do func()) {
	defer func() {
		if cause := recover(); cause != nil {
			PanicsTotal.WithLabelValues(string(c)).Inc()
			log.Log.Error(fmt.Errorf("%v", cause), "recovered from a panic", "component", c, "object", object, "stack", string(debug.Stack()))
		}
	}()
	do()
}
