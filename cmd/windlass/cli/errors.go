// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"crypto/tls"
	"errors"
	"fmt"
	"net"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	utilnet "k8s.io/apimachinery/pkg/util/net"

	"github.com/windlass-dev/windlass/cmd/windlass/act"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// withAdvice adds advice to well-known errors from the hub's API server.
func withAdvice(err error) error {
	const another = "choose another cluster with --context or --kubeconfig"
	var name *net.DNSError
	var certificate *tls.CertificateVerificationError
	var denied *act.DeniedError
	switch {
	case err == nil:
		return nil
	case errors.As(err, &denied):
		return err // it already includes advice
	case meta.IsNoMatchError(err):
		return fmt.Errorf("%w: this cluster does not serve %s, so it is not a Windlass hub; %s", err, fleetv1.GroupVersion,
			another)
	case errors.As(err, &certificate):
		return fmt.Errorf("%w: the hub's certificate is not trusted; specify its CA file with --certificate-authority, or %s", err, another)
	case utilnet.IsConnectionRefused(err), utilnet.IsTimeout(err), errors.As(err, &name):
		return fmt.Errorf("%w: the hub is unreachable; %s", err, another)
	case apierrors.IsUnauthorized(err):
		return fmt.Errorf("%w: the hub does not accept the credentials of this context; renew them, or %s", err, another)
	case apierrors.IsForbidden(err):
		return fmt.Errorf("%w; you need get, list and watch on all resources of %s, as in the ClusterRole windlass-viewer",
			err, fleetv1.GroupVersion.Group)
	}
	return err
}
