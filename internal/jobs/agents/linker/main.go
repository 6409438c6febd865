//go:build wasip1

// Linker is the agent that suggests links from a document, goal, task, course or lesson to others.
//
// Its arguments are element and, optionally, models. It posts the hint links, whose value is also its output: about; links, a list
// of {element, type, title, score} with the best first; and method.
package main

import (
	"errors"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents/assist"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents/meaning"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents/rank"
	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
)

func main() {}

//go:wasmexport lgos_agent_1
func run() { guest.Run(suggest) }

const (
	maxListed = 100 // the newest of each kind, and of each column of tasks
	maxLinks  = 5
	maxText   = 600 // bytes of a document that stand for it
	related   = 0.3 // the least cosine of a suggestion
)

// item is an element that can be linked.
type item struct {
	id, kind, title string
	linked          []string // the elements that it already has a link with, or is part of
}

func itemOf(kind string, card guest.Map) item {
	it := item{id: string(card.Bytes(strings.ToLower(kind))), kind: kind, title: card.Text("title")}
	goal, _ := card["goal"].(guest.Map) // of a task
	for _, other := range append(card.Maps("links"), goal) {
		it.linked = append(it.linked, string(other.Bytes("element")))
	}
	return it
}

func suggest(args guest.Map) (any, error) {
	id := args.Bytes("element")
	items, err := readItems()
	if err != nil {
		return nil, err
	}
	subject, text, err := readSubject(id, items)
	if err != nil {
		return nil, err
	}
	items = slices.DeleteFunc(items, func(it item) bool {
		return it.id == subject.id || slices.Contains(subject.linked, it.id) || slices.Contains(it.linked, subject.id)
	})
	scores, method := score(assist.For(args), text, items)
	links := []any{}
	for _, i := range rank.Best(scores, maxLinks) {
		links = append(links, guest.Map{"element": []byte(items[i].id), "type": items[i].kind, "title": items[i].title, "score": scores[i]})
	}
	value := guest.Map{"about": id, "links": links, "method": method}
	_, err = guest.Propose("post_hint", guest.Map{"about": id, "kind": "links", "value": value})
	return value, err
}

func readItems() (items []item, _ error) {
	for _, source := range []struct{ view, list, kind string }{
		{"view_documents", "documents", "Document"}, {"view_goals", "goals", "Goal"}, {"view_courses", "courses", "Course"},
		{"view_kanban", "cards", "Task"},
	} {
		view, err := guest.Query(source.view, guest.Map{"limit": maxListed})
		if err != nil {
			return nil, err
		}
		for _, part := range append(view.Maps("columns"), view) {
			for _, card := range part.Maps(source.list) {
				items = append(items, itemOf(source.kind, card))
			}
		}
	}
	return items, nil
}

// readSubject returns an element, and the text that stands for it.
func readSubject(id []byte, items []item) (item, string, error) {
	at := slices.IndexFunc(items, func(it item) bool { return it.id == string(id) })
	if at >= 0 && items[at].kind != "Document" {
		return items[at], items[at].title, nil
	}
	document, err := guest.Query("view_document", guest.Map{"document": id, "limit": 1})
	if err == nil && document.Bool("exists") {
		text := document.Text("title")
		for _, block := range document.Maps("blocks") {
			if len(text) < maxText {
				text += "\n" + block.Text("text")
			}
		}
		return itemOf("Document", document), assist.Shorten(text, maxText), nil
	}
	view, _ := guest.Query("view_lesson", guest.Map{"lesson": id})
	lesson, found := view["lesson"].(guest.Map)
	if !found {
		return item{}, "", errors.New("element: it is no document or lesson, nor one of the newest goals, tasks and courses")
	}
	return itemOf("Lesson", lesson), lesson.Text("title"), nil
}

// score rates the title of each item for a text. It is 0 for one that is unrelated.
func score(models *assist.Models, text string, items []item) (scores []float64, method string) {
	var titles []string
	for _, it := range items {
		titles = append(titles, it.title)
	}
	vectors := models.Embed(append(titles, text))
	if vectors == nil {
		const shortWord = 3 // letters; without a list of stop words, such words would link everything
		words := slices.DeleteFunc(strings.Fields(text), func(w string) bool { return len([]rune(w)) <= shortWord })
		return rank.BM25(strings.Join(words, " "), titles), "shared words"
	}
	scores = make([]float64, len(items))
	for i := range scores {
		cosine := meaning.Dot(vectors[i], vectors[len(items)])
		if cosine >= related {
			scores[i] = cosine
		}
	}
	return scores, assist.EmbeddingName
}
