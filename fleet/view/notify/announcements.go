// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"errors"
	"strings"

	"k8s.io/apimachinery/pkg/labels"
)

// announcementsKey lists the webhooks that get only announcements. Each line has a URL, and optionally a label selector for clusters.
const announcementsKey = "announcements"

// announcement is an argument of an event that can be limited to some clusters.
type announcement interface {
	For(labels.Selector) string
}

// dashboardKey has the address of the shared dashboard, to which messages then link.
const dashboardKey = "dashboard"

// linked is an announcement with a page in the dashboard.
type linked interface {
	Page(labels.Selector) string
}

// TellTeams posts an announcement only to the webhooks of teams, and records no event.
func (r *Recorder) TellTeams(namespace string, a announcement) {
	r.enqueue(namespace, message{at: r.clock.Now(), hold: resultHold, announcement: a})
}

func teamChats(namespace, lines string) (all []chat) {
	for line := range strings.Lines(strings.TrimPrefix(lines, "\ufeff")) {
		if words := strings.Fields(line); len(words) > 0 {
			all = append(all, chat{namespace: namespace, address: words[0], format: generic.of(words[0]), isTeam: true, selector: strings.Join(words[1:], " ")})
		}
	}
	return all
}

// partOf returns what a chat gets of a message. That has no text if it concerns none of its clusters.
func (c chat) partOf(m message) (message, error) {
	selector, err := labels.Parse(c.selector)
	if err != nil { // The error would quote the line, which may have a second URL with its token.
		return m, errors.New("each line of the key " + announcementsKey + " must have one URL and a label selector, such as team=shop")
	}
	if c.isTeam {
		m.text = m.announcement.For(selector)
		m.plain = withPlainTimes(m.text, m.at)
	}
	if a, is := m.announcement.(linked); is {
		m.page = a.Page(selector)
	}
	return m, nil
}
