package yamlfile

import (
	"fmt"
	"strings"

	"github.com/goccy/go-yaml/lexer"
	"github.com/goccy/go-yaml/scanner"
	"github.com/goccy/go-yaml/token"
)

// Limits on the nesting of untrusted YAML. The parser is recursive and takes time quadratic in the depth. The depth of block
// style is bounded by the columns of its indicators (- ? and :), and that of flow style by the number of open brackets.
const (
	maxBrackets   = 32
	maxColumn     = 500 // of an indicator outside brackets
	maxIndicators = 64  // indicators on one line
)

// Limits on what else takes the parser quadratic time. For each key of a block mapping it copies all later ones, and for each
// value that is left out it moves all later tokens. Mappings in braces have the same limit, since a plan prints them as blocks.
const (
	maxKeys        = 4096 // of one mapping
	maxEmptyValues = 4096 // of the file
)

// firstMarks is the number of marks in the first part that tokenize checks. Nearly all files have fewer.
const firstMarks = 1 << 16

// tokenize returns the tokens of a text that is within the limits.
//
// The lexer cannot be stopped, and needs about 250 bytes for each token, which may be a single bracket. So a text with many of
// the marks that the limits count is checked in growing parts, and refused by the first that exceeds one.
func tokenize(text string) (token.Tokens, error) {
	marks, nextCheck := 0, firstMarks
	for i := range len(text) {
		if strings.IndexByte("[{-?:&!", text[i]) < 0 {
			continue
		}
		marks++
		if marks < nextCheck {
			continue
		}
		nextCheck *= 2
		err := checkTokens(certainTokens(text[:i]))
		if err != nil {
			return nil, err
		}
	}
	tokens := lexer.Tokenize(text)
	return tokens, checkTokens(tokens)
}

// certainTokens returns the tokens of the beginning of a text, without the last, which the rest of the text could change.
func certainTokens(beginning string) token.Tokens {
	const uncertain = 3
	var s scanner.Scanner
	s.Init(beginning)
	tokens, _ := s.Scan() // it stops at an error, such as a quote that the cut has left open
	return tokens[:max(0, len(tokens)-uncertain)]
}

func checkTokens(tokens token.Tokens) error {
	var s census
	for _, t := range tokens {
		if t.Type == token.CommentType {
			continue
		}
		s.add(t)
		if why := s.excess(t); why != "" {
			return &limitError{t.Position.Line, t.Position.Column, why}
		}
	}
	return nil
}

// census counts what the limits are about, in the tokens so far.
type census struct {
	previous *token.Token
	brackets []collection // the open ones
	blocks   []collection // the open block mappings, by ascending column

	indicators  int // on the current line
	keyColumn   int // where the latest key outside brackets begins
	keys        int // of the mapping that got the latest key
	anchors     int
	emptyValues int
}

// collection is an open mapping, or a list in brackets.
type collection struct {
	column   int
	keys     int
	isBraces bool
	hasColon bool // in braces, the current entry has one
}

func (s *census) excess(t *token.Token) string {
	isTooFarRight := isIndicator(t) && len(s.brackets) == 0 && t.Position.Column > maxColumn
	switch {
	case t.Type == token.TagType:
		return "tags are not supported; put text that begins with ! in quotes"
	case s.anchors > maxAnchors:
		return fmt.Sprintf("a file may have at most %d anchors", maxAnchors)
	case len(s.brackets) > maxBrackets:
		return fmt.Sprintf("nested too deep: at most %d brackets may be open", maxBrackets)
	case isTooFarRight, s.indicators > maxIndicators:
		return "nested too deep"
	case s.keys > maxKeys:
		return fmt.Sprintf("a mapping may have at most %d keys", maxKeys)
	case s.emptyValues > maxEmptyValues:
		return fmt.Sprintf("a file may have at most %d keys and items without a value", maxEmptyValues)
	}
	return ""
}

func isIndicator(t *token.Token) bool {
	return t.Type == token.SequenceEntryType || t.Type == token.MappingKeyType || t.Type == token.MappingValueType
}

func (s *census) add(t *token.Token) {
	beginsLine := s.previous == nil || t.Position.Line != s.previous.Position.Line
	if beginsLine {
		s.indicators = 0
	}
	if len(s.brackets) == 0 {
		s.addInBlock(t, beginsLine)
	} else {
		s.addInBrackets(t)
	}
	switch t.Type {
	case token.AnchorType:
		s.anchors++
	case token.SequenceStartType, token.MappingStartType:
		s.brackets = append(s.brackets, collection{isBraces: t.Type == token.MappingStartType})
	case token.SequenceEndType, token.MappingEndType:
		s.brackets = s.brackets[:max(0, len(s.brackets)-1)]
	}
	s.previous = t
}

func (s *census) addInBlock(t *token.Token, beginsLine bool) {
	if beginsLine && s.lacksValueBefore(t) {
		s.emptyValues++
	}
	if beginsLine || s.previous.Type == token.SequenceEntryType {
		s.keyColumn = t.Position.Column
	}
	if !isIndicator(t) {
		return
	}
	s.indicators++
	for len(s.blocks) > 0 && s.blocks[len(s.blocks)-1].column > s.keyColumn {
		s.blocks = s.blocks[:len(s.blocks)-1]
	}
	if t.Type == token.SequenceEntryType {
		return
	}
	if len(s.blocks) == 0 || s.blocks[len(s.blocks)-1].column < s.keyColumn {
		s.blocks = append(s.blocks, collection{column: s.keyColumn})
	}
	s.countKey(&s.blocks[len(s.blocks)-1])
}

// lacksValueBefore reports whether the line before t ends with an indicator whose value t does not begin.
func (s *census) lacksValueBefore(t *token.Token) bool {
	if s.previous == nil || !isIndicator(s.previous) {
		return false
	}
	if s.previous.Type == token.MappingValueType && t.Type == token.SequenceEntryType { // a list need not be indented under its key
		return t.Position.Column < s.keyColumn
	}
	return t.Position.Column <= s.keyColumn
}

func (s *census) addInBrackets(t *token.Token) {
	c := &s.brackets[len(s.brackets)-1]
	switch t.Type {
	case token.SequenceEntryType, token.MappingKeyType:
		s.indicators++
	case token.MappingValueType:
		c.hasColon = true
		if c.isBraces {
			s.countKey(c)
		}
	case token.CollectEntryType, token.SequenceEndType, token.MappingEndType:
		isEntry := s.previous.Type != token.MappingStartType && s.previous.Type != token.CollectEntryType
		isBareKey := c.isBraces && isEntry && !c.hasColon
		if isBareKey || s.previous.Type == token.MappingValueType {
			s.emptyValues++
		}
		c.hasColon = false
	}
}

func (s *census) countKey(c *collection) {
	c.keys++
	s.keys = c.keys
}
