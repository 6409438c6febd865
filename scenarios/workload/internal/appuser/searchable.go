package appuser

import (
	"hash/fnv"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
)

// Searchable returns the fields of a request in which each text of prose is rare enough for the checkers to search for it.
// Equal texts of one instant stay equal, so that requests which are meant to collide still do.
func Searchable(now time.Duration, do string, fields Fields) Fields {
	return rewriteProse(do, fields, func(text string) string {
		if checkers.IsSearchable(text) || strings.TrimSpace(text) == "" {
			return text
		}
		hash := fnv.New64a()
		hash.Write([]byte(text))
		r := rand.New(rand.NewPCG(hash.Sum64(), uint64(now)))
		if strings.TrimFunc(text, isCoeditorToken) != "" {
			return text + newToken(r)
		}
		for !checkers.IsSearchable(text) { // the checker intent can follow only characters that are typed once
			text += string(rune(firstToken + r.IntN(tokenCount)))
		}
		return text
	})
}

func isCoeditorToken(c rune) bool { return firstToken <= c && c < firstToken+tokenCount }
