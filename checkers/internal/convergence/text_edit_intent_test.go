package convergence_test

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
)

// editing plays a request to edit the text and the operation that its host signs. The result delivers that operation.
type editing func(patches, version any, change []any, deps ...*optest.Op) (spread func())

// TestTextEditIntent has host 4 edit the text "one ", and compares what it signs with the requested patches.
func TestTextEditIntent(t *testing.T) {
	front := []any{[]any{0, 0, "two "}}
	for name, c := range map[string]struct {
		detail  string // of the violation; empty if there is none
		checked int
		play    func(s *checktest.Fixture, doc []byte, first *optest.Op, edit editing)
	}{
		"at the front": {"", 1, func(s *checktest.Fixture, doc []byte, first *optest.Op, edit editing) {
			edit(front, nil, checktest.Insertion(doc, first), first)()
		}},
		"behind it": {`from character 0 on (want "one two ", got "two one ")`, 1, func(s *checktest.Fixture, doc []byte, first *optest.Op, edit editing) {
			edit([]any{[]any{4, 0, "two "}}, nil, checktest.Insertion(doc, first), first)()
		}},
		"beyond it": {"0 characters at 5 of a text that has 4", 1, func(s *checktest.Fixture, doc []byte, first *optest.Op, edit editing) {
			edit([]any{[]any{5, 0, "two "}}, nil, checktest.Insertion(doc, first), first)()
		}},
		"in two patches": {"", 1, func(s *checktest.Fixture, doc []byte, first *optest.Op, edit editing) {
			edit([]any{[]any{0, 0, "tw"}, []any{2, 0, "o "}}, nil, checktest.Insertion(doc, first), first)()
		}},
		"the character beside it": {`from character 0 on (want "ne ", got "oe ")`, 1, func(s *checktest.Fixture, doc []byte, first *optest.Op, edit editing) {
			edit([]any{[]any{0, 1, ""}}, nil, []any{7, doc, "body", []any{[]any{1, []any{first.ID[:], 1}, 1}}}, first)()
		}},
		"a version": {"", 1, func(s *checktest.Fixture, doc []byte, first *optest.Op, edit editing) {
			s.Say(3, "edit_text", "text.edit", nil, []any{7, doc, "body", []any{[]any{0, nil, []any{first.ID[:], 0}, "three "}}})
			edit(front, [][]byte{first.ID[:]}, checktest.Insertion(doc, first), first)()
		}},
		"a version, by what is shown now": {"6 of a text that has 4", 1, func(s *checktest.Fixture, doc []byte, first *optest.Op, edit editing) {
			s.Say(3, "edit_text", "text.edit", nil, []any{7, doc, "body", []any{[]any{0, nil, []any{first.ID[:], 0}, "three "}}})
			edit([]any{[]any{6, 0, "two "}}, [][]byte{first.ID[:]}, checktest.Insertion(doc, first), first)()
		}},
		"two before the disk has the first": {"", 2, func(s *checktest.Fixture, doc []byte, first *optest.Op, edit editing) {
			one := edit(front, nil, checktest.Insertion(doc, first), first)
			s.Now += time.Millisecond
			two := edit([]any{[]any{0, 1, ""}}, nil, []any{7, doc, "body", []any{[]any{1, []any{first.ID[:], 0}, 1}}})
			one()
			two()
		}},
		"two after another, the second by what the first was shown": {`from character 0 on (want "wo one ", got "two ne ")`, 2, func(s *checktest.Fixture, doc []byte, first *optest.Op, edit editing) {
			edit(front, nil, checktest.Insertion(doc, first), first)()
			edit([]any{[]any{0, 1, ""}}, nil, []any{7, doc, "body", []any{[]any{1, []any{first.ID[:], 0}, 1}}})()
		}},
		"of somebody who lost her rights": {"9 of a text that has 4", 1, func(s *checktest.Fixture, doc []byte, first *optest.Op, edit editing) {
			s.Say(2, "revoke", "rights.revoke", optest.Revoke(s.Signers[2]))
			edit([]any{[]any{9, 0, "two "}}, nil, checktest.Insertion(doc, first), first)()
		}},
		"a version with an edit that may be invalidated": {"", 1, func(s *checktest.Fixture, doc []byte, first *optest.Op, edit editing) {
			void := s.Say(3, "edit_text", "text.edit", nil, checktest.Insertion(doc, first))
			revokeConcurrently(s, 3, first)
			edit([]any{[]any{9, 0, "two "}}, [][]byte{void.ID[:]}, checktest.Insertion(doc, first), void)()
		}},
		"a version by an author who was revoked later": {"9 of a text that has 4", 1, func(s *checktest.Fixture, doc []byte, first *optest.Op, edit editing) {
			s.Say(2, "revoke", "rights.revoke", optest.Revoke(s.Signers[2]))
			edit([]any{[]any{9, 0, "two "}}, [][]byte{first.ID[:]}, checktest.Insertion(doc, first), first)()
		}},
		"among what is void": {"", 2, func(s *checktest.Fixture, doc []byte, first *optest.Op, edit editing) {
			asks := s.Ask(3, map[string]any{"do": "edit_text", "element": doc, "prop": "body", "patches": []any{[]any{1, 0, "three "}}})
			void := s.Publish(3, asks, s.Signers[2].Write(s.Space, "text.edit", nil, []any{[]any{7, doc, "body", []any{[]any{0, []any{first.ID[:], 0}, []any{first.ID[:], 1}, "three "}}}}, first))
			by := s.Publish(2, s.Ask(2, map[string]any{"do": "revoke"}), s.Signers[1].Write(s.Space, "rights.revoke", optest.Revoke(s.Signers[2]), nil, first))
			edit([]any{[]any{2, 0, "two "}}, nil, []any{7, doc, "body", []any{[]any{0, []any{first.ID[:], 1}, []any{first.ID[:], 2}, "two "}}}, void, by)()
		}},
	} {
		t.Run(name, func(t *testing.T) {
			s := checktest.New(t, checkers.All, nil)
			doc, first := s.Document()
			c.play(s, doc, first, func(patches, version any, change []any, deps ...*optest.Op) func() {
				body := map[string]any{"do": "edit_text", "element": doc, "prop": "body", "patches": patches}
				if version != nil {
					body["version"] = version
				}
				request := s.Ask(4, body)
				w := s.Signers[3].Write(s.Space, "text.edit", nil, []any{change}, deps...)
				s.Sign(4, request, w)
				return func() { s.Spread(4, request, w) }
			})
			v := expect(t, s, ifDetail(c.detail, "text-edit-intent"), c.detail)
			for _, m := range v.Metrics {
				if m.Name == "edits that stand where they were typed" && m.Value != float64(c.checked) {
					t.Errorf("%v edits were looked at, want %d", m.Value, c.checked)
				}
			}
		})
	}
}
