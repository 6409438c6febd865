package spec

import (
	"regexp"
	"strconv"

	"github.com/lifegraph-os/lgos-sim/internal/input/textfile"
)

// storyComment is how the releases up to v0.6 began a story, when a scenario had no key for its seed.
var storyComment = regexp.MustCompile(`(?m)^# Until its bug is fixed, this fails with seed (\d+):`)

// seedInComment returns the seed of such a story, or 0 for any other file. At another seed the story may pass with its bug.
func seedInComment(file []byte) uint64 {
	text, _ := textfile.Decode(file) // it has been parsed
	m := storyComment.FindSubmatch(text)
	if m == nil {
		return 0
	}
	seed, err := strconv.ParseUint(string(m[1]), 10, 64)
	if err != nil {
		return 0
	}
	return seed
}
