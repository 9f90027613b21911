// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package program

import (
	"context"
	"fmt"
	"maps"
	"slices"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// +kubebuilder:rbac:groups=apiextensions.k8s.io,resources=customresourcedefinitions,resourceNames=approvals.fleet.windlass.dev;checkruns.fleet.windlass.dev;checks.fleet.windlass.dev;clusterrepositories.fleet.windlass.dev;clusterupgrades.fleet.windlass.dev;freezes.fleet.windlass.dev;maintenancecalendars.fleet.windlass.dev;managementclusters.fleet.windlass.dev;rolloutactions.fleet.windlass.dev;rolloutpolicies.fleet.windlass.dev;rolloutrecords.fleet.windlass.dev;rollouts.fleet.windlass.dev;versioncatalogs.fleet.windlass.dev;workloadclusters.fleet.windlass.dev,verbs=get
// +kubebuilder:rbac:groups=admissionregistration.k8s.io,resources=validatingadmissionpolicies;validatingadmissionpolicybindings,resourceNames=windlass-acts;windlass-checkruns;windlass-freezes;windlass-pipelines;windlass-registrars;windlass-verbs;windlass-hub-secrets;unknown-fields.approvals.fleet.windlass.dev;unknown-fields.checks.fleet.windlass.dev;unknown-fields.clusterrepositories.fleet.windlass.dev;unknown-fields.freezes.fleet.windlass.dev;unknown-fields.maintenancecalendars.fleet.windlass.dev;unknown-fields.managementclusters.fleet.windlass.dev;unknown-fields.rolloutactions.fleet.windlass.dev;unknown-fields.rolloutpolicies.fleet.windlass.dev;unknown-fields.versioncatalogs.fleet.windlass.dev,verbs=get
// +kubebuilder:rbac:groups=apiextensions.k8s.io,resources=customresourcedefinitions,verbs=list
// +kubebuilder:rbac:groups=admissionregistration.k8s.io,resources=validatingadmissionpolicies;validatingadmissionpolicybindings,verbs=list

// resourceVersions has the resource version of each object of an installation, by its kind and name.
type resourceVersions map[string]string

// listVersions reads only metadata, from the API server's cache. The result is nil if a request fails or an object is not listed.
func listVersions(ctx context.Context, c client.Reader, want Fingerprint) resourceVersions {
	crds, policies := slices.Collect(maps.Keys(want.CRDs)), slices.Collect(maps.Keys(want.Policies))
	ownCRDs := client.MatchingLabels{"app.kubernetes.io/part-of": "windlass"} // A cluster may have thousands.
	versions := resourceVersions{}
	for _, of := range []struct {
		kind   schema.GroupVersionKind
		names  []string
		labels client.MatchingLabels
	}{
		{apiextensionsv1.SchemeGroupVersion.WithKind("CustomResourceDefinitionList"), crds, ownCRDs},
		{admissionv1.SchemeGroupVersion.WithKind("ValidatingAdmissionPolicyList"), policies, nil},
		{admissionv1.SchemeGroupVersion.WithKind("ValidatingAdmissionPolicyBindingList"), policies, nil},
	} {
		list := &metav1.PartialObjectMetadataList{}
		list.SetGroupVersionKind(of.kind)
		if c.List(ctx, list, of.labels, &client.ListOptions{Raw: &metav1.ListOptions{ResourceVersion: "0"}}) != nil {
			return nil
		}
		for _, name := range of.names {
			i := slices.IndexFunc(list.Items, func(o metav1.PartialObjectMetadata) bool { return o.Name == name })
			if i < 0 {
				return nil
			}
			versions[of.kind.Kind+"/"+name] = list.Items[i].ResourceVersion
		}
	}
	return versions
}

// read returns the objects of a fingerprint that exist. Each policy has a binding of the same name.
func read(ctx context.Context, c client.Reader, want Fingerprint) (InstalledObjects, error) {
	var o InstalledObjects
	var err error
	for _, name := range slices.Sorted(maps.Keys(want.CRDs)) {
		if o.CRDs, err = appendIfExists(ctx, c, name, o.CRDs); err != nil {
			return o, err
		}
	}
	for _, name := range slices.Sorted(maps.Keys(want.Policies)) {
		if o.Policies, err = appendIfExists(ctx, c, name, o.Policies); err != nil {
			return o, err
		}
		if o.Bindings, err = appendIfExists(ctx, c, name, o.Bindings); err != nil {
			return o, err
		}
	}
	return o, nil
}

func appendIfExists[T any, P interface {
	*T
	client.Object
}](ctx context.Context, c client.Reader, name string, all []T) ([]T, error) {
	var o T
	switch err := c.Get(ctx, client.ObjectKey{Name: name}, P(&o)); {
	case apierrors.IsNotFound(err):
		return all, nil
	case err != nil:
		return all, fmt.Errorf("checking the installation: %w", err)
	}
	return append(all, o), nil
}
