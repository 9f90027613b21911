// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"path"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Store writes an object directly to etcd, as an earlier process has left it: with its UID, its timestamps and its status, and without
// validation or defaults.
func (w *World) Store(ctx context.Context, s *Server, o *unstructured.Unstructured) error {
	gvk := o.GroupVersionKind()
	mapping, err := s.Client.RESTMapper().RESTMapping(gvk.GroupKind(), gvk.Version)
	if err != nil {
		return err
	}
	group := gvk.Group
	if strings.HasSuffix(group, ".k8s.io") {
		group = "" // the keys of built-in kinds have none
	}
	o.SetResourceVersion("")
	value, err := o.MarshalJSON()
	if err != nil {
		return err
	}
	key := path.Join("/", s.Name, group, mapping.Resource.Resource, o.GetNamespace(), o.GetName())
	body, err := json.Marshal(map[string][]byte{"key": []byte(key), "value": value})
	if err != nil {
		return err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, w.etcd+"/v3/kv/put", bytes.NewReader(body))
	if err != nil {
		return err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("storing %s: etcd responded with %s", key, response.Status)
	}
	return nil
}
