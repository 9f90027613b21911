// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hub_test

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"runtime"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	"github.com/onsi/ginkgo/v2/types"
	. "github.com/onsi/gomega"
)

// scenario is a spec that mostly waits for clusters, and therefore runs concurrently with others against one hub. It has
// its own clusters and policies, and its own Gomega, which stops it at the first failure.
type scenario struct {
	text string
	test func(ctx context.Context, g Gomega)
}

// launch runs a scenario in the background, and returns a channel that receives its result.
func (s scenario) launch(ctx context.Context) <-chan error {
	end := make(chan error, 1)
	go func() {
		failure := errors.New("the story was broken off")
		defer func() { end <- failure }() // This also runs after a failure.
		g := NewGomega(func(message string, skip ...int) {
			failure = fmt.Errorf("%s\n%s", types.NewCodeLocation(skip[0]+1), message)
			runtime.Goexit()
		})
		setTimeouts(g)
		s.test(ctx, g)
		failure = nil
	}()
	return end
}

// focused reports whether a scenario matches the Ginkgo focus. Without a focus, all do.
func focused(text string) bool {
	suite, _ := GinkgoConfiguration()
	return len(suite.FocusStrings) == 0 || slices.ContainsFunc(suite.FocusStrings, func(focus string) bool {
		return regexp.MustCompile(focus).MatchString("a hub with many policies at once " + text)
	})
}

// setTimeouts sets timeouts that are long enough for real binaries on a slow machine.
func setTimeouts(g Gomega) {
	g.EnforceDefaultTimeoutsWhenUsingContexts()
	g.SetDefaultEventuallyTimeout(5 * time.Minute)
	g.SetDefaultEventuallyPollingInterval(500 * time.Millisecond)
	g.SetDefaultConsistentlyPollingInterval(250 * time.Millisecond)
	g.SetDefaultConsistentlyDuration(3 * time.Second)
}

var _ = Describe("a hub with many policies at once", Ordered, ContinueOnFailure, func() {
	scenarios := []scenario{
		{"runs checks with Prometheus and the Kubernetes controllers, and finds obstacles to an upgrade", checks},
		{"lets only one of two policies claim a cluster, and reports the holder on both sides", oneHolder},
		{"counts no attempt that never reached a machine", undeliveredRequest},
		{"names the client that keeps overwriting its annotations", changedByOther},
		{"continues without an unreachable management cluster, and resumes and cleans up there when it is reachable again", outage},
		{"rejects a misspelled field, and does not act on a stored object that has one", misspelledFields},
		{"plans while a calendar is closed and reports the next window, starts when it opens, and stops when it closes", closed},
		{"stops the clusters that a Freeze covers at the next machine, until it is deleted", freeze},
		{"refreshes machines that are already at the target when refreshedAfter is set", refreshedAgain},
		{"leaves Canonical's annotation to the agent", canonicalAnnotation},
		{"closes a stored invalid calendar, and stops only the policies that reference it", storedInvalidCalendar},
	}
	ends := map[string]<-chan error{}

	BeforeAll(func() {
		ctx, cancel := context.WithTimeout(context.Background(), 12*time.Minute) // A stuck scenario times out before the suite does.
		DeferCleanup(cancel)
		for _, s := range scenarios {
			if focused(s.text) {
				ends[s.text] = s.launch(ctx)
			}
		}
	})
	for _, s := range scenarios {
		It(s.text, func() { Expect(<-ends[s.text]).To(Succeed()) })
	}
})
