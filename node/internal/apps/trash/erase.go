package trash

import (
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/kinds"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// EraseModule returns the module with which users have their own deleted text erased before the retention ends.
func EraseModule() module.Module {
	m := module.Stateless("erasure", module.Handlers[Host]{"erase_text": eraseText}).WithWrites(module.OnApplication, "erase_text")
	m.MinProtocol = feature.Erasure.Release()
	return m
}

// eraseText lists the user's own deleted text in an element and its parts.
func eraseText(h Host, r module.Request) error {
	a, err := kit.Fields{"element": anyElement()}.Parse(r)
	if err != nil {
		return err
	}
	element := op.Element(a.Bytes("element"))
	_, visible := h.Graph(r.Log).Get(element)
	switch {
	case h.Identity() == op.Key{}:
		return step.DenyNotSignedIn.Errorf("nobody has signed in")
	case r.Log.Charter().Voters.IsZero():
		return r.Wrap(step.DenyUnsupported.Errorf("only a space with checkpoints erases text: it needs charter version 3 and beacons"))
	case !visible:
		return r.Wrap(step.DenyNotFound.Errorf("element is not in this space"))
	}
	remains := readRemains(h, r.Log, func(op.Element) bool { return true })
	within := remains.withParts([]op.Element{element})
	if remains.hasOwnUnerasableIn(within) {
		return r.Wrap(step.DenyUnsupported.Errorf(
			"element has deleted text of yours from before the space's upgrade, which cannot be erased; the rest goes after the retention"))
	}
	lists := op.EraseNow.Drafts(remains.ownUnusedIn(within))
	if len(lists) == 0 {
		return r.Wrap(step.DenyNoChange.Errorf("element has no deleted text of yours that can be erased: delete it first"))
	}
	for _, d := range lists[1:] { // the request's own operation follows them, and so is final only with them
		if err := h.AuthorUnasked(r.Log, d); err != nil {
			return err
		}
	}
	return h.Author(r, lists[0])
}

func (r *remains) ownUnusedIn(within map[op.Element]bool) (ids []op.PayloadID) {
	for p := range r.payloads() {
		if within[p.subject] && r.isOwn(p) && r.verdictOn(p) == unused {
			ids = append(ids, p.id)
		}
	}
	return ids
}

// hasOwnUnerasableIn reports whether some vertices have deleted text that the user wrote before an upgrade. Its signature covers
// the text itself.
func (r *remains) hasOwnUnerasableIn(within map[op.Element]bool) bool {
	for n := range uint32(r.log.Count()) {
		o := r.plain.Op(n)
		if !r.log.BeforeUpgrade(n) || r.authorOf(o) != r.Me {
			continue
		}
		for _, text := range inlineTexts(o) {
			p := payload{Payload: &text, op: o, entry: n, subject: subjectOf(o, &text)}
			if within[p.subject] && r.verdictOn(p) == unused {
				return true
			}
		}
	}
	return false
}

// inlineTexts returns the payloads that an operation without any would have in a space with checkpoints.
func inlineTexts(o *op.Operation) (texts []op.Payload) {
	for i := range o.Mutations {
		switch m := &o.Mutations[i]; {
		case m.Code == op.Register && kinds.ProseProp(m.Prop) && len(m.Value) > 1:
			texts = append(texts, op.Payload{Bytes: m.Value, Hole: op.RegisterHole, Mutation: m.Index})
		case m.Code == op.Text && kinds.OfApplication(o.Kind):
			for _, e := range m.Edits {
				texts = appendRuns(texts, m.Index, e)
			}
		}
	}
	return texts
}

// appendRuns appends the runs that an edit inserts.
func appendRuns(runs []op.Payload, mutation uint8, e op.TextEdit) []op.Payload {
	text := []rune(e.Text)
	for from := 0; from < len(text); {
		n := slices.IndexFunc(text[from:], document.IsMarker)
		if n < 0 {
			n = len(text) - from
		}
		if run := string(text[from : from+n]); strings.TrimSpace(run) != "" {
			runs = append(runs, op.Payload{Bytes: []byte(run), Hole: op.TextHole, Mutation: mutation, Offset: e.Offset + uint32(from), N: uint32(n)})
		}
		from += n + 1
	}
	return runs
}
