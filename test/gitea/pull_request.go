// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package gitea

import (
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/test/gitserver"
)

// PullRequest merges a branch into gitserver.Branch.
type PullRequest struct {
	repository *Repository
	route      string
}

// Status is what Gitea shows of a PullRequest.
type Status struct {
	Number int `json:"number"`
	// State is open or closed.
	State     string `json:"state"`
	Mergeable bool   `json:"mergeable"`
	Merged    bool   `json:"merged"`
	// Approved ignores an approval that is stale or dismissed.
	Approved bool `json:"-"`
}

// Open opens a pull request as a team's CI would, with the message of the last commit.
func (r *Repository) Open(branch string) *PullRequest {
	r.server.t.Helper()
	title, body, _ := strings.Cut(r.Tip(branch).Message, "\n")
	created := r.call(author, http.MethodPost, "/pulls", fmt.Sprintf(`{"head":%q,"base":%q,"title":%q,"body":%q}`, branch, gitserver.Branch, title, body))
	return &PullRequest{repository: r, route: fmt.Sprint("/pulls/", decode[Status](r, created).Number)}
}

// Status reads the pull request and its reviews.
func (p *PullRequest) Status() Status {
	r := p.repository
	r.server.t.Helper()
	type review struct {
		State     string `json:"state"`
		Stale     bool   `json:"stale"`
		Dismissed bool   `json:"dismissed"`
	}
	status := decode[Status](r, r.call(reviewer, http.MethodGet, p.route, ""))
	for _, given := range decode[[]review](r, r.call(reviewer, http.MethodGet, p.route+"/reviews", "")) {
		status.Approved = status.Approved || given == review{State: "APPROVED"}
	}
	return status
}

// Approve adds the review that a merge requires.
func (p *PullRequest) Approve() {
	p.repository.server.t.Helper()
	p.repository.call(reviewer, http.MethodPost, p.route+"/reviews", `{"event":"APPROVED"}`)
}

// TrySquash merges with a message of the reviewer, and deletes the branch. Gitea refuses that while it is checking for conflicts.
func (p *PullRequest) TrySquash() error {
	_, err := p.repository.server.request(reviewer, http.MethodPost, p.repository.route+p.route+"/merge",
		`{"Do":"squash","MergeMessageField":"Reviewed.","delete_branch_after_merge":true}`)
	return err
}

// Squash repeats TrySquash until it succeeds.
func (p *PullRequest) Squash() {
	p.repository.server.t.Helper()
	p.repository.server.retry(2*time.Minute, p.TrySquash)
}

// Close rejects the pull request, and keeps its branch.
func (p *PullRequest) Close() {
	p.repository.server.t.Helper()
	p.repository.call(reviewer, http.MethodPatch, p.route, `{"state":"closed"}`)
}
