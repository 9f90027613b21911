// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package config

import (
	"bytes"
	"cmp"
	"fmt"
	"io/fs"
	"strconv"
	"strings"

	"helm.sh/helm/v4/pkg/chart/common"
	"helm.sh/helm/v4/pkg/chart/common/util"
	"helm.sh/helm/v4/pkg/chart/loader/archive"
	chart "helm.sh/helm/v4/pkg/chart/v2"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	"helm.sh/helm/v4/pkg/engine"
	release "helm.sh/helm/v4/pkg/release/v1/util"
)

// Namespace is where the hub runs.
const Namespace = "windlass-system"

// FleetNamespace is the chart's default namespace for ManagementClusters and policies.
const FleetNamespace = "fleet"

// Release is the name of the hub's Helm release.
const Release = "windlass"

// Chart returns the Helm chart that installs a hub. version names a release, such as v0.1.0. image is what the hub runs, as
// <repository>@<digest>, and dashboardImage is the default for the dashboard. Without an image the user must name one.
func Chart(version, image, dashboardImage string) (*chart.Chart, error) {
	root, err := fs.Sub(Files, "chart")
	if err != nil {
		return nil, err
	}
	repository, digest, _ := strings.Cut(image, "@")
	_, dashboardDigest, _ := strings.Cut(dashboardImage, "@")
	released := map[string]*strings.Replacer{
		"Chart.yaml": strings.NewReplacer("ersion: 0.0.0", "ersion: "+cmp.Or(strings.TrimPrefix(version, "v"), "0.0.0"),
			`dashboard-digest: ""`, "dashboard-digest: "+strconv.Quote(dashboardDigest)),
		"values.yaml": strings.NewReplacer(`repository: ""`, "repository: "+strconv.Quote(repository), `digest: ""`, "digest: "+strconv.Quote(digest),
			`image: ""`, "image: "+strconv.Quote(dashboardImage)),
	}
	var files []*archive.BufferedFile
	err = fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || name == ".helmignore" || strings.HasSuffix(name, "_test.yaml") {
			return err
		}
		data, err := fs.ReadFile(root, name)
		if r := released[name]; r != nil {
			data = []byte(r.Replace(string(data)))
		}
		files = append(files, &archive.BufferedFile{Name: name, Data: data})
		return err
	})
	if err != nil {
		return nil, err
	}
	return loader.LoadFiles(files)
}

// Manifests renders the objects of a chart in installation order. It prepends the hub's Namespace, which is not in the chart
// because Helm creates it.
func Manifests(c *chart.Chart, values map[string]any) ([]byte, error) {
	all, err := util.ToRenderValues(c, values, common.ReleaseOptions{Name: Release, Namespace: Namespace, IsInstall: true, Revision: 1},
		common.DefaultCapabilities)
	if err != nil {
		return nil, err
	}
	files, err := engine.Render(c, all)
	if err != nil {
		return nil, err
	}
	_, sorted, err := release.SortManifests(files, nil, release.InstallOrder)
	if err != nil {
		return nil, err
	}
	out := bytes.NewBufferString("apiVersion: v1\nkind: Namespace\nmetadata:\n  name: " + Namespace +
		"\n  labels:\n    pod-security.kubernetes.io/enforce: restricted\n")
	for _, m := range sorted {
		fmt.Fprintf(out, "---\n%s\n", strings.TrimSpace(m.Content))
	}
	return out.Bytes(), nil
}
