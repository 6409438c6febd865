package runner

import (
	"bytes"
	"compress/zlib"
	"crypto/sha256"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/input/datasets"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/samples"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/runner/internal/hostile"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/agent"
	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// TestTab runs each kind of job but those of pretrained models through node/browser/jobs in Chromium, and compares it with the native runner.
func TestTab(t *testing.T) {
	if os.Getenv("BROWSER") == "off" {
		t.Skip("BROWSER=off: jobs are not run in Chromium")
	}
	slow.Skip(t)
	folder := buildWeb(t)
	t.Run("files", func(t *testing.T) { testTabFiles(openTab(t, folder)) })
	t.Run("agents", func(t *testing.T) { testTabAgents(openTab(t, folder)) })
	t.Run("failures", func(t *testing.T) { testTabFailures(openTab(t, folder)) })
	t.Run("cpu", func(t *testing.T) { testTabKernels(openTab(t, folder, "--disable-gpu"), device.CPU) })
	t.Run("webgpu", func(t *testing.T) {
		if os.Getenv("GPU") == "off" {
			t.Skip("GPU=off is set")
		}
		testTabKernels(openTab(t, folder, "--enable-unsafe-webgpu"), device.WebGPU)
	})
}

func parseJob(file []byte) step.Run { return step.Run{Kernel: ingest.Job, Input: file} }

func stepJob(s agent.Step) step.Run { return step.Run{Kernel: agent.StepJob, Input: s.Encode()} }

func testTabFiles(b *tab) {
	check := func(name string, file []byte, want ingest.Reason) {
		b.Helper()
		out := b.agree(name, parseJob(file)).Out
		if refused := bytes.Contains(out, []byte("refusal")); refused != (want != "") || !bytes.Contains(out, []byte(want)) {
			b.Errorf("%s gives %.300q, want the refusal %q", name, out, want)
		}
	}
	b.runAll()
	b.wantDownloads("")
	check("HTML", []byte(samples.HTML), "")
	check("DOCX", samples.DOCX(), "")
	b.wantDownloads("worker.js runner markup")
	pdf := samples.PDFOf(samples.PlainPage + samples.ListAndTable + samples.Picture)
	check("PDF", pdf, "")
	b.wantDownloads("pdfium")

	check("a long page", bytes.Repeat([]byte("<p>Some <b>bold</b> words in a line."), 2000), "")
	lines := strings.Repeat("(The ridge is mapped, and the rope is long enough for it.) Tj 0 -2 Td ", 300)
	check("a long PDF", samples.PDFOf("BT /R 1.5 Tf 72 700 Td "+lines+"ET"), "")
	check("the deepest HTML", bytes.Repeat([]byte("<div>"), ingest.MaxNesting-2), "")
	check("deeper HTML", bytes.Repeat([]byte("<div>"), 2000), "")
	check("HTML that cannot be flattened", bytes.Repeat([]byte("<sub>"), 2000), ingest.TooDeep)
	check("no bytes", nil, ingest.Truncated)
	check("half a DOCX", samples.DOCX()[:700], ingest.Truncated)
	check("a damaged PDF", []byte("%PDF-1.4\nnothing\n%%EOF"), ingest.Damaged)
	check("a scan", samples.PDFOf(samples.Picture), ingest.Scan)
	// The tests of package parsers fail if the data folder is there but has no documents.
	data, _ := datasets.Folder()
	documents, _ := filepath.Glob(filepath.Join(data, "documents", "*.*"))
	b.Logf("the data folder has %d documents", len(documents))
	for _, name := range documents {
		file, err := os.ReadFile(name)
		if err != nil {
			b.Fatal(err)
		}
		b.agree(filepath.Base(name), parseJob(file))
	}
	var packed bytes.Buffer
	z, _ := zlib.NewWriterLevel(&packed, zlib.BestSpeed)
	z.Write(make([]byte, ingest.MaxMemory))
	z.Close()
	check("a PDF bomb", samples.FilteredPDF("/Filter/FlateDecode", packed.String()), ingest.OutOfMemory)
}

func testTabAgents(b *tab) {
	view := threadOf("The migration test blocks the release.", "Why does it fail?", "Please update the changelog by Friday.")
	last, _, _ := drive(b.T, "summary", guest.Map{"channel": []byte("c"), "thread": []byte("t")}, view, classify)
	for n := range len(last.Answers) + 1 {
		s := last
		s.Answers = s.Answers[:n]
		b.agree(fmt.Sprint("summary, step ", n), stepJob(s))
	}
	b.wantDownloads(fmt.Sprintf("worker.js runner %x", last.Agent))
	last.Fuel = 1_000_000
	b.agree("summary with little fuel", stepJob(last))
	for _, name := range agents.Names() { // a tab takes their validity on trust
		hash := agents.Hash(name)
		b.agree(name, stepJob(agent.Step{Agent: hash[:], Args: guest.Encode(guest.Map{}), Fuel: agent.DefaultFuel}))
	}
	b.agree("an unknown agent", stepJob(agent.Step{Agent: make([]byte, 32), Fuel: 1000}))
	b.agree("not a step", step.Run{Kernel: agent.StepJob, Input: []byte("?")})

	modules := hostile.Modules()
	for _, name := range slices.Sorted(maps.Keys(modules)) {
		hash := sha256.Sum256(modules[name])
		b.agree(name, stepJob(agent.Step{Agent: hash[:], Fuel: 10_000_000, Args: []byte("?"), Answers: [][]byte{[]byte("!")}}))
	}
	zero, far := hostile.Const(0), hostile.Const(1<<20)
	lowest, minusOne := hostile.Code{0x41, 0x80, 0x80, 0x80, 0x80, 0x78}, hostile.Code{0x41, 0x7f}
	nan := hostile.Code{0x43, 0, 0, 0, 0, 0x43, 0, 0, 0, 0, 0x95} // 0/0
	// Values that stay on the operand stack during a call make frames that overflow the browser's stack, but not wazero's.
	wide := slices.Concat(bytes.Repeat(hostile.Code{0x3f, 0, 0xad}, 700), hostile.Call(hostile.Extra), bytes.Repeat([]byte{0x7c}, 699))
	for name, c := range map[string]struct {
		module []byte
		want   agent.Failure
	}{
		"unreachable":       {assemble(hostile.Code{0x00}), agent.Trapped},
		"division by zero":  {assemble(zero, zero, hostile.Code{0x6d, 0x1a}), agent.Trapped},
		"remainder by zero": {assemble(zero, zero, hostile.Code{0x6f, 0x1a}), agent.Trapped},
		"overflow":          {assemble(lowest, minusOne, hostile.Code{0x6d, 0x1a}), agent.Trapped},
		"converting NaN":    {assemble(nan, hostile.Code{0xa8, 0x1a}), agent.Trapped},
		"converting ∞":      {assemble(hostile.Code{0x43, 0, 0, 0x80, 0x7f, 0xa8, 0x1a}), agent.Trapped},
		"a far load":        {assemble(far, hostile.Code{0x28, 0, 0, 0x1a}), agent.Trapped},
		"a far fill":        {assemble(far, zero, hostile.Const(8), hostile.Code{0xfc, 11, 0}), agent.Trapped},
		"a far read":        {assemble(hostile.Drop(hostile.Call(hostile.Read, minusOne, hostile.Const(8)))), agent.Trapped},
		"the bits of NaN":   {assemble(zero, nan, hostile.Code{0x38, 0, 0}, hostile.Call(hostile.Finish, zero, hostile.Const(4))), ""},
		"all memory":        {assemble(hostile.Drop(hostile.Grow(agent.MaxMemory>>16 - 1))), ""},
		"one page more":     {assemble(hostile.Drop(hostile.Grow(agent.MaxMemory >> 16))), agent.OutOfMemory},
		"wide frames":       {assemble(hostile.Drop(wide)), agent.TooDeep},
		"a typed select":    {assemble(zero, far, zero, hostile.Code{0x1c, 1, 0x7f, 0x1a}), ""},
		"a call that fails": {hostile.Source{Import: "wasi_snapshot_preview1.fd_tell", Body: hostile.Call(hostile.Finish, zero, hostile.Call(hostile.Extra, zero, zero))}.Assemble(), ""},
		"a type error":      {assemble(hostile.Code{0x6a}), agent.BadModule},
		"a mistyped import": {hostile.Source{Import: "wasi_snapshot_preview1.proc_exit"}.Assemble(), agent.BadModule},
	} {
		got := b.agree(name, stepJob(agent.Step{Agent: b.host(c.module), Fuel: 10_000_000, Args: []byte("?")}))
		if o, err := agent.DecodeOutcome(got.Out); err != nil || o.Failure != c.want {
			b.Errorf("%s gives %q (%v), want the failure %q", name, got.Out, err, c.want)
		}
	}
}

// testTabFailures checks that a failure of the host fails one job, says why, and leaves the next job unharmed.
func testTabFailures(b *tab) {
	page := parseJob([]byte(samples.HTML))
	for _, c := range []struct {
		path    string
		handler http.HandlerFunc
		says    string
	}{
		{"/jobs/worker.js", http.NotFound, "worker.js could not be loaded"},
		{"/jobs/runner.wasm.gz", http.NotFound, "run scripts/web.sh"},
		{"/jobs/markup.wasm.gz", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "<html>") }, "markup.wasm.gz could not be read"},
		{"/jobs/markup.wasm.gz", serveGzip([]byte("no module")), "the worker crashed"},
	} {
		b.override(c.path, c.handler)
		b.wantFailure(page, c.says)
		b.override(c.path, nil)
	}
	b.agree("after the failures", page)

	hash := agents.Hash("summary")
	summary := stepJob(agent.Step{Agent: hash[:], Fuel: 1000})
	b.override(agentPath(hash), http.NotFound) // this must not become the outcome that the module is refused
	b.wantFailure(summary, "status 404")
	b.override(agentPath(hash), serveGzip(assemble()))
	b.wantFailure(summary, "another SHA-256")

	var starts atomic.Int32
	b.options["idleSeconds"] = 0
	b.override("/jobs/worker.js", func(w http.ResponseWriter, r *http.Request) {
		starts.Add(1)
		http.ServeFile(w, r, filepath.Join(b.folder, r.URL.Path))
	})
	for deadline := time.Now().Add(5 * time.Minute); starts.Load() < 2; b.agree("after a pause", parseJob(nil)) {
		if time.Now().After(deadline) {
			b.Fatal("an idle worker does not end")
		}
	}
	delete(b.options, "idleSeconds")

	// A download that never ends stands for any hang. On a busy machine a job may also be stopped before it gets that far.
	var hung atomic.Bool
	b.override("/jobs/markup.wasm.gz", func(_ http.ResponseWriter, r *http.Request) {
		hung.Store(true)
		<-r.Context().Done()
	})
	for seconds := 2; seconds <= 64; seconds *= 2 {
		b.options["stallSeconds"] = seconds
		hung.Store(false)
		b.wantFailure(page, fmt.Sprintf("stopped after %d s without progress", seconds))
		if hung.Load() && bytes.Equal(b.run(parseJob(nil)).Out, Ingest(nil).Encode()) {
			return
		}
	}
	b.Error("no job succeeds after one that hung")
}

