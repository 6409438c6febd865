// Package coreprobe is the client that asks the core for service while faults last on other hosts. It signs in, creates a
// channel, sends a message, attaches a file and reads from a quorum. The checkers verify these requests like any others.
//
// The core consists of the hosts that no lasting fault selects. Once it has settled, up to three users of each space are
// probes, and their channel is core-probe. Checks that need a network without faults, such as overlay/connectivity, are
// skipped, and so are the liveness cases of the other hosts.
//
// Without network.congestion, a "hoarder" with "bytes" sends its orphans faster than a node can disconnect it. A host whose
// downlink needs more than 10 s for them is outside the core too. So is one that only median round trips of 10 s or more,
// at which a dial fails, link to the other honest replicas.
package coreprobe
