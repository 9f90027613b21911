// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	kjson "sigs.k8s.io/json"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// eventFields are the fields of an event in a file.
type eventFields struct {
	At           string             `json:"at"`
	Kind         simulate.EventKind `json:"kind"`
	Cluster      string             `json:"cluster"`
	Member       string             `json:"member"`
	Wave         string             `json:"wave"`
	Name         string             `json:"name"`
	By           string             `json:"by"`
	Text         string             `json:"text"`
	From         string             `json:"from"`
	Until        string             `json:"until"`
	Takes        string             `json:"takes"`
	NewClusters  bool               `json:"newClustersOnly"`
	Version      string             `json:"version"`
	Architecture string             `json:"architecture"`
	Values       map[string]string  `json:"values"`
}

// ReadEvents reads a list of events from a YAML file. The error names the event and the field, and suggests a valid value. A
// cluster or management cluster that is not in the rollout is an error, too.
func (r *Rollout) ReadEvents(path string) ([]simulate.Event, error) {
	var events []simulate.Event
	err := (&input.ManifestReader{Stdin: os.Stdin}).Read(func(d input.Document) error {
		list, is := d.Value.([]any)
		if !is {
			return fmt.Errorf("%s: not a list of events; write, for example, [{at: 2026-12-07T18:00:00Z, kind: MemberSilent, member: mgmt-a}]",
				path)
		}
		for _, entry := range list {
			var event simulate.Event
			data, err := json.Marshal(entry)
			if err == nil {
				event, err = r.event(data)
			}
			if err != nil {
				return fmt.Errorf("%s: event %d: %w", path, len(events)+1, err)
			}
			events = append(events, event)
		}
		return nil
	}, path)
	if err != nil {
		return nil, err
	}
	return events, r.checkFreezeRemovals(path, events)
}

// checkFreezeRemovals rejects an event that ends a freeze which neither the files nor an earlier event contain.
func (r *Rollout) checkFreezeRemovals(path string, events []simulate.Event) error {
	for i, thaw := range events {
		if thaw.Kind != simulate.Thawed {
			continue
		}
		var names []string
		for _, f := range r.Fleet.Freezes {
			names = append(names, f.Name)
		}
		for _, e := range events {
			if e.Kind == simulate.Frozen && !e.At.After(thaw.At) {
				names = append(names, e.Name)
			}
		}
		if !slices.Contains(names, thaw.Name) {
			return fmt.Errorf("%s: event %d: name: there is no freeze %q at that time; available: %s", path, i+1, thaw.Name,
				cmp.Or(policy.JoinNames(names), "none"))
		}
	}
	return nil
}

// event decodes and validates one event.
func (r *Rollout) event(data []byte) (simulate.Event, error) {
	var h eventFields
	unknown, err := kjson.UnmarshalStrict(data, &h, kjson.DisallowUnknownFields)
	wrong := (*json.UnmarshalTypeError)(nil)
	switch {
	case errors.As(err, &wrong) && wrong.Field == "":
		return simulate.Event{}, fmt.Errorf("a %s is not an event; write, for example, {at: 2026-12-07T18:00:00Z, kind: HubDown}", wrong.Value)
	case errors.As(err, &wrong):
		return simulate.Event{}, fmt.Errorf("%s must be a %s, not a %s", wrong.Field, wrong.Type.Kind(), wrong.Value)
	case err != nil:
		return simulate.Event{}, err
	}
	for _, item := range unknown {
		if field := kjson.FieldError(nil); errors.As(item, &field) {
			return simulate.Event{}, errors.New(term.SuggestField(&h, field.FieldPath()))
		}
	}
	e := simulate.Event{
		Kind: h.Kind, Cluster: h.Cluster, Member: h.Member, Wave: h.Wave, Name: h.Name, By: h.By, Text: h.Text,
		NewClustersOnly: h.NewClusters, Version: h.Version, Architecture: h.Architecture,
	}
	if len(h.Values) > 0 {
		e.Values = &h.Values
	}
	err = errors.Join(r.parseTime(&e.At, "at", h.At), r.parseTime(&e.From, "from", h.From), r.parseTime(&e.Until, "until", h.Until),
		parseDuration(&e.Takes, "takes", h.Takes), r.validateEvent(h))
	return e, err
}

