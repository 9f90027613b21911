// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package gitea

import (
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"

	"github.com/windlass-dev/windlass/test/gitserver"
)

// Repository has a branch gitserver.Branch to which nobody may push. A pull request needs an approval, which a changed diff dismisses.
type Repository struct {
	server *Server
	route  string
}

// Commit is the tip of a branch.
type Commit struct {
	Hash    string `json:"id"`
	Message string `json:"message"`
}

// AddReviewedRepository creates a private Repository with files.
func (s *Server) AddReviewedRepository(name string, files map[string]string) *Repository {
	s.t.Helper()
	r := &Repository{server: s, route: "/repos/" + Account + "/" + name}
	s.API(http.MethodPost, "/user/repos", fmt.Sprintf(`{"name":%q,"private":true,"auto_init":true,"readme":"Default","default_branch":%q}`, name, gitserver.Branch))
	for _, user := range []string{author, reviewer} {
		r.call(Account, http.MethodPut, "/collaborators/"+user, `{"permission":"write"}`)
	}
	r.addFiles(gitserver.Branch, files)
	r.call(Account, http.MethodPost, "/branch_protections", fmt.Sprintf(
		`{"rule_name":%q,"required_approvals":1,"dismiss_stale_approvals":true,"block_admin_merge_override":true}`, gitserver.Branch))
	return r
}

func (r *Repository) call(user, method, route, body string) string {
	r.server.t.Helper()
	text, err := r.server.request(user, method, r.route+route, body)
	r.server.must(err)
	return text
}

func decode[T any](r *Repository, text string) (value T) {
	r.server.t.Helper()
	r.server.must(json.Unmarshal([]byte(text), &value))
	return value
}

// addFiles commits new files on top of gitserver.Branch.
func (r *Repository) addFiles(branch string, files map[string]string) {
	r.server.t.Helper()
	var changes []string
	for path, content := range files {
		changes = append(changes, fmt.Sprintf(`{"operation":"create","path":%q,"content":%q}`, path, base64.StdEncoding.EncodeToString([]byte(content))))
	}
	r.call(author, http.MethodPost, "/contents", fmt.Sprintf(`{"branch":%q,"new_branch":%q,"message":"Add files","files":[%s]}`,
		gitserver.Branch, branch, strings.Join(changes, ",")))
}

// Add merges a pull request with new files.
func (r *Repository) Add(files map[string]string) {
	r.server.t.Helper()
	branch := "add-" + rand.Text()
	r.addFiles(branch, files)
	request := r.Open(branch)
	request.Approve()
	request.Squash()
}

// Read returns a file of gitserver.Branch.
func (r *Repository) Read(path string) string {
	r.server.t.Helper()
	return r.call(reviewer, http.MethodGet, "/raw/"+path, "")
}

// Tip returns the last commit of a branch.
func (r *Repository) Tip(branch string) Commit {
	r.server.t.Helper()
	return decode[branchInfo](r, r.call(reviewer, http.MethodGet, "/branches/"+branch, "")).Commit
}

type branchInfo struct {
	Name   string `json:"name"`
	Commit Commit `json:"commit"`
}

// Branches returns the names that start with a prefix, among the first 50.
func (r *Repository) Branches(prefix string) (names []string) {
	r.server.t.Helper()
	for _, branch := range decode[[]branchInfo](r, r.call(reviewer, http.MethodGet, "/branches?limit=50", "")) {
		if strings.HasPrefix(branch.Name, prefix) {
			names = append(names, branch.Name)
		}
	}
	return names
}

// DeleteBranch deletes a branch as the reviewer.
func (r *Repository) DeleteBranch(name string) {
	r.server.t.Helper()
	r.call(reviewer, http.MethodDelete, "/branches/"+name, "")
}
