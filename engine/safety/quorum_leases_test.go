// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package safety_test

import (
	"errors"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/engine/safety"
)

func TestAPeerIsAliveOnlyIfItsLeaseHasJustChanged(t *testing.T) {
	// read is at a second of the test. A restart takes the place of a read.
	type read struct {
		second  int
		renewal string
		err     error
		restart bool
	}
	timeout, forbidden := errors.New("i/o timeout"), apierrors.NewForbidden(schema.GroupResource{}, "c", errors.New("no"))
	renewed := []read{{second: 0, renewal: "12:00"}, {second: 1, renewal: "12:01"}}
	for name, c := range map[string]struct {
		reads []read
		now   int
		want  safety.Reason
	}{
		"nothing was read":                 {nil, 0, safety.Unconfirmed},
		"one read shows nothing":           {renewed[:1], 0, safety.Unconfirmed},
		"it has changed":                   {renewed, 1, ""},
		"its clock has gone back":          {[]read{{second: 0, renewal: "12:00"}, {second: 1, renewal: "09:00"}}, 1, ""},
		"the change is just recent enough": {renewed, 15, ""},
		"the change is too old":            {renewed, 16, safety.Unconfirmed},
		"it may have changed long ago":     {[]read{{second: 0, renewal: "12:00"}, {second: 60, renewal: "12:01"}}, 60, safety.Unconfirmed},
		"it has not changed for long":      {[]read{{second: 0, renewal: "12:00"}, {second: 30, renewal: "12:00"}}, 30, safety.Unhealthy},
		"it was refreshed since":           {append(renewed[:2:2], read{restart: true}), 2, safety.Unconfirmed},
		"it has changed after the refresh": {append(renewed[:2:2], read{restart: true}, read{second: 3, renewal: "12:02"}), 3, ""},
		"it has no Lease":                  {[]read{{second: 0}, {second: 30}}, 30, safety.Unhealthy},
		"its Lease was created":            {[]read{{second: 0}, {second: 1, renewal: "12:00"}}, 1, ""},
		"its Lease was deleted":            {[]read{{second: 0, renewal: "12:00"}, {second: 1}}, 1, safety.Unconfirmed},
		"Leases may not be read":           {[]read{{second: 0, err: forbidden}}, 0, ""},
		"one read has failed":              {append(renewed[:2:2], read{second: 2, err: timeout}), 2, safety.Unconfirmed},
		"reads keep failing":               {[]read{{second: 0, err: timeout}, {second: 30, err: timeout}}, 30, safety.Unreadable},
		"the conditions have caught up":    {[]read{{second: 0, err: timeout}, {second: 90, err: timeout}, {second: 180, err: timeout}}, 180, ""},
		"a read in between has succeeded":  {[]read{{second: 0, err: timeout}, {second: 170}, {second: 180, err: timeout}}, 180, safety.Unconfirmed},
	} {
		t.Run(name, func(t *testing.T) {
			start := time.Date(2027, 1, 4, 0, 0, 0, 0, time.UTC)
			var s safety.Samples
			for _, r := range c.reads {
				if r.restart {
					s = s.WithRestart("c")
				} else {
					s = s.With(map[string]protocol.NodeLease{"c": {Renewal: r.renewal}}, r.err, start.Add(time.Duration(r.second)*time.Second))
				}
			}
			got := s.Check([]capi.Machine{{NodeName: "c"}}, start.Add(time.Duration(c.now)*time.Second))
			if diff := cmp.Diff(c.want, got.Reason); diff != "" {
				t.Errorf("(-want +got):\n%s\n%s", diff, got.Message)
			}
		})
	}
}

func TestTheLimitsScaleWithTheDurationOfALease(t *testing.T) {
	for name, c := range map[string]struct {
		leaseSeconds, secondsAfterRenewal int
		want                              safety.Reason
	}{
		"a renewal counts for one and a half intervals": {120, 44, ""},
		"the next one is awaited":                       {120, 45, safety.Unconfirmed},
		"two missed renewals are a normal wait":         {120, 89, safety.Unconfirmed},
		"three are not":                                 {120, 90, safety.Unhealthy},
		"a short Lease has the limits of the default":   {4, 14, ""},
	} {
		t.Run(name, func(t *testing.T) {
			renewed := time.Date(2027, 1, 4, 0, 0, 0, 0, time.UTC)
			now := renewed.Add(time.Duration(c.secondsAfterRenewal) * time.Second)
			lease := func(renewal string) map[string]protocol.NodeLease {
				return map[string]protocol.NodeLease{"c": {Renewal: renewal, Duration: time.Duration(c.leaseSeconds) * time.Second}}
			}
			s := safety.Samples{}.With(lease("a"), nil, renewed.Add(-time.Second)).With(lease("b"), nil, renewed).With(lease("b"), nil, now)
			if diff := cmp.Diff(c.want, s.Check([]capi.Machine{{NodeName: "c"}}, now).Reason); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
