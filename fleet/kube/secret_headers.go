// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

var (
	headerLine = regexp.MustCompile(`^([-\w]+):[ \t]*([[:print:]]+)$`)
	// reservedHeaders describe the connection or the body.
	reservedHeaders = []string{"Accept-Encoding", "Connection", "Content-Length", "Content-Type", "Host", "Transfer-Encoding", "Upgrade"}
)

// readHeaders returns the headers from the keys headers and token of a Secret. Its errors quote no value.
func readHeaders(secret *corev1.Secret) (http.Header, error) {
	headers := http.Header{}
	for i, line := range strings.Split(string(secret.Data["headers"]), "\n") {
		line = strings.TrimSpace(line)
		switch parts := headerLine.FindStringSubmatch(line); {
		case line == "":
		case parts == nil:
			return nil, fmt.Errorf("line %d of the key headers must be <name>: <value>, for example X-Scope-OrgID: shop", i+1)
		case slices.Contains(reservedHeaders, http.CanonicalHeaderKey(parts[1])):
			return nil, fmt.Errorf("line %d of the key headers must not set %s; remove it", i+1, parts[1])
		default:
			headers.Add(parts[1], parts[2])
		}
	}
	if token := strings.TrimSpace(string(secret.Data["token"])); token != "" {
		if headers.Get("Authorization") != "" {
			return nil, errors.New("the key token and the header Authorization are mutually exclusive")
		}
		headers.Set("Authorization", "Bearer "+token)
	}
	return headers, nil
}

// mayHoldCredential reports whether any header does more than name a tenant.
func mayHoldCredential(headers http.Header) bool {
	others := headers.Clone()
	others.Del("X-Scope-OrgID")
	others.Del("Thanos-Tenant")
	return len(others) > 0
}
