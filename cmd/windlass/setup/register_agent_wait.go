// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/text"
)

var agentKey = client.ObjectKey{Namespace: system, Name: agentAccount}

// awaitAgent waits until an agent that was applied is running, and updates the status of the ManagementCluster.
func (p *Registrar) awaitAgent(ctx context.Context, r Registration, o Options, mc *fleetv1.ManagementCluster) error {
	if !r.hasAgent() || r.EngineImage == "" || o.MemberOut != "" {
		return nil
	}
	err := poll(ctx, o.Timeout, func() error { return p.Member.checkAgentRolledOut(ctx) })
	if err == nil && o.HubOut == "" {
		err = poll(ctx, o.Timeout, func() error { return p.Hub.checkAgentPresent(ctx, mc) })
	}
	switch {
	case err == nil:
		return nil
	case ctx.Err() != nil:
		return errors.New("interrupted while waiting for windlass-engine; the registration is complete")
	}
	problems, unread := readPods(ctx, p.Member, agentKey, strings.ReplaceAll(p.MemberFlags, "--member-", "--"))
	return errors.Join(fmt.Errorf("%s is registered, but its agent is not ready after %s: %w. Fix the cause in the management cluster, or run "+
		"this command again with another --engine-image, --engine-values or --timeout%s",
		r.Name, text.Duration(o.Timeout), err, describePods(problems)), unread)
}

// poll calls check until it succeeds or the timeout expires, and returns its last error.
func poll(ctx context.Context, timeout time.Duration, check func() error) (last error) {
	_ = wait.PollUntilContextTimeout(ctx, pollInterval, timeout, true, func(context.Context) (bool, error) {
		last = check()
		return last == nil, nil
	})
	return last
}

func (m Member) checkAgentRolledOut(ctx context.Context) error {
	var d appsv1.Deployment
	if err := m.Get(ctx, agentKey, &d); err != nil {
		return fmt.Errorf("reading Deployment %s: %w", agentKey, err)
	}
	if !rolledOut(&d) {
		return fmt.Errorf("the rollout of Deployment %s has not finished", agentKey)
	}
	return nil
}

// checkAgentPresent fails until the hub's next probe after the agent has acquired its Lease.
func (h Hub) checkAgentPresent(ctx context.Context, mc *fleetv1.ManagementCluster) error {
	if err := h.Get(ctx, client.ObjectKeyFromObject(mc), mc); err != nil {
		return fmt.Errorf("reading ManagementCluster %s: %w", mc.Name, err)
	}
	if mc.Status.Engine == nil || !mc.Status.Engine.AgentPresent {
		return fmt.Errorf("the hub has not seen a replica hold the Lease; check the logs of Deployment %s", agentKey)
	}
	return nil
}
