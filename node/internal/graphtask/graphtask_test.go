package graphtask

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/internal/tasks"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// inputs returns an input for each job.
func inputs(hall *op.Operation) map[string]fields {
	return map[string]fields{
		Query: {"query": `Message[text@"hello"]`},
		Index: {"type": "Message"},
		View:  {"view": "view_chat", "args": fields{"channel": elementOf(hall)}},
	}
}

func (r *replica) texts(hall *op.Operation, version []op.ID) string {
	input := inputs(hall)[View]
	if version != nil {
		input["version"] = version
	}
	var texts []string
	for _, m := range r.run(View, input).View.Messages {
		texts = append(texts, m.Text)
	}
	return strings.Join(texts, ", ")
}

// TestLaterOperationsDoNotMatter gives a worker operations beyond the pinned version that change the effect of earlier
// ones. Its outputs must equal those of the requester, which has never seen them.
func TestLaterOperationsDoNotMatter(t *testing.T) {
	s := newSpace(t, op.Charter{})
	hall := s.sign("ann", channel("hall"), s.genesis)
	byAnn, byBob := s.sign("ann", message(hall, "hello"), hall), s.signOn(1, "bob", message(hall, "hello"), hall)
	revoke := s.sign("ann", rights.Revoke([]op.Key{keyOf("bob")}), hall)
	promote := s.signOn(1, "eve", rights.Grant([]op.Key{keyOf("bob")}, op.Admin), byAnn)
	outOfPast := op.Draft{Kind: op.GraphEdit, Mutations: []op.Mutation{{Code: op.Delete, Element: elementOf(byAnn)}}}
	outOfPast.Mutations = append(outOfPast.Mutations, op.Mutation{Code: op.CreateNode, Type: "Note"})
	promoteTwice := s.signOn(2, "eve", rights.Grant([]op.Key{keyOf("bob")}, op.Admin), hall)

	for _, c := range []struct {
		name        string
		past, later []*op.Operation
		then, now   string
	}{
		{"a message", []*op.Operation{byAnn}, []*op.Operation{s.sign("bob", message(hall, "hello again"), byAnn)}, "hello", "hello, hello again"},
		{"a revocation", []*op.Operation{byBob}, []*op.Operation{revoke}, "hello", ""},
		{"a revocation in the past", []*op.Operation{byBob, revoke}, []*op.Operation{byAnn}, "", "hello"},
		{"an equivocation", []*op.Operation{byBob}, []*op.Operation{s.signOn(1, "bob", note("fork"), hall)}, "hello", ""},
		{"a forbidden edit in the past", []*op.Operation{byAnn, s.sign("bob", edit(byAnn, "forged"), byAnn)}, []*op.Operation{promoteTwice}, "hello", "hello"},
		{"the loss of a role that a domain rule needs", []*op.Operation{byAnn, promote, s.sign("bob", edit(byAnn, "moderated"), promote)},
			[]*op.Operation{s.signOn(1, "eve", note("fork"), hall)}, "moderated", "hello"},
	} {
		requester, worker := s.replica(hall), s.replica(hall)
		requester.receive(c.past...)
		worker.receive(slices.Concat(c.past, c.later)...)
		if then, now := worker.texts(hall, requester.log.Heads()), worker.texts(hall, nil); then != c.then || now != c.now {
			t.Errorf("%s: the worker shows %q at the version and %q now, want %q and %q", c.name, then, now, c.then, c.now)
		}
		for name, input := range inputs(hall) {
			pinned := requester.prepare(name, input)
			if want, got := requester.do(name, pinned), worker.do(name, pinned); !bytes.Equal(want, got) {
				t.Errorf("%s changes the output of %s:\n%x, want\n%x", c.name, name, got, want)
			}
		}
	}

	// The deletion is forbidden only once it is known that its target is somebody else's message.
	early := s.sign("bob", outOfPast, hall)
	worker := s.replica(hall, early, byAnn)
	then := worker.run(Query, fields{"query": "Note | count", "version": versionOf(early)}).Total
	if now := worker.run(Query, fields{"query": "Note | count"}).Total; then != 1 || now != 0 {
		t.Errorf("an operation that a verdict refers to: %v notes at the version and %v now, want 1 and 0", then, now)
	}
}

