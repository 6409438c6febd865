//go:build wasip1

// Search is the agent that finds the messages that are closest in meaning to a query.
//
// Its arguments are query, a text; channel, an element id, to search only there; and limit, the number of hits, 5 by
// default. Its output has hits, a list of {message, text, score} with the best first, and searched, the number of
// messages that it compared. The score is the cosine of the two embeddings by text.embed. With models, it is that of the
// multilingual model or, if that fails, BM25; method says which.
package main

import (
	"cmp"
	"errors"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents/assist"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents/meaning"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents/rank"
	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
)

func main() {}

//go:wasmexport lgos_agent_1
func run() { guest.Run(search) }

// These keep a run within the limits on host calls, answers and output.
const (
	maxChannels = 48
	maxMessages = 1023 // the latest ones
	maxHits     = 15
	maxText     = 4096
)

type hit struct {
	message guest.Map
	score   float64
}

func search(args guest.Map) (any, error) {
	query := args.Text("query")
	if query == "" || len(query) > maxText {
		return nil, errors.New("query must be a text of 1 to 4096 bytes")
	}
	messages, err := readMessages(args.Bytes("channel"))
	if err != nil {
		return nil, err
	}
	texts := []string{query}
	for _, m := range messages {
		texts = append(texts, m.Text("text"))
	}
	models := assist.For(args)
	vectors, method := models.Embed(texts), assist.EmbeddingName
	if !models.Allows(assist.Embedding) {
		method = assist.EnglishEmbedding
		vectors, err = models.EmbedWith(method, texts)
	}
	if err != nil {
		return nil, err
	}
	var hits []hit
	if vectors == nil {
		method = "BM25"
		scores := rank.BM25(query, texts[1:])
		for _, i := range rank.Best(scores, maxHits) {
			hits = append(hits, hit{messages[i], scores[i]})
		}
	}
	for i := 1; i < len(vectors); i++ {
		hits = append(hits, hit{messages[i-1], meaning.Dot(vectors[0], vectors[i])})
	}
	slices.SortStableFunc(hits, func(a, b hit) int { return cmp.Compare(b.score, a.score) })
	best := []any{}
	for _, h := range hits[:min(len(hits), cmp.Or(max(args.Int("limit"), 0), 5), maxHits)] {
		best = append(best, guest.Map{"message": h.message.Bytes("message"), "text": h.message.Text("text"), "score": h.score})
	}
	return guest.Map{"hits": best, "searched": len(messages), "method": method}, nil
}

// readMessages returns the latest messages of one channel or, if that is nil, of the space.
func readMessages(channel []byte) (messages []guest.Map, err error) {
	channels := []any{channel}
	if channel == nil {
		list, err := guest.Query("list_channels", nil)
		if err != nil {
			return nil, err
		}
		if channels, _ = list["elements"].([]any); len(channels) > maxChannels {
			return nil, errors.New("the space has over 48 channels: name one")
		}
	}
	for _, id := range channels {
		view, err := guest.Query("view_chat", guest.Map{"channel": id, "last": maxMessages})
		if err != nil {
			return nil, err
		}
		for _, part := range append(view.Maps("threads"), view) {
			messages = append(messages, part.Maps("messages")...)
		}
	}
	messages = slices.DeleteFunc(messages, func(m guest.Map) bool { return m.Text("text") == "" })
	slices.SortStableFunc(messages, func(a, b guest.Map) int { return cmp.Compare(a.Int("clock"), b.Int("clock")) })
	return messages[max(0, len(messages)-maxMessages):], nil
}
