package change

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// editCase is an edit of the body of a function of n, which returns an int.
type editCase struct {
	name, old, now string

	// want has for each expression the values of n in 0..4 for which it is true, for which it differs, or why it is not compared.
	want string
}

func editCases() []editCase {
	return []editCase{
		{"condition", "if n > 2 { r = 1 }", "if n >= 2 { r = 1 }", "true 234 differs 2"},
		{"operand dropped after init", "if r++; n == 1 || n == 3 { r = 7 }", "if r++; n == 1 { r = 7 }", "true 1 differs 3"},
		{"else if", "if n == 0 { r = 1 } else if n < 2 { r = 2 }", "if n == 0 { r = 1 } else if n < 3 { r = 2 }", "true 12 differs 2"},
		{"loop", "for r < n { r++ }", "for r < min(n, 3) { r++ }", "true 1234 differs 4"},
		{"case", "switch { case n == 1: r = 1 }", "switch { case n == 2: r = 1 }", "true 2 differs 12"},
		{"deleted case", "switch { case n == 1: r = 1; case n > 3: r = 2 }", "switch { case n > 3: r = 2 }", "differs 1"},
		{"returned bool", "r = count(func() bool { return n > 1 })", "r = count(func() bool { return n > 1 && n < 4 })", "true 23 differs 4"},
		{"named bool", "var b flag = n > 1; if b { r = 1 }", "var b flag = n > 1; if !b { r = 1 }", "true 01 differs 01234"},
		{"pure call", "if odd(n) { r = 1 }", "if n == 1 { r = 1 }", "true 1 differs 3"},
		{"effect in the old", "if take(n) { r = 1 }", "if n == 1 { r = 1 }", "true 1 " + hasEffects},
		{"effect in the new", "if n == 1 { r = 1 }", "if take(n) { r = 1 }", "true 1234 differs 234"},
		{"effect before", "if take(n) && n < 3 { r = 1 }", "if take(n) && n < 4 { r = 1 }", "true 123 differs 3"},
		{"effect after", "if n < 3 && take(n) { r = 1 }", "if n < 4 && take(n) { r = 1 }", "true 123 differs 3"},
		{"operand dropped between effects", "if take(1) && (take(n-2) || n == 1) && take(n) { r = 1 }", "if take(1) && take(n-2) && take(n) { r = 1 }", "true 34 differs 1"},
		{"operand dropped before an effect", "if n == 0 || take(n-3) { r = 1 }", "if take(n-3) { r = 1 }", "true 4 differs 0"},
		{"argument in a condition", "if n > 0 && take(min(n, 2)) { r = 1 }", "if n > 0 && take(min(n, 3)) { r = 1 }", "true 1234 differs 34"},
		{"old panics", "if list[n] > 5 { r = 1 }", "if n < len(list) && list[n] > 5 { r = 1 }", "true 2 differs 34"},
		{"old does not compile", "k := n; if k > 1 { r = 1 }", "if n > 2 { r = 1 }", "true 34 " + doesNotCompile},
		{"same condition after another statement", "if take(n); n == 2 { return 1 }", "if n == 2 { take(n); return 1 }", "true 2"},
		{"new condition", "r = 1", "r = 1; if n == 3 { return 2 }", "true 3"},
		{"deleted guard", "if k := n - 1; k == 2 { return 9 }; r = 1", "r = 1", "differs 3"},
		{"deleted guard around", "if n < 4 { r = 1 }", "r = 1", "differs 4"},
		{"value", "r = min(n, 2)", "r = min(n, 3)", "differs 34"},
		{"returned value", "if n > 0 { return n * n }", "if n > 0 { return n + n }", "differs 134"},
		{"operator", "r = 2; r += n", "r = 2; r *= n", "differs 0134"},
		{"dropped target", "k := n % 2; r, k = 5, 0; r += k", "k := n % 2; r = 5; r += k", "differs 13"},
		{"deleted key", "m := map[int]int{1: 0}; m[n] = 0; r = len(m)", "m := map[int]int{1: 0}; r = len(m)", "differs 0234"},
		{"dropped field", "keep(pair{a: 1, b: n / 3})", "keep(pair{a: 1})", "differs 34"},
		{"argument", "take(n / 2)", "take(n / 3)", "differs 24"},
		{"after the last return", "r = count(func() bool { for {return true}; r = 2; return false })", "r = count(func() bool { for {return true} })", ""},
		{"several lines", "if n == len(`\n`) || // one\n n == 2 { r = 1 }", "if n == 2 { r = 1 }", "true 2 differs 1"},
		{"constant", "if n > limit { r = 1 }", "if n > limit { r = 1 }", "true 34 differs 2"},
	}
}

// programOf returns a main package with a function for each case. It prints for each call the result, the side effects and the flags.
func programOf(limit int, body func(editCase) string) []byte {
	text := fmt.Sprintf(`package main

import "`+probePackage+`"

const limit = %d

type flag bool
type pair struct{ a, b int }

var list = []int{0, 3, 6}
var taken int

func take(n int) bool { taken += 1 + n*n; return n > 0 }
func keep(p pair) { taken += p.a + p.b }
func odd(n int) bool { return n%%2 == 1 }
func count(f func() bool) int { if f() { return 1 }; return 0 }

func main() {
	for _, f := range all {
		for n := range 5 {
			clear(probe.Blocks[:])
			print(f(n), " ", taken, ":")
			for block, set := range probe.Blocks {
				if set == 1 {
					print(" ", block)
				}
			}
			println()
		}
	}
}
`, limit)
	names := ""
	for i, c := range editCases() {
		text += fmt.Sprintf("func f%d(n int) (r int) {\n%s\nreturn r\n}\n", i, body(c))
		names += fmt.Sprintf("f%d, ", i)
	}
	return []byte(text + "var all = []func(int) int{" + names + "}\n")
}

