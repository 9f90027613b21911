// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"bytes"
	"cmp"
	"crypto/subtle"
	"embed"
	"errors"
	"fmt"
	"html/template"
	"net"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/history"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/fleet/view/status"
)

//go:embed assets
var assets embed.FS

// contentPolicy restricts pages to resources from this server. Style attributes are allowed because they set the widths of bars.
const contentPolicy = "default-src 'none'; script-src 'self'; style-src 'self'; style-src-attr 'unsafe-inline'; img-src data:; connect-src 'self'; " +
	"form-action 'self'; base-uri 'none'; frame-ancestors 'none'"

func (b *board) newRoutes() http.Handler {
	routes := http.NewServeMux()
	routes.HandleFunc("GET /{$}", b.page("overview.html", b.overviewPage))
	routes.HandleFunc("GET /actions", b.page("actions.html", b.actionsPage))
	routes.HandleFunc("GET /agenda", b.page("agenda.html", agendaPage))
	routes.HandleFunc("GET /approval/{namespace}/{name}", b.page("approval.html", approvalPage))
	routes.HandleFunc("GET /rollouts", b.page("rollouts.html", b.rolloutsPage))
	routes.HandleFunc("GET /clusters", b.page("clusters.html", b.clustersPage))
	routes.HandleFunc("GET /versions", b.page("versions.html", b.versionsPage))
	routes.HandleFunc("GET /policies", b.page("policies.html", policiesPage))
	routes.HandleFunc("GET /policy/{namespace}/{name}", b.page("policy.html", policyPage))
	routes.HandleFunc("GET /report", b.page("report.html", b.reportPage))
	routes.HandleFunc("GET /report.html", b.reportFile("html"))
	routes.HandleFunc("GET /report.csv", b.reportFile("csv"))
	routes.HandleFunc("GET /report.xlsx", b.reportFile("xlsx"))
	routes.Handle("GET /report.css", http.FileServerFS(history.Assets))
	routes.HandleFunc("GET /fleet", b.page("fleet.html", b.fleetPage))
	routes.HandleFunc("GET /rollout/{namespace}/{name}", b.page("rollout.html", b.rolloutPage))
	routes.HandleFunc("GET /record/{namespace}/{name}", b.page("record.html", b.recordPage))
	routes.HandleFunc("GET /cluster/{namespace}/{member}/{in}/{name}", b.page("cluster.html", b.clusterPage))
	routes.HandleFunc("GET /act", b.page("act.html", b.confirmPage))
	routes.HandleFunc("POST /act", b.page("done.html", b.actPage))
	routes.HandleFunc("POST /time", b.setTime)
	routes.HandleFunc("GET /changes", b.changes)
	const css = "text/css; charset=utf-8"
	for name, kind := range map[string]string{"board.css": css, "agenda.css": css, "board.js": "text/javascript; charset=utf-8"} {
		body, _ := assets.ReadFile("assets/" + name) // it is embedded
		routes.HandleFunc("GET /"+name, func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", kind)
			_, _ = w.Write(body)
		})
	}
	return routes
}

// ServeHTTP implements http.Handler.
func (b *board) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	admit := b.admitUser
	if b.sharing != nil {
		admit = b.sharing.admit
	}
	if !admit(w, r) {
		return
	}
	h := w.Header()
	h.Set("Content-Security-Policy", contentPolicy)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "same-origin") // with no-referrer a form that is sent without the script has no Origin
	h.Set("Cache-Control", "no-store")
	b.routes.ServeHTTP(w, r)
}

// admitUser rejects requests of other web pages, which must not read the fleet through the user's browser.
func (b *board) admitUser(w http.ResponseWriter, r *http.Request) bool {
	host, port, err := net.SplitHostPort(r.Host)
	if err != nil || port != b.port || host != "localhost" && host != "127.0.0.1" {
		http.Error(w, "the dashboard is served at http://localhost:"+b.port+" only", http.StatusForbidden)
		return false
	}
	origin := r.Header.Get("Origin")
	foreign := origin != "" && origin != "http://"+r.Host
	// A link from another site may open a page, but no action.
	if site := r.Header.Get("Sec-Fetch-Site"); site == "cross-site" || site == "same-site" {
		foreign = foreign || r.Header.Get("Sec-Fetch-Mode") != "navigate" || r.URL.Path == "/act"
	}
	if foreign {
		http.Error(w, "cross-origin requests are not allowed", http.StatusForbidden)
		return false
	}
	if !b.authenticate(w, r) {
		http.Error(w, "open the URL that windlass board printed when it started; it contains a token", http.StatusUnauthorized)
		return false
	}
	return true
}

