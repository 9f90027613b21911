// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package nodeimage

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/engine/capi"
)

// Some clusters boot a plain image, and install the kubelet with a bootstrap command such as "apt-get install kubelet=1.34.2-1.1". If only
// the version in their spec changes, Cluster API replaces each machine with one that has the old kubelet again.
//
// A shell script cannot be evaluated, so this file matches patterns, with two degrees of certainty. The command above installs the
// kubelet. "curl https://example.com/setup | sh" and "/opt/bootstrap.sh" may do so. source.go combines that with what the provider's
// images contain.

// script describes what a kubeadm configuration runs before the node joins.
type script struct {
	// installs means that a command installs the kubelet. mayInstall also covers commands whose effect is not known.
	installs, mayInstall bool
	// versions maps each version number in the configuration, such as 1.34.2, to the path of the first field that mentions it.
	versions map[string]string
	// commands maps each version number to the first command that mentions it. Files do not count, nor does a line with kubectl or crictl,
	// whose version says nothing about the kubelet.
	commands map[string]string
}

// scriptFields are the fields of a kubeadm configuration that can install software.
var scriptFields = [...]string{"preKubeadmCommands", "bootCommands", "files", "ignition"}

// installer matches the programs that download or install software.
const installer = `\b(install|curl|wget|apt|apt-get|yum|t?dnf|zypper|snap|rpm|dpkg|oras)\b`

var (
	// versionNumber matches a Kubernetes version without its v.
	versionNumber = regexp.MustCompile(`1\.[1-9]\d\.\d+`)
	// ownFiles are the paths of a kubelet that is installed already. They are removed before the other patterns apply, so that "curl -o
	// /etc/default/kubelet" does not count as an installation.
	ownFiles = regexp.MustCompile(`/(etc|var/lib|var/log|run)/(\S*/)?kube(let|adm|rnetes)(/\S*|\.service\S*|\s|$)`)
	// installsKubelet matches an installer and the kubelet in one command, a name such as install-k8s, or a system extension such as
	// kubernetes-v1.34.2.raw.
	installsKubelet = regexp.MustCompile(`(?i)` + installer + `[^\n;&|]*\bkubelet\b|\binstall[-_ ]?(kubernetes|k8s)\b|\bkubernetes-v?1\.\S*\.raw\b`)
	// runsInstaller matches what may install it: an installer that mentions Kubernetes, a downloaded script, or a tool such as Ansible.
	runsInstaller = regexp.MustCompile(`(?i)` + installer + `.*\b(kubernetes|kubeadm|k8s)\b|\b(curl|wget)\b.*\|.*\b(ba)?sh\b|\$\((curl|wget)\b.*\.sh\b|` +
		`\b(ansible|puppet|salt-call|chef-client|sysext|sysupdate)\b`)
	// clientLine matches a line that may only pin the version of a client.
	clientLine = regexp.MustCompile(`(?i).*(kubectl|crictl).*`)
	// program matches a command that runs a script, or a program outside the directories of the operating system.
	program = regexp.MustCompile(`(?m)(?:^|&&|;)\s*(?:sudo +)?(?:(?:/usr)?(?:/bin/)?(?:ba)?sh +(?:-\w+ +)?)?["']?([-\w./]+\.sh\b|/(?:opt|usr/local|root|home|tmp)/[-\w./]+)`)
)

// readScript searches the kubeadm configuration of a control plane or of workers. It joins the lines that a backslash continues.
func readScript(o *unstructured.Unstructured) script {
	s, spec := script{versions: map[string]string{}, commands: map[string]string{}}, capi.KubeadmSpec(o.GetKind())
	inline := inlineFiles(capi.Leaves(o, append(spec, "files")...))
	for _, field := range scriptFields {
		path := append(slices.Clip(spec), field)
		for _, l := range capi.Leaves(o, path...) {
			text := ownFiles.ReplaceAllString(strings.ReplaceAll(l.Value, "\\\n", " "), "\n")
			s.installs = s.installs || installsKubelet.MatchString(text)
			s.mayInstall = s.mayInstall || s.installs || runsInstaller.MatchString(text)
			if strings.HasSuffix(field, "Commands") && runsUnknownProgram(l.Value, inline) {
				s.mayInstall = true
			}
			place := capi.Leaf{Keys: slices.Concat(path, l.Keys)}.Path()
			for _, number := range versionNumber.FindAllString(l.Value, -1) {
				s.versions[number] = cmp.Or(s.versions[number], place)
			}
			if strings.HasSuffix(field, "Commands") {
				for _, number := range versionNumber.FindAllString(clientLine.ReplaceAllString(text, ""), -1) {
					s.commands[number] = cmp.Or(s.commands[number], place)
				}
			}
		}
	}
	return s
}

// inlineFiles returns the paths of the files whose content the configuration has as plain text.
func inlineFiles(files []capi.Leaf) (paths []string) {
	has := func(entry, key string) bool {
		return slices.ContainsFunc(files, func(l capi.Leaf) bool { return slices.Equal(l.Keys, []string{entry, key}) })
	}
	for _, l := range files {
		if len(l.Keys) == 2 && l.Keys[1] == "path" && has(l.Keys[0], "content") && !has(l.Keys[0], "encoding") {
			paths = append(paths, l.Value)
		}
	}
	return paths
}

// runsUnknownProgram reports whether a command runs a program whose content cannot be searched, such as a script in the node image. inline
// are the files that readScript searches itself.
func runsUnknownProgram(command string, inline []string) bool {
	return slices.ContainsFunc(program.FindAllStringSubmatch(command, -1), func(match []string) bool { return !slices.Contains(inline, match[1]) })
}