// runProgram runs a main package in a module that has only the package probe, and returns the lines of its output.
func runProgram(t *testing.T, text []byte) []string {
	root := t.TempDir()
	err := os.CopyFS(filepath.Join(root, "internal", "source", "change", "probe"), os.DirFS("probe"))
	for name, content := range (Sources{"go.mod": []byte("module " + Module + "\ngo 1.26\n"), "main.go": text}) {
		if err == nil {
			err = os.WriteFile(filepath.Join(root, name), content, 0o644)
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), "go", "run", "-trimpath", ".")
	cmd.Dir = root
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s\n%s", err, out, text)
	}
	return strings.Split(string(out), "\n")
}

func goHere(args ...string) *exec.Cmd { return exec.Command("go", args...) }

// TestProbesOfExpressions runs the probed code, which must behave as the plain code does.
func TestProbesOfExpressions(t *testing.T) {
	const name = "node/main.go"
	after := Sources{name: programOf(2, func(c editCase) string { return c.now })}
	change, err := Between(Sources{name: programOf(1, func(c editCase) string { return c.old })}, after)
	if err == nil {
		err = change.ProbeExpressions(NewChecker(after, goHere))
	}
	if err != nil {
		t.Fatal(err)
	}
	overlay := change.Overlay()[name]
	if strings.Count(string(overlay), "\n") != strings.Count(string(after[name]), "\n") {
		t.Errorf("lines have moved:\n%s", overlay)
	}
	plain, probed := runProgram(t, after[name]), runProgram(t, overlay)
	sameFor := map[string]string{"condition": "0134", "loop": "01234", "named bool": "", "operator": "2"}
	for i, c := range editCases() {
		inputs := func(block int) (list string) {
			for n := range 5 {
				result, flags, _ := strings.Cut(probed[5*i+n], ":")
				if result+":" != plain[5*i+n] {
					t.Errorf("%s: for %d, the result and the side effects are %s with probes, and %s without", c.name, n, result, plain[5*i+n])
				}
				if slices.Contains(strings.Fields(flags), fmt.Sprint(block)) {
					list += fmt.Sprint(n)
				}
			}
			return list
		}
		first := 1 + strings.Count(string(after[name][:strings.Index(string(after[name]), fmt.Sprintf("func f%d(", i))]), "\n")
		var got []string
		for _, e := range change.Expressions {
			if e.Line < first || e.Line > first+2 {
				continue
			}
			if e.True != NoBlock {
				got = append(got, "true "+inputs(e.True))
			}
			if e.Differs != NoBlock {
				got = append(got, "differs "+inputs(e.Differs))
				want, isListed := sameFor[c.name]
				if same := inputs(e.Same()); isListed && same != want {
					t.Errorf("%s: want the old value for %q, got it for %q", c.name, want, same)
				}
			}
			if e.Uncompared != "" {
				got = append(got, e.Uncompared)
			}
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: want %q, got %q", c.name, c.want, got)
		}
	}
}

// TestOldExpressionSetsNoOtherFlag has an old condition that calls a changed function, which the new code never calls.
func TestOldExpressionSetsNoOtherFlag(t *testing.T) {
	const name = "node/main.go"
	program := func(condition, result string) Sources {
		return Sources{name: fmt.Appendf(nil, `package main
import %q
func f() bool { return %s }
func main() {
	if %s {
	}
	for _, set := range probe.Blocks[:16] {
		print(set)
	}
}`, probePackage, result, condition)}
	}
	after := program("false", "true")
	change, err := Between(program("f()", "false"), after)
	if err == nil {
		err = change.ProbeExpressions(NewChecker(after, goHere))
	}
	if err != nil {
		t.Fatal(err)
	}
	flags := runProgram(t, change.Overlay()[name])[0]
	for i, b := range change.Blocks {
		if b.Function == "node.f" && flags[i] == '1' || b.Function == "node.main" && b.Kind == Difference && flags[i] == '0' {
			t.Errorf("the flag of %s of kind %d is %c", b.Function, b.Kind, flags[i])
		}
	}
}

// FuzzProbeExpressions checks that the probes keep any function that compiles compiling.
func FuzzProbeExpressions(f *testing.F) {
	for _, c := range editCases() {
		f.Add(c.old, c.now)
	}
	const name = "node/main.go"
	declarations, _, _ := strings.Cut(string(programOf(1, func(editCase) string { return "" })), "func f0")
	program := func(body string) Sources {
		return Sources{name: []byte(declarations + "var all []func(int) int\nfunc f(n int) (r int) {\n" + body + "\nreturn r\n}\n")}
	}
	checker := NewChecker(program(""), goHere)
	f.Fuzz(func(t *testing.T, old, now string) {
		c, err := Between(program(old), program(now))
		if err != nil {
			return
		}
		_, err = checker.versionWith(c.After, nil).load("node")
		if err != nil {
			return
		}
		err = c.ProbeExpressions(checker)
		if err == nil {
			_, err = checker.versionWith(c.Overlay(), nil).load("node")
		}
		if err != nil {
			t.Fatalf("%v\n%s", err, c.Overlay()[name])
		}
	})
}
