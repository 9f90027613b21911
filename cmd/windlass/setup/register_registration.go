// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"path"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// The code in register*.go registers and unregisters management clusters. It creates the hub's ServiceAccount and RBAC permissions
// in the management cluster, and the ManagementCluster and its credential Secret on the hub.

const (
	// system and account are the namespace and name of the hub's ServiceAccount in a management cluster. Its base role has the same name.
	system, account = "windlass-system", "windlass-member"
	// readRole is bound in every namespace of a registration.
	readRole = "windlass-member-read"
	// The other roles are bound as its settings require.
	upgradeRole    = "windlass-member-upgrade"
	providerRole   = "windlass-member-provider"
	clusterAPIRole = "windlass-member-cluster-api"
	releaseRole    = "windlass-member-worker-release"
	rollbackRole   = "windlass-member-rollback-patches"
	k8sdRole       = "windlass-member-k8sd"
	secretsRole    = "windlass-member-secrets"
	gitOpsRole     = "windlass-member-gitops"
	tokenRole      = "windlass-member-token"
)

// Registration defines the hub's access to a management cluster.
type Registration struct {
	// Name of the ManagementCluster.
	Name string
	// Spec of the ManagementCluster.
	Spec fleetv1.ManagementClusterSpec
	// Drain allows the hub to drain nodes. Draining is always allowed with refresh: K8sd, and never with engine: Agent.
	Drain bool
	// KeepsKubeadmConfigs lets the hub read KubeadmConfigs even without workload access.
	KeepsKubeadmConfigs bool
	// GitOpsNamespaces are further namespaces in which the hub may get the objects of Flux and Argo CD.
	GitOpsNamespaces []string
	// EngineImage is the agent's image. If it is empty, the agent's Deployment is not changed.
	EngineImage string
	// Agent has the settings of the agent.
	Agent Agent
	// Identity names its objects in the management cluster.
	Identity Identity
}

func (r Registration) hasAgent() bool {
	return r.Spec.Access == fleetv1.AccessUpgrade && r.Spec.Engine == fleetv1.EngineAgent
}

// engineRunsInHub reports whether the engine that upgrades this management cluster's machines runs in the hub.
func (r Registration) engineRunsInHub() bool {
	return r.Spec.Access == fleetv1.AccessUpgrade && r.Spec.Engine != fleetv1.EngineAgent
}

// callsK8sd reports whether the hub itself calls k8sd on the nodes.
func (r Registration) callsK8sd() bool {
	return r.engineRunsInHub() && r.Spec.Refresh == fleetv1.RefreshK8sd
}

// readsSecrets reports whether the hub may read Secrets in the management cluster.
func (r Registration) readsSecrets() bool {
	return r.callsK8sd() || r.engineRunsInHub() && r.Drain || r.Spec.WorkloadAccess.Allows(fleetv1.WorkloadAccessRead)
}

// rollsBackPatches reports whether the hub may return a node group to an earlier patch.
func (r Registration) rollsBackPatches() bool { return r.replacesMachines() && r.Spec.RollbackPatches }

// roles returns the roles that the hub needs in namespaces with clusters. Their rules are in config/member.
func (r Registration) roles() []string {
	roles := []string{readRole}
	if r.Spec.Access == fleetv1.AccessUpgrade {
		roles = append(roles, upgradeRole)
		if r.Spec.Refresher() != fleetv1.RefreshK8sd {
			roles = append(roles, providerRole)
		}
		if r.Spec.SetWorkerRelease {
			roles = append(roles, releaseRole)
		}
	}
	if r.replacesMachines() {
		roles = append(roles, clusterAPIRole)
	}
	if r.rollsBackPatches() {
		roles = append(roles, rollbackRole)
	}
	if r.readsKubeadmConfigs() {
		roles = append(roles, kubeadmConfigsRole)
	}
	if r.copiesTemplates() {
		roles = append(roles, copiesRole)
	}
	if r.callsK8sd() {
		roles = append(roles, k8sdRole)
	}
	if r.readsSecrets() {
		roles = append(roles, secretsRole)
	}
	return roles
}

