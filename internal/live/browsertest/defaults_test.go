package browsertest

import (
	"fmt"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live"
	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/gossip"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestSetupHasSimulatorDefaults compares the configurations of a real tab and beacon with those that a scenario gets. A
// field that is added to node.Config is compared too, unless it is listed here.
func TestSetupHasSimulatorDefaults(t *testing.T) {
	ofHost := []string{"Store", "Spaces", "Self", "Signaling", "Replication", "Models", "Kernels", "Agents", "Files"}
	simulated := map[bool]reflect.Value{} // by whether it is the beacon's
	seat := func(_ sim.HostID, s sim.Seat) sim.Seat {
		if n, ok := s.New(1).(*node.Node); ok {
			config := reflect.ValueOf(n).Elem().FieldByName("cfg")
			simulated[!config.FieldByName("Replication").FieldByName("Beacon").IsZero()] = config
		}
		return s
	}
	if _, err := scenarios.Run(liveScenario(t, time.Millisecond, 11*time.Second), scenarios.Settings{Seed: 1, Seat: seat}); err != nil {
		t.Fatal(err)
	}

	server, err := live.Start(live.Options{Listen: "127.0.0.1:0", NodeOptions: live.NodeOptions{Data: t.TempDir()}})
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	s, err := native.Join(t.Context(), server.URL, server.MemberToken, op.Key{1}, make([]byte, 32))
	if err != nil {
		t.Fatal(err)
	}
	for _, s.Beacon = range []bool{false, true} {
		config, err := s.Config()
		if err != nil {
			t.Fatal(err)
		}
		config.Broadcast = gossip.DefaultPolicy() // which a node uses if it has none
		if config.Page == 0 {                     // the simulator passes the default that the node declares
			config.Page = int(simulated[s.Beacon].FieldByName("Page").Int())
		}
		for field, value := range reflect.ValueOf(config).Fields() {
			got, want := describe(value), describe(simulated[s.Beacon].FieldByName(field.Name))
			if got != want && !slices.Contains(ofHost, field.Name) {
				t.Errorf("beacon %v: %s is %s, and in the simulator %s", s.Beacon, field.Name, got, want)
			}
		}
	}
}

// describe prints a value, even of an unexported field, without its functions.
func describe(v reflect.Value) (text string) {
	switch v.Kind() {
	case reflect.Func:
	case reflect.Struct:
		for field, value := range v.Fields() {
			text += fmt.Sprintf("%s:%s ", field.Name, describe(value))
		}
	case reflect.Int64: // a duration prints differently if its field is unexported
		text = fmt.Sprint(v.Int())
	default:
		text = fmt.Sprint(v)
	}
	return text
}
