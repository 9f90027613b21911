// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package program

import (
	"cmp"
	"runtime/debug"
)

// This file holds the version and images of the release that the three binaries belong to.

// make release sets these with -ldflags -X. They are empty in other builds.
var (
	// Version is the release version, such as v0.1.0.
	Version string
	commit  string
	// HubImage is the image of the hub with its digest. Only the CLI knows the images.
	HubImage string
	// EngineImage is the image of the engine with its digest.
	EngineImage string
	// DashboardImage is the image of the dashboard with its digest.
	DashboardImage string
)

// DescribeVersion names the version and the commit, as far as the build recorded them.
func DescribeVersion() string {
	if Version != "" {
		return Version + " commit " + commit
	}
	info, read := debug.ReadBuildInfo()
	if !read {
		return "(unknown)"
	}
	revision, modified := "", ""
	for _, s := range info.Settings {
		switch {
		case s.Key == "vcs.revision":
			revision = " commit " + s.Value
		case s.Key == "vcs.modified" && s.Value == "true":
			modified = " (modified)"
		}
	}
	return cmp.Or(info.Main.Version, "(devel)") + revision + modified
}
