// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/jsonmergepatch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	k8sversion "github.com/windlass-dev/windlass/policy/version"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

const quickStartPatch = "v1.33.9"

// quickStart is a user who does only what policy new prints.
type quickStart struct {
	*session

	// patch is the version that the catalogs offer.
	patch string
	// built describes the images that publish builds.
	built virtual.Image
	// draft has both streams of policy new.
	draft    string
	catalogs []*fleetv1.VersionCatalog
}

func newQuickStart(t *testing.T, flags string, clusters ...virtual.Cluster) *quickStart {
	t.Helper()
	return newQuickStartTo(t, quickStartPatch, flags, clusters...)
}

func newQuickStartTo(t *testing.T, patch, flags string, clusters ...virtual.Cluster) *quickStart {
	t.Helper()
	e := virtual.NewFleet(t, fakeapi.Start, mgmt, virtual.ManagementCluster{})
	e.PublishImage("kindest/node:"+patch, virtual.Image{Kubelet: patch})
	for _, c := range clusters {
		e.AddCluster(mgmt, c)
		e.SetWorkloads(mgmt, c.Name, virtual.WorkloadsAvailable)
	}
	e.Run(time.Minute)
	q := &quickStart{session: newSession(t, e), patch: patch}
	q.draft = q.windlass("policy new " + flags)
	t.Cleanup(func() {
		if t.Failed() {
			q.windlass("status")
			t.Log(q.transcript.String(), e.Errors)
		}
	})
	return q
}

// printed returns the group of a pattern in the draft; empty if it does not match.
func (q *quickStart) printed(pattern string) string {
	if match := regexp.MustCompile(pattern).FindStringSubmatch(q.draft); match != nil {
		return match[1]
	}
	return ""
}

func (q *quickStart) copiedKinds() string {
	return q.printed(`windlass register .*--copy-templates[= ](\S+)`)
}

// catalogAdd returns the printed command that publishes a release for a cluster.
func (q *quickStart) catalogAdd(cluster string) string {
	return q.printed(`mgmt/shop/` + cluster + `\b[^:]*:\n#   windlass (catalog add .*)`)
}

func (q *quickStart) succeeds(line string) string {
	q.t.Helper()
	out := q.windlass(line)
	if !strings.HasSuffix(q.transcript.String(), "[exit code 0]\n\n") {
		q.t.Errorf("windlass %s failed", line)
	}
	return out
}

// apply registers, plans and creates the draft. Its catalogs read a local mirror that offers the patch.
func (q *quickStart) apply() {
	q.t.Helper()
	if kinds := q.copiedKinds(); kinds != "" {
		q.env.RegisterTemplates(mgmt, strings.Split(kinds, ",")...)
	}
	if variables := q.printed(`windlass register .*--variables[= ](\S+)`); variables != "" {
		q.env.RegisterVariables(mgmt, strings.Split(variables, ",")...)
	}
	if q.printed(`windlass register .*(--rollback-patches)`) != "" {
		q.env.RegisterRollbackPatches(mgmt, true)
	}
	q.write("policy.yaml", q.draft)
	q.succeeds("plan -f ./policy.yaml")
	objects, err := input.Read(strings.NewReader(q.draft), input.Stdin)
	if err != nil {
		q.t.Fatal(err)
	}
	mirror := serveRelease(q.t, &q.patch)
	q.catalogs = objects.Catalogs
	for _, c := range q.catalogs {
		c.Spec.EndOfLifeURL = ""
		if c.Spec.Source != "" {
			c.Spec.URL = mirror
		}
		q.env.Create(c.DeepCopy())
	}
	for _, p := range objects.Policies {
		q.env.Create(p)
	}
	q.env.Run(time.Minute)
}

// serveRelease returns the URL of a mirror of the source Kubernetes, which offers one patch. A test may change that.
func serveRelease(t *testing.T, patch *string) string {
	t.Helper()
	mirror := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/stable.txt" && r.URL.Path != "/stable-"+strings.TrimPrefix(k8sversion.MinorOf(*patch), "v")+".txt" {
			w.WriteHeader(http.StatusNotFound)
		}
		_, _ = io.WriteString(w, *patch)
	}))
	t.Cleanup(mirror.Close)
	return mirror.URL
}

