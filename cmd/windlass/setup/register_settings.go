// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Settings holds the requested changes to a registration. An empty field keeps its current value, or is defaulted in a new registration.
type Settings struct {
	Access, Engine, Refresh string
	// WorkloadAccess is the access level of checks in workload clusters.
	WorkloadAccess string
	// Namespaces lists the namespaces with clusters. "*" selects all namespaces.
	Namespaces []string
	// AddNamespaces are registered in addition to the current ones.
	AddNamespaces []string
	// GitOpsNamespaces have objects of Flux or Argo CD, but no clusters. Nil keeps them, and an empty list removes them.
	GitOpsNamespaces []string
	Drain            *bool
	// ClusterAPI lets the hub have Cluster API replace machines.
	ClusterAPI *bool
	// Variables are the strings in the variables of Clusters that the hub may change. Nil keeps them, and an empty list removes them.
	Variables []string
	// WebhookFields are the fields that may change together with a version, in the same way.
	WebhookFields []string
	// CopyTemplates are the kinds of machine templates that the hub may copy, in the same way.
	CopyTemplates []string
	// RollbackPatches lets the hub return a KubeadmControlPlane or a MachineDeployment to an earlier patch.
	RollbackPatches *bool
	// GuardVersions keeps other clients from undoing the versions and machine templates that the hub writes.
	GuardVersions *bool
	// SetWorkerRelease lets the hub select the snap of new workers.
	SetWorkerRelease *bool
	// CompleteK8sdUpgrades lets the hub complete and delete k8sd's Upgrades.
	CompleteK8sdUpgrades *bool
	// RenewToken lets the hub renew its token.
	RenewToken *bool
	// MinApprovals is the number of approvals that each wave with one of its clusters needs, whatever its policy requires.
	MinApprovals *int32
	// EngineImage, EnginePullSecrets and EngineAPIPorts set the fields of Agent. Nil keeps the current value.
	EngineImage       *string
	EnginePullSecrets []string
	EngineAPIPorts    []int
	// EngineControlPlaneKinds, EngineSnapFolders and EngineValues set the fields of Agent in the same way.
	EngineControlPlaneKinds, EngineSnapFolders []string
	EngineValues                               *AgentValues
}

const (
	allNamespaces = "*"
	// mostApprovals is the limit of the CRD. Files for Git are written without a hub that could validate them.
	mostApprovals = 10
)

// Registration merges the settings with those of a ManagementCluster, which is new if it has no UID.
func (s Settings) Registration(old *fleetv1.ManagementCluster) (Registration, error) {
	old = old.DeepCopy()
	if old.Spec.Engine == fleetv1.EngineProvider { //nolint:staticcheck // it is replaced here
		old.Spec.Engine = fleetv1.EngineHub
	}
	old.Spec.Refresh = old.Spec.Refresher()
	r := Registration{Name: old.Name, Spec: old.Spec, Agent: s.agent(stateOf(old).Agent)}
	r.Spec.RenewToken = ptr.Deref(s.RenewToken, old.Spec.RenewToken)
	r.Spec.MinApprovals = ptr.Deref(s.MinApprovals, old.Spec.MinApprovals)
	drains := old.Status.Engine != nil && old.Status.Engine.Drain
	if err := s.check(); err != nil {
		return r, err
	}
	r.Spec.Access = fleetv1.Access(cmp.Or(s.Access, string(old.Spec.Access), string(fleetv1.AccessReadOnly)))
	r.Spec.Engine = fleetv1.Engine(cmp.Or(s.Engine, string(old.Spec.Engine), string(fleetv1.EngineHub)))
	refresh := string(old.Spec.Refresh)
	if r.Spec.Engine == fleetv1.EngineAgent {
		refresh = string(fleetv1.RefreshK8sd) // the agent supports nothing else
	}
	r.Spec.Refresh = fleetv1.Refresh(cmp.Or(s.Refresh, refresh))
	r.Spec.Namespaces = s.namespaces(old)
	r.Spec.ClusterAPI = ptr.Deref(s.ClusterAPI, r.Spec.ClusterAPI)
	r.Spec.Variables = givenOr(s.Variables, old.Spec.Variables)
	r.Spec.WebhookFields = givenOr(s.WebhookFields, old.Spec.WebhookFields)
	r.Spec.CopyTemplates = givenOr(s.CopyTemplates, old.Spec.CopyTemplates)
	r.Spec.WorkloadAccess = s.workloadAccess(old.Spec)
	r.Spec.RollbackPatches = ptr.Deref(s.RollbackPatches, r.rollsBackPatches()) // It is revoked with the access that it needs.
	r.Spec.GuardVersions = ptr.Deref(s.GuardVersions, r.guardsVersions())
	r.Spec = s.withSnapWrites(r.Spec)
	r.Drain = ptr.Deref(s.Drain, drains && keepsSecrets(old.Spec, r.Spec))
	if r.replacesMachines() { // They are revoked with that access.
		r.GitOpsNamespaces = givenOr(s.GitOpsNamespaces, stateOf(old).GitOpsNamespaces)
	}
	if s.ClusterAPI != nil && r.Spec.ClusterAPI && r.Spec.Access != fleetv1.AccessUpgrade {
		return r, errors.New("--cluster-api requires --access Upgrade")
	}
	return r, cmp.Or(s.checkCompatible(r), s.checkAgent(r), s.checkWritable(r),
		checkRollbackPatches(r), checkGuardVersions(r), s.checkGitOpsNamespaces(r), checkSnapWrites(r.Spec), s.checkScope(r, old.Spec, drains))
}

