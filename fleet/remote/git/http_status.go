// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/engine/outbound"
)

// maxWait is the period of GitHub's primary rate limit.
const maxWait = time.Hour

func statusError(response *http.Response) error {
	var body output
	_, _ = io.CopyN(&body, response.Body, maxOutputBytes)
	var shown output
	if strings.HasPrefix(response.Header.Get("Content-Type"), "text/plain") { // Git shows only this type too.
		shown = body
	}
	var advice string
	switch code := response.StatusCode; {
	case code < http.StatusBadRequest:
		advice = ", a redirect that is not followed; set spec.url to the final address"
	case code == http.StatusUnauthorized, code == http.StatusGone:
		advice = "; check the keys username and password, or bearerToken, of the Secret"
	case code == http.StatusForbidden, code == http.StatusNotFound:
		advice = "; check spec.url, and that the credentials have write access"
	}
	return classify(response, body.data, advice, &shown)
}

// classify returns the error for a status. The advice is for one that a retry does not fix, and shown is the part of the body for users.
func classify(response *http.Response, body []byte, advice string, shown *output) error {
	code := response.StatusCode
	status := fmt.Sprintf("the server returned %d %s", code, http.StatusText(code))
	switch {
	case outbound.RateLimited(response, body):
		wait := min(outbound.RetryAfter(response.Header), maxWait)
		return &UnavailableError{
			Message: status + " because of a rate limit" + shown.suffix(), RetryAfter: cmp.Or(wait, outbound.DefaultRetryAfter), Guessed: wait == 0,
		}
	case code >= http.StatusInternalServerError, code == http.StatusRequestTimeout:
		return errors.New(status + shown.suffix())
	}
	return refused(status + advice + shown.suffix())
}
