// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package obstacle

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// fact finds the objects of a node group that have an obstacle.
type fact func(subject) []match

type match struct {
	// text continues a sentence that starts with the object.
	object, text string
	// unless describes how the upgrade could work nevertheless, which makes this a note.
	unless string
	// fix completes the advice of the rule.
	fix string
	// namesSource means that the match says where to make the edit if a ClusterClass generates the node group.
	namesSource bool
	// unknown is set if the fact could not be read, and describes how to provide it. That makes this a note.
	unknown string
	// complete means that the finding has only the text and the fix of the match.
	complete bool
	// mistake makes this a warning: the fact is in doubt, but only because of something that the user can fix.
	mistake bool
	// onRequest makes this a warning unless upgrade.imageCheck is Wait or Strict. If the fact is unknown, it must be Strict.
	onRequest bool
}

const seeUnknownFacts = "see docs/reference/obstacles.md#unknown-facts"

func withKubeadm(f fact) fact {
	return func(s subject) []match {
		if s.group.Kind != "KubeadmControlPlane" {
			return nil
		}
		return f(s)
	}
}

// system finds nodes that are upgraded in place, by their operating system and kernel.
func system(pattern string) fact {
	affected := regexp.MustCompile(pattern)
	return func(s subject) []match {
		if i := slices.IndexFunc(s.group.Systems, affected.MatchString); s.InPlace && i >= 0 {
			return []match{{object: s.id(), text: "runs " + s.group.Systems[i] + " (status.nodeInfo of its Machines)"}}
		}
		return nil
	}
}

// certificateNotice applies if no start is planned.
const certificateNotice = 30 * 24 * time.Hour

func expiringCertificates(s subject) []match {
	expiry, limit, when := s.group.CertificatesExpire, s.Start, ", before its planned upgrade on "+s.Start.UTC().Format(time.DateOnly)
	if limit.IsZero() {
		limit, when = s.Now.Add(certificateNotice), ""
	}
	if expiry == nil || expiry.After(limit) {
		return nil
	}
	return []match{{object: s.id(), text: "has a Machine whose certificates expire on " + expiry.UTC().Format(time.DateOnly) + " (status.certificatesExpiryDate)" + when}}
}

func longDrain(s subject) []match {
	allowed := time.Duration(s.group.DrainTimeoutSeconds) * time.Second
	if s.InPlace || s.MachineTimeout == 0 || allowed <= s.MachineTimeout {
		return nil
	}
	return []match{{
		object: s.id(),
		text:   fmt.Sprintf("allows %s for a drain, which upgrade.machine.timeout (%s) does not limit", text.Duration(allowed), text.Duration(s.MachineTimeout)),
	}}
}

func newerThanTable(s subject) []match {
	if !version.LaterMinor(s.Target, newestKnown) || !s.changesMinor() {
		return nil
	}
	return []match{{object: s.Target, text: "is newer than " + newestKnown + ", so its obstacles are unknown", unknown: "read its release notes, or upgrade Windlass"}}
}

func keptAddOns(s subject) []match {
	if s.group == nil || !s.changesMinor() {
		return nil
	}
	kept := "changes none of your add-ons, such as network and storage plugins"
	if s.group.Kind == "KubeadmControlPlane" {
		kept += ", and with kubeadm CoreDNS stays until you change clusterConfiguration.dns.imageTag"
	}
	return []match{{object: "a minor upgrade", text: kept + " (docs/tasks/minor-upgrade.md#add-ons)"}}
}

func notFullyChecked(s subject) []match {
	gap := s.Cluster.Unsupported
	if s.group == nil {
		gap = cmp.Or(gap, "its control plane is not in the inventory")
	}
	if s.Target == "" {
		gap = cmp.Or(gap, "its next version is unknown")
	}
	if gap == "" {
		return nil
	}
	return []match{{object: "Cluster/" + s.Name, text: "was not fully checked: " + gap, unknown: seeUnknownFacts}}
}

// paused finds the pauses for which the hub waits before it starts a cluster. Only the engine leaves a paused Machine alone, and it
// ignores spec.paused and deferrals.
func paused(s subject) (all []match) {
	if s.Target == "" {
		return nil
	}
	var unless string
	lacksTarget := func(kubelet fleetv1.VersionCount) bool { return !version.Fits(kubelet.Name, s.Target) }
	if !s.awaitsWrite() && !slices.ContainsFunc(s.group.ByKubelet, lacksTarget) {
		unless = "it needs no upgrade"
	}
	if by := s.group.PausedBy; by == capi.PausedAnnotation || by != "" && !s.InPlace {
		all = append(all, match{object: s.id(), text: "is paused by " + by, fix: by, unless: unless})
	}
	if name := s.group.PausedMachine; name != "" && s.InPlace {
		all = append(all, match{object: "machine " + name + " of " + s.id(), text: "is paused", fix: "its annotation " + capi.PausedAnnotation, unless: unless})
	}
	return all
}

// onlyV1beta1Contract has no version of the providers to go by. Their releases up to v0.6.3 have only that contract.
func onlyV1beta1Contract(s subject) []match {
	if s.group == nil || s.group.Kind != "CK8sControlPlane" {
		return nil
	}
	return []match{{object: "the Canonical Kubernetes providers", text: "implement only the v1beta1 contract up to v0.6"}}
}
