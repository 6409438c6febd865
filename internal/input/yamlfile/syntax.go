package yamlfile

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/parser"

	"github.com/lifegraph-os/lgos-sim/internal/input/textfile"
)

// Parse parses the syntax of an untrusted file. It expands aliases and merge keys up to a limit, rejects tags and what
// would cost the parser too much, and turns the parser's panics into errors.
func Parse(b []byte) (f *ast.File, err error) {
	if b, err = textfile.Decode(b); err != nil {
		return nil, err
	}
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("not YAML: %v", r)
		}
	}()
	tokens, err := tokenize(string(b))
	if err != nil {
		return nil, err
	}
	f, err = parser.Parse(tokens, 0)
	if err != nil {
		return nil, err
	}
	return f, expandAliases(f)
}

// limitError is the error for valid YAML that Parse does not accept.
type limitError struct {
	line, column int
	why          string
}

func (e *limitError) Error() string { return fmt.Sprintf("[%d:%d] %s", e.line, e.column, e.why) }

// parseDocument returns the content of a file that must hold one document.
func parseDocument(b []byte) (ast.Node, error) {
	f, err := Parse(b)
	if err != nil {
		return nil, err
	}
	docs := slices.DeleteFunc(f.Docs, func(d *ast.DocumentNode) bool { return isNull(d.Body) || d.Body.Type() == ast.DirectiveType })
	switch len(docs) {
	case 0:
		return nil, errors.New("the file is empty")
	case 1:
		return docs[0].Body, nil
	}
	return nil, fmt.Errorf("the file must hold one document, not %d", len(docs))
}

// syntaxProblem converts an error of parseDocument.
func syntaxProblem(err error) Problem {
	if e, ok := errors.AsType[*limitError](err); ok {
		return Problem{Line: e.line, What: e.why}
	}
	if e, ok := errors.AsType[yaml.Error](err); ok && e.GetToken() != nil {
		at := e.GetToken().Position
		if strings.Contains(e.GetMessage(), "\t") || strings.Contains(e.GetMessage(), "tab character") {
			return Problem{Line: at.Line, What: "not valid YAML: the line is indented with a tab; use spaces"}
		}
		return Problem{Line: at.Line, What: fmt.Sprintf(
			"not valid YAML at column %d: %s. Indent with spaces, close each bracket, and quote text that contains a colon, a comma or a bracket", at.Column, e.GetMessage())}
	}
	return Problem{What: err.Error()}
}
