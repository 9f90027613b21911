// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/virtual"
)

const repository = "../../.."

func page(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(repository, name))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// sources parses the Go files of a tree, without tests.
func sources(t *testing.T, tree string) []*ast.File {
	t.Helper()
	var files []*ast.File
	err := filepath.WalkDir(filepath.Join(repository, tree), func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || filepath.Ext(path) != ".go" || strings.HasSuffix(path, "_test.go") {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		files = append(files, file)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// constants are the string constants of a tree by name; one without a literal has an empty value.
func constants(files []*ast.File, wanted func(name, kind string) bool) map[string]string {
	found := map[string]string{}
	for _, file := range files {
		for _, d := range file.Decls {
			group, is := d.(*ast.GenDecl)
			if !is || group.Tok != token.CONST {
				continue
			}
			for _, s := range group.Specs {
				spec := s.(*ast.ValueSpec)
				kind, _ := spec.Type.(*ast.Ident)
				if kind == nil {
					kind = &ast.Ident{}
				}
				for i, name := range spec.Names {
					if !wanted(name.Name, kind.Name) || i >= len(spec.Values) {
						continue
					}
					found[name.Name] = ""
					if literal, is := spec.Values[i].(*ast.BasicLit); is {
						found[name.Name], _ = strconv.Unquote(literal.Value)
					}
				}
			}
		}
	}
	return found
}

// writtenReasons returns all reasons that the code can write: those of package policy, whose tables are generated, of a cluster
// upgrade and of the API.
func writtenReasons(t *testing.T) map[string]bool {
	t.Helper()
	words := map[string]bool{}
	for _, r := range policy.Reasons() {
		words[r.Name] = true
	}
	trees := append(sources(t, "policy/cluster"), sources(t, "fleet")...)
	for _, value := range constants(trees, func(n, _ string) bool { return strings.HasPrefix(n, "Reason") }) {
		words[value] = true
	}
	for _, value := range constants(sources(t, "fleet/api"), func(n, _ string) bool { return strings.HasSuffix(n, "Reason") }) {
		words[value] = true
	}
	return words
}

// documentedReasons returns the reasons that have a row in docs/status.md.
func documentedReasons(t *testing.T) map[string]bool {
	t.Helper()
	_, reasons, found := strings.Cut(page(t, "docs/status.md"), "## Reasons of a ManagementCluster")
	if !found {
		t.Fatal("docs/status.md has no reasons")
	}
	rows := map[string]bool{}
	for _, row := range regexp.MustCompile("(?m)^\\| `([A-Za-z0-9]+)` \\|").FindAllStringSubmatch(reasons, -1) {
		rows[row[1]] = true
	}
	return rows
}

func TestEveryReasonIsExplainedAndNoOther(t *testing.T) {
	if diff := cmp.Diff(writtenReasons(t), documentedReasons(t)); diff != "" {
		t.Errorf("reasons (-in the code +in docs/status.md):\n%s", diff)
	}
}

func TestEveryStateOfAMachineIsExplained(t *testing.T) {
	states := constants(sources(t, "engine/protocol"), func(_, kind string) bool { return kind == "State" })
	words := []string{status.MachineDone, status.MachineQuarantined, status.MachineFailed, status.MachineWaiting, status.MachineUnknown}
	for _, value := range states {
		words = append(words, value)
	}
	text := page(t, "docs/status.md")
	for _, word := range words {
		if !strings.Contains(text, "| `"+word+"` |") {
			t.Errorf("docs/status.md does not explain the state %s", word)
		}
	}
}

func TestEveryFieldOfTheReportIsDocumented(t *testing.T) {
	text := page(t, "docs/reference/api/output.md")
	seen := map[reflect.Type]bool{}
	var visit func(reflect.Type)
	visit = func(kind reflect.Type) {
		for kind.Kind() == reflect.Pointer || kind.Kind() == reflect.Slice {
			kind = kind.Elem()
		}
		if kind.Kind() != reflect.Struct || seen[kind] || !strings.HasSuffix(kind.PkgPath(), "/cmd/windlass/show") && !strings.HasSuffix(kind.PkgPath(), "/fleet/view/advice") {
			return
		}
		seen[kind] = true
		for field := range kind.Fields() {
			name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			if name == "-" {
				continue
			}
			if !strings.Contains(text, "`"+name+"`") && !strings.Contains(text, "`"+name+":") {
				t.Errorf("docs/reference/api/output.md does not say what %s.%s is", kind.Name(), name)
			}
			visit(field.Type)
		}
	}
	visit(reflect.TypeFor[show.Report]())
}

func TestTheReadmeShowsThePlanOfItsPolicy(t *testing.T) {
	t.Setenv("KUBECONFIG", clitest.Kubeconfig(t, "https://hub.example.com"))
	s := newSituation(t)
	s.useTutorialFleet(virtual.Kubeadm)
	s.registerTutorialFleetForPatches()
	plan := s.windlass("plan", "-f", s.saveDraft(codeBlocks(t, "README.md", "yaml")[0]))
	waves := regexp.MustCompile(`(?m)^\w+: \d+ clusters?, from .*\n`).FindAllString(plan, -1)
	if diff := cmp.Diff(codeBlocks(t, "README.md", "text")[1], strings.Join(waves, "")); diff != "" {
		t.Errorf("(-README +printed):\n%s\n%s", diff, plan)
	}
}

// pages returns all Markdown pages of the repository.
func pages(t *testing.T) []string {
	t.Helper()
	all := []string{"README.md"}
	for _, pattern := range []string{"docs/*.md", "docs/*/*.md", "docs/*/*/*.md"} {
		found, err := filepath.Glob(filepath.Join(repository, pattern))
		if err != nil || len(found) == 0 {
			t.Fatalf("%s: %v", pattern, err)
		}
		for _, path := range found {
			name, err := filepath.Rel(repository, path)
			if err != nil {
				t.Fatal(err)
			}
			all = append(all, name)
		}
	}
	return all
}

// anchors returns the link targets that Git hosting sites generate from the headings of a page.
func anchors(text string) map[string]bool {
	all := map[string]bool{"": true}
	for _, heading := range regexp.MustCompile(`(?m)^#+ (.*)$`).FindAllStringSubmatch(text, -1) {
		plain := regexp.MustCompile(`[^\p{L}\p{N}\- _]`).ReplaceAllString(strings.ToLower(heading[1]), "")
		all["#"+strings.ReplaceAll(plain, " ", "-")] = true
	}
	return all
}

func TestDocumentationLinksResolve(t *testing.T) {
	for _, from := range append(pages(t), ".github/CONTRIBUTING.md") {
		for _, link := range regexp.MustCompile(`\]\(([^)#:\s]*)(#[^)]*)?\)`).FindAllStringSubmatch(page(t, from), -1) {
			to := filepath.Join(filepath.Dir(from), link[1])
			if link[1] == "" {
				to = from
			}
			if _, err := os.Stat(filepath.Join(repository, to)); err != nil {
				t.Errorf("%s links to %s: %v", from, link[1], err)
			} else if strings.HasSuffix(to, ".md") && !anchors(page(t, to))[link[2]] {
				t.Errorf("%s links to %s, which has no heading %s", from, to, link[2])
			}
		}
	}
}

func TestEveryPageIsInAnIndex(t *testing.T) {
	for _, name := range pages(t) {
		if filepath.Base(name) == "README.md" {
			continue
		}
		folder := "docs/"
		if strings.HasPrefix(name, "docs/reference/api/") {
			folder = "docs/reference/api/"
		}
		base := strings.TrimPrefix(name, folder)
		if !strings.Contains(page(t, folder+"README.md"), "]("+base+")") {
			t.Errorf("%sREADME.md does not list %s", folder, base)
		}
	}
}

func TestCommandExamplesMatchTheOutput(t *testing.T) {
	const example = "cmd/windlass/cli/testdata/inventory.txt"
	if !strings.Contains(page(t, "docs/reference/cli.md"), page(t, example)) {
		t.Errorf("docs/reference/cli.md does not show %s as it is", example)
	}
}
