// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package release makes the files of a release: programs, archives and images. The same commit and time zone data give the
// same bytes, wherever they are made: docs/development/publishing-a-release.md.
package release

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/types"
)

// Release holds the settings of one release build.
type Release struct {
	// Version such as v0.1.0.
	Version string
	Commit  string
	// Time of the commit, in UTC. Every file gets it.
	Time time.Time
	// Images is where the images will be pushed to, such as registry.example.com/windlass.
	Images string
	// URL is the folder from which the archives will be downloaded.
	URL string
	// Root is the folder of the repository.
	Root string
	// Dist is the folder that everything is written to. It must be new.
	Dist string
	// Log receives a line before each program is built, which may take minutes.
	Log io.Writer
}

// Make makes everything for platforms but SBOMs and Checksums. The images come first: CLI and chart contain their digests.
func (r Release) Make(ctx context.Context, platforms []v1.Platform) error {
	linux := slices.DeleteFunc(slices.Clone(platforms), func(p v1.Platform) bool { return p.OS != "linux" })
	if len(linux) == 0 {
		return fmt.Errorf("the platforms %v have none for the images; add linux/amd64", platforms)
	}
	images, err := r.MakeImages(ctx, linux)
	if err != nil {
		return err
	}
	if err := r.chart(images); err != nil {
		return err
	}
	plugin := strings.Builder{}
	fmt.Fprintf(&plugin, krewPlugin, r.Version)
	for _, p := range platforms {
		archive, err := r.program(ctx, "windlass", p, "HubImage="+images.Hub, "EngineImage="+images.Engine, "DashboardImage="+images.Dashboard)
		if err != nil {
			return err
		}
		sum, err := checksum(archive)
		if err != nil {
			return err
		}
		fmt.Fprintf(&plugin, krewPlatform, p.OS, p.Architecture, r.URL, filepath.Base(archive), sum, "windlass"+ending(p))
	}
	return os.WriteFile(filepath.Join(r.Dist, "krew.yaml"), []byte(plugin.String()), 0o644)
}

// References name the images of a release by digest.
type References struct{ Hub, Engine, Dashboard string }

// MakeImages builds the images into the OCI layout Dist/images.
func (r Release) MakeImages(ctx context.Context, platforms []v1.Platform) (all References, err error) {
	images, err := layout.Write(filepath.Join(r.Dist, "images"), empty.Index)
	if err != nil {
		return all, err
	}
	zones, err := r.packZones(ctx)
	if err != nil {
		return all, err
	}
	if all.Hub, err = r.images(ctx, images, "windlass-hub", zones, platforms); err != nil {
		return all, err
	}
	if all.Engine, err = r.images(ctx, images, "windlass-engine", zones, platforms); err != nil {
		return all, err
	}
	all.Dashboard, err = r.images(ctx, images, "windlass-dashboard", zones, platforms)
	return all, err
}

func ending(p v1.Platform) string {
	if p.OS == "windows" {
		return ".exe"
	}
	return ""
}

// program compiles a program for a platform, and returns the path of its archive. Variables of package cmd/internal/program are set as
// given.
func (r Release) program(ctx context.Context, name string, p v1.Platform, variables ...string) (string, error) {
	path := filepath.Join(r.Dist, "bin", p.OS+"_"+p.Architecture, name+ending(p))
	if _, err := fmt.Fprintln(r.Log, "building", name, "for", p); err != nil {
		return "", err
	}
	link := []string{"-s", "-w"}
	for _, v := range append(variables, "Version="+r.Version, "commit="+r.Commit) {
		link = append(link, "-X", "github.com/windlass-dev/windlass/cmd/internal/program."+v)
	}
	// The dashboard is a build of the CLI without the digests, since no image can contain its own.
	cmd := exec.CommandContext(ctx, "go", "build", "-trimpath", "-buildvcs=false", "-ldflags", strings.Join(link, " "),
		"-o", path, "./cmd/"+strings.TrimSuffix(name, "-dashboard"))
	cmd.Dir = r.Root
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0", "GOFLAGS=", "GOOS="+p.OS, "GOARCH="+p.Architecture)
	if out, err := cmd.CombinedOutput(); err != nil {
		return "", fmt.Errorf("building %s for %s: %w\n%s", name, p, err, out)
	}
	return r.Archive(path)
}

// images makes the images of a program for platforms, adds them to a layout under the program's name, and returns the name
// under which a cluster finds them after they were pushed.
func (r Release) images(ctx context.Context, to layout.Path, name, zones string, platforms []v1.Platform) (string, error) {
	index := v1.ImageIndex(empty.Index)
	for _, p := range platforms {
		archive, err := r.program(ctx, name, p)
		if err != nil {
			return "", err
		}
		image, err := r.image(name, p, zones, archive)
		if err != nil {
			return "", err
		}
		index = mutate.AppendManifests(index, mutate.IndexAddendum{Add: image, Platform: &p})
	}
	digest, err := index.Digest()
	if err != nil {
		return "", err
	}
	named := layout.WithAnnotations(map[string]string{"org.opencontainers.image.ref.name": name})
	return fmt.Sprintf("%s/%s@%s", r.Images, name, digest), to.AppendIndex(index, named)
}

// image has the files of some archives, and no others.
func (r Release) image(name string, p v1.Platform, archives ...string) (v1.Image, error) {
	image := mutate.ConfigMediaType(mutate.MediaType(empty.Image, types.OCIManifestSchema1), types.OCIConfigJSON)
	for _, archive := range archives {
		layer, err := tarball.LayerFromFile(archive, tarball.WithMediaType(types.OCILayer))
		if err != nil {
			return nil, err
		}
		if image, err = mutate.AppendLayers(image, layer); err != nil {
			return nil, err
		}
	}
	config, err := image.ConfigFile()
	if err != nil {
		return nil, err
	}
	return mutate.ConfigFile(image, &v1.ConfigFile{
		OS: p.OS, Architecture: p.Architecture, Created: v1.Time{Time: r.Time}, RootFS: config.RootFS,
		Config: v1.Config{
			Entrypoint: []string{"/" + name}, WorkingDir: "/", User: "65532:65532", // who owns no file
			Labels: map[string]string{
				"org.opencontainers.image.title": name, "org.opencontainers.image.licenses": "Apache-2.0",
				"org.opencontainers.image.version": r.Version, "org.opencontainers.image.revision": r.Commit,
			},
		},
	})
}
