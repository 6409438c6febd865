package appuser

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestWithTokens(t *testing.T) {
	token := regexp.MustCompile(` #[A-Z]{10}`)
	paragraph := editorNode("paragraph", Fields{"type": "text", "text": `say "text":"hi"`}, Fields{"type": "text", "text": "again"})
	r := rand.New(rand.NewPCG(1, 2))
	var all []string
	for _, c := range []struct {
		do     string
		fields Fields
		want   int
	}{
		{"create_task", Fields{"title": "Paint", "status": "todo"}, 1},
		{"create_task", Fields{"title": strings.Repeat("a", 200)}, 0},
		{"set_profile", Fields{"name": "Ann", "about": ""}, 1},
		{"create_document", Fields{"title": "Notes", "content": editorJSON(editorNode("doc", paragraph))}, 3},
		{"build_course", Fields{"title": "Go", "lessons": []Fields{{"module": "a", "title": "b"}, {"module": "a", "title": "c"}}}, 3},
		{"add_link", Fields{"label": "source"}, 0},
	} {
		before := fmt.Sprint(c.fields)
		after := fmt.Sprint(WithTokens(r, c.do, c.fields))
		tokens := token.FindAllString(after, -1)
		if len(tokens) != c.want || token.ReplaceAllString(after, "") != before || fmt.Sprint(c.fields) != before {
			t.Errorf("%s: want a copy of %s with %d tokens, got %s", c.do, before, c.want, after)
		}
		all = append(all, tokens...)
	}
	slices.Sort(all)
	if len(slices.Compact(slices.Clone(all))) != len(all) {
		t.Errorf("the tokens are not unique: %v", all)
	}
}
