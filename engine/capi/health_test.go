// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi_test

import (
	"testing"

	"github.com/windlass-dev/windlass/engine/capi"
)

func machine(change func(*capi.Machine)) capi.Machine {
	m := capi.Machine{
		NodeName: "n1", NodeReady: capi.True, NodeHealthy: capi.True, HealthCheck: capi.True, KubeletVersion: "v1.33.9",

		Name: "m1",
	}
	change(&m)
	return m
}

// A missing condition is Unknown, and only True is good (invariant "Unknown is never success").
func TestMachineHealth(t *testing.T) {
	cases := map[string]struct {
		change func(*capi.Machine)
		want   capi.Status
	}{
		"all is reported and well": {func(*capi.Machine) {}, capi.True},
		"no health check exists":   {func(m *capi.Machine) { m.HealthCheck = capi.Unknown }, capi.True},
		"being deleted":            {func(m *capi.Machine) { m.Deleting = true }, capi.False},
		"being deleted without a node": {
			func(m *capi.Machine) { m.Deleting, m.NodeName = true, "" }, capi.False,
		},
		"no node yet":                     {func(m *capi.Machine) { m.NodeName = "" }, capi.Unknown},
		"the health check fails":          {func(m *capi.Machine) { m.HealthCheck = capi.False }, capi.False},
		"the node is not ready":           {func(m *capi.Machine) { m.NodeReady = capi.False }, capi.False},
		"the node is not healthy":         {func(m *capi.Machine) { m.NodeHealthy = capi.False }, capi.False},
		"the node's readiness is unknown": {func(m *capi.Machine) { m.NodeReady = capi.Unknown }, capi.Unknown},
		"the node's health is not known":  {func(m *capi.Machine) { m.NodeHealthy = capi.Unknown }, capi.Unknown},
		"False weighs more than what is unknown": {
			func(m *capi.Machine) { m.NodeReady, m.NodeHealthy = capi.Unknown, capi.False }, capi.False,
		},
		"nothing is reported": {func(m *capi.Machine) { *m = capi.Machine{} }, capi.Unknown},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) { check(t, machine(c.change).Health(), c.want) })
	}
}

func TestControlPlaneHealth(t *testing.T) {
	cases := map[string]struct {
		c    capi.ControlPlane
		want capi.Status
	}{
		"all replicas are ready": {
			capi.ControlPlane{Replicas: new(int32(3)), StatusReplicas: 3, ReadyReplicas: 3, Available: capi.True}, capi.True,
		},
		"availability is not served": {
			capi.ControlPlane{Replicas: new(int32(3)), StatusReplicas: 3, ReadyReplicas: 3}, capi.True,
		},
		"not available": {
			capi.ControlPlane{Replicas: new(int32(3)), StatusReplicas: 3, ReadyReplicas: 3, Available: capi.False},
			capi.False,
		},
		"one is not ready": {
			capi.ControlPlane{Replicas: new(int32(3)), StatusReplicas: 3, ReadyReplicas: 2, Available: capi.True}, capi.False,
		},
		"one is missing": {
			capi.ControlPlane{Replicas: new(int32(3)), StatusReplicas: 2, ReadyReplicas: 2, Available: capi.True}, capi.False,
		},
		"one too many": {
			capi.ControlPlane{Replicas: new(int32(3)), StatusReplicas: 4, ReadyReplicas: 3, Available: capi.True}, capi.False,
		},
		"being deleted": {
			capi.ControlPlane{
				Deleting: true, Replicas: new(int32(1)), StatusReplicas: 1, ReadyReplicas: 1,
			}, capi.False,
		},
		"nothing is reported": {capi.ControlPlane{}, capi.Unknown},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) { check(t, c.c.Health(), c.want) })
	}
}

func TestClusterHealth(t *testing.T) {
	cases := map[string]struct {
		c    capi.Cluster
		want capi.Status
	}{
		"connected":                    {capi.Cluster{Connected: capi.True}, capi.True},
		"the connection is not served": {capi.Cluster{}, capi.True},
		"not connected":                {capi.Cluster{Connected: capi.False}, capi.False},
		"being deleted":                {capi.Cluster{Deleting: true, Connected: capi.True}, capi.False},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) { check(t, c.c.Health(), c.want) })
	}
}

func check(t *testing.T, got capi.Verdict, want capi.Status) {
	t.Helper()
	if got.Status != want {
		t.Errorf("judged %q (%s), want %q", got.Status, got.Message, want)
	}
	if got.Good() != (want == capi.True) {
		t.Errorf("%q is good: %t", want, got.Good())
	}
	if (got.Message == "") != (want == capi.True) {
		t.Errorf("%q with message %q", got.Status, got.Message)
	}
}
