// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	"github.com/windlass-dev/windlass/test/env/cache"
)

// The supported versions of Kubernetes.
const (
	// KubernetesVersion is the newest, which is built from source if necessary. Another patch release of its minor is used too.
	KubernetesVersion = "v1.37.3"
	// OldestKubernetes is the oldest minor version.
	OldestKubernetes = "1.30"
)

// VersionVariable selects the Kubernetes of the tests: a minor version such as 1.30, or AnyVersion. Default: the newest.
const (
	VersionVariable = "KUBERNETES_VERSION"
	AnyVersion      = "any"
)

const module = "module github.com/windlass-dev/windlass\n"

// Search finds, downloads or builds etcd and kube-apiserver.
type Search struct {
	// Root is the repository's directory. Defaults to RepositoryRoot.
	Root string
	// Getenv defaults to os.Getenv.
	Getenv func(string) string
	// Store overrides the directory in which setup-envtest keeps its binaries.
	Store string
	// Log receives progress messages, if it is set.
	Log io.Writer
	// Fetch downloads a minor version into Store. The default runs setup-envtest.
	Fetch func(ctx context.Context, minor string) error
}

// Binaries returns a directory that contains etcd and kube-apiserver: KUBEBUILDER_ASSETS if it is set, or else the result of an earlier
// run in any clone, or a directory of the PATH. Otherwise the binaries are downloaded by setup-envtest or from conda-forge, and compiled
// only as a last resort. Progress is logged to standard error.
func Binaries(ctx context.Context) (string, error) {
	return Search{Log: os.Stderr}.Dir(ctx)
}

// Dir returns the directory of the binaries. It fails if KUBEBUILDER_ASSETS lacks a binary, because the user chose that directory.
func (s Search) Dir(ctx context.Context) (string, error) {
	s = s.withDefaults()
	if dir := s.Getenv("KUBEBUILDER_ASSETS"); dir != "" {
		if err := checkBinaries(dir); err != nil {
			return "", fmt.Errorf("KUBEBUILDER_ASSETS: %w", err)
		}
		return dir, nil
	}
	want, err := parseVersions(s.Getenv(VersionVariable))
	if err != nil {
		return "", err
	}
	root, err := s.root()
	if err != nil {
		return "", err
	}
	var built []cache.Entry
	if want.contains(semver.MustParse(KubernetesVersion)) {
		built = append(built, builtServers(root))
	}
	if dir := s.stored(want); dir != "" {
		return dir, nil
	}
	if dir := cache.Find(append(built, condaServers(want))...); dir != "" {
		return dir, nil
	}
	if dir := s.atHand(ctx, want); dir != "" {
		return dir, nil
	}
	return s.obtain(ctx, want, built)
}

// atHand returns a directory of the PATH, or one that a run with another version has downloaded, whose API server reports a wanted
// version. It returns "" if there is none.
func (s Search) atHand(ctx context.Context, want versions) string {
	downloaded := cache.WithPrefix(condaServersPrefix)
	slices.Reverse(downloaded) // The newest comes first.
	for _, dir := range slices.Concat(filepath.SplitList(s.Getenv("PATH")), downloaded) {
		if checkBinaries(dir) != nil {
			continue
		}
		out, _ := exec.CommandContext(ctx, filepath.Join(dir, "kube-apiserver"), "--version").Output()
		if v, err := semver.NewVersion(strings.TrimSpace(strings.TrimPrefix(string(out), "Kubernetes"))); err == nil && want.contains(v) {
			return dir
		}
	}
	return ""
}

// obtain downloads the binaries, or else builds them. A failed download is only reported if no other source succeeds.
func (s Search) obtain(ctx context.Context, want versions, built []cache.Entry) (string, error) {
	_, _ = fmt.Fprintln(s.Log, "Looking for a prebuilt Kubernetes API server. This happens once, and can take a minute or two.")
	fetchErr := s.Fetch(ctx, want.newest)
	if dir := s.stored(want); fetchErr == nil && dir != "" {
		_, _ = fmt.Fprintf(s.Log, "Stored in %s for later runs.\n", dir)
		return dir, nil
	}
	dir, err := cache.Provide(ctx, s.Log, append([]cache.Entry{condaServers(want)}, built...)...)
	if err != nil {
		return "", fmt.Errorf("no source has Kubernetes %s: install micromamba, or set KUBEBUILDER_ASSETS\n%w", want, errors.Join(fetchErr, err))
	}
	return dir, nil
}

