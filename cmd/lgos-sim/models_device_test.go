//go:build linux && amd64 && !lean

package main

import (
	"encoding/json"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/scenarios/bench"
)

// useSwiftShader makes Chromium's software renderer the only Vulkan driver. The provider refuses Debian 12's lavapipe.
func useSwiftShader(t *testing.T) {
	if os.Getenv("BROWSER") == "off" {
		t.Skip("BROWSER=off: the WebGPU provider is not run on Chromium's SwiftShader")
	}
	drivers, _ := filepath.Glob("/usr/lib*/chromium*/vk_swiftshader_icd.json")
	ofChrome, _ := filepath.Glob("/opt/google/chrome*/vk_swiftshader_icd.json")
	if drivers = append(drivers, ofChrome...); len(drivers) == 0 {
		t.Fatal("Chromium's vk_swiftshader_icd.json is missing: run scripts/setup.sh, or do without: BROWSER=off")
	}
	useDriver(t, drivers[0])
}

func useDriver(t *testing.T, file string) {
	t.Setenv("VK_DRIVER_FILES", file)
	t.Setenv("VK_ICD_FILENAMES", file) // for older loaders
}

func TestModelsOnSwiftShader(t *testing.T) {
	slow.Skip(t) // a token takes a fifth of a second
	needModels(t)
	useSwiftShader(t)
	embed := func(kind string) (components []float64) {
		for line := range strings.Lines(must(t, "models", "embed", "--device", kind, "Pizza?", "CI is red since this morning")) {
			var vector []float64
			if err := json.Unmarshal([]byte(line), &vector); err != nil {
				t.Fatal(err)
			}
			components = append(components, vector...)
		}
		return components
	}
	got, want := embed("webgpu"), embed("cpu")
	within := func(a, b float64) bool { return math.Abs(a-b) <= gpu.EmbeddingTolerance }
	if len(want) != 2*gpu.EmbeddingSize || !slices.EqualFunc(got, want, within) || slices.Equal(got, want) {
		t.Errorf("want embeddings that differ from the CPU's only in their last bits, got\n%v and\n%v", got, want)
	}

	card, saved := filepath.Join(t.TempDir(), "card.yaml"), filepath.Join(t.TempDir(), "table.json")
	text := must(t, "bench", "gpu", "--kernel", "text.embed", "--size", "1", "--device", bench.Provider, "--save-profile", card)
	if profile := contentOf(t, card); !strings.Contains(profile, "device: onnx-webgpu}") || !strings.Contains(text, " close\n") {
		t.Errorf("want the provider's time, with an output that is close:\n%s%s", text, profile)
	}

	must(t, "bench", "gpu", "--kernel", "matmul.f32", "--size", "5000", "--device", bench.Provider, "--json="+saved)
	var table bench.GPUTable
	if err := json.Unmarshal([]byte(contentOf(t, saved)), &table); err != nil {
		t.Fatal(err)
	}
	if len(table.Peers) != 1 || table.Peers[0].Device != bench.Provider || table.Rows[0].VsProvider <= 0 {
		t.Errorf("want the provider's MatMul beside the CPU:\n%s", table)
	}
}

func TestTheProviderWithoutADriverIsOneLine(t *testing.T) {
	needModels(t)
	useDriver(t, filepath.Join(t.TempDir(), "absent.json"))
	code, _, errs := command(t, "models", "embed", "--device", "webgpu", "one")
	if code != exitUsage || !strings.Contains(errs, "Failed to get a WebGPU adapter") || strings.Count(errs, "\n") != 1 {
		t.Errorf("exit %d:\n%s", code, errs)
	}
	mustRefuse(t, []string{"models", "embed", "--device", "tpu", "one"}, "give cpu, webgpu or auto")
	mustRefuse(t, []string{"models", "worker"}, "only lgos-sim itself starts this command")
}
