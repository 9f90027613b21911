// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"encoding/json"
	"fmt"
	"net/url"
	"strconv"
	"strings"
	"time"
	"unicode"
)

// format is the format of a request body. Its value is the Secret key that lists the URLs for it.
type format string

const (
	// generic is {"text": <Markdown>}, as Mattermost and others accept it.
	generic format = "urls"
	slack   format = "slack"
	teams   format = "teams"
)

// of returns the format for a URL under this key. Under the generic one, Slack and Teams are recognized by their hosts.
func (f format) of(address string) format {
	to, err := url.Parse(address)
	if f != generic || err != nil {
		return f
	}
	for domain, found := range map[string]format{
		".slack.com": slack, ".slack-gov.com": slack, ".logic.azure.com": teams, ".powerplatform.com": teams, ".webhook.office.com": teams,
	} {
		if strings.HasSuffix(strings.ToLower(to.Hostname()), domain) {
			return found
		}
	}
	return generic
}

// Messages quote errors from nodes, which must not mention anyone or become links. A zero-width space after @ ends a
// mention.
var (
	escapeControls = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;", "@", "@\u200b")
	escapeMarkdown = strings.NewReplacer(`\`, `\\`, "`", "\\`", "*", `\*`, "_", `\_`, "~", `\~`, "[", `\[`, "]", `\]`, "|", `\|`)
)

// adaptiveCard has the text in a TextRun, which unlike a TextBlock is not Markdown.
const adaptiveCard = `{"type":"message","attachments":[{"contentType":"application/vnd.microsoft.card.adaptive","content":{` +
	`"$schema":"http://adaptivecards.io/schemas/adaptive-card.json","type":"AdaptiveCard","version":"1.2",` +
	`"body":[{"type":"RichTextBlock","inlines":[{"type":"TextRun","text":%s}]}]}}]}`

func (f format) body(m message) string {
	text := strings.Join(strings.Fields(escapeInvisible(m.text)), " ") + " (" + m.at.UTC().Format(time.RFC3339) + ")"
	switch f {
	case teams: // In Teams, {{ starts a function and <at> a mention.
		return fmt.Sprintf(adaptiveCard, quote(strings.NewReplacer("{{", "{\u200b{", "<", "<\u200b").Replace(text)))
	case slack:
		return fmt.Sprintf(`{"text":%s,"mrkdwn":false}`, quote(escapeControls.Replace(text)))
	case generic:
	}
	return fmt.Sprintf(`{"text":%s}`, quote(escapeControls.Replace(escapeMarkdown.Replace(text))))
}

// escapeInvisible escapes control characters and invisible ones, so that a right-to-left override becomes \u202e.
func escapeInvisible(text string) string {
	var b strings.Builder
	for _, r := range text {
		if unicode.In(r, unicode.Cc, unicode.Cf, unicode.Other_Default_Ignorable_Code_Point) && !unicode.IsSpace(r) {
			b.WriteString(strings.Trim(strconv.QuoteRuneToASCII(r), "'"))
		} else {
			b.WriteRune(r)
		}
	}
	return b.String()
}

func quote(text string) []byte {
	quoted, _ := json.Marshal(text) // Marshaling a string cannot fail.
	return quoted
}
