// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/windlass-dev/windlass/policy/text"
)

// reportPods prints each problem of the hub's Pods once, until stop is called. The installation keeps waiting, since a node may be
// added or a pull may be retried.
func (h Installer) reportPods(ctx context.Context) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var running sync.WaitGroup
	running.Go(func() {
		reported := map[string]bool{}
		_ = wait.PollUntilContextCancel(ctx, 10*time.Second, false, func(ctx context.Context) (bool, error) {
			problems, _ := readPods(ctx, h.Client, hubKey, h.Flags) // the Deployment may not exist yet
			for _, p := range problems {
				if key := p.Object + " " + p.Reason; !p.Starting && !reported[key] {
					reported[key] = true
					h.printf("Waiting: %s", p)
				}
			}
			return false, nil
		})
	})
	return func() {
		cancel()
		running.Wait()
	}
}

// withCause adds the problems of the hub's Pods to an error. If the cluster is reachable, a timeout is not wrapped, since callers
// would take it for a connection error.
func (h Installer) withCause(ctx context.Context, err error) error {
	if err == nil {
		return nil
	}
	problems, unread := readPods(ctx, h.Client, hubKey, h.Flags)
	switch {
	case unread != nil:
		return err
	case !errors.Is(err, context.DeadlineExceeded):
		return fmt.Errorf("%w%s", err, describePods(problems))
	case len(problems) == 0:
		return errors.New("the hub is not ready after " + text.Duration(h.Timeout) + ": " + err.Error())
	}
	return fmt.Errorf("the hub is not ready after %s; fix the cause, or change a value with --set, and run this command again:%s",
		text.Duration(h.Timeout), describePods(problems))
}
