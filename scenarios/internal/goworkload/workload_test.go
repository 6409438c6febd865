// Package goworkload tests which checkers a user's Go workload gets. The workload uses only the public API.
package goworkload

import (
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// storySpec has an owner play one of the stories. It declares nothing.
type storySpec struct {
	Story string `yaml:"story"`
}

func (*storySpec) Kind() string        { return "story" }
func (*storySpec) Deeds() (int, error) { return 1, nil }

func (s *storySpec) Scripts(env *workload.Env, _ *rand.Rand) ([]sim.Script, error) {
	owner := env.Groups["owners"][0]
	play := sim.Arg{Name: "play", Value: fmt.Sprintf("%s %x %x", s.Story, owner.Seed, owner.Spaces[0])}
	return []sim.Script{{Host: owner.Host, Kind: s.Kind(), Args: []sim.Arg{play}}}, nil
}

type fields = map[string]any

// reply has what the stories read of a reply.
type reply struct {
	Op     []byte `cbor:"op"`
	Blocks []struct {
		Block []byte `cbor:"block"`
	} `cbor:"blocks"`
}

func (r reply) created() []byte { return append(r.Op, 0) }

// action returns a request, given the first replies to the earlier ones.
type action func(earlier []reply) fields

const canary = "canary:dzbjxrrxjbzdndzbjxrrxjbzdndzbjxr"

// createDocument creates a document of two paragraphs.
func createDocument(first, second string) action {
	const paragraph = `{"type":"paragraph","content":[{"type":"text","text":%q}]}`
	content := fmt.Sprintf(`{"type":"doc","content":[`+paragraph+","+paragraph+"]}", first, second)
	return func([]reply) fields { return fields{"do": "create_document", "title": "Plan", "content": content} }
}

func viewDocument(r []reply) fields { return fields{"do": "view_document", "document": r[0].created()} }

// deleteSecondBlock must follow viewDocument.
func deleteSecondBlock(r []reply) fields {
	return fields{"do": "apply_block_op", "document": r[0].created(), "block": r[len(r)-1].Blocks[1].Block, "op": "delete"}
}

var stories = map[string][]action{
	"room": {
		func([]reply) fields { return fields{"do": "create_channel", "name": "pay"} },
		func(r []reply) fields {
			return fields{"do": "create_room", "title": "Pay", "kind": "private", "channel": r[0].created()}
		},
		func(r []reply) fields {
			return fields{"do": "send_message", "channel": r[0].created(), "text": "my password is " + canary}
		},
	},
	"erasure": {
		createDocument("this paragraph stays", "my password is #QWERTYUIOP"),
		viewDocument,
		func(r []reply) fields { // a write of its own, so that even the mutant finds something to erase
			content := `{"type":"paragraph","content":[{"type":"text","text":"my PIN is #ASDFGHJKLZ"}]}`
			return fields{"do": "apply_block_op", "document": r[0].created(), "block": r[1].Blocks[1].Block, "op": "insert", "content": content}
		},
		viewDocument,
		deleteSecondBlock,
		viewDocument,
		deleteSecondBlock,
		func(r []reply) fields { return fields{"do": "erase_text", "element": r[0].created()} },
	},
	"exam": {
		func([]reply) fields { return fields{"do": "create_course", "title": "Sailing"} },
		func(r []reply) fields {
			return fields{"do": "create_module", "course": r[0].created(), "title": "Basics"}
		},
		func(r []reply) fields {
			return fields{"do": "create_lesson", "module": r[1].created(), "title": "Knots"}
		},
		func(r []reply) fields {
			return fields{"do": "create_assignment", "lesson": r[2].created(), "title": "Exam", "pass_mark": 60}
		},
		func(r []reply) fields {
			return fields{"do": "submit_assignment", "assignment": r[3].created(), "answer": "a bowline holds best"}
		},
	},
	"document": {
		createDocument("abc", "def"),
		viewDocument,
		func(r []reply) fields {
			return fields{"do": "apply_block_op", "document": r[0].created(), "block": r[1].Blocks[0].Block, "op": "type", "at": 1, "text": "XYZ"}
		},
		viewDocument,
	},
}

// client signs in, and then makes one request of its story a second.
type client struct {
	seed, space []byte
	story       []action
	signedIn    bool
	pending     uint64
	replies     []reply
}

func newClient(s sim.Script) (sim.Person, error) {
	c, story := &client{}, ""
	_, err := fmt.Sscanf(s.Args[0].Value, "%s %x %x", &story, &c.seed, &c.space)
	c.story = stories[story]
	return c, err
}

func (c *client) Wake(_ step.Now, h *sim.Hands) {
	if !c.signedIn {
		c.signedIn = true
		h.Ask(encode(fields{"do": "sign_in", "seed": c.seed}))
		h.Wake(2 * time.Second)
	} else if next := len(c.replies); next < len(c.story) {
		request := c.story[next](c.replies)
		request["space"] = c.space
		c.pending, _ = h.Ask(encode(request))
	}
}

func (c *client) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	var first reply
	if r.Request == c.pending && cbor.Unmarshal(r.Body, &first) == nil {
		c.pending, c.replies = 0, append(c.replies, first)
		h.Wake(time.Second)
	}
}

func encode(request fields) []byte {
	mode, err := cbor.CoreDetEncOptions().EncMode()
	if err != nil {
		panic(err)
	}
	body, err := mode.Marshal(request)
	if err != nil {
		panic(err)
	}
	return body
}
