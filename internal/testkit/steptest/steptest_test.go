package steptest

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

func TestEveryTypeIsListed(t *testing.T) {
	for marker, listed := range map[string][]string{"input": typeNames(Inputs()), "effect": typeNames(Effects())} {
		if want := receiversOf(t, marker); !slices.Equal(listed, want) {
			t.Errorf("the list of %ss is not that of node/step (want %v, got %v)", marker, want, listed)
		}
	}
}

func typeNames[T any](items []T) (names []string) {
	for _, item := range items {
		names = append(names, "*"+reflect.TypeOf(item).Elem().Name())
	}
	slices.Sort(names)
	return names
}

// receiversOf returns the types of node/step that have a method.
func receiversOf(t *testing.T, method string) (names []string) {
	files, _ := filepath.Glob("../../../node/step/*.go")
	for _, name := range files {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for _, d := range file.Decls {
			if f, ok := d.(*ast.FuncDecl); ok && f.Recv != nil && f.Name.Name == method {
				names = append(names, types.ExprString(f.Recv.List[0].Type))
			}
		}
	}
	slices.Sort(names)
	return names
}

func TestVaryChangesOneFieldAtATime(t *testing.T) {
	c := &step.Commit{Put: []step.Record{{Key: "k", Value: []byte{7}}}}
	var got []string
	for path := range Vary(c) {
		got = append(got, fmt.Sprint(path, " ", *c))
	}
	got = append(got, fmt.Sprint("after ", *c))
	want := []string{
		"Commit.ID {1 false [{k [7]}] []}",
		"Commit.Strict {0 true [{k [7]}] []}",
		"Commit.Put[0].Key {0 false [{kx [7]}] []}",
		"Commit.Put[0].Value[0] {0 false [{k [8]}] []}",
		"Commit.Delete {0 false [{k [7]}] []}",
		"after {0 false [{k [7]}] []}",
	}
	if !slices.Equal(got, want) || c.Delete != nil {
		t.Errorf("want:\n%s\ngot:\n%s", strings.Join(want, "\n"), strings.Join(got, "\n"))
	}
}
