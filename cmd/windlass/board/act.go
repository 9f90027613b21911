// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/act"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/fleet/view/advice"
)

// verb is a windlass command that the board offers.
type verb struct {
	// Title is the page title, and Means describes the effect of the command.
	Title, Means string
	// Example is a sample reason.
	Example string
}

// verbs lists the available commands. The dashboard runs them rather than creating objects itself.
var verbs = map[string]verb{
	"approve": {
		"Approve the wave", "Its clusters start in order, inside their maintenance windows, unless something else blocks them.",
		"canaries checked, no alerts",
	},
	"reject": {"Reject the wave", "No cluster of the wave starts until you approve it. Clusters in progress continue.", "alerts since the upgrade"},
	"freeze": {
		"Freeze upgrades", "Machines that are being upgraded finish, and no other starts until the freeze is ended.", "nodes lose their disks",
	},
	"thaw":   {"Thaw the freeze", "Upgrades continue unless something else blocks them.", "disks replaced"},
	"resume": {"Resume the rollout", "Past failures no longer halt the rollout. The remaining clusters start.", "the failure was a bad disk"},
	"retry": {
		"Retry the failed clusters", "The failed clusters get new attempts. If they succeed, a halted rollout continues automatically.", "disk replaced",
	},
	"skip": {
		"Skip the cluster", "The rollout no longer waits for it, and its failure no longer counts. A machine that is being upgraded finishes.",
		"in repair until May",
	},
	"promote": {
		"Promote the wave", "The next wave starts earlier. Approvals, calendars and freezes still apply.", "canaries checked, no alerts",
	},
	"upgrade-now": {"Upgrade the cluster now", "It is upgraded next, without waiting for what --bypass names.", "the check is wrong"},
	"cancel":      {"Cancel the rollout", "No further machine starts. Machines that are being upgraded finish.", "wrong version"},
	"rollback": {
		"Roll back the cluster", "Its last upgrade is undone or corrected as shown below. Maintenance windows, freezes and approvals still apply.",
		"pods lose their volumes since the upgrade",
	},
	"restart": {
		"Restart the rollout", "The hub makes a new plan, with canaries and approvals, for the clusters that are not at the target.", "proxy repaired",
	},
}

// allowedFlags are the only flags accepted from a request. Others, such as --server, could redirect the command.
var allowedFlags = []string{"-n", "--all", "--failed", "--policy", "--cluster", "--management-cluster", "--digest", "--bypass", "--for"}

// validName matches the name of a rollout or a wave, and the path of a cluster.
var validName = regexp.MustCompile(`^[a-z0-9]([a-z0-9./-]*[a-z0-9])?$`)

// confirmation is the page that confirms a command and then shows its result.
type confirmation struct {
	verb

	// Button is the verb of the command.
	Button  string
	Words   []string
	Command string
	// Answer is the output of the dry run, and then of the command.
	Answer string
	// Refused means that the command was rejected. Answer has the reason.
	Refused bool
	// Unconfirmed means that its object exists, but that the hub has not reported the full effect in time.
	Unconfirmed bool
	// Review is the link to a new dry run, if the state has changed since the last one.
	Review string
	// Findings are set when a wave is to be approved or rejected. Details is the link to the page of that approval.
	Findings *approvalFindings
	Details  string
}

func (b *board) confirmPage(r *http.Request, s *hubView) (string, any, error) {
	a, err := newConfirmation(r.URL.Query()["w"])
	if err = cmp.Or(b.writable(), err); err != nil {
		return "", nil, err
	}
	text, exact, err := b.Preview(r.Context(), slices.Concat(withoutDigest(a.Words), []string{"--dry-run=server", "--reason", a.Example}))
	if err == nil && len(exact) > 0 {
		a, err = newConfirmation(exact)
	}
	if a.Answer = text; err != nil {
		a.Answer, a.Refused = err.Error(), true
	} else {
		a.Findings, a.Details = s.findingsOfCommand(r.Context(), a.Words)
	}
	return a.Title, a, nil
}

// withoutDigest removes the digest of an earlier state, since the confirmation page shows the current state.
func withoutDigest(words []string) []string {
	return slices.DeleteFunc(slices.Clone(words), func(word string) bool { return strings.HasPrefix(word, "--digest=") })
}

func (b *board) actPage(r *http.Request, _ *hubView) (string, any, error) {
	if err := cmp.Or(b.writable(), b.readForm(r)); err != nil {
		return "", nil, err
	}
	a, err := newConfirmation(r.PostForm["w"])
	if err != nil {
		return "", nil, err
	}
	args := slices.Concat(a.Words, []string{"--reason", r.PostForm.Get("reason")})
	if reference := r.PostForm.Get("reference"); reference != "" {
		args = append(args, "--reference", reference)
	}
	if a.Answer, err = b.Run(r.Context(), args); err != nil {
		a.Answer = strings.TrimSpace(term.Wrap(term.DefaultWidth, "", "", err.Error()) + "\n" + a.Answer)
		_, a.Unconfirmed = errors.AsType[act.UnconfirmedError](err)
		a.Refused = !a.Unconfirmed
	}
	if errors.Is(err, act.ErrChanged) {
		a.Review = actLink(withoutDigest(a.Words))
	}
	return a.Title, a, nil
}

// newConfirmation validates the arguments in a request.
func newConfirmation(words []string) (confirmation, error) {
	if len(words) == 0 {
		return confirmation{}, errors.New("the request has no command")
	} else if verbs[words[0]].Title == "" {
		return confirmation{}, fmt.Errorf("the dashboard does not support the command %q", words[0])
	}
	for _, word := range words {
		flag, value, hasValue := strings.Cut(word, "=")
		if !validName.MatchString(word) && (!slices.Contains(allowedFlags, flag) || hasValue && !validName.MatchString(value)) {
			return confirmation{}, fmt.Errorf("the dashboard does not support the argument %q", word)
		}
	}
	described := verbs[words[0]]
	if words[0] == "approve" && slices.Contains(words, "--all") {
		described.Title = "Approve all waves"
	}
	return confirmation{verb: described, Button: labelOfVerb(words[0]), Words: words, Command: "windlass " + strings.Join(words, " ") + ` --reason="…"`}, nil
}

// labelOfVerb returns the text of the button of a command.
func labelOfVerb(verb string) string {
	if verb == "cancel" { // Alone, that word closes a dialog.
		return "Cancel rollout"
	}
	return strings.ToUpper(verb[:1]) + strings.ReplaceAll(verb[1:], "-", " ")
}

func (b *board) writable() error {
	if b.sharing != nil {
		return &requestError{http.StatusForbidden, "This dashboard is read-only. Run the command with the CLI."}
	}
	if b.simulation != nil {
		return &requestError{http.StatusForbidden, "A simulation is read-only. Add approvals, freezes and failures with --events."}
	}
	if l, _ := b.current(); l.broken != "" || l.hubView != nil && l.report.Hub.Problem() != "" {
		return &requestError{http.StatusConflict, "The dashboard may be stale, so it runs no commands. Wait for the hub, or use the CLI."}
	}
	return nil
}

// button opens the confirmation of a command.
type button struct{ Verb, Link string }

// button returns nil for a step that the dashboard cannot run.
func (b *board) button(step advice.Step) *button {
	if step.Tool != "" || verbs[step.Verb].Title == "" || b.writable() != nil {
		return nil
	}
	return &button{labelOfVerb(step.Verb), actLink(step.Words())}
}

func actLink(words []string) string { return "/act?" + url.Values{"w": words}.Encode() }
