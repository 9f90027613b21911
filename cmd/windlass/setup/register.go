// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/duration"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/text"
)

// width is the column at which output is wrapped.
const width = 80

// Registrar registers and unregisters management clusters on behalf of a user.
type Registrar struct {
	// Hub has no client if the hub's objects are written to a file.
	Hub Hub
	// Member is nil if the user has not selected a management cluster.
	Member *Member
	Out    io.Writer
	// Suffix makes the name of the Secret unique.
	Suffix string
	// Program is the name of the CLI in printed commands, including the flags that select the hub.
	Program string
	// MemberFlags select the management cluster in printed commands.
	MemberFlags string
	// HubAddress distinguishes registrations with the same namespace and name on different hubs. It is empty if it is unknown.
	HubAddress string
	// Adopt confirms that objects of an earlier release, or of a hub at another address, belong to this registration.
	Adopt bool
	// EngineImage is the agent image that is embedded in this build, if any.
	EngineImage string
	// Connect returns a client that verifies a new credential before the hub gets it. If it is nil, only the hub verifies the credential.
	Connect func(*rest.Config) (client.WithWatch, error)
	// Now is the clock used to detect that the API server shortened a token. It may be nil.
	Now func() time.Time
}

// Options holds the settings of a registration and controls how they are applied.
type Options struct {
	Settings
	// TokenDuration is the requested lifetime of the hub's token.
	TokenDuration time.Duration
	// Timeout is how long to wait for the hub, and then for the agent.
	Timeout time.Duration
	// MemberOut and HubOut are files to write the objects to instead of applying them.
	MemberOut, HubOut string
}

func (p *Registrar) printf(text string, args ...any) {
	// A closed output stream must not fail the command.
	_, _ = io.WriteString(p.Out, term.Wrap(width, "", "  ", fmt.Sprintf(text, args...)))
}

// Register creates the objects of a registration, first in the management cluster and then on the hub. Running it again
// applies any changes and renews the token. old is the result of Hub.Find.
func (p *Registrar) Register(ctx context.Context, old *fleetv1.ManagementCluster, o Options) (err error) {
	var defaulted []string
	if o.Settings, defaulted, err = p.withDefaults(ctx, old, o); err != nil {
		return err
	}
	r, err := p.registration(old, o.Settings)
	if err != nil {
		return err
	}
	if p.Member != nil && o.HubOut == "" {
		p.Member.kept = p.Hub.keptEndpoint(ctx, old)
	}
	if r.Identity, err = p.identify(ctx, old, r, o); err != nil {
		return err
	}
	if err := p.check(ctx, old, r, o); err != nil {
		return err
	}
	if r.KeepsKubeadmConfigs, err = p.keepsKubeadmConfigs(ctx, r, o.Settings); err != nil {
		return err
	}
	if len(defaulted) > 0 {
		p.printf("By default, the registration also has %s.", strings.Join(defaulted, " "))
	}
	if err := p.applyMemberObjects(ctx, r, o.MemberOut); err != nil {
		return err
	}
	return p.issueCredential(ctx, old, r, o)
}

// issueCredential requests a token in the management cluster, and gives it to the hub.
func (p *Registrar) issueCredential(ctx context.Context, old *fleetv1.ManagementCluster, r Registration, o Options) error {
	if p.Member == nil {
		p.printf("Apply it to the management cluster. Then run this command again with --member-context to create the hub's objects.")
		return nil
	}
	p.Member.identity = r.Identity
	kubeconfig, expires, err := p.Member.Credential(ctx, r.Name, o.TokenDuration)
	if o.MemberOut != "" && apierrors.IsNotFound(err) {
		p.printf("Apply it to the management cluster. Then run this command again to create the hub's objects, which need a token of the " +
			"new ServiceAccount.")
		return nil
	}
	if err == nil {
		err = p.verify(ctx, kubeconfig)
	}
	if err != nil {
		return p.incompleteError(r.Name, err)
	}
	return p.applyHubObjects(ctx, old, r, o, kubeconfig, expires)
}

// registration merges the settings, with the kinds of the management cluster and the agent image of this build.
func (p *Registrar) registration(old *fleetv1.ManagementCluster, s Settings) (r Registration, err error) {
	if s.CopyTemplates, err = p.resolveKinds(s.CopyTemplates, old.Spec.CopyTemplates); err != nil {
		return r, err
	}
	if r, err = s.Registration(old); err != nil {
		return r, err
	}
	r.EngineImage, err = s.agentImage(r.Agent, p.EngineImage)
	return r, err
}

// applyHubObjects applies the hub's objects, or writes them to a file.
func (p *Registrar) applyHubObjects(ctx context.Context, old *fleetv1.ManagementCluster, r Registration, o Options, kubeconfig []byte, expires time.Time) error {
	secret, mc := r.HubObjects(p.Hub.Namespace, p.Suffix, kubeconfig)
	if o.HubOut != "" {
		state{Account: r.Identity.account(), GitOpsNamespaces: r.GitOpsNamespaces}.writeTo(mc)
		if err := write[client.Object](o.HubOut, secret, mc); err != nil {
			return p.incompleteError(r.Name, err)
		}
		p.printf("%s contains the hub's objects, with a token in clear text that expires on %s: encrypt the Secret before you commit it.",
			o.HubOut, formatTime(expires))
		p.warnIfShortened(r, o, expires)
		return p.awaitAgent(ctx, r, o, mc)
	}
	clusters, err := p.activate(ctx, old, r, secret, mc, o.Timeout)
	if err != nil {
		return err
	}
	if err := p.awaitAgent(ctx, r, o, mc); err != nil {
		p.warnIfShortened(r, o, expires)
		return err
	}
	for _, line := range summarize(r, mc, clusters, expires, p.Program) {
		p.printf("%s", line)
	}
	p.warnIfShortened(r, o, expires)
	return nil
}

