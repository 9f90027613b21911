// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package hostile provides HTTP handlers that simulate a malicious API server behind a registered kubeconfig, and
// an internal service in the hub's network that such a kubeconfig must not expose.
package hostile

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"net/http"
	"strings"
)

// Secret is the response of Service, which must not leak.
const Secret = "the internal text"

// Service is not a Kubernetes API. It responds with Secret: as text, as JSON below /json, as an error below
// /error.
func Service(w http.ResponseWriter, r *http.Request) {
	switch {
	case strings.HasPrefix(r.URL.Path, "/json"):
		w.Header().Set("Content-Type", "application/json")
		_, _ = fmt.Fprintf(w, `{"password": %q}`, Secret)
	case strings.HasPrefix(r.URL.Path, "/error"):
		http.Error(w, Secret, http.StatusInternalServerError)
	default:
		_, _ = io.WriteString(w, Secret)
	}
}

// Bomb answers with less than 1 MB of gzip, which is 128 MiB of JSON.
func Bomb(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Content-Encoding", "gzip")
	packed, err := gzip.NewWriterLevel(w, gzip.BestSpeed)
	if err != nil {
		panic(err)
	}
	objects(packed, 128<<20)
	_ = packed.Close()
}

// Endless answers with JSON that does not end.
func Endless(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	objects(w, 1<<40)
}

// objects writes empty objects, which take the most memory for their length.
func objects(w io.Writer, size int) {
	_, _ = io.WriteString(w, `{"gitVersion":"v1.33.1","kind":"List","apiVersion":"v1","items":[{}`)
	some := bytes.Repeat([]byte(",{}"), 1<<15)
	for written := 0; written < size; written += len(some) {
		if _, err := w.Write(some); err != nil {
			return
		}
	}
	_, _ = io.WriteString(w, "]}")
}
