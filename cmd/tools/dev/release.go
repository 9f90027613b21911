// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"flag"
	"os"

	"github.com/windlass-dev/windlass/cmd/tools/release"
)

// releaseCommand makes a release of the commit that is checked out, below dist: docs/development/publishing-a-release.md.
func releaseCommand(args []string) error {
	flags := flag.NewFlagSet("release", flag.ExitOnError)
	r := release.Release{Root: ".", Dist: "dist", Log: os.Stdout}
	flags.StringVar(&r.Version, "version", "", "version, for example v0.1.0")
	flags.StringVar(&r.Images, "images", "", "where the images will be pushed to")
	flags.StringVar(&r.URL, "url", "", "folder from which the archives will be downloaded")
	platforms := flags.String("platforms", "", "platforms, for example linux/amd64,darwin/arm64")
	tool := flags.String("cyclonedx-gomod", "", "path of the program that makes the SBOMs")
	if err := flags.Parse(args); err != nil {
		return err
	}
	return makeRelease(context.Background(), r, *platforms, *tool)
}

func makeRelease(ctx context.Context, r release.Release, names, tool string) error {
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
