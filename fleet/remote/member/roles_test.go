// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member_test

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/member"
)

func TestRegistrationGrantsExactlyTheRequiredPermissions(t *testing.T) {
	upgrade := func(engine fleetv1.Engine, refresh fleetv1.Refresh) fleetv1.ManagementClusterSpec {
		return fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade, Engine: engine, Refresh: refresh}
	}
	// These are used if they are allowed.
	const machinePools, infrastructure = "machinepools.cluster.x-k8s.io", "managedcontrolplanes.infrastructure.cluster.x-k8s.io"
	read := []string{machinePools, "azure" + infrastructure, "azureaso" + infrastructure, "gcp" + infrastructure}
	const templates = "configtemplates.bootstrap.cluster.x-k8s.io"
	bootstrapTemplates := []string{
		"eks" + templates, "kubeadm" + templates, "rke2" + templates, "talos" + templates,
		"k0sworker" + templates, "kthrees" + templates, "k0sworkerconfigs.bootstrap.cluster.x-k8s.io", "kthreesconfigs.bootstrap.cluster.x-k8s.io",
	}
	optional := func(verb string, resources ...string) (all []member.Permission) {
		for _, resource := range resources {
			all = append(all, member.NewPermission(verb, schema.ParseGroupResource(resource)))
		}
		return all
	}
	replacing := slices.Concat(optional("delete", "machines.cluster.x-k8s.io"), optional("get", machinePools), optional("get", bootstrapTemplates...),
		optional("patch", read...), optional("get", "helmreleases.helm.toolkit.fluxcd.io", "kustomizations.kustomize.toolkit.fluxcd.io",
			"gitrepositories.source.toolkit.fluxcd.io", "applications.argoproj.io", "configmaps"),
		optional("get", "clusterclasses.cluster.x-k8s.io", "vspheremachinetemplates.vmware."+capi.InfrastructureGroup))
	copied := []string{"awsmachinetemplates." + capi.InfrastructureGroup, "vmtemplates.example.com"}
	drain := member.NewPermission("get", schema.GroupResource{Resource: "secrets"})
	for name, c := range map[string]struct {
		spec   fleetv1.ManagementClusterSpec
		drain  bool
		beside []member.Permission
	}{
		"access: ReadOnly":            {fleetv1.ManagementClusterSpec{}, false, nil},
		"access: ReadOnly, and K8sd":  {fleetv1.ManagementClusterSpec{Refresh: fleetv1.RefreshK8sd}, true, nil},
		"refresh: Provider":           {upgrade(fleetv1.EngineHub, fleetv1.RefreshProvider), false, nil},
		"refresh: Provider, to drain": {upgrade(fleetv1.EngineHub, fleetv1.RefreshProvider), true, []member.Permission{drain}},
		"refresh: K8sd":               {upgrade(fleetv1.EngineHub, fleetv1.RefreshK8sd), false, nil},
		"refresh: K8sd, to drain":     {upgrade(fleetv1.EngineHub, fleetv1.RefreshK8sd), true, nil},
		"clusterAPI: true": {
			fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade, Engine: fleetv1.EngineHub, Refresh: fleetv1.RefreshProvider, ClusterAPI: true},
			false,
			replacing,
		},
		"clusterAPI: true, with workload access": {
			fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade, ClusterAPI: true, WorkloadAccess: fleetv1.WorkloadAccessRead},
			false,
			slices.Concat(replacing, optional("get", "secrets", "kubeadmconfigs.bootstrap.cluster.x-k8s.io")),
		},
		"copyTemplates": {
			fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade, ClusterAPI: true, CopyTemplates: []string{"AWSMachineTemplate", "VMTemplate.example.com"}},
			false,
			slices.Concat(replacing, optional("get", copied...), optional("list", copied...), optional("create", copied...), optional("delete", copied...)),
		},
		"rollbackPatches": {
			fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade, ClusterAPI: true, RollbackPatches: true},
			false,
			slices.Concat(replacing, optional("rollback-patch", "machinedeployments.cluster.x-k8s.io", "kubeadmcontrolplanes."+capi.ControlPlaneGroup)),
		},
		"rollbackPatches, without clusterAPI": {fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade, RollbackPatches: true}, false, nil},
		"setWorkerRelease": {
			fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade, SetWorkerRelease: true}, false, optional("set-release", "machinedeployments.cluster.x-k8s.io"),
		},
		"engine: Agent":           {upgrade(fleetv1.EngineAgent, fleetv1.RefreshK8sd), false, nil},
		"engine: Agent, to drain": {upgrade(fleetv1.EngineAgent, fleetv1.RefreshK8sd), true, nil},
	} {
		for _, namespaces := range [][]string{nil, {"lab", "shop"}} {
			t.Run(name, func(t *testing.T) {
				c.spec.Namespaces = namespaces
				inPlace := []schema.GroupResource{{Group: capi.ControlPlaneGroup, Resource: "ck8scontrolplanes"}}
				other := []schema.GroupResource{{Group: capi.ControlPlaneGroup, Resource: "kubeadmcontrolplanes"}}
				needed := slices.Clone(optionalEverywhere)
				for _, r := range slices.Concat(member.PermissionsFor(&c.spec, inPlace, other), c.beside, optional("list", read...), optional("watch", read...),
					optional("get", "ck8s"+templates)) {
					where := namespaces
					if r.Everywhere() || namespaces == nil {
						where = []string{""}
					}
					for _, namespace := range where {
						needed = append(needed, r.String()+r.Name()+" in "+namespace)
					}
				}
				allowed := allowedBy(t, setup.Registration{Name: "a", Spec: c.spec, Drain: c.drain})
				slices.Sort(needed)
				slices.Sort(allowed)
				allowed = slices.Compact(allowed) // Two roles may grant the same permission.
				if diff := cmp.Diff(needed, allowed); diff != "" {
					t.Errorf("in %q (-needed +allowed):\n%s", namespaces, diff)
				}
			})
		}
	}
}

