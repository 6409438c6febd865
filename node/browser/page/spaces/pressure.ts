// Makes room for the open space by dropping closed ones, one at a time.
import type { Client } from "../../src/client.ts";
import { dropOldest, isStorageShort } from "../../src/dropping.ts";
import { sleep } from "../../src/protocol.ts";
import { usePolling } from "../polling.ts";
import { tell } from "../state.ts";
import { knownSpaces, loadSpaces } from "./known.ts";

const pollMs = 5_000;

/** After an attempt. Chromium reports freed storage late, and each attempt asks the servers. */
const pauseMs = 60_000;

/** Chromium hides its quota, so only a refused write may show the pressure. The node reports that for the rest of its boot. */
let hasAnsweredRefusal = false;

async function relieve(client: Client): Promise<void> {
  if (!knownSpaces.get().some(({ id, stored }) => stored && id !== client.spaceID)) return;
  const wasRefused = !hasAnsweredRefusal && (await client.read("view_storage")).full === true;
  if (!wasRefused && !(await isStorageShort())) return;
  const dropped = await dropOldest(client.account, client.spaceID).catch(() => undefined);
  if (dropped) {
    hasAnsweredRefusal ||= wasRefused;
    tell(`Storage is short, so this browser has dropped its copy of ${dropped.admission.name}. It is fetched again when you open it.`);
    await loadSpaces(client);
  }
  await sleep(pauseMs);
}

export function useStorageRelief(client: Client): void {
  usePolling(pollMs, () => () => relieve(client), [client]);
}
