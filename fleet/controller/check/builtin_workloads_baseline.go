// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"fmt"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

const daemonSet = "DaemonSet"

// baseline is a stored baseline, matched with the workloads that exist now.
type baseline struct {
	// stored is nil if there is none. Every workload must then be available.
	stored *fleetv1.Baseline
	// pods has the earlier state of each current workload that had one.
	pods    map[string]fleetv1.WorkloadPods
	deleted []fleetv1.WorkloadPods
}

// newBaseline matches workloads by name, so that one that was reinstalled, even as another kind, is compared with its predecessor.
func newBaseline(stored *fleetv1.Baseline, subjects []judgedWorkload) baseline {
	b := baseline{stored: stored, pods: map[string]fleetv1.WorkloadPods{}}
	if stored == nil {
		return b
	}
	exists, created := map[string]bool{}, map[string]string{}
	for _, previous := range stored.Workloads {
		b.pods[objectOf(previous)] = previous
	}
	for _, s := range subjects {
		if exists[s.Object] = true; b.pods[s.Object].Name == "" {
			created[s.pods.Name] = s.Object
		}
	}
	for _, previous := range stored.Workloads {
		switch successor := created[previous.Name]; {
		case exists[objectOf(previous)]:
		case successor != "":
			b.pods[successor] = previous
		case previous.Available > 0:
			b.deleted = append(b.deleted, previous)
		}
	}
	return b
}

// withDamage compares with the state at the start of the upgrade instead of the last good one, so that only new damage holds a repair.
func (b baseline) withDamage() baseline {
	if b.stored != nil {
		for _, damaged := range b.stored.Damaged {
			b.pods[objectOf(damaged)] = damaged
		}
	}
	return b
}

func objectOf(w fleetv1.WorkloadPods) string { return w.Kind + " " + w.Name }

// regression describes how a subject is worse than before; empty if it is not. A workload is worse if it has fewer available Pods and also
// lacks more, so that scaling it up or down alone changes nothing.
func (b baseline) regression(s judgedWorkload) string {
	previous, known := b.pods[s.Object]
	switch available := s.pods.Available + s.excused; {
	case !known && b.exempts(s), s.excused > 0 && available >= s.pods.Desired:
		return ""
	case !known:
		return s.Problem
	case available >= previous.Available:
		return ""
	case s.pods.Kind == daemonSet && s.pods.Desired == 0:
		return "matches no node, and had " + text.Count(previous.Available, "Pod")
	case available > 0 && s.pods.Desired-available <= previous.Desired-previous.Available:
		return ""
	}
	return s.Problem
}

// exempts reports whether a subject without recorded Pods is new, or had its problem before.
func (b baseline) exempts(s judgedWorkload) bool {
	return b.stored != nil && (s.created.After(fleetv1.Instant(b.stored.Newest)) || slices.Contains(b.stored.Exceptions, s.hash()))
}

func (b baseline) compare(subjects []judgedWorkload) Result {
	var findings []fleetv1.Finding
	available, degraded := 0, 0
	for _, s := range subjects {
		switch worse := b.regression(s); {
		case worse != "":
			findings = append(findings, fleetv1.Finding{Object: s.Object, Problem: worse, Fix: s.Fix})
		case s.pods.Name == "":
		case s.Problem == "":
			available++
		default:
			degraded++
		}
	}
	passed, deleted := text.Count(available, "workload")+" available", []string(nil)
	if available+degraded == 0 {
		passed = "the cluster has no workloads to check"
	}
	if degraded > 0 {
		passed += fmt.Sprintf(", %d incomplete but no worse than before", degraded)
	}
	for _, previous := range b.deleted {
		deleted = append(deleted, objectOf(previous))
		findings = append(findings, fleetv1.Finding{Object: objectOf(previous), Problem: "was deleted", Fix: "restore it unless that was intended", Warning: true})
	}
	if len(deleted) > 0 {
		passed += "; deleted: " + policy.JoinNames(deleted)
	}
	return judgeBuiltin(findings, passed)
}

// next records a new baseline. In an unchecked cluster, whatever is worse than before keeps its last good state.
func (b baseline) next(subjects []judgedWorkload, unchecked bool) (Result, error) {
	next, newest := &fleetv1.Baseline{}, time.Time{}
	var complete []fleetv1.WorkloadPods
	for _, s := range subjects {
		newest = policy.Later(newest, s.created)
		switch previous, known := b.pods[s.Object]; {
		case unchecked && b.regression(s) != "":
			if s.pods.Name != "" && len(next.Damaged) < fleetv1.MaxBaselineWorkloads {
				next.Damaged = append(next.Damaged, s.pods)
			}
			if s.pods.Available = s.pods.Desired; known {
				s.pods.Available, s.pods.Desired = previous.Available, previous.Desired
			}
		case s.Problem != "":
			next.Exceptions = append(next.Exceptions, s.hash())
		default:
			complete = append(complete, s.pods)
			continue
		}
		next.Workloads = append(next.Workloads, s.pods)
	}
	if len(next.Exceptions) > fleetv1.MaxBaselineExceptions {
		return Result{}, fmt.Errorf("%d workloads and nodes are unavailable, and at most %d can be recorded", len(next.Exceptions), fleetv1.MaxBaselineExceptions)
	}
	all := slices.DeleteFunc(slices.Concat(next.Workloads, complete, b.deleted), func(w fleetv1.WorkloadPods) bool { return w.Name == "" })
	next.Newest, next.Workloads = fleetv1.WholeSeconds(newest), all[:min(len(all), fleetv1.MaxBaselineWorkloads)]
	result := newResult(fleetv1.CheckPassed, "recorded the state before the upgrade, with %s", text.Count(len(next.Exceptions), "existing problem"))
	result.Baseline = next
	return result, nil
}
