// What a user does with the profile as a whole, also while no node runs: its spaces, its recovery file and its storage.

import { fromBase64, toBase64, toHex } from "./bytes.ts";
import { deleteDrafts } from "./drafts.ts";
import { isQuotaError } from "./idb.ts";
import { Joiner } from "./join.ts";
import { findNewerSpaces } from "./memberships.ts";
import { NodeWorker } from "./node-worker.ts";
import { updateNotes } from "./notes.ts";
import { Profile, type StoredSpace } from "./profile.ts";
import type { Ending } from "./protocol.ts";
import { deleteRecordings } from "./recordings.ts";
import { type RecoveredSpace, readRecovery, writeRecovery } from "./recovery.ts";
import { distinctNames } from "./space-names.ts";

export interface SpaceSummary {
  id: string;
  name: string;
  /** The host of its first server. */
  host: string;
  /** Whether a recovery file has it. */
  recoverable: boolean;
  /** Whether this browser is a linked device there, and so lacks the user's key. */
  isDevice: boolean;
  ending?: Ending;
}

/** The key in sessionStorage of the space that this tab shows. Other tabs may show others. */
const tabSpaceKey = "lgos-space";

/** Names the database of a space's node, and its lock. */
export const storeOf = (space: string): string => `lgos-node-${toHex(fromBase64(space))}`;

export class Account {
  private startedWorker?: NodeWorker;

  private constructor(readonly profile: Profile) {}

  static async open(): Promise<Account> {
    if (!isSecureContext) {
      throw new Error(`Browsers do not allow Web Locks on ${location.origin}. Open the page over https, or on localhost.`);
    }
    return new Account(await Profile.open());
  }

  /** Its first use downloads the node. */
  get worker(): NodeWorker {
    return (this.startedWorker ??= new NodeWorker(new URL("node.js", location.href)));
  }

  get joiner(): Joiner {
    return new Joiner(this.profile, this.worker);
  }

  async spaces(): Promise<SpaceSummary[]> {
    return summariesOf(await this.profile.spaces());
  }

  /** Returns the other spaces in which the user has the same key as in this one. */
  async sharingKeyWith(id: string): Promise<SpaceSummary[]> {
    const spaces = await this.profile.spacesWithKeyOf(await this.profile.space(id));
    return (await this.spaces()).filter((space) => space.id !== id && spaces.some(({ admission }) => admission.space === space.id));
  }

  /** Returns the space that this tab shows, or else the one that a tab has opened last, or else any. */
  async current(): Promise<StoredSpace | undefined> {
    const spaces = await this.profile.spaces();
    const withID = (id: string | null | undefined) => spaces.find(({ admission }) => admission.space === id);
    const space = withID(sessionStorage.getItem(tabSpaceKey)) ?? withID(await this.profile.get("current")) ?? spaces.at(0);
    if (space) sessionStorage.setItem(tabSpaceKey, space.admission.space);
    return space;
  }

  async select(id: string): Promise<void> {
    sessionStorage.setItem(tabSpaceKey, id);
    if ((await this.profile.get("current")) === id) return;
    await this.profile.set("current", id).catch((error) => {
      if (!isQuotaError(error)) throw error; // a full disk can be read
    });
  }

  /** Loads the page again, with another space. */
  async show(id: string): Promise<void> {
    await this.select(id);
    reloadAtStart();
  }

  /** Deletes this browser's copy of spaces, the keys that no other space uses, and the recordings, which hold both. */
  async forget(...ids: string[]): Promise<void> {
    await deleteRecordings(); // first, so that after a failure the spaces are still listed
    await this.profile.removeSpaces(ids);
    const stores = ids.map(storeOf);
    await whileStopped(stores, async () => {
      for (const store of stores) indexedDB.deleteDatabase(store); // it ends once the tabs that have it open have let go
      ids.forEach(deleteDrafts);
      await deleteRecordings(); // a node that stops stores its last steps
    });
    if (ids.includes(sessionStorage.getItem(tabSpaceKey) ?? "")) reloadAtStart();
  }

  async deviceNames(id: string): Promise<Record<string, string>> {
    return (await this.profile.space(id))?.deviceNames ?? {};
  }

