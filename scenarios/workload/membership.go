package workload

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Membership has users link and remove devices, leave the space, and hand it over to other owners. It needs charter version 3.
// The devices and the others write only if further workloads name their groups.
type Membership struct {
	Users   []string `yaml:"users,omitempty"`   // groups whose users link the devices
	Devices []string `yaml:"devices,omitempty"` // groups without a role; each host becomes a device in the first third of the run
	Removed float64  `yaml:"removed,omitempty"` // fraction of the devices that are later removed
	Strays  bool     `yaml:"strays,omitempty"`  // other users offer links to each device and to its user, which nobody accepts
	Leavers []string `yaml:"leavers,omitempty"` // groups whose users leave in the second half of the run
	Owners  []string `yaml:"owners,omitempty"`  // groups of owners, who appoint the heirs
	Heirs   []string `yaml:"heirs,omitempty"`   // groups with a role
	Resign  bool     `yaml:"resign,omitempty"`  // late in the run the owners resign, and in half of the runs the heirs try at the same moment

	Stolen     float64 `yaml:"stolen,omitempty"`      // fraction of the devices whose user one of the owners revokes, and then makes a member again
	LeaveFinal bool    `yaml:"leave_final,omitempty"` // the leavers ask for the reply final
}

// Ledger counts.
const (
	membershipAsked = "changes of membership asked for"
	devicesLinked   = "devices linked"
	devicesRemoved  = "devices removed"
	usersLeft       = "users who left"
	ownersAppointed = "owners appointed"
	ownersResigned  = "owners who resigned"
)

// membershipAction is what a client of the workload does, once.
type membershipAction string

const (
	offerLink    membershipAction = "offer"
	acceptLink   membershipAction = "accept"
	removeDevice membershipAction = "remove"
	leaveSpace   membershipAction = "leave"
	leaveFinal   membershipAction = "leave-final"
	revokeUser   membershipAction = "revoke"
	readmitUser  membershipAction = "readmit"
	appointOwner membershipAction = "appoint"
	resignOwner  membershipAction = "resign"
)

// A client tries again after retryInterval, since what it needs may not have arrived.
const (
	retryInterval = 700 * time.Millisecond
	maxAttempts   = 6
)

func (*Membership) Kind() string { return "membership" }

func (*Membership) abilities(args) Abilities { return BasicRequests }

// Deeds returns 0: the number of hosts bounds the operations.
func (*Membership) Deeds() (int, error) { return 0, nil }

// Claims implements Claimer.
func (*Membership) Claims() []string { return []string{membershipAsked} }

func (*Membership) needs() (feature string, schema uint8) {
	return "linked devices and changes of owners", 6
}

// Generate implements needs.Generator.
func (w *Membership) Generate(r *needs.Run) {
	r.Exclude(needs.OldRelease, needs.Rollout)
	writers := []needs.Part{needs.Writers}
	parts := needs.Pick(r, "parts", "devices", "devices", "leavers", "heirs", "heirs", "all")
	if parts == "devices" || parts == "all" {
		w.Users = []string{needs.Owners, needs.People}
		w.Devices = r.Add(needs.Group{Name: "phones", Count: needs.Pick(r, "phones", 1, 1, 2), Parts: writers})
		w.Removed = r.Maybe("removed", 2, 50, 100)
		w.Strays = r.OneIn("strays", 2)
	}
	if parts == "leavers" || parts == "all" {
		w.Leavers = r.Add(needs.Group{Name: "leavers", Role: needs.Pick(r, "role", "member", "member", "admin"), Count: 1, Parts: writers})
	}
	if parts == "heirs" || parts == "all" {
		w.Owners = []string{needs.Owners}
		w.Heirs = []string{needs.People}
		if r.OneIn("admin as heir", 3) {
			w.Heirs = r.Add(needs.Group{Name: "heirs", Role: "admin", Count: 1, Parts: writers})
		}
		w.Resign = !r.OneIn("stay", 4)
	}
	if r.Version >= 4 && parts != "heirs" && !r.OneIn("devices of those who stay", 3) {
		w.generateRemovals(r)
	}
}

