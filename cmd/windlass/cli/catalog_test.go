// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// catalogHub has the empty VersionCatalog fleet/up.
type catalogHub struct{ client.WithWatch }

func newCatalogHub(t *testing.T) catalogHub {
	t.Helper()
	newHub(t)
	return catalogHub{fakeapi.Hub(t, &fleetv1.VersionCatalog{
		Namespace: "fleet", Name: "up", Spec: fleetv1.VersionCatalogSpec{Source: fleetv1.SourceKubernetes},
	}).Build()}
}

func (h catalogHub) run(ctx context.Context, line string) (code int, output string) {
	code, stdout, stderr := h.streams(ctx, line)
	return code, stdout + stderr
}

func (h catalogHub) streams(ctx context.Context, line string) (code int, stdout, stderr string) {
	var out, errs strings.Builder
	code = Dependencies{hubClient: h}.Run(ctx, strings.Fields("windlass catalog "+line), &out, &errs)
	return code, out.String(), errs.String()
}

func (h catalogHub) entries(t *testing.T) string {
	t.Helper()
	var c fleetv1.VersionCatalog
	if err := h.Get(t.Context(), client.ObjectKey{Namespace: "fleet", Name: "up"}, &c); err != nil {
		t.Fatal(err)
	}
	var words []string
	for _, v := range c.Spec.Versions {
		words = append(words, v.Version)
		if v.Blocked {
			words = append(words, "blocked")
		}
		for _, value := range v.Values {
			words = append(words, strings.TrimSuffix(fmt.Sprintf("%s=%s[%s]", value.Name, value.Value, metav1.FormatLabelSelector(value.Clusters)), "[<none>]"))
		}
	}
	return strings.Join(words, " ")
}

const addImage, blockRelease = "add up v1.34.2 --value image=", "block up v1.34.2"

func TestCatalogCommandsKeepOtherEntries(t *testing.T) {
	for name, tc := range map[string]struct {
		commands     []string
		want, output string
	}{
		"a version alone": {[]string{"add up v1.34.2"}, "v1.34.2", "v1.34.2 in VersionCatalog fleet/up: updated\n  added to spec.versions"},
		"another version": {[]string{"add up v1.33.9 --value image=a", addImage + "b"}, "v1.33.9 image=a v1.34.2 image=b", "image: (none) → b"},
		"a new image":     {[]string{addImage + "a --value class=c", addImage + "b"}, "v1.34.2 image=b class=c", "updated\n  image: a → b"},
		"an IPv6 URL":     {[]string{addImage + "http://[fd00::1]/Büro(a)%20~"}, "v1.34.2 image=http://[fd00::1]/Büro(a)%20~", "→ http://[fd00::1]/Büro(a)%20~"},
		"a repetition":    {[]string{addImage + "a", addImage + "a"}, "v1.34.2 image=a", "unchanged\n  image: a (unchanged)"},
		"a selector after the general entry": {
			[]string{addImage + "a", addImage + "b -l r=eu"}, "v1.34.2 image=b[r=eu] image=a", "image for r=eu: a (from a more general entry) → b",
		},
		"the general entry last": {[]string{addImage + "b -l r=eu", addImage + "a"}, "v1.34.2 image=b[r=eu] image=a", "(none) → a"},
		"a narrower selector": {
			[]string{addImage + "a -l r!=us", addImage + "b -l r=eu", addImage + "c -l r=eu,gpu", addImage + "d -l r=us"},
			"v1.34.2 image=c[gpu,r=eu] image=b[r=eu] image=a[r notin (us)] image=d[r=us]", "(none) → d",
		},
		"another spelling": {[]string{addImage + "a -l r=eu,gpu", addImage + "b -l gpu,r==eu"}, "v1.34.2 image=b[gpu,r=eu]", ": a → b"},
		"a block":          {[]string{addImage + "a", blockRelease}, "v1.34.2 blocked image=a", "blocked: false → true"},
		"no unblocking":    {[]string{blockRelease, addImage + "a"}, "v1.34.2 blocked image=a", "blocked: true (unchanged)"},
		"a blocked build":  {[]string{blockRelease, "add up v1.34.2+k3s1"}, "v1.34.2 blocked v1.34.2+k3s1", "blocked: true (unchanged)"},
		"dry runs":         {[]string{blockRelease + " --dry-run=server", addImage + "a --dry-run=server"}, "", "→ a\nDry run: nothing was changed."},
	} {
		t.Run(name, func(t *testing.T) {
			h, code, output := newCatalogHub(t), 0, ""
			for _, line := range tc.commands {
				var stderr string
				if code, output, stderr = h.streams(t.Context(), line); code != exitOK {
					t.Fatalf("%s: %s", line, stderr)
				}
			}
			if diff := cmp.Diff(tc.want, h.entries(t)); diff != "" || !strings.HasSuffix(output, tc.output+"\n") {
				t.Errorf("output %q, want %q; entries (-want +got):\n%s", output, tc.output, diff)
			}
		})
	}
}

