package mutants

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

const switchedProgram = `package main

import "runtime"

const limit = 2

type sum[T int] struct{ base T }

func (s sum[T]) of(_ bool, list ...T) (total T) {
	defer func() { total += s.base }()
	first, total := list[0], list[1] // assigns the result
outer:
	for range limit {
		total += first
		break outer
	}
	return
}

func guarded() { recover() }

func show(n int) { print(n, " ") }

func main() {
	show(sum[int]{100}.of(true, 10, 1))
	_, _, line, _ := runtime.Caller(0)
	print(line)
}
`

// TestSwitchedMutants runs a program with several mutants in it. Each must act as its edit alone would.
func TestSwitchedMutants(t *testing.T) {
	root := t.TempDir()
	write := func(name string, content []byte) {
		t.Helper()
		name = filepath.Join(root, name)
		if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, content, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	write("go.mod", []byte("module github.com/lifegraph-os/lgos-sim\ngo 1.22\n"))
	write("main.go", []byte(switchedProgram))

	for _, edit := range [][2]string{
		{"limit = 2", "limit = 0"}, {"show(n int)", "show(n any)"}, {"recover()", "_ = recover()"},
		{"return\n", "return }\nfunc extra() {\n"}, {"break outer", "break outer)"}, {"absent", "x"},
	} {
		if m := (Mutant{File: "main.go", Find: edit[0], Replace: edit[1]}); m.variants(root) != nil {
			t.Errorf("the edit %q is switched, but needs a build of its own", edit)
		}
	}

	var variants []functionVariant
	for _, m := range []Mutant{
		{Name: "subtracts", Find: "total += first", Replace: "total -= first"},
		{Name: "repeats", Find: "break outer", Replace: "\n\ncontinue outer"},
		{Name: "two-functions", Find: "+= s.base", Replace: "*= s.base", Also: []MutantEdit{{"main.go", "print(n,", "print(-n,"}}},
	} {
		m.File = "main.go"
		variants = append(variants, m.variants(root)...)
	}
	files, err := switchedFiles(root, variants)
	if err != nil {
		t.Fatal(err)
	}
	for name, content := range files {
		write(name, content)
	}
	binary := filepath.Join(root, "program.exe")
	build := exec.Command("go", "build", "-o", binary, ".")
	build.Dir = root
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	for name, want := range map[string]string{"": "111 26", "subtracts": "91 26", "repeats": "121 26", "two-functions": "-1100 26"} {
		run := exec.Command(binary)
		run.Env = append(os.Environ(), activeMutant+"="+name)
		if out, err := run.CombinedOutput(); err != nil || strings.TrimSpace(string(out)) != want {
			t.Errorf("with mutant %q the program printed %q (%v), want %q", name, out, err, want)
		}
	}
}
