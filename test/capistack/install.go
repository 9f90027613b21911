// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capistack

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/test/env"
)

// install creates the CRDs of all providers and the namespace of their controllers.
func (c *Controllers) install(ctx context.Context, providers []provider) error {
	var crds []*apiextensionsv1.CustomResourceDefinition
	for _, p := range providers {
		read, err := c.readCRDs(p)
		if err != nil {
			return fmt.Errorf("kinds of %s: %w", p.name, err)
		}
		crds = append(crds, read...)
	}
	var created errgroup.Group
	for _, crd := range crds {
		created.Go(func() error { return c.Server.Client.Create(ctx, crd) })
	}
	if err := created.Wait(); err != nil {
		return err
	}
	err := envtest.WaitForCRDs(c.Server.Config, crds, envtest.CRDInstallOptions{
		MaxTime: 10 * time.Minute, PollInterval: 250 * time.Millisecond, // on a busy machine it takes minutes
	})
	if err != nil {
		return err
	}
	return c.Server.Client.Create(ctx, &corev1.Namespace{Name: namespace})
}

// readCRDs reads a provider's CRDs, and adds the contract labels and conversion webhooks that its release manifests have.
func (c *Controllers) readCRDs(p provider) ([]*apiextensionsv1.CustomResourceDefinition, error) {
	crds, err := env.ReadCRDs(filepath.Join(p.config, "crd", "bases"), p.crdPattern)
	if err != nil {
		return nil, err
	}
	url := c.url(p, "/convert")
	for _, crd := range crds {
		// The API server converts each write to every version. That is slow, so only control planes keep their older version.
		if p.name != controlPlane {
			crd.Spec.Versions = slices.DeleteFunc(crd.Spec.Versions, func(v apiextensionsv1.CustomResourceDefinitionVersion) bool { return !v.Storage })
		}
		env.RemoveDescriptions(crd)
		makeStatusOpaque(crd)
		crd.Labels = map[string]string{}
		for _, v := range crd.Spec.Versions {
			crd.Labels["cluster.x-k8s.io/"+v.Name] = v.Name
		}
		crd.Spec.Conversion = &apiextensionsv1.CustomResourceConversion{
			Strategy: apiextensionsv1.WebhookConverter,
			Webhook: &apiextensionsv1.WebhookConversion{
				ClientConfig:             &apiextensionsv1.WebhookClientConfig{URL: &url, CABundle: c.ca},
				ConversionReviewVersions: []string{"v1", "v1beta1"},
			},
		}
	}
	return crds, nil
}

// makeStatusOpaque saves the API server from validating a status and from tracking the manager of each of its fields. Most requests are
// status patches of Cluster API's own controllers, and those managedFields are the largest part of a Machine.
func makeStatusOpaque(crd *apiextensionsv1.CustomResourceDefinition) {
	for _, v := range crd.Spec.Versions {
		properties := v.Schema.OpenAPIV3Schema.Properties
		if _, has := properties["status"]; has {
			properties["status"] = apiextensionsv1.JSONSchemaProps{Type: "object", XPreserveUnknownFields: new(true), XMapType: new("atomic")}
		}
	}
}

func (c *Controllers) url(p provider, path string) string {
	return fmt.Sprintf("https://%s:%d%s", c.Host, p.webhooks, path)
}

// installWebhooks creates the webhook configurations of all providers. The webhooks fail closed, so they must already be serving.
func (c *Controllers) installWebhooks(ctx context.Context, providers []provider) error {
	for _, p := range providers {
		documents, err := documents(filepath.Join(p.config, "webhook", "manifests.yaml"))
		if err != nil {
			return err
		}
		for _, d := range documents {
			o, err := c.webhooks(p, d)
			if err != nil {
				return fmt.Errorf("webhooks of %s: %w", p.name, err)
			}
			if err := c.Server.Client.Create(ctx, o); err != nil {
				return err
			}
		}
	}
	return nil
}

// webhooks decodes one webhook configuration. It prefixes the name, which all providers share, and replaces Services with URLs.
func (c *Controllers) webhooks(p provider, document []byte) (client.Object, error) {
	var kind metav1.TypeMeta
	if err := yaml.Unmarshal(document, &kind); err != nil {
		return nil, err
	}
	useURL := func(config *admissionv1.WebhookClientConfig) {
		url := c.url(p, *config.Service.Path)
		config.URL, config.Service, config.CABundle = &url, nil, c.ca
	}
	switch gvk := schema.FromAPIVersionAndKind(kind.APIVersion, kind.Kind); gvk.Kind {
	case "MutatingWebhookConfiguration":
		o := &admissionv1.MutatingWebhookConfiguration{}
		err := yaml.Unmarshal(document, o)
		o.Name = p.name + "-" + o.Name
		for i := range o.Webhooks {
			useURL(&o.Webhooks[i].ClientConfig)
		}
		return o, err
	case "ValidatingWebhookConfiguration":
		o := &admissionv1.ValidatingWebhookConfiguration{}
		err := yaml.Unmarshal(document, o)
		o.Name = p.name + "-" + o.Name
		for i := range o.Webhooks {
			useURL(&o.Webhooks[i].ClientConfig)
		}
		return o, err
	default:
		return nil, fmt.Errorf("unexpected %s", gvk)
	}
}

// documents splits a file of YAML documents.
func documents(file string) ([][]byte, error) {
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	return split(data)
}

func split(data []byte) ([][]byte, error) {
	var all [][]byte
	for r := utilyaml.NewYAMLReader(bufio.NewReader(bytes.NewReader(data))); ; {
		d, err := r.Read()
		if errors.Is(err, io.EOF) {
			return all, nil
		}
		if err != nil {
			return nil, err
		}
		if len(bytes.TrimSpace(d)) > 0 {
			all = append(all, d)
		}
	}
}
