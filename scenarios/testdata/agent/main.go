// This agent counts the threads of a channel, and posts the number.
package main

import (
	"fmt"

	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
)

func main() {}

//go:wasmexport lgos_agent_1
func run() { guest.Run(count) }

func count(args guest.Map) (any, error) {
	view, err := guest.Query("view_chat", guest.Map{"channel": args.Bytes("channel")})
	if err != nil {
		return nil, err
	}
	text := fmt.Sprintf("%s: %d threads", args.Text("label"), len(view.Maps("threads")))
	_, err = guest.Propose("send_message", guest.Map{"channel": args.Bytes("channel"), "text": text})
	return text, err
}
