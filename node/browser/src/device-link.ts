// The second half of linking a device. The user's tab has delegated to this profile's key, which now accepts.

import { toBase64 } from "./bytes.ts";
import type { Client } from "./client.ts";
import type { StoredSpace } from "./profile.ts";

interface Delegation {
  user: Uint8Array;
  issuer: Uint8Array;
  sole: boolean;
  link?: string;
}

/** Accepts the offer of the user whose link this profile has opened, once it arrives. Anyone can offer, so others are ignored. */
export function acceptLinkOf(client: Client, user: string): void {
  const ownKey = toBase64(client.identity);
  let accepting = false;
  client.subscribe("view_delegates", { limit: 200 }, ({ delegates = [] }) => {
    const offer = (delegates as unknown as Delegation[]).find((x) => x.link === "offered" && toBase64(x.user) === ownKey && toBase64(x.issuer) === user);
    if (!offer || accepting) return;
    accepting = true;
    // After a denial the key stays a mere delegate, and tries again when the page is next loaded.
    client.write("accept_link", { user: offer.issuer }).catch(() => {});
  });
}

/** Keeps StoredSpace.isDevice true to the node. A link proves nothing: a member may open one, and a restored device has had none. */
export function noteWhetherDevice(client: Client, { linksTo, isDevice: noted }: StoredSpace): void {
  const ownKey = toBase64(client.identity);
  const links = (x: Delegation) => x.link === "accepted" || (x.sole && toBase64(x.issuer) === linksTo);
  client.subscribe("view_delegates", { limit: 200 }, ({ delegates }) => {
    if (!delegates) return; // the key has no role
    const isDevice = (delegates as unknown as Delegation[]).some((x) => toBase64(x.user) === ownKey && links(x));
    if (isDevice === (noted ?? linksTo !== undefined)) return;
    noted = isDevice;
    // After a failure, the next start tries again.
    client.account.profile.updateSpace(client.spaceID, (stored) => stored && { ...stored, isDevice }).catch(() => {});
  });
}
