package change

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/scanner"
	"go/token"
	"strconv"
	"strings"
)

// side is the old or the new version of a declaration.
type side struct {
	file      *file
	constants map[*ast.Ident]string // as in earlierCode; nil for the new version
}

// code returns a node as Go code on one line, in which each changed constant has its earlier value.
func (s side) code(n ast.Node) string { return s.render(n, false) }

// outline is code without the bodies of function literals, which are compared as statements.
func (s side) outline(n ast.Node) string { return s.render(n, true) }

func (s side) render(n ast.Node, withoutBodies bool) string {
	if n == nil {
		return ""
	}
	var text []byte
	done := n.Pos()
	replace := func(part ast.Node, with string) {
		text = append(append(text, s.file.between(done, part.Pos())...), with...)
		done = part.End()
	}
	ast.Inspect(n, func(part ast.Node) bool {
		name, _ := part.(*ast.Ident)
		switch part := part.(type) {
		case *ast.SelectorExpr:
			name = part.Sel
		case *ast.FuncLit:
			if withoutBodies {
				replace(part.Body, "{}")
				return false
			}
		}
		value, changed := s.constants[name]
		if changed { // the sum has the type of the constant
			replace(part, fmt.Sprintf("(%[1]s - %[1]s + %s)", s.file.between(part.Pos(), part.End()), value))
		}
		return !changed
	})
	return onOneLine(append(text, s.file.between(done, n.End())...))
}

func (f *file) between(from, to token.Pos) []byte {
	return f.text[f.positions.Offset(from):f.positions.Offset(to)]
}

// onOneLine returns the tokens of some code, without its comments and line breaks.
func onOneLine(text []byte) string {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(text)), text, nil, 0)
	var words []string
	for {
		_, kind, literal := s.Scan()
		last := len(words) - 1
		closing := kind == token.EOF || kind == token.RBRACE || kind == token.RPAREN
		if closing && last >= 0 && (words[last] == ";" || words[last] == ",") {
			words = words[:last]
		}
		switch {
		case kind == token.EOF:
			return strings.Join(words, " ")
		case kind == token.SEMICOLON:
			literal = ";"
		case kind == token.STRING && strings.Contains(literal, "\n"):
			literal = strconv.Quote(literal[1 : len(literal)-1])
		}
		words = append(words, cmp.Or(literal, kind.String()))
	}
}

// longestDisplay is the most characters of code in a message.
const longestDisplay = 100

// display returns a node as a message shows it.
func (s side) display(n ast.Node) string { return shortened(s.words(n)) }

func (s side) words(n ast.Node) []string {
	return strings.Fields(string(s.file.between(n.Pos(), n.End())))
}

func shortened(words []string) string {
	text := []rune(strings.Join(words, " "))
	if len(text) > longestDisplay {
		return string(text[:longestDisplay-1]) + "…"
	}
	return string(text)
}

// displayEdit is display for the new version of an expression. It shortens a long one so that the edit remains.
func (a *aligner) displayEdit(old, now ast.Expr) string {
	const wordsBefore = 4
	words := a.is.words(now)
	if old == nil || len(strings.Join(words, " ")) <= longestDisplay {
		return shortened(words)
	}
	was, same := a.was.words(old), 0
	for same < min(len(was), len(words)) && was[same] == words[same] {
		same++
	}
	if same > wordsBefore {
		words = append([]string{"…"}, words[same-wordsBefore:]...)
	}
	return shortened(words)
}
