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

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload/internal/appuser"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Apps has users work in the applications (APP). Each move depends on what the user was last shown. Only hosts that run node
// release 4 get a client.
type Apps struct {
	Groups     []string `yaml:"groups"`             // groups whose hosts may have a client
	Apps       []string `yaml:"apps,omitempty"`     // any of chat, hub, editor, messenger, goals, learn, subscription, ingest, links and invitations; empty means all but invitations
	Operations int      `yaml:"operations"`         // total number of moves, each of which makes a few requests
	Users      int      `yaml:"users,omitempty"`    // number of clients, taken from the groups in turn; 0 means one on every host
	Agents     bool     `yaml:"agents,omitempty"`   // users whose hosts have a device also run the applications' agents, and ingest files
	Canaries   bool     `yaml:"canaries,omitempty"` // texts have markers that must not appear in plaintext outside a sealed space's members
	Claim      bool     `yaml:"claim,omitempty"`    // the run is invalid unless users meet the cases that each application's oracle needs
	Optional   bool     `yaml:"optional,omitempty"` // leave the workload out if none of its groups runs node release 4

	Deletes float64 `yaml:"deletes,omitempty"` // fraction of moves after which the user deletes an element that it has added to or changed
	Trash   float64 `yaml:"trash,omitempty"`   // fraction of moves after which the user deletes anything, looks into the trash, and may restore something
	Erases  float64 `yaml:"erases,omitempty"`  // fraction of moves after which the user has its own deleted text erased at once
	Closes  float64 `yaml:"closes,omitempty"`  // fraction of moves after which the user ends one of its subscriptions
	Curates float64 `yaml:"curates,omitempty"` // fraction of moves after which the user archives a channel, or mentions a user in a comment
	Assigns float64 `yaml:"assigns,omitempty"` // fraction of moves after which the user gives a task to a user, and records days spent on it
	Photos  float64 `yaml:"photos,omitempty"`  // fraction of moves after which the user attaches a file of up to 300 kB to a message, or opens one
	Tokens  bool    `yaml:"tokens,omitempty"`  // each field of prose ends in a unique token, so that the checker kept cannot take one text for another
	Final   float64 `yaml:"final,omitempty"`   // fraction of the writes of prose that ask for the reply final, if the space has checkpoints

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

func (*Apps) Kind() string { return "apps" }

func (*Apps) abilities(a args) Abilities {
	routines, _ := routinesOf(strings.Fields(a.text("apps"))) // an unknown one is reported when the client is made
	may := moveAbilities(a)
	for _, r := range routines {
		may |= routineAbilities[r.App]
	}
	if a.text("apps") == "ingest" { // it uses the device, but no agent
		may &^= RunAgents
	}
	return may
}

// routineAbilities has the applications whose routines need an ability.
var routineAbilities = map[string]Abilities{"editor": EditDocuments, "messenger": CreateRooms, "learn": AnswerAssignments}

// moveAbilities returns what the optional moves of an appsClient need.
func moveAbilities(a args) (may Abilities) {
	if a.text("erases") != "" {
		may |= EraseText
	}
	if a.text("agents") == "true" {
		may |= RunAgents
	}
	return may
}

func (a *Apps) size() *int { return &a.Operations }

func (a *Apps) optional() (bool, []string) { return a.Optional, a.Groups }

func (*Apps) needs() (string, uint8) { return "the applications", wire.V4 }

func (a *Apps) Deeds() (int, error) {
	if !(a.Deletes >= 0 && a.Deletes <= 1) {
		return 0, fmt.Errorf("deletes: %v is not a fraction in 0..1", a.Deletes)
	}
	if !(a.Trash >= 0 && a.Trash <= 1) {
		return 0, fmt.Errorf("trash: %v is not a fraction in 0..1", a.Trash)
	}
	if !(a.Erases >= 0 && a.Erases <= 1) {
		return 0, fmt.Errorf("erases: %v is not a fraction in 0..1", a.Erases)
	}
	if !(a.Closes >= 0 && a.Closes <= 1) {
		return 0, fmt.Errorf("closes: %v is not a fraction in 0..1", a.Closes)
	}
	if !(a.Curates >= 0 && a.Curates <= 1) {
		return 0, fmt.Errorf("curates: %v is not a fraction in 0..1", a.Curates)
	}
	if !(a.Assigns >= 0 && a.Assigns <= 1) {
		return 0, fmt.Errorf("assigns: %v is not a fraction in 0..1", a.Assigns)
	}
	if !(a.Photos >= 0 && a.Photos <= 1) {
		return 0, fmt.Errorf("photos: %v is not a fraction in 0..1", a.Photos)
	}
	_, err := routinesOf(a.Apps)
	return a.Operations, cmp.Or(err, checkFinal(a.Final), checkRange("operations", a.Operations, MaxDeeds), checkRange("users", a.Users, maxClients))
}

func (a *Apps) Claims() (claims []string) {
	routines, _ := routinesOf(a.Apps)
	for _, r := range routines {
		if a.Claim {
			claims = append(claims, r.Claims...)
		}
		if a.Claim && a.Agents {
			claims = append(claims, r.AgentClaims...)
		}
	}
	return claims
}

// routinesOf returns the routines of some applications, or all that are not Explicit if none is named.
func routinesOf(apps []string) ([]appuser.Routine, error) {
	all := appuser.Routines()
	var names []string
	for _, r := range all {
		names = append(names, r.App)
	}
	for _, app := range apps {
		if !slices.Contains(names, app) {
			return nil, fmt.Errorf("apps: there is no application %q; choose from %s", app, strings.Join(names, ", "))
		}
	}
	unwanted := func(r appuser.Routine) bool { return (len(apps) > 0 || r.Explicit) && !slices.Contains(apps, r.App) }
	return slices.DeleteFunc(all, unwanted), nil
}

// acquaintances is how many other users each one knows.
const acquaintances = 8

// users picks the hosts that get a client. It takes them from the groups in turn, so that a small group, such as the
// owners, has users at any number of nodes.
func (a *Apps) users(env *Env, r *rand.Rand) ([]Seat, error) {
	seats, err := env.group("groups", a.Groups...)
	if err != nil {
		return nil, err
	}
	if seats = slices.DeleteFunc(seats, func(s Seat) bool { return s.Kernel != 0 && s.Kernel < wire.V4 }); len(seats) == 0 {
		return nil, fmt.Errorf("groups: no host in %q runs node release 4, which the applications need", a.Groups)
	}
	if a.Users == 0 || a.Users >= len(seats) {
		return seats, nil
	}
	turn := map[sim.HostID]int{}
	for _, name := range a.Groups {
		for place, i := range r.Perm(len(env.Groups[name])) {
			turn[env.Groups[name][i].Host] = place
		}
	}
	slices.SortStableFunc(seats, func(a, b Seat) int { return turn[a.Host] - turn[b.Host] })
	seats = seats[:a.Users]
	slices.SortFunc(seats, func(a, b Seat) int { return cmp.Compare(a.Host, b.Host) })
	return seats, nil
}

func (a *Apps) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	seats, err := a.users(env, r)
	if err != nil {
		return nil, err
	}
	times, err := env.sampleTimes(seats, a.Operations, r)
	if err != nil {
		return nil, err
	}
	keys, led := map[[32]byte][]string{}, map[[32]byte]bool{} // by space
	for _, s := range seats {
		keys[s.Spaces[0]] = append(keys[s.Spaces[0]], hex.EncodeToString(identityOf(s.Seed)))
	}
	var scripts []sim.Script
	passed := map[[32]byte]int{}
	for i, s := range seats {
		space := s.Spaces[0]
		var others []string
		for k := range min(acquaintances, len(keys[space])-1) {
			others = append(others, keys[space][(passed[space]+k+1)%len(keys[space])])
		}
		passed[space]++
		first := !led[space] && s.Liar == "" && s.Role != "" && s.Role != "guest"
		led[space] = led[space] || first
		scripts = append(scripts, script(s, "apps", space,
			sim.Arg{Name: "apps", Value: strings.Join(a.Apps, " ")},
			sim.Arg{Name: "role", Value: s.Role},
			sim.Arg{Name: "others", Value: strings.Join(others, " ")},
			sim.Arg{Name: "first", Value: strconv.FormatBool(first)},
			sim.Arg{Name: "agents", Value: strconv.FormatBool(a.Agents && s.Device != "" && s.Liar == "")},
			sim.Arg{Name: "byzantine", Value: strconv.FormatBool(s.Liar != "")},
			sim.Arg{Name: "canaries", Value: map[bool]string{true: "yes", false: "no"}[a.Canaries]},
			sim.Arg{Name: "times", Value: writeTimes(times[i])}))
		if a.Deletes > 0 {
			scripts[i].Args = append(scripts[i].Args, sim.Arg{Name: "deletes", Value: fmt.Sprint(a.Deletes)})
		}
		scripts[i].Args = append(scripts[i].Args, env.finalArgs(space, a.Final)...)
		if a.Trash > 0 {
			scripts[i].Args = append(scripts[i].Args, sim.Arg{Name: "trash", Value: fmt.Sprint(a.Trash)})
		}
		if a.Erases > 0 && (s.Kernel == 0 || s.Kernel >= wire.V6) {
			scripts[i].Args = append(scripts[i].Args, sim.Arg{Name: "erases", Value: fmt.Sprint(a.Erases)})
		}
		if a.Closes > 0 && (s.Kernel == 0 || s.Kernel >= wire.V6) {
			scripts[i].Args = append(scripts[i].Args, sim.Arg{Name: "closes", Value: fmt.Sprint(a.Closes)})
		}
		if a.Curates > 0 && (s.Kernel == 0 || s.Kernel >= wire.V6) {
			scripts[i].Args = append(scripts[i].Args, sim.Arg{Name: "curates", Value: fmt.Sprint(a.Curates)})
		}
		if a.Assigns > 0 && (s.Kernel == 0 || s.Kernel >= wire.V6) {
			scripts[i].Args = append(scripts[i].Args, sim.Arg{Name: "assigns", Value: fmt.Sprint(a.Assigns)})
		}
		if a.Photos > 0 && (s.Kernel == 0 || s.Kernel >= wire.V5) {
			scripts[i].Args = append(scripts[i].Args, sim.Arg{Name: "photos", Value: fmt.Sprint(a.Photos)})
		}
		if a.Tokens {
			scripts[i].Args = append(scripts[i].Args, sim.Arg{Name: "tokens", Value: "yes"})
		}
	}
	return scripts, nil
}

