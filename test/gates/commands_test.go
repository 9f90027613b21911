// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package gates_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/cli"
	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/clitest"
)

// try runs a command, and returns its output and exit code.
func (f *fleet) try(line string) (stdout, stderr string, code int) {
	var out, warnings bytes.Buffer
	f.commands++
	code = cli.Dependencies{
		Connect: func(cfg *rest.Config) (client.WithWatch, error) { return clitest.ConnectTo(f.Env, cfg) },
		Now:     f.Clock.Now, Suffix: func() string { return strconv.Itoa(f.commands) },
	}.Run(f.t.Context(), strings.Fields("windlass "+line), &out, &warnings)
	return out.String(), warnings.String(), code
}

// windlass returns the standard output of a command that must not fail. The exit code 2 only reports that action is required.
func (f *fleet) windlass(line string) string {
	f.t.Helper()
	stdout, stderr, code := f.try(line)
	if code != 0 && code != 2 {
		f.fatalf("windlass %s exits with code %d:\n%s%s", line, code, stdout, stderr)
	}
	return stdout
}

// condition is a start condition that explain shows as not met.
type condition struct{ name, why string }

var (
	rolloutHeading = regexp.MustCompile(`(?m)^Its? `)
	unmetCondition = regexp.MustCompile(`(?m)^  not met  (.*)\n((?: {13}.*\n)+)`)
)

// explanation returns what explain prints about held in the newest rollout of k8s.
func (f *fleet) explanation() string {
	for _, part := range rolloutHeading.Split(f.windlass("explain held --all"), -1) {
		if heading, _, _ := strings.Cut(part, ".\n"); strings.Contains(heading, f.rollout("k8s").Name) {
			part, _, _ = strings.Cut(part, "\n\n")
			if part != f.explained {
				f.t.Logf("at %s, explain prints: … %s", f.in(0), part)
			}
			f.explained = part
			return part
		}
	}
	return ""
}

func (f *fleet) unmetConditions() (all []condition) {
	for _, match := range unmetCondition.FindAllStringSubmatch(f.explanation()+"\n", -1) {
		all = append(all, condition{name: match[1], why: match[2]})
	}
	return all
}

// requiredActions returns those that status lists.
func (f *fleet) requiredActions() []advice.Item {
	var status struct {
		Required []advice.Item `json:"required"`
	}
	f.must(json.Unmarshal([]byte(f.windlass("status -o json")), &status))
	return status.Required
}

// requiresAction reports whether status lists an action for a policy.
func (f *fleet) requiresAction(_, policy, _ string) bool {
	return slices.ContainsFunc(f.requiredActions(), func(item advice.Item) bool { return item.Policy == policy })
}

// plannedEnds returns when plan expects each cluster to have the wanted version. A cluster without a time is missing.
func (f *fleet) plannedEnds() map[string]time.Time {
	out := []byte(f.windlass("plan --policy k8s -o json"))
	var series struct {
		Steps []forecast.StepSummary `json:"steps"`
	}
	if f.must(json.Unmarshal(out, &series)); series.Steps == nil { // A fixed version has one rollout.
		series.Steps = []forecast.StepSummary{{Version: cmp.Or(f.setup.want, patch)}}
		f.must(json.Unmarshal(out, &series.Steps[0].Plan))
	}
	ends := map[string]time.Time{}
	for _, step := range series.Steps {
		if step.Version != cmp.Or(f.setup.want, patch) {
			continue
		}
		for _, wave := range step.Plan.Waves {
			for _, c := range wave.Clusters {
				ends[path.Base(c.Path)] = c.End
			}
		}
	}
	return ends
}
