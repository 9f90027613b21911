// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/lenient"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	onCallPage = "docs/on-call.md"
	firstPage  = "docs/start/first-rollout.md"
)

// maxColumns is the maximum width of the output in columns. Plans are exempt, since they are not read during an incident.
const maxColumns = 80

// situation is a section of a documentation page and the hub that its commands run against.
type situation struct {
	*virtual.Env
	t *testing.T
	// hub is the client that commands use.
	hub client.WithWatch
	// rest is the part of the section that has not run yet, and want is the expected text so far.
	rest, want string
	// files is the directory for files that commands write.
	files string
	// recorded has the commands that the page does not show.
	recorded strings.Builder
	// patch is the version that catalogs list in place of their source.
	patch string
	// acts counts commands.
	acts int
}

func newSituation(t *testing.T) *situation {
	t.Helper()
	e := examples(t)
	return &situation{t: t, Env: e, hub: e.Operator(), files: t.TempDir(), patch: "v1.33.9"}
}

var (
	heading = regexp.MustCompile(`(?m)^## (.+)$`)
	// block is a block of commands with their outputs, or an object as YAML.
	block = regexp.MustCompile("(?ms)^```(yaml)?\n(.*?)^```$")
	// command matches one command, including lines continued with a backslash.
	command = regexp.MustCompile(`(?m)^\$ (?:.*\\\n)*.*$`)
	word    = regexp.MustCompile(`(?:[^\s"]|"[^"]*")+`)
)

// The test runs every command on the pages and compares its output with the documented output.
func TestPagesMatchTheOutputOfCommands(t *testing.T) {
	virtual.RaiseBudget(t, 20_000) // It keeps the output in the manual true.
	t.Setenv("KUBECONFIG", clitest.Kubeconfig(t, "https://hub.example.com"))
	for _, name := range []string{onCallPage, firstPage} {
		t.Run(filepath.Base(name), func(t *testing.T) { playPage(t, name) })
	}
}

