// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"context"
	"net/netip"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/outbound"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/check"
)

// Preflight evaluates a built-in check without a hub. It reads the kubeconfig of spec.Cluster from its management cluster. That may
// point to the loopback interface, as those of local test clusters do. It uses the proxy of the connection, if that has one.
func Preflight(
	ctx context.Context, management client.Reader, connection *rest.Config, spec fleetv1.CheckRunSpec, now func() time.Time,
) fleetv1.CheckRunStatus {
	rules := outbound.Rules{Allow: []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8"), netip.MustParsePrefix("::1/128")}}
	cfg, err := check.Kubeconfig(ctx, management, spec.Cluster.Key(), rules.ForWorkloadsOf(connection))
	if err != nil {
		return check.UnknownResult(err)
	}
	var result check.Result
	err = wait.PollUntilContextTimeout(ctx, time.Second, 3*check.BuiltinTimeout, true, func(ctx context.Context) (bool, error) {
		c, err := check.Connect(cfg) // a new connection may reach another API server
		if err != nil {
			return false, err
		}
		defer c.Close()
		result, err = check.EvaluateBuiltin(ctx, c, check.BuiltinRequest{Spec: spec, APIServers: result.APIServers, Now: now()})
		return !result.Running, err
	})
	if err != nil {
		return check.UnknownResult(err)
	}
	return result
}
