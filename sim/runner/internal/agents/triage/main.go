//go:build wasip1

// Triage is the agent that classifies and summarizes the latest messages of a channel, and posts the results as hints.
//
// Its arguments are channel and, optionally, thread. Its output has summary, the value of the hint that it posted about
// the one or the other, and labelled, the number of messages that it gave a hint.
package main

import (
	"errors"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
	"github.com/lifegraph-os/lgos-sim/sim/runner/internal/agents/triage/sumbasic"
)

func main() {}

//go:wasmexport lgos_agent_1
func run() { guest.Run(triage) }

const (
	maxMessages = 100
	maxQuoted   = 3   // messages in the summary
	maxQuote    = 200 // characters of each, so that the summary fits in a register
	maxTopics   = 5
	maxLabelled = 3 // each hint is a step, which runs the agent again

	classBytes = 28 // of the output of chat.classify for one text, which starts with the label
)

// classes are the labels of chat.classify. The first three call for an answer.
var classes = []string{"question", "task", "problem", "thanks", "greeting", "news"}

const actionable = 3

func triage(args guest.Map) (any, error) {
	about, fields := args.Bytes("channel"), guest.Map{"channel": args.Bytes("channel"), "last": maxMessages}
	if thread := args.Bytes("thread"); thread != nil {
		about, fields["thread"] = thread, thread
	}
	view, err := guest.Query("view_channel", fields)
	if err != nil {
		return nil, err
	}
	messages := view.Maps("messages")
	if len(messages) == 0 {
		return nil, errors.New("there is no such channel or thread, or it has no messages")
	}
	texts := make([]string, len(messages))
	for i, m := range messages {
		texts[i] = m.Text("text") // a register is no longer than chat.classify allows
	}
	labels, err := classify(texts)
	if err != nil {
		return nil, err
	}
	labelled := label(messages, labels) // first, since every later step would repeat the summary
	summary := summarize(texts, labels)
	_, err = guest.Propose("post_hint", guest.Map{"about": about, "kind": "summary", "value": summary})
	return guest.Map{"summary": summary, "labelled": labelled}, err
}

func classify(texts []string) ([]int, error) {
	output, err := guest.Infer("chat.classify", guest.Texts(texts...))
	if err != nil {
		return nil, err
	}
	var labels []int
	for ; len(output) >= classBytes && guest.Uint32(output) < uint32(len(classes)); output = output[classBytes:] {
		labels = append(labels, int(guest.Uint32(output)))
	}
	if len(labels) != len(texts) {
		return nil, errors.New("the output of chat.classify is malformed")
	}
	return labels, nil
}

// label posts the class of the latest messages that call for an answer and have no class yet. It returns how many it posted.
func label(messages []guest.Map, labels []int) (posted int) {
	tried := 0
	for i, m := range slices.Backward(messages) {
		if labels[i] >= actionable || slices.ContainsFunc(m.Maps("hints"), func(h guest.Map) bool { return h.Text("kind") == "class" }) {
			continue
		}
		if _, err := guest.Propose("post_hint", guest.Map{"about": m.Bytes("message"), "kind": "class", "value": classes[labels[i]]}); err != nil {
			guest.Log("a message got no hint: " + err.Error()) // it may have been deleted meanwhile
		} else {
			posted++
		}
		if tried++; tried == maxLabelled {
			break
		}
	}
	return posted
}

func summarize(texts []string, labels []int) guest.Map {
	picked, words := sumbasic.Summarize(texts, maxQuoted, maxTopics)
	var quotes []string
	for _, i := range picked {
		quote := []rune(texts[i])
		quotes = append(quotes, string(quote[:min(len(quote), maxQuote)]))
	}
	topics, counts := []any{}, guest.Map{}
	for _, word := range words {
		topics = append(topics, word)
	}
	for _, l := range labels {
		counts[classes[l]] = counts.Int(classes[l]) + 1
	}
	return guest.Map{"text": strings.Join(quotes, "\n"), "topics": topics, "classes": counts, "messages": len(texts)}
}
