package yamlfile

import (
	"math"
	"reflect"
	"strconv"
	"time"

	"github.com/goccy/go-yaml/ast"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
)

// scalarText returns a single value as it was typed, without its quotes.
func scalarText(n ast.Node) (text string, ok bool) {
	switch n := n.(type) {
	case *ast.StringNode:
		return n.Value, true
	case *ast.LiteralNode:
		return n.Value.Value, true
	case *ast.IntegerNode, *ast.FloatNode, *ast.BoolNode, *ast.InfinityNode, *ast.NanNode:
		return n.GetToken().Value, true
	}
	return "", false
}

// describe names a value in a message.
func describe(n ast.Node) string {
	if text, ok := scalarText(n); ok {
		return strconv.Quote(text[:min(len(text), 60)])
	}
	switch n.(type) {
	case ast.MapNode:
		return "a mapping"
	case *ast.SequenceNode:
		return "a list"
	}
	return "nothing"
}

// untypedScalar returns an int64, a float64 or a bool if that prints as the value was typed, and otherwise the text. So
// nothing is lost when the value turns out to be text, such as 007 or 1.50.
func untypedScalar(n ast.Node) any {
	text, _ := scalarText(n)
	switch n.(type) {
	case *ast.IntegerNode:
		if i, err := strconv.ParseInt(text, 10, 64); err == nil && strconv.FormatInt(i, 10) == text {
			return i
		}
	case *ast.FloatNode:
		if f, err := strconv.ParseFloat(text, 64); err == nil && strconv.FormatFloat(f, 'f', -1, 64) == text {
			return f
		}
	case *ast.BoolNode:
		if text == "true" || text == "false" {
			return text == "true"
		}
	}
	return text
}

func (d decoder) scalar(n ast.Node, v reflect.Value, path string) {
	text, ok := scalarText(n)
	if !ok {
		d.fail(n, path, "expected a single value, found %s", describe(n))
		return
	}
	var err error
	switch {
	case v.Kind() == reflect.String:
		v.SetString(text)
	case v.Kind() == reflect.Bool:
		var b bool
		b, err = quantity.Bool(text)
		v.SetBool(b)
	case v.Type() == reflect.TypeFor[time.Duration]():
		var t time.Duration
		t, err = quantity.Duration(text)
		v.SetInt(int64(t))
	case v.CanFloat():
		var f float64
		f, err = quantity.Number(text)
		v.SetFloat(f)
	case v.CanInt() || v.CanUint():
		d.integer(n, text, v, path)
	default:
		d.fail(n, path, "this field cannot be set in a file")
	}
	if err != nil {
		d.fail(n, path, "%v", err)
	}
}

// integer decodes a whole number. A fraction is dropped with a warning and not refused, since released files may have one.
func (d decoder) integer(n ast.Node, text string, v reflect.Value, path string) {
	i, exact, err := quantity.Integer(text)
	switch {
	case err != nil:
		d.fail(n, path, "%v", err)
		return
	case v.CanInt() && i.IsInt64() && !v.OverflowInt(i.Int64()):
		v.SetInt(i.Int64())
	case v.CanUint() && i.IsUint64() && !v.OverflowUint(i.Uint64()):
		v.SetUint(i.Uint64())
	case v.CanUint():
		d.fail(n, path, "%s is not in 0..%d", text, uint64(math.MaxUint64)>>(64-v.Type().Bits()))
		return
	default:
		d.fail(n, path, "%s is too large", text)
		return
	}
	if !exact {
		d.Warn(path, "%s is not a whole number, and is read as %v", text, i)
	}
}
