package runner

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"math"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/agent"
	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
)

// drive runs a built-in agent to its end. It answers queries with a view, and inferences with a function. It returns the
// last step, its outcome, and the proposals.
func drive(t *testing.T, name string, args, view guest.Map, infer func(model string, input []byte) []byte) (s agent.Step, o *agent.Outcome, proposals []guest.Map) {
	t.Helper()
	hash := agents.Hash(name)
	s = agent.Step{Agent: hash[:], Args: guest.Encode(args), Fuel: agent.DefaultFuel}
	for {
		out, _, err := (&AgentHosting{}).Step(s.Encode())
		if err != nil {
			t.Fatal(err)
		}
		if o, err = agent.DecodeOutcome(out); err != nil {
			t.Fatal(err)
		}
		var answer []byte
		switch o.Action {
		case agent.Query:
			answer = guest.Encode(view)
		case agent.Propose:
			proposals, answer = append(proposals, decodeMap(t, o.Data)), guest.Encode(guest.Map{"op": make([]byte, 32)})
		case agent.Infer:
			call := decodeMap(t, o.Data)
			answer = infer(call.Text("model"), call.Bytes("input"))
		default:
			t.Logf("%s after %d calls, with %d units of fuel; log %q", o.Action, len(s.Answers), o.Fuel, o.Log)
			return s, o, proposals
		}
		s.Answers = append(s.Answers, append([]byte{agent.Answered}, answer...))
	}
}

func decodeMap(t *testing.T, b []byte) guest.Map {
	t.Helper()
	v, err := guest.Decode(b)
	if err != nil {
		t.Fatalf("%q: %v", b, err)
	}
	return v.(guest.Map)
}

// threadOf returns the view of a channel with one thread, in which two authors take turns.
func threadOf(texts ...string) guest.Map {
	var messages []any
	for i, text := range texts {
		messages = append(messages, guest.Map{"message": []byte{byte(i)}, "author": []byte{byte(i % 2)}, "clock": i, "text": text})
	}
	return guest.Map{"threads": []any{guest.Map{"thread": []byte("t"), "title": "Release", "messages": messages}}}
}

func classify(_ string, input []byte) []byte {
	k, _ := gpu.Find(gpu.Classify)
	out, _, _ := k.Reference(input)
	return out
}

func TestSummary(t *testing.T) {
	view := threadOf(
		"Good morning!",
		"The migration test blocks the release. I had soup for lunch.",
		"Why does the migration test fail?",
		"The migration test fails because the database schema changed before the release.",
		"Summary of \"Release\" (4 messages)\n- migration test release database schema",
		"The database schema needs a new index.",
		"Please update the changelog by Friday.",
		"When is the office party?",
	)
	args := guest.Map{"channel": []byte("c"), "thread": []byte("t"), "sentences": 2}
	last, o, proposals := drive(t, "summary", args, view, classify)
	if o.Action != agent.Finish || len(proposals) != 1 {
		t.Fatalf("%s %s, with %d proposals", o.Action, o.Data, len(proposals))
	}
	text := proposals[0].Text("text")
	t.Log(text)
	for _, want := range []string{"(7 messages)", "schema changed", "Open questions:\n- When is the office party?\n", "Tasks:\n- Please update"} {
		if !strings.Contains(text, want) {
			t.Errorf("the summary lacks %q", want)
		}
	}
	for _, unwanted := range []string{"soup", "morning", "questions:\n- Why", "(4 messages)"} {
		if strings.Contains(text, unwanted) {
			t.Errorf("the summary has %q", unwanted)
		}
	}
	if decodeMap(t, o.Data).Text("summary") != text || string(proposals[0].Bytes("thread")) != "t" {
		t.Errorf("output %q, proposal %v", o.Data, proposals[0])
	}
	if testing.Short() {
		return
	}
	p, err := interpreter().Compile(agents.Module("summary"))
	if err != nil {
		t.Fatal(err)
	}
	if interpreted := p.Step(&last); !bytes.Equal(interpreted.Encode(), o.Encode()) {
		t.Errorf("the interpreter gives %s with fuel %d, the compiler fuel %d", interpreted.Action, interpreted.Fuel, o.Fuel)
	}
}

func TestSummaryVariants(t *testing.T) {
	args := guest.Map{"thread": []byte("t"), "generate": true}
	_, o, proposals := drive(t, "summary", args, threadOf("The build is green again."), func(model string, input []byte) []byte {
		if model == "text.generate" && bytes.Contains(input, []byte("The build is green again.")) {
			return []byte(" All is well.")
		}
		return nil
	})
	if len(proposals) != 1 || !strings.HasSuffix(proposals[0].Text("text"), "\nAll is well.") || len(o.Log) == 0 {
		t.Errorf("generated: %v, log %q", proposals, o.Log)
	}
	if _, o, proposals = drive(t, "summary", args, threadOf(), nil); o.Failure != agent.GaveUp || proposals != nil {
		t.Errorf("an empty thread: %s %q, proposals %v", o.Action, o.Data, proposals)
	}
	var long []string
	for i := range 300 {
		long = append(long, strings.Repeat("é", i%200)+" please review the release notes and the migration plan "+strings.Repeat("x", 3+i%50)+"?")
	}
	_, o, proposals = drive(t, "summary", guest.Map{"thread": []byte("t"), "sentences": 99}, threadOf(long...), classify)
	if o.Action != agent.Finish || len(proposals[0].Text("text")) > 4000 {
		t.Errorf("a long thread must fit the default fuel and one message: %s %.100q", o.Action, o.Data)
	}
}

