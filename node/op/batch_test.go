package op

import (
	"bytes"
	"crypto/ed25519"
	"fmt"
	"slices"
	"testing"
)

// countingVerifier notes the size of each batch.
type countingVerifier struct{ batches []int }

func (v *countingVerifier) Verify(batch []Signature) (valid []bool) {
	v.batches = append(v.batches, len(batch))
	for i := range batch {
		valid = append(valid, batch[i].Valid())
	}
	return valid
}

// TestVerifierChangesNoResult opens valid, forged and malformed operations with and without a Verifier.
func TestVerifierChangesNoResult(t *testing.T) {
	identity := ed25519.NewKeyFromSeed(bytes.Repeat([]byte{1}, ed25519.SeedSize))
	device := ed25519.NewKeyFromSeed(bytes.Repeat([]byte{2}, ed25519.SeedSize))
	body := (&Draft{Kind: "test.kind"}).Body()
	first := Header{Format: 1, Device: KeyOf(device), Seq: 1, Clock: 2, Schema: 1, Deps: []ID{{1}},
		Identity: KeyOf(identity), Certificate: Certify(identity, KeyOf(device))}
	uncertified, second := first, first
	uncertified.Certificate = Certify(device, KeyOf(device))
	second.Seq = 2
	second.Prev = ID{2}
	encoded := [][]byte{
		Sign(uncertified, body, device), Sign(first, body, device), Sign(first, body, identity), []byte("malformed"),
		Sign(second, body, identity), Sign(second, body, device), Sign(second, body, device), Sign(uncertified, body, identity),
	}
	results := func(s *Store) (all []string) {
		for _, b := range encoded {
			o, err := s.Open(b)
			if err != nil {
				all = append(all, err.Error())
			} else {
				all = append(all, fmt.Sprintf("%x with serial %d", o.ID, o.Serial))
			}
		}
		return all
	}
	want := results(NewStore(1 << 20))
	for preload, batches := range map[bool][]int{true: {11}, false: {2, 2, 2, 1, 1, 2}} {
		s, v := NewStore(1<<20), &countingVerifier{}
		s.VerifyWith(v)
		if preload {
			s.Preload(encoded)
		}
		got := results(s)
		if !slices.Equal(got, want) || !slices.Equal(v.batches, batches) {
			t.Errorf("with Preload: %t: got %q in batches of %v, want %q in %v", preload, got, v.batches, want, batches)
		}
	}
}
