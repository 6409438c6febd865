package runner

import (
	"bytes"
	"flag"
	"math"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	livejobs "github.com/lifegraph-os/lgos-sim/internal/live/jobs"
	"github.com/lifegraph-os/lgos-sim/internal/models"
	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

var generateOnWebGPU = flag.Bool("generate-on-webgpu", false, "also run the decoders on WebGPU, which takes an emulated adapter many minutes")

// TestTabModels runs the pretrained models in Chromium, on WebGPU and on the CPU, and compares them with the native runner.
func TestTabModels(t *testing.T) {
	if os.Getenv("BROWSER") == "off" || models.RuledOut() != "" {
		t.Skip("BROWSER=off, GPU=off or a build without ONNX Runtime: models are not run in Chromium")
	}
	slow.Skip(t)
	folder := buildWeb(t)
	open := func(t *testing.T, kind string) *tab {
		b := openTab(t, folder, map[string]string{device.CPU: "--disable-gpu", device.WebGPU: "--enable-unsafe-webgpu"}[kind])
		b.options["allowed"] = gpu.ModelJobs()
		b.options["device"] = kind
		b.options["stallSeconds"] = 1200
		return b
	}
	t.Run("downloads", func(t *testing.T) { testTabDownloads(openTab(t, folder, "--disable-gpu")) })
	t.Run("fallback", func(t *testing.T) {
		b := open(t, device.WebGPU)
		b.override("/jobs/onnxruntime-webgpu.wasm.gz", http.NotFound)
		b.agreeWithinTolerance(embeddingJob(gpu.TextEmbed), device.CPU)
	})
	for _, kind := range []string{device.CPU, device.WebGPU} {
		for _, name := range []string{gpu.TextEmbed, gpu.TextEmbedMultilingual} {
			t.Run(kind+"/"+name, func(t *testing.T) { open(t, kind).agreeWithinTolerance(embeddingJob(name), kind) })
		}
		for _, name := range []string{gpu.TextGenerate, gpu.TextInstruct, gpu.SpeechTranslate} {
			if kind == device.CPU || *generateOnWebGPU {
				t.Run(kind+"/"+name, func(t *testing.T) { testTabText(open(t, kind), name, kind) })
			}
		}
	}
}

func modelJob(name string, input []byte) step.Run {
	m, _ := modelstore.ForJob(name)
	return step.Run{Kernel: name, Input: input, Model: m.Manifest()}
}

func embeddingJob(name string, more ...string) step.Run {
	return modelJob(name, gpu.EncodeMessages(append(more, "", "Größe, Граф, 文書 and 🙂 [SEP]")...))
}

// agreeWithinTolerance checks that a kind of device in the tab gives the native runner's embeddings.
func (b *tab) agreeWithinTolerance(job step.Run, kind string) tabResult {
	b.Helper()
	want, work, _, err := b.native.Do(&job) // this also downloads the model for the server
	if err != nil {
		b.Fatal(err)
	}
	got, worst := b.run(job), 0.0
	if len(got.Out) != len(want) || got.Work != work || got.Device != kind {
		b.Fatalf("%d bytes, work %d on %s, error %q; want %d bytes, work %d on %s", len(got.Out), got.Work, got.Device, got.Err, len(want), work, kind)
	}
	wanted := slices.Concat(gpu.DecodeEmbeddings(want)...)
	for i, v := range slices.Concat(gpu.DecodeEmbeddings(got.Out)...) {
		worst = max(worst, math.Abs(float64(v-wanted[i])))
	}
	b.Logf("the components differ by at most %.2g", worst)
	if !(worst <= gpu.EmbeddingTolerance/10) {
		b.Errorf("a component differs by %g, want at most a tenth of the tolerance", worst)
	}
	return got
}

func testTabText(b *tab, name, kind string) {
	job := modelJob(name, gpu.EncodePrompt(4, "What is the capital of France?"))
	if name == gpu.SpeechTranslate {
		sound, err := models.Speak(b.Context(), models.Options{}, "Good morning.")
		if err != nil {
			b.Fatal(err)
		}
		job.Input = gpu.EncodeSpeech(sound.Resample(gpu.SpeechRate).Samples)
	}
	_, _, _, err := b.native.Do(&job) // this also downloads the model for the server
	if err != nil {
		b.Fatal(err)
	}
	got := b.agree(name, job)
	b.Logf("%q", got.Out)
	if len(got.Out) == 0 || got.Device != kind {
		b.Errorf("%d bytes on %s, want a text on %s", len(got.Out), got.Device, kind)
	}
}

func testTabDownloads(b *tab) {
	m, hash := modelstore.Embedding(), Models()[gpu.TextEmbed]
	job := embeddingJob(gpu.TextEmbed, strings.Repeat("a long text ", 300))
	_, _, _, err := b.native.Do(&job) // this also downloads the model for the server
	if err != nil {
		b.Fatal(err)
	}
	fetch, vocabulary := step.Run{Kernel: step.Fetch, Input: hash[:]}, livejobs.ModelsPath+m.Files[0].SHA256
	b.wantFailure(fetch, "the user has not allowed the model "+m.Name)
	b.wantFailure(job, "the user has not allowed the model "+m.Name)
	b.wantDownloads("")
	b.options["allowed"] = []string{gpu.TextEmbed}
	b.override(vocabulary, livejobs.Models(&modelstore.Store{Folder: b.TempDir()}).ServeHTTP)
	b.wantFailure(fetch, "the server does not have the model "+m.Name+"; on the server, run: lgos-sim models fetch text.embed")
	b.override(vocabulary, func(w http.ResponseWriter, _ *http.Request) { w.Write(make([]byte, m.Files[0].Size)) })
	b.wantFailure(job, "vocab.txt is damaged")
	b.override(vocabulary, nil)
	b.wantDownloads(strings.TrimSpace(strings.Repeat("worker.js runner "+m.Files[0].SHA256+" ", 2)))

	b.agree("fetching the model", fetch)
	b.wantDownloads("worker.js runner " + m.Files[0].SHA256 + " " + m.Files[1].SHA256 + " onnxruntime")
	b.agree("invalid input", step.Run{Kernel: gpu.TextEmbed, Model: m.Manifest()})
	got := b.agreeWithinTolerance(job, device.CPU)

	b.options["idleSeconds"] = 100 // other options give another runner, whose worker finds the model in the cache
	if again := b.run(job); !bytes.Equal(again.Out, got.Out) {
		b.Errorf("another worker gives other embeddings, or the error %q", again.Err)
	}
	b.wantDownloads("worker.js runner onnxruntime")
}