func TestSearchRanksByCosine(t *testing.T) {
	slow.Skip(t) // it compiles a second Go module
	// Each text is embedded in the plane, at an angle that grows with its length.
	embed := func(_ string, input []byte) (out []byte) {
		texts, _ := gpu.DecodeMessages(input)
		for _, text := range texts {
			vector, angle := make([]byte, 4*384), float64(len(text))/200
			binary.LittleEndian.PutUint32(vector, math.Float32bits(float32(math.Cos(angle))))
			binary.LittleEndian.PutUint32(vector[4*383:], math.Float32bits(float32(math.Sin(angle))))
			out = append(out, vector...)
		}
		return out
	}
	var texts []string
	for i := range 300 { // more than one batch
		texts = append(texts, strings.Repeat("a", 2*i+1))
	}
	_, o, proposals := drive(t, "search", guest.Map{"channel": []byte("c"), "query": texts[280], "limit": 3}, threadOf(texts...), embed)
	if o.Action != agent.Finish || proposals != nil {
		t.Fatalf("%s %.100q, proposals %v", o.Action, o.Data, proposals)
	}
	result := decodeMap(t, o.Data)
	hits := result.Maps("hits")
	if len(hits) != 3 || hits[0].Text("text") != texts[280] || result.Int("searched") != 300 ||
		len(hits[1].Text("text"))+len(hits[2].Text("text")) != 2*len(texts[280]) {
		t.Errorf("got %.300v", result)
	}
}

func TestBuiltInAgentsHaveTheirHashes(t *testing.T) {
	for _, name := range agents.Names() {
		if agents.Hash(name) != sha256.Sum256(agents.Module(name)) {
			t.Errorf("%s has the wrong hash", name)
		}
	}
}

// FuzzGuestCBOR checks the guests' codec against the library that nodes use.
func FuzzGuestCBOR(f *testing.F) {
	f.Add(guest.Encode(guest.Map{"aa": []any{-1, 70000, 1 << 30, 1.5, true, nil}, "b": []byte("x"), "c": strings.Repeat("é", 200)}))
	f.Add([]byte{0x82, 0xf9, 0x3e, 0x00, 0xfa, 0x3f, 0xc0, 0, 0})
	f.Add([]byte{0x9b, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff})
	f.Add([]byte{0x81})
	f.Fuzz(func(t *testing.T, b []byte) {
		v, err := guest.Decode(b)
		if err != nil {
			return
		}
		encoded := guest.Encode(v)
		if again, err := guest.Decode(encoded); err != nil || !bytes.Equal(guest.Encode(again), encoded) {
			t.Fatalf("%x does not survive a round trip: %v", encoded, err)
		}
		mode, _ := cbor.DecOptions{TagsMd: cbor.TagsForbidden, DefaultMapType: reflect.TypeFor[map[string]any]()}.DecMode()
		var want, got any
		if mode.Unmarshal(b, &want) != nil || mode.Unmarshal(encoded, &got) != nil {
			return
		}
		lossy := func(c byte) bool {
			return c == 0x1b || c == 0x3b || c >= 0xe0 && c < 0xf4 || c == 0xf8 || c == 0xf6 || c == 0xf7
		}
		canonical, _ := cbor.CoreDetEncOptions().EncMode()
		x, _ := canonical.Marshal(want)
		y, _ := canonical.Marshal(got)
		if !bytes.Equal(x, y) && !slices.ContainsFunc(b, lossy) { // huge integers and unassigned simple values
			t.Fatalf("%x became %x", x, y)
		}
	})
}

// TestAgentsFallBack gives the agents models that fail. Each must still finish, and name the heuristic that it used.
func TestAgentsFallBack(t *testing.T) {
	slow.Skip(t) // it compiles several Go modules
	failing := func(model string, input []byte) []byte {
		if model == gpu.Classify {
			return classify(model, input)
		}
		return nil
	}
	view := threadOf("The build is broken.", "Please fix the build.")
	view["messages"] = view.Maps("threads")[0]["messages"]
	view["goals"] = []any{guest.Map{"goal": []byte("g"), "title": "Fix the build"}, guest.Map{"goal": []byte("h"), "title": "A faster build"}}
	view["exists"] = true
	view["blocks"] = []any{guest.Map{"block": []byte("b"), "text": "The build is red. The build is"}}
	args := guest.Map{
		"models": true, "channel": []byte("c"), "thread": []byte("t"), "element": []byte("g"), "block": []byte("b"), "query": "fix", "phrase": "fix",
	}
	for name, wanted := range map[string][]string{
		"triage": {"SumBasic", "perceptron", "frequent words"}, "summary": {"by TextRank"}, "search": {"BM25", "Please fix"},
		"roomsearch": {"lexical", "Please fix"}, "linker": {"shared words", "A faster build"}, "writer": {"n-grams", "red."},
	} {
		_, o, _ := drive(t, name, args, view, failing)
		for _, part := range wanted {
			if o.Action != agent.Finish || !bytes.Contains(o.Data, []byte(part)) {
				t.Errorf("%s: %s %q, want an output with %q", name, o.Action, o.Data, part)
			}
		}
	}
}
