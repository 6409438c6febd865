package explain

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// byzantineAction is a deviation from the protocol, as the host that took it reported it.
type byzantineAction struct {
	kind string
	send int32 // index of the packet that carries it among the effects of its step, or noPacket
}

const noPacket = -1

// byzantineActionIn returns the kind of the Byzantine action that a step took with the packet at an index, or "" if
// there is none.
func (t *trace) byzantineActionIn(step, send int32) string {
	for _, l := range t.byzantineActions[step] {
		if l.send == send {
			return l.kind
		}
	}
	return ""
}

func (w *storyBuilder) byzantine(h sim.HostID) bool {
	return h != 0 && w.x.view != nil && w.x.view.Liar(h)
}

// peer names another host in a sentence.
func (w *storyBuilder) peer(h sim.HostID) string {
	if w.byzantine(h) {
		return "Byzantine " + hostName(h)
	}
	return hostName(h)
}

// byzantineHosts returns the Byzantine hosts that act, send or relay in a story.
func (w *storyBuilder) byzantineHosts(story []Line) (hosts []sim.HostID) {
	for _, l := range story {
		for _, h := range slices.Concat([]sim.HostID{l.Host}, l.From, l.via) {
			if w.byzantine(h) {
				hosts = append(hosts, h)
			}
		}
	}
	slices.Sort(hosts)
	return slices.Compact(hosts)
}

// byzantineHosts says which hosts of the story are Byzantine, or returns "" if none is.
func (r *Report) byzantineHosts() string {
	switch len(r.byzantine) {
	case 0:
		return ""
	case 1:
		return listed(r.byzantine) + " is Byzantine"
	}
	return listed(r.byzantine) + " are Byzantine"
}

// byzantineMark names the line's Byzantine action, or returns "" if it has none.
func (l *Line) byzantineMark() string {
	if l.byzantine == "" {
		return ""
	}
	return "[Byzantine action: " + l.byzantine + "]"
}
