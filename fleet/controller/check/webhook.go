// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

type webhookRequest struct {
	// ID is the same for each request of a run.
	ID      string             `json:"id"`
	Point   fleetv1.CheckPoint `json:"point"`
	Rollout string             `json:"rollout,omitempty"`
	Wave    string             `json:"wave,omitempty"`
	Cluster string             `json:"cluster,omitempty"`
	From    []string           `json:"from,omitempty"`
	To      string             `json:"to,omitempty"`
}

func checkWebhook(ctx context.Context, e endpoint, s subject) (Result, error) {
	const maxMessage = 200
	spec := &s.run.Spec
	request := webhookRequest{ID: string(s.run.UID), Point: spec.At, Wave: spec.Wave, From: spec.From, To: spec.To, Cluster: s.path()}
	if spec.Rollout != nil {
		request.Rollout = spec.Rollout.Name
	}
	body, err := json.Marshal(request)
	if err != nil {
		return Result{}, err
	}
	status, data, err := e.post(ctx, e.url, "application/json", string(body))
	var response struct {
		Result  fleetv1.CheckResult `json:"result"`
		Message string              `json:"message"`
	}
	switch {
	case err != nil:
		return Result{}, err
	case status != http.StatusOK:
		return Result{}, fmt.Errorf("the webhook returned status %d", status)
	case json.Unmarshal(data, &response) != nil || response.Result != fleetv1.CheckPassed && response.Result != fleetv1.CheckFailed:
		return Result{}, errors.New(`the webhook returned neither {"result": "Passed"} nor {"result": "Failed"}`)
	}
	return newResult(response.Result, "%s", fleetv1.BoundTo(maxMessage, response.Message)), nil
}
