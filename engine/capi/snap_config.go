// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// SnapConfigKind is the kind of the bootstrap template of Canonical Kubernetes workers.
const SnapConfigKind = "CK8sConfigTemplate"

const releaseAnnotation = "v1beta2.k8sd.io/in-place-upgrade-release"

// snapHeldField holds SnapConfig.Held in a trimmed object, which has no commands.
const snapHeldField = "snapHeld"

var (
	controlPlaneRelease = []string{"spec", "machineTemplate", "metadata", "annotations", releaseAnnotation}
	workerRelease       = []string{"spec", "template", "metadata", "annotations", releaseAnnotation}
)

// snapConfigs are the paths of the bootstrap configuration, by kind.
var snapConfigs = map[string][]string{
	"CK8sControlPlane": {"spec", "spec"},
	SnapConfigKind:     {"spec", "template", "spec"},
}

// SnapConfig is the part of a bootstrap configuration that concerns the k8s snap.
type SnapConfig struct {
	// Target is its channel, revision or localPath, such as "revision=4200"; empty if it has none.
	Target string
	// Held means that its commands stop automatic refreshes indefinitely.
	Held bool
}

// TemplateRelease returns the release annotation in the machine template of a control plane or a MachineDeployment.
func TemplateRelease(u *unstructured.Unstructured) string {
	if u.GetKind() == "MachineDeployment" {
		return object{u.Object}.text(workerRelease...)
	}
	return object{u.Object}.text(controlPlaneRelease...)
}

// ParseSnapConfig reads a CK8sControlPlane or a CK8sConfigTemplate. It returns nil for any other kind.
func ParseSnapConfig(u *unstructured.Unstructured) *SnapConfig {
	at, known := snapConfigs[u.GetKind()]
	if !known {
		return nil
	}
	fields, _, _ := unstructured.NestedFieldNoCopy(u.Object, at...)
	config := asObject(fields)
	parsed := &SnapConfig{Held: object{u.Object}.is(true, snapHeldField) || config.holdsSnap()}
	for _, option := range [...]string{"channel", "revision", "localPath"} {
		if value := config.text(option); value != "" {
			parsed.Target = option + "=" + value
			break
		}
	}
	return parsed
}

// holdsSnap reads the commands of a bootstrap configuration. snapd keeps a hold of all snaps apart from that of a single one,
// which needs the snap to be installed.
func (o object) holdsSnap() bool {
	var all, k8s bool
	for _, field := range [...]string{"bootCommands", "preRunCommands", "postRunCommands"} {
		scripts, _, _ := unstructured.NestedStringSlice(o.fields, field)
		for _, args := range snapCommands(strings.Join(scripts, "\n")) {
			switch snaps, forever, found := parseHold(args); {
			case !found:
			case len(snaps) == 0:
				all = forever
			case field == "postRunCommands" && slices.Contains(snaps, "k8s"):
				k8s = forever
			}
		}
	}
	return all || k8s
}

var (
	// shellNoise matches comments, continued lines, redirections and quotes.
	shellNoise      = regexp.MustCompile(`(?m)(^|[ \t])#.*|\\\n|\d?>+&?[ \t]*[^\s;&|]+|["']`)
	shellSeparators = regexp.MustCompile(`[\n;&|()]`)
	// shellPrefixes are the words that can precede a command that runs.
	shellPrefixes = []string{"sudo", "sh", "bash", "-c", "until", "do", "then"}
)

// snapCommands returns the arguments of each call of snap in a shell script.
func snapCommands(script string) (calls [][]string) {
	for _, command := range shellSeparators.Split(shellNoise.ReplaceAllString(script, ""), -1) {
		words := strings.Fields(command)
		for len(words) > 0 && slices.Contains(shellPrefixes, path.Base(words[0])) {
			words = words[1:]
		}
		if len(words) > 1 && path.Base(words[0]) == "snap" {
			calls = append(calls, words[1:])
		}
	}
	return calls
}

// parseHold reads a call of snap that sets or removes a hold. Without snaps, it applies to all.
func parseHold(args []string) (snaps []string, forever, found bool) {
	for _, arg := range args[1:] {
		switch name, duration, _ := strings.Cut(arg, "="); {
		case args[0] == "set" && name == "refresh.hold":
			return nil, duration == "forever", true
		case name == "--hold", name == "--unhold":
			found = args[0] == "refresh"
			forever = arg == "--hold" || duration == "forever"
		case !strings.HasPrefix(arg, "-"):
			snaps = append(snaps, arg)
		}
	}
	return snaps, forever, found
}
