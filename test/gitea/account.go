// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package gitea

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"

	"github.com/hiddeco/sshsig"
	"golang.org/x/crypto/ssh"

	"github.com/windlass-dev/windlass/test/gitserver"
)

// Access is what a credential may do.
type Access string

// The values of Access.
const (
	Read  Access = "read"
	Write Access = "write"
)

// API makes a request as the account, and returns the response. The request must succeed.
func (s *Server) API(method, route, body string) string {
	s.t.Helper()
	text, err := s.request(Account, method, route, body)
	s.must(err)
	return text
}

// request calls the API as any user.
func (s *Server) request(user, method, route, body string) (string, error) {
	request, err := http.NewRequest(method, s.url+"/api/v1"+route, strings.NewReader(body))
	if err != nil {
		return "", err
	}
	request.SetBasicAuth(user, s.password)
	request.Header.Set("Content-Type", "application/json")
	response, err := s.client.Do(request)
	if err != nil {
		return "", err
	}
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(response.Body)
	if response.StatusCode >= http.StatusMultipleChoices {
		return "", fmt.Errorf("%s %s: %s: %s", method, route, response.Status, text)
	}
	return string(text), err
}

// HTTPS returns a repository of the account with a new token.
func (s *Server) HTTPS(repository string, access Access) gitserver.Endpoint {
	s.t.Helper()
	var token struct {
		SHA1 string `json:"sha1"`
	}
	created := s.API(http.MethodPost, "/users/"+Account+"/tokens", fmt.Sprintf(`{"name":"%s-%s","scopes":["%[2]s:repository"]}`, repository, access))
	s.must(json.Unmarshal([]byte(created), &token))
	return gitserver.Endpoint{
		URL:    strings.Replace(s.url, "//", "//"+Account+"@", 1) + "/" + Account + "/" + repository + ".git",
		Secret: map[string][]byte{"password": []byte(token.SHA1), "ca.crt": s.ca},
	}
}

// SSH returns a repository of the account with a new deploy key.
func (s *Server) SSH(repository string, access Access) gitserver.Endpoint {
	s.t.Helper()
	path := "/" + Account + "/" + repository
	key, _ := s.addKey("/repos"+path+"/keys", access)
	return gitserver.Endpoint{URL: "ssh://git@" + s.sshAddress + path + ".git", Secret: map[string][]byte{"identity": key, "known_hosts": s.knownHosts}}
}

// AddSigningKey returns a new private key of the account. It also verifies the key, for which there is no API.
func (s *Server) AddSigningKey() string {
	s.t.Helper()
	key, signer := s.addKey("/user/keys", Write)
	proof, err := sshsig.Sign(strings.NewReader(s.API(http.MethodGet, "/user/gpg_key_token", "")), signer, sshsig.HashSHA512, "gitea")
	s.must(err)
	s.must(s.submit("/user/settings/keys", url.Values{
		"type": {"verify_ssh"}, "title": {"none"}, "content": {"none"}, "fingerprint": {ssh.FingerprintSHA256(signer.PublicKey())}, "signature": {string(sshsig.Armor(proof))},
	}))
	return string(key)
}

// addKey registers a new key for the account, or as a deploy key.
func (s *Server) addKey(route string, access Access) ([]byte, ssh.Signer) {
	s.t.Helper()
	key, signer := s.newKey()
	s.API(http.MethodPost, route, fmt.Sprintf(`{"title":"%.8x","key":%q,"read_only":%t}`,
		sha256.Sum256(key), ssh.MarshalAuthorizedKey(signer.PublicKey()), access == Read))
	return key, signer
}

func (s *Server) newKey() ([]byte, ssh.Signer) {
	s.t.Helper()
	_, key, err := ed25519.GenerateKey(nil)
	s.must(err)
	block, err := ssh.MarshalPrivateKey(key, "")
	s.must(err)
	signer, err := ssh.NewSignerFromKey(key)
	s.must(err)
	return pem.EncodeToMemory(block), signer
}

// submit posts a form of the web interface.
func (s *Server) submit(route string, form url.Values) error {
	address, err := url.Parse(s.url)
	if err != nil {
		return err
	}
	for _, cookie := range s.client.Jar.Cookies(address) {
		if cookie.Name == "_csrf" {
			form.Set(cookie.Name, cookie.Value)
		}
	}
	response, err := s.client.PostForm(s.url+route, form)
	if err != nil {
		return err
	}
	return response.Body.Close()
}
