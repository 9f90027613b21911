// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"

	"k8s.io/apimachinery/pkg/util/uuid"
)

// stored is an object in etcd.
type stored struct {
	Key   []byte `json:"key"`
	Value []byte `json:"value"`
}

var uidField = regexp.MustCompile(`"uid":"[^"]+"`)

// Copy copies the objects of Cluster API that have a text in their namespace or name, once for each of the other texts. It writes into
// etcd, since the API server would take ten minutes for 3,000 clusters. The copies are served like all objects, but not mirrored.
func (m *Management) Copy(ctx context.Context, text string, others ...string) error {
	var all struct {
		Found []stored `json:"kvs"`
	}
	if err := m.world.askEtcd(ctx, "range", map[string][]byte{"key": []byte("/" + m.Name + "/"), "range_end": []byte("/" + m.Name + "0")}, &all); err != nil {
		return err
	}
	for _, other := range others {
		replace := func(in []byte) []byte { return bytes.ReplaceAll(in, []byte(text), []byte(other)) }
		uids := map[string][]byte{}
		newUID := func(old []byte) []byte {
			if uids[string(old)] == nil {
				uids[string(old)] = fmt.Appendf(nil, `"uid":%q`, uuid.NewUUID())
			}
			return uids[string(old)]
		}
		for _, o := range all.Found {
			if !bytes.Contains(o.Key, []byte("cluster.x-k8s.io/")) || !bytes.Contains(o.Key, []byte(text)) {
				continue
			}
			if err := m.world.askEtcd(ctx, "put", stored{replace(o.Key), uidField.ReplaceAllFunc(replace(o.Value), newUID)}, &struct{}{}); err != nil {
				return err
			}
		}
	}
	return nil
}

func (w *World) askEtcd(ctx context.Context, verb string, question, answer any) error {
	body, err := json.Marshal(question)
	if err != nil {
		return err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, w.etcd+"/v3/kv/"+verb, bytes.NewReader(body))
	if err != nil {
		return err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("etcd answers %s to a %s", response.Status, verb)
	}
	return json.NewDecoder(response.Body).Decode(answer)
}
