// The page's entry to the driver.

import type { Account } from "./account.ts";
import { parseAddress } from "./address.ts";
import { fromBase64 } from "./bytes.ts";
import type { Client } from "./client.ts";
import { acceptLinkOf, noteWhetherDevice } from "./device-link.ts";
import { noteIfUnfetched } from "./fetching.ts";
import type { Waiting } from "./join.ts";
import { forgetLink, InvalidInvitation, parseLink } from "./link.ts";
import { Releases } from "./releases.ts";
import { Servers } from "./servers.ts";
import { Tab } from "./tab.ts";

class NoInvitation extends Error {
  override name = "NoInvitation";
}

/**
 * Joins the space of the link in the address bar, or opens the one that the address names, or else returns to the tab's space. It
 * resolves before the node runs, and also if another tab owns the store. The client is also the global `lgos`.
 */
export async function start(account: Account, onWaiting: (waiting: Waiting) => void): Promise<Client> {
  const releases = new Releases(account.profile);
  await followLink(account, onWaiting);
  const named = await account.profile.space(parseAddress(location.hash).space);
  if (named) await account.select(named.admission.space);
  const stored = await account.current();
  if (!stored) throw new NoInvitation("This browser has not joined a space. Open the invitation link that you were given.");
  await noteIfUnfetched(account.profile, stored).catch(() => {}); // a full disk can be read
  const seeds = await account.profile.seeds(stored);
  const member = await account.joiner.member(seeds, fromBase64(stored.admission.space));
  const client = new Tab(account, seeds, stored.admission, new Servers(account.profile, stored, member), releases);
  if (stored.linksTo) acceptLinkOf(client, stored.linksTo);
  noteWhetherDevice(client, stored);
  Object.assign(globalThis, { lgos: client });
  return client;
}

async function followLink(account: Account, onWaiting: (waiting: Waiting) => void): Promise<void> {
  try {
    const link = parseLink(location.hash);
    if (!link) return;
    await account.select(await account.joiner.join(link, onWaiting));
  } catch (error) {
    if (error instanceof InvalidInvitation) forgetLink(); // so that a reload returns to the earlier space
    throw error;
  }
  forgetLink();
  void account.persist();
}
