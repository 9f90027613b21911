// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/clitest"
)

// hubServer is a fake API server of a hub that records its requests.
type hubServer struct {
	mu    sync.Mutex
	asked []string
	lists map[string]any
	// refuse is the HTTP status code with which list requests fail, if it is set.
	refuse int
}

func (h *hubServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h.mu.Lock()
	h.asked = append(h.asked, r.Method+" "+r.URL.Path)
	h.mu.Unlock()
	w.Header().Set("Content-Type", "application/json")
	answer, known := h.lists[r.URL.Path]
	if h.refuse != 0 && strings.HasPrefix(r.URL.Path, group+"/") {
		w.WriteHeader(h.refuse)
		answer, known = metav1.Status{
			Kind: "Status", APIVersion: "v1", Status: "Failure", Code: int32(h.refuse),
			Reason: metav1.StatusReason(strings.ReplaceAll(http.StatusText(h.refuse), " ", "")),
		}, true
	}
	if !known {
		w.WriteHeader(http.StatusNotFound)
		answer = metav1.Status{
			Kind: "Status", APIVersion: "v1", Status: "Failure", Reason: "NotFound", Code: 404,
		}
	}
	_ = json.NewEncoder(w).Encode(answer)
}

const group = "/apis/fleet.windlass.dev/v1alpha1"

// newHub serves a hub with one policy whose rollout is Halted, and points KUBECONFIG to it.
func newHub(t *testing.T) *hubServer {
	t.Helper()
	h := &hubServer{lists: map[string]any{
		"/api": metav1.APIVersions{TypeMeta: metav1.TypeMeta{Kind: "APIVersions"}},
		"/apis": metav1.APIGroupList{TypeMeta: metav1.TypeMeta{Kind: "APIGroupList"}, Groups: []metav1.APIGroup{{
			Name: fleetv1.GroupVersion.Group,
			Versions: []metav1.GroupVersionForDiscovery{
				{GroupVersion: fleetv1.GroupVersion.String(), Version: fleetv1.GroupVersion.Version},
			},
		}}},
	}}
	resources := metav1.APIResourceList{
		Kind: "APIResourceList", GroupVersion: fleetv1.GroupVersion.String(),
	}
	for kind, name := range map[string]string{
		"ManagementCluster": "managementclusters", "WorkloadCluster": "workloadclusters", "RolloutPolicy": "rolloutpolicies",
		"Rollout": "rollouts", "ClusterUpgrade": "clusterupgrades", "MaintenanceCalendar": "maintenancecalendars",
		"Freeze": "freezes", "RolloutRecord": "rolloutrecords", "Approval": "approvals",
	} {
		resources.APIResources = append(resources.APIResources, metav1.APIResource{
			Name: name, Kind: kind, Namespaced: true, Verbs: metav1.Verbs{"get", "list", "watch"},
		})
		empty := map[string]any{"kind": kind + "List", "apiVersion": fleetv1.GroupVersion.String(), "items": []any{}}
		h.lists[group+"/namespaces/fleet/"+name] = empty
		h.lists[group+"/namespaces/windlass-system/"+name] = empty
		h.lists[group+"/"+name] = empty
	}
	h.lists[group] = resources
	policies := fleetv1.RolloutPolicyList{
		Kind: "RolloutPolicyList", APIVersion: fleetv1.GroupVersion.String(),
		Items: []fleetv1.RolloutPolicy{{Namespace: "fleet", Name: "k8s-1-33", UID: "p"}},
	}
	rollouts := fleetv1.RolloutList{
		Kind: "RolloutList", APIVersion: fleetv1.GroupVersion.String(),
		Items: []fleetv1.Rollout{{
			Namespace: "fleet", Name: "k8s-1-33-7xk2p",
			Spec: fleetv1.RolloutSpec{Policy: fleetv1.LocalRef{Name: "k8s-1-33", UID: "p"}, Number: 1},
			Status: fleetv1.RolloutStatus{
				Phase: fleetv1.RolloutHalted, Total: 3, Failed: 1, Waiting: &fleetv1.Waiting{Reason: "CanaryFailed"},
			},
		}},
	}
	for _, prefix := range []string{group + "/namespaces/fleet", group} {
		h.lists[prefix+"/rolloutpolicies"], h.lists[prefix+"/rollouts"] = policies, rollouts
	}
	server := httptest.NewServer(h)
	t.Cleanup(server.Close)
	t.Setenv("KUBECONFIG", clitest.Kubeconfig(t, server.URL))
	return h
}

const mgmt = clitest.Management

// windlass runs a command line.
func windlass(t *testing.T, args ...string) (code int, out, errs string) {
	t.Helper()
	var o, e bytes.Buffer
	code = Run(t.Context(), append([]string{"windlass"}, args...), &o, &e)
	return code, o.String(), e.String()
}

