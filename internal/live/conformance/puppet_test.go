package conformance

import (
	"reflect"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// puppet is the process of the targets in Go. testdata/puppet.mjs is the same for a tab.
type puppet struct {
	firstPage step.Page
	script    script
	// request returns the script that a Request starts. Other inputs are passed to report.
	request func(*step.Request) script
	report  func(step.Input)
}

func (p *puppet) FirstPage() step.Page  { return p.firstPage }
func (p *puppet) Inspect(string) []byte { return nil }

func (p *puppet) Step(_ step.Now, in step.Input, out *step.Effects) {
	r, isRequest := in.(*step.Request)
	if isRequest {
		p.script = p.request(r)
	} else {
		kept := reflect.New(reflect.TypeOf(in).Elem()) // the environment reuses the struct
		kept.Elem().Set(reflect.ValueOf(in).Elem())
		p.report(kept.Interface().(step.Input))
	}
	if len(p.script) > 0 {
		for _, e := range p.script[0] {
			if d, ok := e.(*step.Dial); ok {
				out.NextConn = d.Conn + 1
			}
			out.List = append(out.List, e)
		}
		p.script = p.script[1:]
	}
	if isRequest {
		out.Reply(r.ID, step.Shown, nil)
	}
}
