package spec

import (
	"fmt"

	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/lexer"
	"github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/token"
)

// Limits on the nesting of untrusted YAML. The parser is recursive and takes time quadratic in the depth. The depth of block
// style is bounded by the columns of its indicators (- ? and :), and that of flow style by the number of open brackets.
const (
	maxBrackets   = 32
	maxColumn     = 500 // of an indicator outside brackets
	maxIndicators = 64  // indicators on one line
)

// ParseYAML parses the syntax of an untrusted file. It rejects deep nesting, and also anchors, aliases and tags, which can
// expand a small file enormously and which no file of ours needs. It turns the parser's panics into errors.
func ParseYAML(b []byte) (f *ast.File, err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("not YAML: %v", r)
		}
	}()
	tokens := lexer.Tokenize(string(b))
	if err := checkTokens(tokens); err != nil {
		return nil, err
	}
	return parser.Parse(tokens, 0)
}

func checkTokens(tokens token.Tokens) error {
	open, line, indicators := 0, 0, 0
	for _, t := range tokens {
		at := t.Position
		refuse := func(why string) error { return fmt.Errorf("[%d:%d] %s", at.Line, at.Column, why) }
		if at.Line != line {
			line, indicators = at.Line, 0
		}
		switch t.Type {
		case token.AnchorType, token.AliasType, token.MergeKeyType, token.TagType:
			return refuse("anchors, aliases, merges and tags are not supported: write the values out")
		case token.SequenceStartType, token.MappingStartType:
			open++
		case token.SequenceEndType, token.MappingEndType:
			open = max(0, open-1)
		case token.SequenceEntryType, token.MappingKeyType, token.MappingValueType:
			if t.Type != token.MappingValueType || open == 0 {
				indicators++
			}
			if open == 0 && at.Column > maxColumn {
				return refuse("nested too deep")
			}
		}
		if open > maxBrackets || indicators > maxIndicators {
			return refuse("nested too deep")
		}
	}
	return nil
}
