// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package act implements the rollout control commands: it creates a RolloutAction, an Approval or a Freeze, waits until the
// hub has processed it, and prints the result.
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

	"github.com/windlass-dev/windlass/cmd/windlass/format"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/hint"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Options are the flags that all acts share.
type Options struct {
	// Reason that people are shown; it is required.
	Reason string
	// Reference to more, such as an incident; it may be empty.
	Reference string
	// DryRun is "server" if the API server only checks the act; empty or "none": it is done.
	DryRun string
	// Output is text, or json or yaml to print the object instead of creating it.
	Output string
	// Timeout is how long to wait for the hub's answer.
	Timeout time.Duration
	// Digest is that of the state that the person has reviewed, or its start. If it is empty, the current state is accepted.
	Digest string
}

// Person acts on a hub.
type Person struct {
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
	// Exact receives the arguments of the command that does exactly what was shown, even if the hub changes. It may be nil.
	Exact func(args []string)
}

// Check returns what is wrong with the options. example is a reason for this act.
func (o Options) Check(example string) error {
	if err := format.Check(o.Output, "text"); err != nil {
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

// dry: nothing is stored.
func (o Options) dry() bool { return o.DryRun == "server" }

// writer returns the client for changes, which stores nothing in a dry run.
func (p *Person) writer() client.Writer {
	if p.dry() {
		return client.NewDryRunClient(p.Hub)
	}
	return p.Hub
}

// asText: people read the output, not programs.
func (o Options) asText() bool { return o.Output == "" || o.Output == "text" }

// say prints a paragraph, if people read the output.
func (p *Person) say(text string, args ...any) {
	if p.asText() {
		// If the output is closed, the act is still done.
		_, _ = io.WriteString(p.Out, format.Wrap(format.Width, "", "  ", fmt.Sprintf(text, args...)))
	}
}

// suggest prints a command for the next step.
func (p *Person) suggest(introduction, command string) {
	if p.asText() {
		_, _ = io.WriteString(p.Out, hint.Line(introduction, command))
	}
}

// item prints an item of a list.
func (p *Person) item(text string, args ...any) {
	if p.asText() {
		_, _ = io.WriteString(p.Out, format.Wrap(format.Width, "  ", "    ", fmt.Sprintf(text, args...)))
	}
}

// unchanged is the end of a dry run.
const unchanged = "The API server accepted the request. Nothing was changed (--dry-run=server)."

// changed says what was changed, or that nothing was.
func (p *Person) changed(text string, args ...any) {
	if p.dry() {
		text, args = unchanged, nil
	}
	p.say(text, args...)
}

// name asks the API server who the person is: only the caller may stand in spec.by.
func (p *Person) name(ctx context.Context) (string, error) {
	review := &authenticationv1.SelfSubjectReview{}
	if err := p.Hub.Create(ctx, review); err != nil {
		return "", fmt.Errorf("looking up your user name: %w", err)
	}
	return review.Status.UserInfo.Username, nil
}

// meta names a new object after what it does and what it is about, such as retry-k8s-1-33-7c2f1-x7k2p.
func (p *Person) meta(does, about string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: p.Namespace, Name: does + "-" + about + "-" + p.Suffix}
}

// request is an act that the hub is asked for.
type request struct {
	kind   string
	object client.Object
	// list of the object's kind, to watch.
	list client.ObjectList
	// role that allows it.
	role string
	// exact are the arguments for Person.Exact, if the command has any that may mean something else later.
	exact []string
	// answer is what the hub says about the object; empty: nothing yet. An error is a refusal.
	answer func() (string, error)
}

// submit creates the object of a request and prints the hub's answer, or does instead what the options say. It reports
// whether the hub has accepted it.
func (p *Person) submit(ctx context.Context, r request) (bool, error) {
	r.object.GetObjectKind().SetGroupVersionKind(fleetv1.GroupVersion.WithKind(r.kind))
	printed := r.object.DeepCopyObject()
	if p.dry() || p.asText() {
		if err := p.writer().Create(ctx, r.object); err != nil {
			return false, denied(err, r.role)
		}
	}
	switch {
	case !p.asText():
		return false, format.Print(p.Out, p.Output, printed, nil)
	case p.dry():
		p.say(unchanged)
		p.offer(r.exact)
		return false, nil
	}
	text, err := p.await(ctx, r)
	if err != nil {
		return false, err
	}
	p.say("%s", text)
	return true, nil
}