// applyAgain sends the patches that kubectl apply computes for the catalogs.
func (q *quickStart) applyAgain() {
	q.t.Helper()
	must := func(data []byte, err error) []byte {
		if err != nil {
			q.t.Fatal(err)
		}
		return data
	}
	for _, c := range q.catalogs {
		live := &fleetv1.VersionCatalog{}
		must(nil, q.env.Operator().Get(q.t.Context(), client.ObjectKeyFromObject(c), live))
		applied := must(json.Marshal(c))
		patch := must(jsonmergepatch.CreateThreeWayJSONMergePatch(applied, applied, must(json.Marshal(live))))
		must(nil, q.env.Operator().Patch(q.t.Context(), live, client.RawPatch(types.MergePatchType, patch)))
	}
}

// publish builds images, and runs the printed command for a cluster with them, if there is one. It returns the command with its output.
func (q *quickStart) publish(cluster string, images ...string) string {
	q.t.Helper()
	line := strings.ReplaceAll(q.catalogAdd(cluster), "<version>", q.patch)
	if line == "" {
		return ""
	}
	for _, image := range images {
		q.built.Kubelet = q.patch
		q.env.PublishImage(image, q.built)
		line = strings.Replace(line, "…", image, 1)
		if strings.Contains(line, "checksum") {
			line = strings.Replace(line, "…", virtual.ChecksumOf(image), 1)
		}
	}
	out := q.succeeds(line)
	q.env.Run(time.Minute)
	return "$ windlass " + line + "\n" + out
}

// awaitRollout skips minAge, which is slow to run, and then waits for the canaries and the other clusters.
func (q *quickStart) awaitRollout() {
	if slices.ContainsFunc(q.catalogs, func(c *fleetv1.VersionCatalog) bool { return c.Spec.Source != "" }) && !strings.Contains(q.draft, "minAge: 0s") {
		jump(q.env, 72*time.Hour)
	}
	q.env.Run(time.Hour)
	q.env.RunUntil(6*time.Hour, func() bool {
		return !slices.ContainsFunc(virtual.List[*fleetv1.ClusterUpgrade](q.env), func(cu *fleetv1.ClusterUpgrade) bool {
			return cu.Spec.Wave == "rest" && cu.Status.Reason != policy.ReasonProven
		})
	})
}

// wantNodes checks the nodes whose names start with a cluster or a node group. An empty image matches any.
func (q *quickStart) wantNodes(prefix, kubelet, image string) {
	q.t.Helper()
	got := map[[2]string]bool{}
	for _, node := range q.env.Nodes() {
		if !strings.HasPrefix(node, prefix+"-") {
			continue
		}
		runs := [2]string{q.env.NodeState(node).Kubelet}
		if image != "" {
			runs[1] = q.env.Node(node).Image
		}
		got[runs] = true
	}
	if diff := cmp.Diff(map[[2]string]bool{{kubelet, image}: true}, got); diff != "" {
		q.t.Errorf("nodes of %s (-want +got):\n%s", prefix, diff)
	}
}

// wantUnchanged checks that a cluster has neither got a version nor a machine.
func (q *quickStart) wantUnchanged(c virtual.Cluster) {
	q.t.Helper()
	q.wantNodes(c.Name, virtual.InitialVersion, "")
	for _, o := range [][2]string{{"Cluster", c.Name}, {c.Kind, c.Name + "-cp"}, {"MachineDeployment", c.Name + "-md"}} {
		if spec, err := json.Marshal(q.env.Object(mgmt, o[0], o[1]).Object["spec"]); err != nil || strings.Contains(string(spec), q.patch) {
			q.t.Errorf("%s has the spec %s: %v", o, spec, err)
		}
	}
	for _, machine := range q.env.Created {
		if strings.HasPrefix(machine, c.Name+"-") {
			q.t.Errorf("machine %s was created", machine)
		}
	}
}

// wantText ignores line breaks, also those in comments.
func (q *quickStart) wantText(out, want string) {
	q.t.Helper()
	if !strings.Contains(strings.Join(strings.Fields(strings.ReplaceAll(out, "# ", " ")), " "), want) {
		q.t.Errorf("want %q in the output", want)
	}
}

// generatedInGuide compares a marked part of the guide to node images like a golden file.
func generatedInGuide(t *testing.T, name, text string) {
	t.Helper()
	const guide = "docs/platforms/node-images.md"
	start, end := "<!-- "+name+", generated -->\n", "<!-- end of "+name+" -->\n"
	before, rest, _ := strings.Cut(page(t, guide), start)
	_, after, found := strings.Cut(rest, end)
	if !found {
		t.Fatalf("%s has no part %q", guide, name)
	}
	golden.Equal(t, filepath.Join(repository, guide), before+start+text+end+after)
}