// MemberObjects returns the objects for the management cluster in apply order. The admission policies that confine the
// hub's writes precede its RBAC permissions.
func (r Registration) MemberObjects() ([]*unstructured.Unstructured, error) {
	manifests, err := readManifests("member")
	if err != nil {
		return nil, err
	}
	agent, err := r.agent()
	if err != nil {
		return nil, err
	}
	var objects, bindings []*unstructured.Unstructured
	for _, o := range manifests {
		switch {
		case o.GetKind() == "ClusterRoleBinding":
			bindings = append(bindings, o)
			for _, role := range r.roles() {
				bindings = append(bindings, bind(o, role, r.Spec.Namespaces)...)
			}
			if len(r.GitOpsNamespaces) > 0 {
				bindings = append(bindings, bind(o, gitOpsRole, r.GitOpsNamespaces)...)
			}
		case r.needs(o):
			objects = append(objects, o)
		}
	}
	objects = slices.Concat(objects, bindings, agent)
	for _, o := range objects {
		if err := errors.Join(r.allowKinds(o), r.personalize(o), r.allowVariables(o), r.allowCopies(o), r.limitGuard(o)); err != nil {
			return nil, err
		}
	}
	return objects, nil
}

// needs reports whether the registration includes an object of config/member.
func (r Registration) needs(o *unstructured.Unstructured) bool {
	switch o.GetName() {
	case copiesRole:
		return r.copiesTemplates()
	case gitOpsRole:
		return len(r.GitOpsNamespaces) > 0
	case guardPolicy:
		return r.guardsVersions()
	}
	switch o.GetKind() {
	case "ClusterRole":
		return o.GetName() == account || slices.Contains(r.roles(), o.GetName())
	case "Role", "RoleBinding": // config/member/token.yaml
		return r.Spec.RenewToken
	case "ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding":
		return r.Spec.Access == fleetv1.AccessUpgrade
	}
	return true
}

// bind gives another role to the subjects of a ClusterRoleBinding: in these namespaces, or everywhere if there are none.
func bind(like *unstructured.Unstructured, role string, namespaces []string) []*unstructured.Unstructured {
	everywhere := like.DeepCopy()
	everywhere.SetName(role)
	everywhere.Object["roleRef"].(map[string]any)["name"] = role
	if len(namespaces) == 0 {
		return []*unstructured.Unstructured{everywhere}
	}
	var all []*unstructured.Unstructured
	for _, namespace := range namespaces {
		o := everywhere.DeepCopy()
		o.SetKind("RoleBinding")
		o.SetNamespace(namespace)
		all = append(all, o)
	}
	return all
}

// readManifests reads a folder below config.
func readManifests(folder string) ([]*unstructured.Unstructured, error) {
	files, err := fs.Glob(config.Files, folder+"/*.yaml")
	if err != nil {
		return nil, err
	}
	var objects []*unstructured.Unstructured
	for _, file := range slices.DeleteFunc(files, func(file string) bool { return path.Base(file) == "kustomization.yaml" }) {
		text, err := config.Files.ReadFile(file)
		if err != nil {
			return nil, err
		}
		for documents := yaml.NewYAMLOrJSONDecoder(bytes.NewReader(text), 4096); ; {
			o := &unstructured.Unstructured{}
			if err := documents.Decode(o); errors.Is(err, io.EOF) {
				break
			} else if err != nil {
				return nil, err
			}
			objects = append(objects, o)
		}
	}
	return objects, nil
}

// HubObjects returns the Secret and the ManagementCluster for the hub. suffix gives the Secret a new name each time, so
// that the hub notices a new credential immediately and the user needs no permission to read or update Secrets.
func (r Registration) HubObjects(namespace, suffix string, kubeconfig []byte) (*corev1.Secret, *fleetv1.ManagementCluster) {
	secret := &corev1.Secret{
		APIVersion: "v1", Kind: "Secret",
		Namespace: namespace, Name: r.secretPrefix() + suffix, Labels: map[string]string{registrationLabel: r.Name, fleetv1.CredentialLabel: "true"},
		Data: map[string][]byte{"kubeconfig": kubeconfig},
	}
	mc := &fleetv1.ManagementCluster{
		APIVersion: fleetv1.GroupVersion.String(), Kind: "ManagementCluster",
		Namespace: namespace, Name: r.Name, Spec: r.Spec,
	}
	mc.Spec.KubeconfigSecretRef.Name = secret.Name
	return secret, mc
}

// secretPrefix returns the name prefix of the Secrets that are created for the registration.
func (r Registration) secretPrefix() string { return r.Name + "-kubeconfig-" }
