// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package k8sd

import (
	"crypto/sha256"
	"crypto/tls"
	"encoding/hex"
	"errors"
	"fmt"
	"sync"
)

// pins remembers the first certificate of each node until the process ends. If a node later has another certificate,
// no request is sent, because it would give the token to an unknown server.
type pins struct {
	mu   sync.Mutex
	seen map[Node]string
}

// verifier returns a function that checks the certificate of a node.
func (p *pins) verifier(node Node) func(tls.ConnectionState) error {
	return func(s tls.ConnectionState) error {
		if len(s.PeerCertificates) == 0 {
			return errors.New("k8sd presented no certificate")
		}
		sum := sha256.Sum256(s.PeerCertificates[0].Raw)
		return p.check(node, "sha256:"+hex.EncodeToString(sum[:]))
	}
}

func (p *pins) check(node Node, fingerprint string) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if first, known := p.seen[node]; known && first != fingerprint {
		return fmt.Errorf("the certificate of k8sd on %s has changed from %s to %s; restart the engine to accept it", node, first, fingerprint)
	}
	p.seen[node] = fingerprint
	return nil
}
