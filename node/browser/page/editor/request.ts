// What the planner returns.
import type { Fields } from "../../src/client.ts";
import { type Key, type Leaf, newBlockKey, newCharKey } from "./model.ts";

/** An `apply_block_op`. Blocks are named by their keys. */
export interface Request {
  blocks: { block: string; last?: string; to?: string };
  fields: Fields & { op: string };
  /** Completes "Could not", should the node refuse. */
  action: string;
  /** If it is about several blocks, their keys. Should the node refuse, they are sent one by one. */
  covers?: string[];
  /** The characters that it creates, in their leaves. It also creates those of their blocks that the node lacks. */
  creates?: Leaf[];
  /** The keys of the editor's blocks whose markup or containers it may change on the way to those in the editor. */
  rearranges?: Key[];
  /** Returns the editor's leaves without the change that the node has refused. The default is to drop the rest of the edit. */
  without?: (local: Leaf[]) => Leaf[];
}

/** Other keys for blocks or characters of the editor, which no request could take to where it has them. */
export interface Rewrite {
  rewrite: Map<Key, Key>;
}

/** Gives blocks and characters new keys, so that they are written again. */
export function rewrite(keys: Key[]): Rewrite {
  return { rewrite: new Map(keys.map((key) => [key, typeof key === "number" ? newCharKey() : newBlockKey()])) };
}

/** Names the document itself in `to`. */
export const documentKey = "document";
