// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package fleet_test

import (
	"net/netip"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/windlass-dev/windlass/engine/outbound"
	"github.com/windlass-dev/windlass/fleet"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

func completeOptions(t *testing.T) fleet.Options {
	t.Helper()
	hub := fakeapi.Hub(t).Build()
	members := &member.Provider{}
	return fleet.Options{
		Clock: clocktesting.NewFakeClock(fakeapi.Start), Hub: hub, Live: hub, Server: "https://hub.example.com",
		Members: members, Health: members, Events: events.NewFakeRecorder(0), MayWrite: func() error { return nil },
		HubID: "hub", HubNamespace: "windlass-system", KeepRecords: time.Hour,
		Outbound: outbound.Rules{Allow: []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}}, SnapFolders: []string{"/var/snaps"},
	}
}

func TestNewNamesAMissingDependency(t *testing.T) {
	var optional []string
	for field := range reflect.TypeFor[fleet.Options]().Fields() {
		o := completeOptions(t)
		reflect.ValueOf(&o).Elem().FieldByName(field.Name).SetZero()
		if _, err := fleet.New(o); err == nil {
			optional = append(optional, field.Name)
		} else if !strings.HasSuffix(err.Error(), "lack "+field.Name) {
			t.Errorf("without %s, the error is %q", field.Name, err)
		}
	}
	if diff := cmp.Diff([]string{"Outbound", "SnapFolders"}, optional); diff != "" {
		t.Errorf("optional fields (-want +got):\n%s", diff)
	}
}

// A nil field often turns a rule off, so a field that is added to a controller must be set by New or listed here.
func TestNewLeavesOnlyTheTransportsAtTheirDefaults(t *testing.T) {
	set, err := fleet.New(completeOptions(t))
	if err != nil {
		t.Fatal(err)
	}
	var unset []string
	for controller, pointer := range reflect.ValueOf(set).Elem().Fields() {
		for field, value := range pointer.Elem().Fields() {
			if field.IsExported() && value.IsZero() {
				unset = append(unset, controller.Name+"."+field.Name)
			}
		}
	}
	want := []string{"Catalogs.Timeout", "Upgrades.Connect", "Upgrades.OpenBranch", "Checks.Connect"}
	if diff := cmp.Diff(want, unset); diff != "" {
		t.Errorf("fields without a value (-want +got):\n%s", diff)
	}
}
