// A recovery file has the spaces of the moment at which it was saved. Their servers know those that the user has founded or joined
// there since.

import type { Account } from "./account.ts";
import { fromBase64 } from "./bytes.ts";
import { post } from "./protocol.ts";
import type { RecoveredSpace } from "./recovery.ts";

const timeoutMs = 10_000;

/** Returns the spaces that neither a file nor the profile has, and in which a key of the file has a role. */
export async function findNewerSpaces(account: Account, saved: RecoveredSpace[]): Promise<RecoveredSpace[]> {
  const { address } = await account.profile.seeds();
  const askBeside = async ({ name, space, identity, servers }: RecoveredSpace): Promise<RecoveredSpace[]> => {
    const member = await account.joiner.member({ identity: fromBase64(identity), address }, fromBase64(space));
    const ask = (url: string) => post<{ spaces: string[] }>(url, "/memberships", member, AbortSignal.timeout(timeoutMs));
    const replies = await Promise.allSettled(servers.map(ask)); // a server may be down, or of a release that lacks the route
    const ids = replies.flatMap((reply) => (reply.status === "fulfilled" ? reply.value.body.spaces : []));
    return ids.map((id) => ({ name: `A newer space on the server of ${name}`, space: id, identity, servers }));
  };
  const found = new Map((await Promise.all(saved.map(askBeside))).flat().map((newer) => [newer.space, newer]));
  for (const { space } of saved) found.delete(space);
  for (const { id } of await account.spaces()) found.delete(id);
  return [...found.values()];
}
