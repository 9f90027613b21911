// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package register

import (
	"fmt"
	"slices"
	"strings"

	"github.com/google/go-containerregistry/pkg/name"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation"
)

// Agent says how windlass-engine is deployed in a management cluster.
type Agent struct {
	// Image has a tag or a digest, or is the repository of a mirror. Empty: the image of the release.
	Image string `json:"image,omitempty"`
	// PullSecrets are names of Secrets in windlass-system.
	PullSecrets []string `json:"pullSecrets,omitempty"`
	// APIPorts are opened to every destination by its NetworkPolicy. Empty: those in config/engine.
	APIPorts []int `json:"apiPorts,omitempty"`
}

// image returns the image to deploy, given that of the release. It is empty if none is known.
func (a Agent) image(released string) (string, error) {
	if a.Image == "" {
		return released, nil
	}
	const example = "registry.example.com/windlass-engine"
	if _, err := name.ParseReference(a.Image); err != nil {
		return "", fmt.Errorf("--engine-image %q is not an image reference; use, for example, %s:v0.1.0", a.Image, example)
	}
	if strings.Contains(a.Image[strings.LastIndex(a.Image, "/")+1:], ":") {
		return a.Image, nil
	}
	_, digest, known := strings.Cut(released, "@")
	if !known {
		return "", fmt.Errorf("--engine-image %q needs a tag or a digest, because this build has no embedded image; use, for example, "+
			"%s:v0.1.0",
			a.Image, example)
	}
	return a.Image + "@" + digest, nil
}

func (a Agent) validate() error {
	for _, secret := range a.PullSecrets {
		if len(validation.IsDNS1123Subdomain(secret)) > 0 {
			return fmt.Errorf("--engine-pull-secret %q is not the name of a Secret; use, for example, registry-credentials", secret)
		}
	}
	for _, port := range a.APIPorts {
		if len(validation.IsValidPortNum(port)) > 0 {
			return fmt.Errorf("--engine-api-ports %d is not a port; use 1 to 65535, for example 6443", port)
		}
	}
	return nil
}

// agent returns the objects of the engine that runs in the management cluster, if there is one.
func (r Registration) agent() ([]*unstructured.Unstructured, error) {
	if !r.hasAgent() {
		return nil, nil
	}
	manifests, err := readManifests("engine")
	if err != nil {
		return nil, err
	}
	var objects []*unstructured.Unstructured
	for _, o := range manifests {
		switch {
		case o.GetKind() == "RoleBinding" && o.GetNamespace() == "": // for each namespace with clusters
			o.SetKind("ClusterRoleBinding")
			objects = append(objects, bind(o, o.GetName(), r.Spec.Namespaces)...)
			continue
		case o.GetKind() == "Deployment" && r.EngineImage == "":
			continue
		case o.GetKind() == "Deployment":
			err = r.setImage(o)
		case o.GetKind() == "NetworkPolicy" && len(r.Agent.APIPorts) > 0:
			err = r.setAPIPorts(o)
		}
		if err != nil {
			return nil, err
		}
		objects = append(objects, o)
	}
	return objects, nil
}

func (r Registration) setImage(deployment *unstructured.Unstructured) error {
	pod, _, _ := unstructured.NestedMap(deployment.Object, "spec", "template", "spec")
	pod["containers"].([]any)[0].(map[string]any)["image"] = r.EngineImage
	var secrets []any
	for _, secret := range r.Agent.PullSecrets {
		secrets = append(secrets, map[string]any{"name": secret})
	}
	if secrets != nil {
		pod["imagePullSecrets"] = secrets
	}
	return unstructured.SetNestedMap(deployment.Object, pod, "spec", "template", "spec")
}

// setAPIPorts replaces the first egress rule that has no destination.
func (r Registration) setAPIPorts(policy *unstructured.Unstructured) error {
	var ports []any
	for _, port := range r.Agent.APIPorts {
		ports = append(ports, map[string]any{"protocol": "TCP", "port": int64(port)})
	}
	rules, _, _ := unstructured.NestedSlice(policy.Object, "spec", "egress")
	rules[slices.IndexFunc(rules, func(rule any) bool { return rule.(map[string]any)["to"] == nil })] = map[string]any{"ports": ports}
	return unstructured.SetNestedSlice(policy.Object, rules, "spec", "egress")
}
