// Package view serves a browser view of a run: the cause of its failure, its messages and operations, the network at any
// time, and any host after any of its steps. It executes the run, and keeps an index of events and a tape of each host's
// inputs. To show a host at a step, it replays that host alone. It checks nothing and does not affect the run.
//
// # Links
//
// The viewer and the file for Perfetto show each host's uplink and downlink: the rate, the throughput, the queue, and the
// bytes that still wait in the connections' send buffers. The viewer also divides the traffic by kind of frame and by peer,
// with headers and acknowledgements apart.
//
// A repeat is an operation or a chunk that the receiver had already been sent, or had itself sent. Chunks that are
// encrypted for one receiver are never counted as repeats. A lost packet reaches no downlink, so only an uplink carries
// retransmissions.
//
// # The page
//
// "view" repeats the run once and records all inputs on disk, which can need gigabytes for 1,000 nodes. To show a host, it
// replays that host alone, and shows an error if that departs from the run's digest.
//
// If the run fails, the page runs "explain" in the background, which repeats the run at least twice more. It then opens at
// the first wrong step or, if no step is wrong, at the first of the story. Everything else can be used meanwhile. To open
// it elsewhere, give --at and --host, or a --request or an --event as "trace" prints it.
//
// Its panels show the explanation, the selected host's step and state, a diagram of messages, the load on links, the path
// of an operation, and the differences between two hosts.
//
//   - The diagram has lanes for up to 48 hosts. In an interval with more than 2,000 messages, it shows only the highlighted
//     ones.
//   - The search for an operation's packets reads at most 2 million steps.
//   - Packets are decoded as this build reads them, and those of external nodes are shown as text or bytes. A recording has
//     no explanation, no links, and no steps of the peers.
//
// The URL identifies the moment and the open panel, so it works as a link for anyone who views the same run. The page works
// with only a keyboard, and with a screen reader. It loads nothing from other servers: users' links cannot be followed, and
// their images are placeholders. Only this machine can reach it unless --addr says otherwise.
package view
