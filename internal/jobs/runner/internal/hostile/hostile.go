// Package hostile assembles small agents that try to exceed what the sandbox and the node allow. Scenarios run them by
// name, like the built-in agents.
package hostile

import "slices"

// Prefix starts the name of every hostile agent.
const Prefix = "hostile/"

// Modules returns the hostile agents, by name. Those that make host calls send their arguments as the request, so a
// scenario can try any request with them.
func Modules() map[string][]byte {
	const page = 64 << 10
	var (
		buffer   = slices.Concat(Const(0), Call(Read, Const(0), Const(page))) // pushes the arguments, or the last answer
		keepArgs = slices.Concat(Call(Read, Const(0), Const(page)), Code{0x21, 0})
		args     = slices.Concat(Const(0), Code{0x20, 0})
	)
	relay := func(call byte) Code {
		return slices.Concat(Drop(Call(call, buffer)), Call(Finish, buffer))
	}
	flood := func(call byte) Code { return slices.Concat(keepArgs, Forever(Drop(Call(call, args)))) }
	sources := map[string]Source{
		"endless-loop":   {Body: Forever()},
		"fill-loop":      {Body: Forever(Const(0), Const(1), Const(page), Code{0xfc, 11, 0})},
		"memory-bomb":    {Body: Forever(Drop(Grow(64)))},
		"deep-recursion": {Body: Call(Extra)},
		"wild-pointer":   {Body: Call(Log, Const(page-1), Const(2))},
		"huge-output":    {Body: slices.Concat(Drop(Grow(1)), Call(Finish, Const(0), Const(page+1)))},
		"log-flood":      {Body: Forever(Call(Log, Const(0), Const(1000)))},
		"socket":         {Import: "wasi_snapshot_preview1.sock_connect", Body: Drop(Call(Extra, Const(3), Const(0)))}, // beyond WASI
		"future-format":  {Entry: "lgos_agent_2"},
		"query":          {Body: relay(Query)},
		"propose":        {Body: relay(Propose)},
		"infer":          {Body: relay(Infer)},
		"query-flood":    {Body: flood(Query)},
		"proposal-flood": {Body: flood(Propose)},
	}
	modules := map[string][]byte{}
	for name, s := range sources {
		modules[Prefix+name] = s.Assemble()
	}
	return modules
}
