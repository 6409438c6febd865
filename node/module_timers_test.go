package node

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/module"
)

// TestModuleTimers sets timers out of order, for one instant, in the past and from a timer. A restart drops those that are left.
func TestModuleTimers(t *testing.T) {
	const ms = time.Millisecond
	var fired []string
	g := newStage(t, "ann:owner")
	g.modules = []module.Module{module.Stateless("alarms", module.Handlers[module.Clock]{"set_alarms": func(c module.Clock, _ module.Request) error {
		note := func(name string) func() { return func() { fired = append(fired, fmt.Sprint(name, " ", c.Now())) } }
		c.After("test", time.Second, note("lost"))
		c.After("test", 300*ms, note("third"))
		c.After("test", 100*ms, note("first"))
		c.After("test", 100*ms, note("second"))
		c.After("test", 100*ms, func() { c.After("test", 100*ms, note("nested")) })
		c.After("test", -ms, note("overdue"))
		return nil
	}})}
	ann := g.add("ann", 4)
	ann.boot()
	if ann.ask(2, "set_alarms", nil); len(fired) > 0 {
		t.Fatalf("%v fired in the step that set them", fired)
	}
	g.tick(500 * ms)
	ann.crash()
	ann.boot()
	g.tick(2 * time.Second)
	if want := []string{"overdue 50ms", "first 100ms", "second 100ms", "nested 200ms", "third 300ms"}; !slices.Equal(fired, want) {
		t.Errorf("got %v, want %v", fired, want)
	}
}
