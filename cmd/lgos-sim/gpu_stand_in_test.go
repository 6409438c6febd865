package main

import (
	"encoding/binary"
	"io"
	"os"
	"strings"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
)

// standInEnvVar replaces the command's GPU worker by serveStandIn. Its value says what the card does.
const standInEnvVar = "LGOS_TEST_CARD"

const (
	alwaysRounds        = "always rounds differently"
	roundsUnlessGuarded = "rounds differently without guards"
	failsAfterSelfTest  = "fails after the self-test"
)

// serveStandIn speaks the protocol of gpu/device/frame.go as a graphics card, and computes on the CPU.
func serveStandIn(card string) {
	const hello, info, done, failed, timedJob = 1, 3, 4, 5, 6
	le := binary.LittleEndian
	lastTested := gpu.Names()[len(gpu.Names())-1]
	tested := false
	for {
		head := make([]byte, 9)
		if _, err := io.ReadFull(os.Stdin, head); err != nil {
			return
		}
		payload := make([]byte, le.Uint32(head)-5)
		if _, err := io.ReadFull(os.Stdin, payload); err != nil {
			return
		}
		reply := func(kind byte, body []byte) {
			le.PutUint32(head, uint32(5+len(body)))
			head[4] = kind
			os.Stdout.Write(append(head, body...))
		}
		if head[4] == hello {
			reply(info, []byte(`{"kind": "webgpu", "adapter": "stand-in"}`))
			continue
		}
		kernel, variant, _ := strings.Cut(string(payload[1:1+payload[0]]), "/")
		tested = tested || kernel == lastTested
		out, err := device.NewCPU().Do(kernel, payload[1+payload[0]:])
		if err != nil || card == failsAfterSelfTest && tested && kernel != lastTested {
			reply(failed, []byte("out of memory"))
			continue
		}
		rounds := card == alwaysRounds || card == roundsUnlessGuarded && !strings.HasSuffix(variant, "guarded")
		if k, _ := gpu.Find(kernel); k.Floats && rounds {
			out[len(out)-4] ^= 1
		}
		if head[4] == timedJob {
			out = le.AppendUint64(le.AppendUint64(le.AppendUint64(out, 1000), 1000), 1000)
		}
		reply(done, out)
	}
}
