package change

import (
	"cmp"
	"go/ast"
	"go/scanner"
	"go/token"
	"slices"

	"github.com/pmezard/go-difflib/difflib"
)

// sourceLine is a line without its comments and layout.
type sourceLine struct {
	number int
	tokens string    // each between spaces
	first  token.Pos // of the first token that does not only close something; invalid if there is none
	end    token.Pos // of the last token
}

// linesOf returns the lines of a node that have tokens.
func (f *file) linesOf(n ast.Node) (lines []sourceLine) {
	text := f.text[f.positions.Offset(n.Pos()):f.positions.Offset(n.End())]
	part := token.NewFileSet().AddFile("", -1, len(text))
	var s scanner.Scanner
	s.Init(part, text, nil, 0)
	for {
		at, kind, literal := s.Scan()
		if kind == token.EOF {
			return lines
		}
		if kind == token.SEMICOLON && literal == "\n" {
			continue
		}
		at = n.Pos() + token.Pos(part.Offset(at))
		number := f.positions.PositionFor(at, false).Line
		if len(lines) == 0 || lines[len(lines)-1].number != number {
			lines = append(lines, sourceLine{number: number, tokens: " "})
		}
		line := &lines[len(lines)-1]
		word := cmp.Or(literal, kind.String())
		line.tokens += word + " "
		line.end = at + token.Pos(len(word))
		if !line.first.IsValid() && !closes(kind) {
			line.first = at
		}
	}
}

func closes(kind token.Token) bool {
	return slices.Contains([]token.Token{token.RBRACE, token.RPAREN, token.RBRACK, token.COMMA, token.ELSE}, kind)
}

func tokensOf(lines []sourceLine) (texts []string) {
	for _, line := range lines {
		texts = append(texts, line.tokens)
	}
	return texts
}

// edit is a changed line, or the place of deleted ones.
type edit struct {
	line int
	at   token.Pos

	deletion bool
}

// editsSince compares a declaration with the earlier ones of its name.
func (d *declaration) editsSince(earlier []*declaration) (edits []edit) {
	lines := d.file.linesOf(d.node)
	now := tokensOf(lines)
	var was []string
	for _, e := range earlier {
		if e.implied != d.implied {
			continue
		}
		was = tokensOf(e.file.linesOf(e.node))
		if slices.Equal(was, now) {
			return nil
		}
	}
	for _, op := range difflib.NewMatcherWithJunk(was, now, false, nil).GetOpCodes() {
		if op.Tag == 'e' {
			continue
		}
		known := len(edits)
		for _, line := range lines[op.J1:op.J2] {
			if line.first.IsValid() {
				edits = append(edits, edit{line: line.number, at: line.first})
			}
		}
		if len(edits) == known && op.Tag != 'i' {
			before, after := lines[max(op.J1-1, 0)], lines[min(op.J1, len(lines)-1)]
			edits = append(edits, edit{line: after.number, at: before.end, deletion: true})
		}
	}
	return edits
}
