package workload

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/models/wav"
)

func TestCallsReadTheirClip(t *testing.T) {
	files := map[string][]byte{
		"second.wav": wav.Encode(wav.Sound{Rate: 8000, Samples: make([]float32, 8000)}),
		"long.wav":   wav.Encode(wav.Sound{Rate: 8000, Samples: make([]float32, 88_000)}),
		"text.wav":   []byte("not a sound"),
	}
	seat := Seat{Host: 1, Spaces: [][32]byte{{1}}, Role: "member", Device: "laptop"}
	env := testEnv(0)
	env.Open = func(name string) ([]byte, error) { return files[name], nil }
	env.Groups["people"] = []Seat{seat}
	seat.Device = ""
	env.Groups["bare"] = []Seat{seat}
	for _, c := range []struct{ group, job, file, wantError string }{
		{"people", gpu.SpeechTranslate, "", ""},
		{"people", gpu.SpeechTranslateBase, "second.wav", ""},
		{"bare", "", "", ""},
		{"people", gpu.SpeechTranslate, "long.wav", "file: long.wav: it lasts 11.00 s"},
		{"people", gpu.SpeechTranslate, "text.wav", "file: text.wav: "},
		{"people", "", "second.wav", "file: only a translation reads it"},
		{"people", "whisper", "", "translate: "},
		{"bare", gpu.SpeechTranslate, "", "groups: host 1 has no device"},
	} {
		err := startCalls(&Calls{Groups: []string{c.group}, Operations: 1, Translate: c.job, File: c.file}, env)
		if (err == nil) != (c.wantError == "") || err != nil && !strings.HasPrefix(err.Error(), c.wantError) {
			t.Errorf("%+v: got the error %v", c, err)
		}
	}
}

// startCalls validates a workload, and makes its first client.
func startCalls(c *Calls, env *Env) error {
	_, err := c.Deeds()
	if err != nil {
		return err
	}
	scripts, err := c.Scripts(env, rand.New(rand.NewPCG(1, 1)))
	if err != nil {
		return err
	}
	_, err = New(scripts[0])
	return err
}
