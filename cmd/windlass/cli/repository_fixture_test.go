// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/checkout"
	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/gitserver"
	"github.com/windlass-dev/windlass/test/virtual"
)

// layout is one way to keep the cluster eu-1 in Git.
type layout struct {
	files map[string]string
	// applier is the object of the tool that no file declares. It has the name root unless its output has the Cluster itself.
	applier  string
	hasClass bool
}

// cloneSession has a real Git server, a clone of it as the working directory, and a tool that renders and applies its branch.
type cloneSession struct {
	*session
	server  *gitserver.Server
	applier *unstructured.Unstructured
	synced  string
}

func newCloneSession(t *testing.T, l layout) *cloneSession {
	t.Helper()
	e := virtual.New(t, fakeapi.Start)
	e.Git.Open = findings.OpenBranch
	e.AddManagementCluster(mgmt, virtual.ManagementCluster{})
	c := virtual.Cluster{
		Name: "eu-1", Version: guideVersion, Kind: virtual.Kubeadm, ControlPlane: 3, Pools: []int{2}, Image: "ami-0a4",
		Infrastructure: &virtual.Infrastructure{Kind: "AWSMachineTemplate", Spec: `ami: {id: "${image}"}`, Shared: "eu-1"},
	}
	if l.hasClass {
		c.ImageVariable, c.Infrastructure.Shared = "amiID", ""
	}
	e.AddCluster(mgmt, c)
	e.PublishImage("ami-0b7", virtual.Image{Kubelet: "v1.36.7"})
	s := &cloneSession{session: newSession(t, e), server: gitserver.Start(t, l.files)}
	s.write("deploy-key", string(s.server.SSH.Secret["identity"]))
	s.write("known_hosts", string(s.server.SSH.Secret["known_hosts"]))
	t.Chdir(s.dir)
	s.git("clone", "--quiet", s.server.Dir, "clusters")
	t.Chdir("clusters")
	s.git("remote", "set-url", "origin", s.server.SSH.URL)
	s.git("remote", "set-url", "--push", "origin", s.server.Dir)
	s.apply(s.object(`{apiVersion: source.toolkit.fluxcd.io/v1, kind: GitRepository, metadata: {name: clusters, namespace: shop},
  spec: {url: "` + s.server.SSH.URL + `", ref: {branch: main}}}`))
	s.applier = s.object(l.applier)
	s.apply(s.applier)
	s.sync()
	e.StartHub()
	e.Run(time.Minute)
	return s
}

func (s *cloneSession) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *cloneSession) object(manifest string) *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	s.must(yaml.Unmarshal([]byte(manifest), o))
	return o
}

func (s *cloneSession) git(args ...string) string {
	s.t.Helper()
	command := exec.CommandContext(s.t.Context(), "git", append([]string{"-c", "user.name=Alex", "-c", "user.email=alex@example.com"}, args...)...)
	command.Env = []string{"PATH=" + os.Getenv("PATH"), "GIT_CONFIG_NOSYSTEM=1", "GIT_EDITOR=echo Mark the versions >"}
	out, err := command.CombinedOutput()
	if err != nil {
		s.t.Fatalf("git %s: %v: %s", args, err, out)
	}
	return string(out)
}

func (s *cloneSession) apply(o *unstructured.Unstructured) {
	member, existing := s.env.Client(mgmt), s.env.Object(mgmt, o.GetKind(), o.GetName())
	if existing == nil {
		s.must(member.Create(s.t.Context(), o.DeepCopy()))
		return
	}
	patch, err := o.MarshalJSON()
	s.must(err)
	s.must(member.Patch(s.t.Context(), existing.DeepCopy(), client.RawPatch(types.MergePatchType, patch)))
}

// sync applies a new commit, and labels each object with the one that has rendered it, as Flux does.
func (s *cloneSession) sync() {
	head := s.server.Head()
	if head == s.synced {
		return
	}
	s.synced = head
	dir := s.t.TempDir()
	s.git("clone", "--quiet", s.server.Dir, dir)
	checkout, err := checkout.Open(dir)
	s.must(err)
	defer func() { s.must(checkout.Close()) }()
	sources, err := checkout.SourcesOf(s.applier)
	s.must(err)
	result, err := checkout.Render(sources[0], nil)
	if s.must(err); len(result.Failures) > 0 {
		s.t.Fatal(result.Failures)
	}
	for _, rendered := range result.Objects {
		o, group := rendered.DeepCopy(), "kustomize.toolkit.fluxcd.io"
		if strings.HasPrefix(rendered.Source, "HelmRelease") {
			group = "helm.toolkit.fluxcd.io"
		}
		o.SetLabels(map[string]string{group + "/name": filepath.Base(rendered.Source), group + "/namespace": "shop"})
		s.apply(o)
	}
}

// mapped is a management cluster that serves the kinds of Flux.
type mapped struct{ discoverable }

func (m mapped) RESTMapper() meta.RESTMapper {
	all := meta.MultiRESTMapper{m.discoverable.RESTMapper()}
	for _, kind := range []schema.GroupVersionKind{
		{Group: "kustomize.toolkit.fluxcd.io", Version: "v1", Kind: "Kustomization"},
		{Group: "helm.toolkit.fluxcd.io", Version: "v2", Kind: "HelmRelease"},
		{Group: "source.toolkit.fluxcd.io", Version: "v1", Kind: "GitRepository"},
	} {
		mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{kind.GroupVersion()})
		mapper.Add(kind, meta.RESTScopeNamespace)
		all = append(all, mapper)
	}
	return all
}

// run runs windlass, whose current context is the hub and has the name of no management cluster.
func (s *cloneSession) run(args ...string) (code int, stdout, stderr string) {
	var out, errs bytes.Buffer
	code = Dependencies{
		Connect: func(config *rest.Config) (client.WithWatch, error) {
			if config.Host == "https://hub.example.com" {
				return s.env.Operator(), nil
			}
			return mapped{discoverable{s.env.Client(mgmt), s.env}}, nil
		},
		Now: s.env.Clock.Now, Suffix: func() string { return "test" },
	}.Run(s.t.Context(), append([]string{"windlass"}, args...), &out, &errs)
	return code, out.String(), errs.String()
}

// kubectlApply creates the objects of a file on the hub.
func (s *cloneSession) kubectlApply(path string) {
	objects, err := input.Read(nil, path)
	s.must(err)
	for _, o := range objects.Repositories {
		s.env.Create(o)
	}
	for _, o := range objects.Catalogs {
		o.Spec.EndOfLifeURL = ""
		if o.Spec.Source != "" { // The default minAge depends on it.
			o.Spec.URL = serveRelease(s.t, new("v1.36.7"))
		}
		s.env.Create(o)
	}
	for _, o := range objects.Policies {
		s.env.Create(o)
	}
}
