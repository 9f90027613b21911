// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"bytes"
	"crypto/subtle"
	"embed"
	"fmt"
	"html/template"
	"net"
	"net/http"
	"slices"
	"time"
)

//go:embed assets
var assets embed.FS

// contentPolicy lets a page load nothing but what the board itself serves. Widths on time lines are style attributes.
const contentPolicy = "default-src 'none'; script-src 'self'; style-src 'self'; style-src-attr 'unsafe-inline'; img-src data:; connect-src 'self'; " +
	"form-action 'self'; base-uri 'none'; frame-ancestors 'none'"

func (b *board) newRoutes() http.Handler {
	routes := http.NewServeMux()
	routes.HandleFunc("GET /{$}", b.page("needs.html", b.needsPage))
	routes.HandleFunc("GET /fleet", b.page("fleet.html", b.fleetPage))
	routes.HandleFunc("GET /rollout/{namespace}/{name}", b.page("rollout.html", b.rolloutPage))
	routes.HandleFunc("GET /record/{namespace}/{name}", b.page("record.html", b.recordPage))
	routes.HandleFunc("GET /cluster/{namespace}/{member}/{in}/{name}", b.page("cluster.html", b.clusterPage))
	routes.HandleFunc("GET /act", b.page("act.html", b.askPage))
	routes.HandleFunc("POST /act", b.page("done.html", b.actPage))
	routes.HandleFunc("GET /changes", b.changes)
	for name, kind := range map[string]string{"board.css": "text/css; charset=utf-8", "board.js": "text/javascript; charset=utf-8"} {
		body, _ := assets.ReadFile("assets/" + name) // it is embedded
		routes.HandleFunc("GET /"+name, func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", kind)
			_, _ = w.Write(body)
		})
	}
	return routes
}

// ServeHTTP refuses what other web pages ask for: they must not read the fleet through the browser of somebody who may.
func (b *board) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	host, port, err := net.SplitHostPort(r.Host)
	if err != nil || port != b.port || host != "localhost" && host != "127.0.0.1" {
		http.Error(w, "the dashboard is served at http://localhost:"+b.port+" only", http.StatusForbidden)
		return
	}
	origin := r.Header.Get("Origin")
	foreign := origin != "" && origin != "http://"+r.Host
	// Who follows a link from elsewhere sees a page, and nothing is done for them.
	if site := r.Header.Get("Sec-Fetch-Site"); site == "cross-site" || site == "same-site" {
		foreign = foreign || r.Header.Get("Sec-Fetch-Mode") != "navigate" || r.URL.Path == "/act"
	}
	if foreign {
		http.Error(w, "cross-origin requests are not allowed", http.StatusForbidden)
		return
	}
	if !b.authenticate(w, r) {
		http.Error(w, "open the URL that windlass board printed when it started; it contains a token", http.StatusUnauthorized)
		return
	}
	h := w.Header()
	h.Set("Content-Security-Policy", contentPolicy)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "same-origin") // with no-referrer a form that is sent without the script has no Origin
	h.Set("Cache-Control", "no-store")
	b.routes.ServeHTTP(w, r)
}

// authenticate reports whether a request has the secret. One that has it in its URL gets a cookie for the next ones.
func (b *board) authenticate(w http.ResponseWriter, r *http.Request) bool {
	matches := func(given string) bool { return subtle.ConstantTimeCompare([]byte(given), []byte(b.secret)) == 1 }
	name := "windlass-board-" + b.port // browsers share cookies between ports
	if matches(r.URL.Query().Get("token")) {
		http.SetCookie(w, &http.Cookie{Name: name, Value: b.secret, Path: "/", HttpOnly: true, SameSite: http.SameSiteStrictMode})
		return true
	}
	return slices.ContainsFunc(r.CookiesNamed(name), func(c *http.Cookie) bool { return matches(c.Value) })
}

// frame is what every page has around its body.
type frame struct {
	Title string
	// At is the path of the page.
	At string
	// Needs counts the things that need a person.
	Needs int
	// Broken is why the hub cannot be reached; empty: it can.
	Broken string
	// NoLeader is why no replica of the hub is working; empty if one is.
	NoLeader string
	Token    string
	Body     any
}

// notFoundError is the answer where there is no such object.
type notFoundError struct{ what string }

func (e *notFoundError) Error() string { return e.what }

// page answers with a page: body makes what its template shows, and its title.
func (b *board) page(name string, body func(*http.Request, seen) (title string, body any, err error)) http.HandlerFunc {
	pages := template.Must(template.New("frame.html").Funcs(b.functions()).ParseFS(assets, "assets/frame.html", "assets/parts.html", "assets/"+name))
	lost := template.Must(template.New("frame.html").Funcs(b.functions()).ParseFS(assets, "assets/frame.html", "assets/parts.html", "assets/error.html"))
	return func(w http.ResponseWriter, r *http.Request) {
		now, err := b.first(r.Context())
		if r.Context().Err() != nil {
			return // nobody waits any more
		}
		use, status, title, content := pages, http.StatusOK, "", any(nil)
		if err == nil {
			title, content, err = body(r, now)
		}
		if err != nil {
			use, title, content, status = lost, "Request failed", err.Error(), http.StatusBadGateway
			if _, is := err.(*notFoundError); is { //nolint:errorlint // it is never wrapped
				title, status = "Not found", http.StatusNotFound
			}
		}
		var text bytes.Buffer
		f := frame{Title: title, At: r.URL.Path, Needs: len(now.report.Needs()), Broken: now.broken, Token: b.token, Body: content}
		f.NoLeader = now.report.Hub.Problem()
		if err := use.Execute(&text, f); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		w.WriteHeader(status)
		_, _ = w.Write(text.Bytes())
	}
}

// changes tells the browser each time that something has changed.
func (b *board) changes(w http.ResponseWriter, r *http.Request) {
	const alive = 5 * time.Second // board.js reports a longer silence
	w.Header().Set("Content-Type", "text/event-stream")
	response := http.NewResponseController(w)
	again := time.NewTicker(alive)
	defer again.Stop()
	for {
		now, changed := b.now()
		if _, err := fmt.Fprintf(w, "data: %d\n\n", now.version); err != nil || response.Flush() != nil {
			return
		}
		select {
		case <-changed:
		case <-again.C:
		case <-r.Context().Done():
			return
		}
	}
}
