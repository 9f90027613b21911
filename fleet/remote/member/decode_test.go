// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
)

func TestWatchReturnsTheSameEventsAsClientGo(t *testing.T) {
	const (
		machine = `{"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Machine","metadata":%s}`
		expired = `{"apiVersion":"v1","kind":"Status","status":"Failure","reason":"Expired","message":"too old","code":410}`
	)
	event := func(kind, object string) string { return fmt.Sprintf("{\"type\":%q,\"object\":%s}\n", kind, object) }
	for name, c := range map[string]struct {
		code int
		body string
	}{
		"a change":   {http.StatusOK, event("MODIFIED", fmt.Sprintf(machine, `{"name":"a","generation":9007199254740993}`))},
		"a bookmark": {http.StatusOK, event("BOOKMARK", fmt.Sprintf(machine, `{"resourceVersion":"7"}`))},
		"an error":   {http.StatusOK, event("ERROR", expired)},
		"an error with a resourceVersion": {
			http.StatusOK, event("ERROR", `{"apiVersion":"v1","kind":"Status","metadata":{"resourceVersion":"7"},"code":410}`),
		},
		"no object": {http.StatusOK, event("ADDED", "[]")},
		"a refusal": {http.StatusGone, expired},
	} {
		t.Run(name, func(t *testing.T) {
			s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				w.Header().Set("Content-Type", "application/json")
				w.WriteHeader(c.code)
				_, _ = io.WriteString(w, c.body)
			}))
			defer s.Close()
			first := func(by dynamic.Interface, err error) any {
				if err != nil {
					t.Fatal(err)
				}
				w, err := by.Resource(schema.GroupVersionResource{Resource: "machines"}).Watch(t.Context(), metav1.ListOptions{})
				if err != nil {
					return err
				}
				defer w.Stop()
				return <-w.ResultChan()
			}
			cfg := &rest.Config{Host: s.URL}
			if diff := cmp.Diff(first(dynamic.NewForConfigAndClient(cfg, s.Client())), first(newWatchClient(cfg, s.Client()))); diff != "" {
				t.Errorf("(-client-go +ours):\n%s", diff)
			}
		})
	}
}