var optionalEverywhere = []string{
	"list nodes in ", "list deployments.appscapi-controller-manager in ", "list providers.clusterctl.cluster.x-k8s.iocluster-api in ",
	"list coreproviders.operator.cluster.x-k8s.iocluster-api in ",
}

// allowedBy lists the permissions that a registration grants the hub, each with its namespace ("" for
// cluster-wide).
func allowedBy(t *testing.T, r setup.Registration) []string {
	t.Helper()
	objects, err := r.MemberObjects()
	if err != nil {
		t.Fatal(err)
	}
	roles := map[string][]string{}
	var permissions []string
	for _, o := range objects {
		switch o.GetKind() {
		case "ClusterRole":
			var role rbacv1.ClusterRole
			if err := runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(o.Object, &role, true); err != nil {
				t.Fatal(err)
			}
			roles[role.Name] = permissionsOf(role)
		case "ClusterRoleBinding", "RoleBinding":
			if subjects, _, _ := unstructured.NestedSlice(o.Object, "subjects"); subjects[0].(map[string]any)["name"] != "windlass-member" {
				continue // The agent has its own permissions.
			}
			for _, permission := range roles[o.Object["roleRef"].(map[string]any)["name"].(string)] {
				permissions = append(permissions, permission+" in "+o.GetNamespace())
			}
		}
	}
	return permissions
}

func permissionsOf(role rbacv1.ClusterRole) []string {
	var permissions []string
	for _, rule := range role.Rules {
		resources := rule.Resources
		if rule.APIGroups[0] == capi.ControlPlaneGroup && slices.Equal(resources, []string{"*"}) { // every control plane
			resources = []string{"ck8scontrolplanes", "kubeadmcontrolplanes"}
		}
		for _, resource := range resources {
			for _, verb := range rule.Verbs {
				r := member.NewPermission(verb, schema.GroupResource{Group: rule.APIGroups[0], Resource: resource})
				for _, name := range append(rule.ResourceNames, "")[:max(1, len(rule.ResourceNames))] {
					permissions = append(permissions, r.String()+name)
				}
			}
		}
	}
	return permissions
}
