package op

import (
	"reflect"
	"testing"
)

// FuzzCommitRevealArgs checks that the decoders, which see unvalidated arguments, survive any input, and that what they
// accept encodes back to the same value.
func FuzzCommitRevealArgs(f *testing.F) {
	commitment, closing := Commitment{ID{1}, [32]byte{2}}, Closing{ID{1}, []ID{{2}, {3}}}
	reveal := Reveal{ID{1}, []byte("output"), [32]byte{4}}
	for _, args := range [][]byte{commitment.Args(), closing.Args(), reveal.Args(), (&Closing{ID{1}, []ID{{3}, {2}}}).Args(), nil} {
		f.Add(args)
		f.Add(args[:len(args)/2])
	}
	f.Fuzz(func(t *testing.T, args []byte) {
		checkRoundTrip(t, args, CommitmentOf, (*Commitment).Args)
		checkRoundTrip(t, args, ClosingOf, (*Closing).Args)
		checkRoundTrip(t, args, RevealOf, (*Reveal).Args)
	})
}

func checkRoundTrip[T any](t *testing.T, args []byte, decode func([]byte) (T, bool), encode func(*T) []byte) {
	if want, ok := decode(args); ok {
		if got, ok := decode(encode(&want)); !ok || !reflect.DeepEqual(got, want) {
			t.Errorf("%x: got %v, %t; want %v", args, got, ok, want)
		}
	}
}
