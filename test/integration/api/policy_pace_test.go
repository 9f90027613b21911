// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"cmp"
	"fmt"
	"maps"
	"strconv"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Each entry changes the schedule, the limits or the approvals of the minimal policy.
var _ = DescribeTable("the pace of a RolloutPolicy is refused with the field and an accepted form",
	func(ctx SpecContext, change, field, words string) {
		err := dryRunCreate(ctx, strict, object("RolloutPolicy", minimalPolicy, change))
		Expect(apierrors.IsInvalid(err)).To(BeTrue(), "%v", err)
		Expect(err).To(MatchError(And(ContainSubstring(field+": "), ContainSubstring(words))))
	},

	Entry("no calendars and no anyTime", `anyTime: null`, "spec.calendars",
		"is required, for example [eu-nights]; to upgrade at any time, write anyTime: true instead"),
	Entry("an empty list of calendars", `{calendars: [], anyTime: null}`, "spec.calendars",
		"must not be empty, for example [eu-nights]; to upgrade at any time, write anyTime: true instead"),
	Entry("an empty list of calendars beside anyTime", `calendars: []`, "spec.calendars", "must not be empty"),
	Entry("a rollback of images with manual recovery", `{rollback: Images, recovery: Manual}`, "spec.rollback", "cannot be combined with recovery: Manual"),
	Entry("a rollback of patches with manual recovery", `{rollback: Patches, recovery: Manual}`, "spec.rollback", "cannot be combined with recovery: Manual"),
	Entry("an unknown rollback", `rollback: Always`, "spec.rollback", `"Never", "Images", "Patches"`),
	Entry("calendars and anyTime", `calendars: [eu-nights]`, "spec.calendars", "cannot be combined with anyTime"),
	Entry("calendarsByCluster and anyTime", `calendarsByCluster: [eu]`, "spec.calendarsByCluster", "cannot be combined with anyTime"),
	Entry("patchedBy with a fixed version", `{patchedBy: [production], anyTime: null}`, "spec.patchedBy", "requires target.follow with upTo"),
	Entry("patchedBy and anyTime", `{patchedBy: [production], target: {channel: "${minor}-classic/stable", version: null, minorUpgrade: Allow, follow: {catalog: snap, upTo: v1.36}}}`,
		"spec.anyTime", "cannot be combined with patchedBy"),
	Entry("an empty calendarsByCluster", `{calendarsByCluster: [], anyTime: null}`, "spec.calendarsByCluster", "must not be empty"),
	Entry("an invalid calendar name", `{calendars: [EU nights], anyTime: null}`, "spec.calendars[0]",
		"each must be the name of a MaintenanceCalendar, for example eu-nights"),
	Entry("a calendar twice", `{calendars: [eu-nights, eu-nights], anyTime: null}`, "spec.calendars[1]", "Duplicate value"),

	Entry("a soak without a unit", `waves: [{name: a, rest: true, soakDuration: "30"}]`, "spec.waves[0].soakDuration",
		"must be a duration from 1s to 720h, for example 30m, 1h"),
	Entry("a soak of zero", `waves: [{name: a, rest: true, soakDuration: 0s}]`, "spec.waves[0].soakDuration", "must be a duration from 1s to 720h"),
	Entry("a soak below zero", `canaries: {soakDuration: -1h}`, "spec.canaries.soakDuration", "must be a duration from 0s to 720h, for example 30m, 1h"),
	Entry("a soak of days", `canaries: {soakDuration: 2d}`, "spec.canaries.soakDuration", "must be a duration from 0s to 720h"),
	Entry("a soak of months", `canaries: {soakDuration: 721h}`, "spec.canaries.soakDuration", "must be a duration from 0s to 720h"),
	Entry("a deadline of zero", `canaries: {deadline: 0s}`, "spec.canaries.deadline", "must be a duration from 1s to 8760h, for example 2h"),
	Entry("a wave's deadline of years", `waves: [{name: a, rest: true, deadline: 8761h}]`, "spec.waves[0].deadline",
		"must be a duration from 1s to 8760h, for example 8h"),
	Entry("onDeadline without a deadline", `waves: [{name: a, rest: true, onDeadline: Continue}]`, "spec.waves[0].onDeadline",
		"can only be set with a deadline, for example deadline: 8h"),
	Entry("an unknown onDeadline", `waves: [{name: a, rest: true, deadline: 8h, onDeadline: Skip}]`, "spec.waves[0].onDeadline",
		`supported values: "Halt", "Continue"`),
	Entry("an approval count of zero", `canaries: {approval: {count: 0}}`, "spec.canaries.approval.count", "must be 1 to 10, for example 1"),
	Entry("an approval count above the maximum", `waves: [{name: a, rest: true, approval: {count: 11}}]`, "spec.waves[0].approval.count",
		"must be 1 to 10, for example 1"),
	Entry("an approval without a count", `waves: [{name: a, rest: true, approval: {}}]`, "spec.waves[0].approval.count", "Required value"),

	Entry("an empty list of limits", `limits: []`, "spec.limits",
		"must not be empty, for example [{per: ManagementCluster, max: 3}]; omit it for no limits"),
	Entry("a limit without a grouping", `limits: [{max: 3}]`, "spec.limits[0]",
		"exactly one of per and perLabel is required, for example {per: ManagementCluster, max: 3}, or {perLabel: example.com/site, max: 1}"),
	Entry("a limit with two groupings", `limits: [{per: ManagementCluster, perLabel: a, max: 3}]`, "spec.limits[0]",
		"exactly one of per and perLabel is required"),
	Entry("a limit with an unknown grouping", `limits: [{per: Region, max: 3}]`, "spec.limits[0].per", `supported values: "ManagementCluster"`),
	Entry("a limit with an invalid label", `limits: [{perLabel: "a b", max: 3}]`, "spec.limits[0].perLabel",
		"must be the key of a label, for example example.com/site"),
	Entry("a limit without a number", `limits: [{per: ManagementCluster}]`, "spec.limits[0].max", "is required, for example max: 3"),
	Entry("a limit of zero", `limits: [{per: ManagementCluster, max: 0}]`, "spec.limits[0].max", "must be 1 to 10000, for example 3"),
	Entry("an unknown budget", `failureBudget: None`, "spec.failureBudget", `supported values: "Observed", "Reserved"`),

	Entry("no grace", `unreachable: {grace: 0s}`, "spec.unreachable.grace", "must be a duration from 1s to 24h, for example 10m"),
	Entry("a grace of days", `unreachable: {grace: 25h}`, "spec.unreachable.grace", "must be a duration from 1s to 24h"),
	Entry("an unknown unreachable.beforeStart", `unreachable: {beforeStart: Skip}`, "spec.unreachable.beforeStart",
		`supported values: "CatchUp", "Wait", "Fail"`),
	Entry("a negative maxUnknown", `unreachable: {maxUnknown: -1}`, "spec.unreachable.maxUnknown", "must be 0 to 10000, for example 3"),
	Entry("noDrain together with drain", `upgrade: {noDrain: true, drain: {}}`, "spec.upgrade.noDrain", "cannot be combined with drain"),
	Entry("a deferral below zero", `deferral: {max: -1h}`, "spec.deferral.max",
		"must be a duration from 0s to 8760h, for example 168h; 0s disables deferrals"),
	Entry("an unknown catchUp.behind", `catchUp: {behind: Halt}`, "spec.catchUp.behind", `supported values: "Report", "Upgrade"`),
	Entry("a catchUp.until of zero", `catchUp: {until: 0s}`, "spec.catchUp.until", "must be a duration from 1s to 8760h, for example 720h"),
	Entry("a priority above the maximum", `priority: 1001`, "spec.priority", "must be -1000 to 1000, for example 0 or 10"),
	Entry("an empty change", `change: {reference: ""}`, "spec.change.reference", "must not be empty, for example CHG0042"),
	Entry("a change with an empty requester", `change: {requestedBy: " "}`, "spec.change.requestedBy", "must not be empty, for example jane@example.com"),

	Entry("an expected duration of zero", `upgrade: {machine: {expected: 0s}}`, "spec.upgrade.machine.expected",
		"must be a duration from 1s to 8760h, for example 10m"),
	Entry("an expected duration longer than the timeout", `upgrade: {machine: {expected: 1h, timeout: 45m}}`, "spec.upgrade.machine.expected",
		"must not be longer than timeout, which is 30m by default, for example expected: 10m with timeout: 30m"),
	Entry("an expected duration longer than the default timeout", `upgrade: {machine: {expected: 31m}}`,
		"spec.upgrade.machine.expected", "must not be longer than timeout, which is 30m by default"),
	Entry("a progressDeadline of zero", `upgrade: {progressDeadline: 0s}`, "spec.upgrade.progressDeadline",
		"must be a duration from 1s to 8760h, for example 4h"),
	Entry("a refresh after a date", `target: {refreshedAfter: "2026-12-01"}`, "spec.target.refreshedAfter",
		"must be an RFC 3339 time, for example 2026-12-01T00:00:00Z or 2026-12-01T02:00:00+01:00"),
	Entry("a refreshedAfter that only some parsers accept", `target: {refreshedAfter: "2026-12-01t00:00:00z"}`,
		"spec.target.refreshedAfter", "must be an RFC 3339 time"),
)