  /** Names a linked device, whose key is in base64. The empty name deletes the old one. */
  nameDevice(id: string, key: string, name: string): Promise<void> {
    return this.profile.updateSpace(id, (stored) => {
      const names = Object.entries({ ...stored?.deviceNames, [key]: name }).filter(([, name]) => name !== "");
      return stored && { ...stored, deviceNames: Object.fromEntries(names) };
    });
  }

  /** Returns a file with which another profile becomes this user. A linked device's key cannot do that, so its spaces are left out. */
  async saveRecovery(passphrase: string): Promise<File> {
    const spaces = (await this.profile.spaces()).filter((space) => !summaryOf(space).isDevice);
    if (spaces.length === 0) throw new Error("This is a linked device. Save the file in the browser that linked it.");
    const describe = async (stored: StoredSpace): Promise<RecoveredSpace> => ({
      name: stored.admission.name,
      space: stored.admission.space,
      identity: toBase64((await this.profile.seeds(stored)).identity),
      servers: stored.servers.map(({ url }) => url),
    });
    const file = await writeRecovery(await Promise.all(spaces.map(describe)), passphrase);
    for (const { admission } of spaces) await this.profile.updateSpace(admission.space, (stored) => stored && { ...stored, recoverable: true });
    return file;
  }

  /**
   * Enters the spaces of a recovery file, and the newer ones that their servers have for its keys. It returns the ids of those that it
   * has entered, and why not the others.
   */
  async restore(file: File, passphrase: string): Promise<{ restored: string[]; problems: string[] }> {
    const restored: string[] = [];
    const problems: string[] = [];
    const attempt = async (space: RecoveredSpace, isInFile: boolean) => {
      try {
        await this.restoreSpace(space, isInFile);
        restored.push(space.space);
      } catch (error) {
        problems.push(`${space.name}: ${error instanceof Error ? error.message : String(error)}`);
      }
    };
    const saved = await readRecovery(file, passphrase);
    for (const space of saved) await attempt(space, true);
    for (const space of await findNewerSpaces(this, saved)) await attempt(space, false);
    if (restored.length > 0) void this.persist();
    return { restored, problems };
  }

  private async restoreSpace({ space, identity, servers }: RecoveredSpace, recoverable: boolean): Promise<void> {
    const stored = await this.profile.space(space);
    const own = await this.profile.seeds(stored);
    if (stored && toBase64(own.identity) === identity) return;
    if (stored) throw new Error("this browser is in it as another user. Remove it from this browser first, under Settings.");
    const seeds = { identity: fromBase64(identity), address: own.address };
    const entered = await this.joiner.enter(servers, await this.joiner.member(seeds, fromBase64(space)));
    const wrapped = await this.profile.wrapper.wrap(seeds.identity);
    await this.profile.updateSpace(space, () => ({ ...entered, identity: wrapped, recoverable }));
    await updateNotes(this.profile, space, () => ({ isFetching: true }));
  }

  /** Reports whether the browser has promised not to evict the profile. */
  persisted(): Promise<boolean> {
    return navigator.storage.persisted().catch(() => false);
  }

  /** Asks for that promise. */
  persist(): Promise<boolean> {
    return navigator.storage.persist().catch(() => false);
  }
}

/** Gives each of some spaces a name that no other has. */
export function summariesOf(spaces: StoredSpace[]): SpaceSummary[] {
  return distinctNames(spaces).map((name, i) => ({ ...summaryOf(spaces[i]), name }));
}

function summaryOf({ admission, servers, ending, recoverable = false, linksTo, isDevice = linksTo !== undefined }: StoredSpace): SpaceSummary {
  return { id: admission.space, name: admission.name, host: new URL(servers[0].url).host, recoverable, isDevice, ending };
}

/** Takes stores from the tabs that run them, for the time of an action. */
async function whileStopped(stores: string[], action: () => Promise<void>): Promise<void> {
  if (stores.length === 0) return action();
  await navigator.locks.request(stores[0], { steal: true }, () => whileStopped(stores.slice(1), action));
}

/** The address may name an element of the space that the tab is leaving. */
function reloadAtStart(): void {
  history.replaceState(null, "", location.pathname + location.search);
  location.reload();
}
