package model

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/internal/run/replycbor"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// RequestID identifies a request.
type RequestID struct {
	Host sim.HostID
	ID   uint64
}

// Request is a client's request to an honest host, with its outcome.
type Request struct {
	RequestID
	Decision
	Ending
	Index         int        // among all requests, from 0
	Identity      decode.Key // signed in at the host at that time
	Life          uint32
	At            time.Duration // when its host took it
	Queued        time.Duration // the time before At for which it waited for its host
	Kind          string
	Traits        RequestTraits
	Body          []byte
	On            bool   // of a consent
	MaxJobs       uint64 // of a consent: concurrent jobs; 0 leaves the limit to the host
	Space         decode.Key
	Named         []decode.Key // the subjects of a change of rights, which gives them Role on Terms
	Role          int
	Terms         GrantTerms
	Version       []decode.Key // the version that a text edit applies to; nil if it names none
	Watched       bool         // the view is a subscription
	Subscribes    bool         // it asks for a subscription, whether or not that is Watched
	FromExcerpt   bool         // an excerpt served the view, or made the host deny the write; see ShowsExcerpt
	Patched       bool         // the subscription's replies after the first are patches
	LastView      []byte       // the last view of a subscription, with its patches applied
	PatchError    error        // why a patch did not apply
	Text          PropertyRef  // of a watch_text
	TextViews     [][]byte     // every view of that text, in order
	OpsKnown      int          // how many operations of the space the host had at its last view
	FirstStatus   step.Status
	DenialCode    step.DenialCode // if the first reply is a denial
	DenialReason  string          // its text, only for messages
	statuses      uint8           // one bit for each step.Status among its replies
	CommitRefused bool            // the disk refused a commit in the step of the first reply, or since the signing of a write denied for storage
	RepliedAt     time.Duration
	HostDown      bool          // its host has gone down since
	HostDownAt    time.Duration // the first time that it did
	lastViewAt    time.Duration // of LastView
	Op            decode.Key
	WantsFinal    bool          // it asked for a third reply
	FinalAt       time.Duration // of the reply final; 0 without one
	DurableAt     time.Duration // 0 until it is durable
	ContentBytes  int           // of the data that it gives to a content store; it is durable only once that is
	Event         string
	Applied       Applied // of a task: what its host had when it submitted that
}

