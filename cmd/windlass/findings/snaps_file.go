// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"slices"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// A machine that installs its snap from a file may have no store. Advice to set a channel would leave it without any snap.

// InstallsFile reports whether the new machines of any node group install their snap from a file.
func InstallsFile(wc *fleetv1.WorkloadCluster) bool {
	return slices.ContainsFunc(model.NodeGroupsOf(wc, policy.ControlPlaneFirst), installsFile)
}

func installsFile(group fleetv1.OwnerStatus) bool {
	return group.Snap != nil && parse(group.Snap.Installs).Option == protocol.LocalPath
}

// file returns the path of the release; empty if it comes from a store.
func (r snapRelease) file() string {
	if t := parse(r.target); t.Option == protocol.LocalPath {
		return t.Value
	}
	return ""
}

// install returns what a template has to name so that new machines get the release.
func (r snapRelease) install() protocol.Target {
	if r.file() != "" {
		return parse(r.target)
	}
	return protocol.Target{Option: protocol.Channel, Value: r.channel()}
}

// insteadOf names the field of a bootstrap configuration that excludes the one of the release.
func (r snapRelease) insteadOf(group fleetv1.OwnerStatus) string {
	if option := parse(group.Snap.Installs).Option; option != r.install().Option && group.Snap.Source != fleetv1.SnapFromVersion {
		return " and remove " + string(option)
	}
	return ""
}

// withoutStore qualifies the advice to replace a file with a channel.
func (r snapRelease) withoutStore(group fleetv1.OwnerStatus) string {
	if r.file() != "" || !installsFile(group) {
		return ""
	}
	return ". Do that only if the machines reach a snap store; otherwise keep localPath, and set it to the file of that release"
}