// parseTime parses a date or a time, as for --from. An empty field leaves it zero.
func (r *Rollout) parseTime(into *time.Time, field, text string) (err error) {
	*into, err = term.Instant(field+":", text, cmp.Or(r.zone, time.UTC), time.Time{})
	return err
}

func parseDuration(into *time.Duration, field, text string) error {
	if text == "" {
		return nil
	}
	d, err := time.ParseDuration(text)
	if err != nil || d <= 0 {
		return fmt.Errorf("%s: %q is not a duration; write, for example, 45m or 2h30m", field, text)
	}
	*into = d
	return nil
}

// requiredFields returns, for each kind of event, the fields that it requires in addition to at.
func requiredFields() map[simulate.EventKind][]string {
	const cluster, member, wave = "cluster", "member", "wave"
	return map[simulate.EventKind][]string{
		simulate.MachineFails: {cluster}, simulate.ClusterSlow: {cluster, "takes"}, simulate.ClusterSick: {cluster},
		simulate.ClusterUnseen: {cluster}, simulate.ClusterWell: {cluster}, simulate.ClusterPaused: {cluster},
		simulate.ClusterResumed: {cluster}, simulate.ClusterClaimed: {cluster}, simulate.ClusterFreed: {cluster},
		simulate.OwnerDefers: {cluster, "until"}, simulate.ClusterLeaves: {cluster}, simulate.MemberSilent: {member},
		simulate.MemberBack: {member}, simulate.Approved: {wave, "by"}, simulate.Rejected: {wave, "by"},
		simulate.Promoted: {wave, "by"}, simulate.HubDown: nil, simulate.HubBack: nil, simulate.Frozen: {"name"},
		simulate.Thawed: {"name"}, simulate.PolicyPaused: nil, simulate.PolicyResumed: nil, simulate.TargetMoves: {"version"},
		simulate.RolloutCancelled: nil, simulate.TargetChanges: nil, simulate.CheckFails: {cluster, "name"},
		simulate.CheckPasses: {cluster, "name"}, simulate.ReleasePublished: {"version"}, simulate.ReleaseBlocked: {"version"},
		simulate.ReviewTakes: {cluster, "takes"},
	}
}

// optionalFields returns the fields that a kind uses if they are set. Every kind uses text.
func optionalFields(kind simulate.EventKind) []string {
	return map[simulate.EventKind][]string{
		simulate.Frozen: {"by", "cluster", "from", "until", "newClustersOnly"}, simulate.TargetMoves: {"architecture"},
		simulate.Approved: {"name", "until"}, simulate.Rejected: {"name", "until"}, simulate.ReleasePublished: {"name", "values"},
		simulate.RolloutCancelled: {"version"},
	}[kind]
}

// set returns the names of the fields that are set, other than at, kind and text.
func (h eventFields) set() []string {
	fields := map[string]bool{
		"cluster": h.Cluster != "", "member": h.Member != "", "wave": h.Wave != "", "by": h.By != "", "name": h.Name != "",
		"takes": h.Takes != "", "from": h.From != "", "until": h.Until != "", "version": h.Version != "",
		"architecture": h.Architecture != "", "newClustersOnly": h.NewClusters, "values": len(h.Values) > 0,
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(fields)), func(name string) bool { return !fields[name] })
}