func identityOf(seed [32]byte) []byte { return ed25519.NewKeyFromSeed(seed[:])[ed25519.SeedSize:] }

// appsClient makes each move in a random one of its applications.
type appsClient struct {
	user
	about    appuser.User
	routines []appuser.Routine
	deletes  float64 // see Apps.Deletes
	deleter  appuser.Deleter
	trash    float64 // see Apps.Trash
	erases   float64 // see Apps.Erases
	closes   float64 // see Apps.Closes
	curates  float64 // see Apps.Curates
	assigns  float64 // see Apps.Assigns
	photos   float64 // see Apps.Photos
	tokens   bool    // see Apps.Tokens

	boot    uint32 // to which the session and the moves belong
	session *appuser.Session
	moves   []func(*appuser.Session)
	hands   *sim.Hands // of the current call
}

func newAppsClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	routines, unknown := routinesOf(strings.Fields(a.text("apps")))
	deletes, badShare := a.share("deletes")
	trash, badTrash := a.share("trash")
	erases, badErases := a.share("erases")
	closes, badCloses := a.share("closes")
	curates, badCurates := a.share("curates")
	assigns, badAssigns := a.share("assigns")
	photos, badPhotos := a.share("photos")
	c := &appsClient{user: u, routines: routines, deletes: deletes, trash: trash, erases: erases, closes: closes, curates: curates,
		assigns: assigns, photos: photos, tokens: a.text("tokens") == "yes", about: appuser.User{
			Me: identityOf(u.identity), Space: u.space[:], Role: a.text("role"),
			First: a.text("first") == "true", Agents: a.text("agents") == "true", Byzantine: a.text("byzantine") == "true",
		}}
	for _, text := range strings.Fields(a.text("others")) {
		key, invalid := hex.DecodeString(text)
		if invalid != nil || len(key) != ed25519.PublicKeySize {
			return nil, fmt.Errorf("others: %q is not 32 bytes in hexadecimal", text)
		}
		c.about.Others = append(c.about.Others, key)
	}
	return c, cmp.Or(err, unknown, badShare, badTrash, badErases, badCloses, badCurates, badAssigns, badPhotos)
}

