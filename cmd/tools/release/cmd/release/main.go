// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Command release makes a release of the commit that is checked out, below dist: docs/development/publishing-a-release.md.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"

	"github.com/windlass-dev/windlass/cmd/tools/release"
)

func main() {
	r := release.Release{Root: ".", Dist: "dist", Log: os.Stdout}
	flag.StringVar(&r.Version, "version", "", "version, for example v0.1.0")
	flag.StringVar(&r.Images, "images", "", "where the images will be pushed to")
	flag.StringVar(&r.URL, "url", "", "folder from which the archives will be downloaded")
	platforms := flag.String("platforms", "", "platforms, for example linux/amd64,darwin/arm64")
	tool := flag.String("cyclonedx-gomod", "", "path of the program that makes the SBOMs")
	flag.Parse()
	if err := run(context.Background(), r, *platforms, *tool); err != nil {
		fmt.Fprintln(os.Stderr, "release:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, r release.Release, names, tool string) error {
	platforms, err := release.ParsePlatforms(names)
	if err != nil {
		return err
	}
	if err := r.ReadCommit(ctx); err != nil {
		return err
	}
	if err := os.RemoveAll(r.Dist); err != nil {
		return err
	}
	if err := r.Make(ctx, platforms); err != nil {
		return err
	}
	if err := r.SBOMs(ctx, tool); err != nil {
		return err
	}
	return r.Checksums()
}
