// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"errors"
	"fmt"
	"sync"

	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/window"
)

// maxCachedCalendars limits how many compiled calendars are cached.
const maxCachedCalendars = 4096

// Calendars caches compiled calendars by object, generation and time zone. The zero value is ready for use; nil caches
// nothing. It is safe for concurrent use.
type Calendars struct {
	mu    sync.Mutex
	cache map[compiledKey]compiled
}

type compiledKey struct {
	uid  types.UID
	zone string
}

type compiled struct {
	generation int64
	hours      *window.Calendar
	err        error
}

// Compile compiles a calendar. The time zone is used only for one with timeZoneFrom: Cluster. The error names each
// invalid field, its value and an accepted form. Such a calendar stays closed.
func (c *Calendars) Compile(cal *fleetv1.MaintenanceCalendar, zone string) (*window.Calendar, error) {
	if c == nil || cal.UID == "" {
		return compile(cal, zone)
	}
	if cal.Spec.TimeZoneFrom != fleetv1.TimeZoneFromCluster {
		zone = ""
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	key := compiledKey{cal.UID, zone}
	if found, ok := c.cache[key]; ok && found.generation == cal.Generation {
		return found.hours, found.err
	}
	if c.cache == nil || len(c.cache) >= maxCachedCalendars {
		c.cache = map[compiledKey]compiled{}
	}
	hours, err := compile(cal, zone)
	c.cache[key] = compiled{cal.Generation, hours, err}
	return hours, err
}

func compile(cal *fleetv1.MaintenanceCalendar, zone string) (*window.Calendar, error) {
	s := &cal.Spec
	switch {
	case s.WhyUnknown() != "":
		return nil, errors.New(s.WhyUnknown())
	case s.TimeZoneFrom != "" && s.TimeZoneFrom != fleetv1.TimeZoneFromCluster:
		return nil, fmt.Errorf("spec.timeZoneFrom: %q is not supported; use Cluster", s.TimeZoneFrom)
	case s.TimeZoneFrom != "" && s.TimeZone != nil:
		return nil, errors.New("spec.timeZone: cannot be combined with timeZoneFrom; omit both for UTC")
	case s.TimeZone != nil && *s.TimeZone == "":
		return nil, errors.New("spec.timeZone: must not be empty, for example Europe/Berlin; omit it for UTC")
	}
	if _, err := selectorOf("spec.clusterSelector", s.ClusterSelector, false); err != nil {
		return nil, err
	}
	hours, _, err := window.Compile(WindowSpec(s, zone))
	if problems := window.Problems(nil); errors.As(err, &problems) {
		for i := range problems {
			problems[i].Field = "spec." + problems[i].Field
		}
		return nil, problems
	}
	return hours, err
}

// WindowSpec converts a calendar for package window. zone is used only with timeZoneFrom: Cluster.
func WindowSpec(s *fleetv1.MaintenanceCalendarSpec, zone string) window.Spec {
	spec := window.Spec{TimeZone: zone}
	if s.TimeZoneFrom != fleetv1.TimeZoneFromCluster {
		spec.TimeZone = value(s.TimeZone)
	}
	for _, w := range s.Windows {
		spec.Windows = append(spec.Windows, window.Recurrence{
			Schedule: string(value(w.Schedule)), RRule: string(value(w.RRule)), Duration: value(w.Duration).Duration,
		})
	}
	for _, x := range s.Exclusions {
		spec.Exclusions = append(spec.Exclusions, window.Exclusion{
			Schedule: string(value(x.Schedule)), RRule: string(value(x.RRule)), Duration: value(x.Duration).Duration,
			From: string(value(x.From)), To: string(value(x.To)),
		})
	}
	return spec
}

// WrongCalendar returns a message about the first missing or invalid calendar of a policy, or an empty string if all
// are valid.
func (c *Calendars) WrongCalendar(
	spec *fleetv1.RolloutPolicySpec, namespace string, calendars []*fleetv1.MaintenanceCalendar,
) string {
	if len(spec.Calendars)+len(spec.CalendarsByCluster) == 0 && !value(spec.AnyTime) && len(spec.PatchedBy) == 0 {
		return noCalendar
	}
	byName := ByName(calendars)
	for i, name := range spec.Calendars {
		cal := byName[name]
		if cal == nil {
			return fmt.Sprintf("spec.calendars[%d]: %s", i, notFound(name, namespace))
		}
		if _, err := c.Compile(cal, ""); err != nil {
			return fmt.Sprintf("spec.calendars[%d]: %s", i, invalid(name, err))
		}
	}
	return ""
}

// noCalendar is the message for a policy with neither calendars nor anyTime.
const noCalendar = "spec.calendars: is required, for example [eu-nights], or " +
	"anyTime: true in place of calendars"

func notFound(name, namespace string) string {
	return fmt.Sprintf("there is no MaintenanceCalendar %q in namespace %q, so it is closed; create it, or reference another",
		name, namespace)
}

func invalid(name string, err error) string {
	return fmt.Sprintf("MaintenanceCalendar %s cannot be read, so it is closed: %v", name, err)
}

// value dereferences p, and returns the zero value if p is nil.
func value[T any](p *T) T {
	if p == nil {
		return *new(T)
	}
	return *p
}

// ByName indexes objects of one namespace by their names.
func ByName[T interface{ GetName() string }](objects []T) map[string]T {
	byName := make(map[string]T, len(objects))
	for _, o := range objects {
		byName[o.GetName()] = o
	}
	return byName
}
