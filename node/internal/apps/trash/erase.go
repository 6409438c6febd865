package trash

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// EraseModule returns the module with which users have their own deleted text erased before the retention ends.
func EraseModule() module.Module {
	m := module.Stateless("erasure", module.Handlers[Host]{"erase_text": eraseText}).WithWrites(module.OnApplication, "erase_text")
	m.MinProtocol = feature.Erasure.Release()
	return m
}

// eraseText lists the user's own deleted text in an element and its parts.
func eraseText(h Host, r module.Request) error {
	a, err := kit.Fields{"element": anyElement()}.Parse(r)
	if err != nil {
		return err
	}
	element := op.Element(a.Bytes("element"))
	_, visible := h.Graph(r.Log).Get(element)
	switch {
	case h.Identity() == op.Key{}:
		return step.DenyNotSignedIn.Errorf("nobody has signed in")
	case r.Log.Charter().Voters.IsZero():
		return r.Wrap(step.DenyUnsupported.Errorf("only a space with checkpoints erases text: it needs charter version 3 and beacons"))
	case !visible:
		return r.Wrap(step.DenyNotFound.Errorf("element is not in this space"))
	}
	lists := op.EraseNow.Drafts(readRemains(h, r.Log, func(op.Element) bool { return true }).ownUnusedIn(element))
	if len(lists) == 0 {
		return r.Wrap(step.DenyNoChange.Errorf("element has no deleted text of yours that can be erased: delete it first"))
	}
	for _, d := range lists[1:] { // the request's own operation follows them, and so is final only with them
		if err := h.AuthorUnasked(r.Log, d); err != nil {
			return err
		}
	}
	return h.Author(r, lists[0])
}

func (r *remains) ownUnusedIn(whole op.Element) (ids []op.PayloadID) {
	within := r.withParts([]op.Element{whole})
	for p := range r.payloads() {
		if within[p.subject] && r.isOwn(p) && r.verdictOn(p) == unused {
			ids = append(ids, p.id)
		}
	}
	return ids
}
