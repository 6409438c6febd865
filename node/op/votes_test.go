package op

import (
	"crypto/ed25519"
	"testing"
)

// TestVotesAreSharedByWholeBytes changes each byte of a vote that a store has signed.
func TestVotesAreSharedByWholeBytes(t *testing.T) {
	s, key := NewStore(1<<20), ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	v := Signature{Key: KeyOf(key), Message: PrecommitMessage(CheckpointID{1}, 2)}
	v.Value = s.SignVote(key, v.Message)
	if len(s.certs.votes.valid) != 1 || !s.VerifyVote(v) || !NewStore(1<<20).VerifyVote(v) {
		t.Fatal("a signed vote is not cached, or not valid")
	}
	for part, bytes := range [][]byte{v.Key[:], v.Value[:], v.Message} {
		for i := range bytes {
			bytes[i] ^= 1
			if s.VerifyVote(v) {
				t.Errorf("a vote is valid with another byte %d in part %d", i, part)
			}
			bytes[i] ^= 1
		}
	}
	if n := len(s.certs.votes.valid); n != 1 {
		t.Errorf("want 1 cached vote, got %d", n)
	}
}
