// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package nodeimage

import (
	"regexp"
	"strings"
)

const secretWords = `password|passwd|passphrase|pwd|token|secret|credential|key`

var (
	// secretKey matches a path with a key such as adminPassword, sshAuthorizedKeys[0] or userData.
	secretKey = regexp.MustCompile(`(?i)(` + secretWords + `|pass|userdata|customdata)s?[-_]?(value|data|hash|base64)?($|[.\[])`)
	// reference matches the path of something that only identifies a credential, such as sshKey.name.
	reference = regexp.MustCompile(`(?i)\.(name|namespace|kind|type|id)$`)

	// userInformation matches user:password@, with or without a scheme.
	userInformation = regexp.MustCompile(`://[^/?#\s]*@|^[^/:\s]+:[^/\s]*@`)
	// digest matches the end of a container image, whose @ follows no user.
	digest = regexp.MustCompile(`@sha\d+:`)
	// longParameter matches a query parameter that may be a signature, whatever its name.
	longParameter = regexp.MustCompile(`\?(\S*[=&])?[-\w%+/.~]{16,}`)
	// secretText matches assignments and options such as sig=… and --token …, a PEM block, and a JSON Web Token.
	secretText = regexp.MustCompile(`(?i)(` + secretWords + `|sig|signature|auth|hmac)["']?( ?=|: |:["'])|--(password|token) |` +
		`\bbearer |-----BEGIN |\beyJ[-\w]{8,}\.[-\w]{8,}\.`)
)

// IsCredential reports whether a string looks like a credential, by itself or by the path of its field.
func IsCredential(field, value string) bool { return whyCredential(field, value) != "" }

func whyCredential(field, value string) string {
	switch {
	case secretKey.MatchString(field) && !reference.MatchString(field):
		return "named like a credential"
	case !strings.ContainsAny(value, "@?=: ") && !strings.Contains(strings.ToLower(value), "eyj"):
		return "" // Each of the slow patterns below needs one of these, and few names of images have one.
	case userInformation.MatchString(digest.ReplaceAllString(value, "")):
		return "URL with user information"
	case longParameter.MatchString(value), secretText.MatchString(value):
		return "may have a signature or a credential"
	}
	return ""
}
