// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"fmt"
	"reflect"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// HubID returns the ID in the hub's Deployment. stated is the ID of a hub that runs without a Deployment.
func HubID(ctx context.Context, hub client.Reader, stated string) (string, error) {
	d := &appsv1.Deployment{}
	key := client.ObjectKey{Namespace: config.Namespace, Name: "windlass-hub"}
	if err := hub.Get(ctx, key, d); client.IgnoreNotFound(err) != nil {
		return "", fmt.Errorf("reading Deployment %s: %w", key, err)
	}
	id := ""
	for _, c := range d.Spec.Template.Spec.Containers {
		for i, arg := range c.Args { // The last one counts.
			if value, is := strings.CutPrefix(arg, "--hub-id="); is {
				id = value
			} else if i > 0 && c.Args[i-1] == "--hub-id" {
				id = arg
			}
		}
	}
	switch {
	case id == "" && stated == "":
		return "", fmt.Errorf("there is no Deployment %s with the hub's ID; install the hub first, "+
			"or state the ID of one that runs elsewhere with --hub-id", key)
	case id == "":
		return stated, nil
	case stated != "" && stated != id:
		return "", fmt.Errorf("--hub-id is %q, but Deployment %s has %q; omit the flag", stated, key, id)
	}
	return id, nil
}

// objectID identifies an object of any kind.
type objectID struct{ kind, namespace, name string }

func idOf(o client.Object) objectID {
	return objectID{reflect.TypeOf(o).Elem().Name(), o.GetNamespace(), o.GetName()}
}

func (id objectID) String() string { return id.kind + " " + id.namespace + "/" + id.name }

// hubState is what the new hub has before a restore writes.
type hubState struct {
	// user is the caller.
	user              string
	objects           map[objectID]client.Object
	missingNamespaces []string
}

func readHub(ctx context.Context, hub client.Client, namespaces []saved) (hubState, error) {
	review := &authenticationv1.SelfSubjectReview{}
	if err := hub.Create(ctx, review); err != nil {
		return hubState{}, fmt.Errorf("reading your user name: %w", err)
	}
	h := hubState{user: review.Status.UserInfo.Username, objects: map[objectID]client.Object{}}
	for _, list := range []client.ObjectList{
		&fleetv1.ManagementClusterList{}, &fleetv1.ClusterRepositoryList{}, &fleetv1.MaintenanceCalendarList{}, &fleetv1.CheckList{},
		&fleetv1.VersionCatalogList{}, &fleetv1.RolloutRecordList{}, &fleetv1.FreezeList{}, &fleetv1.RolloutPolicyList{},
	} {
		if err := hub.List(ctx, list); err != nil {
			return h, fmt.Errorf("reading the hub: %w", err)
		}
		err := meta.EachListItem(list, func(item runtime.Object) error {
			o := item.(client.Object)
			h.objects[idOf(o)] = o
			return nil
		})
		if err != nil {
			return h, err
		}
	}
	for _, s := range namespaces {
		switch err := hub.Get(ctx, client.ObjectKey{Name: s.namespace}, &corev1.Namespace{}); {
		case apierrors.IsNotFound(err):
			h.missingNamespaces = append(h.missingNamespaces, s.namespace)
		case err != nil:
			return h, fmt.Errorf("reading Namespace %s: %w", s.namespace, err)
		}
		for _, secret := range all[*corev1.Secret](s) {
			current := &corev1.Secret{}
			switch err := hub.Get(ctx, client.ObjectKeyFromObject(secret), current); {
			case err == nil:
				h.objects[idOf(secret)] = current
			case !apierrors.IsNotFound(err):
				return h, fmt.Errorf("reading %s: %w", idOf(secret), err)
			}
		}
	}
	return h, nil
}

func isRestoring(o metav1.Object) bool {
	_, is := o.GetAnnotations()[fleetv1.RestoringAnnotation]
	return is
}

// isRestoredFrom reports whether a restore of a backup has created an object, which may be nil.
func isRestoredFrom(o client.Object, backup string) bool {
	return o != nil && o.GetAnnotations()[fleetv1.RestoredFromAnnotation] == backup
}