var _ = DescribeTable("the pace of a RolloutPolicy is accepted", func(ctx SpecContext, change string) {
	Expect(dryRunCreate(ctx, strict, object("RolloutPolicy", minimalPolicy, change))).To(Succeed())
},
	Entry("of a calendar", `{calendars: [eu-nights], anyTime: null}`),
	Entry("of a minor upgrade", `{patchedBy: [production], anyTime: null, clusters: null, target: {channel: "${minor}-classic/stable", version: null, minorUpgrade: Allow, follow: {catalog: snap, upTo: v1.36}}}`),
	Entry("of regional calendars beside a common one", `{calendarsByCluster: [eu, us], calendars: [holidays], anyTime: null}`),
	Entry("of calendars that must all be open", `{calendars: [eu-nights, no-quarter-ends.eu], anyTime: null}`),
	Entry("with every gate of a wave",
		`{waves: [{name: a, rest: true, soakDuration: 1h, deadline: 8h, onDeadline: Continue, approval: {count: 2}}], change: {requestedBy: `+admin+`}}`),
	Entry("with a deadline that halts", `waves: [{name: a, rest: true, deadline: 8h}]`),
	Entry("with every gate of the canaries", `{canaries: {soakDuration: 30m, deadline: 2h, approval: {count: 1}}, change: {requestedBy: `+admin+`}}`),
	Entry("with a soak of a second", `canaries: {soakDuration: 1s}`),
	Entry("without a soak", `canaries: {soakDuration: 0s}`),
	Entry("without minAge", `target: {channel: null, clusterAPI: {}, follow: {catalog: upstream, minAge: 0s}}`),
	Entry("with a limit per management cluster and one per label",
		`limits: [{per: ManagementCluster, max: 3}, {perLabel: example.com/site, max: 1}, {perLabel: rack, max: 2}]`),
	Entry("with a rollback of images", `rollback: Images`),
	Entry("with a rollback of patches", `rollback: Patches`),
	Entry("with the default recovery written", `{rollback: Patches, recovery: Automatic}`),
	Entry("with manual recovery", `recovery: Manual`),
	Entry("with afterTimeout", timesOut),
	Entry("with no rollback and manual recovery", `{rollback: Never, recovery: Manual}`),
	Entry("with a reserved budget", `failureBudget: Reserved`),
	Entry("with settings for unreachable clusters", `unreachable: {grace: 10m, beforeStart: Wait, maxUnknown: 0}`),
	Entry("with deferrals disabled", `deferral: {max: 0s}`),
	Entry("with catch-up", `catchUp: {behind: Report, until: 720h}`),
	Entry("with a priority below the default", `priority: -10`),
	Entry("with a change", `change: {reference: CHG0042, requestedBy: jane@example.com}`),
	Entry("with an expected duration and a progressDeadline",
		`upgrade: {progressDeadline: 4h, machine: {expected: 10m}}`),
	Entry("with an expected duration as long as the timeout", `upgrade: {machine: {expected: 45m, timeout: 45m}}`),
	Entry("with marked single control planes", `upgrade: {singleControlPlane: AllowMarked}`),
	Entry("with a refresh after an instant", `target: {refreshedAfter: "2026-12-01T00:00:00+01:00"}`),
)

