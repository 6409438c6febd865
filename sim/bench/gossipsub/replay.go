//go:build libp2p

package gossipsub

import (
	"context"
	"encoding/binary"
	"errors"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing/synctest"
	"time"

	pubsub "github.com/libp2p/go-libp2p-pubsub"
	pb "github.com/libp2p/go-libp2p-pubsub/pb"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"google.golang.org/protobuf/proto"

	"github.com/lifegraph-os/lgos-sim/sim/bench"
)

// replay is the state of one call of Replay.
type replay struct {
	*overlay
	workload *Workload
	matched  bool
	topics   []*pubsub.Topic
	running  sync.WaitGroup

	lock   sync.Mutex // guards the fields below
	result Result
	err    error
}

// Replay runs a workload with go-libp2p-pubsub, which signs and verifies every message with Ed25519. The routers have
// the parameters of node/gossip if matched is set, and otherwise the library's defaults, which include no peer scores.
// It must be called in a synctest bubble.
func Replay(w *Workload, matched bool) (Result, error) {
	if err := w.Validate(); err != nil {
		return Result{}, err
	}
	began := bench.CPU()
	o, err := newOverlay(w)
	if err != nil {
		return Result{}, err
	}
	synctest.Wait() // a host's identify service misses the protocols that are added before its goroutine runs
	n := len(w.Messages)
	r := &replay{overlay: o, workload: w, matched: matched, topics: make([]*pubsub.Topic, len(w.Hosts)),
		result: Result{Delays: make([][]float64, n), Copies: make([]int, n), Bytes: make([]int, n)}}
	ctx, stop := context.WithCancel(context.Background())
	var booted sync.WaitGroup
	for h := range w.Hosts {
		booted.Go(func() { r.fail(r.boot(ctx, h)) })
	}
	for _, l := range w.Links {
		r.running.Go(func() { r.fail(o.connect(ctx, l, w.End)) })
	}
	booted.Wait()
	o.sleepUntil(w.Messages[0].At)
	r.fail(o.checkLinks(w.Links))

	ready := bench.CPU()
	for i, m := range w.Messages {
		if topic := r.topics[m.Host]; topic != nil { // nil after an error
			o.sleepUntil(m.At)
			r.fail(topic.Publish(ctx, payload(i, m.Bytes, o.hosts[m.Host].ID())))
		}
	}
	o.sleepUntil(w.End)
	r.result.SetUpCPU, r.result.BroadcastCPU = ready-began, bench.CPU()-ready

	r.fail(o.checkLinks(w.Links))
	stop()
	r.running.Wait()
	r.fail(o.close())
	return r.result, r.err
}

// fail records an error, unless it is nil.
func (r *replay) fail(err error) {
	r.lock.Lock()
	defer r.lock.Unlock()
	r.err = errors.Join(r.err, err)
}

// boot starts a host's router at its time, and subscribes to the topic. Its heartbeat has a random phase, as a node's has.
func (r *replay) boot(ctx context.Context, h int) error {
	w := r.workload
	r.sleepUntil(w.Hosts[h].Boot)
	params := pubsub.DefaultGossipSubParams()
	params.HeartbeatInterval = w.Heartbeat
	params.HeartbeatInitialDelay = 1 + time.Duration(rand.New(rand.NewPCG(w.Seed, uint64(h))).Int64N(int64(w.Heartbeat)))
	options := []pubsub.Option{pubsub.WithGossipSubParams(params)}
	if r.matched {
		var anchors []peer.ID
		for _, a := range w.Hosts[h].Anchors {
			anchors = append(anchors, r.hosts[a].ID())
		}
		options = matchedOptions(params, anchors)
	}
	options = append(options, pubsub.WithMessageSignaturePolicy(pubsub.StrictSign), pubsub.WithAppSpecificRpcInspector(r.countCopies))
	router, err := pubsub.NewGossipSub(network.WithNoDial(ctx, "only recorded links"), r.hosts[h], options...)
	if err != nil {
		return err
	}
	topic, err := router.Join(topicName)
	if err != nil {
		return err
	}
	subscription, err := topic.Subscribe()
	if err != nil {
		return err
	}
	r.topics[h] = topic
	var fresh atomic.Int64
	r.running.Go(func() { r.receive(ctx, h, subscription, &fresh) })
	if r.matched {
		r.running.Go(func() {
			time.Sleep(params.HeartbeatInitialDelay - 1) // just before the heartbeat
			r.fail(followTraffic(ctx, topic, w.Heartbeat, &fresh))
		})
	}
	return nil
}

// countCopies sees every RPC that a host receives, before duplicates are dropped.
func (r *replay) countCopies(_ peer.ID, rpc *pubsub.RPC) error {
	r.lock.Lock()
	defer r.lock.Unlock()
	for _, m := range rpc.GetPublish() {
		r.result.Copies[indexOf(m)]++
	}
	return nil
}

// receive records what a host's subscription delivers, until ctx ends.
func (r *replay) receive(ctx context.Context, h int, s *pubsub.Subscription, fresh *atomic.Int64) {
	for {
		m, err := s.Next(ctx)
		if err != nil {
			return
		}
		fresh.Add(1)
		i := indexOf(m.Message)
		r.lock.Lock()
		if sent := r.workload.Messages[i]; sent.Host == h {
			r.result.Bytes[i] = proto.Size(m.Message)
		} else {
			r.result.Delays[i] = append(r.result.Delays[i], (time.Since(r.start) - sent.At).Seconds())
		}
		r.lock.Unlock()
	}
}

// payload returns data that starts with a message's index, and is as long as makes the signed message size bytes.
func payload(index, size int, author peer.ID) []byte {
	signed := proto.Size(&pb.Message{
		From: []byte(author), Data: make([]byte, size), Seqno: make([]byte, 8), Topic: proto.String(topicName), Signature: make([]byte, 64),
	})
	data := make([]byte, max(4, size-(signed-size)))
	binary.BigEndian.PutUint32(data, uint32(index))
	return data
}

func indexOf(m *pb.Message) int { return int(binary.BigEndian.Uint32(m.GetData())) }
