// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package gitea

import (
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
)

// Login describes the server as an OpenID Connect provider for one application.
type Login struct {
	ClientID       string `json:"client_id"`
	ClientSecret   string `json:"client_secret"`
	Issuer, CAFile string
	// Member is in the group, and Outsider is not. Both have Password.
	Member, Outsider, Password string
}

// AddLogin registers an application, and creates a group, which is an organization in Gitea.
func (s *Server) AddLogin(redirectURL, group string) Login {
	s.t.Helper()
	l := Login{Issuer: s.url, CAFile: filepath.Join(s.dir, "tls.crt"), Member: Account, Outsider: author, Password: s.password}
	s.API(http.MethodPost, "/orgs", fmt.Sprintf(`{"username":%q}`, group))
	created := s.API(http.MethodPost, "/user/applications/oauth2", fmt.Sprintf(`{"name":"Windlass","confidential_client":true,"redirect_uris":[%q]}`, redirectURL))
	s.must(json.Unmarshal([]byte(created), &l))
	return l
}