// TestKeptVersionDoesNotMatter asks one worker for random versions of a random history, so that it reuses, extends and
// rebuilds what it has kept. Each output must equal that of a replica that has only the version.
func TestKeptVersionDoesNotMatter(t *testing.T) {
	s, random := newSpace(t, op.Charter{}), rand.New(rand.NewPCG(1, 2))
	hall := s.sign("ann", channel("hall"), s.genesis)
	worker, ops := s.replica(hall), []*op.Operation{hall}
	pick := func() []*op.Operation {
		return slices.Compact([]*op.Operation{ops[random.IntN(len(ops))], ops[len(ops)-1-random.IntN(min(4, len(ops)))]})
	}
	for i := range 60 {
		ops = append(ops, s.signOn(uint64(2+random.IntN(80)), []string{"ann", "bob"}[i%2], message(hall, fmt.Sprint("hello ", i)), pick()...))
	}
	ops = append(ops, s.sign("eve", rights.Revoke([]op.Key{keyOf("bob")}), ops[30]))
	worker.receive(ops[1:]...)
	for range 100 {
		version, requester := versionOf(pick()...), s.replica()
		for e := range worker.log.Past(version) {
			if e.Index > 0 {
				requester.receive(e.Op)
			}
		}
		for name, input := range inputs(hall) {
			input["version"] = version
			if pinned := requester.prepare(name, input); !bytes.Equal(requester.do(name, pinned), worker.do(name, pinned)) {
				t.Fatalf("the outputs of %s differ at version %v", name, version)
			}
		}
	}
}

// thread returns a channel and a sequence of messages in it.
func (s *space) thread(messages int) []*op.Operation {
	ops := []*op.Operation{s.sign("ann", channel("hall"), s.genesis)}
	for i := range messages {
		text := fmt.Sprintf("hello, this is message %d about topic%d and what follows from it", i, i%50)
		ops = append(ops, s.sign("ann", message(ops[0], text), ops[i]))
	}
	return ops
}

func TestCostFollowsWork(t *testing.T) {
	s := newSpace(t, op.Charter{})
	ops := s.thread(100)
	r := s.replica(ops...)
	cost := func(at int) int64 {
		pinned := r.prepare(Query, fields{"query": "Channel", "version": versionOf(ops[at])})
		r.cost = 0
		r.do(Query, pinned)
		return int64(r.cost / (costReplay + 3*costMutation))
	}
	current, built, kept, extended, rebuilt := cost(100), cost(70), cost(70), cost(90), cost(50)
	if current > 1 || built < 70 || kept > 1 || extended < 20 || extended > 30 || rebuilt < 50 {
		t.Errorf("in replayed messages, the current version costs %d, 70 messages %d, again %d, 20 more %d, and 50 then %d",
			current, built, kept, extended, rebuilt)
	}
}

func TestWaitsForTheVersion(t *testing.T) {
	s := newSpace(t, op.Charter{})
	a, b := s.sign("ann", note("a"), s.genesis), s.sign("bob", note("b"), s.genesis)
	pinned, worker := s.replica(a, b).prepare(Index, nil), s.replica(a)
	if _, err := worker.Do(worker.log, Index, pinned); !errors.Is(err, tasks.ErrNotYet) {
		t.Errorf("without one of two heads: %v, want %v", err, tasks.ErrNotYet)
	}
	worker.receive(b)
	worker.do(Index, pinned)
}

