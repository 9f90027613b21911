// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"bytes"
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/clitest"
)

// controlSequences clears the screen in two ways, forges a report, and reverses the rest of the line.
const controlSequences = "\x1b[2J\r\u009b2J\nForged: all clusters are done\u202e"

func TestCommandsEscapeControlSequencesInObjects(t *testing.T) {
	t.Setenv("KUBECONFIG", clitest.Kubeconfig(t, "https://hub.example.com"))
	s := newSituation(t)
	s.fillDisk("eu-1-cp-2")
	s.startRollout(45 * time.Minute)
	s.freeze()
	s.hub = interceptor.NewClient(s.hub, interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
			err := c.Get(ctx, key, o, opts...)
			injectControlSequences(reflect.ValueOf(o), "")
			return err
		},
		List: func(ctx context.Context, c client.WithWatch, all client.ObjectList, opts ...client.ListOption) error {
			err := c.List(ctx, all, opts...)
			injectControlSequences(reflect.ValueOf(all), "")
			return err
		},
	})
	inventory := s.inventory()
	commands := []string{
		"status", "status --all", "status k8s-1-33", "status k8s-1-33 -o json", "status k8s-1-33 -o yaml",
		"status --fail-on=halted,failed,stalled", "explain eu-1", "explain eu-2", "watch k8s-1-33 --until-done", "plan k8s-1-33",
		"plan k8s-1-33 -o json", "simulate --approve --log -f " + inventory, "simulate --must-succeed -f " + inventory,
		"approve k8s-1-33 rest --reason=x", "freeze --cluster=eu-2 --reason=x",
		"skip k8s-1-33 eu-1 --reason=x", "retry k8s-1-33 eu-1 --reason=x", "upgrade-now k8s-1-33 eu-2 --reason=x",
		"promote k8s-1-33 --reason=x", "resume k8s-1-33 --reason=x", "cancel k8s-1-33 --reason=x",
		"restart k8s-1-33 --reason=x", "reject k8s-1-33 rest --reason=x",
	}
	for _, command := range commands {
		s.expectEscaped(command)
	}
	ended := s.ended()
	for _, output := range []string{"text", "csv", "json", "yaml"} {
		s.expectEscaped("report " + ended + " -o " + output)
	}
	s.SetUnreachable("mgmt-us", "i/o timeout")
	s.expectEscaped("doctor")
}

// expectEscaped runs a command, which must print text from the objects in escaped form.
func (s *situation) expectEscaped(command string) {
	s.t.Helper()
	out := s.windlass(strings.Fields(command)...)
	for _, r := range out {
		if r < ' ' && r != '\n' && r != '\t' || r >= 0x7f && r < 0xa0 {
			s.t.Errorf("%s prints %q:\n%q", command, r, out)
			break
		}
	}
	isData := strings.HasSuffix(command, "-o json") || strings.HasSuffix(command, "-o yaml")
	if strings.Contains(out, "\u202e") != isData {
		s.t.Errorf("%s must keep a right-to-left override only in JSON and YAML:\n%q", command, out)
	}
	if strings.Contains(out, "\nForged") {
		s.t.Errorf("%s prints a line of an object:\n%s", command, out)
	}
	if !strings.Contains(out, "Forged") {
		s.t.Errorf("%s prints no text of an object, so it shows nothing here:\n%s", command, out)
	}
	if strings.HasSuffix(command, "json") && !json.Valid([]byte(out)) {
		s.t.Errorf("%s prints no JSON: %s", command, out)
	}
}

// texts lists the free-text fields that users and management clusters control. Other fields are names, or are compared with known values.
var texts = []string{
	"Architecture", "By", "ClaimedBy", "CurrentMachine", "DeferReason", "From", "Kubelet", "LastError", "Message",
	"OutsideWindow", "Reason", "Reference", "Release", "RequestedBy", "To", "Window",
}

// injectControlSequences appends the control sequences to every free-text field of an object or a list.
func injectControlSequences(v reflect.Value, field string) {
	switch v.Kind() {
	case reflect.Pointer:
		if !v.IsNil() {
			injectControlSequences(v.Elem(), field)
		}
	case reflect.Slice:
		for i := range v.Len() {
			injectControlSequences(v.Index(i), field)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			injectControlSequences(v.Field(i), v.Type().Field(i).Name)
		}
	case reflect.String:
		if v.CanSet() && v.Len() > 0 && slices.Contains(texts, field) {
			v.SetString(v.String() + controlSequences)
		}
	default:
	}
}

// inventory writes the hub's objects to a file, as kubectl would print them.
func (s *situation) inventory() string {
	s.t.Helper()
	var file bytes.Buffer
	for _, all := range []client.ObjectList{
		&fleetv1.ManagementClusterList{}, &fleetv1.WorkloadClusterList{}, &fleetv1.RolloutPolicyList{}, &fleetv1.FreezeList{},
	} {
		if err := s.hub.List(s.t.Context(), all); err != nil {
			s.t.Fatal(err)
		}
		err := meta.EachListItem(all, func(o runtime.Object) error {
			kind, err := s.hub.GroupVersionKindFor(o)
			if err != nil {
				return err
			}
			o.GetObjectKind().SetGroupVersionKind(kind)
			text, err := term.YAML(o)
			file.WriteString("---\n" + string(text))
			return err
		})
		if err != nil {
			s.t.Fatal(err)
		}
	}
	path := filepath.Join(s.t.TempDir(), "inventory.yaml")
	if err := os.WriteFile(path, file.Bytes(), 0o600); err != nil {
		s.t.Fatal(err)
	}
	return path
}

// ended returns the name of a finished rollout.
func (s *situation) ended() string {
	s.t.Helper()
	s.Run(2 * time.Hour)
	var all fleetv1.RolloutRecordList
	if err := s.hub.List(s.t.Context(), &all); err != nil {
		s.t.Fatal(err)
	}
	if len(all.Items) == 0 {
		s.t.Fatal("no rollout has ended")
	}
	return all.Items[0].Spec.Rollout.Name
}
