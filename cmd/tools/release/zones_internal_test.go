// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"archive/tar"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
)

func directoryWith(t *testing.T, texts map[string]string) string {
	t.Helper()
	files := fstest.MapFS{}
	for name, text := range texts {
		files[name] = &fstest.MapFile{Data: []byte(text)}
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestTheNewestTimeZoneDataIsChosen(t *testing.T) {
	goroot := directoryWith(t, map[string]string{"lib/time/update.bash": "# Copyright 2012\nCODE=2031d\nDATA=2031c\n"})
	if err := pack(filepath.Join(goroot, "lib", "time", "zoneinfo.zip"), fstest.MapFS{"Europe/Berlin": {Data: []byte("TZif")}}); err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		explicit, system string
		pinned           bool
		want             string
	}{
		"the system is newer":            {system: "2032a", want: "2032a from system"},
		"the system is older":            {system: "2031b", want: "2031c from Go"},
		"the system is equal":            {system: "2031c", want: "2031c from Go"},
		"the system has no version":      {system: "unknown", want: "2031c from Go"},
		"the explicit data is newest":    {explicit: "2032b", system: "2032a", want: "2032b from ZONEINFO"},
		"the explicit data is older":     {explicit: "2031d", system: "2032a", want: "2032a from system"},
		"older data is pinned":           {explicit: "2030a", system: "2032a", pinned: true, want: "2030a from ZONEINFO"},
		"the explicit data is not valid": {explicit: "unknown", system: "2032a", want: "error: ZONEINFO"},
		"nothing is there to pin":        {system: "2032a", pinned: true, want: "error: ZONEINFO"},
	} {
		t.Run(name, func(t *testing.T) {
			search := zoneSearch{goroot: goroot, pinned: c.pinned}
			search.system = directoryWith(t, map[string]string{"Europe/Berlin": "TZif", "tzdata.zi": "# version " + c.system + "\n"})
			if c.explicit != "" {
				search.explicit = directoryWith(t, map[string]string{"Europe/Berlin": "TZif", "+VERSION": c.explicit + "\n"})
			}
			source, err := search.newest()
			names := map[string]string{search.system: "system", search.explicit: "ZONEINFO", filepath.Join(goroot, "lib", "time", "zoneinfo.zip"): "Go"}
			got := source.version + " from " + names[source.path]
			if err != nil {
				got = "error: " + strings.Fields(err.Error())[0]
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestEveryImageHasTheTimeZoneData(t *testing.T) {
	const program = "package main\n\nfunc main() {}\n"
	r := Release{Dist: t.TempDir(), Log: io.Discard, Root: directoryWith(t, map[string]string{
		"go.mod": "module example.com/empty\n", "LICENSE": "",
		"cmd/windlass/main.go": program, "cmd/windlass-hub/main.go": program, "cmd/windlass-engine/main.go": program,
	})}
	zones := directoryWith(t, map[string]string{
		"Europe/Berlin": "TZif new", "right/Europe/Berlin": "TZif", "SECURITY": "no zone",
		"tzdata.zi": "# version 2999a\nL Europe/Berlin Arctic/Longyearbyen\n",
	})
	if err := errors.Join(os.Symlink("absent", filepath.Join(zones, "localtime")), os.Symlink("Berlin", filepath.Join(zones, "Europe", "Oslo"))); err != nil {
		t.Fatal(err)
	}
	t.Setenv("ZONEINFO", zones)
	images, err := r.MakeImages(t.Context(), []v1.Platform{{OS: "linux", Architecture: runtime.GOARCH}})
	if err != nil {
		t.Fatal(err)
	}
	want := map[string]string{
		"usr": "755 ", "usr/share": "755 ", "usr/share/zoneinfo": "755 ", "usr/share/zoneinfo/Arctic": "755 ", "usr/share/zoneinfo/Europe": "755 ",
		"usr/share/zoneinfo/+VERSION":            "644 2999a\n",
		"usr/share/zoneinfo/Arctic/Longyearbyen": "644 TZif new",
		"usr/share/zoneinfo/Europe/Berlin":       "644 TZif new",
		"usr/share/zoneinfo/Europe/Oslo":         "644 TZif new",
	}
	for _, reference := range []string{images.Hub, images.Engine, images.Dashboard} {
		if diff := cmp.Diff(want, filesBelowUsr(t, r, reference)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", reference, diff)
		}
	}
}

// filesBelowUsr returns the mode and the content of the files in an image.
func filesBelowUsr(t *testing.T, r Release, reference string) map[string]string {
	t.Helper()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	_, digest, _ := strings.Cut(reference, "@")
	hash, err := v1.NewHash(digest)
	check(err)
	all, err := layout.ImageIndexFromPath(filepath.Join(r.Dist, "images"))
	check(err)
	index, err := all.ImageIndex(hash)
	check(err)
	manifest, err := index.IndexManifest()
	check(err)
	image, err := index.Image(manifest.Manifests[0].Digest)
	check(err)
	files := map[string]string{}
	for archive := tar.NewReader(mutate.Extract(image)); ; {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return files
		}
		check(err)
		data, err := io.ReadAll(archive)
		check(err)
		if strings.HasPrefix(header.Name, "usr") {
			files[filepath.Clean(header.Name)] = fmt.Sprintf("%o %s", header.Mode, data)
		}
	}
}
