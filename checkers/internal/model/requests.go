package model

import (
	"bytes"
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// RequestID names a request.
type RequestID struct {
	Host sim.HostID
	ID   uint64
}

// Request is what a person asked of an honest host, and what became of it.
type Request struct {
	RequestID
	Index         int        // of all requests, from 0
	Identity      decode.Key // is signed in there then
	Life          uint32
	At            time.Duration
	Kind          string
	Body          []byte
	On            bool   // of a consent
	MaxJobs       uint64 // of a consent: jobs at once; 0 leaves that to the host
	Space         decode.Key
	Named         []decode.Key // by a change of rights, which gives role on terms
	Role          int
	Terms         GrantTerms
	Version       []decode.Key     // that an edit of a text names; nil where it names none
	Channel       decode.ElementID // of a view_chat
	Latest        int              // of its messages, that the view shows; 0 is all
	Watched       bool             // it is shown again whenever it changes
	LastView      []byte           // which it was shown last
	Text          PropertyRef      // of a watch_text
	TextViews     [][]byte         // of it, in order
	OpsKnown      int              // operations of the space that the host held at its last picture
	FirstStatus   step.Status
	DenialReason  string // of a first reply that denies
	heard         uint8  // a bit for each step.Status that it was answered with
	CommitRefused bool   // that reply came as the disk refused a commit
	RepliedAt     time.Duration
	HostDown      bool          // its host went down since
	HostDownAt    time.Duration // when it first did
	Op            decode.Key
	DurableAt     time.Duration // 0 while it is not
	Event         string
}

func (b *History) request(e *sim.Event, in *step.Request) {
	r := &Request{RequestID: RequestID{e.Host, in.ID}, Life: e.Life, At: e.Key.At, Body: in.Body, Event: e.ID()}
	var body struct {
		Do    string `cbor:"do"`
		On    bool   `cbor:"on"`
		Space []byte `cbor:"space"`
		Max   uint64 `cbor:"max"`
	}
	if b.CBOR.Unmarshal(in.Body, &body) == nil {
		r.Kind, r.On, r.Space, r.MaxJobs = body.Do, body.On, decode.ToKey(body.Space), body.Max
	}
	if r.Kind == "sign_in" {
		b.signIn(e.Host, in.Body)
	}
	r.Identity = b.SignedIn[e.Host]
	if slices.Contains([]string{"grant", "revoke", "delegate", "recall", "begin_epoch"}, r.Kind) {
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
		if b.CBOR.Unmarshal(in.Body, &gift) == nil {
			r.Role, r.Terms = gift.Role, GrantTerms{Until: gift.Until, Epoch: gift.Epoch}
			for _, c := range gift.Policy {
				r.Terms.Policy = append(r.Terms.Policy, permit{Kinds: c.Kinds, Types: c.Types, Fields: c.Fields, Under: c.Under})
			}
			for _, who := range gift.Who {
				r.Named = append(r.Named, decode.ToKey(who))
			}
		}
	}
	if r.Kind == "view_chat" {
		var view struct {
			Channel   []byte `cbor:"channel"`
			Last      int    `cbor:"last"`
			Subscribe bool   `cbor:"subscribe"`
		}
		if b.CBOR.Unmarshal(in.Body, &view) == nil && len(view.Channel) == len(r.Channel) {
			r.Channel, r.Latest, r.Watched = decode.ElementID(view.Channel), view.Last, view.Subscribe
		}
	}
	if r.Kind == "watch_text" {
		var view struct {
			Element []byte `cbor:"element"`
			Prop    string `cbor:"prop"`
		}
		if b.CBOR.Unmarshal(in.Body, &view) == nil && len(view.Element) == len(r.Text.Element) {
			r.Text = PropertyRef{decode.ElementID(view.Element), view.Prop}
		}
	}
	if r.Kind == "edit_text" {
		var text struct {
			Version [][]byte `cbor:"version"`
		}
		if b.CBOR.Unmarshal(in.Body, &text) == nil && text.Version != nil {
			r.Version = []decode.Key{}
			for _, id := range text.Version {
				r.Version = append(r.Version, decode.ToKey(id))
			}
		}
	}
	if b.RequestByID[r.RequestID] == nil {
		b.RequestByID[r.RequestID], r.Index = r, len(b.Requests)
		b.Requests = append(b.Requests, r)
	}
}

func (b *History) reply(e *sim.Event, out *step.Reply) {
	r := b.RequestByID[RequestID{e.Host, out.Request}]
	if b.ReplyError = b.contradiction(r, out); r == nil {
		return
	}
	r.heard |= 1 << out.Status
	if r.FirstStatus == 0 {
		r.FirstStatus, r.RepliedAt, r.CommitRefused = out.Status, e.Key.At, b.CommitRefusedAt[e.Host] == e.Key
		var body struct {
			Why string `cbor:"why"`
		}
		if out.Status == step.Denied && b.CBOR.Unmarshal(out.Body, &body) == nil {
			r.DenialReason = body.Why
		}
	}
	if out.Status == step.Accepted || out.Status == step.Durable {
		if id, ok := b.promised(out.Body); ok {
			r.Op = id
		}
	}
	if out.Status == step.Shown && r.Watched {
		r.LastView = append(r.LastView[:0], out.Body...) // whoever made it must not change it, and may
	}
	if out.Status == step.Shown && r.Kind == "watch_text" {
		r.TextViews = append(r.TextViews, bytes.Clone(out.Body))
	}
	if out.Status == step.Durable && r.DurableAt == 0 {
		r.DurableAt = max(e.Key.At, 1)
	}
}

// contradiction tells what is wrong with an answer after those before it: of who writes it says once that the operation is accepted,
// which it names, and once that it is durable; a denial is the only answer, but for a task, whose workers may be given up, and answer after all.
func (b *History) contradiction(r *Request, out *step.Reply) string {
	said := func(s step.Status) bool { return r.heard&(1<<s) != 0 }
	_, named := b.promised(out.Body)
	writes := out.Status == step.Accepted || out.Status == step.Durable
	switch {
	case r == nil:
		return "which nobody made"
	case said(step.Denied) && r.Kind != "submit_task":
		return "which it has denied"
	case writes && !named:
		return "and names no operation"
	case writes && said(out.Status):
		return "which it has said before"
	case out.Status == step.Durable && !said(step.Accepted):
		return "which it never accepted"
	case out.Status == step.Denied && r.heard != 0 && r.Kind != "submit_task":
		return "which it has answered otherwise"
	}
	return ""
}

// promised reads the operation that an Accepted or Durable reply names.
func (b *History) promised(body []byte) (id decode.Key, ok bool) {
	var m struct {
		Op []byte `cbor:"op"`
	}
	if b.CBOR.Unmarshal(body, &m) != nil || len(m.Op) != 32 {
		return id, false
	}
	return decode.ToKey(m.Op), true
}

// down gives up the requests that a host took down with it.
func (b *History) down(h sim.HostID, at time.Duration) {
	for i := len(b.Requests) - 1; i >= 0; i-- {
		if r := b.Requests[i]; r.Host == h {
			if r.HostDown {
				return
			}
			r.HostDown, r.HostDownAt = true, at
		}
	}
}

// RightsChange is the rule that a request asks for; nil where it asks for none.
func (r *Request) RightsChange() *RightsOp {
	if r.Kind == "begin_epoch" {
		return &RightsOp{Kind: EpochKind, Tick: r.Terms.Epoch}
	}
	if len(r.Named) == 0 {
		return nil
	}
	c := &RightsOp{Kind: "rights." + r.Kind, Named: r.Named, Roles: map[decode.Key]int{}, Terms: r.Terms}
	for _, x := range r.Named {
		c.Roles[x] = r.Role
	}
	return c
}

// DiagnoseCBOR is CBOR for people.
func DiagnoseCBOR(part cbor.RawMessage) string {
	s, err := cbor.Diagnose(part)
	if err != nil || len(s) > 80 {
		return "something else"
	}
	return s
}

// ViewRefreshDelay is by when whatever a host took in is in the pictures that it shows: those that are watched are drawn again within a
// frame of the screen, 16 ms.
const ViewRefreshDelay = time.Second

// TextEdits are the operations among some that edit each text, in their order.
func (b *History) TextEdits(ops []*Operation) map[PropertyRef][]*Operation {
	edits := map[PropertyRef][]*Operation{}
	for _, o := range ops {
		for _, x := range b.PropertyChanges(o) {
			if list := edits[x.PropertyRef]; x.Code == EditText && (len(list) == 0 || list[len(list)-1] != o) {
				edits[x.PropertyRef] = append(list, o)
			}
		}
	}
	return edits
}

// WatchedUntilEnd tells whether a person was shown a text until the end, or should have been.
func (r *Request) WatchedUntilEnd() bool {
	return r.Kind == "watch_text" && !r.HostDown && r.FirstStatus != step.Denied && r.Text != PropertyRef{}
}
