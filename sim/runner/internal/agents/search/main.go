//go:build wasip1

// Search is the agent that finds the messages that are closest in meaning to a query.
//
// Its arguments are query, a text; channel, an element id, to search only there; and limit, the number of hits, 5 by
// default. Its output has hits, a list of {message, text, score} with the best first, and searched, the number of
// messages that it compared. The score is the cosine of the two embeddings.
package main

import (
	"cmp"
	"errors"
	"math"
	"slices"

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
	batchSize   = 256
	maxText     = 4096
	dimensions  = 384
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
	vectors, err := embed(texts)
	if err != nil {
		return nil, err
	}
	hits := make([]hit, len(messages))
	for i, m := range messages {
		hits[i] = hit{m, dot(vectors[0], vectors[i+1])}
	}
	slices.SortStableFunc(hits, func(a, b hit) int { return cmp.Compare(b.score, a.score) })
	best := []any{}
	for _, h := range hits[:min(len(hits), cmp.Or(max(args.Int("limit"), 0), 5), maxHits)] {
		best = append(best, guest.Map{"message": h.message.Bytes("message"), "text": h.message.Text("text"), "score": h.score})
	}
	return guest.Map{"hits": best, "searched": len(messages)}, nil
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

// embed returns the embedding of each text, as the model encodes it.
func embed(texts []string) (vectors [][]byte, err error) {
	for batch := range slices.Chunk(texts, batchSize) {
		out, err := guest.Infer("text.embed", guest.Texts(batch...))
		if err != nil {
			return nil, err
		}
		if len(out) != 4*dimensions*len(batch) {
			return nil, errors.New("text.embed gave an output of the wrong size")
		}
		vectors = slices.AppendSeq(vectors, slices.Chunk(out, 4*dimensions))
	}
	return vectors, nil
}

// dot returns the cosine of two embeddings, which have unit length.
func dot(a, b []byte) (sum float64) {
	for i := 0; i < len(a); i += 4 {
		sum += float64(math.Float32frombits(guest.Uint32(a[i:]))) * float64(math.Float32frombits(guest.Uint32(b[i:])))
	}
	return sum
}
