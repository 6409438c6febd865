package step

// The vocabulary of the launcher, which wraps a node and keeps it up to date (VER-2).

// UpdatePrefix begins the key of each of the launcher's records, and the path of each file that it fetches.
const UpdatePrefix = "update/"

// Keys of the launcher's records. The first two are also paths on the static host, which a Fetch job takes as its input.
const (
	UpdateManifestKey = UpdatePrefix + "manifest"  // the newest manifest
	UpdateArtefactKey = UpdatePrefix + "artefact/" // followed by the artefact's SHA-256 in lower-case hexadecimal
	UpdateDeviceKey   = UpdatePrefix + "device"    // random bytes, from which the host's cohorts follow
	UpdateCurrentKey  = UpdatePrefix + "current"   // the SHA-256 of the artefact that was last started; absent for the bundled one
)

// UpdateID is the first of the 256 ids that the launcher's timers, commits and jobs have. A node must not use them.
const UpdateID uint64 = 0x5550_4441_5445_0000

// IsUpdateID reports whether a timer, a commit or a job belongs to the launcher.
func IsUpdateID(id uint64) bool { return id>>8 == UpdateID>>8 }

// IsUpdateFrame reports whether a packet is addressed to a launcher, and not to the node that it wraps.
func IsUpdateFrame(b []byte) bool { return len(b) >= 2 && b[0] == 0 && b[1] >= 2 && b[1] <= 15 }

// Texts of NoteUpdate. Peer 0 means the static host.
const (
	UpdateStarted   = "started"   // the artefact Op, of release N, runs in this boot
	UpdateBlocked   = "blocked"   // no artefact may run in this boot, so every request is denied
	UpdateAccepted  = "accepted"  // Peer supplied a newer manifest, with sequence number N
	UpdateRefused   = "refused"   // Peer supplied a manifest, or the artefact Op, that must not be used. Data: the reason
	UpdateStaged    = "staged"    // the artefact Op, of release N, which Peer supplied, is on the disk
	UpdateExpired   = "expired"   // manifest N has expired, and no newer one has arrived
	UpdateOutdated  = "outdated"  // the running release is below the minimum N, so requests are denied from now on
	UpdateSupported = "supported" // the minimum was lowered, so requests are served again
)
