// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"context"
	"fmt"
	"maps"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/version"
)

// ignoresVersion returns why new machines of a node group would not get the version in its spec, or might not without any sign of it;
// empty if they would. A registration that may not read a config is accepted where kubelets would show a wrong version.
func (g group) ignoresVersion(ctx context.Context) (string, error) {
	if g.Preinstalled && g.getsNewMachines() && g.changesHiddenBuild() {
		return g.unverifiableBuild(g.ID() + " takes k0s from its node image: choose a newer patch version"), nil
	}
	for _, ref := range g.Configs {
		name := ref.Kind + "/" + ref.Name
		switch config, err := g.upgrade.Writer.Config(ctx, g.Namespace, ref); {
		case apierrors.IsForbidden(err) && g.changesHiddenBuild():
			return g.unverifiableBuild("the hub may not check whether " + name + " pins a version: register the management cluster again"), nil
		case apierrors.IsForbidden(err), err == nil && config == nil:
		case err != nil:
			return "", err
		case capi.PinnedVersion(config) != "":
			return model.PinnedMessage(name, capi.PinnedVersion(config)), nil
		case capi.Preinstalled(config) && g.changesHiddenBuild():
			return g.unverifiableBuild(name + " takes k0s from the node image: choose a newer patch version"), nil
		}
	}
	return "", nil
}

// changesHiddenBuild reports whether the nodes of a group would report the same version before and after its upgrade.
func (g group) changesHiddenBuild() bool {
	want := g.observed.Version
	hides := func(kubelet string) bool { return !version.SameDistribution(kubelet, want) }
	return version.Same(g.Version, want) && !version.SpecFits(g.Version, want) &&
		(g.Hosted() || slices.ContainsFunc(slices.Collect(maps.Keys(g.upgrade.State.Kubelets(g.NodeGroup))), hides))
}

func (g group) unverifiableBuild(cause string) string {
	return fmt.Sprintf("%s changes only the build of %s, which its nodes do not report, and %s", g.observed.Version, g.ID(), cause)
}

func (g group) getsNewMachines() bool { return g.Recreates || g.changesTemplate() }
