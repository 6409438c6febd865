package change

import (
	"bytes"
	"maps"
	"path"
	"slices"
	"strings"
)

// This file says where a change is: in which folders, files, functions and statements.

// EditedFolders returns, sorted, the folders in which a Go file was edited, added or removed.
func (c *Change) EditedFolders() []string {
	folders := map[string]bool{}
	for _, sources := range []Sources{c.Before, c.After} {
		for name := range sources {
			if isGoSource(name) && !bytes.Equal(c.Before[name], c.After[name]) {
				folders[path.Dir(name)] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(folders))
}

// ProbedFiles returns, sorted, the files that have a block. For a changed constant, these are the files that use it.
func (c *Change) ProbedFiles() []string {
	files := map[string]bool{}
	for _, b := range c.Blocks {
		files[b.File] = true
	}
	return slices.Sorted(maps.Keys(files))
}

// ComparedFunctions returns the set of the functions in which an expression is compared with its old version.
func (c *Change) ComparedFunctions() map[string]bool {
	compared := map[string]bool{}
	for _, b := range c.Blocks {
		if b.Kind == Difference {
			compared[b.Function] = true
		}
	}
	return compared
}

// Statement is the first of some successive changed lines that have the same blocks, and so run together.
type Statement struct {
	Line
	Index int    // in Change.Lines
	Text  string // of the line, shortened

	// Blind marks the first statement of a function in which nothing is compared with the old code, as in a new one or one that has
	// lost a call. It is not set if an Expression on its line gives the reason.
	Blind bool
}

// Statements returns the changed statements, sorted by file and line.
func (c *Change) Statements() (list []Statement) {
	named := c.ComparedFunctions() // and those that have had their first statement
	explained := map[lineKey]bool{}
	for _, e := range c.Expressions {
		if e.Uncompared != "" {
			explained[lineKey{e.File, e.Line}] = true
		}
	}
	var texts []string // of the current file
	for i, line := range c.Lines {
		if i == 0 || c.Lines[i-1].File != line.File {
			texts = strings.Split(string(c.After[line.File]), "\n")
		} else if slices.Equal(c.Lines[i-1].Blocks, line.Blocks) {
			continue
		}
		isNamed := func(block int) bool { return named[c.Blocks[block].Function] }
		s := Statement{Line: line, Index: i, Text: shortLine(texts, line.Number)}
		s.Blind = !slices.ContainsFunc(line.Blocks, isNamed) && !explained[lineKey{line.File, line.Number}]
		for _, block := range line.Blocks {
			named[c.Blocks[block].Function] = true
		}
		list = append(list, s)
	}
	return list
}

// shortLine returns the beginning of a line, without its indentation.
func shortLine(lines []string, number int) string {
	const most = 60
	if number > len(lines) {
		return ""
	}
	text := []rune(strings.TrimSpace(lines[number-1]))
	if len(text) > most {
		return string(text[:most]) + "…"
	}
	return string(text)
}
