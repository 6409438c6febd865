package api

import (
	"errors"
	"fmt"
	"go/types"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// Shown is the part of a module's API that its manual and examples show.
type Shown struct {
	module  *Module
	names   map[types.Object]bool // those that packages declare
	members map[types.Object]bool // fields and methods
}

// ParseShown reads a list of names, which spaces or lines separate. A # begins a comment. A name is FOLDER.Name, FOLDER.Type.Member,
// or FOLDER.Type.* for all fields of a struct.
func (m *Module) ParseShown(list string) (*Shown, error) {
	s := &Shown{module: m, names: map[types.Object]bool{}, members: map[types.Object]bool{}}
	var errs error
	for line := range strings.Lines(list) {
		names, _, _ := strings.Cut(line, "#")
		for name := range strings.FieldsSeq(names) {
			declared, members, err := m.resolve(name)
			if err != nil {
				errs = errors.Join(errs, fmt.Errorf("%s: %w", name, err))
				continue
			}
			s.names[declared] = true
			for _, member := range members {
				s.members[member] = true
			}
		}
	}
	return s, errs
}

func (m *Module) resolve(name string) (declared types.Object, members []types.Object, err error) {
	folder, rest, _ := strings.Cut(name, ".")
	top, member, hasMember := strings.Cut(rest, ".")
	p := m.loaded[m.path+"/"+folder]
	if !slices.Contains(m.public, p) {
		return nil, nil, fmt.Errorf("%s is not the folder of an importable package", folder)
	}
	declared = p.Scope().Lookup(top)
	if declared == nil || !declared.Exported() {
		return nil, nil, fmt.Errorf("%s exports no %q", folder, top)
	}
	if !hasMember {
		return declared, nil, nil
	}
	wanted := []string{member}
	if s, isStruct := declared.Type().Underlying().(*types.Struct); isStruct && member == "*" {
		wanted = fieldNames(s, map[*types.Struct]bool{})
	}
	for _, member := range wanted {
		o, _, _ := types.LookupFieldOrMethod(declared.Type(), true, nil, member)
		if o == nil {
			return nil, nil, fmt.Errorf("%s has no exported field or method %q", top, member)
		}
		members = append(members, origin(o))
	}
	return declared, members, nil
}

// origin returns a field or method as its generic type declares it.
func origin(o types.Object) types.Object {
	switch o := o.(type) {
	case *types.Var:
		return o.Origin()
	case *types.Func:
		return o.Origin()
	}
	return o
}

// add adds what an example refers to, if the module declares it.
func (s *Shown) add(o types.Object) {
	switch p := o.Pkg(); {
	case p == nil || !strings.HasPrefix(p.Path()+"/", s.module.path+"/"):
	case p.Scope().Lookup(o.Name()) == o:
		s.names[o] = true
	default:
		s.members[origin(o)] = true
	}
}

var qualifiedName = regexp.MustCompile(`\b([a-z]\w*)\.([A-Z]\w*(?:\.[A-Z]\w*)?)`)

// Lacks returns the names that a page writes with their package, as in simtest.Run, and that s does not have. Only a reader can
// tell what a bare name such as Run refers to.
func (s *Shown) Lacks(page string) (names []string) {
	for _, match := range qualifiedName.FindAllStringSubmatch(page, -1) {
		for _, p := range s.module.public {
			if p.Name() != match[1] {
				continue
			}
			name := strings.TrimPrefix(p.Path(), s.module.path+"/") + "." + match[2]
			declared, members, err := s.module.resolve(name)
			if err != nil { // a name of another package that is called the same
				continue
			}
			if !s.names[declared] || len(members) > 0 && !s.members[members[0]] {
				names = append(names, name)
			}
		}
	}
	return names
}

// Snapshot declares the shown names, and the types that are needed to use them. Such a type has only its shown fields and methods,
// or else one shown function would freeze all that can be reached from its result. An interface is whole, since a program that
// implements it needs every method.
func (s *Shown) Snapshot() []byte {
	return s.module.flatten(slices.Collect(maps.Keys(s.names)), func(member types.Object) bool { return s.members[member] })
}
