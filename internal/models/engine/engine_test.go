package engine

import (
	"bytes"
	"errors"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/models"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// The cards that the test binary stands in for, as a worker that computes on the CPU.
const (
	sound     = "sound"
	coarse    = "coarse"    // its first output is a little off
	crashing  = "crashing"  // in the second job after the check
	forgetful = "forgetful" // it returns zeros from that job on
)

func TestMain(m *testing.M) {
	if os.Getenv(workerVariable) == "" {
		os.Exit(m.Run())
	}
	card, runs := os.Args[1], 0
	err := serve(&models.Provider{}, func(runtime models.Runtime) models.Runtime {
		return func(file []byte, inputNames, outputNames []string) (models.Session, error) {
			session, err := runtime(file, inputNames, outputNames)
			return func(inputs ...models.Tensor) ([]models.Tensor, error) {
				runs++
				outputs, err := session(inputs...)
				switch {
				case err != nil:
				case card == coarse:
					outputs[0].Floats[0] *= 1.01
				case card == crashing && runs > 2:
					self, _ := os.FindProcess(os.Getpid())
					self.Signal(syscall.SIGABRT)
					time.Sleep(time.Minute)
				case card == forgetful && runs > 2:
					clear(outputs[0].Floats)
				}
				return outputs, err
			}, err
		}
	})
	if err != nil {
		os.Exit(1)
	}
}

// machine is a model on a machine with an adapter and a card, and what the model has said.
type machine struct {
	*chosen
	said []string
}

func newMachine(t *testing.T, job, kind, card string, adapter device.Info, noAdapter error) *machine {
	if why := models.RuledOut(); why != "" {
		t.Skip(why)
	}
	m := &machine{}
	say := func(line string) { m.said = append(m.said, line) }
	m.chosen = Open(t.Context(), Options{Worker: []string{os.Args[0], card}}, job, kind, say).(*chosen)
	m.adapter = func(Options) (device.Info, error) { return adapter, noAdapter }
	t.Cleanup(m.Close)
	return m
}

func asSimulated(t *testing.T, job string, input []byte) []byte {
	out, err := models.Do(t.Context(), models.Options{}, job, input)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func TestWithoutADriverTheCPUComputesAfterOneLine(t *testing.T) {
	m := newMachine(t, gpu.TextEmbed, device.Auto, sound, device.Info{}, errors.New("a Vulkan driver is missing"))
	input := gpu.EncodeMessages("one", "two words", "and a third text")
	for range 2 {
		got, err := m.Do(input)
		if err != nil || !bytes.Equal(got, asSimulated(t, gpu.TextEmbed, input)) {
			t.Errorf("the embeddings are not those of a simulation (error: %v)", err)
		}
	}
	if want := "text.embed runs on the CPU: a Vulkan driver is missing"; strings.Join(m.said, "\n") != want {
		t.Errorf("want %q, got %q", want, m.said)
	}
}

func TestChoiceOfAGPU(t *testing.T) {
	slow.Skip(t) // each case loads the model up to three times
	input := gpu.EncodeMessages("one", "two words")
	for _, c := range []struct {
		kind, card string
		software   bool
		onGPU      bool   // at the end
		says       string // the only line, or the error if the kind is webgpu
	}{
		{device.Auto, sound, false, true, ""},
		{device.Auto, sound, true, false, "is a software renderer"},
		{device.Auto, coarse, false, false, "off the CPU's"},
		{device.Auto, crashing, false, false, "process died (SIGABRT: abort)"},
		{device.Auto, forgetful, false, false, "is zero or not finite"},
		{device.CPU, sound, false, false, ""},
		{device.WebGPU, sound, true, true, ""},
		{device.WebGPU, coarse, false, false, "off the CPU's"},
		{device.WebGPU, crashing, false, true, "process died (SIGABRT: abort)"},
	} {
		m := newMachine(t, gpu.TextEmbed, c.kind, c.card, device.Info{Software: c.software}, nil)
		for range 3 {
			got, err := m.Do(input)
			if err != nil && c.kind == device.WebGPU {
				m.said = append(m.said, err.Error())
				break
			}
			if off := EmbeddingDifference(got, asSimulated(t, gpu.TextEmbed, input)); err != nil || !(off <= gpu.EmbeddingTolerance) {
				t.Errorf("%+v: the embeddings are off by %g (error: %v)", c, off, err)
			}
		}
		said := strings.Join(m.said, "\n")
		_, onGPU := m.model.(*gpuModel)
		if onGPU != c.onGPU || !strings.Contains(said, c.says) || (said == "") != (c.says == "") || strings.Contains(said, "\n") {
			t.Errorf("%+v: it is on the GPU: %t, and said %q", c, onGPU, said)
		}
		m.Close()
	}
}

// The coarse card changes no token of the text.
func TestAGeneratorIsCheckedByItsLogits(t *testing.T) {
	slow.Skip(t) // the model has 354 MB
	input := gpu.EncodePrompt(4, "The build is")
	for card, lines := range map[string]int{sound: 0, coarse: 1} {
		m := newMachine(t, gpu.TextGenerate, device.Auto, card, device.Info{}, nil)
		got, err := m.Do(input)
		if err != nil || !bytes.Equal(got, asSimulated(t, gpu.TextGenerate, input)) || len(m.said) != lines {
			t.Errorf("a %s card gave %q, and said %q (error: %v)", card, got, m.said, err)
		}
		m.Close()
	}
}

func TestAMissingModelIsNoFailureOfTheGPU(t *testing.T) {
	m := newMachine(t, gpu.TextEmbed, device.Auto, sound, device.Info{}, nil)
	m.opts.Folder = t.TempDir()
	t.Setenv("HF_HUB_OFFLINE", "1")
	_, err := m.Do(gpu.EncodeMessages("one"))
	if err == nil || !strings.Contains(err.Error(), "lgos-sim models fetch text.embed") || len(m.said) > 0 {
		t.Errorf("the error is %v, and it said %q", err, m.said)
	}
}
