// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package obstacle

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/version"
)

// kubeadm installs the etcd of its own minor version unless imageTag pins one, so an upgrade of Kubernetes is also one of etcd, which
// exits on a flag that it does not know. The facts are from embed/config.go and features/ of go.etcd.io/etcd/server.

const (
	// withEtcd36 and withEtcd37 are the first minor versions of kubeadm that install those of etcd.
	withEtcd36 = "v1.34"
	withEtcd37 = "v1.37"

	experimental        = "--experimental-"
	initialCorruptCheck = experimental + "initial-corrupt-check"
	// maxFlagName is the longest RemovedFlag.Name.
	maxFlagName = 128
)

// removedFromEtcd has the flags without a replacement.
var removedFromEtcd = map[string]string{
	"--enable-v2": withEtcd36, experimental + "enable-v2v3": withEtcd36, "--proxy": withEtcd36, "--proxy-dial-timeout": withEtcd36,
	"--proxy-failure-wait": withEtcd36, "--proxy-read-timeout": withEtcd36, "--proxy-refresh-interval": withEtcd36, "--proxy-write-timeout": withEtcd36,
	"--discovery": withEtcd37, "--discovery-proxy": withEtcd37,
}

// etcdGates has the experimental flags that became feature gates. Each other one only lost its prefix.
var etcdGates = map[string]string{
	initialCorruptCheck:                                "InitialCorruptCheck",
	experimental + "compact-hash-check-enabled":        "CompactHashCheck",
	experimental + "enable-lease-checkpoint":           "LeaseCheckpoint",
	experimental + "enable-lease-checkpoint-persist":   "LeaseCheckpointPersist",
	experimental + "stop-grpc-service-on-defrag":       "StopGRPCServiceOnDefrag",
	experimental + "txn-mode-write-with-shared-buffer": "TxnModeWriteWithSharedBuffer",
}

// setByKubeadm has the experimental flags whose replacements kubeadm gives to etcd 3.6, which refuses to get both forms.
var setByKubeadm = map[string]string{
	initialCorruptCheck:                             "--feature-gates=InitialCorruptCheck=true",
	experimental + "watch-progress-notify-interval": "--watch-progress-notify-interval=5s",
}

// rejectedByEtcd returns an entry for each minor version of kubeadm that installs an etcd with a new reason to refuse a flag.
func rejectedByEtcd(object string, f capi.Flag, flags []capi.Flag) (all []fleetv1.RemovedFlag) {
	add := func(minor string) {
		all = append(all, fleetv1.RemovedFlag{Object: object, Field: f.Field, Name: fleetv1.BoundTo(maxFlagName, f.Name), RemovedIn: minor})
	}
	// The gates of a user replace those of kubeadm.
	hasOwnGates := slices.ContainsFunc(flags, func(other capi.Flag) bool { return other.Field == f.Field && other.Name == "--feature-gates" })
	overridden := f.Name == initialCorruptCheck && hasOwnGates
	if setByKubeadm[f.Name] != "" && !overridden {
		add(withEtcd36)
	}
	if minor := removedFromEtcd[f.Name]; minor != "" {
		add(minor)
	} else if strings.HasPrefix(f.Name, experimental) {
		add(withEtcd37)
	}
	return all
}

func isOfEtcd(f fleetv1.RemovedFlag) bool { return strings.HasSuffix(f.Field, ".etcd.local.extraArgs") }

func conflictsWithKubeadm(f fleetv1.RemovedFlag) bool {
	return f.RemovedIn == withEtcd36 && setByKubeadm[f.Name] != ""
}

// pinAvoids reports whether an imageTag keeps the upgrade from causing the rejection of a flag of etcd. A conflict comes from the flags
// of kubeadm, so only an etcd before 3.6 avoids it. A tag without a version gets the flags for that etcd.
func pinAvoids(tag string, f fleetv1.RemovedFlag) bool {
	if minor, _, ok := parseEtcdTag(tag); ok && conflictsWithKubeadm(f) {
		return minor < 6
	}
	return tag != ""
}

func describeEtcdFlag(f fleetv1.RemovedFlag) string {
	reason := "installs etcd 3.7, which has removed it"
	switch {
	case conflictsWithKubeadm(f):
		reason = "sets " + setByKubeadm[f.Name] + ", and etcd 3.6 refuses to get both"
	case f.RemovedIn == withEtcd36:
		reason = "installs etcd 3.6, which has removed it"
	}
	return "sets " + f.Name + " in " + f.Field + " although kubeadm " + f.RemovedIn + " " + reason
}

// etcdFix names an edit that also works with the etcd before the upgrade, since Cluster API applies it at once.
func etcdFix(f fleetv1.RemovedFlag, place string) string {
	remove := "remove it from " + place
	switch gate := etcdGates[f.Name]; {
	case conflictsWithKubeadm(f), removedFromEtcd[f.Name] != "":
		return remove
	case f.Name == initialCorruptCheck:
		return remove + ": its replacement is --feature-gates=InitialCorruptCheck=true, which kubeadm sets unless you set feature-gates"
	case gate != "":
		return "replace it in " + place + " with --feature-gates=" + gate + "=<its value>,InitialCorruptCheck=true, which keeps kubeadm's own gate"
	}
	return "rename it to --" + strings.TrimPrefix(f.Name, experimental) + " in " + place
}

func removedEtcdFlags(s subject) (all []match) {
	tag := s.group.Settings.EtcdTag
	for _, f := range s.removedByTarget(isOfEtcd) {
		m := match{object: f.Object, text: describeEtcdFlag(f), unless: s.mayLoseFlags(), fix: etcdFix(f, s.placeOfFlags()), namesSource: true}
		if pinAvoids(tag, f) {
			if m.unless == "" {
				continue
			}
			m.unless = "it still pins etcd " + tag + " for that version" // What generates the flags also generates the tag.
		}
		all = append(all, m)
	}
	return all
}

var etcdTag = regexp.MustCompile(`^v?3\.(\d+)\.(\d*)`)

// parseEtcdTag reads a tag of etcd 3, such as 3.5.9-0 or v3.5.9_vendor.1.
func parseEtcdTag(tag string) (minor, patch int, ok bool) {
	found := etcdTag.FindStringSubmatch(tag)
	if found == nil {
		return 0, 0, false
	}
	minor, err := strconv.Atoi(found[1])
	patch, _ = strconv.Atoi(found[2]) // An unknown patch counts as the oldest.
	return minor, patch, err == nil
}

// oldEtcd finds a tag before 3.6. Its fix follows the upgrade guide of etcd: one minor version at a time, and 3.6 only from 3.5.26.
func oldEtcd(s subject) []match {
	tag := s.group.Settings.EtcdTag
	minor, patch, ok := parseEtcdTag(tag)
	if s.InPlace || !ok || minor >= 6 {
		return nil
	}
	fix := "remove that tag, or set one of etcd 3.6"
	if version.LaterMinor(withEtcd36, s.group.Version) { // Without the tag, this kubeadm could downgrade etcd.
		fix = "set a tag of etcd 3.6 once the control plane runs " + withEtcd36
	}
	if minor < 5 || patch < 26 {
		fix = "first set a tag of etcd 3.5.26 or a later 3.5, which etcd requires before 3.6, and wait until every member runs it; then " + fix
	}
	if minor < 4 {
		fix = "upgrade etcd to 3.4, one minor version at a time; from there, " + fix
	}
	return []match{{object: s.id(), text: "pins etcd " + tag + " in clusterConfiguration.etcd.local.imageTag", unless: s.mayLoseFlags(), fix: fix}}
}
