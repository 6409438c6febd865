package yamlfile

import (
	"reflect"
	"strconv"

	"github.com/goccy/go-yaml/ast"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// The values of the tag unit. Such a field has a plain numeric type, and a file may write its value with a unit.
const (
	Bytes         = "bytes"
	BitsPerSecond = "bit/s"
	Percent       = "percent"
	NodeRelease   = "release"
)

// Newest is the word that stands for the number of this build's node release.
const Newest = "newest"

// field decodes the value of a struct's key.
func (d decoder) field(n ast.Node, f Field, path string) {
	text, isScalar := scalarText(n)
	_, _, err := quantity.Integer(text)
	hasUnit := isScalar && err != nil
	switch {
	case hasUnit && f.Unit == Bytes:
		size, err := quantity.Size(text)
		if err != nil {
			d.fail(n, path, "%v", err)
			return
		}
		if f.Value.Kind() == reflect.Pointer { // of a key whose absence differs from 0
			f.Value.Set(reflect.New(f.Value.Type().Elem()))
		}
		d.integer(n, strconv.FormatInt(size, 10), reflect.Indirect(f.Value), path)
	case hasUnit && f.Unit == BitsPerSecond:
		rate, err := quantity.Rate(text)
		if err != nil {
			d.fail(n, path, "%v", err)
			return
		}
		f.Value.SetFloat(rate)
	case hasUnit && f.Unit == Percent:
		number, _ := quantity.CutPercent(text)
		d.integer(n, number, f.Value, path)
	case f.Unit == NodeRelease && fold(text) == Newest:
		d.integer(n, strconv.Itoa(wire.Newest), f.Value, path)
	default:
		d.value(n, f.Value, path)
	}
}

// isTime reports whether a value is a time, and cannot be read as a number.
func isTime(n ast.Node) bool {
	text, _ := scalarText(n)
	_, timeErr := quantity.Duration(text)
	_, numberErr := quantity.Number(text)
	return timeErr == nil && numberErr != nil
}