// generateRemovals gives the devices to a user who leaves, or is revoked and admitted again.
func (w *Membership) generateRemovals(r *needs.Run) {
	writers := []needs.Part{needs.Writers}
	w.Users = r.Add(needs.Group{Name: "leavers", Role: "member", Count: 1, Parts: writers})
	w.Devices = r.Add(needs.Group{Name: "phones", Count: 1, Parts: writers})
	if w.Leavers != nil {
		r.Require(needs.Beacons)
		w.LeaveFinal = true
		return
	}
	w.Owners = []string{needs.Owners}
	w.Stolen = 1
}

// membershipPlan collects the scripts of a Membership.
type membershipPlan struct {
	*Env
	r       *rand.Rand
	scripts []sim.Script
}

// act has a user try an action from a time on. The action is about whom, and in whom's first space.
func (p *membershipPlan) act(by Seat, action membershipAction, whom Seat, at time.Duration) {
	var attempts []time.Duration
	for t := at; len(attempts) < maxAttempts && t <= max(at, p.Duration); t += retryInterval {
		attempts = append(attempts, t)
	}
	x := roleChange(by, whom.Spaces[0], string(action), whom, at, 0)
	x.Kind = (*Membership)(nil).Kind()
	x.Args = slices.DeleteFunc(x.Args, func(a sim.Arg) bool { return slices.Contains([]string{"times", "was", "beyond"}, a.Name) })
	x.Args = append(x.Args, sim.Arg{Name: "times", Value: writeTimes(attempts)})
	p.scripts = append(p.scripts, x)
}

// pick returns one of some users who share another's first space.
func (p *membershipPlan) pick(seats []Seat, other Seat) (_ Seat, found bool) {
	seats = slices.DeleteFunc(others(seats, other.Spaces[0], other), func(s Seat) bool { return s.Spaces[0] != other.Spaces[0] })
	if len(seats) == 0 {
		return Seat{}, false
	}
	return seats[p.r.IntN(len(seats))], true
}

func (w *Membership) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	switch {
	case !(w.Removed >= 0 && w.Removed <= 1):
		return nil, fmt.Errorf("removed: %v is not a fraction in 0..1", w.Removed)
	case !(w.Stolen >= 0 && w.Stolen <= 1):
		return nil, fmt.Errorf("stolen: %v is not a fraction in 0..1", w.Stolen)
	case len(w.Devices)+len(w.Leavers)+len(w.Heirs) == 0:
		return nil, errors.New("devices, leavers, heirs: name groups in at least one of them")
	}
	p := &membershipPlan{Env: env, r: r}
	err := cmp.Or(w.planDevices(p), w.planLeavers(p), w.planSuccession(p))
	return p.scripts, err
}

func (w *Membership) planDevices(p *membershipPlan) error {
	if len(w.Devices) == 0 {
		return nil
	}
	users, usersErr := p.group("users", w.Users...)
	devices, err := p.group("devices", w.Devices...)
	if cmp.Or(usersErr, err) != nil {
		return cmp.Or(usersErr, err)
	}
	for _, device := range devices {
		user, found := p.pick(users, device)
		if !found {
			return fmt.Errorf("users: none of them has the same first space as host %d", device.Host)
		}
		at := later(firstOpTime, p.Duration*2/3, p.r)
		p.act(user, offerLink, device, at)
		p.act(device, acceptLink, user, at+retryInterval/2)
		if p.r.Float64() < w.Removed {
			p.act(user, removeDevice, device, later(p.Duration*2/3, p.Duration, p.r))
		}
		stray, found := p.pick(users, user)
		if w.Strays && found {
			p.act(stray, offerLink, device, later(firstOpTime, 2*p.Duration, p.r))
			p.act(stray, offerLink, user, later(firstOpTime, p.Duration, p.r))
		}
		err = w.planTheft(p, user)
		if err != nil {
			return err
		}
	}
	return nil
}

