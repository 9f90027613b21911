// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package obstacle

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// fact finds the objects of a node group that have an obstacle.
type fact func(subject) []match

type match struct {
	// text continues a sentence that starts with the object.
	object, text string
	// unless describes how the upgrade could work nevertheless, which makes this a warning.
	unless string
	// fix completes that of the rule.
	fix string
	// unknown is set if the fact could not be read, and describes how to provide it.
	unknown string
}

func withKubeadm(f fact) fact {
	return func(s subject) []match {
		if s.group.Kind != "KubeadmControlPlane" {
			return nil
		}
		return f(s)
	}
}

func oldClusterAPI(s subject) []match {
	if s.InPlace || !s.isControlPlane() {
		return nil
	}
	m, status := match{object: "ManagementCluster/" + s.Management.Name}, &s.Management.Status
	switch release := status.ClusterAPIRelease; {
	case has(release, s.rule.releases):
		return nil
	case release != "":
		if m.text = "runs Cluster API " + release; strings.ContainsAny(release, "+-") {
			m.unless = "that build has the fix"
		}
	case slices.Equal(status.ClusterAPIVersions, []string{"v1beta1"}) && version.LaterMinor(s.rule.releases[0], "v1.10"):
		m.text = "serves only v1beta1, so its Cluster API is older than v1.11"
	default:
		m.text = "has an unknown release of Cluster API, which may be too old for " + s.Target
		m.unknown = "see docs/obstacles.md#unknown-facts"
	}
	return []match{m}
}

func removedFlags(s subject) (all []match) {
	if s.InPlace || !version.LaterMinor(s.Target, s.group.Version) {
		return nil
	}
	if s.group.FlagsUnread {
		return []match{{object: "the kubeadm configuration of workers", text: "is unknown, and may have removed flags", unknown: "see docs/obstacles.md#unknown-facts"}}
	}
	for _, f := range s.group.RemovedFlags {
		if version.LaterMinor(f.RemovedIn, s.group.Version) && !version.LaterMinor(f.RemovedIn, s.Target) {
			all = append(all, match{object: f.Object, text: fmt.Sprintf("sets %s in %s although %s has removed it", f.Name, f.Field, f.RemovedIn), unless: s.mayLoseFlags()})
		}
	}
	return all
}

// mayLoseFlags describes why no new machine of the group may get its current configuration; empty if one does.
func (s subject) mayLoseFlags() string {
	switch {
	case s.Cluster.ClusterClass != "":
		return "its ClusterClass omits it for that version"
	case s.Declared && s.mayBeRendered():
		return "the files in Git omit it for that version"
	case s.group.Replicas == 0 && !s.isControlPlane():
		return s.id() + " stays without machines"
	}
	return ""
}

// mayBeRendered reports whether a commit can change the kubeadm configuration: through a chart, or by giving workers another template.
func (s subject) mayBeRendered() bool {
	tool := s.Cluster.GitOps
	byChart := tool != nil && !strings.HasPrefix(tool.Object, "Kustomization")
	return byChart || !s.isControlPlane()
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
	if !version.LaterMinor(s.Target, newestKnown) {
		return nil
	}
	return []match{{object: s.Target, text: "is newer than " + newestKnown + ", so its obstacles are unknown", unknown: "read its release notes, or upgrade Windlass"}}
}
