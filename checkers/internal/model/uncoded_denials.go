package model

import (
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// codeOfFirstRelease returns the code that stands for a denial of v0.1, which sends only a reason, as far as checkers
// tell codes apart. Reading the reason is safe here alone: that build is pinned by its hash, so its wording cannot change.
func codeOfFirstRelease(reason string) step.DenialCode {
	refusal, _, _ := strings.Cut(reason, ": ")
	switch {
	case refusal == step.RefuseRights:
		return step.DenyRights
	case strings.HasSuffix(reason, "you did not react so"):
		return step.DenyNoChange
	case strings.HasPrefix(reason, step.RefuseMalformed+": header: "):
		return step.DenyInternal
	}
	switch refusal {
	case step.RefuseSignature, step.RefuseChain, step.RefuseClock, step.RefuseSpace, step.RefuseCause:
		return step.DenyInternal
	}
	return step.DenyInvalid
}
