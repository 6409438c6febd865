package checkers

import (
	"fmt"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// sense holds the answers of hosts to what was asked of them (VM-9). What makes no sense is denied at once and with a reason, and
// nothing is signed for it. What makes sense is not denied unless the host may have had cause to. Much depends on what a host
// held then; it is certain of what the same person made, deleted or gave by it before, in the same life, and nobody touched.
type sense struct {
	*convergence
	made      map[element]*making
	relations map[string]bool           // by type
	leading   map[side][]element        // relations, by where they were made to lead from
	ended     map[element][]*operation  // deletions and moves
	edits     map[property][]*operation // of texts
	branches  map[property][]*operation // moves in trees
	unsure    map[*space]bool           // something may be void
	lied      map[*space]bool           // something is a liar's
	signed    map[asking]*operation
	signedIn  map[sim.HostID]uint32 // in which life
	reactions map[reactionOf]*reacting
	watching  map[watcher]int
	nonsense  int // requests that were judged to make none
	granted   int // requests that could not be denied
}

// making is how an element came to be.
type making struct {
	by       *operation
	kind     string
	relation bool
	from, to element // of a relation, but for its elements within the operation
}

type reactionOf struct {
	space, who     key
	message, emoji string
}

// reacting is what a person asked for with one reaction to one message.
type reacting struct {
	host  sim.HostID
	life  uint32
	roams bool     // by other hosts too, or in other lives
	gave  *request // that she has not asked to take back since
	took  *request // her last one to take it back
}

type watcher struct {
	host sim.HostID
	life uint32
	do   string
}

// wish is what a request says of what its host holds.
type wish struct {
	Type      string   `cbor:"type"`
	Element   []byte   `cbor:"element"`
	From      []byte   `cbor:"from"`
	To        []byte   `cbor:"to"`
	Child     []byte   `cbor:"child"`
	Parent    []byte   `cbor:"parent"`
	Item      []byte   `cbor:"item"`
	Behind    []byte   `cbor:"behind"`
	Key       string   `cbor:"key"`
	At        int      `cbor:"at"`
	Length    int      `cbor:"length"`
	Channel   []byte   `cbor:"channel"`
	Thread    []byte   `cbor:"thread"`
	Message   []byte   `cbor:"message"`
	Emoji     string   `cbor:"emoji"`
	Prop      string   `cbor:"prop"`
	Patches   []patch  `cbor:"patches"`
	Version   [][]byte `cbor:"version"`
	Subscribe bool     `cbor:"subscribe"`
	Quorum    int      `cbor:"quorum"`
	Workers   int      `cbor:"workers"`
	Bundle    []byte   `cbor:"bundle"`
}

// sensible judges all requests at the end, when it is known who made what.
func (c *convergence) sensible(end sim.End) {
	s := &sense{
		convergence: c, made: map[element]*making{}, relations: map[string]bool{}, leading: map[side][]element{}, ended: map[element][]*operation{}, edits: map[property][]*operation{}, branches: map[property][]*operation{}, unsure: map[*space]bool{}, lied: map[*space]bool{},
		signed: map[asking]*operation{}, signedIn: map[sim.HostID]uint32{}, reactions: map[reactionOf]*reacting{}, watching: map[watcher]int{},
	}
	for _, id := range sortedKeys(c.ops) {
		s.take(c.ops[id])
	}
	for _, r := range c.book.order {
		s.judge(r, end)
	}
	s.unshown()
	s.unpainted(end)
	c.metric("requests without sense", float64(s.nonsense), "")
	c.metric("requests that could not be denied", float64(s.granted), "")
}

// take learns what an operation makes, ends and edits.
func (s *sense) take(o *operation) {
	sp := s.byID[array(o.head.Space)]
	if sp == nil || o.reason == step.RefuseMalformed {
		return
	}
	s.unsure[sp] = sp.voids() || len(sp.forked) > 0
	s.lied[sp] = s.lied[sp] || !o.honest && o.id != sp.genesis
	if o.honest {
		s.signed[asking{o.host, o.request}] = o
	}
	for _, each := range s.mutations(o) {
		i, code, m := each.index, each.code, each.parts
		switch e := elementIn(m[1]); code {
		case createNode, createRelation:
			x := &making{by: o, relation: code == createRelation}
			if s.cbor.Unmarshal(m[1], &x.kind) == nil && code == createRelation && len(m) == 4 {
				x.from, x.to, s.relations[x.kind] = elementIn(m[2]), elementIn(m[3]), true
				from := side{x.from, x.kind}
				s.leading[from] = append(s.leading[from], elementOf(o, i))
			}
			s.made[elementOf(o, i)] = x
		case deleteElement, moveRelation:
			s.ended[e] = append(s.ended[e], o)
		case editText:
			var prop string
			if len(m) > 2 && s.cbor.Unmarshal(m[2], &prop) == nil {
				s.edits[property{e, prop}] = append(s.edits[property{e, prop}], o)
			}
		case moveBranch, takeBranch:
			var prop string
			if len(m) > 2 && s.cbor.Unmarshal(m[2], &prop) == nil {
				s.branches[property{e, prop}] = append(s.branches[property{e, prop}], o)
			}
		}
	}
}

// elementIn is an element that a mutation names; zero where it is one that its own operation makes.
func elementIn(raw cbor.RawMessage) (e element) {
	var id []byte
	if len(raw) > 0 && raw[0]>>5 == 2 && cbor.Unmarshal(raw, &id) == nil && len(id) == len(e) {
		return element(id)
	}
	return e
}

// judge holds a host to its answer to one request.
func (s *sense) judge(r *request, end sim.End) {
	why, sound := s.senseless(r)
	var w wish
	if sound && s.cbor.Unmarshal(r.body, &w) != nil {
		return
	}
	free := true // nothing that the host may have held forbids it
	if sound {
		why, free = s.vain(r, &w)
	}
	o := s.signed[r.asking]
	switch {
	case o != nil && r.first == step.Denied && !r.refused:
		s.fail(r.replied, r.event, "host %d denied request %d (%s) after it had signed operation %s for it, and its disk refused nothing: %s", r.host, r.id, r.do, o, r.why)
		return
	case why == "":
		if r.do == "sign_in" && r.first == step.Shown {
			s.signedIn[r.host] = r.life
		}
		if !sound || !free || s.signedIn[r.host] != r.life || strings.HasPrefix(r.why, step.RefuseRights) {
			return
		}
		if s.granted++; r.first == step.Denied && o == nil { // else its disk refused it
			s.fail(r.replied, r.event, "host %d denied request %d (%s), which makes sense and which nothing that it can have held forbids: %s", r.host, r.id, r.do, r.why)
		}
		return
	case r.first == 0 && (r.gone || end.Cut != ""):
		return
	}
	s.nonsense++
	fault := ""
	switch {
	case o != nil:
		fault = fmt.Sprintf("signed operation %s for", o)
	case r.first == 0:
		fault = "never denied"
	case r.first != step.Denied:
		fault = "did not deny"
	case r.replied > r.at:
		fault = fmt.Sprintf("took %v to deny", r.replied-r.at)
	case r.why == "":
		fault = "gave no reason why it denied"
	default:
		return
	}
	s.fail(r.at, r.event, "host %d %s request %d (%s), which makes no sense: %s", r.host, fault, r.id, r.do, why)
}
