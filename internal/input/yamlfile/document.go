// Package yamlfile decodes YAML and JSON files that people write into Go structs.
//
// It forgives what has one plain meaning: keys in another case, "30 s", "5%", one value in place of a list. Numbers are
// decimal. It reports every mistake, each with its file, line and field, in the file's own terms.
package yamlfile

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// Problem is one mistake or warning.
type Problem struct {
	File string
	Line int    // 0 if it concerns the whole file
	Path string // of the field, such as faults[0].share; may be empty
	What string
}

func (p Problem) Error() string {
	at := p.File
	if p.Line > 0 {
		at += fmt.Sprintf(":%d", p.Line)
	}
	path := p.Path
	if strings.HasPrefix(path, "[") { // the file is a list, and the line says which item
		_, path, _ = strings.Cut(path, ".")
	}
	if path != "" {
		at += ": " + path
	}
	return at + ": " + p.What
}

// Problems is all the mistakes of a file, by line.
type Problems []Problem

// maxShown is the number of mistakes that an error lists.
const maxShown = 20

func (ps Problems) Error() string {
	var lines []string
	for _, p := range ps[:min(len(ps), maxShown)] {
		lines = append(lines, p.Error())
	}
	if len(ps) > maxShown {
		lines = append(lines, fmt.Sprintf("%s: and %d more mistakes", ps[0].File, len(ps)-maxShown))
	}
	return strings.Join(lines, "\n")
}

// Document is what decoding learned about a file besides its values: where each field is, and what is wrong.
type Document struct {
	File     string
	Warnings []Problem

	mistakes Problems
	lines    map[string]int  // by path, of every field and list item that the file has
	unread   map[string]bool // paths whose values could not be decoded
}

// Has reports whether the file gives a field a value.
func (d *Document) Has(path string) bool { return d.lines[path] > 0 }

// Line returns the line of a field or, if the file lacks it, that of the nearest field that would contain it.
func (d *Document) Line(path string) int {
	for ; path != ""; path = parent(path) {
		if line := d.lines[path]; line > 0 {
			return line
		}
	}
	return 0
}

func parent(path string) string { return path[:max(0, strings.LastIndexAny(path, ".["))] }

// Warn adds a warning about a field.
func (d *Document) Warn(path, format string, args ...any) {
	d.Warnings = append(d.Warnings, Problem{d.File, d.Line(path), path, fmt.Sprintf(format, args...)})
}

// Fail adds a mistake that validation found in a field, unless that field could not be decoded.
func (d *Document) Fail(path, format string, args ...any) {
	if !d.unread[path] && !d.unread[parent(path)] {
		d.mistakes = append(d.mistakes, Problem{d.File, d.Line(path), path, fmt.Sprintf(format, args...)})
	}
}

// Add adds the mistakes that validation found, as Locate reads them. It drops those that may only follow from a value
// that could not be decoded.
func (d *Document) Add(err error) {
	for _, p := range d.Locate(err) {
		if !d.followsUnread(p.Path) {
			d.mistakes = append(d.mistakes, p)
		}
	}
}

// followsUnread reports whether a field is unread, contains or is inside an unread one, or shares a list item with one.
func (d *Document) followsUnread(path string) bool {
	item := path
	if i := strings.LastIndexByte(path, ']'); i >= 0 {
		item = path[:i+1]
	}
	inside := func(inner, outer string) bool {
		rest, ok := strings.CutPrefix(inner, outer)
		return ok && (outer == "" || rest == "" || rest[0] == '.' || rest[0] == '[')
	}
	for unread := range d.unread {
		if inside(unread, item) || inside(path, unread) {
			return true
		}
	}
	return false
}

// Err returns the file's mistakes as Problems, or nil if it has none.
func (d *Document) Err() error {
	if len(d.mistakes) == 0 {
		return nil
	}
	slices.SortStableFunc(d.mistakes, func(a, b Problem) int { return cmp.Compare(a.Line, b.Line) })
	return slices.Compact(d.mistakes)
}

// fieldPrefix matches a field's path at the start of an error, with the kind of a list item if it follows.
var fieldPrefix = regexp.MustCompile(`^([a-z_]+(?:\[\d+\])?(?:\.[a-z_]+(?:\[\d+\])?)*)(?: \([\w-]+\))?: `)

// Locate gives errors their file and line. By convention, an error about a field starts with its path, and each level of
// validation may add its part: "faults[0] (slow): share: …" is about faults[0].share. Joined errors are located one by one.
func (d *Document) Locate(err error) (all Problems) {
	switch e := err.(type) {
	case nil:
		return nil
	case Problems:
		return e
	case interface{ Unwrap() []error }:
		for _, one := range e.Unwrap() {
			all = append(all, d.Locate(one)...)
		}
		return all
	}
	p := Problem{File: d.File, What: err.Error()}
	for m := fieldPrefix.FindStringSubmatch(p.What); m != nil; m = fieldPrefix.FindStringSubmatch(p.What) {
		p.Path, p.What = join(p.Path, m[1]), p.What[len(m[0]):]
	}
	p.Line = d.Line(p.Path)
	return Problems{p}
}

func join(path, key string) string {
	if path == "" {
		return key
	}
	return path + "." + key
}
