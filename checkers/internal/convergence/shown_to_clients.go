package convergence

import (
	"time"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// What a host has shown to its client proves what the host had. The preconditions of later requests rely on it.

// shownElement is an element that a host showed during one boot, and therefore has from then on.
type shownElement struct {
	host    sim.HostID
	boot    uint32
	element decode.ElementID
}

// recordShownElement records an element in the reply to a request.
func (c *Checker) recordShownElement(r *model.Request, id []byte) {
	if len(id) == len(decode.ElementID{}) {
		container.KeepEarliest(c.firstShown, shownElement{r.Host, r.Life, decode.ElementID(id)}, len(c.Requests))
	}
}

// recordListedElements records the elements that a reply lists.
func (c *Checker) recordListedElements(r *model.Request, body []byte) {
	var reply struct {
		Elements [][]byte `cbor:"elements"`
	}
	if c.WideCBOR.Unmarshal(body, &reply) != nil {
		return
	}
	for _, id := range reply.Elements {
		c.recordShownElement(r, id)
	}
}

// shownText is a text that a host showed at an instant.
type shownText struct {
	host sim.HostID
	boot uint32
	text model.PropertyRef
	at   time.Duration
}

// recordTextLength records the length of the text in a reply to view_text.
func (c *Checker) recordTextLength(r *model.Request, body []byte, at time.Duration) {
	var args model.RequestArgs
	var reply struct {
		Text string `cbor:"text"`
	}
	if c.CBOR.Unmarshal(r.Body, &args) == nil && len(args.Element) == len(decode.ElementID{}) &&
		c.WideCBOR.Unmarshal(body, &reply) == nil {
		c.textLengths[shownText{r.Host, r.Life, propertyOf(&args), at}] = utf8.RuneCountInString(reply.Text)
	}
}
