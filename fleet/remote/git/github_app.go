// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"path"
	"strconv"
	"strings"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"github.com/windlass-dev/windlass/engine/outbound"
)

// appToken is an installation access token of a GitHub App.
type appToken struct {
	Token     string    `json:"token"`
	ExpiresAt time.Time `json:"expires_at"` //nolint:tagliatelle // GitHub's API
}

// appResponse has the fields of an installation, of a token, or of an error.
type appResponse struct {
	appToken

	ID      int64  `json:"id"`
	Message string `json:"message"`
}

// app calls GitHub's REST API as an App. ghinstallation would read a response of any size from the server that a tenant's Secret
// names, and accepts no client ID as githubAppID.
type app struct {
	client       *http.Client
	baseURL, jwt string
	// Either installation or owner is set.
	installation, owner string
}

func isApp(secret map[string][]byte) bool {
	for key := range secret {
		if strings.HasPrefix(key, "githubApp") {
			return true
		}
	}
	return false
}

// renewToken requests a token if the Secret has the key of a GitHub App, unless the last token outlasts the next request.
func (b *remoteBranch) renewToken(ctx context.Context, client *http.Client, repository *url.URL) error {
	now := b.clock.Now()
	if !isApp(b.secret) || b.token.ExpiresAt.After(now.Add(5*time.Minute)) {
		return nil
	}
	a, err := newApp(b.secret, b.rules, now)
	if err != nil {
		return err
	}
	a.client = client
	if b.token, err = a.token(ctx, strings.TrimSuffix(path.Base(repository.Path), ".git")); err != nil {
		return fmt.Errorf("requesting a token for the GitHub App: %w", err)
	}
	return nil
}

func newApp(secret map[string][]byte, rules outbound.Rules, now time.Time) (app, error) {
	a := app{
		baseURL:      strings.TrimSuffix(cmp.Or(secretLine(secret, "githubAppBaseURL"), "https://api.github.com"), "/"),
		installation: secretLine(secret, "githubAppInstallationID"), owner: secretLine(secret, "githubAppInstallationOwner"),
	}
	id := secretLine(secret, "githubAppID")
	key, errKey := jwt.ParseRSAPrivateKeyFromPEM(secret["githubAppPrivateKey"])
	u, err := url.Parse(a.baseURL)
	switch {
	case id == "":
		return a, refused("the key githubAppID of the Secret is required for a GitHub App, for example 123456")
	case errKey != nil:
		return a, refused("the key githubAppPrivateKey of the Secret must be an RSA private key in PEM format")
	case (a.installation == "") == (a.owner == ""):
		return a, refused("the Secret must have exactly one of the keys githubAppInstallationID and githubAppInstallationOwner")
	case err != nil, u.Scheme != "https":
		return a, refused("the key githubAppBaseURL of the Secret must be an https URL, for example https://github.example.com/api/v3")
	}
	if err := rules.CheckHost(u.Hostname()); err != nil {
		return a, connectionError(err)
	}
	// GitHub rejects a JWT from the future, or one that lasts over ten minutes. Both times allow for clock drift.
	claims := jwt.RegisteredClaims{Issuer: id, IssuedAt: jwt.NewNumericDate(now.Add(-time.Minute)), ExpiresAt: jwt.NewNumericDate(now.Add(5 * time.Minute))}
	a.jwt, err = jwt.NewWithClaims(jwt.SigningMethodRS256, claims).SignedString(key)
	return a, err
}

// token requests access to the contents of one repository, whatever else the App may do.
func (a app) token(ctx context.Context, repository string) (appToken, error) {
	if a.installation == "" {
		found, err := a.call(ctx, http.MethodGet, "/repos/"+url.PathEscape(a.owner)+"/"+url.PathEscape(repository)+"/installation", nil)
		if err != nil {
			return appToken{}, err
		}
		a.installation = strconv.FormatInt(found.ID, 10)
	}
	scope := fmt.Appendf(nil, `{"repositories":[%q],"permissions":{"contents":"write"}}`, repository)
	created, err := a.call(ctx, http.MethodPost, "/app/installations/"+url.PathEscape(a.installation)+"/access_tokens", scope)
	if err == nil && created.Token == "" {
		err = errProtocol
	}
	return created.appToken, err
}

func (a app) call(ctx context.Context, method, route string, body []byte) (result appResponse, err error) {
	request, err := http.NewRequestWithContext(ctx, method, a.baseURL+route, bytes.NewReader(body))
	if err != nil {
		return result, err
	}
	request.Header.Set("Authorization", "Bearer "+a.jwt)
	request.Header.Set("Accept", "application/vnd.github+json")
	request.Header.Set("Content-Type", "application/json")
	response, err := a.client.Do(request)
	if err != nil {
		return result, connectionError(err)
	}
	defer func() { _ = response.Body.Close() }()
	switch err := json.NewDecoder(io.LimitReader(response.Body, maxReportBytes)).Decode(&result); {
	case response.StatusCode >= http.StatusMultipleChoices:
		const advice = "; check the githubApp keys of the Secret, and that the App is installed for the repository with write access to its contents"
		return appResponse{}, classify(response, []byte(result.Message), advice, &output{[]byte(strings.ReplaceAll(result.Message, a.jwt, "***"))})
	case err != nil:
		return appResponse{}, refused("the response is not from GitHub's API; check the key githubAppBaseURL of the Secret")
	}
	return result, nil
}
