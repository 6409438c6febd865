package crdt

import (
	"bytes"
	"cmp"
	"encoding/json"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// markStep replaces N characters at a position with Text or, if it has a Name, gives them a mark whose value is the
// letter Text. A mark without Text is a removal. "bold" grows and "link" does not.
type markStep struct {
	At, N      int
	Text, Name string
}

// markedText is one author's text.
type markedText struct {
	Text
	ops []*op.Operation
}

func (x *markedText) commit(m op.Mutation) {
	m.Element, m.Prop = textElement, "body"
	n := uint64(len(x.ops)) + 1
	x.ops = append(x.ops, operation(op.TextEditing, op.Header{Seq: n, Clock: n + 1}, m))
	x.Apply(Write{Op: x.ops[n-1], Author: &op.Key{}})
}

func (x *markedText) edit(t testing.TB, patches ...Patch) {
	edits, err := x.Edit(nil, patches)
	if err != nil {
		t.Fatal(err)
	}
	x.commit(op.Mutation{Code: op.Text, Edits: edits})
}

func (x *markedText) play(t testing.TB, s markStep) {
	if s.Name == "" {
		x.edit(t, Patch{s.At, s.N, s.Text})
		return
	}
	bounds, value := x.Mark, []byte("\x61"+s.Text)
	if s.Text == "" {
		bounds, value = x.Unmark, []byte{0xf6}
	}
	e, err := bounds(s.At, s.N, s.Name == "bold")
	if err != nil {
		t.Fatal(err)
	}
	x.commit(op.Mutation{Code: op.TextMark, Key: s.Name, Value: value, Edits: []op.TextEdit{e}})
}

// show returns the text and, for bold and for link, each character's value or a dot.
func (x *markedText) show() string {
	rows := map[string][]byte{"bold": bytes.Repeat([]byte("."), x.Len()), "link": bytes.Repeat([]byte("."), x.Len())}
	for _, m := range x.Marks() {
		for i := m.From; i < m.To; i++ {
			rows[m.Name][i] = m.Value[1]
		}
	}
	return x.String() + " " + string(rows["bold"]) + " " + string(rows["link"])
}

// drawMarkSteps generates a sequence that mostly deletes and types at the ends of its marks.
func drawMarkSteps(t testing.TB, r *rand.Rand, n int) []markStep {
	var x markedText
	steps := []markStep{{Text: "abcdefgh"}}
	for x.play(t, steps[0]); len(steps) < n; x.play(t, steps[len(steps)-1]) {
		s, last := markStep{At: r.IntN(x.Len() + 1)}, steps[len(steps)-1]
		if marks := x.Marks(); len(marks) > 0 && r.IntN(4) > 0 {
			m := marks[r.IntN(len(marks))]
			s.At = []int{m.From, m.To - 1, m.To}[r.IntN(3)]
		}
		switch d := r.IntN(6); {
		case last.Name == "" && last.N > 0 && d < 4:
			s.At, s.Text = last.At, "x"
		case s.At == x.Len() || d == 0:
			s.Text = "y"
		case d < 3 && len(steps) > 1:
			s.N = 1 + r.IntN(min(2, x.Len()-s.At))
		default:
			s.N = 1 + r.IntN(min(4, x.Len()-s.At))
			kind := [][2]string{{"bold", "B"}, {"bold", "B"}, {"bold", ""}, {"link", "1"}, {"link", "2"}, {"link", ""}}[r.IntN(6)]
			s.Name, s.Text = kind[0], kind[1]
		}
		steps = append(steps, s)
	}
	return steps
}

// playOnPeers returns what the npm packages show after each step of each sequence.
func playOnPeers(t *testing.T, sequences [][]markStep) (peers struct{ Automerge, Loro [][]string }) {
	folder, err := filepath.Abs("../../third_party/crdt-peers")
	if err != nil {
		t.Fatal(err)
	}
	const script = "testdata/marks.mjs"
	for _, file := range []string{filepath.Join(folder, "node_modules", ".lock"), script} { // so that go test's cache notices changes
		if _, err := os.Stat(file); err != nil {
			t.Fatalf("run scripts/peers.sh, which fetches the packages: %v", err)
		}
	}
	in, err := json.Marshal(sequences)
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command("node", "--liftoff-only", script, folder) // optimizing the WebAssembly would take longer than the run
	cmd.Stdin, cmd.Stderr = bytes.NewReader(in), os.Stderr
	out, err := cmd.Output()
	if err == nil {
		err = json.Unmarshal(out, &peers)
	}
	if err != nil {
		t.Fatal(err)
	}
	return peers
}

// typedByRule returns what an insertion should yield: bold from its left neighbour, and a link only between two equal ones.
func typedByRule(before string, s markStep) string {
	rows := strings.Split(before, " ")
	bold, link := "."+rows[1], "."+rows[2]+"."
	typed := []string{s.Text, bold[s.At : s.At+1], "."}
	if link[s.At] == link[s.At+1] {
		typed[2] = link[s.At : s.At+1]
	}
	for i, row := range rows {
		rows[i] = row[:s.At] + typed[i] + row[s.At:]
	}
	return strings.Join(rows, " ")
}

// TestMarksAgainstPeers compares marks with Automerge's and Loro's. The last fixed cases show where they differ. On
// generated sequences, a result on which both agree must be ours too, unless ours follows the rule and theirs does not.
// A sequence ends at its first disagreement.
func TestMarksAgainstPeers(t *testing.T) {
	type steps = []markStep
	cases := []struct {
		name                  string
		steps                 steps
		ours, automerge, loro string // the libraries' results are empty if they equal ours
	}{
		{"end of a link, at the end", steps{{Text: "see_maps"}, {4, 4, "1", "link"}, {At: 7, N: 1}, {At: 7, Text: "_and_more"}},
			"see_map_and_more ................ ....111.........", "", ""},
		{"end of a link, in mid-text", steps{{Text: "abcd"}, {1, 2, "1", "link"}, {At: 2, N: 1}, {At: 2, Text: "x"}}, "abxd .... .1..", "", ""},
		{"start of a link", steps{{Text: "abcd"}, {1, 2, "1", "link"}, {At: 1, N: 1}, {At: 1, Text: "x"}}, "axcd .... ..1.", "", ""},
		{"end of bold", steps{{Text: "abcd"}, {1, 2, "B", "bold"}, {At: 2, N: 1}, {At: 2, Text: "x"}}, "abxd .BB. ....", "", ""},
		{"start of bold", steps{{Text: "abcd"}, {1, 2, "B", "bold"}, {At: 1, N: 1}, {At: 1, Text: "x"}}, "axcd ..B. ....", "", ""},
		{"a shortened link", steps{{Text: "abcd"}, {0, 4, "1", "link"}, {2, 2, "", "link"}, {At: 2, Text: "x"}},
			"abxcd ..... 11...", "", "abxcd ..... 111.."},
		{"bold that began in a deleted link", steps{{Text: "abcd"}, {1, 1, "1", "link"}, {1, 2, "B", "bold"}, {At: 1, N: 1}, {At: 1, Text: "x"}},
			"axcd ..B. ....", "axcd .BB. ....", ""},
		{"bold that ends inside a link", steps{{Text: "abcd"}, {1, 1, "B", "bold"}, {1, 2, "1", "link"}, {At: 2, N: 1}, {At: 2, Text: "x"}},
			"abxd .B.. .1..", "", "abxd .BB. .11."},
	}
	var sequences [][]markStep
	for _, c := range cases {
		sequences = append(sequences, c.steps)
	}
	r := rand.New(rand.NewPCG(4, 2))
	for range 200 {
		sequences = append(sequences, drawMarkSteps(t, r, 10))
	}
	peers := playOnPeers(t, sequences)
	for i, c := range cases {
		var x markedText
		for _, s := range c.steps {
			x.play(t, s)
		}
		last := len(c.steps) - 1
		got := [3]string{x.show(), peers.Automerge[i][last], peers.Loro[i][last]}
		if want := [3]string{c.ours, cmp.Or(c.automerge, c.ours), cmp.Or(c.loro, c.ours)}; got != want {
			t.Errorf("%s: ours, Automerge and Loro give %q, want %q", c.name, got, want)
		}
	}
	agreed, split := 0, 0
	for i := len(cases); i < len(sequences); i++ {
		var x markedText
		for k, s := range sequences[i] {
			before := x.show()
			x.play(t, s)
			ours, automerge, loro := x.show(), peers.Automerge[i][k], peers.Loro[i][k]
			if ours == automerge && ours == loro {
				agreed++
				continue
			}
			if automerge != loro {
				split++
			}
			byRule := s.Name == "" && s.N == 0 && ours == typedByRule(before, s)
			if ours != automerge && ours != loro && !byRule {
				t.Errorf("after %v: ours is %q, Automerge's %q and Loro's %q", sequences[i][:k+1], ours, automerge, loro)
			}
			break
		}
	}
	if t.Logf("all agree after %d steps; the libraries disagree in %d sequences", agreed, split); agreed < 1800 {
		t.Errorf("only %d steps were compared", agreed)
	}
}
