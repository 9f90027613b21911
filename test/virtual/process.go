// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

// Process is one run of the hub or of an agent.
type Process struct {
	// BeforeCall is called before each request that is not answered from a cache.
	BeforeCall func()

	env    *Env
	killed bool
	// isAgent means that it does not depend on the connection from the hub.
	isAgent bool
}

// Point is the instant before or after an effect of a process.
type Point struct {
	Process *Process
	// Object is the name of the object or node; Text describes the point.
	Object, Text string
}

func (e *Env) newProcess() *Process { return &Process{env: e, BeforeCall: func() {}} }

// Kill makes all further requests of the process fail. Settle starts a new process in its place.
func (p *Process) Kill() { p.killed = true }

// effect carries out an effect unless the process is killed before it. If it is killed after it, the result is lost.
func (p *Process) effect(what, object string, do func() error) error {
	if p.point("before it "+what, object) {
		return errKilled
	}
	err := do()
	if p.BeforeCall(); p.point("after it "+what, object) {
		return errKilled
	}
	return err
}

func (p *Process) point(what, object string) (killed bool) {
	if !p.killed {
		p.env.Points++
		p.env.AtPoint(Point{p, object, what + " " + object})
	}
	return p.killed
}
