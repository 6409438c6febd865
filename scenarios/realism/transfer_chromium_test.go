package realism

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const (
	chromiumFile = "testdata/chromium.jsonl"

	// tabWarmUpKB opens the window for the largest transfer. With much more, a burst overflows a socket's buffer on a busy machine.
	tabWarmUpKB  = 300
	leastTabRuns = 5
)

// tabMedian is a line of chromiumFile.
type tabMedian struct {
	transfer
	Chromium float64 `json:"chromium_ms"`
}

// trial is one transfer of testdata/chromium.mjs, on a connection of its own.
type trial struct {
	RTT      int     `json:"rtt_ms"`
	Loss     float64 `json:"loss"`
	WarmUp   []int   `json:"warm_up"` // sizes of messages
	Pause    int64   `json:"pause_ms"`
	Messages []int   `json:"messages"`
}

// tabGrid returns rows of transfers of one message. Their round trips are long, because Chromium runs in real time.
func tabGrid() (rows [][]transfer) {
	for _, rtt := range []int{200, 400} {
		for _, idle := range []int{0, 10} {
			var row []transfer
			for _, kB := range []int{16, 60, 200} {
				row = append(row, transfer{KB: kB, RTT: rtt, Warm: true, WarmUp: tabWarmUpKB, Idle: idle, Message: 200_000})
			}
			rows = append(rows, row)
		}
	}
	return rows
}

// otherTabTransfers cover slow start, the burst that each message gets, and loss.
func otherTabTransfers() []transfer {
	return []transfer{
		{KB: 16, RTT: 400},
		{KB: 60, RTT: 400},
		{KB: 300, RTT: 400},
		{KB: 60, RTT: 400, Warm: true, WarmUp: tabWarmUpKB, Message: 4000},
		{KB: 200, RTT: 200, Loss: 0.01},
		{KB: 16, RTT: 200, Loss: 0.05},
		{KB: 60, RTT: 200, Loss: 0.05},
	}
}

// TestTabTransfers checks a tab's congestion model against Chromium's stored medians: within 25 % without loss, and within a
// factor of 1.5 with it. The manual must show the same figures.
func TestTabTransfers(t *testing.T) {
	all := append(slices.Concat(tabGrid()...), otherTabTransfers()...)
	if *measure {
		measureChromium(t, all)
	}
	times := map[transfer]comparison{}
	for line := range bytes.Lines(must(os.ReadFile(chromiumFile))) {
		var m tabMedian
		check(json.Unmarshal(line, &m))
		times[m.transfer] = comparison{m.Chromium, m.modelMillis(t, false)}
	}
	for _, x := range all {
		switch c, ok := times[x]; {
		case !ok:
			t.Fatalf("%+v has no stored median; run this test with -measure", x)
		case x.Loss == 0:
			within(t, fmt.Sprintf("%+v, ms", x), c.model, c.stack, 0.75, 1.25)
			within(t, fmt.Sprintf("%+v, ms by packets", x), x.modelMillis(t, true), c.stack, 0.75, 1.25)
		default:
			within(t, fmt.Sprintf("%+v, ms", x), c.model, c.stack, 1/1.5, 1.5)
			within(t, fmt.Sprintf("%+v, ms by packets", x), x.modelMillis(t, true), c.stack, 1/1.5, 1.5)
		}
	}
	checkManual(t, "TabTransfers", tabTables(times))
}

func (x transfer) trials() []trial {
	one := trial{RTT: x.RTT, Loss: x.Loss, Pause: x.pause().Milliseconds(), Messages: x.messages(x.KB)}
	if x.Warm {
		one.WarmUp = x.messages(x.warmUpKB())
	}
	return slices.Repeat([]trial{one}, max(leastTabRuns, int(x.runs())))
}

// runChromium runs a script that reads and writes JSON.
func runChromium(t *testing.T, script string, input, output any) {
	cmd := exec.CommandContext(t.Context(), "node", must(filepath.Abs(script)))
	cmd.Dir = t.TempDir()
	cmd.Stdin = bytes.NewReader(must(json.Marshal(input)))
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%v: %v; scripts/setup.sh installs Chromium and playwright-core", cmd, err)
	}
	check(json.Unmarshal(out, output))
}

func measureChromium(t *testing.T, all []transfer) {
	var trials []trial
	for _, x := range all {
		trials = append(trials, x.trials()...)
	}
	var times []float64
	runChromium(t, "testdata/chromium.mjs", trials, &times)
	var lines bytes.Buffer
	for _, x := range all {
		own := times[:len(x.trials())]
		times = times[len(own):]
		slices.Sort(own)
		t.Logf("%+v: %.0f ms", x, own)
		check(json.NewEncoder(&lines).Encode(tabMedian{x, math.Round(10*own[len(own)/2]) / 10}))
	}
	check(os.WriteFile(chromiumFile, lines.Bytes(), 0o644))
}

// tabTables returns a table of the grid and one of the other settings, in Markdown.
func tabTables(times map[transfer]comparison) string {
	var b strings.Builder
	b.WriteString("\n| One message: round trip, connection | 16 kB | 60 kB | 200 kB |\n|---|--:|--:|--:|\n")
	for _, row := range tabGrid() {
		fmt.Fprintf(&b, "| %d ms, %s | %v | %v | %v |\n", row[0].RTT, row[0].connection(), times[row[0]], times[row[1]], times[row[2]])
	}
	b.WriteString("\n| Data | Messages | Round trip | Loss | Connection | Time |\n|---|--:|--:|--:|---|--:|\n")
	for _, x := range otherTabTransfers() {
		fmt.Fprintf(&b, "| %d kB | %d | %d ms | %g %% | %s | %v |\n", x.KB, len(x.messages(x.KB)), x.RTT, 100*x.Loss, x.connection(), times[x])
	}
	return b.String() + "\n"
}
