// What only a space's founder does: carrying their name into it, renaming it, and deleting it.

import type { Client } from "./client.ts";
import { readNotes, updateNotes } from "./notes.ts";
import { firstService, type FounderRequest, post, Unsupported } from "./protocol.ts";

async function askAsFounder({ account, servers, spaceID }: Client, change: Omit<FounderRequest, "space">): Promise<void> {
  const server = servers.urlOf(firstService);
  const stored = await account.profile.space(spaceID);
  if (!server || !stored) throw new Error("This browser does not know the space's first server.");
  const { identity } = await account.profile.seeds(stored);
  const signed = await account.worker.asFounder(identity, { space: spaceID, ...change });
  await post(server, "/founder", signed).catch((error) => {
    throw error instanceof Unsupported ? new Error("This server cannot do that. Its operator can update it.") : error;
  });
}

export async function renameSpace(client: Client, name: string): Promise<void> {
  await askAsFounder(client, { name });
  await client.servers.refresh(firstService);
}

/** The servers delete the space. This browser still has its copy afterwards. */
export const deleteSpace = (client: Client): Promise<void> => askAsFounder(client, { delete: true });

/** Notes the user's name in the open space for one that they have just founded. Only that space's own node can write it there. */
export async function passOnName(client: Client, founded: string): Promise<void> {
  const { me } = (await client.read("view_access", { limit: 1 })) as { me?: { name?: string } };
  await updateNotes(client.account.profile, founded, () => ({ ownName: me?.name || undefined }));
}

/** Writes the name that passOnName has noted, if any. */
export async function takeOverName(client: Client): Promise<void> {
  const { profile } = client.account;
  const { ownName } = await readNotes(profile, await profile.space(client.spaceID));
  if (ownName === undefined) return;
  await updateNotes(profile, client.spaceID, () => ({ ownName: undefined })); // first, so that it never replaces a later name
  await client.write("set_profile", { name: ownName });
}
