// The user's edits that the node does not have yet, each as the document that it led to. One edit is planned at a time, so
// that equal commands make equal requests, and no request mixes two steps of the history.
import { identifyCells } from "./grid.ts";
import type { Direction, Step } from "./history.ts";
import { identifyContainers, identifyLeaves } from "./identify.ts";
import { merge } from "./merge.ts";
import { blockKeysOf, editedLeaves, type Key, type Leaf, rename } from "./model.ts";

export interface Edit {
  /** The document after it, without fillers. */
  leaves: Leaf[];
  step: Step;
  /** Set once a request was planned for it. Later typing then makes another edit. */
  started: boolean;
  /** How often each request was planned. */
  attempts: Map<string, number>;
  /** How many more changes of structure it may take. It is far more than any edit needs, and ends a plan that runs in circles. */
  allowance: number;
  /** The blocks of a request about several that the node has refused. */
  suspects: Set<Key>;
}

export class Outbox {
  /** Oldest first. Each edit is a change of the one before it, and the first of `base`. */
  readonly entries: (Edit | Direction)[] = [];
  /** The node's document. */
  base: Leaf[] = [];
  /** The editor's leaves, with fillers, under their present keys. */
  shown: Leaf[] = [];

  private get edits(): Edit[] {
    return this.entries.filter((entry) => typeof entry !== "string");
  }

  /** The document with all edits. */
  get newest(): Leaf[] {
    return this.edits.at(-1)?.leaves ?? this.base;
  }

  add(leaves: Leaf[], step: Step): void {
    const last = this.entries.at(-1);
    const allowance = 50 + 10 * leaves.length;
    if (typeof last === "object" && last.step === step && !last.started) last.leaves = leaves;
    else this.entries.push({ leaves, step, started: false, attempts: new Map(), allowance, suspects: new Set() });
  }

  /** Replaces keys in the edits from an index on. */
  rename(keys: ReadonlyMap<Key, Key>, first = 0): void {
    for (const edit of this.edits.slice(first)) edit.leaves = rename(edit.leaves, keys);
    this.shown = rename(this.shown, keys);
  }

  /** Makes the edits from an index on changes of `remote` instead of `base`. `sent` is for the first of them, as in Versions. */
  rebase(base: Leaf[], remote: Leaf[], first = 0, sent: Key[] = []): void {
    const edits = this.edits;
    for (let i = first; i <= edits.length; i++) {
      // After the last edit, only the keys of the editor's leaves are brought up to date.
      const local = () => edits.at(i)?.leaves ?? base;
      const adopt = (keys: Map<Key, Key>) => {
        base = rename(base, keys);
        sent = sent.map((key) => keys.get(key) ?? key);
        this.rename(keys, i);
      };
      if (!editedLeaves(base, local(), remote)) {
        const inRemote = blockKeysOf(remote);
        const known = () => blockKeysOf([...base, ...local()]);
        adopt(identifyCells(local(), remote, known(), inRemote));
        adopt(identifyLeaves(base, remote, known(), inRemote));
        adopt(identifyContainers([...local(), ...base], remote, known()));
      }
      if (i === edits.length) return;
      remote = merge({ base, local: local(), remote, sent });
      base = local();
      edits[i].leaves = remote;
      sent = [];
    }
  }
}
