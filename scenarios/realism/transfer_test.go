package realism

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
)

var (
	measure = flag.Bool("measure", false, "measure pion or Chromium again, and rewrite its stored medians and the manual's tables")
	update  = flag.Bool("update", false, "rewrite the manual's tables from the stored medians")
)

const (
	mediansFile = "testdata/pion.jsonl"
	manualFile  = "../../docs/reference/figures.md"
	tablesEnd   = "<!-- end: transfer times -->\n"
)

// measured is a line of mediansFile.
type measured struct {
	transfer
	Pion float64 `json:"pion_ms"`
}

// comparison is the median time of a transfer with a real stack and in the model, in ms.
type comparison struct{ stack, model float64 }

// TestTransferTimes checks a beacon's congestion model against pion's stored medians: within 25 % without loss, and within a factor
// of 1.5 at 1 % loss. The manual must show the same figures.
func TestTransferTimes(t *testing.T) {
	if *measure {
		measurePion(t)
	}
	times := map[transfer]comparison{}
	for _, m := range storedMedians(t) {
		times[m.transfer] = comparison{m.Pion, m.modelMillis(t, false, caller)}
	}
	for _, x := range allTransfers() {
		c, ok := times[x]
		t.Logf("%+v: model / pion (ratio), ms: %v", x, c)
		switch {
		case !ok:
			t.Fatalf("%+v has no stored median; run this test with -measure", x)
		case slices.Contains(otherTransfers(), x) && x.Idle == 0:
		case x.Loss == 0:
			within(t, fmt.Sprintf("%+v, ms", x), c.model, c.stack, 0.75, 1.25)
			within(t, fmt.Sprintf("%+v, ms by packets", x), x.modelMillis(t, true, caller), c.stack, 0.75, 1.25)
		case x.Loss == 0.01:
			within(t, fmt.Sprintf("%+v, ms", x), c.model, c.stack, 1/1.5, 1.5)
		}
	}
	checkManual(t, "TransferTimes", transferTables(times))
}

func measurePion(t *testing.T) {
	var lines []byte
	for _, x := range allTransfers() {
		lines = append(lines, must(json.Marshal(measured{x, x.pionMillis(t)}))...)
		lines = append(lines, '\n')
	}
	check(os.WriteFile(mediansFile, lines, 0o644))
}

func storedMedians(t *testing.T) (all []measured) {
	for line := range strings.Lines(string(must(os.ReadFile(mediansFile)))) {
		var m measured
		if err := json.Unmarshal([]byte(line), &m); err != nil {
			t.Fatalf("%s: %v", mediansFile, err)
		}
		all = append(all, m)
	}
	return all
}

// TestStoredMedians measures a few settings again, to notice a version of pion that behaves differently.
func TestStoredMedians(t *testing.T) {
	for _, m := range storedMedians(t) {
		if m.KB == 60 && m.Up == 20 && m.RTT == 100 && m.Loss == 0 {
			within(t, fmt.Sprintf("%+v, stored ms", m.transfer), m.Pion, m.pionMillis(t), 0.95, 1.05)
		}
	}
}

// checkManual compares the manual's tables of a test with the given ones, or rewrites them.
func checkManual(t *testing.T, test, tables string) {
	tablesBegin := "<!-- begin: go test ./scenarios/realism -run " + test + " -measure -->\n"
	before, rest, _ := strings.Cut(string(must(os.ReadFile(manualFile))), tablesBegin)
	shown, after, found := strings.Cut(rest, tablesEnd)
	switch {
	case !found:
		t.Errorf("%s lacks the markers of these tables:\n%s", manualFile, tables)
	case *measure || *update:
		check(os.WriteFile(manualFile, []byte(before+tablesBegin+tables+tablesEnd+after), 0o644))
	case shown != tables:
		t.Errorf("the tables in %s are out of date; run this test with -update to write:\n%s", manualFile, tables)
	}
}

func (c comparison) String() string {
	return fmt.Sprintf("%.0f / %.0f (%.2f)", c.model, c.stack, c.model/c.stack)
}

func (x transfer) connection() string {
	switch {
	case x.Idle > 0:
		return fmt.Sprintf("warm, then idle for %d s", x.Idle)
	case x.Warm:
		return "warm"
	}
	return "new"
}

// ratioRange returns the least and the greatest ratio over the grid's rates and round trips.
func ratioRange(times map[transfer]comparison, loss float64, warm bool, kB int) string {
	var ratios []float64
	for _, x := range gridRows(loss) {
		if x.KB = kB; x.Warm == warm {
			ratios = append(ratios, times[x].model/times[x].stack)
		}
	}
	least, most := fmt.Sprintf("%.2f", slices.Min(ratios)), fmt.Sprintf("%.2f", slices.Max(ratios))
	if least == most {
		return least
	}
	return least + "–" + most
}

// transferTables returns a summary of the grid, and a table of the other settings, in Markdown.
func transferTables(times map[transfer]comparison) string {
	var b strings.Builder
	b.WriteString("\n| Loss, connection |")
	for _, kB := range gridKB {
		fmt.Fprintf(&b, " %d kB |", kB)
	}
	b.WriteString("\n|---|" + strings.Repeat("--:|", len(gridKB)) + "\n")
	for _, loss := range gridLoss {
		for _, warm := range []bool{false, true} {
			fmt.Fprintf(&b, "| %g %%, %s |", 100*loss, transfer{Warm: warm}.connection())
			for _, kB := range gridKB {
				fmt.Fprintf(&b, " %s |", ratioRange(times, loss, warm, kB))
			}
			b.WriteString("\n")
		}
	}
	b.WriteString("\n| Not tuned on | Mbit/s up, down | Round trip | Loss | Connection | Time |\n|---|---|--:|--:|---|--:|\n")
	for _, x := range otherTransfers() {
		data, down := fmt.Sprintf("%d kB", x.KB), "unlimited"
		if x.Message != 0 {
			data += fmt.Sprintf(" in messages of %d B", x.Message)
		}
		if x.Down != 0 {
			down = fmt.Sprint(x.Down)
		}
		fmt.Fprintf(&b, "| %s | %g, %s | %d ms | %g %% | %s | %v |\n", data, x.Up, down, x.RTT, 100*x.Loss, x.connection(), times[x])
	}
	return b.String() + "\n"
}
