package appuser

import "github.com/lifegraph-os/lgos-sim/node/step"

// fileData returns the content of a file of up to some bytes, which has a canary if the workload uses them.
func fileData(s *Session, most int) []byte {
	return append(randomMedia(s, 1+s.Rand().IntN(most)), s.Canary()...)
}

// fetchContent makes a request that fetches content, and calls done if that arrives.
func fetchContent(s *Session, do string, fields Fields, done func()) {
	s.Request(do, fields, func(r *step.Reply) bool {
		state := Decode(r.Body).Text("state")
		if state == "done" {
			done()
		}
		return state != "running"
	})
}