func testTabKernels(b *tab, want string) {
	r := rand.New(rand.NewPCG(4, 7))
	for _, k := range gpu.All() {
		var list []step.Run
		for _, size := range []int{3, 700, 20_000} {
			list = append(list, step.Run{Kernel: k.Name, Input: k.Random(r, size), Model: k.Model})
		}
		for i, got := range b.runAll(list...) {
			input := list[i].Input
			out, work, _ := k.Reference(input)
			right := bytes.Equal(got.Out, out) || k.Floats && MayRound(k, input) && k.Close(input, got.Out, out)
			// A GPU that rounds differently leaves the other floating-point jobs to the CPU.
			placed := got.Device == want || k.Floats && !MayRound(k, input) && got.Device == device.CPU
			if !right || !placed || got.Work != work {
				b.Errorf("%s, input %d: on %q, work %d, error %q; want the reference's output on %q, work %d",
					k.Name, i, got.Device, got.Work, got.Err, want, work)
			}
		}
		b.agree(k.Name+" with invalid input", step.Run{Kernel: k.Name, Input: []byte{1}, Model: k.Model})
	}
	b.wantDownloads("worker.js runner")
	b.agree("an unknown kernel", step.Run{Kernel: "sort"})
	hash := Models()[gpu.Classify]
	b.agree("fetching a model", step.Run{Kernel: step.Fetch, Input: hash[:]})
	b.agree("fetching nothing", step.Run{Kernel: step.Fetch, Input: make([]byte, 32)})
}
