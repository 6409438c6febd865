//go:build wasip1

// Triage is the agent that classifies and summarizes the latest messages of a channel, and posts the results as hints.
//
// Its arguments are channel and, optionally, thread and models. Its output has summary, the value of the hint that it posted about
// the one or the other; labelled, the number of messages that it gave a hint; and routes, the messages that may belong elsewhere.
package main

import (
	"errors"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents/assist"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents/meaning"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents/triage/sumbasic"
	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
)

func main() {}

//go:wasmexport lgos_agent_1
func run() { guest.Run(triage) }

const (
	maxMessages = 100
	maxQuoted   = 3   // messages in the summary
	maxQuote    = 200 // characters of each, so that the summary fits in a register
	maxPrompted = 12  // messages that a model summarizes
	maxTopics   = 5
	maxTopic    = 60 // characters
	maxLabelled = 3  // each hint is a step, which runs the agent again

	classBytes = 28 // of the output of chat.classify for one text, which starts with the label
	actionable = 3  // the first classes call for an answer
)

// conversation has the messages, and what is known of each.
type conversation struct {
	messages []guest.Map
	texts    []string
	vectors  []meaning.Vector // nil without the model
	labels   []int            // indexes of meaning.Classes, or meaning.Unknown
}

func triage(args guest.Map) (any, error) {
	about, fields := args.Bytes("channel"), guest.Map{"channel": args.Bytes("channel"), "last": maxMessages}
	if thread := args.Bytes("thread"); thread != nil {
		about, fields["thread"] = thread, thread
	}
	view, err := guest.Query("view_channel", fields)
	if err != nil {
		return nil, err
	}
	c := &conversation{messages: view.Maps("messages")}
	if len(c.messages) == 0 {
		return nil, errors.New("there is no such channel or thread, or it has no messages")
	}
	for _, m := range c.messages {
		c.texts = append(c.texts, m.Text("text")) // a register is no longer than chat.classify allows
	}
	models := assist.For(args)
	c.vectors = models.Embed(c.texts)
	err = c.classify()
	if err != nil {
		return nil, err
	}
	labelled := c.label() // first, since every later step would repeat the summary
	summary := c.summarize(models)
	_, err = guest.Propose("post_hint", guest.Map{"about": about, "kind": "summary", "value": summary})
	routes := []any{}
	if err == nil && c.vectors != nil {
		routes = append(routes, c.route(models, about, view.Text("name"))...)
	}
	return guest.Map{"summary": summary, "labelled": labelled, "routes": routes}, err
}

func (c *conversation) classify() error {
	if c.vectors != nil {
		c.labels = meaning.Classify(c.vectors, c.texts)
		return nil
	}
	output, err := guest.Infer("chat.classify", guest.Texts(c.texts...))
	if err != nil {
		return err
	}
	for ; len(output) >= classBytes && guest.Uint32(output) < uint32(len(meaning.Classes())); output = output[classBytes:] {
		c.labels = append(c.labels, int(guest.Uint32(output)))
	}
	if len(c.labels) != len(c.texts) {
		return errors.New("the output of chat.classify is malformed")
	}
	for i, text := range c.texts {
		if !meaning.IsEnglish(text) {
			c.labels[i] = meaning.Unknown
		}
	}
	return nil
}

// label posts the class of the latest messages that call for an answer and have no class yet. It returns how many it posted.
// The perceptron's hint is a bare text, so the model's, which names its method, is of another kind.
func (c *conversation) label() (posted int) {
	tried := 0
	for i, m := range slices.Backward(c.messages) {
		if c.labels[i] == meaning.Unknown {
			continue
		}
		class := meaning.Classes()[c.labels[i]]
		kind, value := "class", any(class)
		if c.vectors != nil {
			kind, value = "intent", guest.Map{"class": class, "method": assist.EmbeddingName}
		}
		known := slices.ContainsFunc(m.Maps("hints"), func(h guest.Map) bool { return h.Text("kind") == kind || h.Text("kind") == "intent" })
		if c.labels[i] >= actionable || known {
			continue
		}
		if post(m.Bytes("message"), kind, value) {
			posted++
		}
		tried++
		if tried == maxLabelled {
			break
		}
	}
	return posted
}

// post only logs a failure: the element may have been deleted meanwhile.
func post(about []byte, kind string, value any) bool {
	_, err := guest.Propose("post_hint", guest.Map{"about": about, "kind": kind, "value": value})
	if err != nil {
		guest.Log("a hint of the kind " + kind + " was not posted: " + err.Error())
	}
	return err == nil
}

func (c *conversation) summarize(models *assist.Models) guest.Map {
	methods := guest.Map{"text": "SumBasic's extract", "classes": "perceptron", "topics": "frequent words"}
	picked, words := sumbasic.Summarize(c.texts, maxQuoted, maxTopics)
	text := strings.Join(c.quotes(picked), "\n")
	if models.Allows(assist.Instruction) {
		picked, _ = sumbasic.Summarize(c.texts, maxPrompted, 0)
		written := models.Summarize("conversation", c.quotes(picked))
		if written != "" {
			text, methods["text"] = written, assist.InstructionName
		}
	}
	if c.vectors != nil {
		words = c.topics()
		methods["classes"] = assist.EmbeddingName
		methods["topics"] = "clusters by " + assist.EmbeddingName
	}
	topics, counts := []any{}, guest.Map{}
	for _, word := range words {
		topics = append(topics, word)
	}
	for _, l := range c.labels {
		if l != meaning.Unknown {
			class := meaning.Classes()[l]
			counts[class] = counts.Int(class) + 1
		}
	}
	return guest.Map{"text": text, "topics": topics, "classes": counts, "messages": len(c.texts), "methods": methods}
}

// topics names each cluster of messages by its most central one. Greetings and thanks have no topic.
func (c *conversation) topics() (names []string) {
	var vectors []meaning.Vector
	var texts []string
	for i, l := range c.labels {
		class := meaning.Classes()[l]
		if class != "greeting" && class != "thanks" {
			vectors = append(vectors, c.vectors[i])
			texts = append(texts, c.texts[i])
		}
	}
	clusters := meaning.Clusters(vectors)
	for _, cluster := range clusters[:min(len(clusters), maxTopics)] {
		names = append(names, excerpt(texts[cluster[0]], maxTopic))
	}
	return names
}

func (c *conversation) quotes(picked []int) (quotes []string) {
	for _, i := range picked {
		quote := []rune(c.texts[i])
		quotes = append(quotes, string(quote[:min(len(quote), maxQuote)]))
	}
	return quotes
}

func excerpt(text string, characters int) string {
	runes := []rune(text)
	if len(runes) <= characters {
		return text
	}
	return string(runes[:characters-1]) + "…"
}
