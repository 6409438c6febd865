package runner

import (
	"crypto/sha256"
	"errors"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// TestTextJobs follows a node: it fetches the model that the release announces, and runs a job with it.
func TestTextJobs(t *testing.T) {
	for name, input := range map[string][]byte{gpu.TextEmbed: gpu.EncodeMessages("hello"), gpu.TextGenerate: gpu.EncodePrompt(4, "hello")} {
		r, calls, sum := New(device.NewCPU()), 0, Models()[name]
		r.Infer = func(job string, _ []byte) ([]byte, error) { calls++; return []byte(job), nil }
		manifest, work, exact, err := r.Do(&step.Run{Kernel: step.Fetch, Input: sum[:]})
		if err != nil || !exact || sha256.Sum256(manifest) != sum || len(manifest) > 1024 || work < 90e6 {
			t.Fatalf("%s: fetched %q with work %d, exact %v: %v", name, manifest, work, exact, err)
		}
		for range 2 {
			out, work, exact, err := r.Do(&step.Run{Kernel: name, Input: input, Model: manifest})
			if string(out) != name || work == 0 || exact || err != nil || calls != 1 {
				t.Errorf("%s: got %q with work %d, exact %v, after %d calls: %v", name, out, work, exact, calls, err)
			}
		}
		for _, bad := range []step.Run{{Kernel: name, Input: input, Model: manifest[1:]}, {Kernel: name, Input: input[:3], Model: manifest}} {
			_, work, exact, err := r.Do(&bad)
			if _, invalid := errors.AsType[*gpu.InputError](err); !invalid || work != 0 || !exact || r.Err() != nil {
				t.Errorf("%s: a bad job has work %d, exact %v: %v; the runner reports %v", name, work, exact, err, r.Err())
			}
		}
	}
}

func TestMissingModelIsReported(t *testing.T) {
	r, calls, missing, sum := New(device.NewCPU()), 0, errors.New("no model"), Models()[gpu.TextEmbed]
	r.Infer = func(string, []byte) ([]byte, error) { calls++; return nil, missing }
	manifest, _, _, _ := r.Do(&step.Run{Kernel: step.Fetch, Input: sum[:]})
	for _, text := range []string{"a", "b"} {
		if _, _, _, err := r.Do(&step.Run{Kernel: gpu.TextEmbed, Input: gpu.EncodeMessages(text), Model: manifest}); err != missing || r.Err() != missing || calls != 1 {
			t.Errorf("got %v after %d calls; the runner reports %v", err, calls, r.Err())
		}
	}
}
