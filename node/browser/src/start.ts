// The page's entry to the driver.

import type { Client } from "./client.ts";
import { forgetInvitation, InvalidInvitation, invitation, join } from "./join.ts";
import { NodeWorker } from "./node-worker.ts";
import { Profile } from "./profile.ts";
import { Tab } from "./tab.ts";

class NoInvitation extends Error {
  override name = "NoInvitation";
}

/**
 * Joins the space of the invitation in the address bar or, without one, returns to the space that this profile joined last.
 * It resolves before the node runs, and also if another tab owns the store. The client is also the global `lgos`.
 */
export async function start(): Promise<Client> {
  const token = invitation();
  addEventListener("hashchange", () => invitation() !== undefined && location.reload()); // a link pasted into this tab
  if (!isSecureContext) {
    throw new Error(`Browsers do not allow Web Locks on ${location.origin}. Open the page over https, or on localhost.`);
  }
  const profile = await Profile.open();
  let admission = await profile.get("admission");
  if (!admission && token === undefined) {
    throw new NoInvitation("This browser has not joined a space. Open the invitation link that lgos-sim live printed.");
  }
  const worker = new NodeWorker(new URL("node.js", location.href));
  const seeds = await profile.seeds();
  const identity = await worker.publicKey(seeds.identity);
  if (!admission || token !== undefined) {
    try {
      admission = await join(token ?? "", identity, await worker.publicKey(seeds.address));
    } catch (error) {
      if (error instanceof InvalidInvitation) forgetInvitation(); // so that a reload returns to the earlier space
      throw error;
    }
    await profile.set("admission", admission);
    forgetInvitation();
    void navigator.storage.persist().catch(() => false); // if the browser agrees, it does not evict the keys
  }
  const client = new Tab(worker, identity, profile, seeds, admission);
  Object.assign(globalThis, { lgos: client });
  return client;
}