// validateEvent rejects an event with missing or unused fields, or with a name that is not in this fleet.
func (r *Rollout) validateEvent(h eventFields) error {
	needs, known := requiredFields()[h.Kind]
	set, used := h.set(), slices.Concat([]string{"at", "kind"}, needs, optionalFields(h.Kind), []string{"text"})
	missing := slices.IndexFunc(needs, func(field string) bool { return !slices.Contains(set, field) })
	unused := slices.IndexFunc(set, func(field string) bool { return !slices.Contains(used, field) })
	switch {
	case h.At == "":
		return errors.New("at is missing; write, for example, 2026-12-07T18:00:00Z")
	case h.Kind == "":
		return errors.New("kind is missing; write, for example, MachineFails")
	case !known:
		kinds := slices.Sorted(maps.Keys(requiredFields()))
		return fmt.Errorf("kind %q is not known; use one of %s", h.Kind, text.List(kinds))
	case missing >= 0:
		return fmt.Errorf("%s is missing: %s needs it", needs[missing], h.Kind)
	case unused >= 0:
		return fmt.Errorf("%s has no effect on %s, whose fields are %s", set[unused], h.Kind, strings.Join(used, ", "))
	}
	return cmp.Or(r.checkNames(h), r.checkRelease(h), checkValues(h.Values))
}

func checkValues(values map[string]string) error {
	for _, name := range slices.Sorted(maps.Keys(values)) {
		if !fleetv1.IsImageName(values[name]) {
			return fmt.Errorf("values.%s: %q must be a name of letters, digits, single spaces and -._:/@+()[]%%~, for example ami-0a1b2c3d", name, values[name])
		}
	}
	return nil
}

// checkRelease rejects an event about a release that cannot have an effect.
func (r *Rollout) checkRelease(h eventFields) error {
	ofCatalog := h.Kind == simulate.ReleasePublished || h.Kind == simulate.ReleaseBlocked
	_, invalid := version.Parse(h.Version)
	switch {
	case !ofCatalog && (h.Kind != simulate.RolloutCancelled || h.Version == ""):
	case invalid != nil || version.OnlyMinor(h.Version) || !strings.HasPrefix(h.Version, "v"):
		return fmt.Errorf("version: %q must be a full version, for example v1.34.2", h.Version)
	case ofCatalog && len(r.catalogs) == 0, r.Hub.Rollout != nil:
		return fmt.Errorf("%s with a version needs a policy with target.follow, and its VersionCatalog", h.Kind)
	case h.Name != "" && model.Named(r.catalogs, h.Name) == nil:
		return fmt.Errorf("name: VersionCatalog %q is not in the files", h.Name)
	}
	return nil
}

// checkNames rejects a name that is not in this fleet.
func (r *Rollout) checkNames(h eventFields) error {
	if h.Cluster != "" && !slices.ContainsFunc(r.Fleet.Clusters, func(c policy.Cluster) bool { return c.Path == h.Cluster }) {
		return fmt.Errorf("cluster: %q is not in the plan; write <management cluster>/<namespace>/<name>", h.Cluster)
	}
	if _, there := r.Fleet.Members[h.Member]; h.Member != "" && !there {
		return fmt.Errorf("member: ManagementCluster %q is not in the inventory", h.Member)
	}
	if h.Wave != "" && !slices.ContainsFunc(r.Fleet.Waves, func(w policy.Wave) bool { return w.Name == h.Wave }) {
		return fmt.Errorf("wave: %q is not in the plan", h.Wave)
	}
	if h.Kind == simulate.ReviewTakes && !slices.ContainsFunc(r.Hub.Repositories, proposes) {
		return errors.New("ReviewTakes needs a ClusterRepository with pushBranch in the files")
	}
	if h.Kind == simulate.CheckFails || h.Kind == simulate.CheckPasses {
		return r.requireCheck(h.Name)
	}
	return nil
}

// requireCheck rejects a check that the rollout does not run. The error lists the others, since the default check is in no file.
func (r *Rollout) requireCheck(name string) error {
	var names []string
	for _, rule := range r.Policy.Spec.ChecksOf(r.Hub.Rollout, r.Hub.Checks) {
		names = append(names, rule.Name)
	}
	if slices.Contains(names, name) {
		return nil
	}
	if len(names) == 0 {
		return fmt.Errorf("name: %q is not a check of the rollout, which has none", name)
	}
	slices.Sort(names)
	return fmt.Errorf("name: %q is not a check of the rollout; available: %s", name, strings.Join(slices.Compact(names), ", "))
}
