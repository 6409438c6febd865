//go:build wasip1

// Roomsearch is the agent that searches the latest messages of the user's rooms, and saves the hits for view_rooms.
//
// Its arguments are phrase, a text; limit, the number of hits, 5 by default; and semantic, which ranks by the cosine of
// text.embed's embeddings instead of by BM25. Its output has ranking (lexical or semantic), hits, a list of
// {message, room, text} with the best first; searched, the number of messages that it compared; and saved.
package main

import (
	"cmp"
	"errors"
	"math"

	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
	"github.com/lifegraph-os/lgos-sim/sim/runner/internal/agents/roomsearch/rank"
)

func main() {}

//go:wasmexport lgos_agent_1
func run() { guest.Run(search) }

// These keep a run to one inference, and within the limits on answers and output.
const (
	maxMessages = 255
	maxHits     = 15
	maxPhrase   = 400
	dimensions  = 384
)

func search(args guest.Map) (any, error) {
	phrase := args.Text("phrase")
	if phrase == "" || len(phrase) > maxPhrase {
		return nil, errors.New("phrase must be a text of 1 to 400 bytes")
	}
	view, err := guest.Query("view_room_messages", guest.Map{"last": maxMessages})
	if err != nil {
		return nil, err
	}
	messages := view.Maps("messages")
	texts := make([]string, len(messages))
	for i, m := range messages {
		texts[i] = m.Text("text")
	}
	ranking, scores := "lexical", []float64(nil)
	if !args.Bool("semantic") {
		scores = rank.BM25(phrase, texts)
	} else if scores, err = cosines(phrase, texts); err != nil {
		return nil, err
	} else {
		ranking = "semantic"
	}
	hits, ids := []any{}, []any{}
	for _, i := range rank.Best(scores, min(cmp.Or(max(args.Int("limit"), 0), 5), maxHits)) {
		id := messages[i].Bytes("message")
		hits, ids = append(hits, guest.Map{"message": id, "room": messages[i].Bytes("room"), "text": texts[i]}), append(ids, id)
	}
	// A guest, or a read-only run, cannot save the search and still gets its output.
	_, err = guest.Propose("save_room_search", guest.Map{"phrase": phrase, "ranking": ranking, "hits": ids})
	return guest.Map{"ranking": ranking, "hits": hits, "searched": len(messages), "saved": err == nil}, nil
}

// cosines returns the similarity in meaning of each text to a phrase. The embeddings have unit length.
func cosines(phrase string, texts []string) ([]float64, error) {
	out, err := guest.Infer("text.embed", guest.Texts(append([]string{phrase}, texts...)...))
	if err != nil {
		return nil, err
	}
	if len(out) != 4*dimensions*(len(texts)+1) {
		return nil, errors.New("text.embed gave an output of the wrong size")
	}
	at := func(i int) float64 { return float64(math.Float32frombits(guest.Uint32(out[4*i:]))) }
	scores := make([]float64, len(texts))
	for i := range scores {
		for k := range dimensions {
			scores[i] += at(k) * at((i+1)*dimensions+k)
		}
	}
	return scores, nil
}
