package wait

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

func TestEveryReasonHasANameAndAFile(t *testing.T) {
	names := map[string]bool{"": true}
	for r := None + 1; r < reasons; r++ {
		w := Wait{Reason: r, Detail: "x"}.Stated()
		if names[w.Reason] || w.Awaits == "" || w.Text == "" || strings.Contains(w.Text, detailMark) {
			t.Errorf("reason %d needs a name of its own, what it awaits and a text: %+v", r, w)
		}
		names[w.Reason] = true
		if _, err := os.Stat(filepath.Join("..", "..", "..", w.File)); err != nil {
			t.Errorf("%s: %v", w.Reason, err)
		}
		needsPeer := w.Awaits == step.AwaitsPeer || w.Awaits == step.AwaitsConnection
		if needsPeer && !strings.Contains(w.Text, step.PeerMark) {
			t.Errorf("%s does not name its peer", w.Reason)
		}
	}
}
