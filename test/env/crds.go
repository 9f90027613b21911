// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"context"
	_ "embed"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

//go:embed testdata/ck8scontrolplanes.yaml
var controlPlaneCRD []byte

// contractLabel prefixes the label that lists the versions of a CRD that implement a Cluster API contract.
const contractLabel = "cluster.x-k8s.io/"

// clusterAPIKinds returns the resources that Windlass reads. Installing the other CRDs would only slow down tests.
func clusterAPIKinds() []string {
	return []string{"clusters", "machines", "machinesets", "machinedeployments", "machinepools", "machinehealthchecks"}
}

// parsedCRDs has the results of readClusterAPICRDs by version, because a suite may start many management clusters.
var parsedCRDs = struct {
	sync.Mutex

	byVersion map[string][]*apiextensionsv1.CustomResourceDefinition
}{byVersion: map[string][]*apiextensionsv1.CustomResourceDefinition{}}

// clusterAPICRDs returns the CRDs of a management cluster. Callers share them and must not modify them.
func clusterAPICRDs(ctx context.Context, root, version string) ([]*apiextensionsv1.CustomResourceDefinition, error) {
	parsedCRDs.Lock()
	defer parsedCRDs.Unlock()
	var err error
	if parsedCRDs.byVersion[version] == nil {
		parsedCRDs.byVersion[version], err = readClusterAPICRDs(ctx, root, version)
	}
	return parsedCRDs.byVersion[version], err
}

// readClusterAPICRDs reads Cluster API's CRDs from its module. They serve and store one version, without conversion.
func readClusterAPICRDs(ctx context.Context, root, version string) ([]*apiextensionsv1.CustomResourceDefinition, error) {
	dir, err := ModuleDir(ctx, root, "sigs.k8s.io/cluster-api")
	if err != nil {
		return nil, err
	}
	var crds []*apiextensionsv1.CustomResourceDefinition
	for _, kind := range clusterAPIKinds() {
		read, err := ReadCRDs(filepath.Join(dir, "core", "config", "crd", "bases"), "cluster.x-k8s.io_"+kind+".yaml")
		if err != nil {
			return nil, err
		}
		for _, crd := range read {
			onlyVersion(crd, version)
			RemoveDescriptions(crd)
		}
		crds = append(crds, read...)
	}
	var cp apiextensionsv1.CustomResourceDefinition
	if err := yaml.UnmarshalStrict(controlPlaneCRD, &cp); err != nil {
		return nil, fmt.Errorf("reading the control plane's CRD: %w", err)
	}
	return append(crds, &cp), nil
}

// onlyVersion removes all other versions from a CRD, and sets the matching contract labels.
func onlyVersion(crd *apiextensionsv1.CustomResourceDefinition, version string) {
	crd.Spec.Versions = slices.DeleteFunc(crd.Spec.Versions, func(v apiextensionsv1.CustomResourceDefinitionVersion) bool {
		return v.Name != version
	})
	for i := range crd.Spec.Versions {
		crd.Spec.Versions[i].Served, crd.Spec.Versions[i].Storage = true, true
	}
	crd.Spec.Conversion = nil
	crd.Labels = map[string]string{contractLabel + "v1beta1": "v1beta1"}
	if version != "v1beta1" {
		crd.Labels[contractLabel+version] = version
	}
}

// RemoveDescriptions removes most of the bytes of a CRD, which an API server encodes many times while it installs it.
func RemoveDescriptions(crd *apiextensionsv1.CustomResourceDefinition) {
	for _, v := range crd.Spec.Versions {
		removeDescriptions(v.Schema.OpenAPIV3Schema)
	}
}

func removeDescriptions(s *apiextensionsv1.JSONSchemaProps) {
	s.Description = ""
	for name, property := range s.Properties {
		removeDescriptions(&property)
		s.Properties[name] = property
	}
	if s.Items != nil {
		removeDescriptions(s.Items.Schema)
	}
}

