package workload

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload/internal/appuser"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Ledger counts of the workload races.
const (
	racesBegun        = "races"
	racedOnSameHost   = "racing requests from the same host"
	racedByOtherUser  = "racing requests from a second user"
	racedOnDevice     = "racing requests from a second device"
	racedRepetitions  = "racing requests that repeat a write"
	racedOnNeighbours = "racing requests on a neighbouring element"
	racedAccepted     = "racing writes accepted"
)

// racingRequest is a request that a client posts to itself or to the client of another host.
type racingRequest struct {
	appuser.Rival
	space  [32]byte
	origin string // the ledger count for where it is made
	seed   []byte // of the user who must be signed in; nil if any will do
}

// race is one whose time has come, and that waits for a write.
type race struct {
	rand   *rand.Rand // its own, so that removing other races from a plan does not change it
	passes int        // writes that it lets pass, so that it also meets the later ones of a move
}

// racesClient begins the races of one host, and makes the requests that are posted to it. It is a sim.Listener.
type racesClient struct {
	user
	within         time.Duration
	spareUntil     time.Duration // see hasFixedElements
	peers, devices []sim.HostID
	same           bool // see Races.Same

	racer    *appuser.Racer
	waiting  []race
	signedIn []byte // the seed of the host's current user
}

func newRacesClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	if err != nil {
		return nil, err
	}
	release, err := strconv.ParseUint(cmp.Or(a.text("release"), strconv.Itoa(defaultRequestRelease)), 10, 8)
	if err != nil || release < wire.V1 || release > wire.Newest {
		return nil, fmt.Errorf("release: %q is not a node release in 1..%d", a.text("release"), wire.Newest)
	}
	c := &racesClient{user: u, racer: appuser.NewRacer(uint8(release)), same: a.text("same") == "yes"}
	c.within, err = parseDuration(cmp.Or(a.text("within"), "0s"))
	if err != nil {
		return nil, fmt.Errorf("within: %w", err)
	}
	c.spareUntil, err = parseDuration(cmp.Or(a.text("spare"), "0s"))
	if err != nil {
		return nil, fmt.Errorf("spare: %w", err)
	}
	c.peers, err = a.hosts("peers")
	if err != nil {
		return nil, err
	}
	c.devices, err = a.hosts("devices")
	return c, cmp.Or(err, checkRaceGap(c.within))
}

// hosts reads a list of host numbers.
func (a args) hosts(name string) (all []sim.HostID, err error) {
	for text := range strings.FieldsSeq(a.text(name)) {
		n, err := strconv.ParseUint(text, 10, 32)
		if err != nil {
			return nil, fmt.Errorf("%s: %q is not a host number", name, text)
		}
		all = append(all, sim.HostID(n))
	}
	return all, nil
}

func (c *racesClient) Wake(_ step.Now, h *sim.Hands) {
	if c.life != h.Life() {
		c.life = h.Life()
		c.signIn(h, c.identity[:])
	}
	for _, message := range h.Receive() {
		x, ok := message.(racingRequest)
		if ok && h.Time() < h.Calm() {
			c.issue(h, x)
		}
	}
}

func (c *racesClient) signIn(h *sim.Hands, seed []byte) {
	c.signedIn = seed
	c.send(h, c.space, "sign_in", appuser.Fields{"seed": seed})
}

func (c *racesClient) send(h *sim.Hands, space [32]byte, do string, fields appuser.Fields) (issued bool) {
	inSpace := c.user // the first client of a host gets the requests of all its spaces
	inSpace.space = space
	id, issued := inSpace.ask(h, do, fields)
	delete(c.asked, id) // nothing waits for the reply
	return issued
}

func (c *racesClient) issue(h *sim.Hands, x racingRequest) {
	if x.seed != nil && !bytes.Equal(x.seed, c.signedIn) {
		c.signIn(h, x.seed)
	}
	if !c.send(h, x.space, x.Do, x.Fields) {
		return
	}
	h.Count(x.origin, 1)
	switch x.Relation {
	case appuser.Repetition:
		h.Count(racedRepetitions, 1)
	case appuser.OnNeighbour:
		h.Count(racedOnNeighbours, 1)
	}
}

