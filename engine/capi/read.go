// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"cmp"
	"net"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/windlass-dev/windlass/policy/version"
)

// Status is the status of a condition. The zero value is Unknown.
type Status string

// The statuses of a condition.
const (
	Unknown Status = ""
	True    Status = "True"
	False   Status = "False"
)

// reasonUpdating is the reason of a machine's condition UpToDate while its node's version differs from spec.version.
const reasonUpdating = "Updating"

// object reads fields of an unstructured object. A field of the wrong type is read as missing.
type object struct{ fields map[string]any }

// sliceAt returns a list itself, not a copy: it is only read.
func sliceAt(in map[string]any, path ...string) ([]any, bool) {
	v, _, err := unstructured.NestedFieldNoCopy(in, path...)
	list, is := v.([]any)
	return list, is && err == nil
}

func (o object) text(path ...string) string {
	s, _, _ := unstructured.NestedString(o.fields, path...)
	return s
}

func (o object) has(path ...string) bool {
	_, found, err := unstructured.NestedFieldNoCopy(o.fields, path...)
	return err == nil && found
}

// poolsOfTopology are the MachineDeployments of a Cluster with a ClusterClass.
var poolsOfTopology = []string{"spec", "topology", "workers", "machineDeployments"}

// machinePoolsOfTopology are its MachinePools.
var machinePoolsOfTopology = []string{"spec", "topology", "workers", "machinePools"}

func (o object) topologyPools(path []string, machinePools bool) []TopologyPool {
	list, _ := sliceAt(o.fields, path...)
	var pools []TopologyPool
	sequence := ""
	for _, p := range list {
		entry := asObject(p)
		if entry.has("metadata", "annotations", holdSequenceAnnotation) {
			sequence = holdSequenceAnnotation
		}
		pool := TopologyPool{
			Name: entry.text("name"), MachinePool: machinePools, DeferredBy: sequence, Pinned: entry.text("version") != "",
			Held: entry.text("metadata", "annotations", DeferAnnotation) == DeferredByWindlass,
		}
		if pool.Held {
			pool.HeldReplicas = orZero(entry.count("replicas"))
		}
		if entry.has("metadata", "annotations", DeferAnnotation) && !pool.Held {
			pool.DeferredBy = DeferAnnotation
		}
		pools = append(pools, pool)
	}
	return pools
}

// ref reads a reference, which has an apiGroup in v1beta2 and an apiVersion in v1beta1.
func (o object) ref(path ...string) Ref {
	value, _, _ := unstructured.NestedFieldNoCopy(o.fields, path...)
	to := asObject(value)
	ref := Ref{Group: to.text("apiGroup"), Kind: to.text("kind"), Name: to.text("name")}
	if gv, err := schema.ParseGroupVersion(to.text("apiVersion")); err == nil && ref.Group == "" {
		ref.Group = gv.Group
	}
	return ref
}

// template reads the reference to a machine template from the first of these fields that has one.
func (o object) template(fields ...[]string) Template {
	for _, field := range fields {
		if ref := o.ref(field...); ref.Name != "" {
			return Template{Ref: ref, Field: field}
		}
	}
	return Template{}
}

func (o object) count(path ...string) *int32 {
	n, found, err := unstructured.NestedInt64(o.fields, path...)
	if err != nil || !found {
		return nil
	}
	return new(int32(n))
}

// specNotObserved reports whether the generation is newer than status.observedGeneration. It is false if that is
// missing.
func (o object) specNotObserved(generation int64) bool {
	seen, found, err := unstructured.NestedInt64(o.fields, "status", "observedGeneration")
	return err == nil && found && seen < generation
}

// condition reads a condition by type. With v1beta1, the conditions of v1beta2 are under status.v1beta2.
func (o object) condition(kind string) Status {
	s, _ := o.conditionAndReason(kind)
	return s
}

func (o object) conditionAndReason(kind string) (Status, string) {
	c := o.findCondition(kind)
	reason, _ := c.fields["reason"].(string)
	switch c.fields["status"] {
	case string(True):
		return True, reason
	case string(False):
		return False, reason
	}
	return Unknown, reason
}

// findCondition returns the fields of a condition, which are nil if it is missing.
func (o object) findCondition(kind string) object {
	for _, path := range [...][]string{{"status", "v1beta2", "conditions"}, {"status", "conditions"}} {
		list, _ := sliceAt(o.fields, path...)
		for _, c := range list {
			if fields, _ := c.(map[string]any); fields["type"] == kind {
				return object{fields}
			}
		}
	}
	return object{}
}

// Conditions whose messages are read.
const topologyReconciled, deleting = "TopologyReconciled", "Deleting"

const onDelete = "OnDelete"

var (
	k0sStrategy  = []string{"spec", "updateStrategy"}
	aksChannel   = []string{"spec", "autoUpgradeProfile", "upgradeChannel"}
	bootstrapRef = []string{"spec", "template", "spec", "bootstrap", "configRef"}
)

