package checkers_test

import (
	"go/constant"
	"go/token"
	"go/types"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"
	"golang.org/x/tools/go/ssa"
	"golang.org/x/tools/go/ssa/ssautil"
)

// flow follows properties and excuses backwards through the checkers' source, from a use to the calls that may have declared them.
//
// It may find too many, but never too few: it ignores conditions, takes a field of all values of a struct for one variable, and a
// slice or a map for its elements. Where it cannot follow a value, it fails the test.
type flow struct {
	t            *testing.T
	program      *ssa.Program
	functions    []*ssa.Function
	instructions []ssa.Instruction
	calls        []ssa.CallInstruction
	stores       map[variable][]assignment
	callers      map[*ssa.Function][]ssa.CallInstruction // of the functions that take a property or an excuse
	closures     map[*ssa.Function]*ssa.MakeClosure
	declares     func(*ssa.Call) bool
}

// variable is the *types.Var of a field, or the ssa.Value that makes a variable, a slice or a map.
type variable any

// assignment stores a value in a variable, or in one of its elements.
type assignment struct {
	owner ssa.Value // the struct, if the variable is a field
	value ssa.Value
}

// stack is the calls that led to a function, the innermost first. Beyond its end, any caller is possible.
type stack []ssa.CallInstruction

func loadFlow(t *testing.T, declares func(*ssa.Call) bool) *flow {
	pkgs, err := packages.Load(&packages.Config{Mode: packages.LoadSyntax}, "./internal/...")
	if err != nil || packages.PrintErrors(pkgs) > 0 {
		t.Fatal("the checkers do not load: ", err)
	}
	program, _ := ssautil.Packages(pkgs, ssa.BuildSerially)
	program.Build()
	f := &flow{
		t: t, program: program, declares: declares,
		stores: map[variable][]assignment{}, callers: map[*ssa.Function][]ssa.CallInstruction{}, closures: map[*ssa.Function]*ssa.MakeClosure{},
	}
	for fn := range ssautil.AllFunctions(program) {
		if fn.Blocks == nil {
			continue
		}
		f.functions = append(f.functions, fn)
		for _, b := range fn.Blocks {
			f.instructions = append(f.instructions, b.Instrs...)
		}
	}
	for _, x := range f.instructions {
		if c, ok := x.(*ssa.MakeClosure); ok {
			f.closures[c.Fn.(*ssa.Function)] = c
		}
	}
	for _, x := range f.instructions {
		f.index(x)
	}
	return f
}

func (f *flow) index(x ssa.Instruction) {
	switch x := x.(type) {
	case *ssa.Store:
		f.indexStore(x.Addr, x.Val)
	case *ssa.MapUpdate:
		f.indexStore(x.Map, x.Key)
		f.indexStore(x.Map, x.Value)
	case ssa.CallInstruction:
		f.calls = append(f.calls, x)
		if slices.ContainsFunc(x.Common().Args, isFollowed) {
			for _, fn := range f.callees(x) {
				f.callers[fn] = append(f.callers[fn], x)
			}
		}
	}
}

func (f *flow) indexStore(address, value ssa.Value) {
	if !isFollowed(value) {
		return
	}
	v, owner := f.variableOf(address)
	if v == nil {
		f.giveUp(address)
	}
	f.stores[v] = append(f.stores[v], assignment{owner, value})
}

// isFollowed reports whether a value is a property or an excuse, a struct that embeds one, or a collection of those.
func isFollowed(v ssa.Value) bool { return isFollowedType(v.Type(), 0) }

func isFollowedType(t types.Type, depth int) bool {
	const deepest = 4 // a type may be recursive
	if n, ok := types.Unalias(t).(*types.Named); ok && n.Obj().Pkg() != nil && n.Obj().Pkg().Name() == "report" {
		return n.Obj().Name() == "Property" || n.Obj().Name() == "Excuse"
	}
	if depth > deepest {
		return false
	}
	switch t := t.Underlying().(type) {
	case *types.Map:
		return isFollowedType(t.Key(), depth+1) || isFollowedType(t.Elem(), depth+1)
	case interface{ Elem() types.Type }:
		return isFollowedType(t.Elem(), depth+1)
	case *types.Struct:
		return t.NumFields() > 0 && t.Field(0).Embedded() && isFollowedType(t.Field(0).Type(), depth+1)
	}
	return false
}

