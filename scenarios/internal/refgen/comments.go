package refgen

import (
	"cmp"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/reference"
)

const module = "github.com/lifegraph-os/lgos-sim/"

// source reads the comments of a checkout.
type source struct {
	root     string
	packages map[string]map[string]string
}

// comments returns the comments of a package's structs by "Type", and of their fields by "Type.Field".
func (s *source) comments(pkg string) (map[string]string, error) {
	if found, ok := s.packages[pkg]; ok {
		return found, nil
	}
	dir := filepath.Join(s.root, strings.TrimPrefix(pkg, module))
	files, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	found := map[string]string{}
	for _, file := range files {
		if !strings.HasSuffix(file.Name(), ".go") || strings.HasSuffix(file.Name(), "_test.go") {
			continue
		}
		f, err := parser.ParseFile(token.NewFileSet(), filepath.Join(dir, file.Name()), nil, parser.ParseComments)
		if err != nil {
			return nil, err
		}
		for _, d := range f.Decls {
			if d, ok := d.(*ast.GenDecl); ok && d.Tok == token.TYPE {
				addComments(found, d)
			}
		}
	}
	if s.packages == nil {
		s.packages = map[string]map[string]string{}
	}
	s.packages[pkg] = found
	return found, nil
}

func addComments(to map[string]string, d *ast.GenDecl) {
	text := func(c *ast.CommentGroup) string { return strings.Join(strings.Fields(c.Text()), " ") }
	for _, s := range d.Specs {
		t := s.(*ast.TypeSpec)
		fields, ok := t.Type.(*ast.StructType)
		if !ok {
			continue
		}
		to[t.Name.Name] = text(cmp.Or(t.Doc, d.Doc))
		for _, f := range fields.Fields.List {
			for _, name := range f.Names {
				to[t.Name.Name+"."+name.Name] = text(cmp.Or(f.Comment, f.Doc))
			}
		}
	}
}

var (
	citation  = regexp.MustCompile(` \((?:(?:[A-Z]+-[\dA-Z.]+|I\d+|RESEARCH §\d+)(?:[,;] )?)+\)|; [A-Z]+-\d+\b`)
	zeroField = regexp.MustCompile(` A zero field means [^.]*\.`)
	word      = regexp.MustCompile(`(^|\. )?\b[A-Z][a-z]\w*`)
	subject   = regexp.MustCompile(`^(?:is |describes |has (clients|workers|users|owners) )`)
	choices   = regexp.MustCompile(`: ((?:[a-z-]+, )*[a-z-]+ or [a-z-]+)$`)
	zeroMeans = regexp.MustCompile(`(?:; |\. )(?:(?:0|[Ee]mpty|nil) means|[Bb]y default) (.*)$`)
)

// forUsers removes requirement ids from a comment, and replaces the Go names of fields with their keys. The first word of
// a sentence is taken as plain English.
func forUsers(comment string, keys map[string]string) string {
	return word.ReplaceAllStringFunc(citation.ReplaceAllString(comment, ""), func(w string) string {
		if key, ok := keys[w]; ok {
			return "`" + key + "`"
		}
		return w
	})
}

func capitalize(text string) string {
	if text == "" || text[0] < 'a' || text[0] > 'z' {
		return text
	}
	return strings.ToUpper(text[:1]) + text[1:]
}

// withoutName turns "Name is a thing" into "a thing", "Name does" into "does", and "Name has clients do" into "clients do".
func withoutName(name, comment string) string {
	rest, ok := strings.CutPrefix(comment, name+" ")
	if !ok {
		return comment
	}
	return strings.TrimSpace(subject.ReplaceAllString(rest, "$1 "))
}

// describeType turns the doc comment of a struct into a description. keys has the keys of its fields by their Go names.
func describeType(name, comment string, keys map[string]string) string {
	return capitalize(forUsers(withoutName(name, zeroField.ReplaceAllString(comment, "")), keys))
}

// describeField fills in what the comment of a field says.
func describeField(f *reference.Field, name, comment string, keys map[string]string) {
	about := strings.TrimSuffix(forUsers(withoutName(name, comment), keys), ".")
	about, f.Required = strings.CutSuffix(about, "; required")
	if m := zeroMeans.FindStringSubmatch(about); m != nil {
		about, f.Default = strings.TrimSuffix(about, m[0]), m[1]
	}
	if m := choices.FindStringSubmatch(about); m != nil && f.Type == reference.Text {
		f.Choices = strings.NewReplacer(", ", " ", " or ", " ").Replace(m[1])
	}
	f.About = capitalize(about)
}
