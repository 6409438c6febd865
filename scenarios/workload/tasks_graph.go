package workload

import (
	"fmt"
	"math/rand/v2"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/run/replycbor"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The jobs that a worker computes from its replica.
const (
	graphQuery = "graph.query"
	graphIndex = "graph.index"
	graphView  = "graph.view"
)

// Ledger counts of graph tasks.
const (
	earlierVersionAsked = "graph tasks at an earlier version"
	indexSearched       = "searches of a built index that found something"
)

// maxKnownVersions is how many versions of earlier results a client remembers.
const maxKnownVersions = 64

// randomQueryInput returns the input of a graph.query task over the elements of the chat and graph workloads.
func randomQueryInput(r *rand.Rand, size int) []byte {
	var query string
	switch r.IntN(6) {
	case 0:
		query = fmt.Sprintf(`*[*@%q]`, randomWord(r))
	case 1:
		query = fmt.Sprintf(`Message[text@%q] | first %d`, randomWord(r), 1+r.IntN(size+1))
	case 2:
		query = fmt.Sprintf(`Channel <-in_channel Message[text~%q] | count`, randomWord(r))
	case 3:
		query = fmt.Sprintf(`*[*@%q] <->*:%d * | count`, randomWord(r), 1+r.IntN(4))
	case 4:
		query = fmt.Sprintf(`note | %s votes`, []string{"sum", "mean", "min", "max"}[r.IntN(4)])
	default:
		query = fmt.Sprintf(`Message | first %d`, 1+size+r.IntN(8*size+1))
	}
	return encodeInput(map[string]any{"query": query})
}

// randomIndexInput returns the input of a graph.index task.
func randomIndexInput(r *rand.Rand, _ int) []byte {
	return encodeInput([]map[string]any{{}, {"type": "Message"}, {"type": "Message", "prop": "text"}, {"prop": "text"}}[r.IntN(4)])
}

// randomViewInput returns the input of a graph.view task. The client adds the channel, which only its node knows.
func randomViewInput(r *rand.Rand, size int) []byte {
	if r.IntN(8) == 0 {
		return encodeInput(map[string]any{"view": "list_channels"})
	}
	return encodeInput(map[string]any{"view": "view_chat", "args": map[string]any{"last": r.IntN(2) * (1 + r.IntN(size+1))}})
}

func randomWord(r *rand.Rand) string { return vocabulary()[r.IntN(len(vocabulary()))] }

func encodeInput(fields map[string]any) []byte {
	mode, err := cbor.CoreDetEncOptions().EncMode()
	if err != nil {
		panic(err)
	}
	b, err := mode.Marshal(fields)
	if err != nil {
		panic(err)
	}
	return b
}

// graphTasks is the part of a requester that completes the inputs of graph tasks and uses their outputs.
type graphTasks struct {
	active   bool                      // the client has run a graph task
	versions [][][]byte                // of verified results
	listings map[uint64]func([][]byte) // by request: what to do with the elements
}

// complete passes a generated input to run, at once unless it is for a view of a channel. A third of the graph tasks ask
// for the version of an earlier result, which workers have long passed.
func (g *graphTasks) complete(u *user, h *sim.Hands, name string, input []byte, r *rand.Rand, run func(input []byte)) {
	var fields map[string]any
	if name != graphQuery && name != graphIndex && name != graphView || cbor.Unmarshal(input, &fields) != nil {
		run(input)
		return
	}
	if g.active = true; len(g.versions) > 0 && r.IntN(3) == 0 {
		fields["version"] = g.versions[r.IntN(len(g.versions))]
		h.Count(earlierVersionAsked, 1)
	}
	args, ofChannel := fields["args"].(map[any]any)
	if !ofChannel {
		run(encodeInput(fields))
		return
	}
	g.list(u, h, "list_channels", nil, func(channels [][]byte) {
		if args["channel"] = make([]byte, 33); len(channels) > 0 { // an unknown channel has an empty view
			args["channel"] = channels[r.IntN(len(channels))]
		}
		run(encodeInput(fields))
	})
}

// list sends a request that lists elements, and passes them to then.
func (g *graphTasks) list(u *user, h *sim.Hands, do string, fields map[string]any, then func(elements [][]byte)) {
	id, issued := u.ask(h, do, fields)
	if !issued {
		return
	}
	if g.listings == nil {
		g.listings = map[uint64]func([][]byte){}
	}
	g.listings[id] = then
	g.active = true
}

// see handles a reply to the named request: it continues a task that waits for a list, remembers the version of a
// result, and searches a new index.
func (g *graphTasks) see(u *user, h *sim.Hands, request string, r *step.Reply) {
	var reply struct {
		Elements [][]byte `cbor:"elements"`
		Output   []byte   `cbor:"output"`
		Checked  string   `cbor:"checked"`
	}
	var output struct {
		Version [][]byte        `cbor:"version"`
		Index   cbor.RawMessage `cbor:"index"`
	}
	if !g.active || cbor.Unmarshal(r.Body, &reply) != nil {
		return
	}
	switch then := g.listings[r.Request]; {
	case then != nil:
		delete(g.listings, r.Request)
		then(reply.Elements)
	case request == "search_index" && len(reply.Elements) > 0:
		h.Count(indexSearched, 1)
	case replycbor.Unmarshal(reply.Output, &output) == nil && output.Version != nil:
		if reply.Checked != "none" && len(g.versions) < maxKnownVersions {
			g.versions = append(g.versions, output.Version)
		}
		if output.Index != nil {
			word := randomWord(h.Rand())
			for _, words := range []string{word, word + " " + randomWord(h.Rand())} {
				u.ask(h, "search_index", map[string]any{"index": reply.Output, "words": words})
			}
		}
	}
}
