package apps

import (
	"fmt"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
)

// MaxLargeFile is the highest limit that an operator can set on the size of a file, under charter version 3.
const MaxLargeFile = 64 << 20

// FileTooLarge says why the data of a request must be denied, given the request's limit in release 5, or returns "".
func FileTooLarge(s *Scene, f Values, released int) string {
	if len(As[[]byte](f["data"])) > released && !feature.LargeFiles.InCharter(s.Graph.Set.CharterVersion()) {
		return fmt.Sprintf("its data has more than %d bytes", released)
	}
	return ""
}

// AboveDefaultLimit returns the WriteSpec.MayDeny of a request with data. Only an operator's limit, which the checkers do not
// know, permits more than release 5 did.
func AboveDefaultLimit(released int) func(*Scene, Values) bool {
	return func(_ *Scene, f Values) bool { return len(As[[]byte](f["data"])) > released }
}
