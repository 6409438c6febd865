package truth

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/source/released"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The defects of releases in the trash and in erasure.
const (
	ErasesRestoredText Gap = "erases-restored-text"
	ExpiresLateWork    Gap = "expires-late-work"
	RestoresIntoTrash  Gap = "restores-into-trash"
	MissesErasures     Gap = "misses-erasures"
	DropsTrashedFiles  Gap = "drops-trashed-files"
	KeepsDeletedRooms  Gap = "keeps-deleted-rooms"
	SkipsFormerBeacons Gap = "skips-former-beacons"
	ShowsDeletedParts  Gap = "shows-deleted-parts"
	RestoresModerated  Gap = "restores-moderated"
	EvictsTrashedFiles Gap = "evicts-trashed-files"
	LosesRestoredFiles Gap = "loses-restored-files"
)

func noticeDefects() (rows []KnownGap) {
	for _, build := range []string{released.V03, released.V04} {
		rows = append(rows, KnownGap{
			Gap: SkipsFormerBeacons, Build: build, FixedIn: released.V05,
			What:       "does not tell the beacons from which a space has moved that an encrypted file is deleted",
			Properties: []string{"convergence/file-released"},
			Instead:    "Their copies stay encrypted.",
		})
	}
	return rows
}

func trashedFileDefects() (rows []KnownGap) {
	for _, build := range []string{released.V04, released.V05, released.V06, released.V07} {
		rows = append(rows, KnownGap{
			Gap: EvictsTrashedFiles, Build: build, FixedIn: "after " + released.V07,
			What:       "drops a file that the trash still offers, if it needs the room or its own clock has ended the retention",
			Properties: []string{"convergence/file-retained"},
			Instead:    "It keeps the file while it has room, for the retention.",
		}, KnownGap{
			Gap: LosesRestoredFiles, Build: build, FixedIn: "after " + released.V07,
			What:       "lets a file or an image be erased that its author restored offline, in time",
			Properties: []string{"convergence/file-retained"},
			Instead:    "It keeps what the beacons hear of in time.",
		})
	}
	return rows
}

func trashDefects() []KnownGap {
	kept := []string{"kept/final-text-shown", "kept/durable-text-recoverable"}
	return []KnownGap{
		{
			Gap: ErasesRestoredText, Build: released.V04, FixedIn: released.V05,
			What:       "lets text be erased that was restored offline, or while its readers were away",
			Properties: kept,
			Instead:    "A connected reader keeps it.",
		},
		{
			Gap: ExpiresLateWork, Build: released.V04, FixedIn: released.V05,
			What:       "drops a container from the trash although work has reached it late",
			Properties: kept,
			Instead:    "The deletion's retention holds.",
		},
		{
			Gap: RestoresIntoTrash, Build: released.V04, FixedIn: released.V05,
			What:    "restores a part of a deleted container",
			Instead: "It must accept that request.",
		},
		{
			Gap: MissesErasures, Build: released.V04, FixedIn: released.V05,
			What:       "keeps invalidated text, a leaver's last deletions and a former room's, and accepts `erase_text` for text from before an upgrade",
			Properties: []string{"gone/not-shown", "gone/not-stored", "gone/not-sent"},
			Instead:    "It erases other deleted text.",
		},
		{
			Gap: DropsTrashedFiles, Build: released.V04, FixedIn: released.V05,
			What:       "does not replicate deleted files, and without checkpoints drops them after five minutes",
			Properties: []string{"convergence/file-retained"},
			Instead:    "A beacon keeps those that it has.",
		},
		{
			Gap: KeepsDeletedRooms, Build: released.V04, FixedIn: released.V05,
			What:       "shows, accepts and keeps messages and files of a deleted room",
			Properties: []string{"gone/not-shown", "gone/not-stored", "gone/not-sent", "convergence/file-released", "convergence/invalid-requests-denied"},
			Instead:    "They stay encrypted.",
		},
		{
			Gap: ShowsDeletedParts, Build: released.V04, FixedIn: released.V05,
			What:    "summarizes parts of deleted elements",
			Instead: "They count as live.",
		},
		{
			Gap: RestoresModerated, Build: released.V04, FixedIn: released.V05,
			What:    "lets members undo an admin's deletion",
			Instead: "Its trash has fewer fields.",
		},
	}
}

// GapAmong is GapIn for the boots so far of some hosts, any of which may have caused a violation.
func (t *Truth) GapAmong(hosts []sim.HostID, v sim.View, g Gap) *KnownGap {
	for _, h := range hosts {
		for life := uint32(1); life <= v.Life(h); life++ {
			if known := GapIn(&t.Hosts[h-1], life, g); known != nil {
				return known
			}
		}
	}
	return nil
}

// HostsOf returns the hosts that replicate a space.
func (t *Truth) HostsOf(space [32]byte) (hosts []sim.HostID) {
	for i := range t.Hosts {
		if slices.Contains(t.Hosts[i].Spaces, space) {
			hosts = append(hosts, sim.HostID(i+1))
		}
	}
	return hosts
}
