// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
)

// credential matches the user and the query of a URL. An error of rendering can quote one from a manifest.
var credential = regexp.MustCompile(`(https?://)\S*@|(ssh://[^\s:@]*):\S*(@)|(://[^\s?]*)\?[^\s"]*`)

func wrappedLine(indent, text string) string {
	return term.Wrap(term.DefaultWidth, indent, indent+"  ", term.Line(credential.ReplaceAllString(text, "$1$2$3$4")))
}

// Text describes what was marked in each cluster, and why the others are not connected.
func (r *Connection) Text() string {
	var b strings.Builder
	for _, c := range r.connected {
		b.WriteString(wrappedLine("", fmt.Sprintf("%s has %s in %s (%d new).", c.Cluster.Path(), term.Plural(c.Markers, "marker"), c.Path, c.Added)))
		if c.Added > 0 {
			b.WriteString(r.markedLines(c))
		}
		if c.Patch != nil {
			b.WriteString(wrappedLine("  ", "It inherited the values below from a shared file. This patch in "+c.Patch.Path+" now overrides them:"))
			b.WriteString(indented(c.Patch.Text))
		}
		for _, template := range c.Kept {
			b.WriteString(wrappedLine("  ", "Annotated "+template+", so that it is not deleted while machines use it."))
		}
		for _, release := range c.Repackaged {
			b.WriteString(wrappedLine("  ", "Set "+strategyEntry+" in "+release+", because Flux would otherwise ignore commits to its marked files. "+
				"That also applies any change since the last version of its chart."))
		}
		for _, value := range c.Values {
			b.WriteString(wrappedLine("  ", neededValue(value)))
		}
		b.WriteString(doubts(c) + findingsText(findings.OfConnected(c.Cluster)))
	}
	for _, s := range r.settings {
		if text := s.text(); text != "" {
			b.WriteString(wrappedLine("", text))
		}
	}
	for _, c := range r.omitted {
		b.WriteString(wrappedLine("", c.Cluster.Path()+" is not connected: "+strings.TrimSuffix(c.Problem, ".")+"."))
		if c.Cluster.Status.ControlPlane != nil && model.SupportsInPlace(c.Cluster) {
			b.WriteString(wrappedLine("  ", "A policy that upgrades it in place makes no commit, and works without this step."))
		}
		b.WriteString(doubts(c))
		if c.Patch != nil {
			b.WriteString(wrappedLine("  ", "Add this under patches in "+c.Patch.Path+", and run the command again:"))
			b.WriteString(indented(c.Patch.Text))
		}
	}
	return b.String()
}

func indented(patch string) string {
	var b strings.Builder
	for text := range strings.Lines(patch) {
		code := strings.TrimLeft(text, " ")
		b.WriteString(strings.Repeat(" ", 4+len(text)-len(code)) + term.Line(strings.TrimSpace(code)) + "\n")
	}
	return b.String()
}

func neededValue(v markedValue) string {
	text := "Each release in the catalog needs a value named " + v.Name
	if v.Current != "" {
		text += ", to replace " + v.Current
	}
	return text + "."
}

// findingsText omits the notes on settings that the hub has not read, which plan and doctor have.
func findingsText(found findings.List) string {
	var b strings.Builder
	for _, f := range found {
		if f.Severity != findings.Note {
			b.WriteString(wrappedLine("  ", f.Severity.Label()+": "+f.Message))
		}
	}
	return b.String()
}

// markedLines lists a cluster's markers in the edited files. It omits the rest of each line, which git diff shows.
func (r *Connection) markedLines(c markOutcome) string {
	var b strings.Builder
	for _, file := range c.Files {
		for i, text := range strings.Split(string(r.files[file]), "\n") {
			if _, marker, found := strings.Cut(text, "# "+markerKey); found {
				b.WriteString("  " + term.Line(fmt.Sprintf("%s:%d: %s", file, i+1, strings.TrimSpace(marker))) + "\n")
			}
		}
	}
	return b.String()
}

func doubts(c markOutcome) string {
	var b strings.Builder
	for _, unsure := range c.Unsure {
		b.WriteString(wrappedLine("  ", "Unsure: "+unsure.String()))
	}
	return b.String() + findingsText(findings.Of(findings.DoubtfulMarkers, c.Cluster.Path(), c.Warnings...))
}

// HTTPSServer returns the value of fleetv1.GitServerAnnotation for the Secret. It is empty for SSH.
func (r *Connection) HTTPSServer() string {
	if u, err := url.Parse(r.URL); err == nil && u.Scheme == "https" {
		return u.Host
	}
	return ""
}

// Steps returns what the user has to do next. hasSecret means that the Secret exists.
func (r *Connection) Steps(namespace string, hasSecret bool) (steps []advice.Step) {
	if len(r.created) > 0 {
		steps = append(steps, advice.Step{When: "Add the new files:", Tool: advice.Git, Verb: "add", Args: r.created, Flags: []string{"--intent-to-add"}})
	}
	if len(r.files) > 0 {
		steps = append(steps, advice.Step{When: "Review the changes, and commit and push them to " + r.branch + ":", Tool: advice.Git, Verb: "diff"})
	}
	for _, s := range r.settings {
		steps = append(steps, s.steps()...)
	}
	if !r.isSecretInUse && !hasSecret {
		keys := []string{"--from-file=identity=…", "--from-file=known_hosts=…"}
		server := r.HTTPSServer()
		if server != "" {
			keys = []string{"--from-literal=username=…", "--from-file=password=…"}
		}
		steps = append(steps, advice.Step{
			When: "Create a Secret with a credential that may push:", Tool: advice.Kubectl, Verb: "create",
			Args: []string{"secret", "generic", r.Secret}, Namespace: namespace, Flags: keys,
		}, advice.Step{
			When: "Let the hub use it:", Tool: advice.Kubectl, Verb: "label",
			Args: []string{"secret", r.Secret, fleetv1.CredentialLabel + "=true"}, Namespace: namespace,
		})
		if server != "" {
			steps = append(steps, advice.Step{
				When: "Name the only server that gets it:", Tool: advice.Kubectl, Verb: "annotate",
				Args: []string{"secret", r.Secret, fleetv1.GitServerAnnotation + "=" + server}, Namespace: namespace,
			})
		}
	}
	if len(r.Repositories) > 0 {
		steps = append(steps, advice.Step{
			When: `Apply the ClusterRepository. If the branch requires pull requests, first add "pushBranch: windlass" to its spec:`,
			Tool: advice.Kubectl, Verb: "apply", Flags: []string{"-f", "…"},
		})
	}
	return slices.Concat(steps, []advice.Step{{When: "Draft a policy, unless one selects these clusters:", Verb: "policy new", Namespace: namespace, Flags: []string{"--follow"}}})
}