// variableOf returns the variable that an address or a collection belongs to, or nil. For a field it also returns the struct.
func (f *flow) variableOf(v ssa.Value) (_ variable, owner ssa.Value) {
	switch v := v.(type) {
	case *ssa.FieldAddr:
		return v.X.Type().Underlying().(*types.Pointer).Elem().Underlying().(*types.Struct).Field(v.Field).Origin(), v.X
	case *ssa.Field:
		return v.X.Type().Underlying().(*types.Struct).Field(v.Field).Origin(), v.X
	case *ssa.IndexAddr:
		return f.variableOf(v.X)
	case *ssa.Slice:
		return f.variableOf(v.X)
	case *ssa.UnOp:
		return f.variableOf(v.X)
	case *ssa.FreeVar:
		return f.variableOf(f.captured(v))
	case *ssa.Alloc, *ssa.Global, *ssa.MakeMap, *ssa.MakeSlice:
		return v, nil
	}
	return nil, nil
}

func (f *flow) captured(v *ssa.FreeVar) ssa.Value {
	return f.closures[v.Parent()].Bindings[slices.Index(v.Parent().FreeVars, v)]
}

// callees returns the functions that a call may reach. Those of a dynamic call are all that have its signature.
func (f *flow) callees(call ssa.CallInstruction) (list []*ssa.Function) {
	c := call.Common()
	if fn := c.StaticCallee(); fn != nil {
		return []*ssa.Function{fn}
	}
	if _, isBuiltin := c.Value.(*ssa.Builtin); isBuiltin {
		return nil
	}
	for _, fn := range f.functions {
		isMethod := fn.Signature.Recv() != nil
		isNamed := !c.IsInvoke() || fn.Name() == c.Method.Name()
		if isMethod == c.IsInvoke() && isNamed && types.Identical(fn.Signature, c.Signature()) {
			list = append(list, fn)
		}
	}
	return list
}

// argument returns what a call passes for a parameter.
func argument(call ssa.CallInstruction, p *ssa.Parameter) ssa.Value {
	args, params := call.Common().Args, p.Parent().Params
	return args[slices.Index(params, p)-(len(params)-len(args))] // the call of an interface's method has no receiver among them
}

// origin is a value, and what is known of the struct that it was stored in.
type origin struct {
	value     ssa.Value
	stack     stack
	isCarried bool        // it was read from a variable into a literal, to be failed later
	owner     ssa.Value   // the struct where it is read, or nil
	others    []ssa.Value // where other values of that struct are built, whose fields it does not have
}

// split divides a value that is read from a field by the places that set the field. A struct that carries both a property and its
// excuse then keeps each pair apart.
func (f *flow) split(v ssa.Value, s stack) (list []origin) {
	field, owner := f.variableOf(v)
	if owner == nil || field.(*types.Var).Embedded() {
		return []origin{{value: v, stack: s}}
	}
	for _, a := range f.stores[field] {
		_, isRead := a.value.(*ssa.UnOp)
		o := origin{value: a.value, isCarried: isRead && isLiteral(a.owner), owner: owner}
		for _, other := range f.stores[field] {
			if isLiteral(a.owner) && isLiteral(other.owner) && other.owner != a.owner {
				o.others = append(o.others, other.owner)
			}
		}
		list = append(list, o)
	}
	return list
}

// isLiteral reports whether a value is a composite literal. Unlike a variable, it cannot be a copy of another.
func isLiteral(v ssa.Value) bool {
	alloc, ok := v.(*ssa.Alloc)
	return ok && alloc.Comment == "complit"
}

// declarations returns the calls that may have declared a value.
func (f *flow) declarations(o origin) []*ssa.Call {
	w := walk{flow: f, from: o, seen: map[visit]bool{}}
	w.follow(o.value, o.stack)
	return w.found
}

// walk is one search for declarations.
type walk struct {
	*flow
	from  origin
	seen  map[visit]bool
	found []*ssa.Call
}

