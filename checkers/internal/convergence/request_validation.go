package convergence

import (
	"fmt"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// sense holds the answers of hosts to what was asked of them (VM-9). What makes no sense is denied at once and with a reason, and
// nothing is signed for it. What makes sense is not denied unless the host may have had cause to. Much depends on what a host
// held then; it is certain of what the same person made, deleted or gave by it before, in the same life, and nobody touched.
type sense struct {
	*Checker
	made      map[decode.ElementID]*making
	relations map[string]bool                          // by type
	leading   map[views.Adjacency][]decode.ElementID   // relations, by where they were made to lead from
	ended     map[decode.ElementID][]*model.Operation  // deletions and moves
	edits     map[model.PropertyRef][]*model.Operation // of texts
	branches  map[model.PropertyRef][]*model.Operation // moves in trees
	unsure    map[*model.Space]bool                    // something may be void
	lied      map[*model.Space]bool                    // something is a liar's
	signed    map[model.RequestID]*model.Operation
	signedIn  map[sim.HostID]uint32 // in which life
	reactions map[reactionOf]*reacting
	watching  map[watcher]int
	nonsense  int // requests that were judged to make none
	granted   int // requests that could not be denied
}

// making is how an element came to be.
type making struct {
	by       *model.Operation
	kind     string
	relation bool
	from, to decode.ElementID // of a relation, but for its elements within the operation
}

type reactionOf struct {
	space, who     decode.Key
	message, emoji string
}

// reacting is what a person asked for with one reaction to one message.
type reacting struct {
	host  sim.HostID
	life  uint32
	roams bool           // by other hosts too, or in other lives
	gave  *model.Request // that she has not asked to take back since
	took  *model.Request // her last one to take it back
}

type watcher struct {
	host sim.HostID
	life uint32
	do   string
}

// sensible judges all requests at the end, when it is known who made what.
func (c *Checker) sensible(end sim.End) {
	s := &sense{
		Checker: c, made: map[decode.ElementID]*making{}, relations: map[string]bool{}, leading: map[views.Adjacency][]decode.ElementID{}, ended: map[decode.ElementID][]*model.Operation{}, edits: map[model.PropertyRef][]*model.Operation{}, branches: map[model.PropertyRef][]*model.Operation{}, unsure: map[*model.Space]bool{}, lied: map[*model.Space]bool{},
		signed: map[model.RequestID]*model.Operation{}, signedIn: map[sim.HostID]uint32{}, reactions: map[reactionOf]*reacting{}, watching: map[watcher]int{},
	}
	for _, id := range decode.SortedKeys(c.Ops) {
		s.take(c.Ops[id])
	}
	for _, r := range c.History.Requests {
		s.judge(r, end)
	}
	s.unshown()
	s.unpainted(end)
	c.Metric("requests without sense", float64(s.nonsense), "")
	c.Metric("requests that could not be denied", float64(s.granted), "")
}

// take learns what an operation makes, ends and edits.
func (s *sense) take(o *model.Operation) {
	sp := s.SpaceByID[decode.ToKey(o.Header.Space)]
	if sp == nil || o.RefuseReason == step.RefuseMalformed {
		return
	}
	s.unsure[sp] = sp.MayHaveVoidOps() || len(sp.ForkedSeqs) > 0
	s.lied[sp] = s.lied[sp] || !o.Honest && o.ID != sp.Genesis
	if o.Honest {
		s.signed[model.RequestID{Host: o.Host, ID: o.Request}] = o
	}
	for _, each := range s.Mutations(o) {
		i, code, m := each.Index, each.Code, each.Parts
		switch e := decode.ReferencedElement(m[1]); code {
		case model.CreateNode, model.CreateRelation:
			x := &making{by: o, relation: code == model.CreateRelation}
			if s.CBOR.Unmarshal(m[1], &x.kind) == nil && code == model.CreateRelation && len(m) == 4 {
				x.from, x.to, s.relations[x.kind] = decode.ReferencedElement(m[2]), decode.ReferencedElement(m[3]), true
				from := views.Adjacency{Element: x.from, Kind: x.kind}
				s.leading[from] = append(s.leading[from], model.ElementOf(o, i))
			}
			s.made[model.ElementOf(o, i)] = x
		case model.DeleteElement, model.MoveRelation:
			s.ended[e] = append(s.ended[e], o)
		case model.EditText:
			var prop string
			if len(m) > 2 && s.CBOR.Unmarshal(m[2], &prop) == nil {
				s.edits[model.PropertyRef{Element: e, Prop: prop}] = append(s.edits[model.PropertyRef{Element: e, Prop: prop}], o)
			}
		case model.MoveBranch, model.RemoveBranch:
			var prop string
			if len(m) > 2 && s.CBOR.Unmarshal(m[2], &prop) == nil {
				s.branches[model.PropertyRef{Element: e, Prop: prop}] = append(s.branches[model.PropertyRef{Element: e, Prop: prop}], o)
			}
		}
	}
}

// judge holds a host to its answer to one request.
func (s *sense) judge(r *model.Request, end sim.End) {
	why, sound := validateRequest(s.Checker.History, r)
	var w model.RequestArgs
	if sound && s.CBOR.Unmarshal(r.Body, &w) != nil {
		return
	}
	free := true // nothing that the host may have held forbids it
	if sound {
		why, free = s.vain(r, &w)
	}
	o := s.signed[r.RequestID]
	switch {
	case o != nil && r.FirstStatus == step.Denied && !r.CommitRefused:
		s.Fail(r.RepliedAt, r.Event, "host %d denied request %d (%s) after it had signed operation %s for it, and its disk refused nothing: %s", r.Host, r.ID, r.Kind, o, r.DenialReason)
		return
	case why == "":
		if r.Kind == "sign_in" && r.FirstStatus == step.Shown {
			s.signedIn[r.Host] = r.Life
		}
		if !sound || !free || s.signedIn[r.Host] != r.Life || strings.HasPrefix(r.DenialReason, step.RefuseRights) {
			return
		}
		if s.granted++; r.FirstStatus == step.Denied && o == nil { // else its disk refused it
			s.Fail(r.RepliedAt, r.Event, "host %d denied request %d (%s), which makes sense and which nothing that it can have held forbids: %s", r.Host, r.ID, r.Kind, r.DenialReason)
		}
		return
	case r.FirstStatus == 0 && (r.HostDown || end.Cut != ""):
		return
	}
	s.nonsense++
	fault := ""
	switch {
	case o != nil:
		fault = fmt.Sprintf("signed operation %s for", o)
	case r.FirstStatus == 0:
		fault = "never denied"
	case r.FirstStatus != step.Denied:
		fault = "did not deny"
	case r.RepliedAt > r.At:
		fault = fmt.Sprintf("took %v to deny", r.RepliedAt-r.At)
	case r.DenialReason == "":
		fault = "gave no reason why it denied"
	default:
		return
	}
	s.Fail(r.At, r.Event, "host %d %s request %d (%s), which makes no sense: %s", r.Host, fault, r.ID, r.Kind, why)
}
