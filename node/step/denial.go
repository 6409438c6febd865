package step

import "fmt"

// DenialCode classifies a denial for programs. The body of a Denied reply is a CBOR map of "code" and "why". Codes are
// stable; "why" is a sentence for people, and its wording may change.
type DenialCode string

// The codes of denials.
const (
	DenyInvalid     DenialCode = "invalid"       // a field is missing, of the wrong type or out of range
	DenyUnsupported DenialCode = "unsupported"   // the node's release or the kind of space does not offer the request
	DenyNotFound    DenialCode = "not-found"     // the space or element is unknown to the node, or deleted
	DenyNoChange    DenialCode = "no-change"     // the state is already what the request asks for
	DenyNotSignedIn DenialCode = "not-signed-in" // the request needs a user
	DenyRights      DenialCode = "rights"        // the user's role, grants or quota do not cover the request
	DenyAppRule     DenialCode = "app-rule"      // a rule of the application or module forbids the request
	DenyPrivate     DenialCode = "private"       // the request would write into a closed room from outside, or take its content out
	DenyLimit       DenialCode = "limit"         // the node is at one of its limits, such as that on subscriptions
	DenyStorage     DenialCode = "storage"       // the disk did not store the operation
	DenyDiskFormat  DenialCode = "disk-format"   // a later release wrote the disk, and the node has not opened it
	DenyNoQuorum    DenialCode = "no-quorum"     // too few other nodes agreed
	DenyDeadline    DenialCode = "deadline"      // a task had no result by its deadline
	DenyCancelled   DenialCode = "cancelled"     // the user cancelled the task
	DenyOutdated    DenialCode = "outdated"      // the node's release is withdrawn, or below the minimum version
	DenyInternal    DenialCode = "internal"      // the node built an invalid header or signature, which is a bug
)

// Denial is an error that denies a request with a code. Other errors deny it as DenyInvalid.
type Denial struct {
	Code DenialCode `cbor:"code"`
	Why  string     `cbor:"why"`
}

func (d *Denial) Error() string { return d.Why }

// Errorf returns a *Denial with this code and a formatted reason.
func (c DenialCode) Errorf(format string, args ...any) error {
	return &Denial{Code: c, Why: fmt.Sprintf(format, args...)}
}
