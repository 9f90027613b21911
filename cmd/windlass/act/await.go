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

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/policy/text"
)

// watchRetryDelay is the delay before a closed watch is restarted.
const watchRetryDelay = time.Second

// await waits until the hub has processed a request.
func (p *Commands) await(ctx context.Context, r request) (string, error) {
	ctx, stop := context.WithTimeout(ctx, p.Timeout)
	defer stop()
	for {
		text, err := p.watchResult(ctx, r)
		if text != "" || errors.As(err, new(*RefusedError)) {
			return text, err
		}
		select {
		case <-ctx.Done():
			return "", UnconfirmedError{p.unprocessedError(r, err)}
		case <-time.After(watchRetryDelay):
		}
	}
}

// watchResult watches the object of a request for its result. It returns "" if the watch closes first.
func (p *Commands) watchResult(ctx context.Context, r request) (string, error) {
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
		if text, err := r.result(); text != "" || err != nil {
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

// unprocessedError returns the error for a request that the hub has not processed, with commands to investigate. last is the
// last connection error, or nil.
func (p *Commands) unprocessedError(r request, last error) error {
	name := r.object.GetName()
	err := fmt.Errorf("the hub has not processed the request (--timeout %s). %s %s exists, and takes effect as soon as the hub runs. "+
		"Check it with: %s. Check that windlass-hub is running with: %s", text.Setting(p.Timeout), r.kind, name,
		term.ForHub("kubectl get", p.HubFlags)+" -n "+p.Namespace+" "+strings.ToLower(r.kind)+" "+name,
		term.ForHub("kubectl get", p.HubFlags)+" pods -n windlass-system")
	if last != nil {
		return fmt.Errorf("%w. The last error was: %w", err, last)
	}
	return err
}