func (*racesClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	if r.Status == step.Accepted {
		h.Count(racedAccepted, 1)
	}
}

func (c *racesClient) OnReply(r *step.Reply, _ *sim.Hands) { c.racer.SeeReply(r) }

// isRaced reports whether the writes of a kind of client may be raced. Those of clumsy are malformed, and the checkers of
// history and trace assume that nobody else writes to their elements.
func isRaced(kind string) bool { return kind != "clumsy" && kind != "history" && kind != "trace" }

// hasFixedElements reports whether a kind of client creates what it works on only once. Races delete that only towards the
// end, since the workload then has nothing left to do.
func hasFixedElements(kind string) bool {
	return slices.Contains([]string{"typing", "outline", "edits", "quorum", "coediting", "calls"}, kind)
}

func (c *racesClient) OnRequest(kind string, r step.Request, h *sim.Hands) {
	finished := c.next == len(c.times) && len(c.waiting) == 0
	x := appuser.ParseRequest(r.Body)
	if x.Do == "sign_in" {
		c.signedIn = x.Bytes("seed")
	}
	if finished || !isRaced(kind) || !bytes.Equal(x.Space, c.space[:]) {
		return
	}
	isWrite := c.racer.SeeRequest(r.ID, x)
	if !isWrite || h.Time() >= h.Calm() {
		return
	}
	stream := c.nextRace(h.Time())
	if stream != nil {
		c.racer.Spare = hasFixedElements(kind) && h.Time() < c.spareUntil
		c.begin(h, stream, x)
	}
}

// nextRace returns the random stream of the race that a write begins, or nil if it begins none.
func (c *racesClient) nextRace(now time.Duration) *rand.Rand {
	for ; c.next < len(c.times) && c.times[c.next] <= now; c.next++ {
		r := rand.New(rand.NewPCG(binary.LittleEndian.Uint64(c.identity[:]), uint64(c.times[c.next])))
		c.waiting = append(c.waiting, race{r, r.IntN(2) * r.IntN(maxPasses+1)})
	}
	first := c.waiting[:min(len(c.waiting), maxPasses+1)] // bounds the work for each write
	for i := range first {
		first[i].passes--
	}
	i := slices.IndexFunc(first, func(x race) bool { return x.passes < 0 })
	if i < 0 {
		return nil
	}
	r := first[i].rand
	first[i] = first[0]
	c.waiting = c.waiting[1:]
	return r
}

// maxPasses is the most writes that a race lets pass.
const maxPasses = 4

// begin posts the requests that race with a write.
func (c *racesClient) begin(h *sim.Hands, r *rand.Rand, write appuser.Request) {
	h.Count(racesBegun, 1)
	if c.same && len(c.peers) > 0 {
		repetition := appuser.Rival{Request: write, Relation: appuser.Repetition}
		h.Post(c.peers[r.IntN(len(c.peers))], 0, racingRequest{Rival: repetition, space: c.space, origin: racedByOtherUser})
		return
	}
	host, x := h.Host(), racingRequest{origin: racedOnSameHost}
	switch place := r.IntN(4); {
	case place == 0 && len(c.devices) > 0:
		host = c.devices[r.IntN(len(c.devices))]
		x = racingRequest{origin: racedOnDevice, seed: c.signedIn}
	case place <= 1 && len(c.peers) > 0:
		host = c.peers[r.IntN(len(c.peers))]
		x = racingRequest{origin: racedByOtherUser}
	}
	x.space = c.space
	var after time.Duration
	for _, x.Rival = range c.racer.Rivals(r, write, host != h.Host()) {
		if r.IntN(3) > 0 {
			after += time.Duration(r.Int64N(int64(c.within) + 1))
		}
		h.Post(host, after, x)
	}
}
