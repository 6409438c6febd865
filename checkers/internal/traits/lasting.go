package traits

import (
	"slices"
	"strings"
)

// Lasting reports whether a kind of operation is about something in which a later member must be able to take part. It goes
// by the last word of the kind's name. Messages, files, comments, hints, learners' answers and compute tasks are not among these.
func Lasting(kind string) bool {
	if kind == "submit_assignment" || kind == "complete_lesson" || strings.HasPrefix(kind, "compute.") {
		return false
	}
	nouns := strings.Fields(`channel project link feed room member device call
		document op edit blocks section suggestion branch version image
		goal milestone task from event resource dependency
		course module lesson assignment prerequisite
		profile space policy role plan subscription invitation`)
	return kind == "ingest_file" || slices.Contains(nouns, kind[strings.LastIndexByte(kind, '_')+1:])
}
