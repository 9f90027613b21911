// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/google/go-containerregistry/pkg/name"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/windlass-dev/windlass/engine/protocol"
)

// Agent configures the deployment of windlass-engine in a management cluster.
type Agent struct {
	// Image has a tag or a digest, or is the repository of a mirror. It defaults to the image of the release.
	Image string `json:"image,omitempty"`
	// PullSecrets are names of Secrets in windlass-system.
	PullSecrets []string `json:"pullSecrets,omitempty"`
	// APIPorts are opened to every destination by the agent's NetworkPolicy. They default to the ports in config/engine.
	APIPorts []int `json:"apiPorts,omitempty"`
	// ControlPlaneKinds and SnapFolders are passed to the agent's flags of the same names, unless they are empty.
	ControlPlaneKinds []string `json:"controlPlaneKinds,omitempty"`
	SnapFolders       []string `json:"snapFolders,omitempty"`
	// Values configure its Pods.
	Values AgentValues `json:"values,omitzero"`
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
	if _, err := protocol.ParseSnapFolders(a.SnapFolders); err != nil {
		return fmt.Errorf("--engine-snap-folders %w", err)
	}
	return cmp.Or(validateKinds(a.ControlPlaneKinds), a.Values.validate())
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
			err = edit(o, r.configureDeployment)
		case o.GetKind() == "NetworkPolicy":
			err = edit(o, r.Agent.openPorts)
		}
		if err != nil {
			return nil, err
		}
		objects = append(objects, o)
	}
	return objects, nil
}

// edit changes a manifest through its Go type.
func edit[T any](o *unstructured.Unstructured, change func(*T)) error {
	typed := new(T)
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, typed); err != nil {
		return fmt.Errorf("decoding %s: %w", objectKey(o), err)
	}
	change(typed)
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(typed)
	if err != nil {
		return fmt.Errorf("encoding %s: %w", objectKey(o), err)
	}
	delete(fields, "status")
	o.Object = fields
	return nil
}

func (r Registration) configureDeployment(d *appsv1.Deployment) {
	pod, a := &d.Spec.Template.Spec, r.Agent
	container := &pod.Containers[0]
	container.Image = r.EngineImage
	for _, secret := range a.PullSecrets {
		pod.ImagePullSecrets = append(pod.ImagePullSecrets, corev1.LocalObjectReference{Name: secret})
	}
	if len(a.ControlPlaneKinds) > 0 {
		container.Args = append(container.Args, "--control-plane-kinds="+strings.Join(a.ControlPlaneKinds, ","))
	}
	if len(a.SnapFolders) > 0 {
		container.Args = append(container.Args, "--snap-folders="+strings.Join(a.SnapFolders, ","))
	}
	a.Values.applyTo(&d.Spec.Template)
}

// openPorts sets the ports of the API server and of proxies in the first egress rule that has no destination.
func (a Agent) openPorts(policy *networkingv1.NetworkPolicy) {
	rules := policy.Spec.Egress
	rule := &rules[slices.IndexFunc(rules, func(rule networkingv1.NetworkPolicyEgressRule) bool { return rule.To == nil })]
	if len(a.APIPorts) > 0 {
		rule.Ports = nil
	}
	for _, port := range slices.Concat(a.APIPorts, a.Values.proxyPorts()) {
		rule.Ports = append(rule.Ports, networkingv1.NetworkPolicyPort{Protocol: new(corev1.ProtocolTCP), Port: new(intstr.FromInt32(int32(port)))})
	}
}
