package convergence

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Bounds on the work of later-wins.
const (
	listDensity      = 16  // of the sample of each kind of view
	messagesPerList  = 100 // the last ones
	statesPerSpace   = 4
	writesPerContest = 8 // the last ones that were made are tried as rivals of the value shown
)

// laterWins keeps what users were shown in spaces of charter version 3: a sample of the lists of messages, and the last states,
// from which views take their values. At the end, a chronology says which write had to win.
type laterWins struct {
	samplers map[string]*container.Sampler // by kind of request
	excerpts container.Sampler             // of the views of any kind that an excerpt served
	lists    []shownList
	states   map[*model.Space][]apps.State // of one instant
}

// shownList is the messages of a reply, in its order.
type shownList struct {
	request  *model.Request
	at       time.Duration
	messages []decode.Key // their operations
	applied  model.Applied
}

func newLaterWins() laterWins {
	w := laterWins{samplers: map[string]*container.Sampler{}, states: map[*model.Space][]apps.State{}}
	for _, kind := range []string{"view_chat", "view_channel", "view_message", "view_chat_project", "view_room", "view_room_messages"} {
		w.samplers[kind] = new(container.Sampler)
	}
	return w
}

// recordMessages keeps the order of the messages in a reply, if it has any.
func (c *Checker) recordMessages(e *sim.Event, reply *step.Reply) {
	r := c.History.RequestByID[model.RequestID{Host: e.Host, ID: reply.Request}]
	if r == nil || reply.Status != step.Shown || c.later.samplers[r.Kind] == nil {
		return
	}
	space := c.History.SpaceByID[r.Space]
	if space == nil || !space.OrdersByTime() {
		return
	}
	sampler := c.later.samplers[r.Kind]
	if r.FromExcerpt {
		sampler = &c.later.excerpts
	}
	if !sampler.Take(listDensity) {
		c.props.laterWins.Skip(skipSampled)
		return
	}
	body := reply.Body
	if r.Patched {
		body = r.LastView
	}
	var view struct {
		Messages []struct {
			Message []byte `cbor:"message"`
		} `cbor:"messages"`
	}
	if c.History.WideCBOR.Unmarshal(body, &view) != nil || len(view.Messages) < 2 {
		return
	}
	list := shownList{request: r, at: e.Key.At, applied: c.History.AppliedBy(e.Host, r.Space)}
	for _, m := range view.Messages[max(len(view.Messages)-messagesPerList, 0):] {
		list.messages = append(list.messages, apps.CreatorOf(m.Message))
	}
	c.later.lists = append(c.later.lists, list)
}

// recordState keeps a state, and forgets those of earlier instants.
func (w *laterWins) recordState(s *apps.State) {
	kept := w.states[s.Space]
	if len(kept) > 0 && kept[0].At < s.At {
		kept = nil
	}
	if s.Space.OrdersByTime() && len(kept) < statesPerSpace {
		w.states[s.Space] = append(kept, *s)
	}
}

func (c *Checker) checkLaterWins() {
	for _, space := range c.History.Spaces {
		if !space.OrdersByTime() {
			continue
		}
		times := newChronology(c.History, space)
		for _, list := range c.later.lists {
			if list.request.Space == space.ID {
				c.checkLaterShownLast(times, list)
			}
		}
		for _, s := range c.later.states[space] {
			c.checkLaterValues(times, s)
		}
	}
}

// checkLaterShownLast checks that no message is listed before one that it must follow.
func (c *Checker) checkLaterShownLast(times *chronology, list shownList) {
	p, set := c.props.laterWins, list.applied.OpSet()
	var ops []*model.Operation
	for _, id := range list.messages {
		if o := c.History.Ops[id]; o != nil && o.Space == times.space && o.Index >= 0 {
			ops = append(ops, o)
		}
	}
	if set == nil || len(ops) < len(list.messages) {
		p.Skip(skipUnknownOps)
		return
	}
	chain := times.space.ChainIn(set.Members)
	var worst *upset
	for i, above := range ops {
		rival := times.rival(above, chain)
		for _, below := range ops[i+1:] {
			worst = graver(worst, rival.upsetBy(below))
		}
	}
	if worst == nil {
		p.Check()
		return
	}
	excuse := cmp.Or(c.excuses.wrongClock.If(worst.isClockWrong), c.excuses.excerpt.If(list.request.FromExcerpt))
	p.FailUnless(excuse, apps.OnRequest(list.at, list.request).Ops(worst.lost.ID, worst.winner.ID),
		"host %d showed message %s before %s, although %s", list.request.Host, worst.lost, worst.winner, worst.why)
}

