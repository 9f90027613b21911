// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"errors"
	"fmt"
	"os"
	"strings"
)

// Credential is the data of the Secret of a ClusterRepository.
type Credential map[string][]byte

// ReadCredential reads KEY=FILE pairs. Its errors quote no file name, since a user may have given the credential itself.
func ReadCredential(pairs []string) (Credential, error) {
	credential := Credential{}
	for _, pair := range pairs {
		key, path, found := strings.Cut(pair, "=")
		if !found {
			return nil, errors.New("--secret-from-file must have KEY=FILE pairs, for example identity=deploy-key,known_hosts=known_hosts")
		}
		content, err := os.ReadFile(path)
		if err != nil {
			return nil, fmt.Errorf("--secret-from-file: reading the file for the key %q: %w", key, errors.Unwrap(err))
		}
		// An editor ends a password with a newline.
		if first, rest, _ := strings.Cut(string(content), "\n"); rest == "" {
			content = []byte(strings.TrimSuffix(first, "\r"))
		}
		credential[key] = content
	}
	return credential, nil
}

// Check returns an error if the credential lacks a key without which the hub cannot push to a URL.
func (c Credential) Check(url string) error {
	has := func(key string) bool { return len(c[key]) > 0 }
	isSSH := strings.HasPrefix(url, "ssh:")
	hasKey := has("identity") && has("known_hosts")
	hasToken := has("password") || has("bearerToken") || has("githubAppPrivateKey") || has("tls.key")
	switch {
	case isSSH && !hasKey:
		return fmt.Errorf("--secret-from-file: %s needs identity=FILE,known_hosts=FILE, and neither file may be empty", url)
	case !isSSH && !hasToken:
		return fmt.Errorf("--secret-from-file: %s needs username=FILE,password=FILE, or other keys for HTTPS (docs/reference/api/clusterrepositories.md#credentials)", url)
	}
	return nil
}
