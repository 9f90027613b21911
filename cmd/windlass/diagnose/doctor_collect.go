// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose

import (
	"context"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/config"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

// The code in doctor*.go reports the actions that are required before a hub can upgrade clusters, each with its command. It checks
// the hub's installation itself, and reads the state of management clusters and clusters from their status.

// hubName is the name of the hub's Deployment and of its leader election Lease.
const hubName = "windlass-hub"

// Seen is the observed state of a hub. A list that could not be read is nil.
type Seen struct {
	// Fleet has the hub's objects; it is nil if the cluster does not serve one of their kinds.
	Fleet *hubstate.State
	// The following lists describe the hub's installation.
	CRDs        *apiextensionsv1.CustomResourceDefinitionList
	Policies    *admissionv1.ValidatingAdmissionPolicyList
	Bindings    *admissionv1.ValidatingAdmissionPolicyBindingList
	Deployments *appsv1.DeploymentList
	Pods        *corev1.PodList
	// Unseen names the lists that could not be read, each with its error.
	Unseen []string
	// Clock is the time of the API server when the Lease was read, or zero if that is not known.
	Clock time.Time

	// fetched is the result of FetchRepositories.
	fetched []fetchedRepository
}

// Collect reads the installation of a hub and its objects in a namespace, or in all if namespace is empty. A user who may
// only read the Windlass resources gets a partial result.
func Collect(ctx context.Context, hub client.Reader, namespace string) (Seen, error) {
	s := Seen{}
	scope := hubstate.Scope{Namespace: namespace, HubNamespace: config.Namespace, With: hubstate.Rollouts | hubstate.CheckRuns | hubstate.History | hubstate.Lease}
	switch fleet, err := hubstate.Read(ctx, hub, scope); {
	case err == nil:
		s.Fleet = fleet
		s.Unseen = fleet.Warnings()
		s.Clock = fleet.Leader.ServerTime
	case !meta.IsNoMatchError(err):
		return s, err
	}
	s.CRDs = list(ctx, hub, &s, "CustomResourceDefinitions", &apiextensionsv1.CustomResourceDefinitionList{})
	s.Policies = list(ctx, hub, &s, "ValidatingAdmissionPolicies", &admissionv1.ValidatingAdmissionPolicyList{})
	s.Bindings = list(ctx, hub, &s, "ValidatingAdmissionPolicyBindings", &admissionv1.ValidatingAdmissionPolicyBindingList{})
	s.Deployments = list(ctx, hub, &s, "Deployments in "+config.Namespace, &appsv1.DeploymentList{}, client.InNamespace(config.Namespace))
	s.Pods = list(ctx, hub, &s, "Pods in "+config.Namespace, &corev1.PodList{}, client.InNamespace(config.Namespace))
	return s, nil
}

// list reads a list. On failure it records the error and returns nil.
func list[L client.ObjectList](ctx context.Context, hub client.Reader, s *Seen, what string, all L, in ...client.ListOption) L {
	err := hub.List(ctx, all, in...)
	if err == nil {
		return all
	}
	why := err.Error()
	if apierrors.IsForbidden(err) {
		why = "you may not list them"
	}
	s.Unseen = append(s.Unseen, what+": "+why)
	var none L
	return none
}
