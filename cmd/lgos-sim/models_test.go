package main

import (
	"encoding/hex"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/models"
	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

func needModels(t *testing.T) {
	if why := models.RuledOut(); why != "" {
		t.Skip(why)
	}
}

// withoutModels makes this a machine that has no model and no hub, and returns its folder of models.
func withoutModels(t *testing.T) string {
	folder := t.TempDir()
	t.Setenv(modelstore.FolderVariable, folder)
	t.Setenv("HF_HUB_OFFLINE", "1")
	return folder
}

// mustRefuse runs a command line that must end with a setup error that contains all parts.
func mustRefuse(t *testing.T, args []string, parts ...string) {
	t.Helper()
	code, out, errs := command(t, args...)
	said := strings.Join(strings.Fields(errs), " ")
	if code != exitUsage || slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(said, part) }) {
		t.Errorf("lgos-sim %s: exit %d, want %d and %q:\n%s%s", strings.Join(args, " "), code, exitUsage, parts, out, errs)
	}
}

// checkReplayWithoutModel runs a scenario, then takes the model and ONNX Runtime away. Its plan must give the same digest,
// verdicts and plan as before, while a new run must be a setup error.
func checkReplayWithoutModel(t *testing.T, scenario, job string) {
	dir := filepath.Join(t.TempDir(), "run")
	must(t, "run", scenario, "--device", "cpu", "--out", dir)
	first, err := results.Load(dir)
	if err != nil {
		t.Fatal(err)
	}
	again := []string{"run", scenario, "--device", "cpu", "--out", filepath.Join(t.TempDir(), "again")}
	withoutModels(t)
	mustRefuse(t, again, "HF_HUB_OFFLINE", "lgos-sim models fetch "+job)
	t.Setenv("LGOS_ORT", filepath.Join(dir, "absent"))
	mustRefuse(t, again, "no ONNX Runtime", "lgos-sim devices")
	if _, err := results.Load(again[len(again)-1]); err == nil {
		t.Error("a run without its model left a record")
	}

	if text := must(t, "replay", dir); !strings.Contains(text, first.Digest) {
		t.Errorf("the replay does not have the digest %s:\n%s", first.Digest, text)
	}
	text, err := os.ReadFile(filepath.Join(dir, results.PlanName))
	if err != nil {
		t.Fatal(err)
	}
	plan, err := scenarios.ReadPlan(results.PlanName, text)
	if err != nil {
		t.Fatal(err)
	}
	o, err := plan.Run(scenarios.Settings{Workers: 2})
	if err != nil {
		t.Fatal(err)
	}
	if why := recordDifference(first, &o.Record); why != "" {
		t.Error(why)
	}
	if job != gpu.SpeechTranslate && !strings.Contains(string(text), "device: reference") { // nobody verifies a user's own job
		t.Error("the checkers asked for no reference output")
	}
}

func TestEmbeddingsReplayWithoutTheModel(t *testing.T) {
	needModels(t)
	checkReplayWithoutModel(t, "embeddings", gpu.TextEmbed)
}

// TestGenerationReplaysWithoutTheModel runs text.generate as public and as private tasks.
func TestGenerationReplaysWithoutTheModel(t *testing.T) {
	slow.Skip(t) // the model has 354 MB
	needModels(t)
	file := filepath.Join(t.TempDir(), "generation.yaml")
	scenario := fmt.Sprintf(`duration: 16s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: workers, count: 4, role: member, device: desktop}
work:
  - {kind: tasks, workers: [workers], requesters: [ann], tasks: 3, size: 4, kernels: [text.generate]}
steps:
  - {at: 7s, by: ann, do: submit_task, with: {kernel: text.generate, input: "%s", quorum: 2, workers: 2}, reply: shown}
`, hex.EncodeToString(gpu.EncodePrompt(4, "The build is")))
	if err := os.WriteFile(file, []byte(scenario), 0o644); err != nil {
		t.Fatal(err)
	}
	if got := must(t, "models", "generate", "Could someone review my pull request before Friday? It only changes", "--tokens", "6"); !strings.HasSuffix(got, "changes the way I see it.\n") {
		t.Errorf("models generate printed %q", got)
	}
	checkReplayWithoutModel(t, file, gpu.TextGenerate)
}

func TestModelsCommand(t *testing.T) {
	needModels(t)
	file := filepath.Join(t.TempDir(), "messages.txt")
	if err := os.WriteFile(file, []byte("\ufeffPizza at noon?\r\n\rCI is red \x1b[2J\rMy puppy chewed a shoe"), 0o644); err != nil {
		t.Fatal(err)
	}
	for want, args := range map[string][]string{
		`^ 0\.\d\d  3: CI is red �\[2J\n$`:        {"search", "CI failure", file, "--top", "1"},
		`^billing 0\.\d\d\n$`:                     {"route", "I want my money back", "access=passwords and signing in", "billing=invoices, payments and refunds"},
		`^(\[([-0-9.e]+,){383}[-0-9.e]+\]\n){2}$`: {"embed", "one", "two"},
	} {
		if got := must(t, append([]string{"models"}, args...)...); !regexp.MustCompile(want).MatchString(got) {
			t.Errorf("models %s printed %q", args[0], got)
		}
	}
}