func TestStatusOnlyReadsAndReadsOnlyTheHub(t *testing.T) {
	h := newHub(t)
	code, out, errs := windlass(t, "status")
	if code != exitOK || !strings.Contains(out, "0 of 3 upgraded, 1 failed") {
		t.Fatalf("exit %d: %s%s", code, out, errs)
	}
	for _, asked := range h.asked {
		discovery := slices.Contains([]string{"GET /api", "GET /apis", "GET " + group}, asked) || strings.HasPrefix(asked, "GET /apis/coordination.k8s.io/v1")
		if !discovery && !strings.HasPrefix(asked, "GET "+group+"/namespaces/fleet/") && asked != "GET "+group+"/namespaces/windlass-system/freezes" {
			t.Errorf("asked %s", asked)
		}
	}
}

func TestDoctorOnlyReadsAndKnowsTheClockOfTheHub(t *testing.T) {
	h := newHub(t)
	const leases = "coordination.k8s.io/v1"
	groups, _ := h.lists["/apis"].(metav1.APIGroupList)
	groups.Groups = append(groups.Groups, metav1.APIGroup{
		Name: "coordination.k8s.io", Versions: []metav1.GroupVersionForDiscovery{{GroupVersion: leases, Version: "v1"}},
	})
	h.lists["/apis"] = groups
	h.lists["/apis/"+leases] = metav1.APIResourceList{GroupVersion: leases, APIResources: []metav1.APIResource{{Name: "leases", Kind: "Lease", Namespaced: true}}}
	if _, out, errs := windlass(t, "doctor"); !strings.Contains(out, "the clocks of the hub's API server and of this machine agree") {
		t.Errorf("%s%s", errs, out)
	}
	for _, asked := range h.asked {
		if !strings.HasPrefix(asked, "GET ") {
			t.Errorf("asked %s", asked)
		}
	}
}

func TestOutputFormatsAreEquivalent(t *testing.T) {
	newHub(t)
	_, asJSON, _ := windlass(t, "status", "k8s-1-33", "-o", "json")
	_, asYAML, _ := windlass(t, "status", "k8s-1-33", "-o", "yaml", "--all-namespaces")
	var fromJSON, fromYAML show.Report
	if err := json.Unmarshal([]byte(asJSON), &fromJSON); err != nil {
		t.Fatalf("%v in %s", err, asJSON)
	}
	if err := yaml.UnmarshalStrict([]byte(asYAML), &fromYAML); err != nil {
		t.Fatalf("%v in %s", err, asYAML)
	}
	if fromYAML.Namespace != "" {
		t.Errorf("--all-namespaces read %q", fromYAML.Namespace)
	}
	fromJSON.Namespace, fromJSON.Time = "", fromYAML.Time
	if diff := cmp.Diff(fromJSON, fromYAML); diff != "" {
		t.Errorf("(-json +yaml):\n%s", diff)
	}
}

