package main

import (
	"fmt"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
)

// document returns the view of a document whose blocks are separated by "|". Headings are written as in Markdown.
func document(text string) guest.Map {
	var blocks, sections []any
	for i, line := range strings.Split(text, "|") {
		id, rest := fmt.Append(nil, i), strings.TrimLeft(line, "#")
		if blocks = append(blocks, guest.Map{"block": id, "text": rest}); rest != line {
			sections = append(sections, guest.Map{"section": id, "level": len(line) - len(rest)})
		}
	}
	return guest.Map{"blocks": blocks, "sections": sections}
}

func TestStructure(t *testing.T) {
	for text, want := range map[string]string{
		"no headings":    "",
		"# Only|a b":     "[Part 1: Only] Only 2;",
		"#A|#B|#C|#D|#E": "[Part 1: A] A 0; B 0; C 0; D 0;[Part 2: E] E 0;",
		"# Title|## Contents|x|## A|a|### A1|b c|#### Deep|d|## B|### B1|###|e|## 3. References|### Books": "[A] A 1; A1 3;[B] B1 1;",
	} {
		got := ""
		for _, m := range structure(readSections(document(text))) {
			got += "[" + m.title + "]"
			for _, l := range m.lessons {
				got += fmt.Sprintf(" %s %d;", l.title, l.words)
			}
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func TestALongDocumentFitsAndLosesNoWords(t *testing.T) {
	for _, chapter := range []string{"# C|a b c|", "# C|a|## S|b|## T|c|"} {
		modules, lessons, words := structure(readSections(document(strings.Repeat(chapter, 100)))), 0, 0
		for _, m := range modules {
			lessons, words = lessons+len(m.lessons), words+lessonOf(m.lessons).words
		}
		if len(modules) != maxModules || lessons != maxLessons || words != 300 {
			t.Errorf("got %d modules, %d lessons and %d words, want %d, %d and 300", len(modules), lessons, words, maxModules, maxLessons)
		}
	}
}

func TestLessonsFitACourse(t *testing.T) {
	for words, want := range map[int]int{0: 1, 3 * wordsPerMinute: 4, 1 << 30: maxMinutes} {
		if got := (section{words: words}).minutes(); got != want {
			t.Errorf("%d words take %d minutes, want %d", words, got, want)
		}
	}
	prefix := strings.Repeat("a", maxTitle-1)
	if got := shorten(prefix + "é"); got != prefix {
		t.Errorf("a title was cut inside a character: %q", got)
	}
}
