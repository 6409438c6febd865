package script

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
)

// placeAfterNames places steps and assertions after three that give the names $home and $far to elements of two spaces, and $read
// to a view of the second. It returns what became of the last step and of the assertions.
func placeAfterNames(steps []Step, assertions ...Assertion) (Step, []Assertion, error) {
	env := &Env{
		Groups: []string{"ann"}, Spaces: []Space{{Name: "project"}, {Name: "board"}},
		Hosts: []Host{{ID: 1, Group: "ann", Spaces: []string{"project", "board"}}},
	}
	steps = slices.Clone(steps)
	for i := range steps {
		steps[i].By, steps[i].At = "ann", time.Duration(i+1)*time.Second
	}
	steps = slices.Concat([]Step{
		{By: "ann", Do: "create_channel", As: "home"},
		{By: "ann", Do: "create_channel", As: "far", Space: "board"},
		{By: "ann", Do: "list_channels", As: "read", Space: "board"},
	}, steps)
	steps, assertions, err := Place(env, steps, assertions)
	return steps[len(steps)-1], assertions, err
}

func isConflict(err error) bool {
	return err != nil && strings.Contains(err.Error(), "board") && strings.Contains(err.Error(), "project")
}

func TestANameBringsItsSpaceToEveryFieldOfEveryRequest(t *testing.T) {
	for _, r := range requests() {
		for _, f := range r.Fields {
			if r.Name == viewAcross {
				continue
			}
			isTarget := r.Name == "add_link" && f.Name == "to"
			for _, name := range []string{"$far", "$read.0"} {
				with := map[string]any{strings.ToUpper(f.Name): name}
				s, _, err := placeAfterNames([]Step{{Do: r.Name, With: with}})
				if err != nil || s.Space != "board" {
					t.Errorf("%s %v: want the space board, got %q, %v", r.Name, with, s.Space, err)
				}
				mustConflict := !isTarget && (name == "$far" || f.Type == checkers.FieldElement)
				_, _, err = placeAfterNames([]Step{{Do: r.Name, With: with, Space: "project"}})
				if mustConflict && !isConflict(err) {
					t.Errorf("%s %v in project: want a conflict, got %v", r.Name, with, err)
				}
				if !isView(&r) {
					continue
				}
				_, a, err := placeAfterNames(nil, Assertion{View: r.Name, With: with}, Assertion{View: r.Name, With: with, Space: "project"})
				if a[0].Space != "board" || mustConflict && !isConflict(err) {
					t.Errorf("view %s %v: want the space board and a conflict in project, got %q, %v", r.Name, with, a[0].Space, err)
				}
			}
		}
	}
}

func TestEveryFieldThatNamesASpaceHasItsTarget(t *testing.T) {
	for _, r := range requests() {
		for _, f := range r.Fields {
			isItsTarget := func(target checkers.FieldInfo) bool { return target.Name+spaceSuffix == f.Name }
			if f.NamesSpace && !slices.ContainsFunc(r.Fields, isItsTarget) {
				t.Errorf("%s.%s: want the name of another field with %s", r.Name, f.Name, spaceSuffix)
			}
		}
	}
}

func TestANameBringsItsSpaceToEveryPartOfAnAssertion(t *testing.T) {
	const all = "Channel"
	assertions := []Assertion{
		{Query: "$far <-in_channel Message", Equals: 0},
		{View: "list_channels", Field: "elements[id=$far].count", Equals: 0},
		{Query: all, Equals: []any{"$far"}}, {Query: all, OneOf: []any{"$far"}},
		{Query: all, Contains: "$far"}, {Query: all, Lacks: map[string]any{"id": "$far"}},
		{Query: all, ContainsText: "$far"}, {Query: all, LacksText: "$far"}, {Query: all, Matches: "$far"}, {Query: all, LacksMatch: "$far"},
		{Query: all, Below: "$far"}, {Query: all, Above: "$far"}, {Query: all, AtLeast: "$far"}, {Query: all, AtMost: "$far"},
		{Query: all, Lacks: "$read.0"}, {Query: all, Never: "true", Equals: "$read.0"},
	}
	covered := []string{agree} // it has no operand
	for _, a := range assertions {
		covered = append(covered, comparisonsOf(&a)[0].operator)
		_, placed, err := placeAfterNames(nil, a)
		if err != nil || placed[0].Space != "board" {
			t.Errorf("%+v: want the space board, got %q, %v", a, placed[0].Space, err)
		}
		a.Space = "project"
		if _, _, err := placeAfterNames(nil, a); !isConflict(err) {
			t.Errorf("%+v: want a conflict, got %v", a, err)
		}
	}
	for _, operator := range operators() {
		if !slices.Contains(covered, operator) {
			t.Errorf("no case has %s", operator)
		}
	}
}

