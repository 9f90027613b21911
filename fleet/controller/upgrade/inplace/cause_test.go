// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inplace

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/policy"
)

func TestOnlyAttemptsThatLeaveTheNodeUnchangedAreLocal(t *testing.T) {
	failed := func(why string) protocol.Attempt { return protocol.Attempt{Count: 1, LastError: why} }
	const download, hook = `Download snap "k8s" (4002) from channel "stable" (unexpected EOF)`, `Run configure hook of "k8s" snap (dial tcp: timeout)`
	for name, c := range map[string]struct {
		attempt protocol.Attempt
		want    string
	}{
		"no attempt":                       {},
		"a drain":                          {failed(protocol.DrainTimedOut + " after 10m: pod shop/web is still terminating"), policy.ReasonDrainBlocked},
		"a drain without a taint":          {failed(protocol.DrainTimedOut + " after 10m: " + protocol.AwaitsControllerManager), ""},
		"no change":                        {failed(protocol.SnapCommandFailed("revision=4002", "n1", "exit status 1")), policy.ReasonRefreshNotStarted},
		"no request has arrived":           {protocol.Attempt{NotBegun: 2, LastError: "no route to host"}, policy.ReasonRefreshNotStarted},
		"no request after a failed change": {protocol.Attempt{Count: 1, NotBegun: 2, LastError: "no route to host"}, ""},
		"a download":                       {failed(download), policy.ReasonStoreUnreachable},
		"a download and a hook":            {failed(download + "; " + hook), ""},
		"a hook that names the store":      {failed(`Run configure hook of "k8s" snap (unable to contact snap store)`), ""},
	} {
		if diff := cmp.Diff(c.want, localCause(c.attempt)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
