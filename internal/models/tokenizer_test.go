package models

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

const (
	smallVocabulary = "[UNK]\n[CLS]\n[SEP]\nun\n##aff\n##able\ne\n!\n中\n"
	smallMerges     = "#version: 0.2\na a\nĠ b\naa aa\nĠb a\n"
)

// smallBPE returns a vocab.json for smallMerges. The ids 0 to 255 are the bytes.
func smallBPE() []byte {
	ids := map[string]int{"aa": 256, "Ġb": 257, "aaaa": 258, "Ġba": 259}
	for b, r := range byteRunes() {
		ids[string(r)] = b
	}
	b, _ := json.Marshal(ids)
	return b
}

func TestWordPiece(t *testing.T) {
	w, err := newWordPiece([]byte(smallVocabulary))
	if err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]string{
		"": "1 2", "UnAffable!É中": "1 3 4 5 7 6 8 2", "unaffx e": "1 0 6 2", "un\u200b\xffaff": "1 3 4 2", "e e e e e unaffable": "1 6 6 6 6 6 3 2",
	} {
		if got := numbers(w.encode(text, 8)); got != want {
			t.Errorf("%q: got %s, want %s", text, got, want)
		}
	}
}

func TestByteBPE(t *testing.T) {
	b, err := newByteBPE(smallBPE(), []byte(smallMerges))
	if err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]string{"aaaaaaa": "258 256 97", "a  baa": "97 32 257 256", "a  ": "97 32 32", " ba's": "259 39 115"} {
		if got := numbers(b.encode(text)); got != want {
			t.Errorf("%q: got %s, want %s", text, got, want)
		}
	}
	if got := b.decode([]int64{0xE4, 0xB8, 'a', 0xFF, 0xFF}); got != "\uFFFDa\uFFFD\uFFFD" {
		t.Errorf("incomplete characters are decoded as %+q", got)
	}
}

func FuzzWordPiece(f *testing.F) {
	f.Add([]byte(smallVocabulary), "UnAffable!É中 \xff")
	f.Fuzz(func(t *testing.T, vocabulary []byte, text string) {
		w, err := newWordPiece(vocabulary)
		if err != nil {
			return
		}
		all, cut := w.encode(text, 1<<30), w.encode(text, 8)
		if n := len(cut) - 1; len(cut) != min(len(all), 8) || !slices.Equal(cut[:n], all[:n]) || cut[0] != w.start || cut[n] != w.end {
			t.Errorf("the tokens %v are truncated to %v", all, cut)
		}
	})
}

func FuzzByteBPE(f *testing.F) {
	f.Add(smallBPE(), []byte(smallMerges), "aaa  ba's\n\n 12\u00a0🎉 ")
	f.Fuzz(func(t *testing.T, vocabulary, merges []byte, text string) {
		b, err := newByteBPE(vocabulary, merges)
		if err != nil || slices.Contains(b.single[:], -1) {
			return
		}
		if got := b.decode(b.encode(text)); !utf8.ValidString(got) || utf8.ValidString(text) && got != text {
			t.Errorf("%q comes back as %q", text, got)
		}
	})
}

func FuzzTextInput(f *testing.F) {
	f.Add(gpu.EncodeMessages("a", strings.Repeat("b", 9)))
	f.Add(gpu.EncodePrompt(3, "é"))
	f.Fuzz(func(t *testing.T, input []byte) {
		for _, job := range gpu.ModelJobs() {
			work, err := gpu.TextWork(job, input)
			if bad, ok := errors.AsType[*gpu.InputError](err); err != nil && (!ok || bad.Kernel != job) || err == nil && work == 0 {
				t.Errorf("%s: work %d, %v", job, work, err)
			}
		}
	})
}
