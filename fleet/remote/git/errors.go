// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"context"
	"encoding/base64"
	"errors"
	"regexp"
	"strconv"
	"strings"
	"unicode"

	"github.com/windlass-dev/windlass/engine/outbound"
	"github.com/windlass-dev/windlass/policy/text"
)

const (
	maxErrorBytes  = 700
	maxOutputBytes = 64 << 10
)

var (
	errProtocol   = errors.New("the response of the server is incomplete or not valid")
	errNotFetched = errors.New("the branch has not been fetched")

	// decoration matches terminal colors, and the rules that servers draw around their messages.
	decoration = regexp.MustCompile(`\x1b\[[0-9;]*[A-Za-z]|={8,}`)
)

func refused(message string) error { return &RefusedError{Message: message} }

func isRefused(err error) bool {
	_, is := errors.AsType[*RefusedError](err)
	return is
}

// beforeSending classifies the error of a push whose commit was not sent.
func beforeSending(err error) error {
	if _, is := errors.AsType[*UnavailableError](err); is || isRefused(err) {
		return err
	}
	return &UnavailableError{Message: err.Error()}
}

func count(n int, unit string) string { return strconv.Itoa(n) + " " + unit }

func tooLarge(limit string) error {
	return refused("the repository exceeds the limit of " + limit + "; move the clusters to a smaller repository or branch")
}

func connectionError(err error) error {
	if outbound.Untrusted(err) {
		return refused(outbound.Describe(err).Error())
	}
	return outbound.Describe(err)
}

// output keeps the start of the text that a server sends for users.
type output struct{ data []byte }

func (o *output) Write(p []byte) (int, error) {
	o.data = append(o.data, p[:min(len(p), maxOutputBytes-len(o.data))]...)
	return len(p), nil
}

// suffix returns the text for the end of an error.
func (o *output) suffix() string {
	if sent := strings.TrimSpace(string(o.data)); sent != "" {
		return "; the server reports: " + sent
	}
	return ""
}

// publicError makes the error of a request fit for a status, although it may quote the server.
func publicError(ctx context.Context, err error, secret map[string][]byte) error {
	switch unavailable, is := errors.AsType[*UnavailableError](err); {
	case err == nil, errors.Is(err, ErrMoved):
		return err
	case is:
		return &UnavailableError{Message: sanitize(err.Error(), secret), RetryAfter: unavailable.RetryAfter, Guessed: unavailable.Guessed}
	case isRefused(err):
		return refused(sanitize(err.Error(), secret))
	case ctx.Err() != nil:
		return outbound.Describe(ctx.Err())
	}
	return errors.New(sanitize(err.Error(), secret))
}

// sanitize returns one short line without control characters or credentials.
func sanitize(raw string, secret map[string][]byte) string {
	hidden := []string{basicAuth(secret), secretLine(secret, "password"), secretLine(secret, "bearerToken")}
	if secretLine(secret, "password") == "" && len(secret["identity"]) == 0 { // Some servers accept a token as the username.
		hidden = append(hidden, secretLine(secret, "username"))
	}
	for _, credential := range hidden {
		if credential != "" {
			raw = strings.ReplaceAll(raw, credential, "***")
		}
	}
	raw = decoration.ReplaceAllString(strings.ToValidUTF8(raw, " "), " ")
	words := strings.FieldsFunc(raw, func(r rune) bool { return r == ' ' || !unicode.IsPrint(r) })
	return text.Truncate(strings.Join(words, " "), maxErrorBytes, "...")
}

// secretLine returns a key without the final newline that kubectl's --from-file keeps.
func secretLine(secret map[string][]byte, key string) string {
	return strings.TrimRight(string(secret[key]), "\r\n")
}

func basicAuth(secret map[string][]byte) string {
	if pair := secretLine(secret, "username") + ":" + secretLine(secret, "password"); pair != ":" {
		return base64.StdEncoding.EncodeToString([]byte(pair))
	}
	return ""
}
