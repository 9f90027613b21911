// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/text"
)

// Options holds the flags that all rollout control commands share.
type Options struct {
	// Reason explains the action to other users. It is required.
	Reason string
	// Reference optionally links to details, such as an incident.
	Reference string
	// DryRun is "server" for a server-side dry run. If it is empty or "none", the request is persisted.
	DryRun string
	// Output is text, or json or yaml to print the object instead of creating it.
	Output string
	// Timeout is how long to wait for the hub to process the request.
	Timeout time.Duration
	// Digest is the digest of the state that the user reviewed, or a prefix of it. If it is empty, the current state is accepted.
	Digest string
}

// Commands runs rollout control commands against a hub on behalf of a user.
type Commands struct {
	Options
	Hub client.WithWatch
	// Namespace of the rollouts and policies.
	Namespace string
	Out       io.Writer
	Now       time.Time
	// Suffix makes the names of new objects unique.
	Suffix string
	// Program starts a printed command of the CLI. It includes HubFlags, which select the hub.
	Program, HubFlags string
	// Exact receives arguments that pin the command to the state that was shown, even if the hub changes later. It may be nil.
	Exact func(args []string)
}

// Check validates the options. example is the sample reason to include in the error.
func (o Options) Check(example string) error {
	if err := term.CheckOutput(o.Output, "text"); err != nil {
		return err
	}
	switch {
	case strings.TrimSpace(o.Reason) == "":
		return fmt.Errorf("--reason is required, for example --reason %q", example)
	case o.Digest != "" && len(o.Digest) < shortestDigest:
		return fmt.Errorf("--digest %q is too short: use at least %d characters, as --dry-run=server prints them", o.Digest, shortestDigest)
	case o.DryRun == "client":
		return errors.New("--dry-run=client is not supported; use -o yaml to print the object, or --dry-run=server")
	case o.DryRun != "" && o.DryRun != "none" && o.DryRun != "server":
		return fmt.Errorf("--dry-run=%s is not supported; use --dry-run=server", o.DryRun)
	}
	return nil
}

func (o Options) isDryRun() bool { return o.DryRun == "server" }

// writer returns the client for changes, which stores nothing in a dry run.
func (p *Commands) writer() client.Writer {
	if p.isDryRun() {
		return client.NewDryRunClient(p.Hub)
	}
	return p.Hub
}

// asText reports whether the output is human-readable.
func (o Options) asText() bool { return o.Output == "" || o.Output == "text" }

// printf prints a wrapped paragraph, unless the output is JSON or YAML.
func (p *Commands) printf(layout string, args ...any) {
	if p.asText() {
		// A closed output stream must not fail the action.
		_, _ = io.WriteString(p.Out, term.Wrap(term.Width(), "", "  ", text.WithTimes(fmt.Sprintf(layout, args...), p.Now)))
	}
}

// suggest prints a command for the next step.
func (p *Commands) suggest(introduction, command string) {
	if p.asText() {
		_, _ = io.WriteString(p.Out, term.CommandLine(introduction, command))
	}
}

// item prints an item of a list.
func (p *Commands) item(layout string, args ...any) {
	if p.asText() {
		_, _ = io.WriteString(p.Out, term.Wrap(term.Width(), "  ", "    ", text.WithTimes(fmt.Sprintf(layout, args...), p.Now)))
	}
}

// unchanged is the last line of a dry run.
const unchanged = "The API server accepted the request. Nothing was changed (--dry-run=server)."

// printResult prints the result of a change, or notes that a dry run changed nothing.
func (p *Commands) printResult(layout string, args ...any) {
	if p.isDryRun() {
		layout, args = unchanged, nil
	}
	p.printf(layout, args...)
}

// userName returns the caller's user name from the API server. Admission accepts no other value in spec.by.
func (p *Commands) userName(ctx context.Context) (string, error) {
	review := &authenticationv1.SelfSubjectReview{}
	if err := p.Hub.Create(ctx, review); err != nil {
		return "", fmt.Errorf("looking up your user name: %w", err)
	}
	return review.Status.UserInfo.Username, nil
}

// meta names a new object after its verb and its subject, such as retry-production-7c2f1-x7k2p.
func (p *Commands) meta(does, about string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: p.Namespace, Name: does + "-" + about + "-" + p.Suffix}
}

// request is an object to create on the hub, with the means to wait for its result.
type request struct {
	kind   string
	object client.Object
	// list is a list of the object's kind, which is used to watch it.
	list client.ObjectList
	// role is the ClusterRole that allows the request.
	role string
	// exact are the arguments for Commands.Exact, if the command has any that may mean something else later.
	exact []string
	// result returns the result from the object's status, or "" if there is none yet. An error means that the hub rejected the request.
	result func() (string, error)
}

// submit creates the object of a request and prints the result, unless the options select a dry run or a manifest. It
// reports whether the hub accepted the request.
func (p *Commands) submit(ctx context.Context, r request) (bool, error) {
	r.object.GetObjectKind().SetGroupVersionKind(fleetv1.GroupVersion.WithKind(r.kind))
	printed := r.object.DeepCopyObject()
	if p.isDryRun() || p.asText() {
		if err := p.writer().Create(ctx, r.object); err != nil {
			return false, denied(err, r.role)
		}
	}
	switch {
	case !p.asText():
		return false, term.Print(p.Out, p.Output, printed, nil)
	case p.isDryRun():
		p.printf(unchanged)
		p.offerExactArgs(r.exact)
		return false, nil
	}
	result, err := p.await(ctx, r)
	if err != nil {
		return false, err
	}
	p.printf("%s", result)
	return true, nil
}
