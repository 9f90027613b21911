// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/policy/version"
)

// API groups of providers.
const (
	ControlPlaneGroup   = "controlplane." + Group
	InfrastructureGroup = "infrastructure." + Group
)

// Provider describes a control plane provider.
type Provider struct {
	// Name identifies the distribution, and is a valid label value.
	Name  string
	Group string
	Kinds []string
	// Build is the form of the suffix after the patch number of a version.
	Build Build
	// Templates are the fields that may refer to the machine template. A hosted control plane has none.
	Templates [][]string
	// Hosted means that the control plane has no Machines, and is verified by its status.
	Hosted bool
	// ChoosesPatch means that the provider ignores the patch number of a version, and PatchAdvice describes the alternative.
	ChoosesPatch bool
	PatchAdvice  string
	// Updating is a condition that is True during an upgrade.
	Updating string
	// Conditions of a hosted control plane must not be False.
	Conditions []HealthCondition
	// LimitedVersions means that the provider offers only some versions, and accepts the others in the spec.
	LimitedVersions bool
	// Tested describes how the tests of Windlass cover the provider.
	Tested string
}

// HealthCondition is a condition of a control plane.
type HealthCondition struct {
	Type string
	// Failure is its reason when the provider cannot apply the spec, as opposed to being busy with it; empty if it has none.
	Failure string
}

// Build is the form of a version's suffix. The zero value accepts any suffix that belongs to no other distribution.
type Build struct {
	// First is the suffix of the first build of a release, if the distribution has its own.
	First   string
	pattern *regexp.Regexp
	// Optional means that the provider adds the suffix if it is missing. None means that it accepts no suffix.
	Optional, None bool
}

// Fields that refer to a machine template in the contracts v1beta2 and v1beta1.
var contractTemplates = [][]string{{"spec", "machineTemplate", "spec", "infrastructureRef"}, {"spec", "machineTemplate", "infrastructureRef"}}

const (
	scripted = "API server with a scripted controller"
	modelled = "model only"
)

var (
	k0sBuild = Build{First: "+k0s.0", pattern: regexp.MustCompile(`[-+]k0s\.[0-9]+$`), Optional: true}

	providers = []Provider{
		{
			Name: "kubeadm", Group: ControlPlaneGroup, Kinds: []string{"KubeadmControlPlane"}, Templates: contractTemplates,
			Tested: "real controllers",
		},
		{
			Name: "Canonical", Group: ControlPlaneGroup, Kinds: []string{"CK8sControlPlane"},
			Templates:    append([][]string{{"spec", "machineTemplate", "infrastructureTemplate"}}, contractTemplates...),
			ChoosesPatch: true, PatchAdvice: "upgrade it in place, with target.channel", Tested: modelled,
		},
		{
			Name: "RKE2", Group: ControlPlaneGroup, Kinds: []string{"RKE2ControlPlane"}, Templates: contractTemplates,
			Build: Build{First: "+rke2r1", pattern: regexp.MustCompile(`\+rke2r[0-9]+$`)}, Tested: scripted,
		},
		{
			Name: "k3s", Group: ControlPlaneGroup, Kinds: []string{"KThreesControlPlane"}, Templates: contractTemplates,
			Build: Build{First: "+k3s1", pattern: regexp.MustCompile(`\+k3s[0-9]+$`)}, Tested: modelled,
		},
		{Name: "k0s", Group: ControlPlaneGroup, Kinds: []string{"K0sControlPlane"}, Templates: contractTemplates, Build: k0sBuild, Tested: modelled},
		{Name: "k0smotron", Group: ControlPlaneGroup, Kinds: []string{"K0smotronControlPlane"}, Hosted: true, Build: k0sBuild, Tested: modelled},
		{
			Name: "Talos", Group: ControlPlaneGroup, Kinds: []string{"TalosControlPlane"},
			Templates: append([][]string{{"spec", "infrastructureTemplate"}}, contractTemplates...), Tested: scripted,
		},
		{
			Name: "Kamaji", Group: ControlPlaneGroup, Kinds: []string{"KamajiControlPlane"}, Hosted: true, LimitedVersions: true,
			// Kamaji reports errors as Pending, and waits as Failed.
			Conditions: []HealthCondition{{"TenantControlPlaneCreated", "Pending"}, {Type: "KamajiControlPlaneIsReady"}}, Tested: scripted,
		},
		{
			Name: "EKS", Group: ControlPlaneGroup, Kinds: []string{"AWSManagedControlPlane"}, Hosted: true, Build: Build{None: true},
			ChoosesPatch: true, PatchAdvice: "AWS applies patches itself, so select it only for minor upgrades",
			Updating: "EKSControlPlaneUpdating", Conditions: []HealthCondition{{"EKSControlPlaneReady", "EKSControlPlaneReconciliationFailed"}},
			Tested: modelled,
		},
		{
			Name: "AKS", Group: InfrastructureGroup, Kinds: []string{"AzureManagedControlPlane", "AzureASOManagedControlPlane"}, Hosted: true,
			Build: Build{None: true}, LimitedVersions: true,
			Conditions: []HealthCondition{{"ManagedClusterRunning", "Failed"}, {"Ready", "Failed"}}, Tested: modelled,
		},
		{
			Name: "GKE", Group: InfrastructureGroup, Kinds: []string{"GCPManagedControlPlane"}, Hosted: true, Build: Build{None: true},
			LimitedVersions: true, Updating: "GKEControlPlaneUpdating",
			Conditions: []HealthCondition{{"GKEControlPlaneReady", "GKEControlPlaneError"}}, Tested: scripted,
		},
	}
)

