// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/internal/hint"
	"github.com/windlass-dev/windlass/policy/text"
)

// watchAgain is the pause before a watch that has ended is started again.
const watchAgain = time.Second

// await waits until the hub has answered a request.
func (p *Person) await(ctx context.Context, r request) (string, error) {
	ctx, stop := context.WithTimeout(ctx, p.Timeout)
	defer stop()
	for {
		text, err := p.follow(ctx, r)
		if text != "" || errors.As(err, new(*RefusedError)) {
			return text, err
		}
		select {
		case <-ctx.Done():
			return "", p.unanswered(r, err)
		case <-time.After(watchAgain):
		}
	}
}

// follow reads the object of a request whenever it changes. It returns nothing if the connection ends before the
// answer.
func (p *Person) follow(ctx context.Context, r request) (string, error) {
	name := r.object.GetName()
	changes, err := p.Hub.Watch(ctx, r.list, client.InNamespace(p.Namespace),
		client.MatchingFields{"metadata.name": name})
	if err != nil {
		return "", err
	}
	defer changes.Stop()
	for {
		if err := p.Hub.Get(ctx, client.ObjectKeyFromObject(r.object), r.object); err != nil {
			return "", err
		}
		if text, err := r.answer(); text != "" || err != nil {
			return text, err
		}
		select {
		case <-ctx.Done():
			return "", nil
		case change, open := <-changes.ResultChan():
			if !open || change.Type == watch.Error {
				return "", nil
			}
		}
	}
}

// unanswered says what exists now, and where to look. The error of the last connection may be nil.
func (p *Person) unanswered(r request, last error) error {
	name := r.object.GetName()
	err := fmt.Errorf("the hub has not processed the request (--timeout %s). %s %s exists, and takes effect as soon as the hub runs. "+
		"Check it with: %s. Check that windlass-hub is running with: %s", text.Setting(p.Timeout), r.kind, name,
		hint.ForHub("kubectl get", p.HubFlags)+" -n "+p.Namespace+" "+strings.ToLower(r.kind)+" "+name,
		hint.ForHub("kubectl get", p.HubFlags)+" pods -n windlass-system")
	if last != nil {
		return fmt.Errorf("%w. The last error was: %w", err, last)
	}
	return err
}
