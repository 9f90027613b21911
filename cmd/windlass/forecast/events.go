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

// eventReader knows what the events of a file may name.
type eventReader struct {
	series *Series
	zone   *time.Location

	clusters, members, waves, checks, freezes []string
}

// newEventReader takes the names from the plan of a policy with one version. Other plans depend on the events, so there any name of
// the inventory and of the policies is valid.
func newEventReader(s *Series, zone *time.Location) *eventReader {
	r := &eventReader{series: s, zone: zone}
	if !s.chosen().Spec.Target.HasSteps() {
		step := s.firstStep(s.chosen())
		r.clusters = namesOf(step.Fleet.Clusters, func(c policy.Cluster) string { return c.Path })
		r.members = slices.Collect(maps.Keys(step.Fleet.Members))
		r.waves = namesOf(step.Fleet.Waves, func(w policy.Wave) string { return w.Name })
		r.checks = namesOf(step.Policy.Spec.ChecksOf(step.Hub.Rollout, step.Hub.Checks), checkName)
		r.freezes = namesOf(step.Fleet.Freezes, func(f policy.Freeze) string { return f.Name })
		return r
	}
	r.clusters = namesOf(s.state.WorkloadClusters, (*fleetv1.WorkloadCluster).Path)
	r.members = slices.Collect(maps.Keys(s.members))
	r.freezes = namesOf(s.objects.Freezes, (*fleetv1.Freeze).GetName)
	r.waves = []string{fleetv1.WaveCanaries, fleetv1.WaveCatchUp}
	for _, p := range s.state.Policies {
		r.waves = append(r.waves, namesOf(p.Spec.WavesOrDefault(), func(w fleetv1.Wave) string { return w.Name })...)
		r.checks = append(r.checks, namesOf(p.Spec.ChecksOf(nil, s.objects.Checks), checkName)...)
	}
	return r
}

func checkName(c fleetv1.PolicyCheck) string { return c.Name }

func namesOf[T any](list []T, name func(T) string) (names []string) {
	for _, item := range list {
		names = append(names, name(item))
	}
	return names
}

// ReadEvents reads a list of events from a YAML file. The zone applies to times without an offset. The error names the event and the
// field, and suggests a valid value. A cluster or management cluster that is not in the rollout is an error, too.
func (s *Series) ReadEvents(path string, zone *time.Location) ([]simulate.Event, error) {
	r := newEventReader(s, zone)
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
func (r *eventReader) checkFreezeRemovals(path string, events []simulate.Event) error {
	for i, thaw := range events {
		if thaw.Kind != simulate.Thawed {
			continue
		}
		names := slices.Clone(r.freezes)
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
func (r *eventReader) event(data []byte) (simulate.Event, error) {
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
	var atErr, fromErr, untilErr, takesErr error
	e.At, atErr = term.Instant("at:", h.At, r.zone, time.Time{})
	e.From, fromErr = term.Instant("from:", h.From, r.zone, time.Time{})
	e.Until, untilErr = term.Instant("until:", h.Until, r.zone, time.Time{})
	if e.Takes, _ = time.ParseDuration(h.Takes); h.Takes != "" && e.Takes <= 0 {
		takesErr = fmt.Errorf("takes: %q is not a duration; write, for example, 45m or 2h30m", h.Takes)
	}
	return e, errors.Join(atErr, fromErr, untilErr, takesErr, r.validateEvent(h))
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
func (r *eventReader) validateEvent(h eventFields) error {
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
func (r *eventReader) checkRelease(h eventFields) error {
	ofCatalog := h.Kind == simulate.ReleasePublished || h.Kind == simulate.ReleaseBlocked
	_, invalid := version.Parse(h.Version)
	switch {
	case !ofCatalog && (h.Kind != simulate.RolloutCancelled || h.Version == ""):
	case invalid != nil || version.OnlyMinor(h.Version) || !strings.HasPrefix(h.Version, "v"):
		return fmt.Errorf("version: %q must be a full version, for example v1.34.2", h.Version)
	case ofCatalog && len(r.series.state.Catalogs) == 0, !r.series.chosen().Spec.Target.HasSteps():
		return fmt.Errorf("%s with a version needs a policy with target.follow, and its VersionCatalog", h.Kind)
	case h.Name != "" && model.Named(r.series.state.Catalogs, h.Name) == nil:
		return fmt.Errorf("name: VersionCatalog %q is not in the files", h.Name)
	}
	return nil
}

// checkNames rejects a name that is not in this fleet.
func (r *eventReader) checkNames(h eventFields) error {
	isResult := h.Kind == simulate.CheckFails || h.Kind == simulate.CheckPasses
	switch {
	case h.Cluster != "" && !slices.Contains(r.clusters, h.Cluster):
		return fmt.Errorf("cluster: %q is not in the plan; write <management cluster>/<namespace>/<name>", h.Cluster)
	case h.Member != "" && !slices.Contains(r.members, h.Member):
		return fmt.Errorf("member: ManagementCluster %q is not in the inventory", h.Member)
	case h.Wave != "" && !slices.Contains(r.waves, h.Wave):
		return fmt.Errorf("wave: %q is not in the plan", h.Wave)
	case h.Kind == simulate.ReviewTakes && !slices.ContainsFunc(r.series.state.Repositories, proposes):
		return errors.New("ReviewTakes needs a ClusterRepository with pushBranch in the files")
	case !isResult, slices.Contains(r.checks, h.Name):
		return nil
	case len(r.checks) == 0:
		return fmt.Errorf("name: %q is not a check of the rollout, which has none", h.Name)
	}
	available := slices.Compact(slices.Sorted(slices.Values(r.checks))) // The default check is in no file.
	return fmt.Errorf("name: %q is not a check of the rollout; available: %s", h.Name, strings.Join(available, ", "))
}

func chronological(events []simulate.Event) []simulate.Event {
	return slices.SortedStableFunc(slices.Values(events), func(a, b simulate.Event) int { return a.At.Compare(b.At) })
}