// workloadAccess revokes the access together with --access Upgrade, which includes it.
func (s Settings) workloadAccess(old fleetv1.ManagementClusterSpec) fleetv1.WorkloadAccess {
	losesUpgrades := old.Access == fleetv1.AccessUpgrade && fleetv1.Access(s.Access) == fleetv1.AccessReadOnly
	if losesUpgrades && old.WorkloadAccess != fleetv1.WorkloadAccessNone {
		return fleetv1.WorkloadAccess(s.WorkloadAccess)
	}
	return cmp.Or(fleetv1.WorkloadAccess(s.WorkloadAccess), old.WorkloadAccess)
}

// checkScope keeps a registration from gaining anything that can be secret in all namespaces, unless --namespaces asks for that. drains
// means that the hub may already read Secrets in the management cluster.
func (s Settings) checkScope(r Registration, old fleetv1.ManagementClusterSpec, drains bool) error {
	const fix = "specify the namespaces of the clusters, for example --namespaces shop, or --namespaces '*' for all"
	switch {
	case len(r.Spec.Namespaces) > 0, len(s.Namespaces) > 0:
	case drains, old.WorkloadAccess.Allows(fleetv1.WorkloadAccessRead):
	case r.Spec.WorkloadAccess.Allows(fleetv1.WorkloadAccessRead):
		return errors.New("workload access, which --access Upgrade includes, lets the hub read Secrets: " + fix)
	case r.readsSecrets():
		return errors.New("with --refresh K8sd or --drain the hub may read Secrets: " + fix)
	case r.replacesMachines() && !(Registration{Spec: old}).replacesMachines():
		return errors.New("with --cluster-api the hub may read ConfigMaps and Helm values: " + fix)
	}
	return nil
}

func (s Settings) checkGitOpsNamespaces(r Registration) error {
	if len(s.GitOpsNamespaces) > 0 && !r.replacesMachines() {
		return errors.New("--gitops-namespaces requires --cluster-api and --access Upgrade")
	}
	for _, name := range r.GitOpsNamespaces {
		if len(validation.IsDNS1123Label(name)) > 0 {
			return fmt.Errorf("--gitops-namespaces %q is not the name of a namespace, such as flux-system", name)
		}
	}
	return nil
}

func checkRollbackPatches(r Registration) error {
	if r.Spec.RollbackPatches && !r.replacesMachines() {
		return errors.New("--rollback-patches requires --cluster-api and --access Upgrade")
	}
	return nil
}

// keepsSecrets reports whether the hub keeps its access to Secrets after a change. It does not if the access may have been
// granted for a feature that is being disabled.
func keepsSecrets(previous, current fleetv1.ManagementClusterSpec) bool {
	const read = fleetv1.WorkloadAccessRead
	return previous.Refresh == current.Refresh && previous.Engine == current.Engine && (current.WorkloadAccess.Allows(read) || !previous.WorkloadAccess.Allows(read))
}

