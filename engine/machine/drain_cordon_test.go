// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine_test

import (
	"context"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	kubefake "k8s.io/client-go/kubernetes/fake"
	clienttesting "k8s.io/client-go/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/machine"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// cordonState has the fields of a Node that the tests check.
type cordonState struct {
	Unschedulable bool
	By            string
}

func (p *testNode) state() cordonState {
	n := p.read()
	return cordonState{n.Spec.Unschedulable, n.Annotations[protocol.CordonedKey]}
}

func (p *testNode) set(s cordonState) {
	p.t.Helper()
	n := p.read()
	before := n.DeepCopy()
	n.Spec.Unschedulable = s.Unschedulable
	if s.By != "" {
		n.Annotations = map[string]string{protocol.CordonedKey: s.By, "somebody.else/key": "v"}
	}
	if err := workload.Client.Patch(p.t.Context(), n, client.MergeFrom(before)); err != nil {
		p.t.Fatal(err)
	}
}

func TestCordonIsRemovedOnlyByItsCreator(t *testing.T) {
	for name, c := range map[string]struct{ before, drained, uncordoned cordonState }{
		"nobody's":                   {cordonState{}, cordonState{true, by}, cordonState{}},
		"a user's":                   {cordonState{true, ""}, cordonState{true, ""}, cordonState{true, ""}},
		"ours already":               {cordonState{true, by}, cordonState{true, by}, cordonState{}},
		"another machine's":          {cordonState{true, "uid-other"}, cordonState{true, "uid-other"}, cordonState{true, "uid-other"}},
		"lifted by a user since":     {cordonState{false, by}, cordonState{true, by}, cordonState{}},
		"another's, lifted long ago": {cordonState{false, "uid-other"}, cordonState{true, by}, cordonState{}},
	} {
		t.Run(name, func(t *testing.T) {
			p := newTestNode(t, "cordon-"+string(lettersOf(name)))
			p.set(c.before)
			client := drainer()
			p.drained(client)
			wantEqual(t, "drained", c.drained, p.state())
			version := p.read().ResourceVersion
			p.drained(client)
			wantEqual(t, "resourceVersion after a second look", version, p.read().ResourceVersion)
			for range 2 {
				if err := client.Uncordon(t.Context(), p.node, by); err != nil {
					t.Fatal(err)
				}
				wantEqual(t, "uncordoned", c.uncordoned, p.state())
			}
			if c.before.By != "" {
				wantEqual(t, "somebody else's annotation", "v", p.read().Annotations["somebody.else/key"])
			}
		})
	}
}

func TestConcurrentChangeByAUserIsKept(t *testing.T) {
	p := newTestNode(t, "cordon-meanwhile")
	meanwhile := func() {}
	c := drainer(func(o *machine.DrainOptions) {
		o.MayWrite = func() error { // called between read and write
			now := meanwhile
			meanwhile = func() {}
			now()
			return nil
		}
	})
	meanwhile = func() { p.set(cordonState{true, ""}) }
	p.drained(c)
	wantEqual(t, "a person's cordon", cordonState{true, ""}, p.state())

	p.set(cordonState{true, by})
	meanwhile = func() {
		n := p.read()
		before := n.DeepCopy()
		n.Annotations = nil
		if err := workload.Client.Patch(t.Context(), n, client.MergeFrom(before)); err != nil {
			t.Error(err)
		}
	}
	if err := c.Uncordon(t.Context(), p.node, by); err != nil {
		t.Fatal(err)
	}
	wantEqual(t, "ours, which a person has made a person's", cordonState{true, ""}, p.state())
}

// lettersOf returns the lowercase letters of a text, for use in an object name.
func lettersOf(words string) []byte {
	var name []byte
	for i := range len(words) {
		if c := words[i]; c >= 'a' && c <= 'z' {
			name = append(name, c)
		}
	}
	return name
}

func TestANodeThatIsGoneNeedsNoUncordoning(t *testing.T) {
	node := k8sd.Node{Cluster: types.NamespacedName{Namespace: "shop", Name: "eu"}, NodeName: "never-was"}
	if err := drainer().Uncordon(t.Context(), node, by); err != nil {
		t.Error(err)
	}
}

func TestNodeConflictsAreRetriedALimitedNumberOfTimes(t *testing.T) {
	for name, c := range map[string]struct {
		conflicts, patches int
		fails              bool
	}{
		"once":   {conflicts: 1, patches: 2},
		"always": {conflicts: 99, patches: 3, fails: true},
	} {
		t.Run(name, func(t *testing.T) {
			node := &corev1.Node{
				Name: "n", Annotations: map[string]string{protocol.CordonedKey: by},
				Spec: corev1.NodeSpec{Unschedulable: true},
			}
			workload := kubefake.NewClientset(node)
			patches := 0
			workload.PrependReactor("patch", "nodes", func(clienttesting.Action) (bool, runtime.Object, error) {
				patches++
				if patches > c.conflicts {
					return false, nil, nil
				}
				return true, nil, apierrors.NewConflict(corev1.Resource("nodes"), "n", nil)
			})
			client := drainer(func(o *machine.DrainOptions) {
				o.Connect = func(context.Context, types.NamespacedName) (kubernetes.Interface, error) { return workload, nil }
			})
			err := client.Uncordon(t.Context(), k8sd.Node{NodeName: "n"}, by)
			if (err != nil) != c.fails {
				t.Errorf("Uncordon: %v", err)
			}
			wantEqual(t, "patches", c.patches, patches)
		})
	}
}

func TestTheRevisionOfANodeIsRead(t *testing.T) {
	p := newTestNode(t, "revision")
	for reported, want := range map[string]string{`{"revision":"360","kubernetesVersion":"1.33.6"}`: "360", "": "", "360": ""} {
		n := p.read()
		n.Annotations = map[string]string{"k8sd.io/version": reported}
		if err := workload.Client.Update(t.Context(), n); err != nil {
			t.Fatal(err)
		}
		got, err := drainer().NodeRevision(t.Context(), p.node)
		if err != nil {
			t.Fatal(err)
		}
		wantEqual(t, "revision in "+reported, want, got)
	}
}
