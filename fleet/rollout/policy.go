// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/objects"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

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

// reconcileVersion compares the target of a single-version policy with that of its newest Rollout.
func (r *PolicyReconciler) reconcileVersion(ctx context.Context, p *fleetv1.RolloutPolicy) (reconcile.Result, error) {
	s, err := readValues(ctx, r.Hub, p)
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
	newest, err := newestOf(ctx, r.Hub, p)
	if err == nil && (!keepsRollout(s, newest) || successor(s, newest) != nil) {
		// The cache may lack the Rollout that was created last, so read from the API server before creating another.
		newest, err = r.readLive(ctx, p)
	}
	if err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	if keepsRollout(s, newest) {
		return r.recoverOrKeep(ctx, s, newest)
	}
	if why := withheld(s, newest); why != nil { // The labels of clusters can end this wait, and cause no event.
		return reconcile.Result{RequeueAfter: behindInterval}, r.report(ctx, s, nil, why, nil)
	}
	newest, why, err := r.next(ctx, p, newest, target)
	if err != nil {
		return reconcile.Result{}, err
	}
	if newest == nil {
		return reconcile.Result{}, r.report(ctx, s, nil, why, nil)
	}
	return r.reconcileCurrent(ctx, s, newest)
}

// reconcileCurrent reports the current Rollout of a single-version policy, and upgrades the clusters that it has left behind.
func (r *PolicyReconciler) reconcileCurrent(ctx context.Context, s observe.Series, ro *fleetv1.Rollout) (reconcile.Result, error) {
	why, err := r.calendars(ctx, s.Policy)
	if err != nil {
		return reconcile.Result{}, err
	}
	held := withheld(s, ro)
	if held == nil || held.reason == policy.ReasonValueMissing && !s.ValuesChanged(ro.Spec.Target) {
		if ro, err = r.upgradeBehind(ctx, s.Policy, ro); err != nil {
			return reconcile.Result{}, err
		}
	}
	behind, err := r.behind(ctx, s.Policy, ro)
	if err != nil {
		return reconcile.Result{}, err
	}
	return reconcile.Result{RequeueAfter: behindInterval}, r.report(ctx, s, ro, cmp.Or(why, held), behind)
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

// next creates the next Rollout of a policy, unless its target was cancelled. In that case it returns no Rollout, and
// either the reason, or nil if the policy's last Rollout was deleted.
func (r *PolicyReconciler) next(
	ctx context.Context, p *fleetv1.RolloutPolicy, newest *fleetv1.Rollout, target fleetv1.Target,
) (*fleetv1.Rollout, *notReady, error) {
	if cancelled(p, target) {
		return nil, nil, nil
	}
	if newest == nil && p.Status.Number == 0 {
		if why, _, err := r.inherited(ctx, p, target); why != nil || err != nil {
			return nil, why, err
		}
	}
	ro := newRollout(p, target, max(numberOf(newest), p.Status.Number)+1)
	return ro, nil, objects.Create(ctx, r.Hub, ro) // The name is deterministic, so a retry creates no duplicate.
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

// readLive reads the newest Rollout and the policy's status without the cache.
func (r *PolicyReconciler) readLive(ctx context.Context, p *fleetv1.RolloutPolicy) (*fleetv1.Rollout, error) {
	live := &fleetv1.RolloutPolicy{}
	if err := r.Live.Get(ctx, client.ObjectKeyFromObject(p), live); err != nil {
		return nil, fmt.Errorf("reading RolloutPolicy %s: %w", p.Name, err)
	}
	p.Status = live.Status
	return newestOf(ctx, r.Live, p)
}

// cancelled reports whether the last Rollout had this target and was deleted. That cancels it: only a Restart or a new
// target starts another Rollout (invariant "Failure budget").
func cancelled(p *fleetv1.RolloutPolicy, target fleetv1.Target) bool {
	return p.Status.Number > 0 && p.Status.Rollout == Name(p, target, p.Status.Number)
}

func numberOf(ro *fleetv1.Rollout) int64 {
	if ro == nil {
		return 0
	}
	return ro.Spec.Number
}

func newRollout(p *fleetv1.RolloutPolicy, target fleetv1.Target, number int64) *fleetv1.Rollout {
	return &fleetv1.Rollout{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: p.Namespace, Name: Name(p, target, number),
			Labels:      map[string]string{observe.PolicyLabel: p.Name},
			Annotations: fleetv1.NotPruned(),
			Finalizers:  []string{fleetv1.RolloutFinalizer},
		},
		Spec: fleetv1.RolloutSpec{
			Policy: fleetv1.LocalRef{Name: p.Name, UID: p.UID}, Target: target, Number: number, Step: p.Spec.Target.HasSteps(),
		},
	}
}

// sameTarget reports whether two targets are the same. Both have their defaults filled in (see observe.Resolve).
func sameTarget(a, b fleetv1.Target) bool { return equality.Semantic.DeepEqual(a, b) }

// Name returns the name of a Rollout: the policy name, followed by 5 characters of a hash of the policy UID, the target
// and the number.
func Name(p *fleetv1.RolloutPolicy, target fleetv1.Target, number int64) string {
	text := fmt.Appendf(nil, "%s\x00%s\x00%s\x00%d", p.UID, observe.Text(target), target.Version, number)
	target.Channel, target.Revision, target.LocalPath, target.Version = nil, nil, nil, ""
	if rest, err := json.Marshal(target); err == nil && string(rest) != "{}" {
		text = append(text, rest...) // Every other field also identifies the target.
	}
	sum := sha256.Sum256(text)
	return p.Name + "-" + hex.EncodeToString(sum[:])[:5]
}

// rolloutsOf returns the Rollouts of a policy. A policy with another UID is another policy.
func rolloutsOf(ctx context.Context, c client.Reader, p *fleetv1.RolloutPolicy) ([]*fleetv1.Rollout, error) {
	all, err := objects.List[fleetv1.Rollout](ctx, c, client.InNamespace(p.Namespace), client.MatchingLabels{observe.PolicyLabel: p.Name})
	return slices.DeleteFunc(all, func(ro *fleetv1.Rollout) bool { return ro.Spec.Policy.UID != p.UID }), err
}

// newestOf returns the newest Rollout of a policy, or nil.
func newestOf(ctx context.Context, c client.Reader, p *fleetv1.RolloutPolicy) (newest *fleetv1.Rollout, err error) {
	all, err := rolloutsOf(ctx, c, p)
	for _, ro := range all {
		if ro.Spec.Number > numberOf(newest) {
			newest = ro
		}
	}
	return newest, err
}

// report updates the policy status with whether it is accepted and planned. Progress is reported on the Rollout.
func (r *PolicyReconciler) report(
	ctx context.Context, series observe.Series, ro *fleetv1.Rollout, why *notReady, behind *fleetv1.ClustersBehind,
) error {
	p := series.Policy
	s := *p.Status.DeepCopy()
	s.ObservedGeneration, s.Excluded = p.Generation, series.Excluded()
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
		s.Behind, s.Steps, s.Ineligible, s.Verified = behind, nil, nil, observe.Verified(p, all)
		s.Unverified = observe.Unverified(p, all)
		s.Artifacts = observe.Artifacts(p, all)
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
