// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

// Go embeds the time zone data that was current when its minor version was released, and governments change their rules at short
// notice. The images therefore get the newest data of the build machine, in a directory that package time prefers to the embedded data.

import (
	"archive/zip"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing/fstest"
)

// systemZones is where Linux and macOS have their time zone data, and so do the images.
const systemZones = "/usr/share/zoneinfo"

var (
	// zoneRelease finds a version such as 2026b in +VERSION, tzdata.zi or Go's update.bash.
	zoneRelease = regexp.MustCompile(`(?m)^(?:# version |DATA=)?([0-9]{4}[a-z]+)`)
	// zoneLink finds the target and the name of an alias in tzdata.zi.
	zoneLink = regexp.MustCompile(`(?m)^L (\S+) (\S+)$`)
)

// zoneSource is a compiled time zone database.
type zoneSource struct {
	path, version string
	files         fs.FS
}

// packZones packs the newest time zone data, and returns the path of the archive, which is also a layer of each image.
func (r Release) packZones(ctx context.Context) (string, error) {
	cmd := exec.CommandContext(ctx, "go", "env", "GOROOT")
	cmd.Dir = r.Root
	goroot, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("running go env GOROOT: %w", err)
	}
	search := zoneSearch{
		explicit: os.Getenv("ZONEINFO"), pinned: os.Getenv("PIN_ZONEINFO") == "true", system: systemZones, goroot: strings.TrimSpace(string(goroot)),
	}
	source, err := search.newest()
	if err != nil {
		return "", err
	}
	if _, err := fmt.Fprintln(r.Log, "using time zone data", source.version, "from", source.path); err != nil {
		return "", err
	}
	return r.zoneArchive(source)
}

// zoneSearch has the places that may have time zone data.
type zoneSearch struct {
	explicit, system, goroot string
	// pinned selects the explicit data even if it is not the newest, which reproduces a release.
	pinned bool
}

// newest returns the source with the highest version. Among equals, the explicit one is first, and Go's precedes the system's
// because it is the same on every machine. A system whose version is unknown is skipped.
func (s zoneSearch) newest() (zoneSource, error) {
	var sources []zoneSource
	if s.explicit != "" || s.pinned {
		source, found := zoneDirectory(s.explicit)
		if !found {
			return zoneSource{}, fmt.Errorf("ZONEINFO %q is not a directory of compiled time zones with a version in tzdata.zi or +VERSION; "+
				"name one such as %s", s.explicit, systemZones)
		}
		if s.pinned {
			return source, nil
		}
		sources = append(sources, source)
	}
	source, err := zonesOfGo(s.goroot)
	if err != nil {
		return zoneSource{}, fmt.Errorf("reading Go's time zone data: %w; to skip it, set ZONEINFO=<directory> and PIN_ZONEINFO=true", err)
	}
	sources = append(sources, source)
	if source, found := zoneDirectory(s.system); found {
		sources = append(sources, source)
	}
	return slices.MaxFunc(sources, func(a, b zoneSource) int { return cmp.Compare(a.version, b.version) }), nil
}

func zoneDirectory(dir string) (source zoneSource, found bool) {
	files := os.DirFS(dir)
	source = zoneSource{path: dir, files: files, version: cmp.Or(zoneVersion(files, "+VERSION"), zoneVersion(files, "tzdata.zi"))}
	_, err := fs.Stat(files, "Europe/Berlin")
	return source, err == nil && source.version != ""
}

func zonesOfGo(goroot string) (zoneSource, error) {
	dir := filepath.Join(goroot, "lib", "time")
	source := zoneSource{path: filepath.Join(dir, "zoneinfo.zip"), version: zoneVersion(os.DirFS(dir), "update.bash")}
	if source.version == "" {
		return source, errors.New("no version in " + filepath.Join(dir, "update.bash"))
	}
	data, err := os.ReadFile(source.path)
	if err != nil {
		return source, err
	}
	source.files, err = zip.NewReader(bytes.NewReader(data), int64(len(data)))
	return source, err
}

// zoneVersion is empty if the file is missing or names no version.
func zoneVersion(files fs.FS, name string) string {
	text, _ := fs.ReadFile(files, name)
	if match := zoneRelease.FindSubmatch(text); match != nil {
		return string(match[1])
	}
	return ""
}

// zones returns the compiled zones by name.
func (s zoneSource) zones() (map[string][]byte, error) {
	zones := map[string][]byte{}
	err := fs.WalkDir(s.files, ".", func(name string, entry fs.DirEntry, err error) error {
		// Zones start with a capital. That excludes the variants below posix and right, and the machine's own localtime.
		if err != nil || entry.IsDir() || name[0] < 'A' || name[0] > 'Z' {
			return err
		}
		data, err := fs.ReadFile(s.files, name)
		if bytes.HasPrefix(data, []byte("TZif")) {
			zones[name] = data
		}
		return err
	})
	// Some distributions have aliases such as Canada/Pacific in a separate package. A missing one would get the embedded rules.
	rules, _ := fs.ReadFile(s.files, "tzdata.zi")
	for _, link := range zoneLink.FindAllStringSubmatch(string(rules), -1) {
		if target, alias := link[1], link[2]; zones[alias] == nil && zones[target] != nil {
			zones[alias] = zones[target]
		}
	}
	return zones, err
}

// zoneArchive writes the zones with +VERSION, which the hub reports in status.zoneData. Every user may read them.
func (r Release) zoneArchive(source zoneSource) (string, error) {
	zones, err := source.zones()
	if err != nil {
		return "", fmt.Errorf("reading the time zones in %s: %w", source.path, err)
	}
	zones["+VERSION"] = []byte(source.version + "\n")
	files := fstest.MapFS{}
	for name, data := range zones {
		name = path.Join(strings.TrimPrefix(systemZones, "/"), name)
		files[name] = &fstest.MapFile{Data: data, Mode: 0o644, ModTime: r.Time}
		for folder := path.Dir(name); folder != "."; folder = path.Dir(folder) {
			files[folder] = &fstest.MapFile{Mode: fs.ModeDir | 0o755, ModTime: r.Time}
		}
	}
	archive := filepath.Join(r.Dist, "zoneinfo_"+source.version+".tar.gz")
	return archive, pack(archive, files)
}
