// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"flag"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/runtime/schema"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client/config"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"

	"github.com/windlass-dev/windlass/cmd/internal/program"
	"github.com/windlass-dev/windlass/engine"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// options are the flags of the command.
type options struct {
	engine         engine.Options
	controlPlanes  []string
	snapFolders    []string
	metricsAddress string
	healthAddress  string
	qps            float32
	burst          int
	log            zap.Options
}

// command returns the root command of the engine.
func command() *cobra.Command {
	o := options{}
	c := &cobra.Command{
		Use:           "windlass-engine",
		Short:         "Run in-place upgrades inside one management cluster",
		Version:       program.DescribeVersion(),
		Args:          cobra.NoArgs,
		SilenceUsage:  true,
		SilenceErrors: true,
		RunE: func(c *cobra.Command, _ []string) error {
			if err := o.complete(); err != nil {
				return err
			}
			ctrl.SetLogger(zap.New(zap.UseFlagOptions(&o.log)))
			return run(c.Context(), o)
		},
	}
	f := c.Flags()
	f.StringVar(&o.engine.LeaseNamespace, "lease-namespace", engine.DefaultLeaseNamespace,
		"namespace of the Lease "+engine.LeaseName+", which must be the same for all replicas")
	f.Var(program.NewDurationFlag(&o.engine.LeaseDuration, engine.DefaultLeaseDuration), "lease-duration",
		"how long other replicas wait before they take over a Lease that is not renewed")
	f.Var(program.NewDurationFlag(&o.engine.RenewDeadline, engine.DefaultRenewDeadline), "lease-renew-deadline",
		"how long the leader retries renewing the Lease before it stops")
	f.Var(program.NewDurationFlag(&o.engine.RetryPeriod, engine.DefaultRetryPeriod), "lease-retry-period",
		"interval between attempts to acquire or renew the Lease")
	f.StringSliceVar(&o.controlPlanes, "control-plane-kinds", nil,
		"control plane kinds to upgrade, as Kind.group (default CK8sControlPlane.controlplane.cluster.x-k8s.io)")
	f.StringSliceVar(&o.snapFolders, "snap-folders", nil,
		"directories on the nodes from which a localPath may be installed, unsigned and as root, for example /var/snaps (default none)")
	f.BoolVar(&o.engine.WithoutCanonicalControllers, "without-canonical-controllers", false,
		"declare that Canonical's controllers are not installed, and answer their annotation "+protocol.Provider.To)
	f.IntVar(&o.engine.Workers, "workers", engine.DefaultWorkers, "number of node groups, and of machines, that are reconciled "+
		"concurrently")
	f.Float32Var(&o.qps, "kube-api-qps", 50, "requests per second to the API server")
	f.IntVar(&o.burst, "kube-api-burst", 100, "burst limit for requests to the API server")
	f.StringVar(&o.metricsAddress, "metrics-bind-address", "0", "address of the metrics endpoint; 0 disables it")
	f.StringVar(&o.healthAddress, "health-probe-bind-address", ":8081", "address of /healthz and /readyz; 0 disables them")
	standard := flag.NewFlagSet("", flag.ContinueOnError)
	config.RegisterFlags(standard)
	o.engine.Outbound.AddFlags(standard)
	o.log.BindFlags(standard)
	f.AddGoFlagSet(standard)
	return c
}

// complete validates the flags and derives the engine's options from them.
func (o *options) complete() error {
	for _, text := range o.controlPlanes {
		gk := schema.ParseGroupKind(text)
		if gk.Group == "" || gk.Kind == "" || gk.Kind == strings.ToLower(gk.Kind) {
			return fmt.Errorf("--control-plane-kinds %q must be a kind with its group, for example %s", text,
				"CK8sControlPlane.controlplane.cluster.x-k8s.io")
		}
		o.engine.ControlPlaneKinds = append(o.engine.ControlPlaneKinds, gk)
	}
	var err error
	if o.engine.SnapFolders, err = protocol.ParseSnapFolders(o.snapFolders); err != nil {
		return fmt.Errorf("--snap-folders %w", err)
	}
	return nil
}
