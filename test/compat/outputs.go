// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/yaml"
)

// The types of this file read the output as a user's program does. They omit messages and warnings, which may change.

// outputFacts returns the decisions in the output of a subcommand. plan and simulate must print JSON.
func outputFacts(subcommand string, out []byte) ([]string, error) {
	switch subcommand {
	case "plan", "simulate":
		return documentFacts(out, forecastFacts)
	case "policy":
		return documentFacts(out, draftFacts)
	}
	return nil, nil
}

func documentFacts(out []byte, describe func(json.RawMessage) ([]string, error)) (facts []string, err error) {
	decoder := yaml.NewYAMLOrJSONDecoder(bytes.NewReader(out), len(out)+1)
	for {
		var document json.RawMessage
		if err := decoder.Decode(&document); errors.Is(err, io.EOF) {
			return facts, nil
		} else if err != nil {
			return nil, err
		}
		if len(document) == 0 { // It has only comments.
			continue
		}
		own, err := describe(document)
		if err != nil {
			return nil, err
		}
		facts = append(facts, own...)
	}
}

// draftFacts returns the names in a drafted object.
func draftFacts(document json.RawMessage) ([]string, error) {
	var o struct {
		Kind     string
		Metadata struct{ Name string }
	}
	err := json.Unmarshal(document, &o)
	return []string{"drafts " + o.Kind + " " + o.Metadata.Name}, err
}

// forecastFacts reads the forecast of one rollout, or of a policy with several.
func forecastFacts(document json.RawMessage) ([]string, error) {
	var series struct {
		Policy string
		Steps  []struct {
			Policy, Version, Phase string
			Plan, Simulation       rollout
		}
		Versions map[string]int
	}
	if err := json.Unmarshal(document, &series); err != nil {
		return nil, err
	}
	if series.Versions == nil {
		var single rollout
		err := json.Unmarshal(document, &single)
		return prefixed(single.Policy+" "+single.Version+" ", single.facts()), err
	}
	var facts []string
	for i, step := range series.Steps {
		own := slices.Concat([]string{"ends as " + step.Phase}, step.Plan.facts(), step.Simulation.facts())
		facts = append(facts, prefixed(fmt.Sprintf("#%d %s %s ", i+1, step.Policy, step.Version), own)...)
	}
	for _, version := range slices.Sorted(maps.Keys(series.Versions)) {
		facts = append(facts, fmt.Sprintf("%s leaves %d at %s", series.Policy, series.Versions[version], version))
	}
	return facts, nil
}

// rollout is the plan or the simulation of a rollout.
type rollout struct {
	Policy, Version, Phase string
	Terms                  []struct {
		Name                                   string
		MaxConcurrency, MaxFailures, Approvals int
	}
	Waves []struct {
		Name              string
		Succeeded, Failed int
		Clusters          []struct {
			Path, Reason string
			Start        time.Time
		}
	}
	Trials          []struct{ Cluster, Artifact string }
	NotSuited, Late []struct{ Path, Reason string }
	Templates       []struct {
		From, To string
		Objects  []string
	}
	Variables []struct {
		Name, From, To string
		Clusters       []string
	}
	Repositories []struct{ Commits []commit }
}

type commit struct {
	Cluster, Reason string
	Edits           []struct {
		File, To string
		Line     int
	}
}

func (r rollout) facts() (facts []string) {
	if r.Phase != "" {
		facts = append(facts, "ends as "+r.Phase)
	}
	for _, t := range r.Terms {
		facts = append(facts, fmt.Sprintf("wave %s allows %d at once and %d failures, and needs %d approvals",
			t.Name, t.MaxConcurrency, t.MaxFailures, t.Approvals))
	}
	for _, t := range r.Trials {
		facts = append(facts, t.Cluster+" tries "+t.Artifact)
	}
	for _, c := range slices.Concat(r.NotSuited, r.Late) {
		facts = append(facts, c.Path+" is not upgraded: "+c.Reason)
	}
	return slices.Concat(facts, r.waveFacts(), r.changeFacts())
}

// waveFacts has the day of each start, which shows the effect of windows, soaks and minAge, but not of the estimates.
func (r rollout) waveFacts() (facts []string) {
	for _, w := range r.Waves {
		if w.Succeeded+w.Failed > 0 {
			facts = append(facts, fmt.Sprintf("wave %s has %d succeeded and %d failed", w.Name, w.Succeeded, w.Failed))
		}
		for _, c := range w.Clusters {
			verdict := "starts on " + c.Start.UTC().Format(time.DateOnly)
			if c.Start.IsZero() {
				verdict = "waits with " + c.Reason
			}
			facts = append(facts, fmt.Sprintf("%s in wave %s %s", c.Path, w.Name, verdict))
		}
	}
	return facts
}

func (r rollout) changeFacts() (facts []string) {
	for _, t := range r.Templates {
		facts = append(facts, fmt.Sprintf("changes %s to %s in %s", t.From, t.To, strings.Join(t.Objects, ", ")))
	}
	for _, v := range r.Variables {
		facts = append(facts, fmt.Sprintf("changes %s from %s to %s in %s", v.Name, v.From, v.To, strings.Join(v.Clusters, ", ")))
	}
	for _, repository := range r.Repositories {
		for _, c := range repository.Commits {
			if c.Reason != "" {
				facts = append(facts, "commit for "+c.Cluster+" is refused: "+c.Reason)
			}
			for _, e := range c.Edits {
				facts = append(facts, fmt.Sprintf("commit for %s writes %s to %s:%d", c.Cluster, e.To, e.File, e.Line))
			}
		}
	}
	return facts
}
