package setup

// The routes with which a page upgrades the charter of a space. Both take a Member.
const (
	ReleasesPath = "/releases"
	UpgradePath  = "/upgrade"
)

// Releases is the response to POST /releases.
type Releases struct {
	Charter uint8    `json:"charter"` // the version that the server has
	Older   [][]byte `json:"older"`   // for an admin: the identities whose tabs have lately run a release without version 3
}

// Upgraded is the response to POST /upgrade.
type Upgraded struct {
	Silent int `json:"silent"` // how many beacons did not answer; the space is upgraded only if none
}
