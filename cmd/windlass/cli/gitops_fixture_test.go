// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/git"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/gitserver"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	gitSample    = "config/samples/gitops"
	sampleValues = "clusters/shop/eu-3/values.yaml"
	planSample   = "plan -f ./hub/policy.yaml"
)

// gitSession has the clusters of the sample, and a copy of it in its directory. The hub commits to the model of Git, and after serve
// the CLI fetches from a real server.
type gitSession struct {
	*session
	server  *gitserver.Server
	fetches int
}

func newGitSession(t *testing.T) *gitSession {
	t.Helper()
	e := virtual.NewFleet(t, fakeapi.Start, mgmt, virtual.ManagementCluster{})
	for _, c := range []virtual.Cluster{{Name: "eu-1"}, {Name: "eu-2", ImageVariable: "amiID"}, {Name: "eu-3"}} {
		c.Version, c.Kind, c.ControlPlane, c.Pools, c.Git = guideVersion, virtual.Kubeadm, 3, []int{2}, virtual.MarkVersionAndImage
		e.AddCluster(mgmt, c)
	}
	e.Run(time.Minute)
	s := &gitSession{session: newSession(t, e)}
	if err := os.CopyFS(s.dir, os.DirFS(filepath.Join(repository, gitSample))); err != nil {
		t.Fatal(err)
	}
	return s
}

func sampleFiles(t *testing.T) map[string]string {
	t.Helper()
	all := map[string]string{}
	err := fs.WalkDir(os.DirFS(filepath.Join(repository, gitSample)), ".", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			all[path] = page(t, gitSample+"/"+path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// serve points the ClusterRepository to a server with the sample.
func (s *gitSession) serve() {
	s.server = gitserver.Start(s.t, sampleFiles(s.t))
	s.use(s.server.SSH)
	s.openBranch = func(url, branch string) git.Branch {
		return countedBranch{findings.OpenBranch(url, branch), &s.fetches}
	}
}

type countedBranch struct {
	git.Branch
	fetches *int
}

func (b countedBranch) Fetch(ctx context.Context, secret map[string][]byte) (string, error) {
	*b.fetches++
	return b.Branch.Fetch(ctx, secret)
}

func (s *gitSession) use(to gitserver.Endpoint) {
	s.editRepository(func(r *fleetv1.ClusterRepository) { r.Spec.URL = to.URL })
	virtual.Edit(s.env, virtual.RepositoryName, func(secret *corev1.Secret) {
		secret.Data = to.Secret
		secret.Annotations[fleetv1.GitServerAnnotation] = strings.Split(to.URL, "/")[2]
	})
}

func (s *gitSession) editRepository(edit func(*fleetv1.ClusterRepository)) {
	virtual.Edit(s.env, virtual.RepositoryName, edit)
}

// replace writes a file of the sample with replacements.
func (s *gitSession) replace(path string, pairs ...string) {
	s.write(path, strings.NewReplacer(pairs...).Replace(page(s.t, gitSample+"/"+path)))
}

func (s *gitSession) applyPolicy() {
	objects, err := input.Read(nil, filepath.Join(s.dir, "hub/policy.yaml"))
	if err != nil {
		s.t.Fatal(err)
	}
	s.env.Create(objects.Catalogs[0], objects.Policies[0])
}

// stable replaces the parts of an output that differ between runs.
func (s *gitSession) stable(out string) string {
	const head = "4be1c07a93d2"
	if s.server != nil {
		out = strings.NewReplacer(s.server.Head(), head, s.server.Head()[:len(head)], head, s.server.SSH.URL, "<URL>").Replace(out)
	}
	return strings.ReplaceAll(out, s.dir, ".")
}

// expect runs a command whose output must have some texts, regardless of line breaks. It must lack those that start with "!".
func (s *gitSession) expect(command string, texts ...string) {
	s.t.Helper()
	out := s.stable(s.windlass(command))
	for _, text := range texts {
		if text, absent := strings.CutPrefix(text, "!"); strings.Contains(strings.Join(strings.Fields(out), " "), text) == absent {
			s.t.Errorf("windlass %s prints %q: %t, want %t:\n%s", command, text, absent, !absent, out)
		}
	}
}
