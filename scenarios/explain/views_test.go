package explain

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// frozenViews answers every view with the first that it showed. With silent, it does not refresh a subscription at all.
type frozenViews struct {
	sim.Process
	first  []byte
	silent bool
}

func (p *frozenViews) Step(now step.Now, in step.Input, out *step.Effects) {
	p.Process.Step(now, in, out)
	out.List = slices.DeleteFunc(out.List, func(effect step.Effect) bool {
		r, isReply := effect.(*step.Reply)
		if !isReply || !bytes.Contains(r.Body, []byte("role")) {
			return false
		}
		if p.first == nil {
			p.first = r.Body
			return false
		}
		r.Body = p.first
		return p.silent
	})
}

const viewStory = `
duration: 9s
network: {latency: 20ms}
groups: [{name: ann, count: 1, role: owner}, {name: bob, count: 1, role: member}, {name: cat, count: 1, role: member}]
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
`

// TestWrongViews checks that the story of a wrong view has what the view missed, among writes that have nothing to do with it.
func TestWrongViews(t *testing.T) {
	const other = "{by: cat, do: graph_create, with: {type: note}}"
	for _, c := range []struct {
		name   string
		silent bool
		steps  []string
		want   string
	}{
		{"a write", false, []string{"{by: bob, do: view_documents}", "{by: ann, do: create_document, with: {title: Minutes}}", other, "{by: bob, do: view_documents}"},
			`want 1 item with \{.*"Minutes".*client request create_document \{title: "Minutes"\}.* applies it .*` +
				`shows a view whose wrong part depends on operation \w+ \(create_document\) <- the first wrong step`},
		{"a revocation", false, []string{"{by: bob, do: view_hub}", "{by: ann, do: revoke, with: {who: bob}}", other, "{by: bob, do: view_hub}"},
			`client request revoke \{who: \[the user of host \d\]\}.* whose wrong part depends on operation \w+ \(rights.revoke\) <- the first wrong step`},
		{"a subscription", true, []string{"{by: bob, do: view_documents, with: {subscribe: true}}", "{by: ann, do: create_document, with: {title: Minutes}}", other},
			`has applied operation \w+ \(create_document\), and shows no view that reflects it <- the first thing missing`},
		{"a change of user", false, []string{"{by: ann, do: send_message, with: {channel: $hall, text: hi, mentions: [bob]}}", "{by: bob, do: view_hub}",
			"{by: bob, do: sign_in, with: {seed: cat}}", "{by: bob, do: view_hub}"},
			`changes its user: sign_in \{as: the user of host \d\}.* shown <- the first wrong step`},
	} {
		s, err := scenarios.Parse("story.yaml", []byte(viewStory+"  - "+strings.Join(c.steps, "\n  - ")))
		if err != nil {
			t.Fatal(err)
		}
		set := scenarios.Settings{Seed: 1, Seat: func(_ sim.HostID, seat sim.Seat) sim.Seat {
			start := seat.New
			seat.New = func(life uint32) sim.Process { return &frozenViews{Process: start(life), silent: c.silent} }
			return seat
		}}
		r, err := Run(func(set scenarios.Settings) (*scenarios.Outcome, error) { return scenarios.Run(s, set) }, Options{Set: set})
		if err != nil {
			t.Fatalf("%s: %v", c.name, err)
		}
		t.Logf("%s:\n%s", c.name, r.Text())
		if !regexp.MustCompile(c.want).MatchString(strings.Join(strings.Fields(r.Text()), " ")) {
			t.Errorf("%s: the story does not match %s", c.name, c.want)
		}
	}
}

// deniedViews denies view_documents.
type deniedViews struct{ sim.Process }

func (p *deniedViews) Step(now step.Now, in step.Input, out *step.Effects) {
	if r, isRequest := in.(*step.Request); isRequest {
		unknown := *r
		unknown.Body = bytes.Replace(r.Body, []byte("view_documents"), []byte("view_something"), 1)
		in = &unknown
	}
	p.Process.Step(now, in, out)
}

// TestDenialAfterAChangeOfUser checks that the story of a wrong denial says who was signed in.
func TestDenialAfterAChangeOfUser(t *testing.T) {
	s, err := scenarios.Parse("story.yaml", []byte(viewStory+`
  - {by: bob, do: sign_in, with: {seed: cat}}
  - {by: bob, do: view_documents, reply: denied}
`))
	if err != nil {
		t.Fatal(err)
	}
	seat := func(_ sim.HostID, seat sim.Seat) sim.Seat {
		start := seat.New
		seat.New = func(life uint32) sim.Process { return &deniedViews{start(life)} }
		return seat
	}
	run := func(set scenarios.Settings) (*scenarios.Outcome, error) { return scenarios.Run(s, set) }
	r, err := Run(run, Options{Set: scenarios.Settings{Seed: 1, Seat: seat}})
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(r.Text(), "changes its user: sign_in") {
		t.Errorf("the story lacks the sign-in:\n%s", r.Text())
	}
}