func TestExitCodesDistinguishErrorsFromFindings(t *testing.T) {
	for name, tc := range map[string]struct {
		args []string
		code int
		says string
	}{
		"a report of trouble is no error": {[]string{"status"}, exitOK, ""},
		"a problem that --fail-on selects": {
			[]string{"status", "--fail-on=halted"}, exitFinding, "halted: rollout k8s-1-33-7xk2p",
		},
		"no such trouble": {[]string{"status", "--fail-on=unreachable"}, exitOK, ""},
		"a trouble that is none": {
			[]string{"status", "--fail-on=halt"}, exitError, "halted, failed, stalled, unreachable",
		},
		"a hub without management clusters":  {[]string{"doctor"}, exitFinding, "1 action required."},
		"a policy for no clusters":           {[]string{"policy", "new"}, exitError, "register one with windlass register mgmt-eu"},
		"a policy for everywhere":            {[]string{"policy", "new", "-A"}, exitError, "use --namespace instead of --all-namespaces"},
		"a mistyped policy":                  {[]string{"status", "k8s-1-3"}, exitError, `did you mean "k8s-1-33"?`},
		"a mistyped policy to watch":         {[]string{"watch", "k8s-1-3"}, exitError, `did you mean "k8s-1-33"?`},
		"two policies":                       {[]string{"status", "a", "b"}, exitError, "specify at most one"},
		"an unknown form":                    {[]string{"status", "-o", "wide"}, exitError, `--output "wide" is not a known format; use table, json or yaml`},
		"an unknown form of the version":     {[]string{"version", "-o", "table"}, exitError, "use text, json or yaml"},
		"a mistyped flag":                    {[]string{"status", "--fial-on=halted"}, exitError, "unknown flag: --fial-on; did you mean --fail-on? windlass status --help lists all flags"},
		"a letter that is no flag":           {[]string{"plan", "-x"}, exitError, "windlass plan --help lists all flags"},
		"neither yes nor no":                 {[]string{"watch", "--plain=maybe"}, exitError, `--plain "maybe" is neither true nor false; write --plain`},
		"a flag without its value":           {[]string{"plan", "--from"}, exitError, "see windlass plan --help"},
		"help on nothing":                    {[]string{"help", "statu"}, exitError, `unknown command "statu"`},
		"help on a command":                  {[]string{"help", "status"}, exitOK, ""},
		"an argument for a flag":             {[]string{"simulate", "policy.yaml"}, exitError, `takes no arguments, but got "policy.yaml"; use -f policy.yaml`},
		"no kubeconfig of that name":         {[]string{"status", "--kubeconfig=/nowhere"}, exitError, "/nowhere"},
		"a namespace without a fleet":        {[]string{"plan", "k8s-1-33"}, exitError, `namespace "fleet" of the hub has no ManagementCluster; register one with windlass register`},
		"a mistyped command":                 {[]string{"statsu"}, exitError, "status"},
		"the version needs no hub":           {[]string{"version"}, exitOK, ""},
		"no hub behind the address":          {[]string{"status", "--server=http://127.0.0.1:1"}, exitError, "--context"},
		"a context that does not exist":      {[]string{"status", "--context=nowhere"}, exitError, "nowhere"},
		"an act without a reason":            {[]string{"retry", "k8s-1-33", "eu-1"}, exitError, `--reason is required, for example --reason "disk replaced"`},
		"an act on nothing":                  {[]string{"skip"}, exitError, "specify a rollout or policy: windlass skip [rollout or policy] <cluster>…"},
		"a cluster for a whole rollout":      {[]string{"cancel", "k8s-1-33", "eu-1"}, exitError, "cancel applies to a whole rollout"},
		"an act everywhere":                  {[]string{"cancel", "k8s-1-33", "-A", "--reason=x"}, exitError, "use --namespace instead of --all-namespaces"},
		"two ends":                           {[]string{"freeze", "--all", "--reason=x", "--for=1h", "--until=2036-01-01"}, exitError, "--until and --for are mutually exclusive"},
		"an end in the past":                 {[]string{"freeze", "--all", "--reason=x", "--until=2016-01-01"}, exitError, "--until 2016-01-01 is in the past"},
		"a wave too many":                    {[]string{"reject", "k8s-1-33", "a", "b"}, exitError, "at most one wave"},
		"a wave and all waves":               {[]string{"approve", "k8s-1-33", "a", "--all"}, exitError, "mutually exclusive"},
		"no freeze to end":                   {[]string{"thaw"}, exitError, "kubectl get freezes -n <namespace> lists the Freezes"},
		"a cluster that does not exist":      {[]string{"explain", "eu-1"}, exitError, `there is no cluster "eu-1" in namespace fleet`},
		"an argument that version cannot do": {[]string{"version", "now"}, exitError, "now"},
	} {
		t.Run(name, func(t *testing.T) {
			newHub(t)
			code, _, errs := windlass(t, tc.args...)
			if code != tc.code || !strings.Contains(errs, tc.says) {
				t.Errorf("exit %d, want %d; said %q, want %q in it", code, tc.code, errs, tc.says)
			}
		})
	}
}

func TestAClusterThatIsNotAHubIsAnError(t *testing.T) {
	h := newHub(t)
	h.lists["/apis"] = metav1.APIGroupList{Kind: "APIGroupList"}
	delete(h.lists, group)
	code, _, errs := windlass(t, "status")
	if code != exitError || !strings.Contains(errs, "it is not a Windlass hub") {
		t.Errorf("exit %d: %s", code, errs)
	}
	code, out, errs := windlass(t, "doctor")
	if code != exitFinding || !strings.Contains(out, "installed\n      windlass init\n") {
		t.Errorf("doctor: exit %d: %s%s", code, errs, out)
	}
}

func TestAMissingKubeconfigIsReported(t *testing.T) {
	t.Setenv("KUBECONFIG", "")
	t.Setenv("HOME", t.TempDir())
	for _, command := range []string{"status", "watch", "plan"} {
		code, _, errs := windlass(t, command)
		if code != exitError || !strings.Contains(errs, "no kubeconfig was found; set --kubeconfig") {
			t.Errorf("%s: exit %d: %s", command, code, errs)
		}
	}
}

func TestAHubThatRefusesIsExplained(t *testing.T) {
	for code, says := range map[int]string{
		http.StatusForbidden:    "you need get, list and watch on all resources of fleet.windlass.dev, as in the ClusterRole windlass-viewer",
		http.StatusUnauthorized: "the hub does not accept the credentials of this context",
	} {
		h := newHub(t)
		h.refuse = code
		exit, _, errs := windlass(t, "status")
		if exit != exitError || !strings.Contains(errs, says) {
			t.Errorf("%d: exit %d: %s", code, exit, errs)
		}
	}
}

