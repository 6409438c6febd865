//go:build wasip1

// Digest is the agent that extracts the key information from a feed's recent activity, and posts it as a hint about the feed.
//
// Its arguments are feed and models. Its output is the hint's value: headline, keywords, highlights, documents and method.
package main

import (
	"errors"
	"slices"
	"strconv"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents/assist"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents/digest/keyinfo"
	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
)

func main() {}

//go:wasmexport lgos_agent_1
func run() { guest.Run(digest) }

// These limits keep the hint within the 4 KiB of a register.
const (
	maxItems      = 50
	maxHighlights = 3
	maxDocuments  = 3
	maxKeywords   = 5
	maxSentences  = 2
	maxTitle      = 160 // bytes
)

func digest(args guest.Map) (any, error) {
	feed := args.Bytes("feed")
	view, err := guest.Query("view_feed", guest.Map{"feed": feed, "limit": maxItems})
	if err != nil {
		return nil, err
	}
	if !view.Bool("visible") {
		return nil, errors.New("feed: there is no such feed, or it is not shown to this user")
	}
	var texts, seen []string
	highlights, documents, keywords := []any{}, []any{}, []any{}
	read, models, method := 0, assist.For(args), "word counts"
	for _, item := range view.Maps("items") {
		for _, e := range []guest.Map{part(item, "subject"), part(item, "project")} {
			id := string(e.Bytes("element"))
			if e.Text("state") != "live" || slices.Contains(seen, id) {
				continue
			}
			seen, texts = append(seen, id), append(texts, e.Text("title"))
			if e.Text("type") == "Document" && read < maxDocuments {
				read++
				entry, key := readDocument(e, models)
				if entry != nil {
					documents, texts = append(documents, entry), append(texts, key...)
				}
				if entry.Text("method") == assist.InstructionName {
					method = "word counts and " + assist.InstructionName
				}
			}
		}
	}
	for _, p := range view.Maps("priorities") {
		if e := part(p, "subject"); len(highlights) < maxHighlights {
			highlights = append(highlights, guest.Map{"about": e.Bytes("element"), "type": e.Text("type"), "title": title(e)})
		}
	}
	for _, word := range keyinfo.Keywords(texts, maxKeywords) {
		keywords = append(keywords, word)
	}
	value := guest.Map{"headline": headline(view), "keywords": keywords, "highlights": highlights, "documents": documents, "method": method}
	_, err = guest.Propose("post_hint", guest.Map{"about": feed, "kind": "digest", "value": value})
	return value, err
}

func part(m guest.Map, key string) guest.Map {
	p, _ := m[key].(guest.Map)
	return p
}

func title(summary guest.Map) string { return keyinfo.Shorten(summary.Text("title"), maxTitle) }

// headline names the busiest project and the most frequent types.
func headline(view guest.Map) string {
	projects := view.Maps("by_project")
	if len(projects) == 0 {
		return "No activity"
	}
	text := "Busiest: " + title(part(projects[0], "project")) + ". Events:"
	for i, group := range view.Maps("by_type") {
		if i > 0 {
			text += ","
		}
		text += " " + strconv.Itoa(group.Int("count")) + " " + group.Text("type")
	}
	return text
}

// readDocument returns a document's entry and its key sentences. A digest is of use without it, so a failure is only logged.
func readDocument(summary guest.Map, models *assist.Models) (entry guest.Map, key []string) {
	view, err := guest.Query("view_document", guest.Map{"document": summary.Bytes("element")})
	if err != nil {
		guest.Log("a document is left out: " + err.Error())
		return nil, nil
	}
	paragraphs := keyinfo.Paragraphs(part(view, "content"))
	key = keyinfo.Sentences(paragraphs, maxSentences)
	sentences, method := []any{}, "word counts"
	for _, s := range key {
		sentences = append(sentences, s)
	}
	written := models.Summarize("text", paragraphs)
	if written != "" {
		sentences, method = []any{written}, assist.InstructionName
	}
	return guest.Map{"document": summary.Bytes("element"), "title": title(summary), "sentences": sentences, "method": method}, key
}
