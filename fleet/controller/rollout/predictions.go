// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// Predictions are informational, so they must not slow the hub down.
const (
	// predictionInterval is the shortest time between two predictions for a rollout; delayedPredictionInterval applies
	// when the only change is that clusters are late.
	predictionInterval        = time.Minute
	delayedPredictionInterval = 10 * time.Minute
	// syncPredictionLimit is the number of clusters up to which a prediction takes less time than the writes of one
	// reconcile.
	syncPredictionLimit = 250
	// maxPredictionWrites is the maximum number of predictions written per predictionInterval.
	maxPredictionWrites = 50
	// minPredictionChange is how much a prediction must change before it is written again.
	minPredictionChange = 10 * time.Minute
)

// prediction holds the latest prediction for a Rollout.
type prediction struct {
	inputs string
	at     time.Time
	// running delivers the result of a background prediction. It is nil once the result was received.
	running chan map[string]fleetv1.Prediction
	// result is kept until it is written.
	result map[string]fleetv1.Prediction
}

// predict starts a prediction. A large rollout takes seconds to predict, so that runs in the background.
func predict(f policy.Fleet, inputs string, now time.Time) prediction {
	if len(f.Clusters) <= syncPredictionLimit {
		return prediction{inputs: inputs, at: now, result: model.Predictions(f, now)}
	}
	running := make(chan map[string]fleetv1.Prediction, 1)
	go func() {
		defer close(running)
		kube.PredictionsComponent.Guard(f.Name, func() { running <- model.Predictions(f, now) })
	}()
	return prediction{inputs: inputs, at: now, running: running}
}

// ready receives the result without blocking, and reports whether the prediction has finished.
func (p *prediction) ready() bool {
	select {
	case p.result = <-p.running:
		p.running = nil
	default:
	}
	return p.running == nil
}

// updatePredictions predicts again when predictionInputs has changed, or when clusters are late. It writes the predictions that
// changed, and returns when to run again; 0 means that no run is needed.
func (w writer) updatePredictions(
	ctx context.Context, h model.Hub, f policy.Fleet, last *prediction, now time.Time,
) (time.Duration, error) {
	ro := h.Rollout
	inputs := predictionInputs(ro, f)
	switch age := now.Sub(last.at); {
	case ro.Status.Plan == nil:
		return 0, nil
	case ro.Status.EndedAt != nil, ro.Status.Phase == fleetv1.RolloutHalted:
		*last = prediction{}
		return 0, nil
	case last.running != nil, last.result != nil:
	case last.inputs == inputs && (age < delayedPredictionInterval || !predictionOverdue(h, now)):
		return 0, nil
	case age < predictionInterval:
		return predictionInterval - age, nil
	default:
		*last = predict(f, inputs, now)
	}
	if !last.ready() {
		return batchDelay, nil
	}
	left, err := w.writePredictions(ctx, h, last.result)
	if err != nil {
		return 0, err
	}
	last.result = nil
	if left || last.inputs != inputs {
		last.inputs = ""
		return predictionInterval, nil
	}
	return 0, nil
}

// predictionInputs summarizes what moves a prediction, apart from the speed of machines.
func predictionInputs(ro *fleetv1.Rollout, f policy.Fleet) string {
	var inputs strings.Builder
	fmt.Fprintln(&inputs, ro.Status.Phase, ro.Status.Wave, ro.Status.Settings, f.Freezes, len(f.Clusters), f.Paused)
	for _, w := range f.Waves {
		if !w.ClosedAt.IsZero() { // Its soak can be promoted, interrupted or restarted.
			fmt.Fprintln(&inputs, w.Promoted, w.SoakClock.Since.Unix())
		}
	}
	for _, w := range ro.Status.Waves {
		fmt.Fprintln(&inputs, w.Rejections)
	}
	for i := range f.Clusters {
		c := &f.Clusters[i]
		if isBlocked(c) {
			fmt.Fprintln(&inputs, i, c.Reason, c.Until.Unix())
		}
	}
	return inputs.String()
}

