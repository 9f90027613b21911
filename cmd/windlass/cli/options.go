// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	xterm "golang.org/x/term"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/config"
	"github.com/windlass-dev/windlass/engine/process"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

// options holds the global flags, which select the hub and the namespace.
type options struct {
	Dependencies

	flags         *genericclioptions.ConfigFlags
	allNamespaces bool
}

// hub returns a client for the hub and the namespace to read, which is empty for all namespaces.
func (o *options) hub() (client.WithWatch, string, error) {
	if o.hubClient != nil {
		namespace, err := o.namespace()
		return o.hubClient, namespace, err
	}
	config, err := o.flags.ToRESTConfig()
	if err != nil {
		return nil, "", fmt.Errorf("loading the kubeconfig: %w; choose one with --kubeconfig or KUBECONFIG", err)
	}
	if o.unconfigured(config) {
		return nil, "", errors.New("no kubeconfig was found; set --kubeconfig, the variable KUBECONFIG, or --server")
	}
	namespace, err := o.namespace()
	if err != nil {
		return nil, "", err
	}
	if o.allNamespaces {
		namespace = ""
	}
	config.Wrap(hubstate.RecordServerTime)
	if config.Timeout == 0 { // no --request-timeout
		config.Wrap(process.Timeouts(30 * time.Second))
	}
	hub, err := o.Connect(config)
	if err != nil {
		return nil, "", fmt.Errorf("connecting to the hub at %s: %w", config.Host, err)
	}
	return hub, namespace, nil
}

// namespace returns the namespace from the flag or the context. It defaults to the hub's fleet namespace.
func (o *options) namespace() (string, error) {
	name, isFlag, err := o.flags.ToRawKubeConfigLoader().Namespace()
	if err != nil {
		return "", fmt.Errorf("determining the namespace: %w; choose one with --namespace", err)
	}
	if name == metav1.NamespaceDefault && !isFlag {
		name = config.FleetNamespace
	}
	return name, nil
}

// connect returns a client for a hub or a management cluster.
func connect(config *rest.Config) (client.WithWatch, error) {
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{
		fleetv1.AddToScheme, authenticationv1.AddToScheme, corev1.AddToScheme,
		admissionv1.AddToScheme, apiextensionsv1.AddToScheme, appsv1.AddToScheme, coordinationv1.AddToScheme, // for init and doctor
		rbacv1.AddToScheme, networkingv1.AddToScheme, // for register
	} {
		if err := add(scheme); err != nil {
			return nil, err
		}
	}
	return client.NewWithWatch(config, client.Options{Scheme: scheme})
}

// oneNamespace returns a hub client and the namespace for a command that requires a single namespace.
func (o *options) oneNamespace(c *cobra.Command) (client.WithWatch, string, error) {
	hub, namespace, err := o.hub()
	if err == nil && namespace == "" {
		err = fmt.Errorf("%s works in one namespace; use --namespace instead of --all-namespaces", c.CommandPath())
	}
	return hub, namespace, err
}

// unconfigured reports whether no kubeconfig, flag or in-cluster configuration selects a hub. client-go then uses its default address.
func (o *options) unconfigured(config *rest.Config) bool {
	raw, err := o.flags.ToRawKubeConfigLoader().RawConfig()
	return err == nil && len(raw.Clusters) == 0 && *o.flags.APIServer == "" && config.Host == "http://localhost:8080"
}

// terminal returns the underlying writer of a command's output, and whether it is a terminal.
func terminal(out io.Writer) (io.Writer, bool) {
	if escaped, is := out.(term.Escaped); is {
		out = escaped.Writer
	}
	file, is := out.(*os.File)
	return out, is && xterm.IsTerminal(int(file.Fd()))
}

// completePolicies returns policy names for shell completion.
func (o *options) completePolicies(c *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
	return complete(o, c, args, func(p *fleetv1.RolloutPolicy) string { return p.Name })
}

// completeClusters returns the paths of clusters, or the name of one whose path does not start with the typed text.
func (o *options) completeClusters(c *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
	return complete(o, c, args, func(wc *fleetv1.WorkloadCluster) string {
		if strings.HasPrefix(wc.Path(), typed) {
			return wc.Path()
		}
		return wc.Spec.Cluster.Name
	})
}

// complete returns a word for each object of a kind, as the first argument of a command.
func complete[T any, P interface {
	*T
	client.Object
}](o *options, c *cobra.Command, args []string, word func(P) string) ([]string, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	hub, namespace, err := o.hub()
	if err != nil {
		return nil, cobra.ShellCompDirectiveError
	}
	all, err := kube.List[T, P](c.Context(), hub, client.InNamespace(namespace))
	if err != nil {
		return nil, cobra.ShellCompDirectiveError
	}
	var words []string
	for _, candidate := range all {
		words = append(words, word(candidate))
	}
	slices.Sort(words)
	return slices.Compact(words), cobra.ShellCompDirectiveNoFileComp
}