// Providers returns the known providers. They must not be modified.
func Providers() []Provider { return providers }

// ProviderOf returns the provider of a control plane kind. An unknown one has no Kinds, and the defaults of Cluster API's contract.
func ProviderOf(kind string) Provider {
	for i := range providers {
		if slices.Contains(providers[i].Kinds, kind) {
			return providers[i]
		}
	}
	return Provider{Name: strings.TrimSuffix(kind, "ControlPlane"), Group: ControlPlaneGroup, Templates: contractTemplates}
}

// SupportsControlPlane reports whether Cluster API's contract, or the table of providers, defines where a kind has its version.
func SupportsControlPlane(group, kind string) bool {
	return group == ControlPlaneGroup || group == ProviderOf(kind).Group
}

// Complete returns a version as it is written: with the suffix that the provider would otherwise add, after a warning.
func (p Provider) Complete(text string) string {
	v, err := version.Parse(text)
	if err != nil || !p.Build.Optional {
		return text
	}
	return strings.TrimSuffix(text, v.Build()) + "+" + cmp.Or(v.Build(), p.Build.First)[1:]
}

// Version returns a version in the form of the distribution: the same one if it has that form already.
func (p Provider) Version(text string) string {
	v, err := version.Parse(text)
	if err != nil || p.accepts(v.Build()) {
		return text
	}
	return strings.TrimSuffix(text, v.Build()) + p.Build.First
}

func (p Provider) accepts(build string) bool {
	switch own := p.Build.pattern; {
	case build == "":
		return own == nil || p.Build.Optional
	case own != nil:
		return own.MatchString(build)
	}
	// An unknown provider may install any distribution.
	return !p.Build.None && (p.Kinds == nil || !slices.ContainsFunc(providers, func(other Provider) bool {
		return other.Build.pattern != nil && other.Build.pattern.MatchString(build)
	}))
}

// WrongForm explains why a version cannot be written to a control plane of the provider; empty if it can.
func (p Provider) WrongForm(text string) string {
	if right := p.Version(text); right != text {
		return fmt.Sprintf("%s is not a version of %s: select the cluster in a policy with a target.version such as %s", text, p.Name, right)
	}
	return ""
}
