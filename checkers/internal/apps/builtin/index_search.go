package builtin

import (
	"bytes"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Limits of search_index, in bytes.
const (
	maxIndexBytes  = 8 << 20
	maxSearchBytes = 1 << 10
)

// IndexSearch describes the search of an index that a task has built.
func IndexSearch() apps.App {
	return apps.App{
		Name: "index search",
		Requests: map[string]apps.Request{
			"search_index": {
				About: "Shows the `elements` that have all the words, according to an index that a task has built. " +
					"Needs release 3.",
				Meanings: apps.Meanings{
					"index": "the output of a graph.index task",
					"words": "the words to search for",
				},
				RequestTraits: model.RequestTraits{ReadOnly: true},
				Schema: apps.Schema{
					Required: apps.Fields{"index": apps.BytesUpTo(maxIndexBytes), "words": apps.TextOf(1, maxSearchBytes)},
				},
				MinSchema: 3,
				Precondition: func(f *apps.Facts, r *model.Request, _ *model.RequestArgs) (string, bool) {
					_, _, why := decodeSearch(f.History, r)
					return why, why == ""
				},
			},
		},
		NewOracle: newSearchOracle,
	}
}

// decodeSearch returns the fields of a search_index request, or why they make no sense.
func decodeSearch(h *model.History, r *model.Request) (index *views.WordIndex, words, why string) {
	var args struct {
		Index []byte `cbor:"index"`
		Words string `cbor:"words"`
	}
	if h.CBOR.Unmarshal(r.Body, &args) != nil || len(views.Words(args.Words, false)) == 0 {
		return nil, "", "it has no word to search for"
	}
	if index = views.DecodeWordIndex(h.WideCBOR, args.Index); index == nil {
		return nil, "", "its index is malformed"
	}
	release := truth.ReleaseIn(h.Truth.Host(r.Host), r.Life)
	if release.Compiled && !feature.Folding.InSchema(release.Schema) {
		index.Folded = false // a released build ignores that field
	}
	return index, args.Words, ""
}

func newSearchOracle(env apps.Env, t *report.Table) apps.Oracle {
	p := t.Safety("index-search",
		"A search of a task's index returns the elements that the index lists for all the words, by their frequency.")
	return apps.Oracle{OnReply: func(e *sim.Event, r *model.Request, reply *step.Reply) {
		if reply.Status != step.Shown {
			return
		}
		index, words, why := decodeSearch(env.History, r)
		if why != "" {
			p.Skip(apps.SkipUndecodable) // the request had to be denied, which another property checks
			return
		}
		p.Check()
		want := apps.FitResult(p, r.Kind, decode.Encode(map[string]any{"elements": index.Search(words)}), reply.Body)
		if !bytes.Equal(reply.Body, want) {
			p.Fail(apps.OnRequest(e.Key.At, r).
				Want("%s", views.FormatResult(env.History, want)).Got("%s", views.FormatResult(env.History, reply.Body)),
				"host %d answered the search for %q of request %d with a result that does not follow from the index", r.Host, words, r.ID)
		}
	}}
}
