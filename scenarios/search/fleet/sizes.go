//go:build !js && !wasip1

package fleet

import "strconv"

// The sizes of the streams, in an account that requires sizes. The server reserves them, so they are no larger than a sweep needs.
const (
	specBytes    = 16 << 20
	queueBytes   = 64 << 20
	findingBytes = 256 << 20
)

// streamSize returns the size to ask for: none (0) unless the account requires one, and never more than it permits.
func (k *connection) streamSize(wanted int64, replicas int) int64 {
	limits := k.account.Limits
	if tier, ok := k.account.Tiers["R"+strconv.Itoa(max(replicas, 1))]; ok {
		limits = tier.Limits
	}
	if !limits.MaxBytesRequired {
		return 0
	}
	const sweepsPerAccount = 4
	if limits.MaxStore > 0 {
		share := limits.MaxStore / sweepsPerAccount / int64(max(replicas, 1))
		wanted = min(wanted, share/((specBytes+2*queueBytes+findingBytes)/wanted+1))
	}
	if limits.StoreMaxStreamBytes > 0 {
		wanted = min(wanted, limits.StoreMaxStreamBytes)
	}
	return wanted
}
