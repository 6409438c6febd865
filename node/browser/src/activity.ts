// Asks the servers how much has been written in a profile's spaces, without opening them.

import type { Account } from "./account.ts";
import { fromBase64 } from "./bytes.ts";
import { noteAnswer } from "./ending.ts";
import { answerLoss, type Loss, type ReportedLoss } from "./loss.ts";
import type { StoredSpace } from "./profile.ts";
import { type Member, post } from "./protocol.ts";

export interface Counts {
  operations: number;
  /** For an admin: the holders of invitations who wait to be admitted. */
  applicants: number;
}

/** A server's answer about a space, and when it came. It has no counts if the server does not admit the user there, or lacks the space. */
export interface Activity {
  at: number;
  /** The URL of the server. */
  server: string;
  counts?: Counts;
  loss?: Loss;
  /** The space's, from its first server. */
  name?: string;
}

/** The most that one request may name. */
const maxSpaces = 32;

const timeoutMs = 10_000;

/** Returns the answers by the spaces' ids. A space for which no server has answered is missing. */
export async function askActivity(account: Account, spaces: StoredSpace[]): Promise<Map<string, Activity>> {
  const answers = new Map<string, Activity>();
  const urlsOf = ({ servers }: StoredSpace) => servers.map(({ url }) => url);
  const proofOf = async (stored: StoredSpace) => account.joiner.member(await account.profile.seeds(stored), fromBase64(stored.admission.space));
  // A proof goes only to the servers of its own space.
  const askInTurn = async (group: StoredSpace[]) => {
    const proofs = await Promise.all(group.map(proofOf));
    for (const url of urlsOf(group[0])) {
      const open = proofs.filter(({ space }) => !answers.has(space));
      for (let i = 0; i < open.length; i += maxSpaces) await askServer(url, open.slice(i, i + maxSpaces), group, answers);
    }
  };
  const groups = new Map<string, StoredSpace[]>();
  for (const stored of spaces) {
    const key = urlsOf(stored).join();
    groups.set(key, [...(groups.get(key) ?? []), stored]);
  }
  await Promise.all([...groups.values()].map(askInTurn));
  for (const stored of spaces) {
    const answer = answers.get(stored.admission.space);
    if (answer) await noteAnswer(account.profile, stored, answer).catch(() => {}); // the disk may be full
  }
  return answers;
}

/** A loss is an answer too, so another server's copy does not hide it. */
async function askServer(url: string, members: Member[], spaces: StoredSpace[], answers: Map<string, Activity>): Promise<void> {
  type Reply = { spaces?: (Partial<Counts> & { refused?: string; loss?: ReportedLoss; name?: string })[] };
  const reply = await post<Reply>(url, "/activity", { members }, AbortSignal.timeout(timeoutMs)).catch(() => undefined); // released servers lack the route
  for (const [i, { space }] of members.entries()) {
    const { operations, applicants, refused, loss, name } = reply?.body.spaces?.[i] ?? {};
    const stored = spaces.find(({ admission }) => admission.space === space);
    const answer = { at: Date.now(), server: url };
    if (loss && stored) answers.set(space, { ...answer, loss: await answerLoss(stored, loss) });
    else if (typeof operations === "number") answers.set(space, { ...answer, counts: { operations, applicants: Number(applicants) || 0 }, name });
    else if (refused) answers.set(space, answer);
  }
}
