// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outbound

import (
	"errors"
	"math"
	"net/http"
	"regexp"
	"strconv"
	"time"
)

// GitHub reports a rate limit as 429 or as 403, often without Retry-After, so its status alone looks like a wrong credential.
// See https://docs.github.com/en/rest/using-the-rest-api/troubleshooting-the-rest-api.

// DefaultRetryAfter is the least that GitHub asks for if a response names no time.
const DefaultRetryAfter = time.Minute

// secondaryLimit matches the explanation, which is the only sign of GitHub's secondary limits. Older servers call them abuse detection.
var secondaryLimit = regexp.MustCompile(`(?i)\brate limit|abuse detection`)

// RateLimited reports whether a response is a rate limit, given the start of its body.
func RateLimited(response *http.Response, body []byte) bool {
	if response.StatusCode == http.StatusForbidden {
		return response.Header.Get("Retry-After") != "" || isExhausted(response.Header) || secondaryLimit.Match(body)
	}
	return response.StatusCode == http.StatusTooManyRequests
}

func isExhausted(h http.Header) bool { return h.Get("X-Ratelimit-Remaining") == "0" }

// RetryAfter returns how long the server wants no further request; 0 if it does not say. It compares times with the clock of the server.
func RetryAfter(h http.Header) time.Duration {
	var wait time.Duration
	atLeast := func(d time.Duration) { wait = max(wait, d, time.Second) }
	// For a number that is too large, ParseUint returns the maximum.
	if seconds, err := strconv.ParseUint(h.Get("Retry-After"), 10, 32); !errors.Is(err, strconv.ErrSyntax) {
		atLeast(time.Duration(seconds) * time.Second)
	}
	now, err := http.ParseTime(h.Get("Date"))
	if err != nil {
		return wait
	}
	if until, err := http.ParseTime(h.Get("Retry-After")); err == nil {
		atLeast(until.Sub(now))
	}
	// Every response has the reset of the primary limit, also if only a secondary one is exceeded.
	if reset, err := strconv.ParseInt(h.Get("X-Ratelimit-Reset"), 10, 64); err == nil && isExhausted(h) {
		atLeast(time.Unix(min(reset, math.MaxUint32)+1, 0).Sub(now)) // The request must come after that second.
	}
	return wait
}
