// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"go/types"
	"strings"
)

// usageFacts describes the uses of a type that a change can break although all its fields and methods keep their signatures.
func usageFacts(name string, t types.Type) []string {
	facts := methodSetFacts(name, t)
	switch u := t.Underlying().(type) {
	case *types.Struct:
		facts = append(facts, embeddingFacts(name, u)...)
		if types.Comparable(t) { // == and map keys
			facts = append(facts, name+" comparable")
		}
	case *types.Interface:
		if !u.IsMethodSet() {
			facts = append(facts, name+" constraint "+typeText(u))
		}
	}
	return facts
}

// methodSetFacts describes the methods that need no pointer, and those that are promoted from an unexported field.
func methodSetFacts(name string, t types.Type) []string {
	var facts []string
	values := types.NewMethodSet(t)
	fields, isStruct := t.Underlying().(*types.Struct)
	for m := range types.NewMethodSet(types.NewPointer(t)).Methods() {
		promoted := isStruct && len(m.Index()) > 1
		if !m.Obj().Exported() || promoted && fields.Field(m.Index()[0]).Exported() {
			continue
		}
		if promoted {
			facts = append(facts, name+"."+m.Obj().Name()+" "+typeText(m.Type()))
		}
		if values.Lookup(nil, m.Obj().Name()) != nil {
			facts = append(facts, name+"."+m.Obj().Name()+" value receiver")
		}
	}
	return facts
}

// embeddingFacts describes the exported fields whose own fields and methods are promoted.
func embeddingFacts(name string, s *types.Struct) []string {
	var facts []string
	for field := range s.Fields() {
		if field.Embedded() && field.Exported() {
			facts = append(facts, name+"."+field.Name()+" embedded")
		}
	}
	return facts
}

// typeParameterFacts describes the constraints of a generic type or function as one fact, since callers depend on their number and order.
func typeParameterFacts(name string, t types.Type) []string {
	generic, is := t.(interface{ TypeParams() *types.TypeParamList })
	if !is || generic.TypeParams().Len() == 0 {
		return nil
	}
	var constraints []string
	for p := range generic.TypeParams().TypeParams() {
		constraints = append(constraints, typeText(p.Constraint()))
	}
	return []string{name + " type parameters [" + strings.Join(constraints, ", ") + "]"}
}
