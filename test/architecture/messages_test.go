// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package architecture_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// messageReaders are the functions that may inspect a message or a command, each with its justification.
var messageReaders = map[string]string{
	// Text of other programs, which has no structured form.
	"cmd/windlass/act.denied":                       "the API server returns Forbidden for both RBAC and admission policies",
	"fleet/remote/member.tryWrites":                 "the API server names the denying admission policy only in its message",
	"fleet/remote/member.isGuardOutdated":           "the API server names the denying rule only in its message",
	"cmd/windlass/input.hint":                       "schema validation names the expected type only in its detail",
	"cmd/windlass/input.explain":                    "the YAML parser has no error types",
	"engine/capi.BlockingHook":                      "Cluster API names the hook only in a condition's message",
	"engine/capi.Upgrading":                         "Cluster API names the node groups only in a condition's message",
	"fleet/controller/upgrade/replace.lineWith":     "Cluster API aggregates causes into a condition's message",
	"fleet/controller/upgrade/replace.missingLater": "the webhook of Cluster API reports a missing ClusterClass only as text",
	"fleet/controller/upgrade/replace.stuckRebuild": "Cluster API has one reason for all errors of a topology",
	"fleet/cluster/workload.rejectsVersion":         "Flux and Argo CD quote the error of Cluster API's webhook only as text",
	"fleet/cluster/nodeimage.runsUnknownProgram":    "bootstrap commands are shell code",
	"engine/capi.snapCommands":                      "bootstrap commands are shell code",
	"fleet/remote/drive.relevantWarning":            "admission warnings are plain text",
	"fleet/controller/check.holds":                  "CEL reports a missing key only as text",
	"engine/machine.neverEvicted":                   "removes kubectl's advice to force a drain",
	"fleet/remote/git.call":                         "removes a token from an error",
	"engine/k8sd.maskToken":                         "removes a token from an error",
	"fleet/remote/member.stableText":                "removes the ephemeral port from a network error",

	// Records that earlier releases write, and would reject with a new field.
	"engine/protocol.Progress": "an attempt has only the constants of engine/protocol, or the failed tasks of snapd as text",
	"engine/protocol.Undone":   "k8sd reports the failed tasks of snapd only as text",

	// Typesetting, which decides nothing.
	"policy/text.WithTimes":            "shows timestamps in the format for people; a stored message has them only as text",
	"policy/text.Unrepeated":           "omits a repeated detail",
	"policy/text.WithoutSubject":       "omits a repeated name",
	"fleet/view/advice.withAdvice":     "omits the fault, which the halt has quoted",
	"cmd/windlass/findings.line":       "omits a repeated name",
	"cmd/windlass/show.withoutRepeats": "omits a cluster that the message above it names",
	"cmd/windlass/term.shellWords":     "breaks a long command outside its quotes",
	"cmd/windlass/term.CommandLine":    "checks whether a command fits on one line",
}

var (
	// messageName matches the fields, variables and methods that hold text for users.
	messageName = regexp.MustCompile(`^(\w*[mM]essage|[lL]astError|[cC]ommand|[wW]arnings|why|Error|Blocked|Cause|Advice|Detail|Stopped)$`)
	// stringsReader and patternReader match the functions that inspect text in strings, and in regexp and fmt.
	stringsReader = regexp.MustCompile(`^(Contains|Count|Cut|EqualFold|Fields|Has|Index|LastIndex|Lines|Replace|Split|Trim(Prefix|Suffix))`)
	patternReader = regexp.MustCompile(`^(MatchString|Find(All)?String|ReplaceAll\w*String|Sscan)`)
	punctuation   = regexp.MustCompile(`^"([ .,:;]|\\n)*"$`)
)

func TestNoCodeParsesAMessageOrACommand(t *testing.T) {
	unused, tree := maps.Clone(messageReaders), os.DirFS(root)
	visit := func(file string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(file, ".go") || strings.HasSuffix(file, "_test.go") {
			return err
		}
		source, err := fs.ReadFile(tree, file)
		for _, function := range parsingFunctions(t, source) {
			name := path.Dir(file) + "." + function
			if delete(unused, name); messageReaders[name] == "" {
				t.Errorf("%s in %s inspects a message or a command; read a reason, a field or an error type", name, path.Base(file))
			}
		}
		return err
	}
	for _, directory := range []string{"cmd", "config", "engine", "fleet", "policy"} {
		if err := fs.WalkDir(tree, directory, visit); err != nil {
			t.Fatal(err)
		}
	}
	for name := range unused {
		t.Errorf("%s inspects no message; remove it from messageReaders", name)
	}
}

