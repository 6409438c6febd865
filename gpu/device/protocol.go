package device

import "github.com/lifegraph-os/lgos-sim/internal/run/submission"

// A program and its GPU worker take turns, with one JSON value each. The first exchange is a hello and a welcome, and every
// later one a request and a reply. The data of a submission is in shared memory: first what is uploaded, then what was read.

// hello asks the worker to open an adapter.
type hello struct {
	Adapter  string `json:"adapter,omitempty"` // as in Options
	ListOnly bool   `json:"list_only,omitempty"`
}

type welcome struct {
	Adapters []Info `json:"adapters"`
	Opened   Info   `json:"opened"`
	Error    string `json:"error,omitempty"` // why it opened none; the worker then exits
}

type request struct {
	submission.Commands
	Memory int `json:"memory"` // the size of the shared memory, which only grows
}

type reply struct {
	Phases Phases `json:"phases,omitzero"`
	Error  string `json:"error,omitempty"` // the library refused a command, and would refuse it again
}