func TestACertificateThatIsNotTrustedIsExplained(t *testing.T) {
	server := httptest.NewTLSServer(http.NotFoundHandler())
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	t.Cleanup(server.Close)
	t.Setenv("KUBECONFIG", clitest.Kubeconfig(t, server.URL))
	code, _, errs := windlass(t, "status")
	if code != exitError || !strings.Contains(errs, "--certificate-authority") {
		t.Errorf("exit %d: %s", code, errs)
	}
}

func TestAnUnresolvableHubIsReportedAsUnreachable(t *testing.T) {
	err := withAdvice(fmt.Errorf("listing: %w", &net.DNSError{Err: "no such host", Name: "hub.example.com", IsNotFound: true}))
	if !strings.Contains(err.Error(), "the hub is unreachable; choose another cluster with --context") {
		t.Errorf("said %v", err)
	}
}

func TestVersionHasMachineReadableOutput(t *testing.T) {
	var asJSON, asYAML map[string]string
	_, out, _ := windlass(t, "version", "-o", "json")
	if err := json.Unmarshal([]byte(out), &asJSON); err != nil {
		t.Fatalf("%v in %s", err, out)
	}
	_, out, _ = windlass(t, "version", "-o", "yaml")
	if err := yaml.UnmarshalStrict([]byte(out), &asYAML); err != nil {
		t.Fatalf("%v in %s", err, out)
	}
	if diff := cmp.Diff(asJSON, asYAML); diff != "" || asJSON["hubAPI"] != fleetv1.GroupVersion.String() {
		t.Errorf("%v (-json +yaml):\n%s", asJSON, diff)
	}
}

func TestHelpUsesTheKubectlPluginName(t *testing.T) {
	var out bytes.Buffer
	if code := Run(t.Context(), []string{"/usr/local/bin/kubectl-windlass", "--help"}, &out, os.Stderr); code != exitOK {
		t.Fatalf("exit %d", code)
	}
	if !strings.Contains(out.String(), "kubectl windlass [command]") {
		t.Errorf("help says:\n%s", out.String())
	}
}

func TestShellCompletionListsPolicies(t *testing.T) {
	newHub(t)
	_, out, _ := windlass(t, "__complete", "status", "")
	if !strings.HasPrefix(out, "k8s-1-33\n") {
		t.Errorf("completion offers %q", out)
	}
}

func TestReportReadsTheRecordAlone(t *testing.T) {
	h := newHub(t)
	const path = group + "/namespaces/fleet/rolloutrecords/"
	for i, name := range []string{"k8s-1-33-7xk2p-1", "k8s-1-33-7xk2p-2"} {
		h.lists[path+name] = fleetv1.RolloutRecord{
			Kind: "RolloutRecord", APIVersion: fleetv1.GroupVersion.String(),
			Spec: fleetv1.RolloutRecordSpec{
				Rollout: fleetv1.LocalRef{Name: "k8s-1-33-7xk2p"}, Part: int32(i) + 1, Parts: 2,
				Clusters: []fleetv1.RecordedCluster{{Name: "a/shop/" + name, Wave: "early"}}[:i],
			},
		}
	}
	for output, want := range map[string]string{
		"text": "\nWAVE early: 1 cluster\n", "csv": "a/shop/k8s-1-33-7xk2p-2,", "json": `"name": "a/shop/k8s-1-33-7xk2p-2"`, "yaml": "kind: RolloutReport\n",
	} {
		if code, out, errs := windlass(t, "report", "k8s-1-33-7xk2p", "-o", output); code != exitOK || !strings.Contains(out, want) {
			t.Errorf("%s: exit %d: %s%s", output, code, out, errs)
		}
	}
	for _, asked := range h.asked {
		discovery := slices.Contains([]string{"GET /api", "GET /apis", "GET " + group}, asked)
		if !discovery && !strings.HasPrefix(asked, "GET "+path) {
			t.Errorf("asked %s", asked)
		}
	}
	for args, says := range map[string]string{
		"":                      "specify one rollout",
		"k8s-1-33-7xk2p -A":     "use --namespace instead of --all-namespaces",
		"k8s-1-33-7xk2p -o xml": `--output "xml" is not a known format; use text, csv, json or yaml`,
		"k8s":                   "there is no record of a rollout k8s in namespace fleet",
	} {
		code, _, errs := windlass(t, append([]string{"report"}, strings.Fields(args)...)...)
		if code != exitError || !strings.Contains(errs, says) {
			t.Errorf("%q: exit %d: %s", args, code, errs)
		}
	}
}
