package catalog

import (
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
)

// ingestDay gives most hosts a device, since parsing needs one. Ingestion has no rules of its own, so the Byzantine
// member attacks the links between documents and other elements. It covers INGEST-1.
func ingestDay() Scenario {
	s := withOldHosts(workday("ingest-day", "Users ingest HTML and DOCX files, some of them broken. A file must give the same document on every host.", "ingest", 48))
	for i, g := range s.Groups {
		if g.Kernel == wire.Newest {
			s.Groups[i].Device = "laptop"
		} else if g.Liar != nil {
			s.Groups[i].Liar = &Liar{Spec: &byzantine.RuleBreaker{App: "links"}}
		}
	}
	return s
}
