package checkers

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// asking names a request.
type asking struct {
	host sim.HostID
	id   uint64
}

// request is what a person asked of an honest host, and what became of it.
type request struct {
	asking
	nth      int // of all requests, from 0
	who      key // is signed in there then
	life     uint32
	at       time.Duration
	do       string
	body     []byte
	on       bool   // of a consent
	most     uint64 // of a consent: jobs at once; 0 leaves that to the host
	space    key
	named    []key // by a change of rights, which gives role on terms
	role     int
	terms    terms
	version  []key    // that an edit of a text names; nil where it names none
	channel  element  // of a view_chat
	latest   int      // of its messages, that the view shows; 0 is all
	watched  bool     // it is shown again whenever it changes
	picture  []byte   // which it was shown last
	text     property // of a watch_text
	pictures [][]byte // of it, in order
	knew     int      // operations of the space that the host held at its last picture
	first    step.Status
	why      string // of a first reply that denies
	heard    uint8  // a bit for each step.Status that it was answered with
	refused  bool   // that reply came as the disk refused a commit
	replied  time.Duration
	gone     bool          // its host went down since
	went     time.Duration // when it first did
	op       key
	durable  time.Duration // 0 while it is not
	event    string
}

func (b *book) request(e *sim.Event, in *step.Request) {
	r := &request{asking: asking{e.Host, in.ID}, life: e.Life, at: e.Key.At, body: in.Body, event: e.ID()}
	var body struct {
		Do    string `cbor:"do"`
		On    bool   `cbor:"on"`
		Space []byte `cbor:"space"`
		Max   uint64 `cbor:"max"`
	}
	if b.cbor.Unmarshal(in.Body, &body) == nil {
		r.do, r.on, r.space, r.most = body.Do, body.On, array(body.Space), body.Max
	}
	if r.do == "sign_in" {
		b.signIn(e.Host, in.Body)
	}
	r.who = b.signedIn[e.Host]
	if slices.Contains([]string{"grant", "revoke", "delegate", "recall", "begin_epoch"}, r.do) {
		var gift struct {
			Who    [][]byte `cbor:"who"`
			Role   int      `cbor:"role"`
			Until  uint64   `cbor:"until"`
			Epoch  uint64   `cbor:"epoch"`
			Policy []struct {
				Kinds, Types, Fields []string
				Under                []byte
			} `cbor:"policy"`
		}
		if b.cbor.Unmarshal(in.Body, &gift) == nil {
			r.role, r.terms = gift.Role, terms{Until: gift.Until, Epoch: gift.Epoch}
			for _, c := range gift.Policy {
				r.terms.Policy = append(r.terms.Policy, permit{Kinds: c.Kinds, Types: c.Types, Fields: c.Fields, Under: c.Under})
			}
			for _, who := range gift.Who {
				r.named = append(r.named, array(who))
			}
		}
	}
	if r.do == "view_chat" {
		var view struct {
			Channel   []byte `cbor:"channel"`
			Last      int    `cbor:"last"`
			Subscribe bool   `cbor:"subscribe"`
		}
		if b.cbor.Unmarshal(in.Body, &view) == nil && len(view.Channel) == len(r.channel) {
			r.channel, r.latest, r.watched = element(view.Channel), view.Last, view.Subscribe
		}
	}
	if r.do == "watch_text" {
		var view struct {
			Element []byte `cbor:"element"`
			Prop    string `cbor:"prop"`
		}
		if b.cbor.Unmarshal(in.Body, &view) == nil && len(view.Element) == len(r.text.element) {
			r.text = property{element(view.Element), view.Prop}
		}
	}
	if r.do == "edit_text" {
		var text struct {
			Version [][]byte `cbor:"version"`
		}
		if b.cbor.Unmarshal(in.Body, &text) == nil && text.Version != nil {
			r.version = []key{}
			for _, id := range text.Version {
				r.version = append(r.version, array(id))
			}
		}
	}
	if b.asked[r.asking] == nil {
		b.asked[r.asking], r.nth = r, len(b.order)
		b.order = append(b.order, r)
	}
}

func (b *book) reply(e *sim.Event, out *step.Reply) {
	r := b.asked[asking{e.Host, out.Request}]
	if b.odd = b.contradiction(r, out); r == nil {
		return
	}
	r.heard |= 1 << out.Status
	if r.first == 0 {
		r.first, r.replied, r.refused = out.Status, e.Key.At, b.refused[e.Host] == e.Key
		var body struct {
			Why string `cbor:"why"`
		}
		if out.Status == step.Denied && b.cbor.Unmarshal(out.Body, &body) == nil {
			r.why = body.Why
		}
	}
	if out.Status == step.Accepted || out.Status == step.Durable {
		if id, ok := b.promised(out.Body); ok {
			r.op = id
		}
	}
	if out.Status == step.Shown && r.watched {
		r.picture = append(r.picture[:0], out.Body...) // whoever made it must not change it, and may
	}
	if out.Status == step.Shown && r.do == "watch_text" {
		r.pictures = append(r.pictures, bytes.Clone(out.Body))
	}
	if out.Status == step.Durable && r.durable == 0 {
		r.durable = max(e.Key.At, 1)
	}
}

// contradiction tells what is wrong with an answer after those before it: of who writes it says once that the operation is accepted,
// which it names, and once that it is durable; a denial is the only answer, but for a task, whose workers may be given up, and answer after all.
func (b *book) contradiction(r *request, out *step.Reply) string {
	said := func(s step.Status) bool { return r.heard&(1<<s) != 0 }
	_, named := b.promised(out.Body)
	writes := out.Status == step.Accepted || out.Status == step.Durable
	switch {
	case r == nil:
		return "which nobody made"
	case said(step.Denied) && r.do != "submit_task":
		return "which it has denied"
	case writes && !named:
		return "and names no operation"
	case writes && said(out.Status):
		return "which it has said before"
	case out.Status == step.Durable && !said(step.Accepted):
		return "which it never accepted"
	case out.Status == step.Denied && r.heard != 0 && r.do != "submit_task":
		return "which it has answered otherwise"
	}
	return ""
}

// promised reads the operation that an Accepted or Durable reply names.
func (b *book) promised(body []byte) (id key, ok bool) {
	var m struct {
		Op []byte `cbor:"op"`
	}
	if b.cbor.Unmarshal(body, &m) != nil || len(m.Op) != 32 {
		return id, false
	}
	return array(m.Op), true
}

// down gives up the requests that a host took down with it.
func (b *book) down(h sim.HostID, at time.Duration) {
	for i := len(b.order) - 1; i >= 0; i-- {
		if r := b.order[i]; r.host == h {
			if r.gone {
				return
			}
			r.gone, r.went = true, at
		}
	}
}
