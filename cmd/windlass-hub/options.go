// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"flag"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client/config"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"

	"github.com/windlass-dev/windlass/cmd/internal/program"
	"github.com/windlass-dev/windlass/engine/outbound"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/policy/text"
)

// options holds the flags of the hub.
type options struct {
	hubID          string
	leaseNamespace string
	leaseDuration  time.Duration
	renewDeadline  time.Duration
	retryPeriod    time.Duration
	probeInterval  time.Duration
	metricsAddress string
	healthAddress  string
	memberQPS      float32
	memberBurst    int
	maxClusters    int
	controlPlanes  []string
	kinds          []schema.GroupKind
	keepRecords    time.Duration
	snapFolders    []string
	outbound       outbound.Rules
	log            zap.Options
}

// command returns the root command of the hub.
func command() *cobra.Command {
	o := options{}
	c := &cobra.Command{
		Use:           "windlass-hub",
		Short:         "Upgrade a fleet of Cluster API management clusters from one hub",
		Version:       program.DescribeVersion(),
		Args:          cobra.NoArgs,
		SilenceUsage:  true,
		SilenceErrors: true,
		RunE: func(c *cobra.Command, _ []string) error {
			if err := o.complete(); err != nil {
				return err
			}
			ctrl.SetLogger(newLogger(&o.log))
			if err := program.InstallRoots(ctrl.Log); err != nil {
				return err
			}
			return run(c.Context(), o)
		},
	}
	f := c.Flags()
	f.StringVar(&o.hubID, "hub-id", "",
		"name of this hub in the claims that it writes on clusters; it must survive a restore (required)")
	f.StringVar(&o.leaseNamespace, "leader-election-namespace", "windlass-system", "namespace of the hub's leader Lease")
	f.Var(program.NewDurationFlag(&o.leaseDuration, 15*time.Second), "leader-election-lease-duration",
		"how long other replicas wait before they take over a Lease that is not renewed")
	f.Var(program.NewDurationFlag(&o.renewDeadline, 10*time.Second), "leader-election-renew-deadline",
		"how long after its last renewal the leader may still write to management clusters")
	f.Var(program.NewDurationFlag(&o.retryPeriod, 2*time.Second), "leader-election-retry-period", "interval between attempts to acquire or renew the Lease")
	f.Var(program.NewDurationFlag(&o.probeInterval, 30*time.Second), "probe-interval",
		"interval between probes of each management cluster; one that is not ready is probed every 10s, until it has been unreachable for 15m")
	f.StringVar(&o.metricsAddress, "metrics-bind-address", ":8443", "address of the TLS metrics endpoint; 0 disables it")
	f.StringVar(&o.healthAddress, "health-probe-bind-address", ":8081", "address of /healthz and /readyz; 0 disables them")
	f.Float32Var(&o.memberQPS, "member-qps", 50, "requests per second to each management cluster")
	f.IntVar(&o.memberBurst, "member-burst", 100, "burst limit for requests to each management cluster")
	f.IntVar(&o.maxClusters, "max-clusters-per-member", 2000,
		"maximum number of clusters to manage per management cluster, oldest first; a condition reports when there are more")
	f.StringSliceVar(&o.controlPlanes, "control-plane-kinds", []string{"CK8sControlPlane.controlplane.cluster.x-k8s.io"},
		"control plane kinds to upgrade in place, as Kind.group")
	f.Var(program.NewDurationFlag(&o.keepRecords, 400*24*time.Hour), "keep-records",
		"how long RolloutRecords are kept; the last one of each policy is always kept")
	f.StringSliceVar(&o.snapFolders, "snap-folders", nil,
		"directories on the nodes from which a target.localPath may be installed, unsigned and as root, for example /var/snaps (default none)")
	local := flag.NewFlagSet("", flag.ContinueOnError)
	o.outbound.AddFlags(local)
	o.log.BindFlags(local)
	config.RegisterFlags(local)
	f.AddGoFlagSet(local)
	return c
}

// complete validates the flags and parses --control-plane-kinds.
func (o *options) complete() error {
	if o.hubID == "" {
		return errors.New("--hub-id is required: it identifies this hub in its claims on clusters, for example hub-eu-1")
	}
	if problems := validation.IsDNS1123Subdomain(o.hubID); len(problems) > 0 {
		return fmt.Errorf("--hub-id %q: %s, for example hub-eu-1", o.hubID, problems[0])
	}
	if o.renewDeadline >= o.leaseDuration {
		return fmt.Errorf("--leader-election-renew-deadline %s must be shorter than --leader-election-lease-duration %s, for example 10s and 15s",
			text.Setting(o.renewDeadline), text.Setting(o.leaseDuration))
	}
	if o.maxClusters <= 0 {
		return fmt.Errorf("--max-clusters-per-member %d must be at least 1, for example 2000", o.maxClusters)
	}
	if o.keepRecords <= 0 {
		return fmt.Errorf("--keep-records %s must be longer than 0s, for example 9600h", text.Setting(o.keepRecords))
	}
	if _, err := protocol.ParseSnapFolders(o.snapFolders); err != nil {
		return fmt.Errorf("--snap-folders %w", err)
	}
	for _, text := range o.controlPlanes {
		kind, group, found := strings.Cut(text, ".")
		if !found || kind == "" || group == "" {
			return fmt.Errorf("--control-plane-kinds %q must be a kind with its group, for example CK8sControlPlane.controlplane.cluster.x-k8s.io", text)
		}
		o.kinds = append(o.kinds, schema.GroupKind{Group: group, Kind: kind})
	}
	return nil
}
