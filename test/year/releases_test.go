// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/test/virtual"
)

const firstMinor = 33

// release is a version with one node image or snap revision.
type release struct {
	minor, patch int
	// id is the name of the image, or the revision. number is its index in the ledger.
	id     string
	number int
	at     time.Time
	// fixes counts the vulnerabilities that it no longer has.
	fixes int
	// bad means that it breaks the application.
	bad bool

	// wasHastened means that a cluster was patched with it while it was expedited.
	wasHastened bool
	// These are decisions of the user.
	blocked, expedited        period
	accepted, bypassesWindows bool
}

func (r *release) version() string { return fmt.Sprintf("v1.%d.%d", r.minor, r.patch) }

func (r *release) String() string { return fmt.Sprintf("%s (%s)", r.version(), r.id) }

func compareReleases(a, b *release) int {
	return cmp.Or(cmp.Compare(a.minor, b.minor), cmp.Compare(a.number, b.number))
}

// build makes a release available to the nodes.
func (f *fleet) build(minor, patch int) *release {
	r := &release{minor: minor, patch: patch, number: len(f.releases), at: f.now(), fixes: f.vulnerabilities}
	if f.method == inPlace {
		r.id = f.PublishSnap(r.version(), virtual.AMD64).Revisions[virtual.AMD64]
	} else {
		r.id = fmt.Sprintf("ami-%s-%d", r.version(), r.number)
		f.AddImage(mgmt, r.id, virtual.Image{Kubelet: r.version()})
	}
	f.releases = append(f.releases, r)
	return r
}

// value returns the argument of --value that names a release.
func (f *fleet) value(r *release) string {
	if f.method == inPlace {
		return "revisionAmd64=" + r.id
	}
	return "image=" + r.id
}

// vendor is the snap store, or the pipeline that builds node images.
type vendor struct {
	*fleet
	// latest has the last release of each minor version, lowest first.
	latest []*release
}

func newVendor(f *fleet) *vendor { return &vendor{fleet: f, latest: slices.Clone(f.releases)} }

// maintained returns the last releases from the oldest minor version of the fleet on.
func (v *vendor) maintained() []*release {
	first := len(v.latest) - 1
	for _, c := range v.existing(staging, production) {
		first = min(first, c.oldest().minor-firstMinor)
	}
	return slices.Clone(v.latest[first:])
}

func (v *vendor) publish(minor, patch int) *release {
	r := v.build(minor, patch)
	v.latest[minor-firstMinor] = r
	v.note("%s is published", r)
	if v.method != inPlace {
		v.mustExecute("catalog", "add", v.catalog(), r.version(), "--check-version", "--value", v.value(r))
		return r
	}
	v.schedule(90*time.Minute, func() {}) // The hub takes two polls to discover a version and read its snap, so the clock stops again.
	if minor == v.minor.to {
		v.addApprovalCause("the channel has moved")
	}
	return r
}

func (v *vendor) publishMinor() {
	v.latest = append(v.latest, nil)
	v.publish(firstMinor+len(v.latest)-1, 1)
}

func (v *vendor) publishPatches() {
	for _, r := range v.maintained() {
		v.publish(r.minor, r.patch+1)
	}
}

// publishRevisions builds the same versions again.
func (v *vendor) publishRevisions() {
	for _, r := range v.maintained() {
		v.publish(r.minor, r.patch)
	}
}

// correct replaces a bad release, unless a later one has.
func (v *vendor) correct(bad *release) {
	if slices.Contains(v.latest, bad) {
		v.publish(bad.minor, bad.patch)
	}
}