func (c *appsClient) Wake(now step.Now, h *sim.Hands) {
	c.hands = h
	due := c.wake(h)
	if c.boot != h.Life() || c.session == nil {
		c.boot, c.moves = h.Life(), nil
		c.session = appuser.NewSession(c.about, func() string { return c.canary(c.hands) }, c.send)
		for _, r := range c.routines {
			c.moves = append(c.moves, r.New())
		}
	}
	c.session.ClockOffset = now.Wall - h.Time()
	for range due {
		c.session.Move(h, c.moves[h.Rand().IntN(len(c.moves))])
		if c.deletes > 0 && h.Rand().Float64() < c.deletes {
			c.session.Move(h, c.deleter.Move)
		}
		if c.trash > 0 && h.Rand().Float64() < c.trash {
			c.session.Move(h, appuser.TrashMove)
		}
		if c.erases > 0 && h.Rand().Float64() < c.erases {
			c.session.Move(h, appuser.EraseMove)
		}
		if c.closes > 0 && h.Rand().Float64() < c.closes {
			c.session.Move(h, appuser.CloseView)
		}
		if c.assigns > 0 && h.Rand().Float64() < c.assigns {
			c.session.Move(h, appuser.AssignMove)
		}
		if c.curates > 0 && h.Rand().Float64() < c.curates {
			c.session.Move(h, appuser.CurateMove)
		}
		if c.photos > 0 && h.Rand().Float64() < c.photos {
			c.session.Move(h, appuser.PhotoMove)
		}
	}
}

func (c *appsClient) send(do string, fields appuser.Fields) (id uint64, issued bool) {
	if c.deletes > 0 {
		c.deleter.Observe(do, fields)
	}
	if c.tokens {
		fields = appuser.WithTokens(c.hands.Rand(), do, fields)
	}
	id, issued = c.ask(c.hands, do, fields)
	delete(c.asked, id) // the session tracks it
	return id, issued
}

func (c *appsClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	c.hands = h
	if c.answered(r); c.session != nil {
		c.session.See(h, r)
	}
}
