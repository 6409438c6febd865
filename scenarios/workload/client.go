package workload

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload/internal/appuser"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// user is embedded in every client. It signs in after each boot, keeps the script's schedule, and remembers each request
// until its final reply.
type user struct {
	identity    [32]byte
	space       [32]byte
	times       []time.Duration
	next        int
	late        time.Duration // delay between a restart and signing in
	signInAt    time.Duration // when that delay ends
	delayedBoot uint32        // the boot for which signInAt was set
	life        uint32
	canaries    bool
	searchable  bool              // see MakeSearchable
	fallback    bool              // see Env.EarlyFault
	final       float64           // see Apps.Final
	asked       map[uint64]string // the name of each pending request
	enc         cbor.EncMode
}

// signInDelay is how long a client waits after signing in before it acts.
const signInDelay = 50 * time.Millisecond

func newUser(a args) (user, error) {
	u := user{asked: map[uint64]string{}, canaries: a.text("canaries") == "yes", fallback: a.text("fallback") == "yes"}
	u.searchable = a.text(searchableArg) == "yes"
	var err error
	if u.identity, err = a.key("identity"); err != nil {
		return u, err
	}
	if u.space, err = a.key("space"); err != nil {
		return u, err
	}
	if u.times, err = a.times("times"); err != nil {
		return u, err
	}
	if a.text("late") != "" {
		late, err := a.times("late")
		if err != nil || len(late) != 1 {
			return u, fmt.Errorf("late: %q is not a time", a.text("late"))
		}
		u.late = late[0]
	}
	if u.final, err = a.share("final"); err != nil {
		return u, err
	}
	u.enc, err = cbor.CoreDetEncOptions().EncMode()
	return u, err
}

// ask sends a request. If the host is down, the simulator records that and issued is false.
func (u *user) ask(h *sim.Hands, do string, fields map[string]any) (id uint64, issued bool) {
	if u.searchable {
		fields = appuser.Searchable(h.Time(), do, fields)
	}
	m := maps.Clone(fields)
	if m == nil {
		m = map[string]any{}
	}
	m["do"], m["space"] = do, u.space[:]
	if u.final > 0 && appuser.WritesProse(do) && h.Rand().Float64() < u.final {
		m["final"] = true
	}
	b, err := u.enc.Marshal(m)
	if err != nil {
		panic(err)
	}
	if id, issued = h.Ask(b); issued {
		u.asked[id] = do
	}
	return id, issued
}

// wake signs in after a boot, and otherwise returns how many scheduled operations are due. It sets the timer for the next
// one.
func (u *user) wake(h *sim.Hands) (due int) {
	now := h.Time()
	if life := h.Life(); u.late > 0 && life > 1 && u.delayedBoot != life {
		u.delayedBoot, u.signInAt = life, now+u.late
		h.Wake(u.late)
	}
	if now < u.signInAt {
		return 0
	}
	if h.Life() != u.life {
		u.life = h.Life()
		clear(u.asked)
		u.ask(h, "sign_in", map[string]any{"seed": u.identity[:]})
		h.Wake(signInDelay)
		return 0
	}
	for u.next < len(u.times) && u.times[u.next] <= now {
		u.next++
		due++
	}
	if u.next < len(u.times) {
		h.Wake(u.times[u.next] - now)
	}
	return due
}

// answered returns the name of the request that a reply belongs to, and forgets the request if the reply is final. A
// subscription gets many replies.
func (u *user) answered(r *step.Reply) string {
	do := u.asked[r.Request]
	once := do == "sign_in" || do == "find" || do == "query" || do == "search_index" || do == "list_channels" || do == "export_space" || do == "import_space" || strings.HasSuffix(do, "_operand") || strings.HasPrefix(do, "view_") && do != "view_chat"
	if r.Status == step.Denied || r.Status == step.Durable || r.Status == step.Shown && once {
		delete(u.asked, r.Request)
	}
	return do
}

// awaits reports whether a request of this name is pending.
func (u *user) awaits(do string) bool {
	return slices.Contains(slices.Collect(maps.Values(u.asked)), do)
}

// operationID returns the operation id in an "accepted" or "durable" reply.
func operationID(r *step.Reply) (id [32]byte, ok bool) {
	var body struct {
		Op []byte `cbor:"op"`
	}
	if cbor.Unmarshal(r.Body, &body) != nil || len(body.Op) != 32 {
		return id, false
	}
	return [32]byte(body.Op), true
}

// canary returns a unique marker to append to a text, or "" if the workload uses none.
func (u *user) canary(h *sim.Hands) string {
	if !u.canaries {
		return ""
	}
	letters := make([]byte, 32)
	for i := range letters {
		letters[i] = 'a' + byte(h.Rand().IntN(26))
	}
	return " canary:" + string(letters)
}
