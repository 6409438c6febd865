package workload

import (
	"cmp"
	"crypto/ed25519"
	"encoding/hex"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Roles has owners and admins grant and revoke roles while others work (SEC-1, APP-SUB).
type Roles struct {
	By      []string `yaml:"by"`               // groups of owners and admins
	Of      []string `yaml:"of"`               // groups whose users gain and lose roles
	Changes int      `yaml:"changes"`          // total number of grants and revocations
	Revoke  float64  `yaml:"revoke,omitempty"` // fraction of changes that are revocations; the rest are grants
	Demote  float64  `yaml:"demote,omitempty"` // fraction of revocations that are demotions instead: of an admin to member, of a member to guest or to a policy
	Watch   bool     `yaml:"watch,omitempty"`  // the users of `of` subscribe to their invalidated writes
	Return  float64  `yaml:"return,omitempty"` // fraction of revocations after which the revoker restores the role
	Heirs   []string `yaml:"heirs,omitempty"`  // a user whose role is restored then makes a user of these groups a member
	Admins  bool     `yaml:"admins,omitempty"` // the run is invalid unless an admin is revoked
	Beyond  bool     `yaml:"beyond,omitempty"` // the run is invalid unless some change targets an equal or higher role

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

func (*Roles) Kind() string { return "roles" }

func (*Roles) abilities(args) Abilities { return BasicRequests }

func (w *Roles) size() *int { return &w.Changes }

func (w *Roles) Deeds() (int, error) {
	ops := w.Changes
	if w.Return > 0 {
		ops *= 3 // each may be a revocation, followed by a restoration and a further grant
	}
	return ops, checkRange("changes", w.Changes, MaxDeeds)
}

// Claims implements Claimer.
func (w *Roles) Claims() []string {
	var claims []string
	if w.Admins {
		claims = append(claims, AdminsRevoked)
	}
	if w.Revoke == 1 && w.Return == 1 {
		claims = append(claims, RolesReturned)
	}
	if w.Demote > 0 {
		claims = append(claims, rightsLowered)
	}
	if w.Beyond {
		claims = append(claims, OutOfReach)
	}
	return claims
}

func (w *Roles) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	by, err := env.group("by", w.By...)
	if err != nil {
		return nil, err
	}
	of, err := env.group("of", w.Of...)
	if err != nil {
		return nil, err
	}
	var heirs []Seat
	if len(w.Heirs) > 0 {
		if heirs, err = env.group("heirs", w.Heirs...); err != nil {
			return nil, err
		}
	}
	if w.Changes <= 0 {
		return nil, fmt.Errorf("changes: %d is not a positive count", w.Changes)
	}
	if w.Revoke < 0 || w.Revoke > 1 {
		return nil, fmt.Errorf("revoke: %v is not a fraction in 0..1", w.Revoke)
	}
	if w.Return < 0 || w.Return > 1 {
		return nil, fmt.Errorf("return: %v is not a fraction in 0..1", w.Return)
	}
	if !(w.Demote >= 0 && w.Demote <= 1) {
		return nil, fmt.Errorf("demote: %v is not a fraction in 0..1", w.Demote)
	}
	var scripts []sim.Script
	if w.Watch {
		scripts = watchLosses(of)
	}
	needsAdmin := w.Admins
	for n := range w.Changes {
		if err := env.poll(n); err != nil {
			return nil, err
		}
		s := by[r.IntN(len(by))]
		space := s.Spaces[r.IntN(len(s.Spaces))]
		candidates := others(of, space, s)
		if len(candidates) == 0 {
			continue
		}
		if needsAdmin && n == w.Changes-1 {
			candidates = preferAdmins(candidates)
		}
		target := candidates[r.IntN(len(candidates))]
		do := "grant"
		if r.Float64() < w.Revoke {
			do = "revoke"
		}
		at := firstOpTime + time.Duration(r.Int64N(int64(max(env.Duration-firstOpTime, 1))))
		if w.Demote > 0 && do == "revoke" && r.Float64() < w.Demote {
			scripts = append(scripts, demotion(s, space, target, at, r))
			continue
		}
		scripts = append(scripts, roleChange(s, space, do, target, at, 0))
		if do == "revoke" && target.Role == "admin" {
			needsAdmin = false
		}
		if w.Return > 0 && do == "revoke" && r.Float64() < w.Return {
			at = later(at, env.Duration, r)
			scripts = append(scripts, roleChange(s, space, "grant", target, at, restoredRole(s.Role, target.Role, r)))
			if candidates := others(heirs, space, target); len(candidates) > 0 {
				scripts = append(scripts, roleChange(target, space, "grant", candidates[r.IntN(len(candidates))], later(at, env.Duration, r), 0))
			}
		}
	}
	return scripts, nil
}

// others returns the hosts that replicate a space, except one.
func others(seats []Seat, space [32]byte, without Seat) []Seat {
	return slices.DeleteFunc(slices.Clone(seats), func(o Seat) bool { return !slices.Contains(o.Spaces, space) || o.Host == without.Host })
}

// preferAdmins returns the admins among some hosts, or all of the hosts if there is none.
func preferAdmins(seats []Seat) []Seat {
	admins := slices.DeleteFunc(slices.Clone(seats), func(s Seat) bool { return s.Role != "admin" })
	if len(admins) == 0 {
		return seats
	}
	return admins
}

// later returns a random time in the first third of what is left after at, so that three dependent changes fit.
func later(at, end time.Duration, r *rand.Rand) time.Duration {
	return at + time.Duration(r.Int64N(int64(max((end-at)/3, 1))))
}

// restoredRole returns the role to restore: the previous one, sometimes one lower, and never more than the granter may
// give.
func restoredRole(by, was string, r *rand.Rand) int {
	role := 1 + max(0, slices.Index(roleNames(), was))
	if r.IntN(4) == 0 {
		role = max(1, role-1)
	}
	return min(role, max(1, slices.Index(roleNames(), by)))
}

// roleNames returns the roles from the weakest, which is 1 in a request.
func roleNames() []string { return []string{"guest", "member", "admin", "owner"} }

// roleChange returns the script of one change. A role of 0 means member, for a grant that restores nothing.
func roleChange(by Seat, space [32]byte, do string, target Seat, at time.Duration, role int) sim.Script {
	public := ed25519.NewKeyFromSeed(target.Seed[:]).Public().(ed25519.PublicKey)
	args := []sim.Arg{
		{Name: "do", Value: do},
		{Name: "whom", Value: hex.EncodeToString(public)},
		{Name: "was", Value: target.Role},
		{Name: "times", Value: writeTimes([]time.Duration{at})},
	}
	if role > 0 {
		args = append(args, sim.Arg{Name: "back", Value: strconv.Itoa(role)})
	}
	if slices.Index(roleNames(), target.Role) >= slices.Index(roleNames(), by.Role) {
		args = append(args, sim.Arg{Name: "beyond", Value: "yes"})
	}
	return script(by, "roles", space, args...)
}

// rolesClient grants or revokes one role.
type rolesClient struct {
	user
	do       string
	target   []byte
	was      string // the target's role in the genesis
	restored int    // the role to restore; 0 if this is no restoration

	beyond bool // the target's role in the genesis is at least the client's
}

func newRolesClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	if err != nil {
		return nil, err
	}
	target, err := a.key("whom")
	if err != nil {
		return nil, err
	}
	do := strings.TrimSpace(a.text("do"))
	switch do {
	case "demote":
		return newDemotionClient(u, target, a)
	case lossView:
		return &lossWatcher{user: u}, nil
	case "grant", "revoke":
	default:
		return nil, fmt.Errorf("do: %q is not one of grant, revoke, demote, %s", do, lossView)
	}
	p := &rolesClient{user: u, do: do, target: target[:], was: a.text("was"), beyond: a.text("beyond") != ""}
	if a.text("back") != "" {
		p.restored, err = a.number("back")
	}
	return p, err
}

func (p *rolesClient) Wake(_ step.Now, h *sim.Hands) {
	if p.wake(h) == 0 {
		return
	}
	m := map[string]any{"who": [][]byte{p.target}}
	if p.do == "grant" {
		m["role"] = uint64(cmp.Or(p.restored, 2))
	}
	_, issued := p.ask(h, p.do, m)
	if issued && p.do == "revoke" && p.was == "admin" {
		h.Count(AdminsRevoked, 1)
	}
	if issued && p.restored > 0 {
		h.Count(RolesReturned, 1)
	}
	if issued && p.beyond {
		h.Count(OutOfReach, 1)
	}
}

func (p *rolesClient) See(_ step.Now, r *step.Reply, _ *sim.Hands) { p.answered(r) }
