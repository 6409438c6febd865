package finalityapi

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/internal/voting"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// charterView is the reply to view_charter.
type charterView struct {
	Version     uint8       `cbor:"version"`
	Founded     uint8       `cbor:"founded"` // the version of the genesis
	Newest      uint8       `cbor:"newest"`
	RetentionMS int64       `cbor:"retention_ms"` // 0 before version 3
	OlderPeers  []step.Addr `cbor:"older_peers"`
}

// viewCharter shows the version of a space's charter, and the connected peers that an upgrade leaves behind.
func viewCharter(h ViewHost, r module.Request) error {
	err := r.Decode(new(codec.Header))
	if err != nil {
		return err
	}
	charter := r.Log.Charter()
	v := charterView{
		Version: charter.Version.Number(), Founded: r.Log.Op(0).Charter.Version.Number(), Newest: op.CharterV3.Number(),
		OlderPeers: append([]step.Addr{}, h.OlderPeers(r.Log)...),
	}
	if feature.Trash.InCharter(charter.Version) {
		v.RetentionMS = charter.Retention().Milliseconds()
	}
	h.Show(r.ID, v)
	return nil
}

// upgradeSpace lets an owner move a space to op.CharterV3. Every beacon must answer first: one of an older release could store
// nothing afterwards, and concurrent upgrades must name the same voters.
func upgradeSpace(h Host, r module.Request) error {
	var f struct {
		codec.Header
		RetentionMS *uint64 `cbor:"retention_ms"`
	}
	err := r.Decode(&f)
	if err != nil {
		return err
	}
	retentionMS, err := checkRetention(f.RetentionMS)
	if err != nil {
		return r.Wrap(err)
	}
	err = checkUpgradable(h, r)
	if err != nil {
		return err
	}
	placements := h.Quorums().Placements(r.Log.ID)
	if len(placements) == 0 {
		draft, _ := voting.Upgrade(r.Log, nil, 0, retentionMS)
		return h.Author(r, draft)
	}
	to, owner := placements[len(placements)-1], h.Identity()
	return h.Inquire(r.Log, to.Beacons, func(answers []voting.Introduction) {
		draft, ok := voting.Upgrade(r.Log, answers, to.Acks, retentionMS)
		silent := silentOf(to, answers)
		err := checkUpgradable(h, r)
		switch {
		case h.Identity() != owner, err == nil && (!ok || len(silent) > 0):
			h.Show(r.ID, unanswered{Unknown: true, Silent: silent})
			return
		case err == nil:
			err = h.Author(r, draft)
		}
		if err != nil {
			h.Deny(r.ID, err)
		}
	})
}

// checkRetention returns the retention that a request asks for, or 0 for the default.
func checkRetention(ms *uint64) (uint64, error) {
	const least, most = uint64(time.Second / time.Millisecond), uint64(op.MaxRetention / time.Millisecond)
	switch {
	case ms == nil:
		return 0, nil
	case *ms < least || *ms > most:
		return 0, fmt.Errorf("retention_ms: %d is not in %d..%d; leave it out for 30 days", *ms, least, most)
	}
	return *ms, nil
}

func checkUpgradable(h Host, r module.Request) error {
	switch {
	case h.Role(r.Log) != op.Owner:
		return step.DenyAppRule.Errorf("upgrade_space: only an owner can upgrade the space")
	case r.Log.Charter().Version >= op.CharterV3, h.Upgrading(r.Log):
		return step.DenyNoChange.Errorf("upgrade_space: the space has charter version %d already", op.CharterV3.Number())
	}
	return nil
}

// unanswered is the reply to an upgrade that was not signed, and can be repeated.
type unanswered struct {
	Unknown bool        `cbor:"unknown"`
	Silent  []step.Addr `cbor:"silent"` // the beacons that are down, out of reach or of an older release
}

func silentOf(p replica.Placement, answers []voting.Introduction) []step.Addr {
	return slices.DeleteFunc(slices.Clone(p.Beacons), func(beacon step.Addr) bool {
		return slices.ContainsFunc(answers, func(a voting.Introduction) bool { return a.Addr == beacon })
	})
}