func TestParsingOfMessagesIsFound(t *testing.T) {
	const source = `package p
	func field() { _ = strings.Contains(s.Message, "x") }
	func failure() { _ = strings.HasPrefix(strings.ToLower(err.Error()), "x") }
	func pattern() { _ = verb.FindStringSubmatch(f.Command) }
	func variable() { s := c.LastError; _ = strings.TrimPrefix(s, "drain: ") }
	func loop() { for _, w := range warnings { _ = strings.Fields(w) } }
	func comparison() { _ = err.Error() == "EOF" }
	func cases() { switch c.Message { case "done": } }
	var table = func() { _ = strings.Split(message, ":") }
	func composes() { _ = strings.TrimSuffix(c.Reason+": "+c.Message, ": ") + strings.Join(strings.Fields(message), " ") }
	func others() { _ = a.Message == b.Message || a.Message == "" || strings.HasPrefix(c.Name, "x") }`
	want := []string{"field", "failure", "pattern", "variable", "loop", "comparison", "cases", "var"}
	if diff := cmp.Diff(want, parsingFunctions(t, []byte(source))); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// parsingFunctions returns the declarations that inspect a message. Messages are recognized by name, and followed through local
// variables, but not into other functions.
func parsingFunctions(t *testing.T, source []byte) (found []string) {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	for _, declaration := range file.Decls {
		name, locals := "var", messageVariables{}
		if function, is := declaration.(*ast.FuncDecl); is {
			name = function.Name.Name
		}
		ast.Inspect(declaration, func(node ast.Node) bool {
			if locals.track(node); locals.parsedBy(node) {
				found = append(found, name)
			}
			return !foldsSpaces(node)
		})
	}
	return slices.Compact(found)
}

// foldsSpaces reports whether a node is strings.Join(strings.Fields(…), …).
func foldsSpaces(node ast.Node) bool {
	call, is := node.(*ast.CallExpr)
	if !is || lastName(call.Fun) != "Join" || len(call.Args) == 0 {
		return false
	}
	inner, is := call.Args[0].(*ast.CallExpr)
	return is && lastName(inner.Fun) == "Fields"
}

// messageVariables are the local variables that were derived from a message.
type messageVariables map[string]bool

func (v messageVariables) track(node ast.Node) {
	switch n := node.(type) {
	case *ast.AssignStmt:
		for i, value := range n.Rhs {
			if local, is := n.Lhs[i].(*ast.Ident); is && v.isMessage(value) {
				v[local.Name] = true
			}
		}
	case *ast.RangeStmt:
		v[lastName(n.Value)] = v.isMessage(n.X)
	}
}

func (v messageVariables) isMessage(e ast.Expr) bool {
	switch e := e.(type) {
	case *ast.Ident:
		return v[e.Name] || messageName.MatchString(e.Name)
	case *ast.CallExpr:
		return v.isMessage(e.Fun) || slices.ContainsFunc(e.Args, v.isMessage)
	case *ast.BinaryExpr:
		return v.isMessage(e.X) || v.isMessage(e.Y)
	case *ast.SliceExpr:
		return v.isMessage(e.X)
	}
	return messageName.MatchString(lastName(e))
}

func (v messageVariables) parsedBy(node ast.Node) bool {
	switch n := node.(type) {
	case *ast.CallExpr:
		return inspectsText(n) && slices.ContainsFunc(n.Args, v.isMessage)
	case *ast.BinaryExpr:
		literal, is := n.Y.(*ast.BasicLit)
		return (n.Op == token.EQL || n.Op == token.NEQ) && is && literal.Kind == token.STRING && literal.Value != `""` && v.isMessage(n.X)
	case *ast.SwitchStmt:
		return v.isMessage(n.Tag)
	}
	return false
}

// inspectsText reports whether a call searches a text. Trimming punctuation does not.
func inspectsText(call *ast.CallExpr) bool {
	function, is := call.Fun.(*ast.SelectorExpr)
	if !is || lastName(function.X) != "strings" || !stringsReader.MatchString(function.Sel.Name) {
		return patternReader.MatchString(lastName(call.Fun))
	}
	last, is := call.Args[len(call.Args)-1].(*ast.BasicLit)
	return !is || !strings.HasPrefix(function.Sel.Name, "Trim") || !punctuation.MatchString(last.Value)
}
