package macos

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mvdan.cc/sh/v3/syntax"
)

// TestScriptsArePortable reads every script and recipe, and so covers the branches that no other test runs.
func TestScriptsArePortable(t *testing.T) {
	m := newMac(t)
	targets := regexp.MustCompile(`(?m)^[a-z][a-z-]*:`).FindAllString(repositoryFile(t, "Makefile"), -1)
	recipes := m.mustRun("make --dry-run " + strings.ReplaceAll(strings.Join(targets, " "), ":", ""))
	recipes = regexp.MustCompile(`(?m)^make: .*`).ReplaceAllString(recipes, "") // its remarks on targets that it has made already
	texts := map[string]string{"the output of make --dry-run": recipes}
	for _, name := range scriptNames(t) {
		texts[name] = repositoryFile(t, name)
	}
	for _, problem := range unportable(t, texts) {
		t.Error(problem)
	}
}

func TestUnportableCodeIsFound(t *testing.T) {
	for text, want := range map[string]string{
		`mapfile -t files <list`:                 "mapfile",
		`echo "$(nproc)"`:                        "nproc",
		`timeout 5 go test`:                      "timeout",
		`sha256sum --check --status`:             "--check",
		`sed -ni p file`:                         "-ni",
		`ls | xargs -r rm`:                       "-r",
		`find . -printf %p`:                      "-printf",
		`declare -A sums`:                        "-A",
		`f() { local -n x=$1; }`:                 "-n",
		`echo "${name,,}"`:                       ",,",
		`echo "${name@Q}"`:                       "@",
		`echo "${all[-1]}"`:                      "negative index",
		`go build |& tail`:                       "|&",
		`go build &>>log`:                        "&>>",
		`exec {log}>file`:                        "descriptor",
		`case $1 in a) ls ;& b) ls ;; esac`:      ";&",
		`[[ -v name ]]`:                          "-v",
		`set -e; (cd a && npm ci); touch done`:   "set -e",
		`set -e; [[ -f a ]]; touch done`:         "set -e",
		`all=("$@"); echo "${all[@]}"`:           "empty",
		`all=(); echo "${all[@]}"`:               "empty",
		`all=(); echo ${all[@]+"${all[@]}"}`:     "",
		`all=(a); echo "${all[@]}" "${#all[@]}"`: "",
		`set -e; (cd a && npm ci) || exit`:       "",
		`set -e; if (cd a); then ls; fi`:         "",
		`f() { paste -sd, -; }; f --any`:         "",
	} {
		got := strings.Join(unportable(t, map[string]string{"script": text}), "\n")
		if (got == "") != (want == "") || !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

// unportable returns what would fail on a Mac in some scripts, which may call each other's functions.
func unportable(t *testing.T, texts map[string]string) (problems []string) {
	var scripts []*script
	functions := map[string]bool{}
	for name, text := range texts {
		file, err := syntax.NewParser().Parse(strings.NewReader(text), name)
		if err != nil {
			t.Fatal(err)
		}
		s := &script{text: text, file: file, functions: functions, mayBeEmpty: map[string]bool{}, tested: map[*syntax.Stmt]bool{}}
		syntax.Walk(file, s.collect)
		scripts = append(scripts, s)
	}
	for _, s := range scripts {
		syntax.Walk(s.file, s.check)
		problems = append(problems, s.problems...)
	}
	slices.Sort(problems)
	return problems
}

// script is one file under inspection.
type script struct {
	text        string
	file        *syntax.File
	functions   map[string]bool
	mayBeEmpty  map[string]bool       // arrays, by name
	tested      map[*syntax.Stmt]bool // statements whose exit code the script looks at
	exitsOnFail bool                  // it has set -e
	problems    []string
}

func (s *script) report(at syntax.Node, format string, args ...any) {
	s.problems = append(s.problems, fmt.Sprintf("%s:%d: ", s.file.Name, at.Pos().Line())+fmt.Sprintf(format, args...))
}

// collect notes what check must know of the whole script.
func (s *script) collect(node syntax.Node) bool {
	switch n := node.(type) {
	case *syntax.FuncDecl:
		s.functions[n.Name.Value] = true
		s.tested[n.Body] = true
	case *syntax.BinaryCmd:
		s.tested[n.X] = true
		s.tested[n.Y] = true
	case *syntax.IfClause:
		for _, condition := range n.Cond {
			s.tested[condition] = true
		}
	case *syntax.Assign:
		if n.Array != nil && !n.Append && !slices.ContainsFunc(n.Array.Elems, s.givesAWord) {
			s.mayBeEmpty[n.Name.Value] = true
		}
	case *syntax.CallExpr:
		if words := literals(n.Args); len(words) > 1 && words[0] == "set" && strings.HasPrefix(words[1], "-e") {
			s.exitsOnFail = true
		}
	}
	return true
}

func (s *script) source(node syntax.Node) string {
	return s.text[node.Pos().Offset():node.End().Offset()]
}

func (s *script) givesAWord(e *syntax.ArrayElem) bool { return !strings.Contains(s.source(e), "@") }

func (s *script) check(node syntax.Node) bool {
	switch n := node.(type) {
	case *syntax.CallExpr:
		s.checkCommand(n, literals(n.Args))
	case *syntax.DeclClause:
		words := []string{n.Variant.Value}
		for _, a := range n.Args {
			if a.Name == nil {
				words = append(words, a.Value.Lit())
			}
		}
		s.checkCommand(n, words)
	case *syntax.Stmt:
		s.checkExitCode(n)
	case *syntax.ParamExp:
		return s.checkExpansion(n)
	}
	if feature := newerSyntax(node); feature != "" {
		s.report(node, "Bash 3.2 has no %s", feature)
	}
	return true
}

func (s *script) checkCommand(at syntax.Node, words []string) {
	if len(words) == 0 || words[0] == "" || strings.Contains(words[0], "/") { // an assignment, a variable or a program of ours
		return
	}
	name := words[0]
	allowed, known := systemTools[name]
	if !known {
		allowed, known = builtins[name]
	}
	switch {
	case s.functions[name], slices.Contains(uncheckedCommands, name):
	case known, name == "sha256sum": // some Macs have it, but without GNU's options
		if option := allowed.firstUnknown(ownArguments(words)); option != "" {
			s.report(at, "%s %s is not known to work on macOS; see tools_test.go", name, option)
		}
	default:
		s.report(at, "the command %s is not known to exist on macOS; see tools_test.go", name)
	}
}

// ownArguments returns a command's arguments, without those of the command that xargs starts.
func ownArguments(words []string) []string {
	args := words[1:]
	if words[0] != "xargs" {
		return args
	}
	isProgram := func(word string) bool { return strings.Trim(word, "0123456789") != "" && word[0] != '-' }
	if i := slices.IndexFunc(args, isProgram); i >= 0 {
		return args[:i]
	}
	return args
}

// checkExitCode reports a compound command that relies on set -e, which Bash 3.2 applies only to simple ones.
func (s *script) checkExitCode(statement *syntax.Stmt) {
	switch statement.Cmd.(type) {
	case *syntax.Subshell, *syntax.TestClause, *syntax.ArithmCmd:
		if s.exitsOnFail && !s.tested[statement] {
			s.report(statement, "in Bash 3.2, set -e ignores a failure of this command; add || exit")
		}
	}
}

// checkExpansion reports whether the expansion's parts need checking too.
func (s *script) checkExpansion(p *syntax.ParamExp) bool {
	index := ""
	if p.Index != nil {
		index = s.source(p.Index)
	}
	if strings.HasPrefix(index, "-") {
		s.report(p, "Bash 3.2 has no negative index")
	}
	if p.Exp != nil {
		switch p.Exp.Op {
		case syntax.UpperFirst, syntax.UpperAll, syntax.LowerFirst, syntax.LowerAll, syntax.OtherParamOps:
			s.report(p, "Bash 3.2 has no operator %s in an expansion", p.Exp.Op)
		}
		return index != "@" // an array with an alternative value is guarded
	}
	givesElements := (index == "@" || index == "*") && !p.Length && !p.Excl
	if name := p.Param.Value; givesElements && s.mayBeEmpty[name] {
		s.report(p, `under set -u, Bash 3.2 takes an empty array for unset; write ${%[1]s[@]+"${%[1]s[@]}"}`, name)
	}
	return true
}

// newerSyntax names the syntax of Bash 4 that a node is, or returns "".
func newerSyntax(node syntax.Node) string {
	switch n := node.(type) {
	case *syntax.CoprocClause:
		return "coproc"
	case *syntax.BinaryCmd:
		if n.Op == syntax.PipeAll {
			return n.Op.String()
		}
	case *syntax.CaseItem:
		if n.Op != syntax.Break {
			return n.Op.String()
		}
	case *syntax.UnaryTest:
		if n.Op == syntax.TsVarSet {
			return "test -v"
		}
	case *syntax.Redirect:
		if n.Op == syntax.AppAll {
			return n.Op.String()
		}
		if n.N != nil && strings.HasPrefix(n.N.Value, "{") {
			return "variable for a new file descriptor"
		}
	}
	return ""
}

// literals returns the text of each word, or "" for one that is quoted or expanded.
func literals(words []*syntax.Word) (texts []string) {
	for _, w := range words {
		texts = append(texts, w.Lit())
	}
	return texts
}

// scriptNames returns the repository's scripts, relative to its root.
func scriptNames(t *testing.T) (names []string) {
	files, err := filepath.Glob(filepath.Join(repository, "scripts", "*.sh"))
	if err != nil || len(files) == 0 {
		t.Fatalf("found no scripts: %v", err)
	}
	for _, file := range files {
		names = append(names, "scripts/"+filepath.Base(file))
	}
	return names
}