// An amount is an integer or a percentage of a wave. Its resolution is tested with the decisions.
var _ = Describe("an amount", func() {
	const percentages = "must be a number from 1 or a percentage from 1% to 100%, for example 2, 25%"
	for _, amount := range []string{`10%`, `25%`, `100%`, `1%`, `1`, `2`, `10000`} {
		It(amount+" is a concurrency", func(ctx SpecContext) {
			Expect(dryRunCreate(ctx, strict, wave("maxConcurrency", amount))).To(Succeed())
		})
	}
	for amount, words := range map[string]string{
		`0%`: percentages, `150%`: percentages, `-5%`: percentages, `"10"`: percentages, `10.5`: "must be of type integer",
		`0`: percentages, `-1`: percentages, `1000%`: percentages, `"10 %"`: percentages, `10.5%`: percentages, `05%`: percentages, `""`: percentages,
		`ten`: percentages, `10001`: percentages,
	} {
		It(amount+" is not a concurrency", func(ctx SpecContext) {
			err := dryRunCreate(ctx, strict, wave("maxConcurrency", amount))
			Expect(apierrors.IsInvalid(err)).To(BeTrue(), "%v", err)
			Expect(err).To(MatchError(And(ContainSubstring("spec.waves[0].maxConcurrency: "), ContainSubstring(words))))
		})
	}
	It("may be every percentage, since the rules list them one by one", func(ctx SpecContext) {
		for percent := 1; percent <= 100; percent++ {
			Expect(dryRunCreate(ctx, strict, wave("maxConcurrency", strconv.Itoa(percent)+"%"))).To(Succeed())
			Expect(dryRunCreate(ctx, strict, wave("maxFailures", strconv.Itoa(percent)+"%"))).To(Succeed())
		}
	})
	for _, amount := range []string{`0`, `0%`, `10%`, `100%`, `2`} {
		It(amount+" is a number of failures", func(ctx SpecContext) {
			Expect(dryRunCreate(ctx, strict, wave("maxFailures", amount))).To(Succeed())
		})
	}
	for amount, words := range map[string]string{
		`150%`: "must be a number from 0 or a percentage from 0% to 100%, for example 0, 2, 10%", `-5%`: "for example 0, 2, 10%",
		`"10"`: "for example 0, 2, 10%", `10.5`: "must be of type integer", `-1`: "for example 0, 2, 10%",
	} {
		It(amount+" is not a number of failures", func(ctx SpecContext) {
			err := dryRunCreate(ctx, strict, wave("maxFailures", amount))
			Expect(apierrors.IsInvalid(err)).To(BeTrue(), "%v", err)
			Expect(err).To(MatchError(And(ContainSubstring("spec.waves[0].maxFailures: "), ContainSubstring(words))))
		})
	}
})

