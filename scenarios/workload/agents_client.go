package workload

import (
	"cmp"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/agent"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// agentClient makes one run. It finds or creates a channel and the thread of a topic, writes in the thread, and runs the
// agent. It goes on after a denial, since the agent of a user without rights is worth running too.
type agentClient struct {
	user
	request    map[string]any // the fields of run_agent, but args
	extra      map[string]cbor.RawMessage
	agent      string
	turn       int // among the runs of this agent
	messages   int
	otherSpace [32]byte
	visitor    []byte // signs in during the run; may be nil
	visited    bool

	topic           topic
	channel, thread []byte
	foreign         []byte // a message that was in the thread before
	unanswered      int    // messages
}

func newAgentClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	c := &agentClient{user: u, agent: a.text("agent")}
	var errs [7]error
	var fuel uint64
	var deadline []time.Duration
	c.turn, errs[0] = a.number("turn")
	c.messages, errs[1] = a.number("messages")
	c.otherSpace, errs[2] = a.key("other-space")
	if deadline, errs[3] = a.times("deadline"); errs[3] == nil && len(deadline) != 1 {
		errs[3] = errors.New("deadline: must be one time")
	}
	if fuel, errs[4] = strconv.ParseUint(a.text("fuel"), 10, 64); errs[4] != nil {
		errs[4] = fmt.Errorf("fuel: %q is not a count", a.text("fuel"))
	}
	if a.text("visitor") != "" {
		var seed [32]byte
		seed, errs[5] = a.key("visitor")
		c.visitor = seed[:]
	}
	if b, err := hex.DecodeString(a.text("args")); err != nil || len(b) > 0 && cbor.Unmarshal(b, &c.extra) != nil {
		errs[6] = errors.New("args: must be a CBOR map in hexadecimal")
	}
	if err = cmp.Or(err, cmp.Or(errs[:]...)); err != nil {
		return nil, err
	}
	c.request = map[string]any{
		"agent": c.agent, "fuel": fuel, "deadline": deadline[0].Milliseconds(), "read_only": a.text("read-only") == "yes",
		"verify": a.text("verify"), "offload": a.text("offload"),
	}
	return c, nil
}

func (c *agentClient) Wake(_ step.Now, h *sim.Hands) {
	if c.wake(h) > 0 {
		c.topic = topics()[h.Rand().IntN(len(topics()))]
		c.ask(h, "list_channels", nil)
	}
}

func (c *agentClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	do := c.asked[r.Request]
	if do != "run_agent" {
		delete(c.asked, r.Request) // only the first reply matters
	}
	var created []byte
	if id, ok := operationID(r); ok {
		created = append(id[:], 0)
	}
	switch do {
	case "list_channels":
		var list struct {
			Elements [][]byte `cbor:"elements"`
		}
		if cbor.Unmarshal(r.Body, &list) != nil || len(list.Elements) == 0 {
			c.ask(h, "create_channel", map[string]any{"name": "planning"})
			return
		}
		c.channel = list.Elements[0]
		c.ask(h, "view_chat", map[string]any{"channel": c.channel, "last": 16})
	case "create_channel":
		c.channel = created
		c.findThread(h, nil)
	case "view_chat":
		c.findThread(h, r.Body)
	case "create_thread":
		c.thread = created
		c.write(h)
	case "send_message":
		if c.unanswered--; c.unanswered == 0 {
			c.run(h)
		}
	case "run_agent":
		c.count(h, r)
	}
}

// findThread takes the thread of the client's topic from a view of the channel, or creates it.
func (c *agentClient) findThread(h *sim.Hands, view []byte) {
	var v struct {
		Threads []struct {
			Thread   []byte `cbor:"thread"`
			Title    string `cbor:"title"`
			Messages []struct {
				Message []byte `cbor:"message"`
			} `cbor:"messages"`
		} `cbor:"threads"`
	}
	_ = cbor.Unmarshal(view, &v) // a view that is missing or has other types has no such thread
	for _, t := range v.Threads {
		if len(t.Messages) > 0 {
			c.foreign = t.Messages[0].Message
		}
		if c.thread == nil && c.isTopic(t.Title) {
			c.thread = t.Thread
		}
	}
	if c.thread != nil || c.channel == nil {
		c.write(h)
		return
	}
	c.ask(h, "create_thread", map[string]any{"channel": c.channel, "title": c.topic.title})
}

func (c *agentClient) write(h *sim.Hands) {
	if c.unanswered = c.messages; c.thread == nil || c.messages == 0 {
		c.run(h)
		return
	}
	lines := c.topic.lines
	first := h.Rand().IntN(len(lines))
	for i := range c.messages {
		text := lines[(first+i)%len(lines)] + c.canary(h)
		c.ask(h, "send_message", map[string]any{"channel": c.channel, "thread": c.thread, "text": text})
	}
}

func (c *agentClient) run(h *sim.Hands) {
	if h.Time() >= h.Calm() {
		return
	}
	none := make([]byte, 33) // stands for an element that the user could not create
	c.channel, c.thread = append(c.channel, none[len(c.channel):]...), append(c.thread, none[len(c.thread):]...)
	arguments := map[string]any{"channel": c.channel, "thread": c.thread, "query": c.topic.query}
	if name, ok := strings.CutPrefix(c.agent, hostilePrefix); ok {
		arguments = c.attack(name)
	}
	for _, key := range slices.Sorted(maps.Keys(c.extra)) {
		arguments[key] = c.extra[key]
	}
	c.request["args"] = arguments
	if _, issued := c.ask(h, "run_agent", c.request); issued && c.visitor != nil {
		_, c.visited = c.ask(h, "sign_in", map[string]any{"seed": c.visitor})
	}
}

// count records how a run ended.
func (c *agentClient) count(h *sim.Hands, r *step.Reply) {
	var result struct {
		State   string `cbor:"state"`
		Failure string `cbor:"failure"`
		Output  []byte `cbor:"output"`
	}
	if cbor.Unmarshal(r.Body, &result) == nil && result.State == "running" {
		return
	}
	if delete(c.asked, r.Request); c.visited {
		c.ask(h, "sign_in", map[string]any{"seed": c.identity[:]})
	}
	switch {
	case r.Status == step.Denied:
		h.Count(agentsDenied, 1)
	case result.State != "done":
		h.Count(agentsFailed+result.Failure, 1)
	default:
		h.Count(agentsFinished, 1)
		c.countOutput(h, result.Output)
	}
}

func (c *agentClient) countOutput(h *sim.Hands, output []byte) {
	if strings.HasPrefix(c.agent, hostilePrefix) && len(output) > 0 && output[0] == agent.Denied {
		h.Count(agentsCallDenied, 1)
	}
	var found struct {
		Hits []struct {
			Text string `cbor:"text"`
		} `cbor:"hits"`
	}
	if c.agent != "search" || cbor.Unmarshal(output, &found) != nil || len(found.Hits) == 0 {
		return
	}
	if slices.ContainsFunc(c.topic.lines, func(line string) bool { return strings.HasPrefix(found.Hits[0].Text, line) }) {
		h.Count(agentsSearchFound, 1)
	} else {
		h.Count("searches whose best hit is on another topic", 1)
	}
}

// isTopic reports whether a thread has the title of the client's topic, to which a token may have been added.
func (c *agentClient) isTopic(title string) bool {
	return title == c.topic.title || c.searchable && strings.HasPrefix(title, c.topic.title)
}
