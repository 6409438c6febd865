package apps

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/internal/run/replycbor"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Shown records what hosts have shown to their clients, which proves what the hosts had. The preconditions of later
// requests rely on it.
type Shown struct {
	history     *model.History
	firstShown  map[shownElement]int // the number of requests so far when a client was first shown the element
	textLengths map[shownText]int    // in characters
}

// NewShown returns an empty record.
func NewShown(h *model.History) *Shown { return &Shown{h, map[shownElement]int{}, map[shownText]int{}} }

// shownElement is an element that a host showed during one boot, and therefore has from then on.
type shownElement struct {
	host    sim.HostID
	boot    uint32
	reader  decode.Key // for an encrypted element, of which another user of the host may lack the key; otherwise zero
	element decode.ElementID
}

func (s *Shown) elementFor(r *model.Request, reader decode.Key, e decode.ElementID) shownElement {
	shown := shownElement{host: r.Host, boot: r.Life, element: e}
	space := s.history.SpaceByID[r.Space]
	if space != nil && space.Sealed() || s.history.IsPrivateElement(e[:]) {
		shown.reader = reader
	}
	return shown
}

// RecordElement records an element in the reply to a request. A subscription shows what the user who is signed in now can read.
func (s *Shown) RecordElement(r *model.Request, id []byte) {
	if len(id) == len(decode.ElementID{}) {
		shown := s.elementFor(r, s.history.SignedIn(r.Host), decode.ElementID(id))
		container.KeepEarliest(s.firstShown, shown, len(s.history.Requests))
	}
}

// RecordListing records the elements that a reply lists.
func (s *Shown) RecordListing(r *model.Request, body []byte) {
	var reply struct {
		Elements [][]byte `cbor:"elements"`
	}
	if s.history.WideCBOR.Unmarshal(body, &reply) != nil {
		return
	}
	for _, id := range reply.Elements {
		s.RecordElement(r, id)
	}
}

// shownText is a text that a host showed at an instant.
type shownText struct {
	host sim.HostID
	boot uint32
	text model.PropertyRef
	at   time.Duration
}

// RecordTextLength records the length of the text in a reply to view_text.
func (s *Shown) RecordTextLength(r *model.Request, body []byte, at time.Duration) {
	var args model.RequestArgs
	var reply struct {
		Text string `cbor:"text"`
	}
	if s.history.CBOR.Unmarshal(r.Body, &args) == nil && len(args.Element) == len(decode.ElementID{}) &&
		s.history.WideCBOR.Unmarshal(body, &reply) == nil {
		s.textLengths[shownText{r.Host, r.Life, args.Property(), at}] = replycbor.RuneCount(reply.Text)
	}
}

// TextLength returns the length of a text, if a request's host showed the text at the instant of the request.
func (s *Shown) TextLength(r *model.Request, text model.PropertyRef) (n int, shown bool) {
	n, shown = s.textLengths[shownText{r.Host, r.Life, text, r.At}]
	return n, shown
}
