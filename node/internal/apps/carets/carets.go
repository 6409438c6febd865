// Package carets shows the readers of a document where the others are in it (APP-EDITOR). A caret is no operation: it travels in
// signed direct frames, is kept only in memory, and lapses unless its client renews it.
package carets

import (
	"bytes"
	"slices"
	"time"
	"unicode/utf8"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

const (
	maxCaret = 512                    // bytes
	lease    = 30 * time.Second       // for which a caret is shown after it has arrived
	pace     = 250 * time.Millisecond // the least time between a node's own frames in a space
)

// host is what the module needs from the node.
type host interface {
	module.Host
	module.Clock
	module.Network
	Rights() *rights.Rights
	// CaretNeighbours returns the neighbours in a space whose release knows carets.
	CaretNeighbours(*journal.Log) []step.Addr
	// SignCaret signs SigningContext and a message with the key of the user who is signed in.
	SignCaret(message []byte) []byte
	// SealLike encrypts some bytes for the readers of an operation, and OpenLike decrypts them. They return nil without the key,
	// and in a plain space the bytes themselves.
	SealLike(log *journal.Log, id op.ID, plaintext []byte) []byte
	OpenLike(log *journal.Log, sealed []byte) []byte
}

// carets is the module on one node.
type carets struct {
	host    host
	spaces  map[*journal.Log]*space
	watched bool
}

// space has the carets of one space.
type space struct {
	*carets
	log     *journal.Log
	records []*record // at most one for each user

	waiting *frame // the user's newest caret, if it is not signed yet
	pausing bool   // a timer will send it
}

// Module returns the module.
func Module() module.Module {
	m := module.StatefulOn("carets", newCarets, module.Handlers[*carets]{"share_caret": (*carets).share, "view_carets": (*carets).view})
	m.MinProtocol = wire.V5
	m.WakesOn = Topic // a node without a client forwards carets too
	return m
}

func newCarets(h host) *carets {
	c := &carets{host: h, spaces: map[*journal.Log]*space{}}
	h.OnDirect(Topic, func(log *journal.Log, body []byte) { c.in(log).onFrame(body) })
	return c
}

func (c *carets) in(log *journal.Log) *space {
	if c.spaces[log] == nil {
		c.spaces[log] = &space{carets: c, log: log}
	}
	return c.spaces[log]
}

func (c *carets) share(r module.Request) error {
	a, err := kit.Fields{"document": kit.Element(document.DocumentType), "caret": kit.Text(0, maxCaret)}.Parse(r)
	if err != nil {
		return err
	}
	s, doc := kit.Read(c.host, r.Log), a.Element("document")
	if s.Role == op.None || a.Text("caret") != "" && s.TypeOf(doc) != document.DocumentType {
		return r.Wrap(step.DenyNotFound.Errorf("document is not one that you may read"))
	}
	f := &frame{user: s.Key, hops: maxHops}
	if a.Text("caret") != "" {
		f.payload = c.host.SealLike(r.Log, doc.Op(), padded(doc, a.Text("caret")))
	}
	x := c.in(r.Log)
	x.waiting = f
	if !x.pausing {
		x.sendWaiting()
	}
	c.host.Show(r.ID, struct{}{})
	return nil
}

// padded returns a payload's plaintext. All have the same length, so that a ciphertext says nothing of the position.
func padded(doc op.Element, caret string) []byte {
	return slices.Concat(doc[:], []byte(caret), bytes.Repeat([]byte(padding), maxCaret-len(caret)))
}

// padding is a byte that no text in UTF-8 has.
const padding = "\xff"

func (x *space) sendWaiting() {
	f := x.waiting
	x.waiting = nil
	x.pausing = f != nil && f.user == x.host.Identity()
	if x.pausing {
		x.send(f)
		x.host.After("send-carets", pace, x.sendWaiting)
	}
}

// shownCaret is an item of the view.
type shownCaret struct {
	User     op.Key     `cbor:"user"`
	Document op.Element `cbor:"document"`
	Caret    string     `cbor:"caret"`
}

type view struct {
	Carets []shownCaret `cbor:"carets"`
}

func (c *carets) view(r module.Request) error {
	a, err := kit.Fields{"subscribe": kit.Bool().Optional()}.Parse(r)
	if err != nil {
		return err
	}
	if !a.Bool("subscribe") {
		c.host.Show(r.ID, c.in(r.Log).render(kit.Read(c.host, r.Log)))
		return nil
	}
	c.watched = true
	var shown cbor.RawMessage
	return r.Wrap(c.host.Subscribe(r.ID, func() (any, bool) {
		s, before := kit.Read(c.host, r.Log), shown
		shown = s.Encode(c.in(r.Log).render(s))
		return shown, !bytes.Equal(before, shown)
	}))
}

// render returns the other users' carets in the documents that the user may read.
func (x *space) render(s *kit.Space) view {
	v := view{Carets: []shownCaret{}}
	for _, r := range x.records {
		left := r.arrivedAt + lease - x.host.Now()
		if left <= 0 || s.Role == op.None || r.user == s.Key || !x.hasRole(r.user) {
			continue
		}
		plaintext := x.host.OpenLike(x.log, r.payload)
		if len(plaintext) != len(op.Element{})+maxCaret {
			continue
		}
		doc := op.Element(plaintext)
		caret, _, _ := bytes.Cut(plaintext[len(doc):], []byte(padding))
		if s.TypeOf(doc) == document.DocumentType && len(caret) > 0 && utf8.Valid(caret) {
			v.Carets = append(v.Carets, shownCaret{r.user, doc, string(caret)})
			x.host.RefreshWithin(left)
		}
	}
	return v
}

func (x *space) hasRole(user op.Key) bool { return x.host.Rights().Role(x.log, user) != op.None }
