// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package window

import (
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"time"
	_ "time/tzdata" // for images without time zone data
)

// A user in New York writes timeZone: EST, and a window at 02:00. EST has no daylight saving time, so all summer that window would open at
// 03:00 on the local clock. Only regions such as America/New_York, and UTC, are therefore accepted.

// areas are the first parts of region names. Others, such as Etc, have fixed offsets or count leap seconds.
var areas = []string{
	"Africa", "America", "Antarctica", "Arctic", "Asia", "Atlantic", "Australia", "Brazil", "Canada", "Chile",
	"Europe", "Indian", "Mexico", "Pacific", "US",
}

// zoneName matches names of regions. No other text is passed to time.LoadLocation, which would read it as a path.
var zoneName = regexp.MustCompile(`^[A-Z][A-Za-z]*(/[A-Z][A-Za-z_-]*){1,2}$`)

const fixZone = "write a region such as Europe/Berlin, or UTC"

// loadZone returns the time zone of a region, or UTC if the name is empty.
func loadZone(name string) (*time.Location, *Problem) {
	area, _, _ := strings.Cut(name, "/")
	switch {
	case name == "", name == "UTC", name == "Etc/UTC":
		return time.UTC, nil
	case strings.EqualFold(name, "Local"):
		return nil, problemf(name, fixZone, "depends on the machine that the hub runs on")
	case fixedOffset.MatchString(name):
		return nil, problemf(name, fixZone, "is a fixed offset or an abbreviation, which does not "+
			"follow clock changes")
	case !zoneName.MatchString(name) || !slices.Contains(areas, area):
		return nil, problemf(name, fixZone, "is not the name of a region (upper and lower case matter)")
	}
	location, err := time.LoadLocation(name)
	if err != nil {
		return nil, problemf(name, fixZone, "is not in the time zone data (%s)", ZoneData())
	}
	return location, nil
}

// fixedOffset matches names such as EST, GMT+2, UTC+02:00, +02:00, EST5EDT and Etc/GMT-2.
var fixedOffset = regexp.MustCompile(`^(Etc/[A-Za-z]{1,9})?([A-Z]{1,5})?([+-]?[0-9:]{1,5}([A-Z]{3,4})?)?$`)

// zoneDirs are the directories in which package time looks for time zone data before it uses the embedded data.
var zoneDirs = []string{"/usr/share/zoneinfo", "/usr/share/lib/zoneinfo", "/usr/lib/locale/TZ", "/etc/zoneinfo"}

// ZoneData describes the time zone database in use, with its version if that is known. The host's database takes precedence
// over the one embedded with the Go release.
func ZoneData() string {
	sources := zoneDirs
	if set := os.Getenv("ZONEINFO"); set != "" {
		sources = append([]string{set}, zoneDirs...)
	}
	for _, source := range sources {
		probe := filepath.Join(source, "Europe", "Berlin")
		if filepath.Ext(source) == ".zip" {
			probe = source
		}
		if _, err := os.Stat(probe); err != nil {
			continue
		}
		if version := zoneVersion(source); version != "" {
			return version + " from " + source
		}
		return "of unknown version from " + source
	}
	return "embedded with " + runtime.Version()
}

// zoneVersion reads the version from one of two files, as distributions differ.
func zoneVersion(dir string) string {
	if text, err := os.ReadFile(filepath.Join(dir, "+VERSION")); err == nil {
		return strings.TrimSpace(string(text))
	}
	text, err := os.ReadFile(filepath.Join(dir, "tzdata.zi"))
	if err != nil {
		return ""
	}
	first, _, _ := strings.Cut(string(text), "\n")
	version, found := strings.CutPrefix(first, "# version ")
	if !found {
		return ""
	}
	return strings.TrimSpace(version)
}
