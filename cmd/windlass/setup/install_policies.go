// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/client-go/util/csaupgrade"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// replacePolicies replaces the admission policies of the manifests that another field manager has written. Server-side apply alone
// would keep that manager's variables and match conditions. They are not deleted, so that they stay in force.
func (h Installer) replacePolicies(ctx context.Context, manifests []byte) error {
	for documents := yaml.NewYAMLOrJSONDecoder(bytes.NewReader(manifests), 4096); ; {
		want := &unstructured.Unstructured{}
		if err := documents.Decode(want); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		if kind := want.GetKind(); kind != "ValidatingAdmissionPolicy" && kind != "ValidatingAdmissionPolicyBinding" {
			continue
		}
		if err := retry.RetryOnConflict(retry.DefaultRetry, func() error { return h.replace(ctx, want) }); err != nil {
			return fmt.Errorf("replacing %s %s: %w", want.GetKind(), want.GetName(), err)
		}
	}
}

// replace hands the fields of other managers of the spec to Helm, and applies the object in Helm's name.
func (h Installer) replace(ctx context.Context, want *unstructured.Unstructured) error {
	o := &unstructured.Unstructured{}
	o.SetGroupVersionKind(want.GroupVersionKind())
	if err := h.Client.Get(ctx, client.ObjectKeyFromObject(want), o); err != nil {
		return client.IgnoreNotFound(err)
	}
	others, entries := sets.New[string](), o.GetManagedFields()
	for i, e := range entries {
		isHelm := e.Manager == helmManager && e.Operation == metav1.ManagedFieldsOperationApply
		if !isHelm && e.Subresource == "" && e.FieldsV1 != nil && bytes.Contains(e.FieldsV1.GetRawBytes(), []byte(`"f:spec"`)) {
			others.Insert(e.Manager)
			entries[i].Operation = metav1.ManagedFieldsOperationUpdate // csaupgrade merges only these
		}
	}
	if len(others) == 0 {
		return nil
	}
	o.SetManagedFields(entries)
	if err := csaupgrade.UpgradeManagedFields(o, others, helmManager); err != nil {
		return err
	}
	if err := h.Client.Update(ctx, o, client.FieldOwner(helmManager)); err != nil {
		return err
	}
	return h.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(want.DeepCopy()), client.FieldOwner(helmManager), client.ForceOwnership)
}
