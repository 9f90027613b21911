// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"context"
	"html/template"
	"net/http"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/windlass-dev/windlass/cmd/windlass/history"
	"github.com/windlass-dev/windlass/config"
	"github.com/windlass-dev/windlass/fleet/controller/load"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/status"
)

// reportView is the page of windlass report --since.
type reportView struct {
	history.Request
	Fields                          []field
	Report                          template.HTML
	HTMLLink, WorkbookLink, CSVLink string
}

func reportRequest(r *http.Request) history.Request {
	q := r.URL.Query()
	return history.Request{
		Since: cmp.Or(q.Get("since"), "30d"), Objective: cmp.Or(q.Get("objective"), history.DefaultObjective),
		Until: q.Get("until"), Period: q.Get("period"), Policy: q.Get("policy"), Selector: q.Get("selector"), GroupBy: q.Get("group-by"),
	}
}

func (s *hubView) namespaces() sets.Set[string] {
	all := sets.New[string]()
	for _, mc := range s.ManagementClusters {
		all.Insert(mc.Namespace)
	}
	return all
}

// reportNamespace is a parameter only for a dashboard of all namespaces.
func (s *hubView) reportNamespace(r *http.Request) string {
	return cmp.Or(s.Namespace, r.URL.Query().Get("namespace"), cmp.Or(sets.List(s.namespaces())...), config.FleetNamespace)
}

// stateWithRecords returns a state of one namespace that the caller may modify. It is not nil if only the records are unreadable.
func (o Options) stateWithRecords(ctx context.Context, s *hubView, namespace string) (state *hubstate.State, err error) {
	state = s.WhatIf(s.Snapshot)
	if s.Namespace == "" {
		if state, err = hubstate.Read(ctx, s.hub, hubstate.Scope{Namespace: namespace, HubNamespace: o.HubNamespace, With: hubstate.Rollouts}); err != nil {
			return nil, err
		}
		state.Leader = s.Leader
	}
	return state, load.Into(ctx, s.hub, &state.Snapshot, model.KindRecord)
}

// buildReport reads the period in the zone of the dashboard. zone is that of the times in the result.
func (o Options) buildReport(r *http.Request, s *hubView, zone *time.Location) (result history.Report, err error) {
	if s.simulated != nil {
		return result, notFound("A simulation has no records.")
	}
	state, err := o.stateWithRecords(r.Context(), s, s.reportNamespace(r))
	if err = cmp.Or(err, s.Err(model.KindCatalog)); err != nil {
		return result, err
	}
	fleet := s.status
	if s.Namespace == "" || zone != fleet.Time.Location() {
		fleet = status.Of(state, o.Now().In(zone))
	}
	options, err := reportRequest(r).Parse(o.Now())
	if err == nil {
		result, err = history.BuildReport(state, fleet, options)
	}
	if err != nil {
		return result, &requestError{http.StatusBadRequest, "Invalid parameter: " + err.Error() + "."}
	}
	return result, nil
}

func (b *board) reportPage(r *http.Request, s *hubView) (string, any, error) {
	page := reportView{
		Request: reportRequest(r), HTMLLink: link("/report.html", r.URL.Query()),
		WorkbookLink: link("/report.xlsx", r.URL.Query()), CSVLink: link("/report.csv", r.URL.Query()),
	}
	policies, keys := sets.New[string](), sets.New[string]()
	for _, p := range s.Policies {
		policies.Insert(p.Name)
	}
	for _, wc := range s.WorkloadClusters {
		for key := range wc.Labels {
			keys.Insert(key)
		}
	}
	page.Fields = []field{
		newField("policy", "Policy", page.Policy, withDefault("All", optionsOf(sets.List(policies), verbatim))),
		newField("group-by", "Group by", page.GroupBy, withDefault("Nothing", optionsOf(sets.List(keys), verbatim))),
	}
	if s.Namespace == "" {
		page.Fields = append(page.Fields, newField("namespace", "Namespace", s.reportNamespace(r), optionsOf(sets.List(s.namespaces()), verbatim)))
	}
	result, err := b.buildReport(r, s, b.Zone)
	if err == nil {
		page.Report, err = result.Fragment()
	}
	return "Patch report", page, err
}

// reportFile serves the report as a download. A file has no banner, so it requires a reachable hub.
func (b *board) reportFile(extension string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		l, err := b.await(r.Context())
		if err != nil || l.broken != "" {
			http.Error(w, "the hub is unreachable: "+l.broken, http.StatusBadGateway)
			return
		}
		zone := time.UTC // Programs read the tables.
		if extension == "html" {
			zone = b.Zone
		}
		result, err := b.buildReport(r, l.hubView, zone)
		if err != nil {
			http.Error(w, err.Error(), statusOf(err))
			return
		}
		contentType := "text/" + extension + "; charset=utf-8"
		if extension == "xlsx" {
			contentType = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
		}
		w.Header().Set("Content-Type", contentType)
		w.Header().Set("Content-Disposition", "attachment; filename=patch-report-"+result.To.Format("2006-01-02")+"."+extension)
		_ = result.Print(w, extension) // It fails only if the client has gone.
	}
}
