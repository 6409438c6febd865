package transcript

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const root = "../../.."

// leftAlone gives the reason for each package whose files make transcripts must not rewrite.
var leftAlone = map[string]string{
	"cmd/lgos-sim":                 "the snapshots of releases are frozen",
	"results":                      "its files are the formats of records, which no node changes, and which users rely on",
	"scenarios/realism":            "its tables compare the network model with pion and Chromium, without a node",
	"internal/measure/browsergpu":  "its page is built from TypeScript",
	"scenarios/internal/owners":    "its shortfalls are bounds, which a change of the node must not lower unseen",
	"internal/live/jobs":           "its file lists the compute kernels",
	"internal/jobs/agents/meaning": "it trains a classifier",
}

// rewritingFlag matches the names of the flags with which tests write files of the repository.
var rewritingFlag = regexp.MustCompile(`rewrite|update|golden|regen|snapshot`)

// rewriter is a flag with which the tests of a package rewrite their files.
type rewriter struct {
	folder, flag string
	function     string // the one that plays a transcript; empty for a flag that the package declares
}

// command is a go test of the target's recipe.
type command struct {
	tests *regexp.Regexp
	words []string
}

func (c command) runs(r rewriter) bool {
	selectsTest := r.function == "" || c.tests.MatchString(r.function)
	return selectsTest && slices.Contains(c.words, "./"+r.folder) && slices.Contains(c.words, "-"+r.flag)
}

// TestTargetIsComplete checks that make transcripts runs every test that can rewrite its files, but those that are left alone.
func TestTargetIsComplete(t *testing.T) {
	commands, rewriters := readTarget(t), findRewriters(t)
	for _, r := range rewriters {
		isRun := slices.ContainsFunc(commands, func(c command) bool { return c.runs(r) })
		reason, isLeftAlone := leftAlone[r.folder]
		switch {
		case isRun && isLeftAlone:
			t.Errorf("remove ./%s from the Makefile's target transcripts: %s", r.folder, reason)
		case isRun || isLeftAlone:
		case r.function != "":
			t.Errorf("make transcripts does not run %s of ./%s with -%s: add it to that target in the Makefile", r.function, r.folder, r.flag)
		default:
			t.Errorf("make transcripts does not run ./%s with -%s: add it to that target in the Makefile, or, if no change of the node "+
				"can outdate its files, to leftAlone", r.folder, r.flag)
		}
	}
	for folder := range leftAlone {
		if !slices.ContainsFunc(rewriters, func(r rewriter) bool { return r.folder == folder }) {
			t.Errorf("remove %s from leftAlone: its tests rewrite nothing", folder)
		}
	}
}

// readTarget returns the commands of make transcripts.
func readTarget(t *testing.T) (commands []command) {
	text, err := os.ReadFile(filepath.Join(root, "Makefile"))
	if err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(string(text), "\ntranscripts:")
	recipe, _, _ := strings.Cut(rest, "\n\n")
	for line := range strings.Lines(recipe) {
		words := strings.Fields(line)
		if i := slices.Index(words, "-run"); i >= 0 {
			pattern := strings.ReplaceAll(strings.Trim(words[i+1], "'"), "$$", "$")
			commands = append(commands, command{regexp.MustCompile(pattern), words})
		}
	}
	return commands
}

// findRewriters returns those of all test files in the module.
func findRewriters(t *testing.T) (all []rewriter) {
	err := filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && slices.Contains([]string{".git", "bin", "node_modules", "runs", "testdata", "third_party"}, d.Name()):
			return filepath.SkipDir
		case !strings.HasSuffix(path, "_test.go"):
			return nil
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		folder := strings.TrimPrefix(filepath.ToSlash(filepath.Dir(path)), root+"/")
		for _, declaration := range file.Decls {
			all = append(all, rewritersIn(t, folder, declaration)...)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// rewritersIn returns the rewriting flags that a declaration defines or uses.
func rewritersIn(t *testing.T, folder string, declaration ast.Decl) (found []rewriter) {
	function := ""
	if f, ok := declaration.(*ast.FuncDecl); ok {
		function = f.Name.Name
	}
	for node := range ast.Preorder(declaration) {
		call, ok := node.(*ast.CallExpr)
		if !ok {
			continue
		}
		switch callee := types.ExprString(call.Fun); callee {
		case "transcript.Run":
			found = append(found, rewriter{folder, "rewrite", function})
		case "datadriven.RunTest", "datadriven.RunTestAny":
			t.Errorf("%s of ./%s calls %s: call transcript.Run, which says how to rewrite a stale file", function, folder, callee)
		case "flag.Bool", "flag.String", "flag.BoolVar", "flag.StringVar":
			name := strings.Trim(types.ExprString(call.Args[len(call.Args)-3]), `"`) // the default and the usage follow it
			if rewritingFlag.MatchString(name) {
				found = append(found, rewriter{folder: folder, flag: name})
			}
		}
	}
	return found
}
