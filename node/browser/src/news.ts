// Finds out whether a closed space has news. Its server passes on the others' operations that this browser lacks, and the worker
// decrypts them, since only their kinds distinguish a message from a colleague's read marker.

import type { Account } from "./account.ts";
import type { Activity } from "./activity.ts";
import { fromBase64 } from "./bytes.ts";
import type { StoredSpace } from "./profile.ts";
import { post } from "./protocol.ts";

/** `behind`: the server lacks some of what this browser has, and so cannot say what is new. */
export type Verdict = "none" | "some" | "behind";

export interface NewsCheck {
  /** The noted heads, after which news count. */
  since: string[];
  /** The heads up to which no operation is news. */
  examined: string[];
  /** How many operations the server had before it was asked. */
  operations?: number;
  /** It is absent if the server has not answered, or if operations remain to be examined. */
  verdict?: Verdict;
}

/** setup.News. */
interface Reply {
  behind?: boolean;
  changes?: object[];
  more?: boolean;
  heads?: string[];
}

/** In one check. The next goes on from there. */
const maxRequests = 4;

const timeoutMs = 10_000;

export const countsFrom = (check: NewsCheck, heads: string[] | undefined): boolean => check.since.join() === heads?.join();

/** Goes on with an earlier check, if that counts from the same heads. So a tab fetches no operation twice. */
export async function checkNews(account: Account, stored: StoredSpace, since: string[], { server, counts }: Activity, earlier?: NewsCheck): Promise<NewsCheck> {
  const begun = earlier && countsFrom(earlier, since) ? earlier : { since, examined: since };
  const isCurrent = begun.verdict !== undefined && begun.operations === counts?.operations;
  if (isCurrent || begun.verdict === "some") return begun;
  const check: NewsCheck = { since, examined: begun.examined, operations: counts?.operations };
  try {
    const seeds = await account.profile.seeds(stored);
    const member = await account.joiner.member(seeds, fromBase64(stored.admission.space));
    for (let i = 0; i < maxRequests; i++) {
      const { body } = await post<Reply>(server, "/news", { ...member, heads: check.examined }, AbortSignal.timeout(timeoutMs));
      if (body.behind && countsFrom(check, check.examined)) return { ...check, verdict: "behind" };
      if (body.changes && (await account.worker.hasNews(seeds.identity, body.changes))) return { ...check, verdict: "some" };
      check.examined = body.heads ?? since; // a server that is behind may lack only what another has shown
      if (!body.behind && !body.more) return { ...check, verdict: "none" };
    }
  } catch {
    // The server has gone, or is of a release that lacks the route.
  }
  return check;
}