func TestModelsCommandErrors(t *testing.T) {
	store, m := modelstore.Store{Folder: withoutModels(t)}, modelstore.Embedding()
	if got := must(t, "models"); strings.Count(got, "not downloaded") != len(modelstore.All()) || !strings.Contains(got, store.Folder) {
		t.Errorf("models printed\n%s", got)
	}
	path := store.Path(m, m.Files[0])
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte("ok\n"+strings.Repeat("a", 5000)), 0o644); err != nil {
		t.Fatal(err)
	}
	for want, args := range map[string][]string{
		"it has 5003 bytes, not 231508": {"list"},
		"HF_HUB_OFFLINE is set":         {"fetch", m.Name},
		`there is no model "gpt5"`:      {"fetch", "gpt5"},
		":2: the line has 5000 bytes":   {"search", "q", path},
		"--top 0":                       {"search", "q", path, "--top", "0"},
		"takes a query and a file":      {"search", "q"},
		"is not LABEL=DESCRIPTION":      {"route", "text", "billing"},
		"--tokens 300":                  {"generate", "a", "--tokens", "300"},
		`unknown command "remove"`:      {"remove"},
	} {
		mustRefuse(t, append([]string{"models"}, args...), want)
	}
}

// TestRuledOut checks that GPU=off leaves a scenario out, and that a missing model does not.
func TestRuledOut(t *testing.T) {
	listed := func() (bool, string) {
		_, out, errs := command(t, "list", "--names", "--runnable")
		return slices.Contains(strings.Fields(out), "embeddings"), errs
	}
	withoutModels(t)
	if found, _ := listed(); found != (models.RuledOut() == "") {
		t.Errorf("without its model, embeddings is listed: %v", found)
	}
	t.Setenv("GPU", "off")
	if found, note := listed(); found || !regexp.MustCompile(`left out \d+ scenarios? \([^)]*embeddings`).MatchString(note) {
		t.Errorf("with GPU=off, embeddings is listed: %v; the note is %q", found, note)
	}
	var note strings.Builder
	jobs, err := (&runFlags{all: true}).listJobs(&note, nil)
	if err != nil || note.Len() == 0 || slices.ContainsFunc(jobs, func(j job) bool { return j.scenario.Name == "embeddings" }) {
		t.Errorf("run --all has %d jobs (%v), and says %q", len(jobs), err, &note)
	}
}

// TestNamedEmbeddingReplaysWithoutTheModel runs a scenario with a model from the hub, and then with the same in a folder.
func TestNamedEmbeddingReplaysWithoutTheModel(t *testing.T) {
	needModels(t)
	slow.Skip(t)
	store, err := modelstore.FromEnvironment("")
	if err != nil {
		t.Fatal(err)
	}
	m, dir := modelstore.Embedding(), t.TempDir()
	write := func(name, embedding string) string {
		const rest = `
duration: 16s
groups: [{name: ann, count: 1, role: owner}, {name: workers, count: 3, role: member, device: laptop}]
work: [{kind: tasks, workers: [workers], requesters: [ann], tasks: 3, size: 2, kernels: [text.embed]}]
`
		path := filepath.Join(dir, name+".yaml")
		err := os.WriteFile(path, []byte("embedding: "+embedding+rest), 0o644)
		if err != nil {
			t.Fatal(err)
		}
		return path
	}
	must(t, "run", write("hub", "{pooling: cls, model: "+m.Name+"@"+m.Revision+"}"), "--device", "cpu", "--out", filepath.Join(dir, "hub"))
	link := filepath.Join(dir, "my model")
	err = os.Symlink(filepath.Join(store.Folder, "named", m.Revision, m.Name), link)
	if err != nil {
		t.Fatal(err)
	}
	folder := write("folder", "{folder: my model}")
	must(t, "run", folder, "--device", "cpu", "--out", filepath.Join(dir, "folder"))

	withoutModels(t)
	os.Remove(link)
	must(t, "replay", filepath.Join(dir, "hub"))
	must(t, "replay", filepath.Join(dir, "folder"))
	mustRefuse(t, []string{"run", folder, "--device", "cpu"}, "tokenizer.json", "layout of Transformers.js")
	mustRefuse(t, []string{"check", write("both", "{model: a/b, folder: c}")}, "either model or folder")
}

func TestTranslateCommand(t *testing.T) {
	needModels(t)
	slow.Skip(t)
	said, heard := filepath.Join(t.TempDir(), "said.wav"), filepath.Join(t.TempDir(), "heard.wav")
	must(t, "models", "speak", "The report is ready.", "--out", said)
	first := must(t, "models", "translate", said, "--out", heard)
	second := must(t, "models", "translate", heard)
	if !strings.Contains(first, "report is ready") || second != first {
		t.Errorf("the speech gives %q, and the translation's speech %q", first, second)
	}
	mustRefuse(t, []string{"models", "translate", said, "--out", said}, "would replace the recording")
	mustRefuse(t, []string{"models", "translate", said, "--model", "huge"}, "tiny, base or small")
	mustRefuse(t, []string{"models", "translate", "models.go"}, "models.go: it is not a WAV file")
	t.Setenv("PATH", "")
	mustRefuse(t, []string{"models", "translate", said, "--out", heard}, "apt-get install espeak-ng")
}
