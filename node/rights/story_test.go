package rights

import (
	"bytes"
	"cmp"
	"crypto/ed25519"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/transcript"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// player is a user with one node: a journal authorized by Rights. It signs operations directly, so it can also
// misbehave.
type player struct {
	name             string
	identity, device ed25519.PrivateKey
	journal          *journal.Journal
	rights           *Rights
	log              *journal.Log
	last             *op.Operation
	life             uint64
}

func (p *player) Device() ed25519.PrivateKey { return p.device }
func (p *player) Identity() op.Key           { return op.KeyOf(p.identity) }
func (p *player) Certificate() [64]byte      { return op.Certify(p.identity, op.KeyOf(p.device)) }

// stage holds the players and names of operations.
type stage struct {
	store   *op.Store
	players []*player
	names   map[op.ID]string
	ops     map[string]*op.Operation
}

func newStage() *stage {
	return &stage{store: op.NewStore(1 << 24), names: map[op.ID]string{}, ops: map[string]*op.Operation{}}
}

func seed(name, what string) (s [32]byte) {
	copy(s[:], name+" "+what)
	return s
}

func (g *stage) player(name string) *player {
	for _, p := range g.players {
		if p.name == name {
			return p
		}
	}
	i, d := seed(name, "identity"), seed(name, "device")
	p := &player{name: name, identity: ed25519.NewKeyFromSeed(i[:]), device: ed25519.NewKeyFromSeed(d[:])}
	g.players = append(g.players, p)
	return p
}

// found gives every player the genesis.
func (g *stage) found(input string, charter op.Charter) {
	var founders []op.Membership
	for _, line := range strings.Split(input, "\n") {
		f := strings.Fields(line)
		p := g.player(f[0])
		if f[1] == "timekeeper" {
			charter.Timekeepers = append(charter.Timekeepers, p.Identity())
		} else if r := roleOf(f[1]); r != None {
			founders = append(founders, op.Membership{Identity: p.Identity(), Role: r})
		}
	}
	slices.SortFunc(charter.Timekeepers, op.Key.Compare)
	first := g.players[0].name
	genesis := Genesis(op.Founding{Name: "stage", Nonce: [16]byte{1}, Members: founders, Charter: charter}, seed(first, "identity"), seed("founding", "device"), 1)
	for _, p := range g.players {
		p.rights = New()
		p.journal = journal.New(journal.Config{Store: g.store}, p.rights, p)
		var err error
		if p.log, err = p.journal.Found(genesis); err != nil {
			panic(err)
		}
		var out step.Effects
		g.effect(p, p.journal.Boot(&step.Boot{Life: 1}, &out))
	}
	g.names[g.players[0].log.Genesis] = "genesis"
}

func roleOf(s string) Role {
	for r := None; r <= Owner; r++ {
		if r.String() == s {
			return r
		}
	}
	panic("no role " + s)
}

// receive gives a node encoded operations and returns the outcome.
func (g *stage) receive(p *player, bytes []byte) (said []string) {
	var out step.Effects
	admitted := p.journal.Receive(1, bytes, &out)
	for _, e := range out.List {
		if n, ok := e.(*step.Note); ok && n.Kind == step.NoteRefused {
			said = append(said, fmt.Sprintf("%s refused: %s", g.names[n.Op], n.Text))
		}
	}
	for _, e := range admitted {
		said = append(said, g.names[e.Op.ID]+" admitted")
	}
	return append(said, g.effect(p, admitted)...)
}

// effect describes which operations became void and which took effect again.
func (g *stage) effect(p *player, admitted []*journal.Entry) (said []string) {
	changed := map[bool][]string{}
	for _, e := range admitted {
		for _, v := range p.rights.Admitted(p.log, e) {
			void := p.rights.IsVoid(p.log, v)
			changed[void] = append(changed[void], g.names[p.log.Entries[v].Op.ID])
		}
	}
	if names := changed[true]; names != nil {
		said = append(said, "void: "+strings.Join(names, " "))
	}
	if names := changed[false]; names != nil {
		said = append(said, "again: "+strings.Join(names, " "))
	}
	return said
}

// sign writes a player's next operation, after everything that its node has.
func (g *stage) sign(p *player, name string, d op.Draft, prev *op.Operation) *op.Operation {
	h := op.Header{Format: 1, Space: p.log.ID, Device: op.KeyOf(p.device), Incarnation: 7 + p.life, Seq: 1, Schema: 1}
	if prev != nil {
		h.Seq, h.Prev, h.Clock = prev.Seq+1, prev.ID, prev.Clock
	} else {
		h.Identity, h.Certificate = p.Identity(), p.Certificate()
	}
	for _, id := range p.log.Heads() {
		if id != h.Prev {
			e, _ := p.log.Get(id)
			h.Deps, h.Clock = append(h.Deps, id), max(h.Clock, e.Op.Clock)
		}
	}
	h.Clock++
	h.WallMS = int64(len(g.names))
	o, err := g.store.Open(op.Sign(h, d.Body(), p.device))
	if err != nil {
		panic(err)
	}
	g.names[o.ID], g.ops[name] = name, o
	return o
}

func (g *stage) draft(kind string, names []string, role string) op.Draft {
	var who []op.Key
	for _, n := range names {
		who = append(who, g.player(n).Identity())
	}
	switch kind {
	case "grant":
		return Grant(who, roleOf(role))
	case "revoke":
		return Revoke(who)
	}
	return op.Draft{Kind: op.GraphEdit, Mutations: []op.Mutation{{Code: op.CreateNode, Type: "note"}}}
}

// told drafts the operation for a script command. Terms are until, epoch and one clause. A write creates a vertex of a
// type, optionally inside another, or sets a field of one. Vertices are named after the operations that created them.
func (g *stage) told(cmd string, arg func(string) string) op.Draft {
	list := func(key string) []string { return strings.Fields(strings.ReplaceAll(arg(key), "+", " ")) }
	number := func(key string) uint64 {
		n, _ := strconv.ParseUint(arg(key), 10, 64) // 0 if absent
		return n
	}
	node := func(key string) op.Element {
		if arg(key) == "" {
			return op.Element{}
		}
		return op.ElementOf(g.ops[arg(key)].ID, 0)
	}
	d := op.Draft{Kind: cmp.Or(arg("kind"), op.GraphEdit)}
	switch {
	case cmd == "time" || cmd == "epoch":
		return op.Draft{Kind: "rights." + cmd, Args: op.Tick(number("is")).Args()}
	case cmd == "write" && arg("field") != "":
		d.Add(op.Mutation{Code: op.Register, Element: node("of"), Prop: arg("field"), Value: []byte{0}})
		return d
	case cmd == "write":
		if e := d.Add(op.Mutation{Code: op.CreateNode, Type: cmp.Or(arg("type"), "note")}); arg("in") != "" {
			d.Add(op.Mutation{Code: op.CreateRelation, Type: "in", From: e, To: node("in")})
		}
		return d
	}
	c := op.Change{Role: roleOf(cmp.Or(arg("role"), "none")), Terms: op.Terms{Until: number("until"), Epoch: number("epoch")}}
	for _, name := range list("who") {
		c.Who = append(c.Who, g.player(name).Identity())
	}
	if arg("kinds")+arg("types")+arg("fields")+arg("under") != "" {
		c.Terms.Policy = op.Policy{{Kinds: list("kinds"), Types: list("types"), Fields: list("fields"), Under: node("under")}}
	}
	return Change("rights."+cmd, c)
}

func (g *stage) describe(c Cause) string {
	if c.Op == nil {
		return string(c.Reason)
	}
	return string(c.Reason) + " " + g.names[c.Op.ID]
}

// roles returns a player's roles through the library's encoder, bypassing any cache.
func (g *stage) roles(p *player) []byte {
	roles := map[cbor.ByteString]Role{}
	for k, role := range p.rights.Roles(p.log, op.Key{}, nil) {
		roles[cbor.ByteString(k[:])] = role
	}
	mode, err := cbor.CoreDetEncOptions().EncMode()
	if err != nil {
		panic(err)
	}
	b, err := mode.Marshal(roles)
	if err != nil {
		panic(err)
	}
	return append([]byte{step.InspectLayout}, b...)
}

// TestStories runs protocol scripts with real operations and journals. The player whose name ends a command's first
// word acts. "fork" signs a second operation at the position of its last one, and "anew" starts another chain. Each
// "space" starts a new script.
func TestStories(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		g := newStage()
		transcript.Run(t, path, func(t *testing.T, d *datadriven.TestData) string {
			var said []string
			arg := func(key string) (v string) {
				d.MaybeScanArgs(t, key, &v)
				return v
			}
			switch d.Cmd {
			case "space":
				charter := op.Charter{Delegation: d.HasArg("delegation")}
				if arg("version") == "2" {
					charter.Version = op.CharterV2
				}
				d.MaybeScanArgs(t, "quota", &charter.Quota)
				for d.HasArg("resolver") && charter.Resolver.String() != arg("resolver") {
					charter.Resolver++
				}
				*g = *newStage()
				g.found(d.Input, charter)
			case "write", "grant", "revoke", "delegate", "recall", "time", "epoch":
				p := g.player(arg("by"))
				draft := g.told(d.Cmd, arg)
				prev := p.last
				if d.HasArg("fork") {
					if e, ok := p.log.Get(p.last.Prev); ok {
						prev = e.Op
					} else {
						prev = nil
					}
				}
				if d.HasArg("anew") {
					p.life, prev = p.life+1, nil
				}
				may := p.rights.May(p.log, p.Identity(), &draft)
				o := g.sign(p, arg("name"), draft, prev)
				said = g.receive(p, o.Bytes)
				if ok := slices.Contains(said, arg("name")+" admitted"); ok {
					if p.last = o; !may && p.log.Op(0).Charter.Quota != 0 {
						said = append(said, "but it may not")
					}
				} else if may {
					said = append(said, "but it may")
				}
			case "send": // from one player to another: everything, or one operation by name
				to := g.player(arg("to"))
				if name := arg("name"); name != "" {
					said = g.receive(to, g.ops[name].Bytes)
					break
				}
				for _, e := range g.player(arg("from")).log.Entries {
					said = append(said, g.receive(to, e.Op.Bytes)...)
				}
			case "sync":
				for range 2 {
					for _, from := range g.players {
						for _, to := range g.players {
							for _, e := range from.log.Entries {
								if s := g.receive(to, e.Op.Bytes); len(s) > 0 && !d.HasArg("quietly") {
									said = append(said, to.name+": "+strings.Join(s, ", "))
								}
							}
						}
					}
				}
				for _, p := range g.players[1:] {
					a := g.players[0]
					if !slices.Equal(p.rights.Void(p.log), a.rights.Void(a.log)) || string(p.rights.Inspect(p.log)) != string(a.rights.Inspect(a.log)) {
						said = append(said, p.name+" differs from "+a.name)
					}
				}
			case "why":
				p := g.player(arg("at"))
				for _, e := range p.log.Entries {
					if p.rights.IsVoid(p.log, e.Index) {
						said = append(said, g.names[e.Op.ID]+": "+g.describe(p.rights.CauseOf(p.log, e.Index)))
					}
				}
			case "show":
				p := g.player(arg("at"))
				for _, q := range g.players {
					if r := p.rights.Role(p.log, q.Identity()); r != None {
						said = append(said, q.name+" "+r.String())
					}
				}
				void := []string{"void:"}
				for _, e := range p.log.Entries {
					if p.rights.IsVoid(p.log, e.Index) {
						void = append(void, g.names[e.Op.ID])
					}
				}
				said = append(said, strings.Join(void, " "))
			}
			for _, p := range g.players {
				if got, want := p.rights.Inspect(p.log), g.roles(p); !bytes.Equal(got, want) {
					t.Errorf("%s: after %s %s shows roles %x, and they are %x", d.Pos, d.Cmd, p.name, got, want)
				}
			}
			if len(said) == 0 {
				return "ok\n"
			}
			return strings.Join(said, "\n") + "\n"
		})
	})
}
