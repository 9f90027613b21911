// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package tasks_test

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/windlass-dev/windlass/test/demo/sandbox"
)

// expectForecast checks that windlass explain and the dashboard expect a cluster to start at a time.
func expectForecast(ctx context.Context, cluster string, want time.Time) {
	GinkgoHelper()
	// The hub does not write a change of less than ten minutes, and earlier waves take some too.
	near := BeTemporally("~", want, 11*time.Minute)
	Eventually(ctx, func(g Gomega) {
		start, err := explainedStart(g, ctx, cluster)
		g.Expect(start, err).To(near)
		page := dashboardPage(ctx, g, "/cluster/fleet/"+sandbox.PathOf(cluster))
		g.Expect(page).To(MatchRegexp(`Next upgrade</h2>\s*<p><b>[^<]* ` + start.Local().Format("15:04 MST") + `, by policy`))
	}, 3*time.Minute).Should(Succeed(), cluster)
}

func explainedStart(g Gomega, ctx context.Context, cluster string) (time.Time, error) { //nolint:revive // Eventually passes Gomega first.
	out, err := output(ctx, "windlass explain -o json "+cluster)
	g.Expect(err).NotTo(HaveOccurred())
	var explained struct{ Next struct{ Expected time.Time } }
	err = json.Unmarshal([]byte(out), &explained)
	return explained.Next.Expected, err
}

func dashboardPage(ctx context.Context, g Gomega, path string) string {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, dashboard, nil)
	g.Expect(err).NotTo(HaveOccurred())
	request.URL.Path = path
	response, err := http.DefaultClient.Do(request)
	g.Expect(err).NotTo(HaveOccurred())
	defer func() { _ = response.Body.Close() }()
	body, err := io.ReadAll(response.Body)
	g.Expect(err).NotTo(HaveOccurred())
	return string(body)
}
