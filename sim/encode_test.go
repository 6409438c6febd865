package sim

import (
	"reflect"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/steptest"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// TestInputsKeepEveryField fails for a field of node/step that a recording would lose.
func TestInputsKeepEveryField(t *testing.T) {
	for _, in := range steptest.Inputs() {
		for field := range steptest.Vary(in) {
			checkRoundTrip(t, field, in)
		}
	}
}

// A browser may report its usage without a quota, and the tab's recording must still replay.
func TestUsageWithoutQuotaIsKept(t *testing.T) {
	checkRoundTrip(t, "usage alone", &step.Committed{ID: 1, Storage: step.Estimate{Usage: 7}})
}

func checkRoundTrip(t *testing.T, name string, in step.Input) {
	t.Helper()
	const next = "next"
	got, rest, err := ReadInput(append(AppendInput(nil, in), next...))
	if err != nil || string(rest) != next || !reflect.DeepEqual(got, in) {
		t.Fatalf("%s: wrote %+v, read %+v and then %q: %v", name, in, got, rest, err)
	}
}

// TestEveryFieldOfAnEffectIsEncoded fails for a field that digests and replays would not see. Effects have no decoder, so
// it checks that each change of a field gives an encoding of its own.
func TestEveryFieldOfAnEffectIsEncoded(t *testing.T) {
	for _, e := range slices.Concat(steptest.Effects(), steptest.ZeroEffects()) {
		seen := map[string]string{string(appendEffect(nil, e)): "nothing"}
		for field := range steptest.Vary(e) {
			encoded := string(appendEffect(nil, e))
			if other, same := seen[encoded]; same {
				t.Errorf("changing %s gives the same bytes as changing %s, in %+v", field, other, e)
			}
			seen[encoded] = field
		}
	}
}