// No selector may match every cluster. That must be stated explicitly with all, rest or none.
var _ = Describe("a selector", func() {
	places := map[string]struct{ kind, change, field, path string }{
		"of the clusters":            {"RolloutPolicy", `clusters: {%s}`, "selector", "spec.clusters"},
		"of the management clusters": {"RolloutPolicy", `clusters: {%s}`, "managementClusterSelector", "spec.clusters"},
		"of the canaries":            {"RolloutPolicy", `canaries: {%s}`, "selector", "spec.canaries"},
		"of a wave":                  {"RolloutPolicy", `waves: [{name: a, %s}]`, "selector", "spec.waves[0]"},
		"of a Freeze":                {"Freeze", `scope: {%s}`, "selector", "spec.scope"},
	}
	accepted := map[string]bool{
		``: false, `: null`: false, `: {}`: false, `: {matchLabels: {}}`: false, `: {matchExpressions: []}`: false,
		`: {matchLabels: {}, matchExpressions: []}`: false, `: {matchLabels: {tier: ""}}`: true, `: {matchLabels: {tier: prod}}`: true,
	}
	for where, place := range places {
		for text, takes := range accepted {
			It(where+", "+cmp.Or(text, "skipped")+", never matches all clusters implicitly", func(ctx SpecContext) {
				written := place.field + text
				if text == "" {
					written = ""
				}
				spec := parsed(minimal(place.kind))
				maps.Copy(spec, parsed(fmt.Sprintf(place.change, written)))
				err := dryRunCreate(ctx, strict, made(place.kind, spec))
				if takes {
					Expect(err).NotTo(HaveOccurred())
					return
				}
				Expect(apierrors.IsInvalid(err)).To(BeTrue(), "%v", err)
				Expect(err).To(MatchError(And(ContainSubstring(place.path), ContainSubstring(", for example "))))
			})
		}
	}

	It("of a calendar never matches all clusters implicitly", func(ctx SpecContext) {
		for text, accepted := range map[string]bool{
			``: true, `clusterSelector: null`: true, `clusterSelector: {}`: false, `clusterSelector: {matchLabels: {}}`: false,
			`clusterSelector: {matchExpressions: []}`: false, `clusterSelector: {matchLabels: {tier: ""}}`: true,
		} {
			err := dryRunCreate(ctx, strict, object("MaintenanceCalendar", minimalCalendar, text))
			Expect(err == nil).To(Equal(accepted), "%s: %v", text, err)
			if !accepted {
				Expect(err).To(MatchError(ContainSubstring("spec.clusterSelector: must not be empty, "+
					"for example matchLabels: {tier: prod}; otherwise omit it")), text)
			}
		}
	})
})

// wave returns a policy whose only wave has an amount.
func wave(field, amount string) *unstructured.Unstructured {
	return object("RolloutPolicy", minimalPolicy, "waves: [{name: rest, rest: true, "+field+": "+amount+"}]")
}