// isBlocked reports whether a cluster would not start even if it were its turn.
func isBlocked(c *policy.Cluster) bool {
	if c.Phase == policy.Pending {
		return c.Rival != nil || policy.ReasonIs(c.Reason, policy.ReleasesSlot)
	}
	return c.Phase == policy.Deferred
}

// predictionOverdue reports whether a cluster has not started, or not ended, long after its predicted time.
func predictionOverdue(h model.Hub, now time.Time) bool {
	return slices.ContainsFunc(h.ClusterUpgrades, func(cu *fleetv1.ClusterUpgrade) bool {
		p := cu.Spec.Predicted
		if p == nil || !needsPrediction(h, cu) {
			return false
		}
		by := p.EndAt
		if model.NotStarted(cu) {
			by = p.StartAt
		}
		return by != nil && now.Sub(by.Time) >= minPredictionChange
	})
}

// needsPrediction reports whether a cluster of the rollout has not started yet, or is in progress.
func needsPrediction(h model.Hub, cu *fleetv1.ClusterUpgrade) bool {
	inProgress := cu.Spec.Intent == fleetv1.IntentRun || cu.Spec.Intent == fleetv1.IntentHold
	switch phase := policy.ClusterPhase(cu.Status.Phase); {
	case cu.Spec.Rollout.UID != h.Rollout.UID, cu.Spec.Ineligible != nil:
		return false
	case phase == policy.Deferred:
		return model.NotStarted(cu)
	case phase.Ended():
		return false
	}
	return inProgress || model.NotStarted(cu)
}

// writePredictions writes up to maxPredictionWrites changed predictions, and reports whether more are left.
func (w writer) writePredictions(
	ctx context.Context, h model.Hub, all map[string]fleetv1.Prediction,
) (left bool, err error) {
	wrote := 0
	for _, cu := range h.ClusterUpgrades {
		if !needsPrediction(h, cu) {
			continue
		}
		var next *fleetv1.Prediction
		if p, found := all[cu.Name]; found {
			next = keepStart(cu, p)
		}
		if !predictionChanged(cu.Spec.Predicted, next) {
			continue
		}
		if wrote == maxPredictionWrites {
			return true, nil
		}
		wrote++
		if err := w.writePrediction(ctx, cu, next); client.IgnoreNotFound(err) != nil && !apierrors.IsConflict(err) {
			return false, err
		}
	}
	return false, nil
}

// keepStart returns the prediction with the start and the window that were predicted before, if the cluster has already
// been started.
func keepStart(cu *fleetv1.ClusterUpgrade, p fleetv1.Prediction) *fleetv1.Prediction {
	if previous := cu.Spec.Predicted; previous != nil && !model.NotStarted(cu) {
		p.StartAt, p.Window = previous.StartAt, previous.Window
	}
	return &p
}

// writePrediction writes a prediction. For a cluster that has not been started, it also records the new generation, so
// that this write is not mistaken for a start.
func (w writer) writePrediction(ctx context.Context, cu *fleetv1.ClusterUpgrade, p *fleetv1.Prediction) error {
	next := cu.DeepCopy()
	next.Spec.Predicted = p
	if model.NotStarted(cu) {
		keepSlotFree(next)
	}
	return w.patchUpgrade(ctx, cu, next)
}

// keepSlotFree records that the next change of a waiting upgrade's spec is informational. Otherwise the upgrade would
// count as in progress until its status has that generation.
func keepSlotFree(next *fleetv1.ClusterUpgrade) {
	metav1.SetMetaDataAnnotation(&next.ObjectMeta, model.PredictionAnnotation, strconv.FormatInt(next.Generation+1, 10))
}

// predictionChanged reports whether a prediction differs enough to be written again.
func predictionChanged(previous, current *fleetv1.Prediction) bool {
	if previous == nil || current == nil {
		return previous != current
	}
	return previous.Window != current.Window || timeChanged(previous.StartAt, current.StartAt) || timeChanged(previous.EndAt, current.EndAt) ||
		timeChanged(previous.EarlierStartAt, current.EarlierStartAt)
}

func timeChanged(a, b *metav1.Time) bool {
	if a.IsZero() || b.IsZero() {
		return a.IsZero() != b.IsZero()
	}
	return a.Sub(b.Time).Abs() >= minPredictionChange
}