func TestCatalogCommandsRefuseMistakes(t *testing.T) {
	h := newCatalogHub(t)
	for line, want := range map[string]string{
		"ad up v1.34.2":                    `unknown command "ad"`,
		"add up":                           "specify a VersionCatalog and a version",
		"block other v1.34.2":              `there is no VersionCatalog "other" in namespace fleet`,
		"add up v1.34.2 -l r=eu":           "--selector requires --value",
		"add up v1.34.2 --value ami-0a1b":  `--value "ami-0a1b" must start with a name`,
		addImage:                           `--value "image=" must end in a name`,
		addImage + "${version}":            "must end in a name",
		addImage + "a\u202eb":              `--value "image=a\u202eb" must end in a name`,
		addImage + "a --value image=b":     "repeats the name image",
		addImage + "a -l r=":               `--selector "r=" must be a label selector`,
		addImage + "a -l r>1":              "must be a label selector",
		addImage + "a --selector=":         "--selector is empty",
		blockRelease + " --dry-run=client": "use --dry-run=server",
	} {
		if code, output := h.run(t.Context(), line); code != exitError || !strings.Contains(output, want) || h.entries(t) != "" {
			t.Errorf("%s: exit %d, entries %q, output %q, want %q", line, code, h.entries(t), output, want)
		}
	}
}

func TestCatalogAddKeepsConcurrentChanges(t *testing.T) {
	h, others := newCatalogHub(t), []string{addImage + "b -l r=us", blockRelease}
	overtaken := catalogHub{interceptor.NewClient(h, interceptor.Funcs{
		Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
			if len(others) > 0 {
				h.run(ctx, others[0])
				others = others[1:]
			}
			return c.Patch(ctx, o, p, opts...)
		},
	})}
	code, output := overtaken.run(t.Context(), addImage+"a -l r=eu")
	if diff := cmp.Diff("v1.34.2 blocked image=b[r=us] image=a[r=eu]", h.entries(t)); diff != "" || code != exitOK {
		t.Errorf("%s(-want +got):\n%s", output, diff)
	}
}

func TestCatalogCommandsNameTheMissingRole(t *testing.T) {
	viewer := catalogHub{interceptor.NewClient(newCatalogHub(t), interceptor.Funcs{
		Patch: func(context.Context, client.WithWatch, client.Object, client.Patch, ...client.PatchOption) error {
			return apierrors.NewForbidden(fleetv1.GroupVersion.WithResource("versioncatalogs").GroupResource(), "up", errors.New("denied"))
		},
	})}
	if code, output := viewer.run(t.Context(), blockRelease); code != exitError || !strings.Contains(output, "windlass-editor") {
		t.Errorf("exit %d: %s", code, output)
	}
}