// authenticate reports whether a request has the secret. One that has it in its URL gets a cookie for the next ones.
func (b *board) authenticate(w http.ResponseWriter, r *http.Request) bool {
	matches := func(given string) bool { return subtle.ConstantTimeCompare([]byte(given), []byte(b.secret)) == 1 }
	name := "windlass-board-" + b.port // browsers share cookies between ports
	if matches(r.URL.Query().Get("token")) {
		//nolint:gosec // the dashboard serves plain HTTP, over which a browser sends no Secure cookie
		http.SetCookie(w, &http.Cookie{Name: name, Value: b.secret, Path: "/", HttpOnly: true, SameSite: http.SameSiteStrictMode})
		return true
	}
	return slices.ContainsFunc(r.CookiesNamed(name), func(c *http.Cookie) bool { return matches(c.Value) })
}

// frame is the part that all pages have in common.
type frame struct {
	Title string
	// Section is the path of the entry of the navigation that the page belongs to. URL addresses the page itself.
	Section, URL string
	// Namespace is empty for all.
	Namespace string
	// Actions counts the required actions.
	Actions int
	// Broken is why the hub is unreachable, and NoLeader why none of its replicas is working. Both are usually empty.
	Broken, NoLeader string
	// Freezes are all that are active or scheduled, for the pages about the whole fleet.
	Freezes []*status.Freeze
	// Clock is nil unless the dashboard shows a simulation.
	Clock *clock
	// Version is the parameter of /changes.
	Version, Token string
	// Problem is an invalid parameter, which the page shows below its form.
	Problem string
	Body    any
}

// sections are the entries of the navigation by the first element of a path, where they differ.
var sections = map[string]string{"actions": "", "approval": "agenda", "rollout": "rollouts", "record": "rollouts", "cluster": "clusters", "policy": "policies"}

func (b *board) newFrame(r *http.Request, l latest) frame {
	section, _, _ := strings.Cut(strings.TrimPrefix(r.URL.Path, "/"), "/")
	if other, found := sections[section]; found {
		section = other
	}
	f := frame{Section: "/" + section, URL: link(r.URL.EscapedPath(), r.URL.Query()), Namespace: b.Namespace, Broken: l.broken, Token: b.token, Clock: b.clock()}
	if l.hubView != nil {
		f.Version = b.pageVersion(l)
		f.Namespace, f.Actions, f.NoLeader = l.Namespace, len(l.report.Required), l.report.Hub.Problem()
		f.Freezes = l.status.Freezes
	}
	return f
}

// page serves a page. body returns its title and the data of its template. A page with a form returns its data also with an
// invalid parameter, so that the user can correct that.
func (b *board) page(name string, body func(*http.Request, *hubView) (title string, body any, err error)) http.HandlerFunc {
	parse := func(name string) *template.Template {
		t := template.New("frame.html").Funcs(b.functions())
		return template.Must(t.ParseFS(assets, "assets/frame.html", "assets/parts.html", "assets/drawings.html", "assets/agenda_parts.html", "assets/"+name))
	}
	page, errorPage := parse(name), parse("error.html")
	return func(w http.ResponseWriter, r *http.Request) {
		l, err := b.await(r.Context())
		if r.Context().Err() != nil {
			return // the client has gone
		}
		use, code, f := page, http.StatusOK, b.newFrame(r, l)
		if err = cmp.Or(err, b.checkNamespace(r)); err == nil {
			err = b.guard(func() (err error) { f.Title, f.Body, err = body(r, l.hubView); return err })
		}
		switch {
		case err == nil:
		case statusOf(err) == http.StatusBadRequest && f.Body != nil:
			f.Problem, code = err.Error(), http.StatusBadRequest
		default:
			use, f.Title, f.Body, code = errorPage, "Request failed", err.Error(), statusOf(err)
			if code != http.StatusBadGateway {
				f.Title = http.StatusText(code)
			}
		}
		var text bytes.Buffer
		if err := use.Execute(&text, f); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		w.WriteHeader(code)
		_, _ = text.WriteTo(term.VisibleWriter{Writer: w})
	}
}

// readForm parses a form, which must come from a page of this process.
func (b *board) readForm(r *http.Request) error {
	const most = 64 << 10
	r.Body = http.MaxBytesReader(nil, r.Body, most)
	if err := r.ParseForm(); err != nil {
		return err
	}
	if subtle.ConstantTimeCompare([]byte(r.PostForm.Get("token")), []byte(b.token)) != 1 {
		return errors.New("this page is from a previous run of the dashboard: reload it")
	}
	return nil
}

// pageVersion identifies what the pages show. It also changes with the time, since they have times such as "2 minutes ago".
func (b *board) pageVersion(l latest) string {
	const refresh = 5 * time.Second
	return fmt.Sprint(l.version, "-", b.Now().Truncate(refresh).Unix())
}

// changes tells a page whether its version is outdated. Pages poll it: a stream would hold one of the six connections that a browser
// opens to a server, so six tabs would block each other.
func (b *board) changes(w http.ResponseWriter, r *http.Request) {
	if l, _ := b.current(); r.URL.Query().Get("since") == b.pageVersion(l) {
		w.WriteHeader(http.StatusNoContent)
	}
}
