// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/clusternames"
	"github.com/windlass-dev/windlass/fleet/objects"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// behindInterval is how often the clusters that are behind are counted. Counting on every cluster change would be too
// expensive.
const behindInterval = time.Minute

// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=rolloutpolicies,verbs=get;list;watch
// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=rolloutpolicies/status,verbs=patch
// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=rollouts,verbs=get;list;watch;create
// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=maintenancecalendars,verbs=get;list;watch

// PolicyReconciler creates a Rollout whenever a policy's target changes, and reports the result on the policy.
type PolicyReconciler struct {
	// Hub is the hub's cached client; Live reads without the cache before a Rollout is created.
	Hub   client.Client
	Live  client.Reader
	Clock clock.PassiveClock
	// SnapFolders are the folders of nodes from which a localPath may be installed.
	SnapFolders protocol.SnapFolders

	compiled observe.Calendars
}

// Reconcile creates the next Rollout of a policy, and reports on the policy.
func (r *PolicyReconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	p := &fleetv1.RolloutPolicy{}
	if err := r.Hub.Get(ctx, req.NamespacedName, p); err != nil || !p.DeletionTimestamp.IsZero() {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	if why := p.Spec.WhyUnknown(); why != "" {
		return reconcile.Result{}, r.report(ctx, observe.Series{Policy: p}, nil, &notReady{fleetv1.UnknownFieldReason, why}, nil)
	}
	reconcileTarget := r.reconcileVersion
	if p.Spec.Target.HasSteps() {
		reconcileTarget = r.reconcileSteps
	}
	result, err := reconcileTarget(ctx, p)
	return result, r.reportDenial(ctx, p, err)
}

// reconcileVersion creates the next Rollout of a policy with one version if that is due, and reports the current one.
func (r *PolicyReconciler) reconcileVersion(ctx context.Context, p *fleetv1.RolloutPolicy) (reconcile.Result, error) {
	s, err := readSeries(ctx, r.Hub, p)
	if err == nil {
		err = reviewStaging(ctx, r.Hub, &s, r.Clock.Now())
	}
	if err == nil {
		err = r.startRollbacks(ctx, s)
	}
	if err != nil {
		return reconcile.Result{}, err
	}
	target, err := observe.PolicyTarget(p.Spec.Target, s.Catalog)
	if err == nil {
		err = r.checkInstallable(target)
	}
	if err != nil {
		return reconcile.Result{}, r.report(ctx, s, nil, &notReady{policy.ReasonInvalid, err.Error()}, nil)
	}
	d := observe.NextVersion(s, r.Clock.Now())
	if d.Start != nil || d.Current == nil { // The cache may lack the Rollout that was created last.
		if err := r.readLive(ctx, &s); err != nil {
			return reconcile.Result{}, client.IgnoreNotFound(err)
		}
		d = observe.NextVersion(s, r.Clock.Now())
	}
	if d.Start != nil {
		return r.startVersion(ctx, s, *d.Start)
	}
	return r.reportVersion(ctx, s, d)
}

// startVersion creates a Rollout, unless an earlier policy of the same name has stopped its target.
func (r *PolicyReconciler) startVersion(ctx context.Context, s observe.Series, spec fleetv1.RolloutSpec) (reconcile.Result, error) {
	if spec.Number == 1 {
		why, _, err := r.inherited(ctx, s.Policy, spec.Target)
		if err != nil {
			return reconcile.Result{}, err
		}
		if why != nil {
			return reconcile.Result{}, r.report(ctx, s, nil, why, nil)
		}
	}
	ro, err := createRollout(ctx, r.Hub, s.Policy, spec)
	if client.IgnoreAlreadyExists(err) != nil {
		return reconcile.Result{}, err
	}
	return r.reportVersion(ctx, s, observe.VersionStep{Current: ro})
}

// reportVersion reports a policy with one version. It does so periodically, because changes of clusters cause no event.
func (r *PolicyReconciler) reportVersion(ctx context.Context, s observe.Series, d observe.VersionStep) (reconcile.Result, error) {
	var why *notReady
	if d.Withheld.Reason != "" {
		why = &notReady{d.Withheld.Reason, d.Withheld.Message}
	}
	if d.Current == nil && why == nil { // It was deleted, and waits for a restart.
		return reconcile.Result{}, r.report(ctx, s, nil, nil, nil)
	}
	if d.Current != nil {
		invalid, err := r.calendars(ctx, s.Policy)
		if err != nil {
			return reconcile.Result{}, err
		}
		why = cmp.Or(invalid, why)
	}
	return reconcile.Result{RequeueAfter: behindInterval}, r.report(ctx, s, d.Current, why, d.Behind)
}

// checkInstallable returns an error if the hub's configuration forbids a target, regardless of the policy's author.
func (r *PolicyReconciler) checkInstallable(t fleetv1.Target) error {
	if !observe.Method(t.ClusterAPI).Traits().InstallsSnap {
		return nil
	}
	if _, err := r.SnapFolders.ParseTarget(observe.Text(t)); err != nil {
		return fmt.Errorf("spec.target: %w", err)
	}
	return nil
}

// calendars reports the first calendar of the policy that cannot be used, if any. With such a calendar the policy is
// planned, but nothing starts (invariant "Windows before each start").
func (r *PolicyReconciler) calendars(ctx context.Context, p *fleetv1.RolloutPolicy) (*notReady, error) {
	list, err := objects.List[fleetv1.MaintenanceCalendar](ctx, r.Hub, client.InNamespace(p.Namespace))
	if err != nil {
		return nil, err
	}
	if message := r.compiled.WrongCalendar(&p.Spec, p.Namespace, list); message != "" {
		return &notReady{policy.ReasonCalendarInvalid, message}, nil
	}
	return nil, nil //nolint:nilnil // all calendars are valid
}

// notReady holds the reason and message of a policy's Ready=False condition.
type notReady struct{ reason, message string }

// readLive reads the Rollouts and the status of a policy without the cache.
func (r *PolicyReconciler) readLive(ctx context.Context, s *observe.Series) (err error) {
	live := &fleetv1.RolloutPolicy{}
	if err := r.Live.Get(ctx, client.ObjectKeyFromObject(s.Policy), live); err != nil {
		return fmt.Errorf("reading RolloutPolicy %s: %w", s.Policy.Name, err)
	}
	s.Policy.Status = live.Status
	s.Rollouts, err = rolloutsOf(ctx, r.Live, s.Policy)
	return err
}

// sameTarget reports whether two targets are the same. Both have their defaults filled in (see observe.Resolve).
func sameTarget(a, b fleetv1.Target) bool { return equality.Semantic.DeepEqual(a, b) }

// rolloutsOf returns the Rollouts of a policy. A policy with another UID is another policy.
func rolloutsOf(ctx context.Context, c client.Reader, p *fleetv1.RolloutPolicy) ([]*fleetv1.Rollout, error) {
	all, err := objects.List[fleetv1.Rollout](ctx, c, client.InNamespace(p.Namespace), client.MatchingLabels{observe.PolicyLabel: p.Name})
	return slices.DeleteFunc(all, func(ro *fleetv1.Rollout) bool { return ro.Spec.Policy.UID != p.UID }), err
}

// report updates the policy status with whether it is accepted and planned. Progress is reported on the Rollout.
func (r *PolicyReconciler) report(
	ctx context.Context, series observe.Series, ro *fleetv1.Rollout, why *notReady, behind *fleetv1.ClustersBehind,
) error {
	p := series.Policy
	s := *p.Status.DeepCopy()
	s.ObservedGeneration, s.Excluded = p.Generation, series.Excluded()
	s.ClusterNames = clusternames.Record(series)
	c := metav1.Condition{
		Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue, Reason: fleetv1.PlannedReason,
		ObservedGeneration: p.Generation, LastTransitionTime: metav1.NewTime(r.Clock.Now()),
	}
	switch {
	case why != nil:
		c.Status, c.Reason, c.Message = metav1.ConditionFalse, why.reason, fleetv1.Bound(why.message)
	case ro == nil:
		c.Status, c.Reason = metav1.ConditionFalse, string(fleetv1.RolloutCancelled)
		c.Message = fmt.Sprintf("Rollout %s was deleted, which cancels it; windlass restart %s -n %s starts a new one of the same target",
			p.Status.Rollout, p.Name, p.Namespace)
	case ro.Status.Phase == fleetv1.RolloutCancelled:
		c.Status, c.Reason = metav1.ConditionFalse, string(fleetv1.RolloutCancelled)
		c.Message = fmt.Sprintf("Rollout %s was cancelled; windlass restart %s -n %s starts a new one of the same target", ro.Name, p.Name, p.Namespace)
	case ro.Status.Plan != nil && ro.Status.Plan.Total == 0:
		c.Message = fmt.Sprintf("Rollout %s has nothing to do: %s", ro.Name, atTarget(ro))
	case ro.Status.Plan != nil:
		c.Message = fmt.Sprintf("Rollout %s is planned: %s in %s", ro.Name, text.Count(ro.Status.Plan.Total, "cluster"),
			text.Count(len(ro.Status.Waves), "wave"))
	default:
		c.Status, c.Reason = metav1.ConditionFalse, string(fleetv1.RolloutPlanning)
		if w := ro.Status.Waiting; w != nil {
			c.Reason, c.Message = w.Reason, w.Message
		}
	}
	if notes := p.Spec.Deprecations(); len(notes) > 0 {
		c.Message = fleetv1.Bound(strings.TrimPrefix(c.Message+"; "+strings.Join(notes, "; "), "; "))
	}
	meta.SetStatusCondition(&s.Conditions, c)
	if ro != nil {
		setEffectiveValues(&s, ro)
		all := append(slices.Clip(series.Rollouts), ro) // New values may have followed a Rollout before its success was reported.
		series.Rollouts = all
		s.Behind, s.Steps, s.Ineligible, s.Verified = behind, nil, nil, series.VerifiedForFollowers(r.Clock.Now())
		s.Unverified = observe.Unverified(p, all)
		s.Artifacts = observe.Artifacts(p, all)
		s.Lag = nil
	}
	_, err := objects.WriteStatus(ctx, r.Hub, p, &p.Status, s)
	return client.IgnoreNotFound(err)
}

// atTarget explains why a Rollout upgrades no cluster, and how to target a newer patch version.
func atTarget(ro *fleetv1.Rollout) string {
	text := fmt.Sprintf("every selected cluster (%d) is already at the target", ro.Status.Plan.AtTarget)
	if v := ro.Spec.Target.Version; version.OnlyMinor(v) {
		text += fmt.Sprintf(", which is any patch of %s; for a newer one set spec.target.version, for example %s.9", v, v)
	}
	return text
}

// setEffectiveValues copies the values that the Rollout committed into the status of its policy.
func setEffectiveValues(s *fleetv1.RolloutPolicyStatus, ro *fleetv1.Rollout) {
	s.Target, s.Rollout, s.Number = observe.Text(ro.Spec.Target), ro.Name, ro.Spec.Number
	s.Waves, s.Selected, s.Canaries = nil, 0, 0
	if ro.Status.Plan == nil {
		return
	}
	s.Selected = ro.Status.Plan.Total + ro.Status.Plan.AtTarget + ro.Status.Plan.Ineligible
	for _, w := range ro.Status.Waves {
		if w.Name == fleetv1.WaveCatchUp {
			continue
		}
		if w.Canary {
			s.Canaries = w.Planned
		}
		s.Waves = append(s.Waves, fleetv1.EffectiveWave{
			Name: w.Name, Clusters: w.Planned, MaxConcurrency: w.MaxConcurrency, MaxFailures: w.MaxFailures,
		})
	}
}
