// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"bytes"
	"crypto/hmac"
	"crypto/sha1" //nolint:gosec // OpenSSH hashes host names with it.
	"encoding/base64"
	"path"
	"slices"
	"strings"

	"golang.org/x/crypto/ssh"
	"golang.org/x/crypto/ssh/knownhosts"
)

// hostKeys are the entries of known_hosts for one server. Package knownhosts can only read them from a file.
type hostKeys struct {
	host             string
	trusted, revoked []ssh.PublicKey
}

// knownKeys skips lines that it cannot read, as OpenSSH does.
func knownKeys(knownHosts []byte, address string) (hostKeys, error) {
	keys := hostKeys{host: knownhosts.Normalize(strings.ToLower(address))}
	for line := range bytes.Lines(knownHosts) {
		line, revoked := bytes.CutPrefix(bytes.TrimSpace(line), []byte("@revoked"))
		fields := bytes.Fields(line)
		_, patterns, key, _, _, err := ssh.ParseKnownHosts(bytes.Join(fields[:min(len(fields), 3)], []byte(" ")))
		switch {
		case err != nil:
		case revoked:
			keys.revoked = append(keys.revoked, key)
		case matchesHost(patterns, keys.host):
			keys.trusted = append(keys.trusted, key)
		}
	}
	if len(keys.trusted) == 0 {
		return keys, refused("the key known_hosts of the Secret has no host key for " + keys.host + "; verify the output of ssh-keyscan and add it")
	}
	return keys, nil
}

func matchesHost(patterns []string, host string) (matches bool) {
	for _, pattern := range patterns {
		pattern, negated := strings.CutPrefix(pattern, "!")
		if matchesPattern(pattern, host) {
			if negated {
				return false
			}
			matches = true
		}
	}
	return matches
}

func matchesPattern(pattern, host string) bool {
	if hashed, is := strings.CutPrefix(pattern, "|1|"); is {
		encodedSalt, hash, _ := strings.Cut(hashed, "|")
		salt, err := base64.StdEncoding.DecodeString(encodedSalt)
		mac := hmac.New(sha1.New, salt)
		mac.Write([]byte(host))
		return err == nil && base64.StdEncoding.EncodeToString(mac.Sum(nil)) == hash
	}
	matches, err := path.Match(strings.ReplaceAll(knownhosts.Normalize(strings.ToLower(pattern)), "[", `\[`), host)
	return err == nil && matches
}

// algorithms prefers the types of the trusted keys, because a server presents only one of its keys.
func (k hostKeys) algorithms() []string {
	var preferred, others []string
	for _, algorithm := range []string{
		ssh.KeyAlgoED25519, ssh.KeyAlgoECDSA256, ssh.KeyAlgoECDSA384, ssh.KeyAlgoECDSA521, ssh.KeyAlgoRSASHA512, ssh.KeyAlgoRSASHA256,
	} {
		if slices.ContainsFunc(k.trusted, func(key ssh.PublicKey) bool {
			return key.Type() == algorithm || key.Type() == ssh.KeyAlgoRSA && strings.HasPrefix(algorithm, "rsa-")
		}) {
			preferred = append(preferred, algorithm)
		} else {
			others = append(others, algorithm)
		}
	}
	return append(preferred, others...)
}

func (k hostKeys) verify(presented ssh.PublicKey) error {
	same := func(key ssh.PublicKey) bool { return bytes.Equal(key.Marshal(), presented.Marshal()) }
	subject := "the host key " + ssh.FingerprintSHA256(presented) + " of " + k.host
	switch {
	case slices.ContainsFunc(k.revoked, same):
		return refused(subject + " is revoked in known_hosts; replace it on the server")
	case !slices.ContainsFunc(k.trusted, same):
		return refused(subject + " differs from known_hosts; verify it, and update the Secret")
	}
	return nil
}
