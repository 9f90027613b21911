// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
)

func TestRuns(t *testing.T) {
	const stable, edge, file, current = "channel=1.33/stable", "channel=1.33/edge", "localPath=/snaps/k8s.snap", "v1.33.9"
	type annotations = map[string]string
	record := func(target, version, revision string) annotations {
		return annotations{protocol.InstalledKey: protocol.Installed{Target: target, Version: version, Revision: revision}.Format()}
	}
	var (
		patch    = capi.Want{Target: stable, Version: current}
		minor    = capi.Want{Target: stable, Version: "v1.33"}
		again    = capi.Want{Target: stable, Version: current, Refresh: true}
		followed = capi.Want{Target: stable, Version: current, Revision: "999"}
		fixed    = capi.Want{Target: "revision=999", Version: current}
		local    = capi.Want{Target: file, Version: current}
		release  = protocol.Provider.Release
	)
	for name, c := range map[string]struct {
		target                capi.Want
		kubelet, nodeRevision string
		annotations           annotations
		want                  bool
	}{
		"a new machine":                     {patch, current, "", nil, true},
		"a later patch":                     {patch, "v1.33.10", "", nil, true},
		"an older release from a template":  {patch, current, "", annotations{release: edge}, true},
		"an earlier patch of the channel":   {patch, "v1.33.4", "", record(stable, "v1.33.4", ""), false},
		"the version from another channel":  {patch, current, "", record(edge, current, ""), false},
		"any version from another channel":  {patch, current, "", record(edge, "", ""), false},
		"another channel, without a record": {patch, current, "", annotations{release: edge, protocol.Own.Status: "done"}, false},
		"upgraded since another channel":    {patch, current, "", record(edge, "v1.33.4", ""), true},
		"the version by revision":           {patch, current, "", record("revision=999", current, "999"), true},
		"a refresh without a result":        {patch, current, "", annotations{protocol.Own.To: stable, protocol.AttemptKey: `{"sentAt":"2026-12-01T00:00:00Z"}`}, false},
		"a request without a result":        {patch, current, "", annotations{protocol.RequestKey: "{}"}, false},
		"any patch, not refreshed":          {minor, current, "", nil, false},
		"any patch, refreshed":              {minor, current, "", record(stable, "", ""), true},
		"a required refresh is missing":     {again, current, "", annotations{release: stable}, false},
		"a required refresh is recorded":    {again, current, "", record(stable, current, ""), true},
		"a file that a template names":      {local, current, "", annotations{release: file}, false},
		"a file from an earlier engine":     {local, current, "", annotations{release: file, protocol.Own.Status: "done"}, true},
		"a file from the providers":         {local, current, "", annotations{release: file, protocol.Provider.Status: "done"}, true},
		"an unreadable record":              {local, current, "", annotations{release: file, protocol.Own.Status: "done", protocol.InstalledKey: "?"}, false},
		"an unknown revision":               {followed, current, "", record(stable, current, ""), false},
		"a recorded revision":               {followed, current, "", record(stable, current, "999"), true},
		"the Node contradicts the record":   {followed, current, "998", record(stable, current, "999"), false},
		"a later revision":                  {followed, current, "1000", nil, true},
		"a later patch of unknown revision": {followed, "v1.33.10", "", nil, true},
		"a later revision of an old minor":  {followed, "v1.32.9", "1000", nil, false},
		"the revision of a file":            {followed, current, "x1", nil, false},
		"a fixed revision":                  {fixed, current, "999", nil, true},
		"later than a fixed revision":       {fixed, current, "1000", nil, false},
	} {
		t.Run(name, func(t *testing.T) {
			m := capi.Machine{Annotations: c.annotations, KubeletVersion: c.kubelet}
			got := m.Runs(c.target, c.nodeRevision)
			if diff := cmp.Diff(c.want, got.Good()); diff != "" {
				t.Errorf("%s (-want +got):\n%s", got.Message, diff)
			}
		})
	}
}
