// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package safety_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/engine/safety"
)

const target, other = "channel=1.33-classic/stable", "channel=1.33-classic/edge"

// worker has annotations as pairs of key and value.
func worker(kubelet string, annotations ...string) capi.Machine {
	m := capi.Machine{
		KubeletVersion: kubelet, Architecture: "amd64",
		Annotations: map[string]string{},
	}
	for i := 0; i < len(annotations); i += 2 {
		m.Annotations[annotations[i]] = annotations[i+1]
	}
	return m
}

func controlPlane(kubelet string) capi.Machine {
	m := worker(kubelet)
	m.ControlPlane = true
	return m
}

func TestCheckGoesByWhatATargetHasInstalled(t *testing.T) {
	const allowed, downgrade, revision = "", protocol.WaitingWouldDowngrade, "revision=4100"
	got := func(target, from, kubelet string) capi.Machine {
		return worker(kubelet, protocol.InstalledKey, protocol.Installed{Target: target, From: from}.Format())
	}
	for name, c := range map[string]struct {
		kubelet string
		request capi.Want
		peer    capi.Machine
		want    string
	}{
		"nothing is known":                 {"v1.34.3", capi.Want{Target: revision}, worker("v1.33.7"), allowed},
		"a peer got an earlier minor":      {"v1.34.3", capi.Want{Target: revision}, got(revision, "", "v1.33.7"), downgrade},
		"a peer got an earlier patch":      {"v1.33.8", capi.Want{Target: revision, Version: "v1.33"}, got(revision, "", "v1.33.7"), downgrade},
		"a peer got the same version":      {"v1.33.7", capi.Want{Target: revision}, got(revision, "v1.33.7", "v1.33.7"), allowed},
		"a peer got another revision":      {"v1.34.3", capi.Want{Target: revision}, got("revision=1", "v1.34.3", "v1.33.7"), allowed},
		"an older machine after a failure": {"v1.33.4", capi.Want{Target: revision}, got(revision, "v1.34.3", "v1.33.7"), downgrade},
		"the user names the patch version": {"v1.33.4", capi.Want{Target: revision, Version: "v1.33.7"}, got(revision, "v1.34.3", "v1.33.7"), allowed},
		"a channel may have moved since":   {"v1.33.8", capi.Want{Target: target}, got(target, "", "v1.33.7"), allowed},
		"a channel has lowered the patch":  {"v1.33.8", capi.Want{Target: target}, got(target, "v1.33.8", "v1.33.7"), downgrade},
	} {
		if got := safety.CheckVersions(worker(c.kubelet), c.request, []capi.Machine{c.peer}); got.Reason != c.want {
			t.Errorf("%s: got %+v, want the reason %q", name, got, c.want)
		}
	}
}