func (b *History) onRequest(e *sim.Event, in *step.Request) {
	r := &Request{RequestID: RequestID{e.Host, in.ID}, Life: e.Life, At: e.Key.At, Queued: e.Waited, Body: in.Body, Event: e.ID()}
	var body struct {
		Do    string `cbor:"do"`
		On    bool   `cbor:"on"`
		Space []byte `cbor:"space"`
		Max   uint64 `cbor:"max"`
	}
	if b.CBOR.Unmarshal(in.Body, &body) == nil {
		r.Kind, r.On, r.Space, r.MaxJobs = body.Do, body.On, decode.ToKey(body.Space), body.Max
	}
	b.takeFinalKey(r)
	if r.Kind == "sign_in" {
		b.signIn(e, r)
	}
	r.Identity = b.SignedIn(e.Host)
	if slices.Contains([]string{"grant", "revoke", "demote", "delegate", "recall", "narrow", "begin_epoch"}, r.Kind) {
		var change struct {
			Who    [][]byte `cbor:"who"`
			Role   int      `cbor:"role"`
			Until  uint64   `cbor:"until"`
			Epoch  uint64   `cbor:"epoch"`
			Policy []struct {
				Kinds, Types, Fields []string
				Under                []byte
			} `cbor:"policy"`
		}
		if b.CBOR.Unmarshal(in.Body, &change) == nil {
			r.Role, r.Terms = change.Role, GrantTerms{Until: change.Until, Epoch: change.Epoch}
			for _, c := range change.Policy {
				r.Terms.Policy = append(r.Terms.Policy,
					policyClause{Kinds: c.Kinds, Types: c.Types, Fields: c.Fields, Under: c.Under})
			}
			for _, who := range change.Who {
				r.Named = append(r.Named, decode.ToKey(who))
			}
		}
	}
	b.noteOperand(r)
	r.Traits = b.Vocabulary.Requests[r.Kind]
	b.noteArrival(e, r)
	r.ContentBytes = b.contentBytes(r)
	r.FromExcerpt = r.isApplicationView() && b.ShowsExcerpt(e.Host, r.Space)
	r.Subscribes = b.subscribes(r)
	r.Watched = r.Subscribes && r.Traits.Subscribes != nil && !r.FromExcerpt
	if r.Watched {
		var subscription struct {
			Patches bool `cbor:"patches"`
		}
		r.Patched = r.Traits.MayPatch && b.CBOR.Unmarshal(in.Body, &subscription) == nil && subscription.Patches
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

// ContentSchema is the schema, and the protocol, from which nodes have a content store.
const ContentSchema = 5

func (b *History) contentBytes(r *Request) int {
	if !slices.Contains([]string{"offer_file", "add_attachment", "add_image"}, r.Kind) || truth.SchemaIn(b.Truth.Host(r.Host), r.Life) < ContentSchema {
		return 0
	}
	var fields struct {
		Data []byte `cbor:"data"`
	}
	if b.CBOR.Unmarshal(r.Body, &fields) != nil {
		return 0
	}
	return len(fields.Data)
}

func (b *History) onReply(e *sim.Event, out *step.Reply) {
	r := b.RequestByID[RequestID{e.Host, out.Request}]
	if b.ReplyError = b.replyError(r, out); r == nil {
		return
	}
	r.statuses |= 1 << out.Status
	b.noteEnding(e, r, out)
	if r.FirstStatus == 0 {
		r.FirstStatus, r.RepliedAt, r.CommitRefused = out.Status, e.Key.At, b.CommitRefusedAt[e.Host] == e.Key
		var body step.Denial
		if out.Status == step.Denied && b.CBOR.Unmarshal(out.Body, &body) == nil {
			r.DenialCode, r.DenialReason = body.Code, body.Why
			if !b.sendsDenialCodes(e.Host, e.Life) {
				r.DenialCode = codeOfFirstRelease(body.Why)
			}
		}
		if r.DenialCode == step.DenyStorage { // also a queued write, in the step in which the disk refuses another
			r.FromExcerpt = b.ShowsExcerpt(e.Host, r.Space)
		}
		if r.DenialCode == step.DenyStorage && r.Signed != nil { // the node gives up only once its later commits have ended
			r.CommitRefused = r.CommitRefused || b.CommitRefusedAt[e.Host].At > r.Signed.At
		}
		b.noteFirstReply(e, r)
	}
	if out.Status == step.Accepted || out.Status == step.Durable {
		if id, ok := b.repliedOp(out.Body); ok {
			r.Op = id
		}
	}
	if out.Status == step.Shown && r.Watched {
		r.show(out.Body)
		r.lastViewAt = e.Key.At
	}
	if out.Status == step.Shown && r.Kind == "watch_text" {
		r.TextViews = append(r.TextViews, bytes.Clone(out.Body))
	}
	if out.Status == step.Final {
		r.FinalAt = max(e.Key.At, 1)
	}
	if out.Status == step.Durable && r.DurableAt == 0 {
		r.DurableAt = max(e.Key.At, 1)
	}
}

// CrashedWhileShowing reports whether the host went down in the step of a subscription's last view, and so may have lost the other
// replies of that step.
func (r *Request) CrashedWhileShowing() bool { return r.HostDown && r.HostDownAt == r.lastViewAt }

// show records a reply to a subscription.
func (r *Request) show(body []byte) {
	if !r.Patched {
		r.LastView = append(r.LastView[:0], body...) // a copy, in case the node reuses its buffer
		return
	}
	view, err := replycbor.NextView(r.LastView, body)
	if err != nil {
		r.PatchError = err
		return
	}
	r.LastView = view
}

// replyError returns a clause that says how a reply contradicts the earlier ones, or "". A write is reported accepted
// once and then durable once, and both replies name its operation. A denial is the only reply, except for a task, whose
// workers may still answer after the node has given up on them.
func (b *History) replyError(r *Request, out *step.Reply) string {
	replied := func(s step.Status) bool { return r.statuses&(1<<s) != 0 }
	writes, named := out.Status == step.Accepted || out.Status == step.Durable, false
	isVerdict := out.Status == step.Final || out.Status == step.Invalidated
	if writes {
		_, named = b.repliedOp(out.Body)
	}
	switch {
	case r == nil:
		return "which no client made"
	case r.Ended():
		return "whose subscription its client had ended"
	case replied(step.Denied) && r.Kind != "submit_task":
		return "which it had already denied"
	case writes && !named:
		return "without naming an operation"
	case isVerdict && !r.WantsFinal:
		return "which had not asked for that"
	case isVerdict && !replied(step.Durable):
		return "which it had not reported durable"
	case writes && replied(out.Status), isVerdict && (replied(step.Final) || replied(step.Invalidated)):
		return "for the second time"
	case out.Status == step.Durable && !replied(step.Accepted):
		return "which it had never accepted"
	case out.Status == step.Denied && r.statuses != 0 && r.Kind != "submit_task" && !r.Traits.MayEndDenied:
		return "which it had already answered differently"
	}
	return ""
}

// repliedOp returns the operation that an Accepted or Durable reply names.
func (b *History) repliedOp(body []byte) (id decode.Key, ok bool) {
	var m struct {
		Op []byte `cbor:"op"`
	}
	if b.CBOR.Unmarshal(body, &m) != nil || len(m.Op) != 32 {
		return id, false
	}
	return decode.ToKey(m.Op), true
}

// onHostDown marks the requests made to a host since it last went down.
func (b *History) onHostDown(h sim.HostID, at time.Duration) {
	for i := len(b.Requests) - 1; i >= 0; i-- {
		if r := b.Requests[i]; r.Host == h {
			if r.HostDown {
				return
			}
			r.HostDown, r.HostDownAt = true, at
		}
	}
}

// RequestOf returns the request for which an operation was signed, or nil.
func (b *History) RequestOf(o *Operation) *Request {
	return b.RequestByID[RequestID{o.Host, o.Request}]
}

// RightsChange returns the rights operation that a request asks for, or nil.
func (r *Request) RightsChange() *RightsOp {
	if r.Kind == "begin_epoch" {
		return &RightsOp{Kind: EpochKind, Tick: r.Terms.Epoch}
	}
	if len(r.Named) == 0 {
		return nil
	}
	switch r.Kind {
	case "demote":
		return &RightsOp{Kind: "rights.revoke", Named: r.Named, Remainder: Remainder{r.Role, r.Terms}}
	case "narrow":
		return &RightsOp{Kind: RecallKind, Named: r.Named, Remainder: Remainder{r.Role, r.Terms}}
	}
	c := &RightsOp{Kind: "rights." + r.Kind, Named: r.Named, Roles: map[decode.Key]int{}, Terms: r.Terms}
	for _, x := range r.Named {
		c.Roles[x] = r.Role
	}
	return c
}

// ViewRefreshDelay bounds the time until an applied operation appears in a host's views. Subscribed views are rendered
// again within one screen frame, 16 ms.
const ViewRefreshDelay = time.Second

// TextEdits groups the operations that edit texts by text, keeping their order.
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

// WatchedUntilEnd reports whether the request subscribed to a text, and the subscription should have lasted to the end.
func (r *Request) WatchedUntilEnd() bool {
	return r.Kind == "watch_text" && !r.HostDown && !r.Ended() && r.FirstStatus != step.Denied && r.Text != PropertyRef{}
}
