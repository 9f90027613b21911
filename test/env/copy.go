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

// Copy duplicates the Cluster API objects whose namespace or name contains text, once for each replacement in others. It
// writes directly to etcd, since the API server would take ten minutes for 3,000 clusters. The mirror does not update the
// copies.
func (m *Management) Copy(ctx context.Context, text string, others ...string) error {
	all, err := m.readStored(ctx)
	if err != nil {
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
		for _, o := range all {
			if !bytes.Contains(o.Key, []byte("cluster.x-k8s.io/")) || !bytes.Contains(o.Key, []byte(text)) {
				continue
			}
			if err := m.world.callEtcd(ctx, "put", stored{replace(o.Key), uidField.ReplaceAllFunc(replace(o.Value), newUID)}, &struct{}{}); err != nil {
				return err
			}
		}
	}
	return nil
}

// readStored reads all objects of the server from etcd. It reads pages, since the HTTP gateway of etcd 3.4 responds with 429 to a
// range of more than 4 MiB.
func (m *Management) readStored(ctx context.Context) ([]stored, error) {
	request := struct {
		From  []byte `json:"key"`
		End   []byte `json:"range_end"`
		Limit int    `json:"limit"`
	}{From: []byte("/" + m.Name + "/"), End: []byte("/" + m.Name + "0"), Limit: 100}
	var all []stored
	for {
		var page struct {
			Found []stored `json:"kvs"`
			More  bool     `json:"more"`
		}
		if err := m.world.callEtcd(ctx, "range", request, &page); err != nil {
			return nil, err
		}
		all = append(all, page.Found...)
		if !page.More {
			return all, nil
		}
		request.From = append(bytes.Clone(all[len(all)-1].Key), 0)
	}
}

func (w *World) callEtcd(ctx context.Context, verb string, in, out any) error {
	body, err := json.Marshal(in)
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
	return json.NewDecoder(response.Body).Decode(out)
}