// planTheft may have an owner apply the remedy for a user's stolen device.
func (w *Membership) planTheft(p *membershipPlan, user Seat) error {
	if w.Stolen == 0 || p.r.Float64() >= w.Stolen {
		return nil
	}
	owners, err := p.group("owners", w.Owners...)
	if err != nil {
		return err
	}
	owner, found := p.pick(owners, user)
	if !found {
		return fmt.Errorf("owners: no other has the same first space as host %d, whose device is stolen", user.Host)
	}
	at := later(p.Duration/2, p.Duration, p.r)
	p.act(owner, revokeUser, user, at)
	p.act(owner, readmitUser, user, later(at+retryInterval, p.Duration, p.r))
	return nil
}

func (w *Membership) planLeavers(p *membershipPlan) error {
	if len(w.Leavers) == 0 {
		return nil
	}
	leavers, err := p.group("leavers", w.Leavers...)
	action := leaveSpace
	if w.LeaveFinal {
		action = leaveFinal
	}
	for _, s := range leavers {
		p.act(s, action, s, later(p.Duration/2, p.Duration, p.r))
	}
	return err
}

func (w *Membership) planSuccession(p *membershipPlan) error {
	if len(w.Heirs) == 0 {
		return nil
	}
	owners, ownersErr := p.group("owners", w.Owners...)
	heirs, err := p.group("heirs", w.Heirs...)
	if cmp.Or(ownersErr, err) != nil {
		return cmp.Or(ownersErr, err)
	}
	for _, heir := range heirs {
		owner, found := p.pick(owners, heir)
		if !found {
			return fmt.Errorf("owners: none of them has the same first space as host %d", heir.Host)
		}
		p.act(owner, appointOwner, heir, later(firstOpTime, p.Duration, p.r))
	}
	if !w.Resign {
		return nil
	}
	if p.r.IntN(2) == 0 {
		owners = append(owners, heirs...)
	}
	at := later(p.Duration*3/4, p.Duration, p.r)
	for _, s := range owners {
		p.act(s, resignOwner, s, at)
	}
	return nil
}

// membershipClient repeats one request until it is accepted.
type membershipClient struct {
	user
	do       string
	fields   map[string]any
	count    string // in the ledger; may be empty
	accepted bool
}

func newMembershipClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	whom, keyErr := a.key("whom")
	c := &membershipClient{user: u, fields: map[string]any{"who": [][]byte{whom[:]}}}
	switch membershipAction(a.text("do")) {
	case offerLink:
		c.do, c.fields["role"], c.fields["device"] = "delegate", roleNumber("member"), true
	case acceptLink:
		c.do, c.fields, c.count = "accept_link", map[string]any{"user": whom[:]}, devicesLinked
	case removeDevice:
		c.do, c.count = "recall", devicesRemoved
	case leaveSpace:
		c.do, c.count = "revoke", usersLeft
	case leaveFinal:
		c.do, c.fields["final"], c.count = "revoke", true, usersLeft
	case revokeUser:
		c.do = "revoke"
	case readmitUser:
		c.do, c.fields["role"] = "grant", roleNumber("member")
	case appointOwner:
		c.do, c.fields["role"], c.count = "grant", roleNumber("owner"), ownersAppointed
	case resignOwner:
		c.do, c.fields["role"], c.count = "demote", roleNumber("admin"), ownersResigned
	default:
		return nil, fmt.Errorf("do: %q is not one of offer, accept, remove, leave, leave-final, revoke, readmit, appoint, resign", a.text("do"))
	}
	return c, cmp.Or(err, keyErr)
}

func (c *membershipClient) Wake(_ step.Now, h *sim.Hands) {
	if c.wake(h) == 0 || c.accepted || c.awaits(c.do) {
		return
	}
	c.ask(h, c.do, c.fields)
	h.Count(membershipAsked, 1)
}

func (c *membershipClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	if c.answered(r) != c.do || r.Status != step.Accepted {
		return
	}
	c.accepted = true
	if c.count != "" {
		h.Count(c.count, 1)
	}
}

// roleNumber returns a role as a request has it.
func roleNumber(name string) int { return 1 + slices.Index(roleNames(), name) }