type visit struct {
	value ssa.Value
	stack [maxStack]ssa.CallInstruction
}

// maxStack is how many calls a walk remembers.
const maxStack = 6

func (w *walk) follow(v ssa.Value, s stack) {
	s = s[:min(len(s), maxStack)]
	key := visit{value: v}
	copy(key.stack[:], s)
	if w.seen[key] {
		return
	}
	w.seen[key] = true
	switch v := v.(type) {
	case *ssa.Const:
	case *ssa.Phi:
		for _, edge := range v.Edges {
			w.follow(edge, s)
		}
	case *ssa.Parameter:
		w.followParameter(v, s)
	case *ssa.Call:
		w.followResult(v, 0, s)
	case *ssa.Extract:
		if call, ok := v.Tuple.(*ssa.Call); ok {
			w.followResult(call, v.Index, s)
		} else {
			w.follow(v.Tuple, s)
		}
	case *ssa.UnOp, *ssa.IndexAddr, *ssa.Index, *ssa.Lookup, *ssa.Slice, *ssa.Range, *ssa.Next, *ssa.ChangeType:
		w.follow(*v.(ssa.Instruction).Operands(nil)[0], s)
	case *ssa.FreeVar:
		w.follow(w.captured(v), nil)
	case *ssa.FieldAddr, *ssa.Field, *ssa.Alloc, *ssa.Global, *ssa.MakeMap, *ssa.MakeSlice:
		w.followVariable(v, s)
	default:
		w.giveUp(v)
	}
}

func (w *walk) followParameter(p *ssa.Parameter, s stack) {
	if len(s) > 0 {
		w.follow(argument(s[0], p), s[1:])
		return
	}
	for _, call := range w.callers[p.Parent()] {
		w.follow(argument(call, p), nil)
	}
}

func (w *walk) followVariable(v ssa.Value, s stack) {
	variable, owner := w.variableOf(v)
	if owner != nil && variable.(*types.Var).Embedded() {
		w.follow(owner, s)
		return
	}
	local, isLocal := v.(*ssa.Alloc)
	for _, a := range w.stores[variable] {
		switch {
		case owner == w.from.owner && slices.Contains(w.from.others, a.owner):
		case isLocal && a.value.Parent() == local.Parent():
			w.follow(a.value, s)
		default:
			w.follow(a.value, nil)
		}
	}
}

func (w *walk) followResult(call *ssa.Call, index int, s stack) {
	if w.declares(call) {
		w.found = append(w.found, call)
		return
	}
	if name := calleeName(call); name == "append" || strings.HasPrefix(name, "cmp.Or") {
		for _, arg := range call.Call.Args {
			w.follow(arg, s)
		}
		return
	}
	for _, fn := range w.callees(call) {
		if fn.Blocks == nil {
			w.giveUp(call)
		}
		for _, b := range fn.Blocks {
			if r, ok := b.Instrs[len(b.Instrs)-1].(*ssa.Return); ok {
				w.follow(r.Results[index], append(stack{call}, s...))
			}
		}
	}
}

func (f *flow) giveUp(v ssa.Value) {
	f.t.Errorf("%s: cannot follow a property or an excuse through %v in %s; pass it as an argument, a result or a field", f.position(v.Pos()), v, v.Parent())
}

func (f *flow) position(pos token.Pos) token.Position { return f.program.Fset.Position(pos) }

// calleeName returns the name of the function that a call names, as in "(*report.Property).Fail", or "".
func calleeName(call ssa.CallInstruction) string {
	switch fn := call.Common().Value.(type) {
	case *ssa.Builtin:
		return fn.Name()
	case *ssa.Function:
		return strings.Replace(fn.String(), "github.com/lifegraph-os/lgos-sim/checkers/internal/", "", 1)
	}
	return ""
}

// stringOf returns the value of a constant string, or "".
func stringOf(v ssa.Value) string {
	if c, ok := v.(*ssa.Const); ok && c.Value != nil && c.Value.Kind() == constant.String {
		return constant.StringVal(c.Value)
	}
	return ""
}