// contest is the effective writes to a register or to a key of the metadata: the last of each operation, as they were made.
type contest struct {
	slot
	writes []contestant
}

type slot struct {
	element decode.ElementID
	name    string
	meta    bool
}

type contestant struct {
	op    *model.Operation
	value []byte
}

// contestsIn returns the values that several operations of a state have written.
func contestsIn(s apps.State) (all []*contest) {
	ops := s.Set.Effective(s.Reference)
	slices.SortFunc(ops, func(a, b *model.Operation) int { return a.Number - b.Number })
	bySlot := map[slot]*contest{}
	for _, o := range ops {
		for _, x := range s.Set.CopyOf(o).Changes() {
			if x.Code != model.SetRegister && x.Code != model.SetMeta {
				continue
			}
			at := slot{x.Element, x.Name, x.Code == model.SetMeta}
			if bySlot[at] == nil {
				bySlot[at] = &contest{slot: at}
				all = append(all, bySlot[at])
			}
			writes := bySlot[at].writes
			if len(writes) > 0 && writes[len(writes)-1].op == o {
				writes = writes[:len(writes)-1]
			}
			bySlot[at].writes = append(writes, contestant{o, x.Value})
		}
	}
	return slices.DeleteFunc(all, func(x *contest) bool { return len(x.writes) < 2 })
}

// checkLaterValues checks each value of a state that was written more than once.
func (c *Checker) checkLaterValues(times *chronology, s apps.State) {
	contests, wanted := contestsIn(s), map[decode.ElementID]bool{}
	for _, x := range contests {
		wanted[x.element] = true
	}
	elements, _, err := model.DecodeElements(s.Reference.Got, wanted)
	if err != nil {
		c.props.laterWins.Skip(skipUndecodable)
		return
	}
	chain := s.Space.ChainIn(s.Set.Members)
	for _, x := range contests {
		e := elements[x.element]
		switch {
		case e == nil || e.Deleted:
		case x.meta:
			c.checkLaterValue(times, chain, s, x, e.Meta[x.name])
		case slices.ContainsFunc(c.History.Vocabulary.Lenses, func(l model.Lens) bool { return l.Type == e.Type && l.Prop == x.name }):
			c.props.laterWins.Skip("a lens merges the writes, so none wins")
		default:
			c.checkLaterValue(times, chain, s, x, e.Props[x.name]["register"])
		}
	}
}

// checkLaterValue checks that no write of another value must beat all the writes of the value shown.
func (c *Checker) checkLaterValue(times *chronology, chain model.Chain, s apps.State, x *contest, shown []byte) {
	p := c.props.laterWins
	var worst *upset
	for _, lost := range x.writes[max(len(x.writes)-writesPerContest, 0):] {
		if !bytes.Equal(lost.value, shown) {
			worst = graver(worst, x.upsetOf(times.rival(lost.op, chain), shown))
		}
	}
	if worst == nil {
		p.Check()
		return
	}
	p.FailUnless(c.excuses.wrongClock.If(worst.isClockWrong), report.At(s.At, s.Host).Space(s.Space.ID).Ops(worst.lost.ID, worst.winner.ID),
		"host %d did not show the %q that %s gave element %.6x, but that of %s, although %s",
		s.Host, x.name, worst.lost, x.element, worst.winner, worst.why)
}

// upsetOf returns a rival's loss against the write that best justifies the value shown, or nil if it may lose against one.
func (x *contest) upsetOf(r *rival, shown []byte) (mildest *upset) {
	for _, w := range x.writes {
		if !bytes.Equal(w.value, shown) {
			continue
		}
		u := r.upsetBy(w.op)
		if u == nil {
			return nil
		}
		if mildest == nil || !mildest.isClockWrong {
			mildest = u
		}
	}
	return mildest
}
