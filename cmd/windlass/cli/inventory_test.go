// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/test/golden"
)

const dump = "testdata/mgmt-eu.yaml"

func TestInventoryPrintsHowEachClusterCanBeUpgraded(t *testing.T) {
	code, out, errs := windlass(t, "inventory", "-f", dump)
	if code != exitOK || errs != "" {
		t.Fatalf("exit code %d: %s", code, errs)
	}
	golden.Equal(t, "testdata/inventory.txt", out)
}

func TestTheManualPlansWithoutAHub(t *testing.T) {
	_, section, _ := strings.Cut(page(t, "docs/start/install.md"), "## Plan without installing")
	source, err := filepath.Abs(dump)
	if err != nil {
		t.Fatal(err)
	}
	testdata := filepath.Dir(source)
	t.Chdir(t.TempDir())
	t.Setenv("KUBECONFIG", "none")
	last := ""
	for line := range strings.Lines(strings.TrimSpace(strings.Split(section, "```")[1])) {
		command, file, _ := strings.Cut(strings.Replace(line, "--member-context mgmt-eu", "-f "+source, 1), ">")
		code, out, errs := windlass(t, strings.Fields(command)[1:]...)
		if strings.HasPrefix(command, "windlass policy new") {
			golden.Equal(t, filepath.Join(testdata, "readme-draft-notes.txt"), errs)
			errs = ""
		}
		if code != exitOK || errs != "" {
			t.Fatalf("%s: exit code %d: %s", line, code, errs)
		}
		if last = out; file != "" {
			if err := os.WriteFile(strings.TrimSpace(file), []byte(out), 0o600); err != nil {
				t.Fatal(err)
			}
		}
	}
	for _, want := range []string{
		"RolloutPolicy fleet/canonical-patches: upgrade to channel=", "1 to upgrade (1 patch, 0 minor), 0 at the target, 0 ineligible",
		"RolloutPolicy fleet/kubeadm-patches: upgrade to clusterAPI=v1.33.5", "mgmt-eu/shop/eu-3", "this plan",
		"Expected end: ",
	} {
		if !strings.Contains(strings.Join(strings.Fields(last), " "), want) {
			t.Errorf("the plan lacks %q:\n%s", want, last)
		}
	}
}

func TestASourceThatFailsDoesNotStopTheOthers(t *testing.T) {
	code, out, errs := windlass(t, "inventory", "-f", dump, "-f", "../forecast/testdata/fleet.yaml", "-f", dump)
	if code != exitError || !strings.HasPrefix(errs, "Error: ../forecast/testdata/fleet.yaml: it has no Cluster API Cluster; create the file with: kubectl --context=… get") {
		t.Errorf("exit code %d: %s", code, errs)
	}
	if !strings.Contains(out, "\nmgmt-eu-2/shop/eu-1 ") || !strings.HasSuffix(out, "6 clusters with 10 machines in 2 management clusters.\n") {
		t.Errorf("the inventory is:\n%s", out)
	}
}

func TestImportedHolidaysFitIntoACalendar(t *testing.T) {
	dir := t.TempDir()
	write := func(name, text string) string {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return filepath.Join(dir, name)
	}
	holidays := write("holidays.ics", "BEGIN:VCALENDAR\nBEGIN:VEVENT\nDTSTART;VALUE=DATE:20201228\nRRULE:FREQ=YEARLY\nSUMMARY:Stocktaking\nEND:VEVENT\n"+
		"BEGIN:VEVENT\nDTSTART:20261229\nEND:VEVENT\nBEGIN:VEVENT\nSUMMARY:Party\nEND:VEVENT\nEND:VCALENDAR\n")
	code, out, errs := windlass(t, "calendar", "import", holidays, "--from", "2026-12-01")
	want := "Warning: event 3 (\"Party\") cannot be converted: it has no DTSTART\nError: 1 event could not be converted\n"
	if diff := cmp.Diff(want, errs); diff != "" || code != exitFinding {
		t.Errorf("exit code %d (-want +got):\n%s", code, diff)
	}
	const windows = "  windows: [{schedule: 0 22 * * *, duration: 2h}]"
	fleet := strings.Replace(page(t, "cmd/windlass/forecast/testdata/fleet.yaml"), windows, windows+strings.ReplaceAll("\n"+out, "\n", "\n  "), 1)
	if _, out, errs = windlass(t, "plan", "-f", write("fleet.yaml", fleet), "--from", "2026-12-28"); !strings.Contains(out, "canaries: 1 cluster, from Wed 30 Dec") {
		t.Errorf("the plan is:\n%s%s", out, errs)
	}
}

func TestInventoryDoesNotOfferInPlaceUpgradesThatAPolicyRefusesByDefault(t *testing.T) {
	path := filepath.Join(t.TempDir(), "mgmt.yaml")
	small := strings.NewReplacer("replicas: 3", "replicas: 1", "Replicas: 3", "Replicas: 1").Replace(page(t, "cmd/windlass/cli/"+dump))
	if err := os.WriteFile(path, []byte(small), 0o600); err != nil {
		t.Fatal(err)
	}
	_, out, errs := windlass(t, "inventory", "-f", path)
	if strings.Contains(out, "in place,") || !strings.Contains(out, "allow-single-control-plane=true") {
		t.Errorf("the inventory is:\n%s%s", out, errs)
	}
}
