// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package register

import (
	"context"
	"errors"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/internal/pods"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/text"
)

var agentKey = client.ObjectKey{Namespace: system, Name: agentAccount}

// awaitAgent waits until an agent that was applied is running, and updates the status of the ManagementCluster.
func (p *Person) awaitAgent(ctx context.Context, r Registration, o Options, mc *fleetv1.ManagementCluster) error {
	if !r.hasAgent() || r.EngineImage == "" || o.MemberOut != "" {
		return nil
	}
	var cause error
	err := wait.PollUntilContextTimeout(ctx, look, o.Timeout, true, func(context.Context) (bool, error) {
		cause = p.checkAgentRuns(ctx, mc, o.HubOut == "") // without the deadline, which would replace the cause
		return cause == nil, nil
	})
	switch {
	case err == nil:
		return nil
	case ctx.Err() != nil:
		return errors.New("interrupted while waiting for windlass-engine; the registration is complete")
	}
	problems, unread := pods.Read(ctx, p.Member, agentKey)
	return errors.Join(fmt.Errorf("%s is registered, but its agent is not ready after %s. Fix the cause in the management cluster, or run this "+
		"command again with another --engine-image, --engine-values or --timeout: %w%s",
		r.Name, text.Duration(o.Timeout), cause, pods.Describe(problems)), unread)
}

// checkAgentRuns returns an error unless the agent is rolled out and, with askHub, the hub has seen its Lease.
func (p *Person) checkAgentRuns(ctx context.Context, mc *fleetv1.ManagementCluster, askHub bool) error {
	var d appsv1.Deployment
	switch err := p.Member.Get(ctx, agentKey, &d); {
	case err != nil:
		return fmt.Errorf("reading Deployment %s: %w", agentKey, err)
	case !pods.RolledOut(&d):
		return fmt.Errorf("the rollout of Deployment %s has not finished", agentKey)
	case !askHub:
		return nil
	}
	if err := p.Hub.Get(ctx, client.ObjectKeyFromObject(mc), mc); err != nil {
		return fmt.Errorf("reading ManagementCluster %s: %w", mc.Name, err)
	}
	if mc.Status.Engine == nil || !mc.Status.Engine.AgentPresent {
		return fmt.Errorf("the hub has not seen a replica hold the Lease; check kubectl logs -n %s deployment/%s", system, agentAccount)
	}
	return nil
}
