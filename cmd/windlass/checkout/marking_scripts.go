// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// If a bootstrap command installs the kubelet, the version in it has to change with each release. A command in the cluster's own files
// gets a marker. One that clusters share cannot have a marker, so the user has to make it follow the version of each cluster.

var errFixedScript = errors.New("install a fixed version, which a release would not change")

// scripts finds the bootstrap commands among the lines that have the version of a cluster.
type scripts struct{ *job }

var nodePrograms = regexp.MustCompile(`(?i)kubelet|kubeadm`)

// commands returns the unmarked lines that set nothing in the cluster but a command which installs the kubelet or kubeadm.
func (s scripts) commands() (all []doubt) {
	var fields []string
	for _, group := range nodeGroups(s.wc) {
		if source := group.KubeletSource; source != nil && source.Type == fleetv1.KubeletScript {
			fields = append(fields, source.Field)
		}
	}
	for _, d := range s.doubts {
		own := slices.DeleteFunc(slices.Clone(d.effect.changes), func(c change) bool { return !s.owns(c.object.ID()) })
		isOther := func(c change) bool {
			installs := slices.Contains(fields, c.Path) || nodePrograms.MatchString(d.code())
			return !installs || !scriptField.MatchString(c.Path)
		}
		if len(fields) > 0 && len(own) > 0 && !s.marked[d.line] && !slices.ContainsFunc(own, isOther) {
			all = append(all, d)
		}
	}
	return all
}

// isShared reports whether a command is, or may be, also that of other clusters.
func (s scripts) isShared(d doubt) bool {
	return d.effect.other != "" || s.isBase(d.path) || s.isChartTemplate(d.path)
}

// markOwn skips a command in a block scalar, where a comment would change the script and so replace the machines.
func (s scripts) markOwn() {
	for _, d := range s.commands() {
		if s.isShared(d) || s.marked[d.line] || !s.probe(d.append(" #")).isNone() {
			continue
		}
		// The marker of a command of several words stands for the version in it.
		s.mark(d.line, s.targets[0].template(cmp.Or(d.value(), d.word)), d.effect)
	}
}

// versionSource captures the value of a chart, or the variable of Flux, from which a line takes a version.
var versionSource = regexp.MustCompile(`(?i:version):.*?(?:(\$?\.Values\.[\w.]+)|\$\{(\w+))`)

// advice says how to make the commands follow the version. It names a replacement only if the proof passes with that.
func (s scripts) advice() string {
	commands := s.commands()
	if len(commands) == 0 {
		return "take that version from the marked one, or annotate the Cluster with " + fleetv1.KubeletSourceAnnotation + "=Download if it gets the kubelet in another way"
	}
	var at []string
	for _, d := range commands {
		at = append(at, fmt.Sprintf("%s:%d", d.path, d.number))
	}
	places := policy.JoinNames(slices.Compact(at))
	for _, l := range s.linesHaving("ersion:") {
		found := versionSource.FindStringSubmatch(l.code())
		if found == nil {
			continue
		}
		replacement := "${" + found[2] + "#v}"
		if found[1] != "" {
			replacement = "{{ " + found[1] + ` | trimPrefix "v" }}`
		}
		if s.passesWith(commands, replacement) {
			return fmt.Sprintf("in %s, replace %s with %s, which renders the same text now, and run the command again", places, commands[0].word, replacement)
		}
	}
	if s.isShared(commands[0]) {
		return fmt.Sprintf("other clusters can use %s too, so copy that list of commands to a patch file or to the values of this cluster, and run the command again", places)
	}
	return fmt.Sprintf(`a comment would be a part of the script in %s, so set a variable in a command of its own, such as "- KUBELET=%s". That edit `+
		"replaces the machines of a control plane at once", places, commands[0].word)
}

func (s scripts) passesWith(commands []doubt, replacement string) bool {
	attempt := *s.job
	attempt.edits = slices.Clone(s.edits)
	for _, d := range commands {
		attempt.edits = append(attempt.edits, d.replace(replacement))
	}
	return attempt.prove() == nil
}
