package intent

import (
	"runtime"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// editing plays requests about one document to a checker.
type editing struct {
	*Checker
	document id
}

// createdBy returns the id of a block that the request with a number creates.
func createdBy(number int) id { return id{byte(number), byte(number >> 8), 32: 1} }

func newEditing() *editing {
	s := &editing{New(model.NewHistory(&truth.Truth{Hosts: make([]truth.Host, 2)}, model.Vocabulary{})), id{1}}
	s.accept(s.ask(1, apps.Object{"do": "create_document"}))
	return s
}

func (s *editing) ask(h sim.HostID, fields apps.Object) *request {
	fields["document"] = s.document[:]
	number := uint64(s.requests + 1)
	s.onRequest(&sim.Event{Host: h, Life: 1}, &step.Request{ID: number, Body: decode.Encode(fields)})
	return s.clientOf(h).open[number]
}

func (s *editing) answer(r *request, status step.Status, body apps.Object) {
	s.onReply(&sim.Event{Host: r.host, Life: 1}, &step.Reply{Request: uint64(r.number), Status: status, Body: decode.Encode(body)})
}

func (s *editing) accept(r *request) {
	created := createdBy(r.number)
	s.answer(r, step.Accepted, apps.Object{"op": created[:len(decode.Key{})]})
}

func (s *editing) show(h sim.HostID, blocks ...apps.Object) {
	s.answer(s.ask(h, apps.Object{"do": "view_document"}), step.Shown, apps.Object{"exists": true, "blocks": blocks})
}

func (s *editing) paragraph(b id, text string) apps.Object {
	return apps.Object{"block": b[:], "parent": s.document[:], "type": "paragraph", "text": text}
}

// TestViewCostsItsSize replaces the only character of a document again and again.
func TestViewCostsItsSize(t *testing.T) {
	cost := func(edits int) uint64 {
		s, b, text := newEditing(), createdBy(1), ""
		for i := range edits {
			s.show(1, s.paragraph(b, text))
			text = string(rune(0x20000 + i))
			s.accept(s.ask(1, apps.Object{"do": "apply_block_op", "op": "type", "block": b[:], "length": min(i, 1), "text": text}))
		}
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		for range 20 {
			s.show(1, s.paragraph(b, text))
		}
		runtime.ReadMemStats(&after)
		s.show(1, s.paragraph(b, ""))
		if len(s.findings) != 1 {
			t.Fatalf("%d findings, want one for the character that the last view lacks", len(s.findings))
		}
		return after.TotalAlloc - before.TotalAlloc
	}
	if few, many := cost(40), cost(400); many > few*3/2 {
		t.Errorf("views allocate %d bytes after 400 edits, and %d after 40", many, few)
	}
}