// TestPinnedSchema has a worker of a later release answer as the requester's would, and one of an earlier release decline.
func TestPinnedSchema(t *testing.T) {
	s := newSpace(t, op.Charter{})
	ops := s.thread(1)
	ops = append(ops, s.sign("bob", op.Draft{Kind: op.AddReaction, Mutations: []op.Mutation{
		{Code: op.SetAdd, Element: elementOf(ops[1]), Prop: "reactions", Value: encode([]any{"+1", keyOf("bob")})},
	}}, ops[1]))
	old, worker, input := s.replica(ops...), s.replica(ops...), inputs(ops[0])[View]
	old.cfg.Schema = 1
	if output := worker.do(View, old.prepare(View, input)); bytes.Contains(output, []byte("+1")) {
		t.Error("the view for schema 1 has a reaction")
	}
	pinned := worker.prepare(View, input)
	if !bytes.Contains(worker.do(View, pinned), []byte("+1")) {
		t.Error("the view for schema 2 has no reaction")
	}
	if _, err := old.Do(old.log, View, pinned); codeOf(err) != step.DenyUnsupported {
		t.Errorf("a worker of schema 1: %v, want a denial as unsupported", err)
	}
}

func codeOf(err error) step.DenialCode {
	if d, ok := errors.AsType[*step.Denial](err); ok {
		return d.Code
	}
	if err != nil {
		return step.DenyInvalid
	}
	return ""
}

func TestDenials(t *testing.T) {
	s := newSpace(t, op.Charter{})
	ops := s.thread(3)
	r := s.replica(ops...)
	r.limits.heads, r.limits.ops = 2, 4
	for _, c := range []struct {
		name  string
		input any
		code  step.DenialCode
		says  string
	}{
		{Query, "Message", step.DenyInvalid, "must be a CBOR map"},
		{Query, fields{"query": "Message", "colour": 1}, step.DenyInvalid, "unknown field"},
		{Query, fields{"query": "Message["}, step.DenyInvalid, "want a name"},
		{Query, fields{"query": "Message", "prop": "text"}, step.DenyInvalid, "takes no prop"},
		{Query, fields{"query": strings.Repeat("a", maxArgs+1)}, step.DenyLimit, "query has 1025 bytes"},
		{Index, fields{"schema": 1}, step.DenyInvalid, "leave out schema"},
		{Index, fields{"version": []op.ID{}}, step.DenyInvalid, "version is empty"},
		{Index, fields{"version": [][]byte{{1}}}, step.DenyInvalid, "version[0]"},
		{Index, fields{"version": []op.ID{{1}}}, step.DenyNotFound, "does not have"},
		{Index, fields{"version": versionOf(ops[:3]...)}, step.DenyLimit, "3 heads; the limit is 2"},
		{Index, fields{}, step.DenyLimit, "5 operations; the limit is 4"},
		{Index, fields{"version": versionOf(ops[2])}, "", ""},
		{View, fields{"view": "send_message"}, step.DenyInvalid, "want one of list_channels, view_chat"},
		{View, fields{"view": "view_chat"}, step.DenyInvalid, "channel must be an element id"},
		{View, fields{"view": "view_chat", "args": fields{"channel": elementOf(ops[0]), "subscribe": true}}, step.DenyInvalid, "unknown field"},
		{Index, fields{"epochs": make([]byte, 32)}, step.DenyInvalid, "leave out epochs"},
		{"graph.other", fields{}, step.DenyUnsupported, "no such job"},
	} {
		if _, err := r.Prepare(r.log, c.name, encode(c.input)); codeOf(err) != c.code || err != nil && !strings.Contains(err.Error(), c.says) {
			t.Errorf("%s of %.80v: %v (%s), want %q (%s)", c.name, c.input, err, codeOf(err), c.says, c.code)
		}
	}
}

// TestWorkerEnforcesLimits sends a worker inputs that its own Prepare would deny, and jobs that turn out too large.
func TestWorkerEnforcesLimits(t *testing.T) {
	s := newSpace(t, op.Charter{})
	ops := s.thread(20)
	requester := s.replica(ops...)
	for _, c := range []struct {
		name  string
		input fields
		lower func(*limits)
	}{
		{Index, fields{"version": versionOf(ops[:3]...)}, func(l *limits) { l.heads = 2 }},
		{Index, nil, func(l *limits) { l.ops = 21 }},
		{Index, nil, func(l *limits) { l.work = 100 }},
		{Query, fields{"query": "*" + strings.Repeat(" <->* *", 100)}, func(l *limits) { l.work = 100 }},
		{Query, fields{"query": `Message[text@"hello"]`}, func(l *limits) { l.work = 100 }},
	} {
		worker := s.replica(ops...)
		c.lower(&worker.limits)
		if _, err := worker.Do(worker.log, c.name, requester.prepare(c.name, c.input)); codeOf(err) != step.DenyLimit || worker.cost > 500*costWork {
			t.Errorf("%s of %.40v: %v after %v, want an early denial at a limit", c.name, c.input, err, worker.cost)
		}
	}
	size := len(requester.do(Index, requester.prepare(Index, nil)))
	requester.limits.output = size - 1
	if x := requester.run(Index, nil); x.TooLarge != size || !slices.Equal(x.Version, requester.log.Heads()) {
		t.Errorf("an output of %d bytes, one over the limit, became %+v", size, x)
	}
}

