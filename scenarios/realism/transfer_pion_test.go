package realism

import (
	"cmp"
	"slices"
	"testing"
	"time"

	"github.com/pion/webrtc/v4"
)

// transfer is a setting in which the time to deliver some data is measured. The fields are keys of the stored medians.
type transfer struct {
	KB      int     `json:"kb"`
	Up      float64 `json:"up_mbit_s"`
	Down    float64 `json:"down_mbit_s,omitempty"` // 0 means unlimited
	RTT     int     `json:"rtt_ms"`
	Loss    float64 `json:"loss,omitempty"`    // in each direction
	Warm    bool    `json:"warm,omitempty"`    // the connection has carried WarmUp before, under the same loss
	Idle    int     `json:"idle_s,omitempty"`  // added to the pause before the transfer
	Message int     `json:"message,omitempty"` // bytes of a message; 0 means usualMessage

	WarmUp int `json:"warm_up_kb,omitempty"` // 0 means usualWarmUpKB
}

const (
	usualMessage        = 60_000 // bytes; pion accepts at most 64 KiB
	usualWarmUpKB       = 960
	maxTransferMessages = 1000

	// pause precedes a transfer. Earlier data is acknowledged by then, and the connection does not yet count as idle.
	pause = 500 * ms
)

func (x transfer) pause() time.Duration { return pause + time.Duration(x.Idle)*time.Second }

func (x transfer) warmUpKB() int { return cmp.Or(x.WarmUp, usualWarmUpKB) }

// messages returns the sizes of the messages that carry an amount of data.
func (x transfer) messages(kB int) (sizes []int) {
	most := usualMessage
	if x.Message != 0 {
		most = x.Message
	}
	for left := 1000 * kB; left > 0; left -= most {
		sizes = append(sizes, min(left, most))
	}
	return sizes
}

func (x transfer) call(luck uint64) call {
	return call{rtt: time.Duration(x.RTT) * ms, loss: x.Loss, transfer: &x, luck: luck}
}

// overPion makes the transfer on an open channel. It returns the time from the first send to the last arrival. The
// receiver answers the warm-up with a byte, which starts the pause.
func (x transfer) overPion(t *testing.T, sender, receiver *webrtc.DataChannel, arrived <-chan time.Time) time.Duration {
	deliver := func(kB int) time.Duration {
		began, sizes := time.Now(), x.messages(kB)
		for _, size := range sizes {
			check(sender.Send(make([]byte, size)))
		}
		for range sizes {
			select {
			case <-arrived:
			case <-time.After(time.Hour):
				t.Fatalf("%+v: a message did not arrive", x)
			}
		}
		return time.Since(began)
	}
	if x.Warm {
		answered := make(chan struct{})
		sender.OnMessage(func(webrtc.DataChannelMessage) { close(answered) })
		deliver(x.warmUpKB())
		check(receiver.Send([]byte{0}))
		<-answered
	}
	<-time.After(x.pause())
	return deliver(x.KB)
}

// runs returns the number of network seeds over which a setting's median is taken.
func (x transfer) runs() uint64 {
	switch {
	case x.Loss == 0:
		return 3
	case x.Loss == 0.01 && x.KB == 16 && x.Warm: // it fits the window in nearly half the runs, so few give an unstable median
		return 201
	}
	return 41
}

// medianMillis returns the median of a measurement over the network seeds.
func (x transfer) medianMillis(measure func(luck uint64) time.Duration) float64 {
	var times []time.Duration
	for luck := range x.runs() {
		times = append(times, measure(luck+1))
	}
	slices.Sort(times)
	return float64(times[len(times)/2].Round(ms/10)) / float64(ms)
}

func (x transfer) pionMillis(t *testing.T) float64 {
	return x.medianMillis(func(luck uint64) time.Duration { return x.call(luck).real(t).arrivals[0] })
}

// The grid on which the model was developed.
var (
	gridKB   = []int{1, 16, 60, 960}
	gridLoss = []float64{0, 0.01, 0.05}
)

// gridRows returns the grid's settings for a loss rate, without their sizes.
func gridRows(loss float64) (rows []transfer) {
	for _, up := range []float64{2, 20} {
		for _, rtt := range []int{20, 100} {
			rows = append(rows, transfer{Up: up, RTT: rtt, Loss: loss}, transfer{Up: up, RTT: rtt, Loss: loss, Warm: true})
		}
	}
	return rows
}

// otherTransfers were chosen before the model first ran, and it was not tuned on them.
func otherTransfers() []transfer {
	return []transfer{
		{KB: 250, Up: 8, RTT: 50},
		{KB: 500, Up: 50, Down: 5, RTT: 40},
		{KB: 120, Up: 0.5, RTT: 300, Message: 500},
		{KB: 400, Up: 10, Down: 30, RTT: 60, Loss: 0.02, Warm: true},
		{KB: 30, Up: 100, RTT: 200, Loss: 0.005},
		{KB: 200, Up: 20, RTT: 80, Warm: true, Idle: 10},
	}
}

func allTransfers() (all []transfer) {
	for _, loss := range gridLoss {
		for _, x := range gridRows(loss) {
			for _, x.KB = range gridKB {
				all = append(all, x)
			}
		}
	}
	return append(all, otherTransfers()...)
}
