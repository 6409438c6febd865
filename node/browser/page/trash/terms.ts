// What becomes of deleted text: the node's facts, and the page's words for them.
import type { Client } from "../../src/client.ts";
import type { Time } from "../times.tsx";
import { count } from "../widgets.tsx";

export interface TrashItem {
  element: Uint8Array;
  type: string;
  title: string;
  author: Uint8Array;
  deleted_by: Uint8Array;
  time: Time;
  until: Time | null;
  /** Whether only an admin may restore it. */
  moderated: boolean;
  before_upgrade: boolean;
  own_text: "kept" | "erased" | "none";
}

export interface TrashView {
  enabled: boolean;
  total: number;
  items: TrashItem[];
}

export interface Terms {
  /** How long deleted text is kept, in words. Absent if the space erases nothing. */
  retention?: string;
  isUpgraded: boolean;
}

const units = [["day", 86_400_000], ["hour", 3_600_000], ["minute", 60_000], ["second", 1000]] as const;

function duration(ms: number): string {
  const [unit, length] = units.find(([, length]) => ms % length === 0) ?? units[3];
  return count(Math.ceil(ms / length), unit);
}

/** Needs a space with a trash. */
export async function readTerms(client: Client): Promise<Terms> {
  const [charter, finality] = await Promise.all([client.read("view_charter"), client.read("view_finality")]);
  return { retention: finality.checkpoints ? duration(Number(charter.retention_ms)) : undefined, isUpgraded: charter.founded !== charter.version };
}

/** The node denies the request for what its user began before an upgrade. */
export function mayErase(item: TrashItem, isMe: (user: Uint8Array) => boolean): boolean {
  return item.own_text === "kept" && !(item.before_upgrade && isMe(item.author));
}

/** Reports whether others may have written in a kind of thing. It stays in the trash when its creator's text is erased. */
export const isShared = (noun: string): boolean => ["channel", "room", "document", "course", "module", "lesson", "assignment"].includes(noun);

export const oldTextStays = "Text from before this space's upgrade cannot be erased.";

export const neverErased = {
  addresses: "The addresses of a document's links and the descriptions of its images (at first their files' names), for good. If one holds a secret, change the secret.",
  copies: "Earlier backups and exports, and whatever a reader has copied.",
  traces: "Traces in each browser's files, until it tidies them up. Whoever can read that disk may find them.",
};

/** Says who can still read something that was just deleted, and for how long. */
export function whoCanRead({ retention }: Terms, item: TrashItem | undefined, isMine: boolean): string {
  const period = retention ? `for ${retention}` : "for good";
  if (!item) return `Its readers' devices keep a copy ${period}.`;
  const access = isShared(item.type.toLowerCase()) ? "can restore it from Trash" : "with access can read it in Trash";
  const words = `${isMine ? "You" : "Its author"} and admins ${access} ${period}, and devices keep a copy.`;
  return item.before_upgrade ? `${words} ${oldTextStays}` : words;
}
