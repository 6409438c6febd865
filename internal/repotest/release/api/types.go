package api

import (
	"fmt"
	"go/types"
	"strings"
)

// typ prints a type expression with flat names, and declares the module's types that occur in it.
func (f *flattener) typ(t types.Type) string {
	switch t := types.Unalias(t).(type) {
	case *types.Named:
		var args []string
		for arg := range t.TypeArgs().Types() {
			args = append(args, f.typ(arg))
		}
		return f.typeName(t.Origin().Obj()) + bracketed(args)
	case *types.Basic:
		if t.Kind() == types.UnsafePointer {
			f.imports["unsafe"] = "unsafe"
		}
		return t.String()
	case *types.TypeParam:
		return fmt.Sprintf("T%d", t.Index())
	case *types.Pointer:
		return "*" + f.typ(t.Elem())
	case *types.Slice:
		return "[]" + f.typ(t.Elem())
	case *types.Array:
		return fmt.Sprintf("[%d]%s", t.Len(), f.typ(t.Elem()))
	case *types.Map:
		return "map[" + f.typ(t.Key()) + "]" + f.typ(t.Elem())
	case *types.Chan:
		word := map[types.ChanDir]string{types.SendRecv: "chan", types.SendOnly: "chan<-", types.RecvOnly: "<-chan"}
		return word[t.Dir()] + " (" + f.typ(t.Elem()) + ")"
	case *types.Signature:
		return "func" + f.signature(t)
	case *types.Struct:
		var fields []string
		for i := range t.NumFields() {
			field := t.Field(i).Name() + " " + f.typ(t.Field(i).Type())
			if t.Tag(i) != "" {
				field += fmt.Sprintf(" %q", t.Tag(i))
			}
			fields = append(fields, field)
		}
		return "struct{" + strings.Join(fields, "; ") + "}"
	case *types.Interface:
		return f.iface(t)
	case *types.Union:
		var terms []string
		for term := range t.Terms() {
			text := f.typ(term.Type())
			if term.Tilde() {
				text = "~" + text
			}
			terms = append(terms, text)
		}
		return strings.Join(terms, " | ")
	default:
		panic(fmt.Sprintf("api: cannot print a %T", t))
	}
}

func (f *flattener) typeName(o *types.TypeName) string {
	switch p := o.Pkg(); {
	case p == nil: // error and comparable
		return o.Name()
	case p.Path() == f.module || strings.HasPrefix(p.Path(), f.module+"/"):
		return f.declare(o)
	default:
		f.imports[p.Path()] = notInName.ReplaceAllString(p.Path(), "_")
		return f.imports[p.Path()] + "." + o.Name()
	}
}

// iface prints all methods of an interface, embedded ones included, and the type sets of a constraint.
func (f *flattener) iface(t *types.Interface) string {
	if t.Empty() {
		return "any"
	}
	var parts []string
	for method := range t.Methods() {
		parts = append(parts, f.method(method))
	}
	for embedded := range t.EmbeddedTypes() {
		if inner, ok := embedded.Underlying().(*types.Interface); !ok || !inner.IsMethodSet() {
			parts = append(parts, f.typ(embedded))
		}
	}
	return "interface{ " + strings.Join(parts, "; ") + " }"
}

// method prints a method's name and signature. Other packages cannot call an unexported method, so only its name counts.
func (f *flattener) method(m *types.Func) string {
	if !m.Exported() {
		return m.Name() + "()"
	}
	return m.Name() + f.signature(m.Signature())
}

func (f *flattener) signature(s *types.Signature) string {
	var params, results []string
	for v := range s.Params().Variables() {
		params = append(params, f.typ(v.Type()))
	}
	if last := len(params) - 1; s.Variadic() {
		params[last] = "..." + strings.TrimPrefix(params[last], "[]")
	}
	for v := range s.Results().Variables() {
		results = append(results, f.typ(v.Type()))
	}
	text := "(" + strings.Join(params, ", ") + ")"
	if len(results) > 0 {
		text += " (" + strings.Join(results, ", ") + ")"
	}
	return text
}

// typeParams prints type parameters as they are declared, [T0 any], and as they are passed on, [T0].
func (f *flattener) typeParams(list *types.TypeParamList) (declared, passed string) {
	var decls, names []string
	for p := range list.TypeParams() {
		names = append(names, f.typ(p))
		decls = append(decls, f.typ(p)+" "+f.typ(p.Constraint()))
	}
	return bracketed(decls), bracketed(names)
}

func bracketed(list []string) string {
	if len(list) == 0 {
		return ""
	}
	return "[" + strings.Join(list, ", ") + "]"
}
