// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"context"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// The end of a rollout, the results of its announcement and the request to approve the next one are one piece of news. A chat therefore
// waits until the hold of any of its messages has passed, and then gets all of them in order, as one post.

// maxPost is the number of bytes of text from which a post takes no further message. Chats cut or refuse long ones.
const maxPost = 3000

// gather waits for the messages that are posted together with the first one. It returns at once when ctx ends.
func (r *Recorder) gather(ctx context.Context, to chat, first message) []message {
	all := []message{first}
	due, size := first.at.Add(first.hold), len(first.plain)
	var timer <-chan time.Time
	for {
		m, added := r.chats.peek(to)
		if m != nil {
			if size += len(m.plain); size > maxPost {
				return all
			}
			r.chats.next(to)
			all = append(all, *m)
			due = policy.Earlier(due, m.at.Add(m.hold))
			timer = nil
			continue
		}
		wait := due.Sub(r.clock.Now())
		if wait <= 0 || ctx.Err() != nil {
			return all
		}
		if timer == nil {
			timer = r.clock.After(wait)
		}
		select {
		case <-ctx.Done():
		case <-added:
		case <-timer:
			timer = nil
		}
	}
}