// ModuleDir returns the source directory of a module that the go.mod in root requires.
func ModuleDir(ctx context.Context, root, path string) (string, error) {
	cmd := exec.CommandContext(ctx, "go", "mod", "download", "-json", path)
	cmd.Dir = root
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("finding module %s: %w\n%s", path, err, out)
	}
	var found struct{ Dir string }
	if err := json.Unmarshal(out, &found); err != nil {
		return "", fmt.Errorf("finding module %s: %w", path, err)
	}
	return found.Dir, nil
}

// ReadCRDs reads the CRDs from the files in dir that match pattern. It fails if no file matches.
func ReadCRDs(dir, pattern string) ([]*apiextensionsv1.CustomResourceDefinition, error) {
	files, err := filepath.Glob(filepath.Join(dir, pattern))
	if err != nil {
		return nil, err
	}
	if len(files) == 0 {
		return nil, fmt.Errorf("no CRD in %s", filepath.Join(dir, pattern))
	}
	var crds []*apiextensionsv1.CustomResourceDefinition
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		var crd apiextensionsv1.CustomResourceDefinition
		if err := yaml.Unmarshal(data, &crd); err != nil {
			return nil, fmt.Errorf("reading %s: %w", file, err)
		}
		crds = append(crds, &crd)
	}
	return crds, nil
}

// install creates CRDs and waits until their kinds are served.
func (s *Server) install(ctx context.Context, crds []*apiextensionsv1.CustomResourceDefinition) error {
	for _, crd := range crds {
		if err := s.Client.Create(ctx, crd.DeepCopy()); err != nil {
			return err
		}
	}
	ticker := time.NewTicker(100 * time.Millisecond)
	defer ticker.Stop()
	for _, crd := range crds {
		for {
			var got apiextensionsv1.CustomResourceDefinition
			if err := s.Client.Get(ctx, client.ObjectKeyFromObject(crd), &got); err != nil {
				return err
			}
			if established(&got) && s.discovered(&got) {
				break
			}
			select {
			case <-ticker.C:
			case <-ctx.Done():
				return fmt.Errorf("kind %s is not served: %w: %v", crd.Name, ctx.Err(), got.Status.Conditions)
			}
		}
	}
	return nil
}

// InstallSchemaless creates CRDs that accept any field, with the status in the main resource.
func (s *Server) InstallSchemaless(ctx context.Context, kinds ...schema.GroupVersionKind) error {
	var crds []*apiextensionsv1.CustomResourceDefinition
	for _, gvk := range kinds {
		plural := strings.ToLower(gvk.Kind) + "s"
		crd := &apiextensionsv1.CustomResourceDefinition{Spec: apiextensionsv1.CustomResourceDefinitionSpec{
			Group: gvk.Group, Scope: apiextensionsv1.NamespaceScoped, Names: apiextensionsv1.CustomResourceDefinitionNames{Kind: gvk.Kind, Plural: plural},
			Versions: []apiextensionsv1.CustomResourceDefinitionVersion{{
				Name: gvk.Version, Served: true, Storage: true,
				Schema: &apiextensionsv1.CustomResourceValidation{
					OpenAPIV3Schema: &apiextensionsv1.JSONSchemaProps{Type: "object", XPreserveUnknownFields: new(true)},
				},
			}},
		}}
		crd.Name, crd.Labels = plural+"."+gvk.Group, map[string]string{contractLabel + "v1beta2": gvk.Version}
		crds = append(crds, crd)
	}
	return s.install(ctx, crds)
}

// discovered reports whether discovery lists every served version of the CRD, which happens shortly after it is established.
func (s *Server) discovered(crd *apiextensionsv1.CustomResourceDefinition) bool {
	kind := schema.GroupKind{Group: crd.Spec.Group, Kind: crd.Spec.Names.Kind}
	for _, v := range crd.Spec.Versions {
		if !v.Served {
			continue
		}
		if _, err := s.Client.RESTMapper().RESTMapping(kind, v.Name); err != nil {
			return false
		}
	}
	return true
}

func established(crd *apiextensionsv1.CustomResourceDefinition) bool {
	return slices.ContainsFunc(crd.Status.Conditions, func(c apiextensionsv1.CustomResourceDefinitionCondition) bool {
		return c.Type == apiextensionsv1.Established && c.Status == apiextensionsv1.ConditionTrue
	})
}