// versions is a range of minor versions, such as 1.30 to 1.37.
type versions struct{ oldest, newest string }

func parseVersions(text string) (versions, error) {
	newest := semver.MustParse(KubernetesVersion)
	supported := versions{OldestKubernetes, fmt.Sprintf("%d.%d", newest.Major(), newest.Minor())}
	switch v, err := semver.NewVersion(text); {
	case text == "":
		return versions{supported.newest, supported.newest}, nil
	case text == AnyVersion:
		return supported, nil
	case err == nil && text == fmt.Sprintf("%d.%d", v.Major(), v.Minor()) && supported.contains(v):
		return versions{text, text}, nil
	}
	return versions{}, fmt.Errorf("%s %q must be a minor version from %s to %s, or %s", VersionVariable, text, supported.oldest,
		supported.newest, AnyVersion)
}

func (r versions) contains(v *semver.Version) bool {
	return !v.LessThan(semver.MustParse(r.oldest)) && v.LessThan(new(semver.MustParse(r.newest).IncMinor()))
}

// String formats the range as "1.30-1.37", or as "1.37" if it has one version.
func (r versions) String() string {
	return strings.Join(slices.Compact([]string{r.oldest, r.newest}), "-")
}

func (s Search) withDefaults() Search {
	if s.Getenv == nil {
		s.Getenv = os.Getenv
	}
	if s.Log == nil {
		s.Log = io.Discard
	}
	if s.Fetch == nil {
		s.Fetch = fetchBinaries
	}
	if s.Store == "" {
		s.Store, _ = envtest.SetupEnvtestDefaultBinaryAssetsDirectory() // no home, no store
	}
	return s
}

// stored returns the newest complete directory of a wanted version in setup-envtest's store, or "" if there is none. The
// directories are named <version>-<os>-<arch>.
func (s Search) stored(want versions) string {
	type found struct {
		version *semver.Version
		dir     string
	}
	platform := "-" + runtime.GOOS + "-" + runtime.GOARCH
	dirs, _ := filepath.Glob(filepath.Join(s.Store, "*"+platform))
	var all []found
	for _, dir := range dirs {
		v, err := semver.NewVersion(strings.TrimSuffix(filepath.Base(dir), platform))
		if err == nil && want.contains(v) && checkBinaries(dir) == nil {
			all = append(all, found{v, dir})
		}
	}
	if len(all) == 0 {
		return ""
	}
	return slices.MaxFunc(all, func(a, b found) int { return a.version.Compare(b.version) }).dir
}

func (s Search) root() (string, error) {
	if s.Root != "" {
		return s.Root, nil
	}
	return RepositoryRoot()
}

// RepositoryRoot returns the directory of Windlass's go.mod, at or above the working directory.
func RepositoryRoot() (string, error) {
	dir, err := os.Getwd()
	if err != nil {
		return "", err
	}
	for {
		mod, err := os.ReadFile(filepath.Join(dir, "go.mod"))
		if err == nil && len(mod) >= len(module) && string(mod[:len(module)]) == module {
			return dir, nil
		}
		parent := filepath.Dir(dir)
		if parent == dir {
			return "", errors.New("not inside the Windlass repository: no go.mod of it in this folder or above")
		}
		dir = parent
	}
}

// checkBinaries returns an error unless dir contains both executables.
func checkBinaries(dir string) error {
	for _, name := range []string{"etcd", "kube-apiserver"} {
		info, err := os.Stat(filepath.Join(dir, name))
		if err != nil {
			return err
		}
		if info.IsDir() || info.Mode()&0o111 == 0 {
			return fmt.Errorf("%s is not a program", filepath.Join(dir, name))
		}
	}
	return nil
}
