//go:build wasip1

// Roomsearch is the agent that searches the latest messages of the user's rooms, and saves the hits for view_rooms.
//
// Its arguments are phrase, a text; limit, the number of hits, 5 by default; and semantic, which ranks by the cosine of
// text.embed's embeddings instead of by BM25, as models does with the multilingual ones.
// Its output has ranking (lexical or semantic), hits, a list of
// {message, room, text} with the best first; searched, the number of messages that it compared; and saved.
package main

import (
	"cmp"
	"errors"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents/assist"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents/meaning"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents/rank"
	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
)

func main() {}

//go:wasmexport lgos_agent_1
func run() { guest.Run(search) }

// These keep a run to one inference, and within the limits on answers and output.
const (
	maxMessages = 255
	maxHits     = 15
	maxPhrase   = 400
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
	models, all := assist.For(args), append([]string{phrase}, texts...)
	vectors := models.Embed(all)
	if args.Bool("semantic") && !models.Allows(assist.Embedding) {
		vectors, err = models.EmbedWith(assist.EnglishEmbedding, all)
	}
	if err != nil {
		return nil, err
	}
	ranking, scores := "semantic", []float64(nil)
	if vectors == nil {
		ranking, scores = "lexical", rank.BM25(phrase, texts)
	}
	for i := 1; i < len(vectors); i++ {
		scores = append(scores, meaning.Dot(vectors[0], vectors[i]))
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
