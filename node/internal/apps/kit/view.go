package kit

import (
	"bytes"
	"errors"
	"maps"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// patchSchema is the schema of the first release whose subscriptions can be sent as patches.
const patchSchema = 5

// View is a request that reads. Every view also takes the fields "subscribe" and "patches", and its reply also has "role". A
// user without a role gets nothing else.
type View struct {
	Fields Fields
	// Render must be a function of what it reads through s. The elements that the fields name may be absent.
	// The role is added to the map that it returns, which is then encoded and not kept.
	Render func(s *Space, a Args) Object
}

func (v View) handler() func(*instance, module.Request) error {
	released := Fields{"subscribe": Bool().Optional()}
	maps.Copy(released, v.Fields)
	current := maps.Clone(released)
	current["patches"] = Bool().Optional()
	return func(in *instance, r module.Request) error {
		fields := current
		if in.host.Schema() < patchSchema {
			fields = released
		}
		a, err := fields.Parse(r)
		switch {
		case err != nil:
			return err
		case a.Bool("subscribe"):
			return r.Wrap(v.subscribe(in, r, a))
		case a.Bool("patches"):
			return r.Wrap(errors.New("patches needs subscribe: true"))
		}
		in.host.Show(r.ID, v.encode(in.spaceFor(r), a, nil))
		return nil
	}
}

func (v View) subscribe(in *instance, r module.Request, a Args) error {
	patches := a.Bool("patches")
	var current Slot[cbor.RawMessage]
	var shown cbor.RawMessage
	err := in.host.Subscribe(r.ID, func() (any, bool) {
		s := in.cachedSpace(r.Log)
		view := current.Get(s, func() cbor.RawMessage { return v.encode(s, a, shown) })
		s.scope.awaitDeadline(s)
		before := shown
		changed := !bytes.Equal(view, shown)
		shown = view
		switch {
		case !changed:
			return nil, false
		case patches && before != nil:
			return codec.Patch(before, view), true
		}
		return view, true
	})
	if err == nil {
		in.host.OnEnd(r.ID, current.Release)
	}
	return err
}

// encode renders the view for the signed-in user. If that is as it was shown, it returns the same bytes.
func (v View) encode(s *Space, a Args, shown cbor.RawMessage) cbor.RawMessage {
	var view Object
	if s.Role != op.None {
		view = v.Render(s, a)
	}
	if view == nil {
		view = Object{}
	}
	view["role"] = RoleName(s.Role)
	return s.instance.shared.encoder.EncodeAgain(view, shown)
}
