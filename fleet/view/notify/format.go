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

	"github.com/windlass-dev/windlass/policy/text"
)

// format is the format of a request body. Its value is the Secret key that lists the URLs for it.
type format string

const (
	// generic is {"text": <Markdown>} with one event, which starts with its reason. Programs may rely on that.
	generic format = "urls"
	// markdown has the same body, as Mattermost and others accept it. Like the following ones, it is for people.
	markdown format = "markdown"
	slack    format = "slack"
	teams    format = "teams"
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

// adaptiveCard has each line in a TextRun, which unlike a TextBlock is not Markdown.
const (
	adaptiveCard = `{"type":"message","attachments":[{"contentType":"application/vnd.microsoft.card.adaptive","content":{` +
		`"$schema":"http://adaptivecards.io/schemas/adaptive-card.json","type":"AdaptiveCard","version":"1.2","body":[%s]}}]}`
	cardLine = `{"type":"RichTextBlock","inlines":[{"type":"TextRun","text":%s}%s]}`
	cardLink = `,{"type":"TextRun","text":" Open the dashboard","selectAction":{"type":"Action.OpenUrl","url":%s}}`
)

// body returns the request for some messages. The generic format takes only one.
func (f format) body(all []message, now time.Time) string {
	var lines []string
	for i, m := range all {
		link := m.link()
		if i+1 < len(all) && all[i+1].link() == link {
			link = ""
		}
		lines = append(lines, f.line(m, link, now))
	}
	switch f {
	case teams:
		return fmt.Sprintf(adaptiveCard, strings.Join(lines, ","))
	case slack:
		return fmt.Sprintf(`{"text":%s,"mrkdwn":false}`, quote(escapeControls.Replace(strings.Join(lines, "\n"))))
	case generic, markdown:
	}
	return fmt.Sprintf(`{"text":%s}`, quote(escapeControls.Replace(escapeMarkdown.Replace(strings.Join(lines, "\n\n")))))
}

// line returns one message of a post: JSON for Teams, and otherwise text that is not escaped yet.
func (f format) line(m message, link string, now time.Time) string {
	var see string
	if link != "" {
		see = ". See " + link
	}
	if f == generic {
		return oneLine(m.text) + contactsText(m.contacts) + see + " (" + m.at.UTC().Format(time.RFC3339) + ")"
	}
	line := oneLine(m.plain) + contactsText(m.contacts)
	// A chat shows when it got a post. That misleads after an outage, or if "14:45 UTC" was written yesterday.
	if now.Sub(m.at) > resultHold+time.Minute || text.Date(now.UTC()) != text.Date(m.at.UTC()) {
		line = text.Time(m.at.UTC()) + ": " + line
	}
	if f != teams {
		return line + see
	}
	if link != "" {
		link = fmt.Sprintf(cardLink, quote(link))
	}
	// In Teams, {{ starts a function and <at> a mention.
	return fmt.Sprintf(cardLine, quote(strings.NewReplacer("{{", "{\u200b{", "<", "<\u200b").Replace(line)), link)
}

// link returns the address of the message's page, or an empty string without a dashboard.
func (m message) link() string {
	if m.dashboard == "" {
		return ""
	}
	return oneLine(m.dashboard + m.page)
}

func oneLine(s string) string { return strings.Join(strings.Fields(escapeInvisible(s)), " ") }

// escapeInvisible escapes control characters and invisible ones, so that a right-to-left override becomes \u202e.
func escapeInvisible(s string) string {
	var b strings.Builder
	for _, r := range s {
		if unicode.In(r, unicode.Cc, unicode.Cf, unicode.Other_Default_Ignorable_Code_Point) && !unicode.IsSpace(r) {
			b.WriteString(strings.Trim(strconv.QuoteRuneToASCII(r), "'"))
		} else {
			b.WriteRune(r)
		}
	}
	return b.String()
}

func quote(s string) []byte {
	quoted, _ := json.Marshal(s) // Marshaling a string cannot fail.
	return quoted
}
