// Joining a space with the token of an invitation link.

import { toBase64 } from "./bytes.ts";
import type { Admission } from "./profile.ts";

/** Returns the token in the address bar. */
export function invitation(): string | undefined {
  return /^#join=(.*)$/.exec(location.hash)?.[1];
}

/** Takes the token out of the address bar and of this entry of the tab's history. */
export function forgetInvitation(): void {
  if (invitation() !== undefined) history.replaceState(null, "", location.pathname + location.search);
}

/** The server will not take this token, however often it is asked. */
export class InvalidInvitation extends Error {
  override name = "InvalidInvitation";
}

/** Presents a token and the profile's public keys. The same keys get the same admission again. */
export async function join(token: string, identity: Uint8Array, addressKey: Uint8Array): Promise<Admission> {
  let response: Response;
  try {
    response = await fetch("join", {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify({ token, identity: toBase64(identity), address_key: toBase64(addressKey) }),
    });
  } catch (cause) {
    throw new Error(`The server at ${location.host} cannot be reached. Reload the page to try again.`, { cause });
  }
  const reply = ((await response.json().catch(() => null)) ?? {}) as Partial<Admission> & { error?: string };
  if (response.ok && isAdmission(reply)) return reply;
  const why = reply.error ?? (response.ok ? "its reply is not an admission" : `status ${response.status}`);
  if (response.status >= 400 && response.status < 500 && response.status !== 429) {
    throw new InvalidInvitation(`The server refused the invitation: ${why}`);
  }
  throw new Error(`The server could not admit you (${why}). Reload the page to try again.`);
}

/** Checks the types. The node checks the values. */
function isAdmission(reply: Partial<Admission>): reply is Admission {
  const texts = [reply.name, reply.space, reply.genesis, reply.certificate, reply.issuer];
  return texts.every((text) => typeof text === "string") && typeof reply.address === "number" && Array.isArray(reply.beacons);
}
