package kept

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/prose"
)

func TestOnlyASummaryMayCutATextAtItsLimit(t *testing.T) {
	const titleLength = 4
	for _, c := range []struct {
		isCut bool
		shown string
		want  bool
	}{{true, "Bläu", true}, {true, "Blä", false}, {false, "Bläu", false}} {
		token := &prose.Token{Kind: &prose.Kind{}, Text: "Bläue"}
		x := &view{texts: map[label]bool{{token.Element, c.shown}: true}}
		x.cutsTitles = c.isCut
		if got := x.shows(token, &prose.Fate{}, titleLength); got != c.want {
			t.Errorf("%+v: got %t", c, got)
		}
	}
}
