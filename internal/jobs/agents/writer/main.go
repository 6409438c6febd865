//go:build wasip1

// Writer is the agent that outlines a document and completes one of its blocks.
//
// Its arguments are document and, optionally, block and models. It posts the hint outline, a list of {title, level, words, keywords},
// and for a block the hint completion, {block, text, method}. Its output has both values under the same names.
package main

import (
	"errors"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents/assist"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents/writer/prose"
	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
)

func main() {}

//go:wasmexport lgos_agent_1
func run() { guest.Run(write) }

const (
	maxHint        = 4000 // bytes, so that it fits in a register
	maxCorpus      = 32 << 10
	maxTitle       = 80
	keywords       = 3
	completedWords = 8
)

func write(args guest.Map) (any, error) {
	document := args.Bytes("document")
	view, err := guest.Query("view_document", guest.Map{"document": document, "limit": 1})
	if err != nil {
		return nil, err
	}
	if !view.Bool("exists") {
		return nil, errors.New("the document does not exist")
	}
	output := guest.Map{"outline": outline(view)}
	if block := args.Bytes("block"); block != nil {
		output["completion"] = complete(assist.For(args), view, block)
	}
	for _, kind := range []string{"outline", "completion"} {
		if output[kind] == nil {
			continue
		}
		if _, err := guest.Propose("post_hint", guest.Map{"about": document, "kind": kind, "value": output[kind]}); err != nil {
			return nil, err
		}
	}
	return output, nil
}

// outline describes the text before the first heading, as level 0, and then as many sections as fit in a hint.
func outline(view guest.Map) (entries []any) {
	headings, bodies := append([]guest.Map{{"title": view.Text("title")}}, view.Maps("sections")...), [][]string{nil}
	for _, block := range view.Maps("blocks") {
		if block.Text("type") == "heading" {
			bodies = append(bodies, nil)
		} else {
			bodies[len(bodies)-1] = append(bodies[len(bodies)-1], block.Text("text"))
		}
	}
	texts := make([]string, len(bodies))
	for i, body := range bodies {
		texts[i] = strings.Join(body, " ")
	}
	size := 0
	for i, words := range prose.Keywords(texts, keywords) {
		entry := guest.Map{
			"title": assist.Shorten(headings[i].Text("title"), maxTitle), "level": headings[i].Int("level"),
			"words": len(strings.Fields(texts[i])), "keywords": strings.Join(words, " "),
		}
		if size += len(guest.Encode(entry)); size > maxHint {
			break
		}
		entries = append(entries, entry)
	}
	return entries
}

// complete continues a block with the pretrained model, or else with an n-gram model of the beginning of the document.
func complete(models *assist.Models, view guest.Map, id []byte) guest.Map {
	const contextBlocks = 4
	var corpus, context []string
	text, size, found := "", 0, false
	for _, block := range view.Maps("blocks") {
		if !found && block.Text("text") != "" {
			context = append(context, block.Text("text"))
		}
		if string(block.Bytes("block")) == string(id) {
			text, found = block.Text("text"), true
		}
		corpus = append(corpus, assist.Shorten(block.Text("text"), max(maxCorpus-size, 0)))
		size += len(block.Text("text"))
	}
	if found {
		written := models.Continue(view.Text("title"), strings.Join(context[max(len(context)-contextBlocks, 0):], "\n\n"))
		if written != "" {
			return guest.Map{"block": id, "text": written, "method": assist.InstructionName}
		}
	}
	return guest.Map{"block": id, "text": assist.Shorten(prose.Complete(corpus, text, completedWords), maxHint/2), "method": "n-grams of the document"}
}
