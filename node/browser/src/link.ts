// The links that lead into a space. All that they hold is in the fragment, which browsers send to no server.
//
//   #join=TOKEN     one that a server has printed
//   #invite=SECRET  an invitation that an admin has made
//   #device=SECRET  one with which a user adds a device
//
// SECRET is the seed of the link's key, the id of the space and, for a device, the key of its user, in base64url. Each
// `&at=ORIGIN` names a server; without any, that is the page's own.

import { type Bytes, concat, fromBase64, toBase64 } from "./bytes.ts";
import { isServerURL, pageServer } from "./protocol.ts";

export interface TokenLink {
  kind: "join";
  token: string;
  servers: string[];
}

export interface SecretLink {
  kind: "invite" | "device";
  seed: Bytes;
  space: Bytes;
  /** Whose device the link makes. The links of earlier releases lack it. */
  user?: Bytes;
  servers: string[];
}

export type Link = TokenLink | SecretLink;

/** A link does not work, and never will. */
export class InvalidInvitation extends Error {
  override name = "InvalidInvitation";
}

const maxServers = 5; // setup.MaxServers
const keyBytes = 32;

export const isLink = (fragment: string): boolean => /^#(join|invite|device)=/.test(fragment);

/** Returns the link in a fragment, which begins with "#", or nothing if it has none. */
export function parseLink(fragment: string): Link | undefined {
  if (!isLink(fragment)) return undefined;
  const fields = new URLSearchParams(fragment.slice(1));
  const [[kind, value]] = fields;
  const named = fields.getAll("at");
  const damaged = () => new InvalidInvitation("The link is incomplete or damaged. Copy all of it, or ask for a new one.");
  if (named.length > maxServers || !named.every(isServerURL)) throw damaged();
  const servers = named.length > 0 ? named : [pageServer()];
  if (kind === "join") return { kind, token: value, servers };
  const namesUser = kind === "device" && value.length === 128;
  if (!/^[\w-]+$/.test(value) || (value.length !== 86 && !namesUser)) throw damaged();
  const secret = fromBase64(value.replaceAll("-", "+").replaceAll("_", "/"));
  const part = (n: number) => secret.slice(n * keyBytes, (n + 1) * keyBytes);
  return { kind: kind === "device" ? kind : "invite", seed: part(0), space: part(1), user: namesUser ? part(2) : undefined, servers };
}

/** Returns a link to this page. */
export function formatLink({ kind, seed, space, user, servers }: SecretLink): string {
  const secret = toBase64(concat(user ? [seed, space, user] : [seed, space])).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  const implied = servers.length === 1 && servers[0] === pageServer();
  const at = implied ? [] : servers.map((url) => `&at=${encodeURIComponent(url)}`);
  return `${location.origin}${location.pathname}#${kind}=${secret}${at.join("")}`;
}

/** Takes a link out of the address bar and of this entry of the tab's history. */
export function forgetLink(): void {
  if (isLink(location.hash)) history.replaceState(null, "", location.pathname + location.search);
}
