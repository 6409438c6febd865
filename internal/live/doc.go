//go:build !wasm

// Package live runs the servers of real spaces, each from a data folder: the page, the signaling services, the beacons and a
// relay. Its subpackages are the parts.
//
// # Flags
//
//   - --tls-cert, --tls-key: The files are read at every handshake, and the last usable pair is served. The server's own
//     nodes use a further loopback port.
//   - --page: The printed links lead to the first.
//   - --udp: Without an IP the beacon offers all interfaces, even if HTTP is on loopback, since Firefox makes no connection
//     there. Dials to other beacons, and addresses from ICE servers, always have their own ports.
//   - --appoint, --renew-quota: The server of a plain space stays an owner. In a sealed space, an owner does both under
//     Members.
//   - --force-checkpoint: It ends a stall in a plain space, 30 s after the start. What no beacon has seen loses its
//     promises.
//
// # What beacons do
//
// A write is durable once a majority of beacons has it. Under charter version 3, a majority also certifies checkpoints.
// They enforce quotas and, unless v0.2 founded the space, are timekeepers. In a plain space the first signs the Hub's
// digests; in a sealed one a member can send publish_digest.
//
// # Founded spaces
//
// A personal space takes its owner's devices, and no invitations. Lowering --max-spaces stops no space. --spaces-per-member
// counts those that one identity has founded, and an owner can invite further identities of its own. --space-quota limits
// the writes of each user but an owner, who can renew it. --space-store limits a space's beacon.db, with its files and its
// owners' writes.
//
// Each founded space has its own beacon and signaling service, on the server's ports. --no-beacon and the gateway apply
// only to the first space. Further servers fetch their keys of a new space from the first server, encrypted. If one of a
// space's files is damaged or its node fails, the server logs that, and the other spaces go on.
//
// Members' browsers and further servers keep an escrow of each founded space: the first server's secret for it, which only
// that server can decrypt. They give it back to a restored server that lacks the space. Its beacon then starts empty,
// fetches the space from a further server or from a member who opens it, and has forgotten its votes.
//
// Until it has more than the genesis, the page says so and drops no copy. /health counts the space as "missing" from the
// first contact with someone who has it. A space that v0.7 founded gets its escrow when a tab opens it, or a further server
// runs, after the upgrade.
//
// # Several servers
//
// A further server has a beacon, signaling, the members' routes and, if present, the page. Tabs need any one signaling
// service.
//
// A beacon that starts empty, other than at the first start that the first server grants it, counts in quorums after 9 s,
// once all beacons have answered it, or a majority of those that count. It votes after the others' next checkpoint.
//
// While the only beacon is down, joining still works and tabs write among themselves, but nothing becomes durable. While
// all servers are down, open connections stay and nobody joins.
//
// # The relay
//
// --relay runs TURN (pion/turn) on one port, for UDP and TCP. It passes packets only between its clients, including the
// beacon, so it opens no other port and reaches no other host.
//
//   - Credentials let one identity allocate for an hour, or until a restart. An allocation outlives their expiry. Tabs
//     fetch them, with the other ICE servers, at each start and reconnection, and every 20 minutes.
//   - Every request needs a current role, so a removed member's connections end within minutes.
//   - The limits are 256 allocations for an identity, 16,384 in all, and 4,096 TCP connections. A frame above 1,600 bytes
//     closes its connection. Bandwidth is unlimited, and there is no TLS.
//
// # The data folder
//
// Only their owner can read its files. Keys and stores that root writes or restores go to the folder's owner. JSON files
// are replaced atomically, and commits are synced before acknowledgement. A folder in use or a damaged file stops the start
// with exit code 3, untouched; another space's store counts as damaged. If there are founded spaces, a damaged file stops
// only its own space. A full disk stops a start; a running beacon stays up and acknowledges nothing. Any other write error
// ends it.
//
// A running beacon has the socket beacon.db.sock, through which a backup gets a consistent copy. A backup never replaces a
// file, and gives a running beacon 10 minutes. One that is killed or refused leaves no file, and the next backup to that
// folder removes the remains. A restored key file may have 1 MiB, and a store 1 TiB.
//
// # Releases for tabs
//
// The command publish writes these files into the page's folder:
//
//   - update/root: The public half of the offline key. A profile keeps the first that it sees; Settings asks before
//     trusting another.
//   - update/manifest: The signed manifest. Tabs fetch it at each start and every 10 minutes, and pass it to peers.
//   - update/artefact/HASH: A node.wasm.gz. Tabs show the first 12 digits of its hash.
//
// The file of --key also holds the last manifest. --root-key appoints a new signing key, up to 64 times.
//
// # Routes
//
//   - /: The page's files, precompressed. Their Content-Security-Policy allows the page's own code, WebAssembly, workers,
//     inline styles, and connections to HTTPS and loopback hosts.
//   - "POST /join": The printed links: JSON with "token", "identity" and address_key. The response has the genesis, and an
//     address with its certificate. In a sealed space it has the status 202 and the offer to sign, or the space's id.
//   - "POST /admission": The same response for an identity with a role, which signs the space and its address key. With an
//     "application" instead of a role, 202 until that is decided. A 403 has the "ending" "removed" or "deleted" if either
//     is its reason.
//   - "POST /found": For the same proof with "name" and "kind", 202 and the offer to sign. With "genesis" too, or if
//     repeated, the new space's id.
//   - "POST /founder": For "space", "identity", and either "name" or "delete", all signed by the founder, an empty object.
//   - "POST /activity": For up to 32 proofs in "members", each space's "operations", and the "changes" that other users
//     have made; or the "loss" of its "keys" or "content", or that it is "deleted". The first server adds its "name".
//   - Other POST routes: Deciding applications, a further beacon's first start and keys, returning an escrow, and upgrades.
//   - /signal: A WebSocket to signaling. A client signs a nonce with its address key, whose certificate selects the space.
//   - "GET /health": JSON with "status", "peers", "beacons" and reachable_beacons. "ok", and "waiting" for a founding, have
//     the status 200; "unresponsive", "damaged" and disk-full have 503, the last until 6 s after the last refused write. A
//     stall changes neither, but adds "stall", with "why", "cure" and a "cause": lost-votes, beacons-down, too-few-votes or
//     "conflict". All that is of the first space; "founded" counts the other "spaces", and those "failing", "missing" or
//     "stalled".
//   - "GET /stall": "stalled", "full" and "loss", for pages; of a founded space with ?space=ID.
//   - /models/: The pretrained models in the folder that the server prints at its start. A static host needs them as
//     models/SHA256.
//
// An address is a keyed 32-bit hash of the node's address key. Two of 1,000 nodes share one with a probability of 0.01 %,
// and then displace each other. An address does not expire, so a removed member can still fetch operations, which in a
// sealed space it cannot read.
//
//   - Host must be "localhost", an IP address, or the name in --listen or --url.
//   - Origin must be the server's, or absent. POST routes and /signal also take --page and the other servers, and any if
//     the first space is sealed.
//
// The server has these limits:
//
//   - A request: 10 s to arrive, 16 KiB of headers; for a POST, 4 KiB (16 with a list of spaces) and 20 s of waiting.
//   - POST requests: 2 a second per IP, in bursts of 64.
//   - Applications to a space: 256; 32 per IP; 90 s unless repeated.
//   - Signaling connections: 1,024; per IP 256, and 16 a second in bursts of 256; 10 s for the handshake.
//   - Signaling messages: 64 KiB each; 128 and 512 KiB a second, in bursts of 1,024 and 4 MiB, or the connection closes.
//   - Connections: 2,048 over TCP; 512 peers of each beacon.
package live
