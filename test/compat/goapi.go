// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"fmt"
	"go/types"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
)

const module = "github.com/windlass-dev/windlass/"

// goFacts describes the exported declarations of the importable packages. Constants are described with their values, which
// covers reasons and condition types, and struct fields with their JSON keys.
func goFacts(root string) ([]string, error) {
	var patterns []string
	for _, tree := range trees {
		patterns = append(patterns, "./"+tree+"/...")
	}
	loaded, err := packages.Load(&packages.Config{Dir: root, Mode: packages.NeedName | packages.NeedTypes}, patterns...)
	if err != nil {
		return nil, err
	}
	if packages.PrintErrors(loaded) > 0 {
		return nil, errors.New("the packages do not compile")
	}
	var public []*types.Package
	for _, p := range loaded {
		if p.Name != "main" && !isInternal(p.PkgPath) && !strings.HasPrefix(p.PkgPath, module+"cmd/tools/") {
			public = append(public, p.Types)
		}
	}
	return apiFacts(public), nil
}

func isInternal(path string) bool { return slices.Contains(strings.Split(path, "/"), "internal") }

var qualifiedName = regexp.MustCompile(`[\w/]+\.\w+`)

// apiFacts describes packages. A type that has moved to an internal package is named by the alias that it left behind.
func apiFacts(public []*types.Package) []string {
	var facts []string
	aliases := map[string]string{}
	for _, p := range public {
		for _, name := range p.Scope().Names() {
			object := p.Scope().Lookup(name)
			if !object.Exported() {
				continue
			}
			facts = append(facts, objectFacts("go "+packagePath(p)+"."+name, object)...)
			if _, isType := object.(*types.TypeName); isType {
				if moved, is := types.Unalias(object.Type()).(*types.Named); is && isInternal(typeText(moved)) {
					aliases[typeText(moved)] = packagePath(p) + "." + name
				}
			}
		}
	}
	for i, fact := range facts {
		facts[i] = qualifiedName.ReplaceAllStringFunc(fact, func(name string) string {
			if alias, moved := aliases[name]; moved {
				return alias
			}
			return name
		})
	}
	return facts
}

func objectFacts(name string, object types.Object) []string {
	switch o := object.(type) {
	case *types.Const:
		return []string{fmt.Sprintf("%s const %s = %s", name, typeText(o.Type()), o.Val().ExactString())}
	case *types.TypeName:
		t := types.Unalias(o.Type())
		return slices.Concat(typeFacts(name, t), usageFacts(name, t), typeParameterFacts(name, o.Type()))
	case *types.Var:
		return []string{name + " var " + typeText(o.Type())}
	}
	return append(typeParameterFacts(name, object.Type()), name+" "+typeText(object.Type()))
}

// typeFacts describes a type. The methods of an interface are one fact, since adding one breaks its implementations.
func typeFacts(name string, t types.Type) []string {
	var facts []string
	switch u := t.Underlying().(type) {
	case *types.Struct:
		facts = append(facts, name+" type struct")
		for i := range u.NumFields() {
			if field := u.Field(i); field.Exported() {
				fact := name + "." + field.Name() + " field " + typeText(field.Type())
				if key, _, _ := strings.Cut(reflect.StructTag(u.Tag(i)).Get("json"), ","); key != "" {
					fact += " json=" + key
				}
				facts = append(facts, fact)
			}
		}
	case *types.Interface:
		var methods []string
		for m := range u.Methods() {
			methods = append(methods, m.Name()+" "+typeText(m.Type()))
		}
		return []string{name + " type interface{" + strings.Join(methods, "; ") + "}"}
	default:
		facts = append(facts, name+" type "+typeText(u))
	}
	for m := range types.NewMethodSet(types.NewPointer(t)).Methods() {
		if m.Obj().Exported() && len(m.Index()) == 1 { // promoted methods follow from the embedded field
			facts = append(facts, name+"."+m.Obj().Name()+" "+typeText(m.Type()))
		}
	}
	return facts
}

func packagePath(p *types.Package) string { return strings.TrimPrefix(p.Path(), module) }

// typeText writes a type without the names of parameters, which callers do not depend on.
func typeText(t types.Type) string {
	signature, is := t.(*types.Signature)
	if !is {
		return types.TypeString(t, packagePath)
	}
	list := func(vars *types.Tuple) []string {
		var texts []string
		for v := range vars.Variables() {
			texts = append(texts, typeText(v.Type()))
		}
		return texts
	}
	params := list(signature.Params())
	if last := len(params) - 1; signature.Variadic() {
		params[last] = "..." + strings.TrimPrefix(params[last], "[]")
	}
	return "func(" + strings.Join(params, ", ") + ") (" + strings.Join(list(signature.Results()), ", ") + ")"
}
