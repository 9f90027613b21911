// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/view/advice"
)

// Unregister deletes the objects of a registration from the management cluster, if one is selected, and from the hub. The
// ManagementCluster is deleted last, so that an interrupted command can be repeated.
func (p *Registrar) Unregister(ctx context.Context, mc *fleetv1.ManagementCluster, force bool) error {
	name := mc.Name
	if mc.UID == "" && p.Member == nil {
		return fmt.Errorf("there is no ManagementCluster %s in namespace %s; to remove the objects that register created in the "+
			"management cluster, add --member-context", name, mc.Namespace)
	}
	if !force {
		if err := p.refuseWhileUpgrading(ctx, name, "use --force if the management cluster is gone", nil); err != nil {
			return err
		}
	}
	if err := p.listHolds(ctx, mc); err != nil {
		return err
	}
	if err := p.revoke(ctx, mc); err != nil {
		return fmt.Errorf("%w. The hub's objects are unchanged; run this command again", err)
	}
	if mc.UID == "" {
		return nil
	}
	current := mc.Spec.KubeconfigSecretRef.Name
	own := ownSecrets(mc, append(stateOf(mc).Replaced, current)...)
	if err := p.Hub.deleteSecrets(ctx, append(own, mc.RenewedTokenSecret(), mc.HashKeySecret())...); err != nil {
		return err
	}
	if err := client.IgnoreNotFound(p.Hub.Delete(ctx, mc)); err != nil {
		return fmt.Errorf("deleting ManagementCluster %s/%s: %w; run this command again", mc.Namespace, name, err)
	}
	p.printf("Removed ManagementCluster %s/%s from the hub.", mc.Namespace, name)
	if !slices.Contains(own, current) {
		p.printf("Its Secret %s was not created by the register command, and is kept.", current)
	}
	p.listRemains(mc, force)
	return nil
}

// revoke deletes the objects of a registration in the management cluster, if that can be reached.
func (p *Registrar) revoke(ctx context.Context, mc *fleetv1.ManagementCluster) error {
	if p.Member == nil {
		return nil
	}
	o, err := p.readOwnership(ctx, mc, false)
	if err != nil {
		return err
	}
	id, err := o.identity()
	if err != nil {
		return err
	}
	for _, label := range slices.Compact([]string{o.fresh.label(mc.Name), id.label(mc.Name)}) { // after --adopt it may have both
		if err := p.Member.remove(ctx, label, nil); err != nil {
			return err
		}
	}
	if o.own.Name != "" || o.legacy.Labels[registrationLabel] == id.label(mc.Name) {
		p.printf("Removed the hub's ServiceAccount and RBAC permissions from the management cluster; the namespace %s is kept.", system)
		if mc.Spec.GuardVersions {
			p.printf("Removed the admission policy of --guard-versions, so a manifest or chart with an earlier version can downgrade its cluster.")
		}
	} else {
		p.printf("The management cluster has no ServiceAccount that was created for %s.", id.Owner)
	}
	p.warnOfLegacy(o)
	return nil
}

// listRemains prints the commands that remove the remaining objects and annotations from the management cluster.
func (p *Registrar) listRemains(mc *fleetv1.ManagementCluster, force bool) {
	if p.Member == nil {
		until := ""
		if t := mc.Status.CredentialExpiry; t != nil {
			until = " until " + formatTime(t.Time)
		}
		p.printf("The hub's ServiceAccount still exists in the management cluster, and its token is valid%s. To remove them, run:", until)
		_, _ = io.WriteString(p.Out, term.Command("  ", p.unregisterCommand(mc.Name)))
	}
	if force {
		command := p.Program + " cleanup " + p.memberFlags()
		if len(mc.Spec.Namespaces) > 0 {
			command += " --namespaces=" + strings.Join(mc.Spec.Namespaces, ",")
		}
		p.printf("If upgrades were interrupted, remove their annotations with:")
		_, _ = io.WriteString(p.Out, term.Command("  ", command))
	}
}

func (p *Registrar) memberFlags() string { return cmp.Or(p.MemberFlags, "--member-context=…") }

func (p *Registrar) unregisterCommand(name string) string {
	return fmt.Sprintf("%s unregister %s -n %s %s", p.Program, name, p.Hub.Namespace, p.memberFlags())
}

// listHolds prints the holds that stay in a management cluster, since the hub forgets them with it.
func (p *Registrar) listHolds(ctx context.Context, mc *fleetv1.ManagementCluster) error {
	clusters, err := kube.List[fleetv1.WorkloadCluster](ctx, p.Hub, client.InNamespace(mc.Namespace))
	for _, wc := range clusters {
		for _, h := range advice.HoldsOf(wc, nil) {
			if wc.Spec.ManagementCluster == mc.Name {
				p.printf("In cluster %s an upgrade is unfinished, and %s. To release that hold, run this against the management cluster:", h.Cluster, h.Describe())
				_, _ = io.WriteString(p.Out, term.Command("  ", h.Command))
				if h.PendingCommit {
					p.printf("%s.", h.Effect())
				}
			}
		}
	}
	return err
}
