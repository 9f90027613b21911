// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package tasks_test

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"
)

// page has the examples of a section of the manual that a spec has yet to run.
type page struct {
	examples []example
	// manifests are its YAML blocks.
	manifests []string
}

// example is a line that starts with "$ ", and the output below it. An ellipsis there stands for any text.
type example struct{ command, shown string }

// readPage returns a section of a page. The spec fails unless it runs all its examples, in their order.
func readPage(file, heading string) *page {
	GinkgoHelper()
	text, err := os.ReadFile(filepath.Join(fleet.World.Root(), "docs", file))
	Expect(err).NotTo(HaveOccurred())
	_, section, found := strings.Cut(string(text), "\n## "+heading+"\n")
	Expect(found).To(BeTrue(), "%s has no section %q", file, heading)
	section, _, _ = strings.Cut(section, "\n## ")
	p := &page{}
	for _, part := range strings.Split(section, "```yaml\n")[1:] {
		manifest, _, _ := strings.Cut(part, "```")
		p.manifests = append(p.manifests, manifest)
	}
	for _, part := range strings.Split(section, "\n$ ")[1:] {
		part, _, _ = strings.Cut(part, "```")
		command, shown, _ := strings.Cut(part, "\n")
		p.examples = append(p.examples, example{command, shown})
	}
	DeferCleanup(func() { Expect(p.examples).To(BeEmpty(), "examples of %s were not run", file) })
	return p
}

// next returns the next example, whose command must have a prefix.
func (p *page) next(prefix string) example {
	GinkgoHelper()
	Expect(p.examples).NotTo(BeEmpty(), "the page lacks %s", prefix)
	e := p.examples[0]
	p.examples = p.examples[1:]
	Expect(e.command).To(HavePrefix(prefix))
	return e
}

// run runs the command once, and compares its output with the page.
func (e example) run(ctx context.Context) string {
	GinkgoHelper()
	out := run(ctx, e.command)
	Expect(out).To(e.matchShown())
	return out
}

// await repeats a command that only reads until it prints what the page shows.
func (e example) await(ctx context.Context) {
	GinkgoHelper()
	Eventually(ctx, output).WithArguments(e.command).Should(e.matchShown())
}

func (e example) matchShown() types.GomegaMatcher {
	var parts []string
	for part := range strings.SplitSeq(normalize(e.shown), "…") {
		parts = append(parts, regexp.QuoteMeta(strings.TrimSpace(part)))
	}
	return WithTransform(normalize, MatchRegexp(strings.Join(parts, ".*")))
}

// A screen omits the day of a time if that is today, and the clock at midnight.
const (
	day   = `(Mon|Tue|Wed|Thu|Fri|Sat|Sun) (\d{4}-\d\d-\d\d|\d\d? [A-Z][a-z]{2}( \d{4})?)`
	clock = `\d\d:\d\d( UTC)?`
)

var (
	generatedName = regexp.MustCompile(`\b(patches|freeze-all|expedite-staging|expedite-production|minor-1-36)-\w{5}\b`)
	instant       = regexp.MustCompile(`(\b(at|on) )?(` + day + `( ` + clock + `)?|\d{4}-\d\d-\d\dT[\d:]+Z|` + clock + `)`)
	age           = regexp.MustCompile(`\b(\d+[hms])+\b`)
)

// normalize removes what differs between two runs: generated names, times, and the line breaks that depend on them.
func normalize(text string) string {
	text = strings.Join(strings.Fields(text), " ")
	text = generatedName.ReplaceAllString(text, "$1")
	text = instant.ReplaceAllString(text, "<time>")
	return age.ReplaceAllString(text, "<age>")
}
