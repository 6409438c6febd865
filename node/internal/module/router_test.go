package module

import (
	"slices"
	"testing"
)

func ignore(Host, Request) error { return nil }

func TestDuplicateRequestIsRefused(t *testing.T) {
	_, err := NewRouter(Stateless("a", Handlers[Host]{"x": ignore, "y": ignore}), Stateless("b", Handlers[Host]{"y": ignore}))
	if want := `modules a and b both handle the request "y"`; err == nil || err.Error() != want {
		t.Errorf("got the error %v, want %s", err, want)
	}
}

func TestViewNeedsHandler(t *testing.T) {
	m := Stateless("a", Handlers[Host]{"x": ignore})
	if r, err := NewRouter(m.WithViews(Views{"x": nil})); err != nil || len(r.Views()) != 1 {
		t.Errorf("a view of a handled request: %v", err)
	}
	if _, err := NewRouter(m.WithViews(Views{"y": nil})); err == nil {
		t.Error("the router took a view of a request that the module does not handle")
	}
}

func TestRouteDependsOnProtocol(t *testing.T) {
	m := Stateless("new", Handlers[Host]{"x": ignore})
	m.MinProtocol = 3
	r, err := NewRouter(m)
	if err != nil {
		t.Fatal(err)
	}
	if r.Route("x", 2) != nil || r.Route("x", 3) == nil || r.Route("y", 3) != nil {
		t.Error("want a route for x at protocol 3, and none for x at protocol 2 or for y")
	}
}

// TestInstances checks that each node has its own instance of each module, which all the module's requests share.
func TestInstances(t *testing.T) {
	var counts []int
	increment := func(n *int, _ Request) error {
		*n++
		counts = append(counts, *n)
		return nil
	}
	newCounter := func(Host) *int { return new(int) }
	r, err := NewRouter(
		Stateful("a", newCounter, Handlers[*int]{"a1": increment, "a2": increment}),
		Stateful("b", newCounter, Handlers[*int]{"b": increment}),
	)
	if err != nil {
		t.Fatal(err)
	}
	var nodes [2]Instances
	for _, c := range []struct {
		node int
		name string
	}{{0, "b"}, {0, "a1"}, {0, "a2"}, {1, "a1"}, {1, "b"}, {1, "a1"}, {0, "b"}} {
		if err := r.Route(c.name, 1).Serve(nil, &nodes[c.node], Request{}); err != nil {
			t.Fatal(err)
		}
	}
	if want := []int{1, 1, 2, 1, 1, 2, 2}; !slices.Equal(counts, want) {
		t.Errorf("the handlers counted %v, want %v", counts, want)
	}
}
