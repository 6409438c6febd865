// This agent uses libraries that link WASI's calls for files and sockets.
package main

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"text/template"
	"time"
	_ "time/tzdata"

	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
)

func main() {}

//go:wasmexport lgos_agent_1
func run() { guest.Run(render) }

func render(guest.Map) (any, error) {
	_, err := os.ReadDir(".")
	if err == nil {
		return nil, errors.New("the agent has a folder")
	}
	tokyo, err := time.LoadLocation("Asia/Tokyo")
	if err != nil {
		return nil, err
	}
	var text strings.Builder
	err = template.Must(template.New("").Parse("{{.}} o'clock")).Execute(&text, time.Unix(0, 0).In(tokyo).Hour())
	if err == nil && text.String() != "9 o'clock" {
		err = fmt.Errorf("1970 began at %s in Tokyo", &text)
	}
	return text.String(), err
}