func TestCatalogAddSucceedsIfItCannotCountClusters(t *testing.T) {
	for name, tc := range map[string]struct {
		listErr error
		want    string
	}{
		"no policy yet": {nil, "Warning: image=a applies to no cluster: no policy uses this catalog yet\n"},
		"access only to the catalog": {
			apierrors.NewForbidden(fleetv1.GroupVersion.WithResource("rolloutpolicies").GroupResource(), "", errors.New("denied")),
			"The clusters were not counted: that needs list on rolloutpolicies,\nmanagementclusters, workloadclusters and clusterrepositories.\n",
		},
		"a failed request": {errors.New("timeout"), "Warning: the clusters were not counted: listing RolloutPolicy objects: timeout\n"},
	} {
		t.Run(name, func(t *testing.T) {
			h := catalogHub{interceptor.NewClient(newCatalogHub(t), interceptor.Funcs{
				List: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) error {
					return tc.listErr
				},
			})}
			code, output := h.run(t.Context(), addImage+"a")
			_, got, _ := strings.Cut(output, "→ a\n")
			if diff := cmp.Diff([]string{tc.want, "v1.34.2 image=a"}, []string{got, h.entries(t)}); diff != "" || code != exitOK {
				t.Errorf("exit %d; output and entries (-want +got):\n%s", code, diff)
			}
		})
	}
}

func TestPlanExplainsABadValue(t *testing.T) {
	newHub(t)
	const policy = "RolloutPolicy\nspec: {clusters: {all: true}, canaries: {none: true}, waves: [{name: rest, rest: true}], anyTime: true, " +
		"target: {version: v1.34.2, clusterAPI: {variables: [%s]}}}"
	const release = "VersionCatalog\nspec: {versions: [{version: v1.34.2, values: [%s]}]}"
	for object, words := range map[string][]string{
		fmt.Sprintf(policy, "{name: a, value: 'my;image'}"):  {"spec.target.clusterAPI.variables[0]", `"my;image"`, "ami-0a1b2c3d"},
		fmt.Sprintf(policy, "{name: a.b, value: c}"):         {"spec.target.clusterAPI.variables[0]", `"a.b"`, "path: image.name"},
		fmt.Sprintf(policy, "{name: a, value: 9001}"):        {"variables[0].value", `"9001"`},
		fmt.Sprintf(release, "{name: a, value: 'my;image'}"): {"spec.versions[0].values[0].value", `"my;image"`, "ami-0a1b2c3d"},
		fmt.Sprintf(release, "{name: node-image, value: a}"): {"spec.versions[0].values[0].name", `"node-image"`, "such as image"},
		fmt.Sprintf(release, "{name: a, value: 9001}"):       {"values[0].value", `"9001"`},
	} {
		file := filepath.Join(t.TempDir(), "bad.yaml")
		if err := os.WriteFile(file, []byte("apiVersion: fleet.windlass.dev/v1alpha1\nmetadata: {name: a}\nkind: "+object), 0o600); err != nil {
			t.Fatal(err)
		}
		code, _, errs := windlass(t, "plan", "-f", file)
		for _, want := range words {
			if code != exitError || !strings.Contains(errs, want) {
				t.Errorf("exit %d, want %s in: %s", code, want, errs)
			}
		}
	}
}

func TestCatalogBlockRecallsOneValue(t *testing.T) {
	for arguments, tc := range map[string]struct{ output, blocked string }{
		"v1.34.2 --value image=a": {"image=a: blocked", "image=a"},
		"v1.34.2 --value image=b": {"image=b is neither a current nor a retained value", ""},
		"v1.34.3 --value image=a": {"has no values", ""},
		"v1.34.2 --value=":        {"must start with a name", ""},
	} {
		t.Run(arguments, func(t *testing.T) {
			h := newCatalogHub(t)
			h.run(t.Context(), "add up v1.34.2 --value image=a")
			before := h.entries(t)
			if _, output := h.run(t.Context(), "block up "+arguments); !strings.Contains(strings.Join(strings.Fields(output), " "), tc.output) {
				t.Errorf("got %q, want %q", output, tc.output)
			}
			var c fleetv1.VersionCatalog
			if err := h.Get(t.Context(), client.ObjectKey{Namespace: "fleet", Name: "up"}, &c); err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff([]string{before, tc.blocked}, []string{h.entries(t), c.BlockedValue("v1.34.2", c.ValuesOf("v1.34.2"))}); diff != "" {
				t.Errorf("versions and blocked value (-want +got):\n%s", diff)
			}
		})
	}
}
