// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// If a bootstrap command installs the kubelet, a commit that leaves the old version in it replaces the machines in vain.

// scriptField matches the Field of a line in a bootstrap script. It captures the path of the configuration, and the key in that.
var scriptField = regexp.MustCompile(`^(.*?)/(preKubeadmCommands|bootCommands|files|ignition)(?:/|$)`)

// CheckScripts refuses edits that keep the old version in the script of a planned node group, if the policy's imageCheck waits.
func (c Content) CheckScripts(edits []Edit, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadClusterStatus) error {
	for _, line := range c.KeptScripts(edits, cu) {
		key := scriptField.FindStringSubmatch(line.Field)[2]
		for _, group := range model.NodeGroupsOf(&fleetv1.WorkloadCluster{Status: *wc}, policy.ControlPlaneFirst) {
			source := group.KubeletSource
			if source == nil || source.Type != fleetv1.KubeletScript || group.Version != "v"+line.Text {
				continue
			}
			isPlanned := slices.ContainsFunc(cu.Spec.Owners, func(o fleetv1.UpgradeOwner) bool { return o.Kind == group.Kind && o.Name == group.Name })
			if isPlanned && strings.Contains(source.Field, "."+key) {
				return fmt.Errorf(`%s:%d: the commit would keep %s in this bootstrap script, so new machines would get the old kubelet; add `+
					`"# windlass: ${version.number}" after the command. If they get the kubelet in another way, annotate the Cluster with %s=Download`,
					line.Path, line.Line, line.Text, fleetv1.KubeletSourceAnnotation)
			}
		}
	}
	return nil
}

// KeptScripts returns the lines that CheckScripts may refuse: those with a replaced version, in a script of which no line is edited.
func (c Content) KeptScripts(edits []Edit, cu *fleetv1.ClusterUpgrade) (kept []Unmarked) {
	if !cu.Spec.Upgrade.ImageCheck.Waits() || cu.Spec.Restores {
		return nil
	}
	for _, line := range c.Unmarked {
		script := scriptField.FindStringSubmatch(line.Field)
		if script == nil || line.PinsClient {
			continue
		}
		isReplaced := slices.ContainsFunc(edits, func(e Edit) bool { return e.Version() == "v"+line.Text })
		isEdited := slices.ContainsFunc(edits, func(e Edit) bool {
			other := scriptField.FindStringSubmatch(e.Field)
			return other != nil && other[1] == script[1] && e.Path == line.Path
		})
		if isReplaced && !isEdited {
			kept = append(kept, line)
		}
	}
	return kept
}
