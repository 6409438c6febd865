//go:build !wasm

// Package gun lets clients of GUN read, subscribe to and write a plain space, over GUN's wire protocol on a WebSocket.
// The gateway is a client of a node, so its writes are signed operations of that node's user, within that user's rights.
// docs/lgos/gun.md lists the souls.
//
// # Souls
//
// In a name, "%", "/", "#" and "~" are written %25, %2F, %23 and %7E. A channel whose name an older one has goes by its id.
// Sort messages by "clock". A message's key and soul are lgos/message/ID, unless a GUN client chose them; an element of type
// GunBindings holds those. Other souls under lgos/ are reserved, except below a channel. Souls with "~" or "#" cannot be
// written, because the gateway does not check the signatures and hashes of GUN's SEA.
//
// A free soul is an element of type GunNode, with the register "soul" and the map "fields". Each entry is [value, state] or
// a bare value, and a link is {"#": SOUL}. Members find it with the query GunNode[soul="lamp"] and use view_map and map_put
// on it, but the page does not show it. Values that GUN lacks, such as bytes and lists, are left out.
//
// # Acknowledgements and subscriptions
//
//   - "set" calls back only for the link to its item. In a channel, that covers the message's text.
//   - When another member changes a subscribed field, its state is the gateway's time. A client whose clock is behind sees
//     the change that much later.
//   - A get subscribes to the whole soul. A key removed while the client was disconnected becomes null. If the gateway has
//     restarted or forgotten the soul, the key stays, and only a message's text becomes null.
//
// # Limits
//
//   - WebSocket message: 2 MiB. Beyond that, the connection closes.
//   - Batch; nesting of JSON: 4,096 messages; 8 levels. Beyond that, it is refused.
//   - Soul or key; text; fields of a put: 1,024 bytes; 4,000 bytes; 256. Beyond that, it is refused.
//   - A state ahead of the gateway's clock: 5 seconds, for which the put waits. Beyond that, it is refused.
//   - Fields written, by all clients: 100 a second, in bursts of 1,024. Beyond that, it is refused.
//   - Puts that wait for the beacon: 1,024. Beyond that, it is refused.
//   - Messages and bytes from a client: 500 and 1 MiB a second. Beyond that, it is read more slowly.
//   - Subscribed souls: 8,192 of a client, 32,768 in all. Beyond that, it is refused.
//   - Remembered states of souls without a subscriber: 32 MiB. Beyond that, they are forgotten.
//   - Unread bytes for a client: 16 MiB. Beyond that, the connection closes.
//   - Clients: 64. Beyond that, the status is 503.
//
// Every change of the space rereads all subscribed souls, and all of chat if one belongs to it, so delay grows with both.
// Only the space's quota limits what clients store. The gateway does not relay what it does not store, search souls by
// range, or ask clients for data.
//
// # Rights
//
// The gateway is a member with its own identity and node (gun.db in the data folder), which an admin can demote or remove.
// It signs all clients' writes, so tabs cannot tell them apart. Programs that send no origin need only the URL's key.
//
// # Conflicts and refusals
//
//   - In a free soul the greater state wins, and then the greater JSON text. Puts to chat apply in order of arrival, and
//     other members' writes in the graph's order.
//   - A put is one operation for each field, and two more for a new soul.
//   - If the beacon has not stored a put after 8 seconds, ack.err begins with "not durable yet", but the write still takes
//     effect when the beacon returns.
//   - A refused put gets ack.err, and the node's denial in ack.code. The client keeps its value, except in existing fields
//     of chat or "lgos", which the gateway corrects unless a limit was exceeded. A refused get looks like a missing node.
//   - A client that keeps the browser's store must pass {acks: 1} after the callback, and test ack.ok.durable.
package gun
