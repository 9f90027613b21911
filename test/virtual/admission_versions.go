// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// RegisterRollbackPatches registers a management cluster again, with or without --rollback-patches.
func (e *Env) RegisterRollbackPatches(managementCluster string, allowed bool) {
	mc := e.members[managementCluster]
	mc.RollbackPatches = allowed
	e.members[managementCluster] = mc
	e.Register(managementCluster, func(spec *fleetv1.ManagementClusterSpec) { spec.RollbackPatches = allowed })
}

// admitVersion applies the rule on versions in config/member/writes.yaml to a write of Windlass.
func (c *hooks) admitVersion(k key, before, after *unstructured.Unstructured) error {
	field := capi.VersionField(k.kind)
	change := versionChange{from: text(before, field...), to: text(after, field...), granted: c.env.members[c.server].RollbackPatches}
	if change.from == change.to || c.env.members[c.server].AdmitsDowngrades {
		return nil
	}
	hasKind := k.kind == Kubeadm || k.kind == "MachineDeployment"
	change.eligible = hasKind && !c.process.isAgent && !c.env.ownedByTopology(k, before)
	refusal := change.refusal()
	if refusal == "" {
		return nil
	}
	err := apierrors.NewForbidden(schema.GroupResource{Resource: k.kind}, k.name,
		errors.New("ValidatingAdmissionPolicy 'windlass-member-writes' with binding 'windlass-member-writes' denied request: "+refusal))
	err.ErrStatus.Reason = metav1.StatusReasonInvalid
	err.ErrStatus.Code = http.StatusUnprocessableEntity
	return err
}

// ownedByTopology reports whether Cluster API would label a control plane or a MachineDeployment as part of a topology.
func (e *Env) ownedByTopology(k key, o *unstructured.Unstructured) bool {
	if k.kind == "MachineDeployment" {
		return o.GetLabels()[topologyPoolLabel] != ""
	}
	cluster := e.Object(k.server, "Cluster", o.GetLabels()[capi.ClusterNameLabel])
	return cluster != nil && text(cluster, "spec", "topology", "version") != ""
}

type versionChange struct {
	from, to string
	// eligible means that --rollback-patches applies to the user and the object, and granted that the registration has it.
	eligible, granted bool
}

// refusal returns the message of the admission policy, or "" if it allows the change.
func (v versionChange) refusal() string {
	from, fromValid := rankOf(v.from)
	to, toValid := rankOf(v.to)
	refusal := fmt.Sprintf("Windlass may not downgrade from %s to %s", v.from, v.to)
	switch {
	case v.from == "", v.from == v.to:
		return ""
	case v.to == "":
		return "Windlass may not remove the version " + v.from
	case !fromValid || !toValid:
		return fmt.Sprintf("Windlass may not change the version from %s to %s, which cannot be compared", v.from, v.to)
	case !to.below(from):
		return ""
	case !v.eligible, to.minor != from.minor, !to.hasPatch:
		return refusal
	case !v.granted:
		return refusal + ". To allow rollbacks to an earlier patch, run windlass register with --rollback-patches"
	}
	return ""
}

// rank has the parts of a version as text that sorts like them. It follows the admission policy, and not the code of the hub.
type rank struct {
	minor, release, preRelease, build string
	hasPatch                          bool
	distribution                      []string
}

var (
	versionParts = regexp.MustCompile(`^v?([0-9]+\.[0-9]+)(\.[0-9]+)?(-(?:alpha|beta|rc)[0-9A-Za-z.-]*)?([-+].*)?$`)
	versionWords = regexp.MustCompile(`[A-Za-z]+`)
	versionTerms = regexp.MustCompile(`[0-9]+|[A-Za-z]+`)
	longNumber   = regexp.MustCompile(`[0-9]{21}`)
)

func rankOf(version string) (rank, bool) {
	parts := versionParts.FindStringSubmatch(version)
	if parts == nil || longNumber.MatchString(version) {
		return rank{}, false
	}
	r := rank{
		minor: sortable(parts[1]), release: sortable(parts[1] + ".0"), preRelease: "stable", build: sortable(parts[4]),
		hasPatch: parts[2] != "", distribution: versionWords.FindAllString(parts[4], -1),
	}
	if r.hasPatch {
		r.release = sortable(parts[1] + parts[2])
	}
	if parts[3] != "" {
		r.preRelease = sortable(parts[3])
	}
	return r, true
}

func sortable(part string) string {
	terms := versionTerms.FindAllString(part, -1)
	for i, term := range terms {
		if !versionWords.MatchString(term) {
			terms[i] = strings.Repeat("0", 20-len(term)) + term
		}
	}
	return strings.Join(terms, ".")
}

// below orders two versions. No build is lower than any, and the builds of different distributions have no order.
func (r rank) below(other rank) bool {
	switch {
	case r.release != other.release:
		return r.release < other.release
	case r.preRelease != other.preRelease:
		return r.preRelease < other.preRelease
	case r.build == "", slices.Equal(r.distribution, other.distribution):
		return r.build < other.build
	}
	return false
}
