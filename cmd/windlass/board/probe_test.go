// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestTheProbeNeedsNoTokenAndServesNoData(t *testing.T) {
	taken, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	address := taken.Addr().String()
	o := Options{Namespace: "fleet", Out: io.Discard, sharing: &Sharing{Address: "127.0.0.1", ProbeAddress: address}}
	if err := serve(t.Context(), o, nil); !strings.Contains(fmt.Sprint(err), "--health-probe-bind-address") {
		t.Errorf("with a port in use: %v, want the flag", err)
	}
	_ = taken.Close()

	const missing = "404 404 page not found\n"
	want := map[string]string{"/healthz": "200 ok\n", "/": missing, "/changes": missing, "/report.csv": missing, "/board.js": missing}
	got := map[string]string{}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	err = serve(ctx, o, func(*board) { // Nothing has been read from the hub yet.
		defer cancel()
		for path := range want {
			request, _ := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+address+path, nil)
			request.Host = "10.1.2.3:8766" // The kubelet uses the Pod's address.
			response, err := http.DefaultClient.Do(request)
			if err != nil {
				t.Fatal(err)
			}
			body, _ := io.ReadAll(response.Body)
			_ = response.Body.Close()
			got[path] = fmt.Sprintf("%d %s", response.StatusCode, body)
		}
	})
	if diff := cmp.Diff(want, got); diff != "" || err != nil {
		t.Errorf("%v (-want +got):\n%s", err, diff)
	}
}
