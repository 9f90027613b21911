// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"
	"fmt"
	"slices"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/policy/text"
)

// webhook is an admission webhook behind a Service, with failurePolicy Fail.
type webhook struct {
	configuration, name string
	service             client.ObjectKey
}

func readWebhooks(ctx context.Context, c client.Reader) (hooks []webhook, err error) {
	add := func(configuration, name string, onFailure *admissionv1.FailurePolicyType, service *admissionv1.ServiceReference, rules int) {
		if service != nil && rules > 0 && ptr.Deref(onFailure, admissionv1.Fail) == admissionv1.Fail {
			hooks = append(hooks, webhook{configuration, name, client.ObjectKey{Namespace: service.Namespace, Name: service.Name}})
		}
	}
	err = kube.Each(ctx, c, &admissionv1.ValidatingWebhookConfigurationList{}, func(o *admissionv1.ValidatingWebhookConfiguration) error {
		for _, w := range o.Webhooks {
			add(builtinName("ValidatingWebhookConfiguration", o), w.Name, w.FailurePolicy, w.ClientConfig.Service, len(w.Rules))
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	err = kube.Each(ctx, c, &admissionv1.MutatingWebhookConfigurationList{}, func(o *admissionv1.MutatingWebhookConfiguration) error {
		for _, w := range o.Webhooks {
			add(builtinName("MutatingWebhookConfiguration", o), w.Name, w.FailurePolicy, w.ClientConfig.Service, len(w.Rules))
		}
		return nil
	})
	return hooks, err
}

func webhooks(ctx context.Context, c *Cluster) (Result, error) {
	hooks, err := readWebhooks(ctx, c)
	if err != nil {
		return Result{}, err
	}
	var findings []fleetv1.Finding
	problems := map[client.ObjectKey]string{}
	for _, w := range hooks {
		if _, known := problems[w.service]; !known {
			if problems[w.service], err = serviceProblem(ctx, c, w.service); err != nil {
				return Result{}, err
			}
		}
		if problem := problems[w.service]; problem != "" {
			findings = append(findings, fleetv1.Finding{
				Object: w.configuration, Problem: fmt.Sprintf("rejects requests: Service %s of webhook %s %s", w.service, w.name, problem),
				Fix: "repair the Service, delete the configuration if its application is gone, or set failurePolicy: Ignore",
			})
		}
	}
	return judgeBuiltin(findings, text.Count(len(hooks), "webhook")+" checked"), nil
}

func serviceProblem(ctx context.Context, c client.Reader, key client.ObjectKey) (string, error) {
	service := &corev1.Service{}
	switch err := c.Get(ctx, key, service); {
	case apierrors.IsNotFound(err):
		return "does not exist", nil
	case err != nil:
		return "", fmt.Errorf("reading Service %s: %w", key, err)
	case service.Spec.Type == corev1.ServiceTypeExternalName:
		return "", nil
	}
	ready, err := all(ctx, c, &discoveryv1.EndpointSliceList{}, func(s *discoveryv1.EndpointSlice) bool {
		return slices.ContainsFunc(s.Endpoints, func(e discoveryv1.Endpoint) bool { return ptr.Deref(e.Conditions.Ready, true) })
	}, client.InNamespace(key.Namespace), client.MatchingLabels{discoveryv1.LabelServiceName: key.Name})
	if err != nil || slices.Contains(ready, true) {
		return "", err
	}
	return "has no ready endpoint", nil
}
