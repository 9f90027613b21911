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
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

func TestPrintedCommandsKeepTheContext(t *testing.T) {
	newHub(t)
	printed := regexp.MustCompile(`(windlass|kubectl) [-a-z]+ ?\S*`)
	for _, args := range []string{"status", "doctor", "doctor -o json", "plan k8s-1-33", "thaw", "retry", "explain", "approve", "report", "report absent", "policy new"} {
		_, out, errs := windlass(t, append(strings.Fields(args), "--context=hub", "--token=secret-token")...)
		commands := printed.FindAllString(out+errs, -1)
		if len(commands) == 0 || strings.Contains(out+errs, "secret-token") ||
			slices.ContainsFunc(commands, func(c string) bool { return !strings.Contains(c, " --context=hub") }) {
			t.Errorf("%s printed:\n%s%s", args, out, errs)
		}
	}
}

func TestOutputWithMessagesOfTheHubStatesTheFlagsOnce(t *testing.T) {
	newHub(t)
	for args, want := range map[string]int{
		"status --context=hub": 1, "doctor --context=hub": 1, "report absent --context=hub": 0, "policy new --context=hub": 0,
		"status": 0, "status --context=hub -o json": 0, "status absent --context=hub": 0, "thaw --context=hub": 0,
		"unregister absent --context=hub": 0, "init --set x --context=hub": 0,
	} {
		if _, _, errs := windlass(t, strings.Fields(args)...); strings.Count(errs, "for the hub, add: ") != want ||
			want > 0 && !strings.HasSuffix(errs, "add: --context=hub\n") {
			t.Errorf("%s: want %d notes, got:\n%s", args, want, errs)
		}
	}
}

// withFlags marks where the source adds the hub's flags to a command.
const withFlags = "\x00"

// quotedInMessages matches the sources whose commands are covered by flagsNote instead.
var quotedInMessages = regexp.MustCompile(`^(\.\./)*(config|engine|fleet|policy|cmd/(internal|windlass-\w+))/`)

// TestEveryPrintedCommandHasItsNamespaceAndContext reads the messages in the source of the CLI, the dashboard, the hub and the alerts.
func TestEveryPrintedCommandHasItsNamespaceAndContext(t *testing.T) {
	var verbs []string
	for _, c := range root("windlass", Dependencies{}).Commands() {
		if !slices.Contains([]string{"calendar", "help", "inventory", "simulate", "version"}, c.Name()) { // these use no hub
			verbs = append(verbs, c.Name())
		}
	}
	var (
		printed = regexp.MustCompile(`\b(windlass\x00? (` + strings.Join(verbs, "|") + `)\b|kubectl (-|(annotate|apply|create|delete|describe|drain|edit|get|` +
			`label|logs|patch|rollout|scale|uncordon|wait)\x00? )).*?([;,.] |\n|$)`)
		scoped = regexp.MustCompile(` -n | -A\b|^windlass (init|migrate|uninstall|cleanup)|^kubectl (delete crd|get validatingadmissionpolicybinding) `)
		// hubResource matches the kubectl commands that may address the hub.
		hubResource = regexp.MustCompile(`^kubectl \w+ (-n \S+ |--overwrite )?(%s|mc|workloadcluster|cu|rp|crd|freeze|check|rollout|versioncatalog|secret|rolebinding|deployment/|` +
			`pods\S* -n (windlass-system|%s$))|^kubectl apply -n %s |^kubectl get validatingadmissionpolicybinding `)
		prose = regexp.MustCompile(`^(windlass board printed|windlass init: delete Deployment|kubectl get -o yaml prints)`)
		count int
	)
	eachMessage(t, func(where, message string) {
		for _, c := range printed.FindAllString(message, -1) {
			count++
			flagged := strings.Contains(c, withFlags) || strings.Contains(c, "{{with hubFlags}}")
			c = strings.ReplaceAll(c, withFlags, "")
			switch {
			case prose.MatchString(c), strings.HasPrefix(c, "kubectl --context=… "), strings.HasPrefix(c, "kubectl --context=%s "):
			case !flagged && !quotedInMessages.MatchString(where):
				t.Errorf("%s: %q lacks the flags that select the hub; use hint.ForHub", where, c)
			case strings.HasPrefix(c, "kubectl") && !hubResource.MatchString(c):
				t.Errorf("%s: %q is not a known command for the hub; one for another cluster starts with kubectl --context=…", where, c)
			case !scoped.MatchString(c):
				t.Errorf("%s: %q lacks -n", where, c)
			}
		}
	})
	if count < 50 {
		t.Errorf("found only %d commands", count)
	}
}

func eachMessage(t *testing.T, visit func(where, message string)) {
	t.Helper()
	for _, tree := range []string{"cmd", "config/chart/files/alerts.yaml", "engine", "fleet", "policy"} {
		err := filepath.WalkDir(filepath.Join(repository, tree), func(path string, _ fs.DirEntry, err error) error {
			switch name := filepath.Base(path); {
			case err != nil, strings.HasSuffix(name, "_test.go"), name == "reasons.go": // the text of a reference page
				return err
			case name == "tools": // not part of the product
				return fs.SkipDir
			case strings.HasSuffix(name, ".go"):
				return eachString(path, visit)
			case strings.HasSuffix(name, ".html"), name == "alerts.yaml":
				text, err := os.ReadFile(path)
				visit(path, strings.ReplaceAll(string(text), "&gt;", ">"))
				return err
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}

// eachString visits the strings of a Go file, except for help texts.
func eachString(path string, visit func(where, message string)) error {
	set := token.NewFileSet()
	file, err := parser.ParseFile(set, path, nil, parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	ast.Inspect(file, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.KeyValueExpr:
			return !slices.Contains([]string{"Use", "Short", "Long", "Example"}, lastName(n.Key))
		case *ast.AssignStmt:
			return lastName(n.Lhs[0]) != "Example"
		case *ast.CallExpr:
			if slices.ContainsFunc(n.Args, isProgram) {
				for _, arg := range n.Args { // any placeholder of the format may be the program
					visit(set.Position(n.Pos()).String(), strings.ReplaceAll(concatenated(arg), "%s", "windlass"+withFlags))
				}
			}
			return !strings.Contains(lastName(n.Fun), "Var")
		case *ast.BinaryExpr, *ast.BasicLit:
			visit(set.Position(n.Pos()).String(), concatenated(n.(ast.Expr)))
			return false
		}
		return true
	})
	return nil
}

func isProgram(e ast.Expr) bool {
	return slices.Contains([]string{"program", "Program", "CommandPath"}, lastName(e))
}

func lastName(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	case *ast.CallExpr:
		return lastName(e.Fun)
	}
	return ""
}

// concatenated returns the text of an expression, with a placeholder for each variable.
func concatenated(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.BasicLit:
		text, _ := strconv.Unquote(e.Value) // empty for a number
		return text
	case *ast.BinaryExpr:
		return concatenated(e.X) + concatenated(e.Y)
	case *ast.CallExpr:
		if lastName(e) == "Sprintf" {
			return concatenated(e.Args[0])
		} else if lastName(e) == "ForHub" {
			return concatenated(e.Args[0]) + withFlags
		}
	}
	if isProgram(e) {
		return "windlass" + withFlags
	}
	return "%s"
}
