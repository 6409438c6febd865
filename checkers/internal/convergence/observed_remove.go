package convergence

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// addition is what put a value into a set.
type addition struct {
	by *model.Operation
	id decode.ElementID
}

// removals judges that who takes a value out of a set takes back every addition of it that its host knew, and no other (VM-4),
// and so for registers of several values and for keys of maps: all who hear of a removal agree on what it leaves. Where operations became void, what a host knew to have effect is not known.
func (c *Checker) removals() {
	for _, s := range c.Spaces {
		if s.MayHaveVoidOps() || len(s.ForkedSeqs) > 0 {
			continue
		}
		added := map[model.RemovalTarget][]addition{}
		marks := map[decode.ElementID]model.RemovalTarget{}
		taken := map[decode.ElementID][]*model.Operation{}
		for _, o := range s.Ops {
			if o.ToSpec().Reading.Idle() {
				continue
			}
			for _, x := range c.PropertyChanges(o) {
				m, adds, takes, dots := x.RemovalTarget()
				if takes {
					var named [][]byte
					if c.CBOR.Unmarshal(dots, &named) != nil {
						continue
					}
					var ids []decode.ElementID
					for _, id := range named {
						if len(id) == len(decode.ElementID{}) {
							ids = append(ids, decode.ElementID(id))
						}
					}
					if o.Honest {
						c.taken++
						if why := c.halfTaken(o, m, ids, added[m], marks, taken); why != "" {
							c.Fail(o.At, "", "operation %s (%s) of host %d takes away what was there and %s", o, o.Kind, o.Host, why)
						}
					}
					for _, id := range ids {
						taken[id] = append(taken[id], o)
					}
				}
				if adds {
					a := addition{o, model.ElementOf(o, x.Index)}
					added[m], marks[a.id] = append(added[m], a), m
				}
			}
		}
	}
}

// unreacted judges that nobody is told that there is no reaction of hers to take back where she gave it by the same host before,
// and no host was asked to take it back since: whether the disk has it yet is not hers to know (VM-9).
func (c *Checker) unreacted() {
	type reaction struct {
		space          decode.Key
		message, emoji string
	}
	type giver struct {
		reaction
		host sim.HostID
	}
	gave := map[giver]uint32{} // in which life
	for _, r := range c.History.Requests {
		if r.Kind == "sign_in" { // perhaps it is another person
			maps.DeleteFunc(gave, func(g giver, _ uint32) bool { return g.host == r.Host })
		}
		s := c.SpaceByID[r.Space]
		var f struct {
			Message []byte `cbor:"message"`
			Emoji   string `cbor:"emoji"`
		}
		if r.Kind != "add_reaction" && r.Kind != "remove_reaction" || s == nil || s.MayHaveVoidOps() || len(s.ForkedSeqs) > 0 || c.CBOR.Unmarshal(r.Body, &f) != nil {
			continue
		}
		x := giver{reaction{r.Space, string(f.Message), f.Emoji}, r.Host}
		switch life, given := gave[x]; {
		case r.Kind == "add_reaction" && r.FirstStatus == step.Accepted:
			gave[x] = r.Life
		case r.Kind == "add_reaction":
		case r.FirstStatus == step.Denied:
			if c.taken++; given && life == r.Life && strings.HasSuffix(r.DenialReason, "you did not react so") {
				c.Fail(r.RepliedAt, r.Event, "host %d denies its person to take back %q (%s); she gave it before, and nobody took it back", r.Host, f.Emoji, r.DenialReason)
			}
		default:
			maps.DeleteFunc(gave, func(g giver, _ uint32) bool { return g.reaction == x.reaction })
		}
	}
}

// halfTaken says what a removal leaves, or takes beside its value.
func (c *Checker) halfTaken(o *model.Operation, m model.RemovalTarget, named []decode.ElementID, added []addition, marks map[decode.ElementID]model.RemovalTarget, taken map[decode.ElementID][]*model.Operation) string {
	for _, id := range named {
		if other, known := marks[id]; known && other != m {
			return fmt.Sprintf("names addition %.6x of another value", id)
		}
	}
	knew := func(x *model.Operation) bool { return c.naming.outside(o.Parents, []*model.Operation{x}) == nil }
	for _, a := range added {
		if slices.Contains(named, a.id) || !model.Projects(a.by, truth.SchemaIn(c.Truth.Host(o.Host), o.Life)) || !knew(a.by) {
			continue
		}
		gone := false
		for _, r := range taken[a.id] {
			gone = gone || knew(r)
		}
		if !gone {
			return fmt.Sprintf("leaves addition %.6x of it, which its host knew", a.id)
		}
	}
	return ""
}