// activate gives the hub a new credential and waits until it has connected. The old Secret is deleted only then. If the hub does not
// connect, or the wait is interrupted, it gets the old one back.
func (p *Registrar) activate(
	ctx context.Context, old *fleetv1.ManagementCluster, r Registration, secret *corev1.Secret, mc *fleetv1.ManagementCluster, timeout time.Duration,
) ([]fleetv1.WorkloadCluster, error) {
	e, err := p.Member.endpoint()
	if err != nil {
		return nil, err
	}
	replaced := ownSecrets(old, append(stateOf(old).Replaced, old.Spec.KubeconfigSecretRef.Name)...)
	state{Endpoint: e, Agent: r.Agent, Account: r.Identity.account(), GitOpsNamespaces: r.GitOpsNamespaces, Replaced: replaced}.writeTo(mc)
	if err := p.Hub.write(ctx, old, secret, mc); err != nil {
		return nil, p.incompleteError(r.Name, err)
	}
	clusters, err := p.Hub.await(ctx, mc, timeout)
	switch {
	case err == nil && old.UID == "":
		return clusters, nil
	case err == nil:
		return clusters, p.Hub.deleteReplaced(ctx, mc)
	case old.UID == "":
		return nil, fmt.Errorf("%w. The registration is complete, and the hub connects automatically when this is fixed. To change the "+
			"registration, run this command again; to remove it, run %s", err, p.unregisterCommand(r.Name))
	}
	if failed := p.Hub.restore(ctx, old, mc, secret); failed != nil {
		return nil, fmt.Errorf("%w. The previous Secret still exists, but %w", err, failed)
	}
	return nil, fmt.Errorf("%w. The new credential for %s was discarded, and the hub keeps the previous one", err, e.Server)
}

// warnIfShortened recommends --renew-token if the API server granted a shorter lifetime than was requested.
func (p *Registrar) warnIfShortened(r Registration, o Options, expires time.Time) {
	const clockSkew = 10 * time.Minute
	if p.Now == nil || r.Spec.RenewToken {
		return
	}
	if granted := expires.Sub(p.Now()); granted < o.TokenDuration-clockSkew {
		p.printf("Warning: the API server shortened the token to %s, so a rollout may outlive it. Run this command again with "+
			"--renew-token to let the hub renew it.", duration.HumanDuration(granted.Round(clockSkew)))
	}
}

// check verifies that a registration can be applied, and prints what it loses, before anything is changed.
func (p *Registrar) check(ctx context.Context, old *fleetv1.ManagementCluster, r Registration, o Options) error {
	if o.HubOut != "" {
		return nil
	}
	if err := p.Hub.checkReadable(ctx); err != nil {
		return err
	}
	if err := errors.Join(p.checkGranted(ctx, old, r, o), p.checkKeptVariables(ctx, r, o)); err != nil {
		return err
	}
	if err := p.checkUpgrades(ctx, old, r); err != nil {
		return err
	}
	secret, mc := r.HubObjects(p.Hub.Namespace, p.Suffix, nil)
	trying := Hub{Client: client.NewDryRunClient(p.Hub), Namespace: p.Hub.Namespace}
	if err := trying.write(ctx, old, secret, mc); err != nil {
		return err
	}
	return p.printRemoved(ctx, old, r)
}

// refuseWhileUpgrading returns an error while clusters of a management cluster are being upgraded. exempt may be nil.
func (p *Registrar) refuseWhileUpgrading(ctx context.Context, name, because string, exempt func(*fleetv1.ClusterUpgrade) bool) error {
	clusters, err := p.Hub.upgrading(ctx, name, exempt)
	if err != nil || len(clusters) == 0 {
		return err
	}
	const shown = 3
	return fmt.Errorf("%s has %s being upgraded (%s), with annotations that only the hub removes: %s. Wait until the upgrades "+
		"finish, or cancel their rollouts with %s cancel <rollout> -n %s", name, term.Plural(len(clusters), "cluster"),
		text.Abbreviate(clusters, shown), because, p.Program, p.Hub.Namespace)
}

// applyMemberObjects applies the management cluster's objects, or writes them to a file.
func (p *Registrar) applyMemberObjects(ctx context.Context, r Registration, file string) error {
	if file == "" {
		if err := p.Member.Allow(ctx, r); err != nil {
			return p.incompleteError(r.Name, err)
		}
		return nil
	}
	objects, err := r.MemberObjects()
	if err != nil {
		return err
	}
	if err := write(file, objects...); err != nil {
		return err
	}
	p.printf("%s contains the management cluster's objects.", file)
	return nil
}

// incompleteError adds to an error that the registration may be incomplete, and how to complete or remove it.
func (p *Registrar) incompleteError(name string, err error) error {
	return fmt.Errorf("%w. Nothing was changed on the hub. The management cluster may be partially configured: run this command again "+
		"to complete it, or remove it with %s", err, p.unregisterCommand(name))
}

// write writes objects to a file that only its owner may read.
func write[T client.Object](file string, objects ...T) error {
	var all bytes.Buffer
	for i, o := range objects {
		text, err := yaml.Marshal(o)
		if err != nil {
			return err
		}
		if i > 0 {
			all.WriteString("---\n")
		}
		all.Write(text)
	}
	return os.WriteFile(file, all.Bytes(), 0o600)
}

// formatTime formats a time in UTC, to the minute.
func formatTime(t time.Time) string { return text.Time(t.UTC()) }
