// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package obstacle

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func flagsOfEtcd(names string) (flags []capi.Flag) {
	for name := range strings.FieldsSeq(names) {
		flags = append(flags, capi.Flag{Component: "etcd", Field: "spec.kubeadmConfigSpec.clusterConfiguration.etcd.local.extraArgs", Name: name})
	}
	return flags
}

func TestTheObstaclesOfEtcdAndTheirFixes(t *testing.T) {
	const (
		batchLimit = "--experimental-compaction-batch-limit"
		renamed    = "rename it to --compaction-batch-limit in "
		removed    = "waits: remove it from that field"
		firstStep  = "first set a tag of etcd 3.5.26 or a later 3.5, which etcd requires before 3.6, and wait until every member runs it; then "
		lastStep   = "remove that tag, or set one of etcd 3.6"
	)
	for name, c := range map[string]struct{ from, to, flags, tag, class, want string }{
		"a renamed flag": {from: "v1.36.2", to: "v1.37.1", flags: batchLimit, want: "waits: " + renamed + "that field"},
		"one that became a gate": {
			from: "v1.36.2", to: "v1.37.1", flags: "--experimental-compact-hash-check-enabled",
			want: "waits: replace it in that field with --feature-gates=CompactHashCheck=<its value>,InitialCorruptCheck=true, which keeps kubeadm's own gate",
		},
		"the gate of kubeadm": {
			from: "v1.36.2", to: "v1.37.1", flags: initialCorruptCheck,
			want: removed + ": its replacement is --feature-gates=InitialCorruptCheck=true, which kubeadm sets unless you set feature-gates",
		},
		"one without a replacement": {from: "v1.36.2", to: "v1.37.1", flags: "--discovery-proxy", want: removed},
		"a current flag":            {from: "v1.36.2", to: "v1.37.1", flags: "--compaction-batch-limit"},
		"a gate of Kubernetes":      {from: "v1.36.2", to: "v1.37.1", flags: "APIServerTracing"},
		"before etcd 3.7":           {from: "v1.35.6", to: "v1.36.2", flags: batchLimit},
		"a pinned etcd":             {from: "v1.36.2", to: "v1.37.1", flags: batchLimit, tag: "3.6.8-0"},
		"a class that may unpin it": {
			from: "v1.36.2", to: "v1.37.1", flags: batchLimit, tag: "3.6.8-0", class: "base",
			want: "warns: " + renamed + "the template, patch or variable of ClusterClass base that sets it",
		},

		"a flag that 3.6 lacks":   {from: "v1.33.4", to: "v1.34.1", flags: "--enable-v2", want: removed},
		"both forms of a flag":    {from: "v1.33.4", to: "v1.34.1", flags: "--experimental-watch-progress-notify-interval", want: removed},
		"both forms with 3.6":     {from: "v1.33.4", to: "v1.34.1", flags: initialCorruptCheck, tag: "3.6.4-0", want: removed},
		"one form with 3.5":       {from: "v1.33.4", to: "v1.34.1", flags: initialCorruptCheck, tag: "3.5.21-0"},
		"one form with own gates": {from: "v1.33.4", to: "v1.34.1", flags: initialCorruptCheck + " --feature-gates", tag: "3.6.4-0"},

		"an early 3.5":        {from: "v1.35.6", to: "v1.36.2", tag: "3.5.9-0", want: "waits: " + firstStep + lastStep},
		"3.5.25 of a vendor":  {from: "v1.35.6", to: "v1.36.2", tag: "v3.5.25_vendor.1", want: "waits: " + firstStep + lastStep},
		"3.5.26":              {from: "v1.35.6", to: "v1.36.2", tag: "3.5.26-0", want: "waits: " + lastStep},
		"a late 3.4":          {from: "v1.35.6", to: "v1.36.2", tag: "3.4.37-0", want: "waits: " + firstStep + lastStep},
		"3.3":                 {from: "v1.35.6", to: "v1.36.2", tag: "3.3.9", want: "waits: upgrade etcd to 3.4, one minor version at a time; from there, " + firstStep + lastStep},
		"a kubeadm with 3.5":  {from: "v1.33.12", to: "v1.36.2", tag: "3.5.26-0", want: "waits: set a tag of etcd 3.6 once the control plane runs v1.34"},
		"3.6":                 {from: "v1.35.6", to: "v1.36.2", tag: "3.6.4-0"},
		"a tag of no version": {from: "v1.35.6", to: "v1.36.2", tag: "stable"},
	} {
		t.Run(name, func(t *testing.T) {
			groups := []fleetv1.OwnerStatus{{
				Kind: "KubeadmControlPlane", Name: "eu", Version: c.from, Settings: fleetv1.ProviderSettings{EtcdTag: c.tag},
				RemovedFlags: Removed("config", flagsOfEtcd(c.flags), c.from),
			}}
			u := Upgrade{
				Cluster: &fleetv1.WorkloadClusterStatus{ControlPlane: &groups[0], ClusterClass: c.class}, Management: &fleetv1.ManagementCluster{},
				Groups: groups, Target: c.to,
			}
			release("v1.14.2")(&u)
			var got []string
			for _, f := range bypassable(u) {
				result := "waits: "
				if f.Warning {
					result = "warns: "
				}
				got = append(got, result+strings.TrimSuffix(f.Fix, "; that edit can replace machines at once, outside any window"))
			}
			if diff := cmp.Diff(c.want, strings.Join(got, "\n")); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestAFlagOfAPinnedEtcdDoesNotExplainAMachineWithoutANode(t *testing.T) {
	for tag, want := range map[string]bool{"": true, "3.6.8-0": false} {
		if got := RejectedBy("v1.37.1", "config", flagsOfEtcd(initialCorruptCheck), tag); strings.Contains(got, "installs etcd 3.7") != want {
			t.Errorf("with the tag %q: got %q", tag, got)
		}
	}
}
