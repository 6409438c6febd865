// A server that was restored from a backup lacks the spaces that were founded since. A member's browser gives it the keys of such
// a space back, and the node sends the content once the space is open.

import type { StoredSpace } from "./profile.ts";
import { firstService, post, Refused } from "./protocol.ts";

/** setup.Loss. */
export type ReportedLoss = "keys" | "content" | "deleted";

/** `lost`: the server waits for a copy of the space. `gone`: it does not take the space back from this browser. `deleted`: by its founder. */
export type Loss = "lost" | "gone" | "deleted";

/** Does what this browser can about a loss that a server has reported, and returns how things stand then. */
export async function answerLoss({ admission: { genesis, escrow }, servers, ending }: StoredSpace, reported: ReportedLoss): Promise<Loss> {
  if (reported === "content") return "lost";
  if (reported === "deleted" || ending === "deleted") return "deleted"; // a server that was restored may have forgotten that
  const first = servers.find(({ service }) => service === firstService);
  if (!escrow || !first) return "gone";
  try {
    await post(first.url, "/return", { genesis, escrow });
  } catch (error) {
    if (error instanceof Refused) return error.ending === "deleted" ? "deleted" : "gone";
  }
  return "lost"; // after a failure, the server reports the loss again
}