func TestWhatMayNameAnotherSpace(t *testing.T) {
	type fields = map[string]any
	link := Step{Do: "add_link", With: fields{"from": "$home", "to": "$far"}}
	links := Step{Do: "view_links", With: fields{"element": "$home"}, As: "links"}
	across := func(spaces ...any) Step {
		return Step{Do: viewAcross, With: fields{"spaces": spaces, "view": "view_chat", "channel": "$far"}, As: "across"}
	}
	showsFar := Assertion{View: "view_links", With: fields{"element": "$home"}, Contains: "$far"}
	for name, c := range map[string]struct {
		steps      []Step
		assertions []Assertion
		space      string // of the last step; ignored if it is refused
		refused    string
	}{
		"a link":                     {steps: []Step{link}, space: "project"},
		"a link with a wrong space":  {steps: []Step{{Do: "add_link", With: fields{"from": "$home", "to": "$far", "to_space": "project"}}}, refused: "with.to"},
		"a view of a link":           {steps: []Step{link}, assertions: []Assertion{showsFar}, space: "project"},
		"a view without a link":      {assertions: []Assertion{showsFar}, refused: "contains"},
		"the target that was shown":  {steps: []Step{link, links, {Do: "view_chat", Space: "board", With: fields{"channel": "$links.links.0.element"}}}, space: "board"},
		"a relation":                 {steps: []Step{{Do: "graph_relate", With: fields{"from": "$home", "to": "$far"}}}, refused: "with.to"},
		"an unchecked step":          {steps: []Step{{Do: "view_chat", Space: "project", Unchecked: true, With: fields{"channel": "$far"}}}, space: "project"},
		"a text that was read":       {steps: []Step{{Do: "send_message", With: fields{"channel": "$home", "text": "$read.name"}}}, space: "project"},
		"a number that was read":     {assertions: []Assertion{{Query: "$home", Equals: "$read.count"}}, space: "board"},
		"a user":                     {steps: []Step{{Do: "grant", With: fields{"who": "$ann"}}}, space: "project"},
		"a name of a name":           {steps: []Step{{Do: "send_message", With: fields{"channel": "$far"}, As: "m"}, {Do: "delete_message", With: fields{"message": "$m"}}}, space: "board"},
		"the reply to a step":        {assertions: []Assertion{{Step: "read", Lacks: "$home"}}, refused: "lacks"},
		"a view across":              {steps: []Step{across("board"), {Do: "delete_message", With: fields{"message": "$across.0"}}}, space: "board"},
		"a view across other spaces": {steps: []Step{across("project")}, refused: "with.channel"},
		"a view across two":          {steps: []Step{across("project", "board"), {Do: "delete_message", With: fields{"message": "$across.0"}}}, refused: "say which"},
	} {
		s, _, err := placeAfterNames(c.steps, c.assertions...)
		switch {
		case c.refused != "" && (!isConflict(err) || !strings.Contains(err.Error(), c.refused)):
			t.Errorf("%s: want a conflict with %q, got %v", name, c.refused, err)
		case c.refused == "" && (err != nil || s.Space != c.space):
			t.Errorf("%s: want the space %s, got %q, %v", name, c.space, s.Space, err)
		}
	}
}

func TestATranscribedStepIsSentAsItWasRecorded(t *testing.T) {
	env := &Env{Spaces: []Space{{Name: "project"}, {Name: "board"}}}
	steps := []Step{
		{Do: "create_channel", Space: "project", As: "home"},
		{Do: "create_channel", Space: "board", As: "far"},
		{At: 1, Do: "view_chat", Space: "project", With: map[string]any{"channel": "$far"}},
		{At: 1, Do: "add_link", Space: "project", With: map[string]any{"from": "$home", "to": "$far"}},
	}
	markMisplaced(env, steps)
	placed, _, err := Place(env, steps, nil)
	if err != nil || steps[1].Unchecked || placed[2].Space != "project" || len(placed[3].With) != 2 {
		t.Errorf("got %+v, %v", placed, err)
	}
}
