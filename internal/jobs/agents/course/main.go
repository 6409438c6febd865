// Course is the agent that turns a document into a course, in which each lesson is linked to its section.
//
// Its arguments are document, an element id, or else topic, a text; and models. A model outlines a topic, or the title of a document
// without headings. Its output has course, the id of the new course; lessons, their number; and method.
package main

import (
	"slices"
	"strconv"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
)

func main() {}

// The limits of the request build_course.
const (
	maxModules = 8
	maxLessons = 24
	maxTitle   = 200
	maxMinutes = 10_000
)

const (
	wordsPerMinute = 150 // of careful reading
	flatModule     = 4   // lessons in a module of a document without subsections
)

// section is a heading, and the number of words up to the next one.
type section struct {
	id           []byte
	title        string
	level, words int
}

func (s section) minutes() int { return min(1+s.words/wordsPerMinute, maxMinutes) }

type module struct {
	title   string
	lessons []section
}

// readSections returns the sections of a reply to view_document. A heading without text does not begin one.
func readSections(view guest.Map) (all []section) {
	levels := map[string]int{}
	for _, s := range view.Maps("sections") {
		levels[string(s.Bytes("section"))] = s.Int("level")
	}
	for _, block := range view.Maps("blocks") {
		words := strings.Fields(block.Text("text"))
		if level, heading := levels[string(block.Bytes("block"))]; heading && len(words) > 0 {
			all = append(all, section{id: block.Bytes("block"), title: strings.Join(words, " "), level: level})
		} else if len(all) > 0 {
			all[len(all)-1].words += len(words)
		}
	}
	return all
}

// split cuts sections into trees: each has a section and the deeper ones after it. It leaves out front and back matter.
func split(all []section) (trees [][]section) {
	for len(all) > 0 {
		end := 1
		for end < len(all) && all[end].level > all[0].level {
			end++
		}
		if !isApparatus(all[0].title) {
			trees = append(trees, all[:end])
		}
		all = all[end:]
	}
	return trees
}

func isApparatus(title string) bool {
	return slices.Contains([]string{
		"contents", "table of contents", "references", "bibliography", "index", "acknowledgements", "acknowledgments", "see also", "external links",
	}, strings.Trim(strings.ToLower(title), "0123456789.: "))
}

// lessonOf returns the lesson that covers a tree of sections.
func lessonOf(tree []section) section {
	lesson := tree[0]
	for _, s := range tree[1:] {
		lesson.words += s.words
	}
	return lesson
}

// structure arranges sections as modules of lessons.
func structure(all []section) (modules []module) {
	chapters := split(all)
	for len(chapters) == 1 && len(split(chapters[0][1:])) > 0 { // a heading over everything is the document's title
		chapters = split(chapters[0][1:])
	}
	if !slices.ContainsFunc(chapters, func(tree []section) bool { return len(tree) > 1 }) {
		for group := range slices.Chunk(slices.Concat(chapters...), flatModule) {
			modules = append(modules, module{"Part " + strconv.Itoa(len(modules)+1) + ": " + group[0].title, group})
		}
		return fit(modules)
	}
	for _, tree := range chapters {
		m, subsections := module{title: tree[0].title}, split(tree[1:])
		if tree[0].words > 0 || len(subsections) == 0 {
			m.lessons = []section{tree[0]}
		}
		for _, subtree := range subsections {
			m.lessons = append(m.lessons, lessonOf(subtree))
		}
		modules = append(modules, m)
	}
	return fit(modules)
}

// fit merges the smallest neighbours until the modules and the lessons fit in one request.
func fit(modules []module) []module {
	for len(modules) > maxModules {
		i, _ := smallestPair(modules, func(m module) int { return lessonOf(m.lessons).words })
		modules[i].lessons = slices.Concat(modules[i].lessons, modules[i+1].lessons)
		modules = slices.Delete(modules, i+1, i+2)
	}
	count := 0
	for _, m := range modules {
		count += len(m.lessons)
	}
	for ; count > maxLessons; count-- {
		var in *module
		var at, least int
		for k := range modules {
			i, words := smallestPair(modules[k].lessons, func(s section) int { return s.words })
			if i >= 0 && (in == nil || words < least) {
				in, at, least = &modules[k], i, words
			}
		}
		in.lessons = slices.Replace(in.lessons, at, at+2, lessonOf(in.lessons[at:at+2]))
	}
	return modules
}

// smallestPair returns the index of the first of the two neighbours with the least size together, or -1, and that size.
func smallestPair[T any](list []T, size func(T) int) (at, least int) {
	at = -1
	for i := 1; i < len(list); i++ {
		if sum := size(list[i-1]) + size(list[i]); at < 0 || sum < least {
			at, least = i-1, sum
		}
	}
	return at, least
}

// shorten cuts a title to the length that a course allows, between two characters.
func shorten(title string) string { return strings.ToValidUTF8(title[:min(len(title), maxTitle)], "") }
