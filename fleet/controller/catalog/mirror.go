// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package catalog

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/outbound"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
)

// mirror is the content of a catalog's Secret. It is empty without one.
type mirror struct {
	kube.Endpoint

	// endOfLifeURL is the only value of spec.endOfLifeURL that may get the credential.
	endOfLifeURL string
}

func (r *Reconciler) readMirror(ctx context.Context, c *fleetv1.VersionCatalog) (mirror, error) {
	if c.Spec.SecretRef == nil {
		return mirror{}, nil
	}
	reader := cmp.Or[client.Reader](r.Live, r.Hub)
	secret, key := &corev1.Secret{}, client.ObjectKey{Namespace: c.Namespace, Name: c.Spec.SecretRef.Name}
	if err := reader.Get(ctx, key, secret); err != nil {
		return mirror{}, fmt.Errorf("reading Secret %s: %w", key, err)
	}
	e, err := kube.ParseEndpoint(secret, outbound.Rules{Allow: r.Outbound.Allow}) // a credential requires HTTPS, whatever clusters may use
	if err == nil && strings.ContainsAny(e.URL.String(), "?#") {
		err = errors.New("the key url must have no query, for example https://mirror.example.com/release")
	}
	if err != nil {
		return mirror{}, fmt.Errorf("in Secret %s: %w", key.Name, err)
	}
	return mirror{e, strings.TrimSpace(string(secret.Data["endOfLifeURL"]))}, nil
}

// forEndOfLife returns the endpoint if the Secret allows a URL, which editors choose.
func (m mirror) forEndOfLife(url string) kube.Endpoint {
	if url != m.endOfLifeURL {
		return kube.Endpoint{}
	}
	return m.Endpoint
}
