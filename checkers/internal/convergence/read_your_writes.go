package convergence

import (
	"time"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// talk is a channel as one life of a host has it.
type talk struct {
	host    sim.HostID
	life    uint32
	channel decode.ElementID
}

// absence is a message that its own person was not shown when she looked into the channel.
type absence struct {
	view, message *model.Request
	at            time.Duration
}

// spoke notes a message that a host accepted.
func (c *Checker) spoke(r *model.Request) {
	var m struct {
		Channel []byte `cbor:"channel"`
	}
	if r.Kind == "send_message" && c.CBOR.Unmarshal(r.Body, &m) == nil && len(m.Channel) == len(decode.ElementID{}) {
		k := talk{r.Host, r.Life, decode.ElementID(m.Channel)}
		c.said[k] = append(c.said[k], r)
	}
}

// glanced notes which of a person's messages lack in the picture that she is shown as soon as she looks. Where it is of the latest
// messages alone, and full, others may have pushed them out.
func (c *Checker) glanced(r *model.Request, lists [][]views.MessageView, at time.Duration) {
	said := c.said[talk{r.Host, r.Life, r.Channel}]
	if at != r.At || len(said) == 0 {
		return
	}
	shown, n := map[decode.Key]bool{}, 0
	for _, list := range lists {
		for i := range list {
			if n++; len(list[i].Message) == len(decode.ElementID{}) {
				shown[decode.ToKey(list[i].Message[:len(decode.Key{})])] = true
			}
		}
	}
	for _, m := range said {
		if m.RepliedAt < at && !shown[m.Op] && (r.Latest == 0 || n < r.Latest) {
			c.absent = append(c.absent, absence{r, m, at})
		}
	}
}

// unshown judges them at the end, when it is known what anybody deleted (NODE-3, APP-CHAT).
func (s *sense) unshown() {
	for _, a := range s.absent {
		o := s.Ops[a.message.Op]
		if o == nil || s.unsure[s.SpaceByID[a.view.Space]] || s.touched(o) {
			continue
		}
		s.Fail(a.at, a.view.Event, "host %d shows channel %.6x for request %d without message %s, which it accepted before, and which nobody deleted", a.view.Host, a.view.Channel, a.view.ID, o)
	}
}

// touched tells whether anybody deleted or moved something that an operation made.
func (s *sense) touched(o *model.Operation) bool {
	for i := range model.MaxMutations {
		if len(s.ended[model.ElementOf(o, i)]) > 0 {
			return true
		}
	}
	return false
}

// sight is an element that a person was shown in one life of a host, which holds it from then on.
type sight struct {
	host    sim.HostID
	life    uint32
	element decode.ElementID
}

// sees notes an element that a person is shown.
func (c *Checker) sees(r *model.Request, id []byte) {
	if len(id) == len(decode.ElementID{}) {
		container.KeepEarliest(c.seen, sight{r.Host, r.Life, decode.ElementID(id)}, len(c.History.Requests))
	}
}

// reading is a text that a person was shown, and when.
type reading struct {
	host sim.HostID
	life uint32
	text model.PropertyRef
	at   time.Duration
}

// reads notes how long a text is that a person is shown.
func (c *Checker) reads(r *model.Request, body []byte, at time.Duration) {
	var w model.RequestArgs
	var shown struct {
		Text string `cbor:"text"`
	}
	if c.CBOR.Unmarshal(r.Body, &w) == nil && len(w.Element) == len(decode.ElementID{}) && c.WideCBOR.Unmarshal(body, &shown) == nil {
		c.read[reading{r.Host, r.Life, model.PropertyRef{Element: decode.ElementID(w.Element), Prop: w.Prop}, at}] = utf8.RuneCountInString(shown.Text)
	}
}

// listed notes the elements that an answer lists.
func (c *Checker) listed(r *model.Request, body []byte) {
	var list struct {
		Elements [][]byte `cbor:"elements"`
	}
	if c.WideCBOR.Unmarshal(body, &list) != nil {
		return
	}
	for _, id := range list.Elements {
		c.sees(r, id)
	}
}
