// Package sim is the discrete-event simulator: the event queue, clocks, hosts, disks, connections, clients, the plan,
// the trace and the ledger. It runs processes on hosts, executes their effects over one virtual clock and network, and
// reports all events to checkers. It knows nothing of LGOS. Only its watchdog reads the real clock, and only the watchdog,
// the parallel engine and the checkers' pipeline start goroutines.
//
// # Links
//
// No link carries more than its rate, however many hosts send to it. A packet has 48 bytes of headers. A "link" entry gives
// each pair of hosts a further queue. Without congestion control the reliable channel retransmits after two round trips (at
// least 200 ms). A crashed host's connections fail after 16 s. A sender has 64 KiB of credit per connection.
//
// Without congestion control a message of any length is one packet. With finite rates it can then be too slow: it is
// serialised whole on the uplink and then again on the downlink, whereas segments overlap on the two.
//
// With congestion control, a sender keeps to a window (window.go), and reordering causes no retransmission. Under the
// transport "webrtc", tabs follow Chromium's dcSCTP and servers pion. A tab's timeout doubles up to tab_timeout: 3 s, or 4
// s in plans that name none. Under "rfc4960" all hosts follow pion, but a window halves for each idle second. Time spent
// waiting for the window counts towards the checkers' deadlines for delivery, but not for receipts or symmetric views.
// Unreliable messages wait for the same window (datagram.go), except in plans that name no model for them.
//
// # Granularity
//
// The granularity "packets" (association.go, consent.go) differs from "messages" as follows:
//
//   - Acknowledgements wait in both queues, and can be lost. With "messages" they use the uplink, but are never lost or
//     late.
//   - The retransmission timeout follows the measured round trips, and not the base latency.
//   - Small messages share packets while they wait for the window.
//   - ICE's consent checks take about 100 B/s for each connection and direction, except to signaling services.
//   - A silent connection ends at a tab after 15 s without an answer to its checks, and at a beacon after 16 s without a
//     packet. With "messages" it ends after 30 s of retransmissions, and never if it is idle.
//   - A downlink's queue holds 1 MiB, and drops the rest. With "messages" it has no limit.
//
// The fault ledger counts these checks, timeouts and drops.
//
// # Signaling
//
// An offer takes 150 ms to make, and an answer 30 ms. A relay must grant a circuit if either end blocks UDP, or if one NAT
// is symmetric and the other symmetric or port-restricted. Servers have no NAT. ICE, DTLS and SCTP take seven more round
// trips. There is no trickle ICE or ICE restart. At the cap of network.connections, offers go unanswered and dials fail
// with AtLimit.
//
// The tests in scenarios/realism compare this model with pion and Chromium. The paths through NATs must agree, also with
// pion's vnet for its 25 pairs. Set-up round trips (calibrated on the open pair), the delay of short messages up to 1 %
// loss, and lossless transfer times must agree within 25 %.
package sim
