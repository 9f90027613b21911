// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	"k8s.io/apimachinery/pkg/version"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"github.com/windlass-dev/windlass/engine/outbound"
	"github.com/windlass-dev/windlass/fleet/kube"
)

// Cluster is a connection to a workload cluster for one evaluation. Nothing is cached or watched.
type Cluster struct {
	client.Client

	// Metrics returns the text of /metrics of one API server.
	Metrics func(context.Context) ([]byte, error)
	// Version returns the version of one API server.
	Version func(context.Context) (string, error)
	// Close closes the connections.
	Close func()
}

// Kubeconfig returns the configuration of a workload cluster from the Secret that Cluster API keeps for it, if the rules allow it.
func Kubeconfig(ctx context.Context, management client.Reader, cluster client.ObjectKey, rules outbound.Rules) (*rest.Config, error) {
	secret := &corev1.Secret{}
	cluster.Name += "-kubeconfig"
	if err := management.Get(ctx, cluster, secret); err != nil {
		return nil, fmt.Errorf("reading Secret %s: %w", cluster, err)
	}
	cfg, err := rules.Config(secret.Data["value"])
	if err != nil {
		return nil, fmt.Errorf("the key value of Secret %s: %w", cluster, err)
	}
	return cfg, nil
}

// Connect returns a Cluster that shares its connections with nothing else.
func Connect(config *rest.Config) (*Cluster, error) {
	cfg := rest.CopyConfig(config)
	cfg.UserAgent, cfg.QPS, cfg.Timeout, cfg.WarningHandler = "windlass-check", -1, BuiltinTimeout, rest.NoWarnings{}
	if cfg.Proxy == nil {
		cfg.Proxy = http.ProxyFromEnvironment // client-go keeps the transport of a configuration without one forever
	}
	connections, err := rest.HTTPClientFor(cfg)
	if err != nil {
		return nil, err
	}
	discovered, err := apiutil.NewDynamicRESTMapper(cfg, connections)
	if err != nil {
		return nil, err
	}
	c, err := client.New(cfg, client.Options{HTTPClient: connections, Mapper: workloadsMapper{discovered}})
	if err != nil {
		return nil, err
	}
	paths, err := discovery.NewDiscoveryClientForConfigAndClient(cfg, connections)
	if err != nil {
		return nil, err
	}
	return &Cluster{
		Client: c,
		Metrics: func(ctx context.Context) ([]byte, error) {
			return paths.RESTClient().Get().AbsPath("/metrics").SetHeader("Accept", "text/plain").DoRaw(ctx)
		},
		Version: func(ctx context.Context) (string, error) {
			var info version.Info
			body, err := paths.RESTClient().Get().AbsPath("/version").DoRaw(ctx)
			if err == nil {
				err = json.Unmarshal(body, &info)
			}
			return info.GitVersion, err
		},
		Close: func() { utilnet.CloseIdleConnectionsFor(connections.Transport) },
	}, nil
}

// all returns a value for each item of a list.
func all[T runtime.Object, V any](ctx context.Context, c client.Reader, empty client.ObjectList, of func(T) V, opts ...client.ListOption) ([]V, error) {
	var values []V
	err := kube.Each(ctx, c, empty, func(o T) error {
		values = append(values, of(o))
		return nil
	}, opts...)
	return values, err
}

func itself[T runtime.Object](o T) T { return o }

// builtinName names an object in a message.
func builtinName(kind string, o client.Object) string {
	return kind + " " + strings.TrimPrefix(client.ObjectKeyFromObject(o).String(), "/")
}
