// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// A cluster misses the image of March, which the image of April then replaces in the catalog. It has still been behind since March,
// although no object has that date any more. The lag is therefore computed from the known releases together with its own previous value.

const (
	// LagGrace is how long a lag may exceed the minAges until it requires action.
	LagGrace = 7 * 24 * time.Hour
	// recordingDelay is how long the hub may take to record a lag after the publication.
	recordingDelay = 5 * time.Minute
)

// Published is a release of a cluster's minor version.
type Published struct {
	Version string
	// VersionSince is when the version was published, and Since when it got these values.
	VersionSince, Since time.Time
	// Blocked includes a withdrawn release, and one above follow.maxVersions.
	Blocked bool
}

// LagInput is everything that the lag of a cluster depends on.
type LagInput struct {
	// Kubelet is its oldest version.
	Kubelet string
	// Releases has each publication that is still known, the newest first.
	Releases []Published
	// Installed reports whether the cluster has the values of a release, by index. Artifact names what it installs from one,
	// and is empty if a value is missing. Both are costly, so LagOf asks only about the releases that matter.
	Installed func(release int) bool
	Artifact  func(release int) string
	// skips reports whether the cluster cannot get a version. It may be nil.
	skips func(version string) bool
	// CreatedAt is when the hub learned of the cluster.
	CreatedAt time.Time
	// Recorded is the previous result. It is nil if the policy has no records, and zero if the cluster lacked nothing or was
	// never selected.
	Recorded *Lag
}

// Lag is how far a cluster is behind. It is zero if the cluster lacks no release.
type Lag struct {
	// Since is the oldest unblocked publication that it lacks, or its registration or first selection if that is later.
	Since time.Time
	// Has is its artifact, or only its version if that is not known. Wants is the newest artifact for it, if there is one.
	Has, Wants string
	// Missed counts how often Wants was replaced before the cluster got it.
	Missed int
}

// LagOf returns the lag of a cluster. Only an upgrade or a block shortens it, even if its publication is no longer known.
func LagOf(in LagInput, now time.Time) Lag {
	lag, blocked := in.compare()
	if lag.Since.IsZero() {
		return Lag{}
	}
	if in.Recorded == nil || in.Recorded.Since.IsZero() { // A recorded lag is older than the WorkloadCluster after a restore.
		lag.Since = policy.Later(lag.Since, in.CreatedAt)
	}
	switch previous := in.Recorded; {
	case previous == nil:
	case previous.Since.IsZero():
		if now.Sub(lag.Since) > recordingDelay { // The release is not new, so the cluster has just been selected.
			lag.Since = now
		}
	case lag.upgradedSince(*previous), slices.ContainsFunc(blocked, previous.Since.Equal):
		lag.Since = policy.Later(lag.Since, previous.Since)
	default:
		return previous.wanting(lag.Wants)
	}
	return lag
}

// compare returns the lag that the known releases show, and when the blocked ones that the cluster lacks were published.
func (in LagInput) compare() (lag Lag, blocked []time.Time) {
	lag.Has = in.Kubelet
	for i, r := range in.Releases {
		since := r.Since
		switch {
		case version.Downgrades(in.Kubelet, r.Version): // Unlike Newer, it compares builds such as +rke2r2.
			return lag, blocked
		case in.skips != nil && in.skips(r.Version):
			continue
		case version.Downgrades(r.Version, in.Kubelet):
			since = r.VersionSince
		case in.Installed(i):
			lag.Has = in.Artifact(i)
			return lag, blocked
		case in.Artifact(i) == "":
			continue // The version that it runs has no image to install.
		}
		if r.Blocked {
			blocked = append(blocked, since)
			continue
		}
		lag.Since = policy.Earlier(lag.Since, since)
		if lag.Wants == "" {
			lag.Wants = in.Artifact(i)
		}
	}
	return lag, blocked
}

// upgradedSince is false if the values of the cluster are merely no longer known.
func (l Lag) upgradedSince(previous Lag) bool {
	return l.Has != previous.Has && l.Has != policy.ParseArtifact(previous.Has).Version
}

func (l Lag) wanting(artifact string) Lag {
	if l.Wants != "" && l.Wants != artifact {
		l.Missed++
	}
	l.Wants = artifact
	return l
}

// Circumstances are the facts that can explain a lag.
type Circumstances struct {
	// MinAges is the sum over the policy and those that it follows.
	MinAges time.Duration
	// Stopped means that a user has stopped the cluster, its policy or one that this waits for, or that their window is closed.
	Stopped bool
	// Advancing means that a rollout is going to reach the cluster.
	Advancing bool
	// Qualifying means that the next release waits for minAge, or advances in an earlier policy.
	Qualifying bool
	// Unverified means that the policy in follow.after has not verified its next release, and no other for a week.
	Unverified bool
	// KeepsValues means that replaced values stay installable for long enough to qualify.
	KeepsValues bool
}

// Overdue is why a lag requires action. It is empty if it does not.
type Overdue string

// These are the causes of an overdue release.
const (
	// Outpaced means that images are replaced before they qualify.
	Outpaced Overdue = "Outpaced"
	// Unexplained means that nothing is bringing the release to the cluster.
	Unexplained Overdue = "Unexplained"
)

// Exceeds reports whether the lag has lasted LagGrace longer than the minAges.
func (l Lag) Exceeds(minAges time.Duration, now time.Time) bool {
	return !l.Since.IsZero() && now.Sub(l.Since) >= minAges+LagGrace
}

// Overdue returns why the lag requires action.
func (l Lag) Overdue(c Circumstances, now time.Time) Overdue {
	switch {
	case !l.Exceeds(c.MinAges, now), c.Stopped, c.Advancing:
		return ""
	case !c.Qualifying:
		return Unexplained
	case l.Missed <= 1: // A late image, or the correction of a bad one, starts by itself.
		return ""
	case !c.KeepsValues:
		return Outpaced
	case c.Unverified && l.Exceeds(c.MinAges+LagGrace, now): // Staging is always busy, and passes nothing.
		return Unexplained
	}
	return ""
}