func TestChannelList(t *testing.T) {
	s := newSpace(t, op.Charter{})
	hall := s.sign("ann", channel("hall"), s.genesis)
	r := s.replica(hall, s.sign("ann", channel("attic"), hall))
	if got := r.run(View, fields{"view": "list_channels", "version": versionOf(hall)}).View.Elements; !slices.Equal(got, []op.Element{elementOf(hall)}) {
		t.Errorf("the channels are %v, want only the first", got)
	}
}

// FuzzDo gives any input to a worker with history, and to one that received the operations in another order.
func FuzzDo(f *testing.F) {
	s := newSpace(f, op.Charter{})
	ops := s.thread(3)
	byBob, revoke := s.sign("bob", message(ops[0], "Hello"), ops[1]), s.sign("ann", rights.Revoke([]op.Key{keyOf("bob")}), ops[2])
	worker := s.replica(append(ops, byBob, revoke)...)
	names := []string{Query, Index, View}
	for i, name := range names {
		input := inputs(ops[0])[name]
		f.Add(uint8(i), worker.prepare(name, input))
		input["version"] = versionOf(byBob, ops[2], ops[0])
		f.Add(uint8(i), worker.prepare(name, input))
		f.Add(uint8(i), encode(input))
	}
	f.Fuzz(func(t *testing.T, job uint8, input []byte) {
		s.TB, worker.t = t, t
		name, other := names[int(job)%len(names)], s.replica(ops[0], ops[1], ops[2], revoke, byBob, ops[3])
		got, err := worker.Do(worker.log, name, input)
		if want, otherErr := other.Do(other.log, name, input); !bytes.Equal(got, want) || (err == nil) != (otherErr == nil) {
			t.Errorf("two workers disagree: %x (%v) and %x (%v)", got, err, want, otherErr)
		}
		if pinned, err := worker.Prepare(worker.log, name, input); err == nil {
			other.do(name, pinned)
		}
	})
}

// BenchmarkReplay reports the real and the virtual time of building a past version of 1,000 messages.
func BenchmarkReplay(b *testing.B) {
	s := newSpace(b, op.Charter{})
	ops := s.thread(1001)
	r := s.replica(ops...)
	for b.Loop() {
		r.last = nil
		r.stateAt(r.log, versionOf(ops[1000]), testSchema, nil)
	}
	b.ReportMetric(float64(r.cost)/float64(b.N), "virtual-ns/op")
}

// BenchmarkJobs reports the real and the virtual time of each job on 1,000 messages, and of searching the index.
func BenchmarkJobs(b *testing.B) {
	s := newSpace(b, op.Charter{})
	ops := s.thread(1000)
	r := s.replica(ops...)
	for _, name := range []string{Query, Index, View} {
		b.Run(name, func(b *testing.B) {
			pinned := r.prepare(name, inputs(ops[0])[name])
			for r.cost = 0; b.Loop(); {
				r.do(name, pinned)
			}
			b.ReportMetric(float64(r.cost)/float64(b.N), "virtual-ns/op")
		})
	}
	b.Run("search", func(b *testing.B) {
		output := r.do(Index, r.prepare(Index, nil))
		for b.Loop() {
			x, _ := loadIndex(output)
			x.search("hello topic7")
		}
		b.ReportMetric(float64(costLoadKB)*float64(len(output))/1024, "virtual-ns/op")
	})
}
