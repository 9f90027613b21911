// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// freezeNamed creates a Freeze. rest has further fields of its spec.
func (v *views) freezeNamed(name, clusters, rest string) {
	v.create(&fleetv1.Freeze{}, "{metadata: {name: "+name+"}, spec: {scope: {clusters: ["+clusters+"]}, reason: sale, by: kim, "+rest+"}}")
}

func TestThawEndsOnlyTheFreezesOfTheNamedCluster(t *testing.T) {
	v := newViews(t, "a", "b", "c", "d", "e")
	v.addPolicy("prod", followsReleases, canaryAndRest, unattended)
	exemptions["defer-until"](v, "b")
	v.freezeNamed("own", "mgmt/shop/c", "")
	v.freezeNamed("holidays", "mgmt/shop/c", "from: '2027-06-01T00:00:00Z'")
	v.freezeNamed("shared", "mgmt/shop/d, mgmt/shop/e", "")
	v.publish("v1.33.5")
	v.awaitNodes("v1.33.5", "a")
	v.env.Run(2 * time.Hour)

	const endDeferral = "annotate clusters.cluster.x-k8s.io/b -n shop fleet.windlass.dev/defer-until-"
	v.says("thaw b --reason=x", "defers it until Thu 21 Jan", endDeferral, "is not frozen", "!windlass thaw", "[exit code 1]")
	v.says("thaw a --reason=x", "is not frozen", "!windlass thaw", "[exit code 1]")
	v.says("resume b --reason=x", "!windlass thaw", "[exit code 1]")
	v.says("thaw d --reason=x", "covers 2 clusters", "windlass thaw shared -n fleet", "mgmt/shop/d --bypass=freeze", "!thaw own", "[exit code 1]")
	v.says("thaw c --reason=x --dry-run=server", "Nothing was changed", "[exit code 0]")
	v.says("thaw c --reason=x", "Freeze own ended", "!holidays", "[exit code 0]")
	v.awaitNodes("v1.33.5", "c")
	if v.runs("v1.33.5", "b") || v.runs("v1.33.5", "d") || v.runs("v1.33.5", "e") {
		t.Errorf("another cluster than c has continued:\n%s", v.windlass("clusters"))
	}

	v.freezeNamed("c", "mgmt/shop/a", "")
	v.says("thaw c --reason=x", "Freeze c ended", "[exit code 0]")
}

func TestExpediteAdvisesEndingOnlyAFreezeThatDelaysIt(t *testing.T) {
	v := newViews(t, "a", "b", "c", "d")
	v.addPolicy("prod", followsReleases, canaryAndRest, unattended)
	exemptions["defer-until"](v, "b")
	v.freezeNamed("within-deferral", "mgmt/shop/b", "until: '2027-01-15T00:00:00Z'")
	v.freezeNamed("within-soak", "mgmt/shop/c", "until: '2027-01-11T09:05:00Z'")
	v.freezeNamed("launch", "mgmt/shop/d", "until: '2027-01-12T00:00:00Z'")
	v.publish("v1.33.5")
	v.says("expedite v1.33.5 --reason=fix --dry-run=server", "Freeze launch stops mgmt/shop/d", "windlass thaw launch", "--bypass=deferral", "!within-")
}