func TestCheck(t *testing.T) {
	const allowed, downgrade, skew = "", protocol.WaitingWouldDowngrade, protocol.WaitingVersionSkew
	const record, cleared = protocol.InstalledKey, protocol.ClearedReleaseKey
	got := func(target string) string { return protocol.Installed{Target: target}.Format() }
	requested := func(to string) capi.Machine {
		return worker("v1.33.10", record, got(target), protocol.RequestKey, protocol.Request{Target: to}.Format())
	}
	arm := worker("v1.33.10", record, got(target))
	arm.Architecture = "arm64"
	only := func(m capi.Machine) []capi.Machine { return []capi.Machine{m} }
	for name, c := range map[string]struct {
		machine  capi.Machine
		expected string
		peers    []capi.Machine
		want     string
	}{
		"an older patch":                     {worker("v1.33.4"), "v1.33.9", nil, allowed},
		"the same version":                   {worker("v1.33.9"), "v1.33.9", nil, allowed},
		"only the channel has a version":     {worker("v1.35.0"), "", nil, downgrade},
		"any patch is expected":              {worker("v1.33.10"), "v1.33", nil, allowed},
		"an unreadable version":              {worker("latest"), "v1.33.9", nil, downgrade},
		"a later minor":                      {worker("v1.34.0", record, got(target)), "v1.33", nil, downgrade},
		"a later patch":                      {worker("v1.33.10"), "v1.33.9", nil, downgrade},
		"a later build":                      {worker("v1.33.9+k8s10"), "v1.33.9+k8s2", nil, downgrade},
		"an earlier build":                   {worker("v1.33.9+k8s2"), "v1.33.9+k8s10", nil, allowed},
		"a build although none is expected":  {worker("v1.33.9+k8s2"), "v1.33.9", nil, allowed},
		"a later patch from the target":      {worker("v1.33.10", record, got(target)), "v1.33.9", nil, allowed},
		"a later patch from another target":  {worker("v1.33.10", record, got(other)), "v1.33.9", nil, downgrade},
		"its release was cleared":            {worker("v1.33.10", cleared, target), "v1.33.9", nil, allowed},
		"it has got another release since":   {worker("v1.33.10", cleared, target, record, got(other)), "v1.33.9", nil, downgrade},
		"its release is from a template":     {worker("v1.33.10", protocol.Provider.Release, target), "v1.33.9", nil, downgrade},
		"the same target is requested again": {requested(target), "v1.33.9", nil, allowed},
		"another target was requested since": {requested(other), "v1.33.9", nil, downgrade},
		"a peer got that patch":              {worker("v1.33.10"), "v1.33.9", only(worker("v1.33.10", record, got(target))), allowed},
		"a peer got a later patch":           {worker("v1.33.10"), "v1.33.9", only(worker("v1.33.11", record, got(target))), allowed},
		"a peer got an earlier patch":        {worker("v1.33.10"), "v1.33.9", only(worker("v1.33.9", record, got(target))), downgrade},
		"a peer got an earlier build":        {worker("v1.33.10+k8s2"), "v1.33.9", only(worker("v1.33.10+k8s1", record, got(target))), downgrade},
		"a peer got it from another target":  {worker("v1.33.10"), "v1.33.9", only(worker("v1.33.10", record, got(other))), downgrade},
		"a peer of another architecture":     {worker("v1.33.10"), "v1.33.9", only(arm), downgrade},
		"a control plane, one minor":         {controlPlane("v1.32.1"), "v1.33.9", nil, allowed},
		"a control plane, two minors":        {controlPlane("v1.31.1"), "v1.33", nil, skew},
		"a control plane with an older peer": {controlPlane("v1.32.1"), "v1.33.9", only(controlPlane("v1.31.1")), skew},
		"a worker, three minors":             {worker("v1.30.1"), "v1.33.9", only(controlPlane("v1.33.1")), allowed},
		"a worker before its control plane":  {worker("v1.32.1"), "v1.33.9", []capi.Machine{controlPlane("v1.33.9"), controlPlane("v1.32.1")}, skew},
		"a control plane machine is booting": {worker("v1.32.1"), "v1.33.9", []capi.Machine{controlPlane(""), controlPlane("v1.33.9")}, allowed},
	} {
		t.Run(name, func(t *testing.T) {
			got := safety.CheckVersions(c.machine, capi.Want{Target: target, Version: c.expected}, c.peers)
			if diff := cmp.Diff(c.want, got.Reason); diff != "" {
				t.Errorf("%s (-want +got):\n%s", got.Message, diff)
			}
		})
	}
}

func TestExpectedVersion(t *testing.T) {
	for name, c := range map[string]struct {
		target, planned, want string
		contradicts           bool
	}{
		"a channel":                   {target: target, want: "v1.33"},
		"a channel and its patch":     {target: target, planned: "v1.33.9", want: "v1.33.9"},
		"a channel and another minor": {target: target, planned: "v1.32.9", want: "v1.33", contradicts: true},
		"a channel without a version": {target: "channel=latest/edge"},
		"a revision":                  {target: "revision=4200"},
		"a revision and its version":  {target: "revision=4200", planned: "v1.35.1", want: "v1.35.1"},
	} {
		got, err := safety.ExpectedVersion(c.target, c.planned)
		if diff := cmp.Diff(c.want, got) + cmp.Diff(c.contradicts, err != nil); diff != "" {
			t.Errorf("%s: %v (-want +got):\n%s", name, err, diff)
		}
	}
}
