package workload

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// rightsLowered is a ledger count.
const rightsLowered = "rights lowered"

// lossView is the request that shows users their invalidated writes.
const lossView = "view_invalidated"

// lowerRights are what a demotion can leave.
func lowerRights() []string { return []string{"member", "chat", "guest"} }

// demotion returns the script that makes an admin a member, and restricts anyone else to chat or to reading.
func demotion(by Seat, space [32]byte, target Seat, at time.Duration, r *rand.Rand) sim.Script {
	left := lowerRights()[0]
	if target.Role != "admin" {
		left = lowerRights()[1+r.IntN(2)]
	}
	s := roleChange(by, space, "demote", target, at, 0)
	s.Args = append(s.Args, sim.Arg{Name: "to", Value: left})
	return s
}

// demotionClient lowers one user's rights. Where its node or the charter is too old for that, it revokes them and grants
// the lower ones, as the page does.
type demotionClient struct {
	user
	request map[string]any
}

func newDemotionClient(u user, target [32]byte, a args) (sim.Person, error) {
	p := &demotionClient{user: u, request: map[string]any{"who": [][]byte{target[:]}, "role": 2}}
	switch left := a.text("to"); {
	case !slices.Contains(lowerRights(), left):
		return nil, fmt.Errorf("to: %q is not one of %v", left, lowerRights())
	case left == "chat":
		p.request["policy"] = chatPolicy()
	case left == "guest":
		p.request["role"] = 1
	}
	return p, nil
}

func (p *demotionClient) Wake(_ step.Now, h *sim.Hands) {
	due := p.wake(h)
	if due > 0 {
		p.ask(h, "demote", p.request)
	}
}

func (p *demotionClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	do := p.answered(r)
	switch {
	case r.Status == step.Denied && do == "demote" && isUnsupported(r):
		p.ask(h, "revoke", map[string]any{"who": p.request["who"]})
	case r.Status == step.Accepted && do == "revoke":
		p.ask(h, "grant", p.request)
	case r.Status == step.Accepted:
		h.Count(rightsLowered, 1)
	}
}

// isUnsupported reports whether a denial says that the request is unsupported. The first release gives no codes, and
// knows no demotion.
func isUnsupported(r *step.Reply) bool {
	var denial step.Denial
	return cbor.Unmarshal(r.Body, &denial) == nil && (denial.Code == step.DenyUnsupported || denial.Code == "")
}

// watchLosses returns the scripts with which users subscribe to their invalidated writes in each of their spaces.
func watchLosses(seats []Seat) (scripts []sim.Script) {
	for _, s := range seats {
		for _, space := range s.Spaces {
			scripts = append(scripts, roleChange(s, space, lossView, s, firstOpTime, 0))
		}
	}
	return scripts
}

// lossWatcher subscribes to its user's invalidated writes.
type lossWatcher struct{ user }

func (p *lossWatcher) Wake(_ step.Now, h *sim.Hands) {
	due := p.wake(h)
	if due > 0 {
		p.ask(h, lossView, map[string]any{"subscribe": true})
	}
}

func (p *lossWatcher) See(_ step.Now, r *step.Reply, _ *sim.Hands) { p.answered(r) }
