// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package protocol

import (
	"fmt"
	"strings"
)

// Option is the kind of a target.
type Option string

// These are the valid options. They are case-sensitive.
const (
	Channel   Option = "channel"
	Revision  Option = "revision"
	LocalPath Option = "localPath"
)

// Target selects the snap to install. It consists of an option and its value, written "channel=1.33-classic/stable". The
// zero value is no target.
type Target struct {
	Option Option
	Value  string
}

// ParseTarget parses a target. Whitespace is not trimmed, the option is case-sensitive, and neither side may be empty.
// Like the providers, it rejects a second "=".
func ParseTarget(text string) (Target, error) {
	option, value, found := strings.Cut(text, "=")
	t := Target{Option: Option(option), Value: value}
	switch {
	case !found, strings.Contains(value, "="):
		return Target{}, targetError(text, "exactly one \"=\" is needed")
	case value == "":
		return Target{}, targetError(text, "the value is empty")
	}
	switch t.Option {
	case Channel, Revision, LocalPath:
		return t, nil
	default:
		return Target{}, targetError(text, fmt.Sprintf("unknown option %q", option))
	}
}

// String formats the target as an annotation value. The zero value yields an empty string.
func (t Target) String() string {
	if t == (Target{}) {
		return ""
	}
	return string(t.Option) + "=" + t.Value
}

func targetError(text, why string) error {
	return fmt.Errorf("target %q: %s; write, for example, channel=1.33-classic/stable, revision=640 or localPath=/path/k8s.snap",
		text, why)
}