// agent returns the settings of the agent with those that are given.
func (s Settings) agent(a Agent) Agent {
	a.Image = ptr.Deref(s.EngineImage, a.Image)
	if s.EnginePullSecrets != nil {
		a.PullSecrets = s.EnginePullSecrets
	}
	if s.EngineAPIPorts != nil {
		a.APIPorts = s.EngineAPIPorts
	}
	if s.EngineControlPlaneKinds != nil {
		a.ControlPlaneKinds = s.EngineControlPlaneKinds
	}
	if s.EngineSnapFolders != nil {
		a.SnapFolders = s.EngineSnapFolders
	}
	a.Values = ptr.Deref(s.EngineValues, a.Values)
	return a
}

// podFlags are the flags that changesPods looks for.
const podFlags = "--engine-control-plane-kinds, --engine-snap-folders and --engine-values"

func (s Settings) changesPods() bool {
	return s.EngineControlPlaneKinds != nil || s.EngineSnapFolders != nil || s.EngineValues != nil
}

// agentImage returns the image to deploy. Without one the Deployment is not applied, so that settings for it are an error.
func (s Settings) agentImage(a Agent, released string) (string, error) {
	image, err := a.image(released)
	if err == nil && image == "" && s.changesPods() {
		return "", errors.New(podFlags + " require --engine-image, because this build has no embedded image")
	}
	return image, err
}

func (s Settings) checkAgent(r Registration) error {
	if r.Spec.Engine != fleetv1.EngineAgent && (s.EngineImage != nil || s.EnginePullSecrets != nil || s.EngineAPIPorts != nil) {
		return errors.New("--engine-image, --engine-pull-secret and --engine-api-ports require --engine Agent")
	}
	if !r.hasAgent() && s.changesPods() {
		return errors.New(podFlags + " require --engine Agent and --access Upgrade")
	}
	return r.Agent.validate()
}

// checkCompatible rejects incompatible settings.
func (s Settings) checkCompatible(r Registration) error {
	switch {
	case r.Spec.Engine == fleetv1.EngineAgent && r.Spec.Refresh != fleetv1.RefreshK8sd:
		return errors.New("--refresh Provider does not work with --engine Agent; use --refresh K8sd")
	case r.Spec.Access != fleetv1.AccessUpgrade && s.Drain != nil && r.Drain:
		return errors.New("--drain requires --access Upgrade")
	case s.Drain != nil && r.Drain && r.Spec.Engine == fleetv1.EngineAgent:
		return errors.New("--drain does not work with --engine Agent, which drains nodes without the hub; omit it")
	}
	return nil
}

// check rejects settings with invalid values.
func (s Settings) check() error {
	if slices.Contains(s.AddNamespaces, allNamespaces) {
		return errors.New("--add-namespaces '*' is not a namespace; use --namespaces '*' for all")
	}
	if n := ptr.Deref(s.MinApprovals, 0); n < 0 || n > mostApprovals {
		return fmt.Errorf("--min-approvals %d must be 0 to %d, for example 1", n, mostApprovals)
	}
	for _, flag := range []struct {
		name, value string
		known       [2]string
	}{
		{"access", s.Access, [2]string{string(fleetv1.AccessReadOnly), string(fleetv1.AccessUpgrade)}},
		{"engine", s.Engine, [2]string{string(fleetv1.EngineHub), string(fleetv1.EngineAgent)}},
		{"refresh", s.Refresh, [2]string{string(fleetv1.RefreshProvider), string(fleetv1.RefreshK8sd)}},
	} {
		if flag.value != "" && !slices.Contains(flag.known[:], flag.value) {
			return fmt.Errorf("--%s %q is unknown; use %s or %s", flag.name, flag.value, flag.known[0], flag.known[1])
		}
	}
	if a := fleetv1.WorkloadAccess(s.WorkloadAccess); a != "" && a != fleetv1.WorkloadAccessNone && !a.Allows(fleetv1.WorkloadAccessRead) {
		return fmt.Errorf("--workload-access %q is unknown; use None, Read or RunJobs", a)
	}
	return nil
}
