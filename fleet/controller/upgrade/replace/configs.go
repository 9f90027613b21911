// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"context"
	"maps"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// Each provider has its own field for the node image, and a ClusterClass or a chart decides where a value goes. A template can also
// get a new name for other reasons. So the hub searches what machines are made from for the values themselves.

// readConfig reads the machine template of a node group, and its bootstrap template or, for a control plane, its own spec. It omits an
// object that the hub may not read, and one that is gone: the node group then gets another template, which is read in its turn.
func readConfig(ctx context.Context, u method.Upgrade, g workload.NodeGroup) (workload.Config, error) {
	config, other := workload.Config{{Keys: []string{"template"}, Value: g.Template.Name}}, g.BootstrapRef
	if g.ControlPlane {
		other = capi.Ref{Group: g.GVK.Group, Kind: g.GVK.Kind, Name: g.Name}
	}
	for _, ref := range [...]capi.Ref{g.Template.Ref, other} {
		if ref.Name == "" {
			continue
		}
		o, err := u.Writer.Config(ctx, g.Namespace, ref)
		if err != nil && !apierrors.IsForbidden(err) {
			return nil, err
		}
		if o != nil {
			config = append(config, capi.MachineConfig(o)...)
		}
	}
	return config, nil
}

// configs maps the ID of a node group to its configuration.
type configs map[string]workload.Config

// readConfigs omits the node groups that have no template, or that have yet to get those of the topology.
func readConfigs(ctx context.Context, u method.Upgrade, groups []workload.NodeGroup) (all configs, err error) {
	all = configs{}
	for _, g := range groups {
		if g.Deleting || g.Template.Name == "" || !u.State.HasTopology(g) {
			continue
		}
		if all[g.ID()], err = readConfig(ctx, u, g); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// have reports whether any node group has one of the values.
func (all configs) have(values ...string) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(all)), func(c workload.Config) bool { return c.Has(values...) })
}

// recordFindings searches the templates for the changed variables, and stores the result on the Cluster.
func recordFindings(ctx context.Context, u method.Upgrade) error {
	all, err := readConfigs(ctx, u, u.State.GroupsToSearch())
	if err != nil {
		return err
	}
	return u.Writer.RecordVariables(ctx, u.State.Cluster, u.State.RecordFindings(all))
}

// unseenValues returns a suffix for the message of a success, if node groups were verified without any value of the target in their
// templates. It makes its requests only just before that success.
func unseenValues(ctx context.Context, u method.Upgrade) (string, error) {
	var values, unseen []string
	for _, field := range workload.VariableFields(u.Object.Spec.ClusterAPI) {
		all, _ := u.State.Variable(field)
		for _, v := range all {
			values = append(values, v.Value)
		}
	}
	if u.Repository != nil && len(u.Object.Spec.ClusterAPI.MarkedValues()) > 0 {
		values = append(values, markedValues(u)...)
	}
	if o := u.Observation; len(values) == 0 || o.VerifiedSince.IsZero() || o.Claim.State == cluster.ClaimOurs {
		return "", nil
	}
	all, err := readConfigs(ctx, u, u.State.Groups)
	for _, id := range slices.Sorted(maps.Keys(all)) {
		if found, _ := all[id].Find(nil, values); found != workload.HasNew {
			unseen = append(unseen, id)
		}
	}
	if len(unseen) == 0 {
		return "", err
	}
	return "; the value itself was not seen in the templates of " + policy.JoinNames(unseen), nil
}

// emptyPools returns a suffix for the message of a success that names the pools in which no machine could show the kubelet.
func emptyPools(u method.Upgrade) string {
	var empty []string
	for _, o := range u.Observation.Groups {
		if o.Present && !o.Gone && o.Role == cluster.Workers && o.Replicas == 0 {
			empty = append(empty, o.ID())
		}
	}
	if len(empty) == 0 {
		return ""
	}
	return "; updated but not verified, for lack of machines: " + policy.JoinNames(empty)
}
