// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"context"
	"fmt"
	"os/exec"
	"strconv"
	"strings"
	"time"

	v1 "github.com/google/go-containerregistry/pkg/v1"
)

// ReadCommit sets Commit and Time to those of the checkout in Root.
func (r *Release) ReadCommit(ctx context.Context) (err error) {
	if r.Commit, err = r.git(ctx, "describe", "--always", "--abbrev=40", "--dirty", "--exclude=*"); err != nil {
		return err
	}
	at, err := r.git(ctx, "log", "-1", "--format=%ct")
	if err != nil {
		return err
	}
	seconds, err := strconv.ParseInt(at, 10, 64)
	r.Time = time.Unix(seconds, 0).UTC()
	return err
}

func (r *Release) git(ctx context.Context, args ...string) (string, error) {
	out, err := exec.CommandContext(ctx, "git", append([]string{"-C", r.Root}, args...)...).Output()
	if err != nil {
		return "", fmt.Errorf("git %s: %w", args[0], err)
	}
	return strings.TrimSpace(string(out)), nil
}

// ParsePlatforms reads a list such as linux/amd64,darwin/arm64.
func ParsePlatforms(list string) ([]v1.Platform, error) {
	var platforms []v1.Platform
	for name := range strings.SplitSeq(list, ",") {
		p, err := v1.ParsePlatform(name)
		if err != nil || p.OS == "" || p.Architecture == "" {
			return nil, fmt.Errorf("PLATFORMS has %q, which is not a platform; write it like linux/amd64", name)
		}
		platforms = append(platforms, *p)
	}
	return platforms, nil
}