// Problem is a condition with the status False. The zero value means that there is none.
type Problem struct {
	// Message has its type, reason and message.
	Message string
	// Failure means that the provider cannot apply the spec.
	Failure bool
}

func (o object) problem(p Provider) (first Problem) {
	for _, want := range p.Conditions {
		c := o.findCondition(want.Type)
		if c.text("status") != string(False) {
			continue
		}
		found := Problem{Message: "its condition " + want.Type + " is False", Failure: want.Failure != "" && c.text("reason") == want.Failure}
		if detail := cmp.Or(c.message(), c.text("reason")); detail != "" {
			found.Message += ": " + strings.Join(strings.Fields(detail), " ")
		}
		if first.Message == "" || found.Failure && !first.Failure {
			first = found
		}
	}
	return first
}

// strategyFields are where the contracts and providers have the type of a rollout strategy.
var strategyFields = [][]string{{"spec", "rollout", "strategy", "type"}, {"spec", "strategy", "type"}, {"spec", "rolloutStrategy", "type"}}

func (o object) onDelete() bool {
	return slices.ContainsFunc(strategyFields, func(path []string) bool { return o.text(path...) == onDelete })
}

// is reports whether a boolean field exists and has a value.
func (o object) is(value bool, path ...string) bool {
	got, found, err := unstructured.NestedBool(o.fields, path...)
	return err == nil && found && got == value
}

// oldestReported returns the oldest of a control plane's status.versions, or else the deprecated status.version.
func (o object) oldestReported() string {
	entries, _ := sliceAt(o.fields, "status", "versions")
	oldest := ""
	for _, entry := range entries {
		if v := cmp.Or(asObject(entry).text("version"), oldest); oldest == "" || version.CompareReleases(oldest, v) > 0 {
			oldest = v
		}
	}
	return cmp.Or(oldest, o.text("status", "version"))
}

func (o object) statusVersion(p Provider) string {
	reported := o.oldestReported()
	// AKS copies status.version from the spec. It measures the other field, for as long as automatic upgrades are enabled.
	measured, channel := o.text("status", "autoUpgradeVersion"), o.text(aksChannel...)
	if measured != "" && (version.Newer(measured, reported) || !slices.Contains([]string{"", "none", "node-image"}, channel)) {
		reported = measured
	}
	if p.ChoosesPatch {
		reported = version.MinorOf(reported)
	}
	return fullVersion(reported)
}

// fullVersion adds the v and the patch number that cloud providers may omit.
func fullVersion(text string) string {
	if _, err := version.Parse(text); err != nil {
		return text
	}
	if version.OnlyMinor(text) {
		text += ".0"
	}
	return "v" + strings.TrimPrefix(text, "v")
}

// message returns the message of a condition, shortened to a length that fits into a status.
func (o object) message() string { return shortened(o.text("message")) }

func shortened(text string) string {
	const longest = 600
	return strings.ToValidUTF8(text[:min(len(text), longest)], "")
}

func (o object) topologyStatus(generation int64) TopologyStatus {
	c := o.findCondition(topologyReconciled)
	observed := c.count("observedGeneration")
	s := TopologyStatus{Stale: observed != nil && int64(*observed) < generation}
	if c.text("status") != string(True) {
		s.Reason, s.Message = c.text("reason"), c.message()
	}
	return s
}

func (o object) deletion(deleted bool) string {
	if !deleted {
		return ""
	}
	return o.findCondition(deleting).message()
}

// specUpToDate reads a machine's condition UpToDate. Since v1.12 Cluster API sets it to False with the reason Updating if
// the node's version differs from spec.version. The node group then reports RollingOut but replaces nothing. k0s sets it
// to True before an update by an extension has finished.
func (o object) specUpToDate() Status {
	if o.condition("Updating") == True || o.has("metadata", "annotations", "in-place-updates.internal.cluster.x-k8s.io/update-in-progress") {
		return False
	}
	s, reason := o.conditionAndReason("UpToDate")
	if s == False && reason == reasonUpdating {
		return True
	}
	return s
}

func orZero(n *int32) int32 {
	if n == nil {
		return 0
	}
	return *n
}

// upToDateField holds Machine.UpToDateSince in a trimmed object, whose conditions are shared and have no times.
const upToDateField = "upToDateSince"

func (o object) upToDateTransition() string {
	if c := o.findCondition("UpToDate"); c.text("status") == string(True) {
		return cmp.Or(c.text("lastTransitionTime"), o.text(upToDateField))
	}
	return ""
}

func parseTime(text string) (t time.Time) {
	if text != "" {
		t, _ = time.Parse(time.RFC3339, text) // An invalid time counts as none.
	}
	return t
}

func (o object) endpoint() string {
	host, port := o.text("spec", "controlPlaneEndpoint", "host"), o.count("spec", "controlPlaneEndpoint", "port")
	if host == "" || port == nil {
		return ""
	}
	return net.JoinHostPort(strings.TrimPrefix(host, "https://"), strconv.Itoa(int(*port))) // EKS reports a URL.
}
