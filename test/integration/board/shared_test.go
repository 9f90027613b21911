// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build browser

package board_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gexec"
	"helm.sh/helm/v4/pkg/chart/common"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
	"github.com/windlass-dev/windlass/test/gitea"
)

func must[T any](value T, err error) T {
	GinkgoHelper()
	Expect(err).NotTo(HaveOccurred())
	return value
}

// installDashboard creates the objects that the chart has for the values in the manual, and returns the containers.
func installDashboard(ctx context.Context, hub client.Client) []corev1.Container {
	GinkgoHelper()
	example := regexp.MustCompile("(?m)^dashboard:\n[^`]*").Find(must(os.ReadFile("../../../docs/operations/shared-dashboard.md")))
	chart := must(config.Chart("", "registry.example.com/hub@sha256:"+strings.Repeat("0", 64), "registry.example.com/dashboard:1"))
	decoder := yaml.NewYAMLToJSONDecoder(bytes.NewReader(must(config.Manifests(chart, must(common.ReadValues(example))))))
	var d appsv1.Deployment
	for {
		o := &unstructured.Unstructured{}
		err := decoder.Decode(&o.Object)
		if errors.Is(err, io.EOF) {
			return d.Spec.Template.Spec.Containers
		}
		Expect(err).NotTo(HaveOccurred())
		if !regexp.MustCompile("^windlass-(system|viewer|dashboard|hub-lease-reader)").MatchString(o.GetName()) {
			continue
		}
		Expect(client.IgnoreAlreadyExists(hub.Create(ctx, o, client.FieldValidation("Strict")))).To(Succeed())
		if o.GetKind() == "Deployment" {
			Expect(runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &d)).To(Succeed())
		}
	}
}

// startShared runs both containers as processes, on free ports and without the TLS of an Ingress.
func startShared(ctx context.Context, f *fleet.Fleet) gitea.Login {
	GinkgoHelper()
	proxy, err := env.CondaProgram(ctx, "oauth2-proxy", "oauth2-proxy", "7.15.1")
	if errors.Is(err, exec.ErrNotFound) {
		Skip("this test needs oauth2-proxy, or micromamba to install it")
	}
	Expect(err).NotTo(HaveOccurred())
	ports, containers := must(env.FreePorts(2)), installDashboard(ctx, f.Hub)
	DeferCleanup(func(previous string) { origin = previous }, origin)
	origin = fmt.Sprint("http://localhost:", ports[0])
	login := gitea.Start(ctx, GinkgoTB()).AddLogin(origin+"/oauth2/callback", "platform")
	local := strings.NewReplacer("0.0.0.0:4180", fmt.Sprint("127.0.0.1:", ports[0]), "8765", fmt.Sprint(ports[1]), "https://git.example.com", login.Issuer)
	run := func(program string, c corev1.Container, more ...string) {
		cmd := exec.Command(program, append(strings.Split(local.Replace(strings.Join(c.Args, "\n")), "\n"), more...)...)
		cmd.Env = []string{
			"OAUTH2_PROXY_CLIENT_ID=" + login.ClientID, "OAUTH2_PROXY_CLIENT_SECRET=" + login.ClientSecret,
			"OAUTH2_PROXY_COOKIE_SECRET=" + rand.Text() + "000000", "OAUTH2_PROXY_ALLOWED_GROUPS=platform", "OAUTH2_PROXY_REDIRECT_URL=" + origin + "/oauth2/callback",
		}
		session := must(gexec.Start(cmd, GinkgoWriter, GinkgoWriter))
		DeferCleanup(func() { Eventually(session.Kill()).Should(gexec.Exit()) })
	}
	run(windlass, containers[0], fmt.Sprint("--port=", ports[1]), "--health-probe-bind-address=127.0.0.1:0",
		"--kubeconfig="+filepath.Join(f.World.Dir(), "user"), "--as=system:serviceaccount:fleet:windlass-dashboard")
	run(proxy, containers[1], "--cookie-secure=false", "--provider-ca-file="+login.CAFile)
	for _, address := range []string{origin + "/ping", fmt.Sprint("http://127.0.0.1:", ports[1])} {
		Eventually(http.Head).WithArguments(address).Should(HaveHTTPStatus(http.StatusOK))
	}
	return login
}

func signIn(path, user, password string) {
	GinkgoHelper()
	do(chromedp.Navigate(origin + path))
	Eventually(address).Should(HavePrefix("/user/login"))
	press("#user_name", user)
	press("#password", password+kb.Enter)
	click("button", "Authorize Application")
}

func testSharing(ctx context.Context, f *fleet.Fleet) {
	login := startShared(ctx, f)

	By("serving nothing without a login")
	anonymous := http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	for _, path := range []string{"/", "/changes", "/report.csv", "/board.js", clusterPath("db")} {
		Expect(anonymous.Get(origin + path)).To(And(HaveHTTPStatus(http.StatusFound), HaveHTTPHeaderWithValue("Location", HavePrefix(login.Issuer))))
	}

	By("refusing a user outside the group")
	signIn("/", login.Outsider, login.Password)
	Eventually(text("body")).Should(ContainSubstring("403 Forbidden"))
	do(chromedp.Navigate(login.Issuer))
	get[bool](`fetch('/user/logout', {method: 'POST', headers: {'X-Csrf-Token': config.csrfToken}}).then(r => r.ok)`)

	By("opening a bookmark for a member")
	signIn(clusterPath("canary"), login.Member, login.Password)
	Eventually(text("main h2")).Should(HavePrefix("Next upgrade"))
	inspect("6-shared", "/fleet", someScreens, "read-only", "holidays")
	Expect(text(".notice, [data-dialog], #state")()).To(BeEmpty())
	Expect(get[int](`fetch('/act', {method: 'POST'}).then(r => r.status)`)).To(Equal(http.StatusMethodNotAllowed))

	By("passing live updates")
	Expect(f.Hub.Create(ctx, &fleetv1.Freeze{
		Namespace: config.Namespace, Name: "everywhere",
		Spec: fleetv1.FreezeSpec{Scope: fleetv1.FreezeScope{All: new(true)}, Reason: "an incident", By: "carol@example.com", Reference: "INC7"},
	})).To(Succeed())
	Eventually(text("main")).Should(ContainSubstring("everywhere"))
}
