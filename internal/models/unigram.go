package models

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/rivo/uniseg"
)

const (
	metaspace      = "▁" // SentencePiece's visible space
	unknownPenalty = 10  // below the score of the rarest piece
	maxPiece       = 256 // bytes; longer pieces are never chosen
	maxReplacement = 256 // bytes that a normalizer may put in place of one match
)

// unigram is SentencePiece's model that splits a word into the pieces with the greatest sum of scores.
type unigram struct {
	pieces  map[string]piece
	unknown piece
	longest int // in bytes
}

type piece struct {
	id    int64
	score float64
}

// newUnigram reads a list of [piece, score]. No text has the special pieces.
func newUnigram(vocabulary []byte, unknown int64, special []string) (*unigram, error) {
	var entries [][2]any
	err := json.Unmarshal(vocabulary, &entries)
	if err != nil {
		return nil, fmt.Errorf("model: vocab must be a list of [piece, score]: %w", err)
	}
	u := &unigram{pieces: make(map[string]piece, len(entries)), unknown: piece{id: unknown}}
	for id, entry := range entries {
		text, isText := entry[0].(string)
		score, isNumber := entry[1].(float64)
		if !isText || !isNumber {
			return nil, fmt.Errorf("model: vocab[%d] is not [piece, score]", id)
		}
		u.pieces[text] = piece{int64(id), score}
		u.longest = min(max(u.longest, len(text)), maxPiece)
		u.unknown.score = min(u.unknown.score, score-unknownPenalty)
	}
	for _, text := range special {
		delete(u.pieces, text)
	}
	return u, nil
}

// encode is the Viterbi algorithm. A run of characters without a piece is one unknown token.
func (u *unigram) encode(word string) (tokens []int64) {
	type path struct {
		piece   // the last one, with the score of the whole path
		from    int
		reached bool
	}
	best := make([]path, len(word)+1) // by the offset at which they end
	extend := func(from, to int, p piece) {
		p.score += best[from].score
		if !best[to].reached || p.score > best[to].score {
			best[to] = path{p, from, true}
		}
	}
	for from := range word {
		_, size := utf8.DecodeRuneInString(word[from:])
		for to := from + size; to <= min(from+u.longest, len(word)); to++ {
			p, known := u.pieces[word[from:to]]
			if known {
				extend(from, to, p)
			}
		}
		_, known := u.pieces[word[from:from+size]]
		if !known || size > u.longest {
			extend(from, from+size, u.unknown)
		}
	}
	for at := len(word); at > 0; at = best[at].from {
		id := best[at].id
		if id != u.unknown.id || len(tokens) == 0 || tokens[len(tokens)-1] != id {
			tokens = append(tokens, id)
		}
	}
	slices.Reverse(tokens)
	return tokens
}

// metaspaceWords makes spaces visible, and begins a word at each.
func metaspaceWords(text string, addPrefix bool) (words []string) {
	parts := strings.Split(strings.ReplaceAll(text, " ", metaspace), metaspace)
	for i, part := range parts {
		switch {
		case i > 0 || addPrefix && part != "":
			words = append(words, metaspace+part)
		case part != "":
			words = append(words, part)
		}
	}
	return words
}

// charsMap is SentencePiece's normalizer: a double-array trie from characters to offsets in a list of replacements.
type charsMap struct {
	trie         []byte // of u32
	replacements []byte // each ends with a zero byte
}

func newCharsMap(table []byte) (*charsMap, error) {
	if len(table) < 4 || uint64(binary.LittleEndian.Uint32(table)) > uint64(len(table)-4) {
		return nil, errors.New("normalizer: precompiled_charsmap is cut short")
	}
	end := 4 + int(binary.LittleEndian.Uint32(table))
	return &charsMap{table[4:end], table[end:]}, nil
}

// apply replaces short grapheme clusters as a whole, and otherwise each character, as Hugging Face's tokenizers do.
func (m *charsMap) apply(text string) string {
	const longCluster = 6 // bytes
	var b strings.Builder
	for clusters := uniseg.NewGraphemes(text); clusters.Next(); {
		cluster := clusters.Str()
		replacement, found := m.find(cluster)
		if found && len(cluster) < longCluster {
			b.Write(replacement)
			continue
		}
		for _, r := range cluster {
			replacement, found = m.find(string(r))
			if found {
				b.Write(replacement)
			} else {
				b.WriteRune(r)
			}
		}
	}
	return b.String()
}

// find returns the replacement for the shortest prefix of a text that has one.
func (m *charsMap) find(text string) ([]byte, bool) {
	const leafBit, valueBit = 1 << 8, 1 << 31
	unit := func(at uint32) uint32 {
		if uint64(at) >= uint64(len(m.trie)/4) {
			return valueBit
		}
		return binary.LittleEndian.Uint32(m.trie[4*at:])
	}
	offset := func(u uint32) uint32 { return u >> 10 << (u & (1 << 9) >> 6) }
	at := offset(unit(0))
	for _, c := range []byte(text) {
		at ^= uint32(c)
		u := unit(at)
		if c == 0 || u&(valueBit|0xFF) != uint32(c) {
			break
		}
		at ^= offset(u)
		start := int(unit(at) &^ valueBit)
		if u&leafBit != 0 && start < len(m.replacements) {
			rest := m.replacements[start:]
			replacement, _, _ := bytes.Cut(rest[:min(len(rest), maxReplacement)], []byte{0})
			return replacement, true
		}
	}
	return nil, false
}
