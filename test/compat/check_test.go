// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"
)

const changelog = `# Changelog

## Upgrading from v2

### New

Do this.

## Upgrading from v1

### Old
`

func TestAFactChangesOnlyWithAnEntryInTheChangelog(t *testing.T) {
	const removal, correction = "### New\n- flag --old\n", "### New\n- a: exit code 1\n+ a: exit code 0\n"
	flags, decisions := []string{"flag --old"}, []string{"a: exit code 1", "b: starts"}
	corrected := []string{"a: exit code 0", "b: starts"}
	for name, tc := range map[string]struct {
		breaks  string
		current description
		// want is the end of the error.
		want string
	}{
		"nothing has changed": {"# A comment.\n", description{flags, decisions}, ""},
		"a new flag":          {"", description{[]string{"flag --new", "flag --old"}, decisions}, ""},
		"a removed flag":      {"", description{nil, decisions}, ":\n- flag --old"},
		"a declared removal":  {removal, description{nil, decisions}, ""},
		"an undone removal":   {removal, description{flags, decisions}, ":\n+ flag --old"},
		"a changed result":    {"", description{flags, corrected}, ":\n- a: exit code 1\n+ a: exit code 0"},
		"a further decision":  {"", description{flags, []string{"a: exit code 1", "b: halts", "b: starts"}}, ":\n+ b: halts"},
		"a lost decision":     {"", description{flags, decisions[:1]}, ":\n- b: starts"},
		"a declared result":   {correction, description{flags, corrected}, ""},
		"an undone result":    {correction, description{flags, decisions}, ":\n- a: exit code 0\n+ a: exit code 1"},
		"two breaks":          {removal + "\n" + correction, description{nil, corrected}, ""},
		"a break without a heading": {
			"- flag --old\n", description{nil, decisions}, "must follow the heading of an entry in docs/changelog.md",
		},
		"the heading of an earlier release": {
			"### Old\n- flag --old\n", description{nil, decisions}, `"### Old" is not a heading in the section of the last release in docs/changelog.md`,
		},
		"a fact that is recorded already": {
			"### New\n+ b: starts\n", description{flags, decisions}, `"+ b: starts" must remove a recorded fact with -, or add a new one with +`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			err := check(fstest.MapFS{
				interfacesFile: {Data: fmt.Appendf(nil, recordHeader+"\nflag --old\n", "v2")},
				decisionsFile:  {Data: fmt.Appendf(nil, recordHeader+"\na: exit code 1\nb: starts\n", "v2")},
				changelogFile:  {Data: []byte(changelog)},
				breaksFile:     {Data: []byte(tc.breaks)},
			}, tc.current)
			if (err == nil) != (tc.want == "") || err != nil && !strings.HasSuffix(err.Error(), tc.want) {
				t.Errorf("the error is %v, want one that ends with %q", err, tc.want)
			}
		})
	}
}

func TestTheCheckNeedsARecord(t *testing.T) {
	if err := check(fstest.MapFS{changelogFile: {}, breaksFile: {}, interfacesFile: {}, decisionsFile: {}}, description{}); err == nil {
		t.Error("the check passes with an empty record")
	}
}
