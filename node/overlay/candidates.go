package overlay

import (
	"slices"
	"strings"
)

// dropCandidates removes ICE candidates from a session description until it has at most limit bytes, or none is left. A
// host with many network interfaces has more than a signal holds. The least useful go first, and among equals the last.
func dropCandidates(sdp string, limit int) string {
	size := len(sdp)
	if size <= limit {
		return sdp
	}
	lines := slices.Collect(strings.Lines(sdp))
	for rank := range notCandidate {
		for i := len(lines) - 1; i >= 0 && size > limit; i-- {
			if rankOf(lines[i]) == rank {
				size, lines[i] = size-len(lines[i]), ""
			}
		}
	}
	return strings.Join(lines, "")
}

// lineRank orders the lines of a description by how much a connection needs them.
type lineRank int

const (
	rtcpCandidate lineRank = iota // a data channel has only component 1
	tcpCandidate
	hostCandidate
	publicCandidate // reflexive or relayed
	notCandidate
)

// rankOf classifies a line. A candidate's fields are foundation, component, transport, priority, address, port, "typ" and
// type (RFC 8839, 5.1).
func rankOf(line string) lineRank {
	switch f := strings.Fields(line); {
	case !strings.HasPrefix(line, "a=candidate:") || len(f) < 8:
		return notCandidate
	case f[1] != "1":
		return rtcpCandidate
	case !strings.EqualFold(f[2], "udp"):
		return tcpCandidate
	case f[7] == "host":
		return hostCandidate
	}
	return publicCandidate
}
