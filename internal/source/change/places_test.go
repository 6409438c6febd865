package change

import (
	"fmt"
	"slices"
	"testing"
)

func TestPlacesOfAChange(t *testing.T) {
	const file = "node/a/a.go"
	program := func(limit, call string) []byte {
		return fmt.Appendf(nil, "package a\n\nfunc g() {}\n\nfunc compared(n int) bool {\n\treturn n > %s\n}\n\nfunc blind() {\n%s}\n", limit, call)
	}
	before := Sources{file: program("1", ""), "node/gone/b.go": []byte("package gone\n"), "node/same/c.go": []byte("package same\n")}
	after := Sources{file: program("2", "\tg()\n\tfor range 2 {\n\t\tg()\n\t}\n"), "node/same/c.go": before["node/same/c.go"]}
	c, err := Between(before, after)
	if err == nil {
		err = c.ProbeExpressions(NewChecker(after, goHere))
	}
	if err != nil {
		t.Fatal(err)
	}
	if got := fmt.Sprint(c.EditedFolders(), c.ProbedFiles()); got != "[node/a node/gone] [node/a/a.go]" {
		t.Error(got)
	}
	var got []string
	for _, s := range c.Statements() {
		got = append(got, fmt.Sprintf("%d %s %v", s.Number, s.Text, s.Blind))
	}
	if want := []string{"6 return n > 2 false", "10 g() true"}; !slices.Equal(got[:2], want) || got[len(got)-1] != "12 g() false" {
		t.Errorf("got %q", got)
	}
}
