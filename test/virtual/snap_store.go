// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"encoding/json"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

// The architectures for which the snap is built.
const (
	AMD64 = "amd64"
	ARM64 = "arm64"
)

const firstRevision = 4000

// SnapRelease is a build of the k8s snap.
type SnapRelease struct {
	Version string
	// Revisions are by architecture.
	Revisions map[string]string
}

// SnapFlaw is the effect of a bad revision.
type SnapFlaw int

// The flaws.
const (
	// RefreshFails makes snapd undo each refresh to the revision, after that has started.
	RefreshFails SnapFlaw = iota + 1
	// NodeNeverReady keeps the Node from being ready while it runs the revision. Its k8sd works.
	NodeNeverReady
)

type snapRevision struct {
	number, version, architecture string
	flaw                          SnapFlaw
}

type channelKey struct{ channel, architecture string }

// snapStore has all revisions, oldest first, and the one that each channel offers.
type snapStore struct {
	revisions []snapRevision
	channels  map[channelKey]string
	down      bool
}

func (s snapStore) fork() snapStore {
	return snapStore{slices.Clone(s.revisions), maps.Clone(s.channels), s.down}
}

// revision returns the zero value for an unknown number.
func (s snapStore) revision(number string) snapRevision {
	if n, _ := strconv.Atoi(number); n >= firstRevision && n < firstRevision+len(s.revisions) {
		return s.revisions[n-firstRevision]
	}
	return snapRevision{}
}

// resolve returns what a target installs on an architecture; the zero value if nothing.
func (s snapStore) resolve(target, architecture string) snapRevision {
	option, value, _ := strings.Cut(target, "=")
	if option == "channel" {
		value = s.channels[channelKey{value, architecture}]
	}
	if r := s.revision(value); r.architecture == architecture {
		return r
	}
	return snapRevision{}
}

// ResolveSnap returns the version and the revision that a target installs on an architecture now.
func (e *Env) ResolveSnap(target, architecture string) (version, revision string) {
	r := e.snaps.resolve(target, architecture)
	return r.version, r.number
}

// StableChannel returns the channel of a version, such as 1.33-classic/stable.
func StableChannel(version string) string {
	return version[1:strings.LastIndex(version, ".")] + "-classic/stable"
}

// PublishSnap builds new revisions of a version, by default for both architectures, and offers them in its stable channel.
func (e *Env) PublishSnap(version string, architectures ...string) SnapRelease {
	r := e.buildSnap(version, architectures...)
	e.OfferSnap(StableChannel(version), r)
	return r
}

func (e *Env) buildSnap(version string, architectures ...string) SnapRelease {
	if len(architectures) == 0 {
		architectures = []string{AMD64, ARM64}
	}
	r := SnapRelease{version, map[string]string{}}
	e.Releases = maps.Clone(e.Releases) // Forks share it.
	for _, architecture := range architectures {
		number := strconv.Itoa(firstRevision + len(e.snaps.revisions))
		e.snaps.revisions = append(e.snaps.revisions, snapRevision{number: number, version: version, architecture: architecture})
		e.Releases["revision="+number] = version
		r.Revisions[architecture] = number
	}
	return r
}

// OfferSnap moves a channel to a release, which may be an earlier one.
func (e *Env) OfferSnap(channel string, r SnapRelease) {
	for architecture, number := range r.Revisions {
		e.snaps.channels[channelKey{channel, architecture}] = number
	}
	e.Releases = maps.Clone(e.Releases)
	e.Releases["channel="+channel] = r.Version
	e.version++
	e.objects.each(func(k key, _ client.Object) { e.triggerK8sd(k) })
}

// NewestSnap returns the last revisions that were built of a version.
func (e *Env) NewestSnap(version string) SnapRelease {
	newest := SnapRelease{version, map[string]string{}}
	for _, r := range e.snaps.revisions {
		if r.version == version {
			newest.Revisions[r.architecture] = r.number
		}
	}
	return newest
}

// BreakSnap gives the revisions of a release a flaw, for the nodes that install them from now on.
func (e *Env) BreakSnap(r SnapRelease, flaw SnapFlaw) {
	for i, revision := range e.snaps.revisions {
		if r.Revisions[revision.architecture] == revision.number {
			e.snaps.revisions[i].flaw = flaw
		}
	}
}

// SetSnapStoreDown starts or ends an outage. During it the hub gets status 503, and all clusters have the fault StoreDown.
func (e *Env) SetSnapStoreDown(down bool) { e.snaps.down = down }

// ServeSnapStore serves the info API of the store until the test ends, and returns the URL for a VersionCatalog.
func (e *Env) ServeSnapStore(t interface{ Cleanup(func()) }) string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case e.snaps.down:
			w.WriteHeader(http.StatusServiceUnavailable)
		case r.Header.Get("Snap-Device-Series") != "16":
			w.WriteHeader(http.StatusBadRequest)
		default:
			_ = json.NewEncoder(w).Encode(fields{"name": "k8s", "channel-map": e.snaps.channelMap()}) // The hub reports a broken response.
		}
	}))
	t.Cleanup(server.Close)
	return server.URL + "/v2/snaps/info/k8s"
}

// channelMap has the current revision of each channel and architecture, and no history.
func (s snapStore) channelMap() (all []fields) {
	byName := func(a, b channelKey) int { return strings.Compare(a.channel+a.architecture, b.channel+b.architecture) }
	for _, k := range slices.SortedFunc(maps.Keys(s.channels), byName) {
		track, risk, _ := strings.Cut(k.channel, "/")
		r := s.revision(s.channels[k])
		all = append(all, fields{
			"channel":  fields{"architecture": k.architecture, "name": k.channel, "track": track, "risk": risk},
			"revision": json.Number(r.number), "version": r.version,
		})
	}
	return all
}