func playPage(t *testing.T, name string) {
	t.Helper()
	text := page(t, name)
	sections := heading.FindAllStringSubmatchIndex(text, -1)
	var written strings.Builder
	written.WriteString(text[:sections[0][0]])
	for i, at := range sections {
		end := len(text)
		if i+1 < len(sections) {
			end = sections[i+1][0]
		}
		title, section := text[at[2]:at[3]], text[at[0]:end]
		t.Run(title, func(t *testing.T) { section = play(t, title, section) })
		written.WriteString(section)
	}
	if *golden.Update {
		if err := os.WriteFile(filepath.Join(repository, name), []byte(written.String()), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// play runs the commands of a section and returns its expected text.
func play(t *testing.T, name, section string) string {
	t.Helper()
	story, found := situations[name]
	if !found {
		if block.MatchString(section) {
			t.Error("the section has commands or objects, and no situation in oncall_test.go")
		}
		return section
	}
	s := newSituation(t)
	s.rest = section
	story(s)
	if s.recorded.Len() > 0 {
		s.wantRecorded("runbook", name)
	}
	if left := block.FindString(s.rest); left != "" {
		t.Errorf("the situation ends before this:\n%s", left)
	}
	s.want += s.rest
	if diff := cmp.Diff(section, s.want); diff != "" && !*golden.Update {
		t.Errorf("(-page +printed):\n%s", diff)
	}
	return s.want
}

// run runs the next commands of the section, which must match names. A name is a windlass subcommand, or "apply" for kubectl.
func (s *situation) run(names ...string) {
	s.t.Helper()
	for _, name := range names {
		s.runNext(name)
	}
}

// record runs a command whose output is compared with a golden file instead of the page.
func (s *situation) record(line string) {
	s.t.Helper()
	args := splitWords(line)
	out := s.windlass(args...)
	s.checkWidth(args[0], out)
	s.recorded.WriteString("$ windlass " + line + "\n" + out + "\n")
}

// wantRecorded compares the recorded commands with the golden file of a situation.
func (s *situation) wantRecorded(prefix, name string) {
	s.t.Helper()
	golden.Equal(s.t, "testdata/"+prefix+"-"+strings.ToLower(strings.ReplaceAll(name, " ", "-"))+".txt", s.recorded.String())
}

func splitWords(line string) []string {
	args := word.FindAllString(line, -1)
	for i := range args {
		args[i] = strings.ReplaceAll(args[i], `"`, "")
	}
	return args
}

func (s *situation) checkWidth(name, out string) {
	s.t.Helper()
	for line := range strings.Lines(out) {
		if strings.HasPrefix(line, "#   windlass ") || strings.HasPrefix(line, "#   kubectl ") { // A command in a comment cannot be continued on the next line.
			continue
		}
		if n := utf8.RuneCountInString(strings.TrimSuffix(line, "\n")); n > maxColumns && name != "plan" {
			s.t.Errorf("%s prints a line of %d columns: %s", name, n, line)
		}
	}
}

func (s *situation) runNext(name string) {
	s.t.Helper()
	at := command.FindStringIndex(s.rest)
	if at == nil {
		s.t.Fatalf("the page has no further command, but %s is next here", name)
	}
	line := s.rest[at[0]:at[1]]
	typed, file, _ := strings.Cut(strings.ReplaceAll(line[2:], "\\\n", " "), " > ")
	args := splitWords(typed)
	if len(args) < 2 || args[1] != name {
		s.t.Fatalf("the page goes on with %q, but %s is next here", line, name)
	}
	for i, arg := range args {
		if filepath.Ext(arg) == ".yaml" {
			args[i] = filepath.Join(s.files, arg)
		}
	}
	out := ""
	if args[0] == "kubectl" {
		out = s.kubectlApply(args[len(args)-1])
	} else {
		out = s.windlass(args[1:]...)
	}
	if file != "" {
		if err := os.WriteFile(filepath.Join(s.files, file), []byte(out), 0o600); err != nil {
			s.t.Fatal(err)
		}
		out = ""
	}
	s.checkWidth(name, line+"\n"+out)
	s.want += s.rest[:at[1]] + "\n" + out
	s.rest = s.rest[at[1]:]
	// The documented output ends at the next command or at the end of the block.
	const fence = "\n```\n"
	end := strings.Index(s.rest, fence)
	if next := strings.Index(s.rest, "\n$ "); next >= 0 && next < end {
		s.want, s.rest = s.want+"\n", s.rest[next+1:]
		return
	}
	s.want, s.rest = s.want+fence[1:], s.rest[end+len(fence):]
}

// windlass runs a command line and returns its output.
func (s *situation) windlass(args ...string) string {
	s.t.Helper()
	var out bytes.Buffer
	s.acts++
	Dependencies{
		Connect: func(*rest.Config) (client.WithWatch, error) { return s.hub, nil },
		Now:     s.Clock.Now, Suffix: func() string { return "x7k2" + string(rune('a'+s.acts)) },
	}.Run(s.t.Context(), append([]string{"windlass"}, args...), &out, &out)
	s.Settle()
	return out.String()
}

// kubectlApply creates the policies, catalogs and Checks in a file, and returns the output that kubectl would print.
func (s *situation) kubectlApply(file string) string {
	s.t.Helper()
	objects, err := input.Read(nil, file)
	if err != nil {
		s.t.Fatal(err)
	}
	var out strings.Builder
	for _, p := range objects.Policies {
		s.Create(p)
		out.WriteString("rolloutpolicy.fleet.windlass.dev/" + p.Name + " created\n")
	}
	for _, c := range objects.Catalogs {
		if c.Spec.Source == fleetv1.SourceKubernetes { // The default minAge depends on it.
			c.Spec = fleetv1.VersionCatalogSpec{Source: c.Spec.Source, URL: serveRelease(s.t, &s.patch)}
		} else {
			c.Spec = fleetv1.VersionCatalogSpec{Versions: []fleetv1.ListedVersion{{Version: s.patch}}}
		}
		s.Create(c)
		out.WriteString("versioncatalog.fleet.windlass.dev/" + c.Name + " created\n")
	}
	for _, c := range objects.Checks {
		s.Create(c)
		out.WriteString("check.fleet.windlass.dev/" + c.Name + " created\n")
	}
	s.Settle()
	return out.String()
}

// apply creates the next object of the section.
func (s *situation) apply() {
	s.t.Helper()
	at := block.FindStringSubmatchIndex(s.rest)
	if at == nil || at[2] < 0 {
		s.t.Fatal("the page has no object here")
	}
	s.Create(policyOf(s.t, s.rest[at[4]:at[5]]))
	s.Settle()
	s.want += s.rest[:at[1]]
	s.rest = s.rest[at[1]:]
}

// policyOf reads a RolloutPolicy.
func policyOf(t *testing.T, text string) *fleetv1.RolloutPolicy {
	t.Helper()
	p := &fleetv1.RolloutPolicy{}
	if err := yaml.UnmarshalStrict([]byte(text), p); err != nil {
		t.Fatal(err)
	}
	return p
}

// lenientPolicyOf reads a RolloutPolicy for a test that is not about its defaults.
func lenientPolicyOf(t *testing.T, text string) *fleetv1.RolloutPolicy {
	t.Helper()
	return lenient.Policy(policyOf(t, text))
}
