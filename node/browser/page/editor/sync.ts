// Keeps an editor and the node's document in step. The user's edits show at once. They go to the node one request at a
// time, each planned from the node's latest state and denied if its block has changed since.
import type { EditorState, Transaction } from "@tiptap/pm/state";
import { type Client, Denial } from "../../src/client.ts";
import { merge } from "./merge.ts";
import { type Key, newBlockKey, newCharKey, rename } from "./model.ts";
import { patch } from "./patch.ts";
import { plan, type Request } from "./plan.ts";
import { createdBy, type DocumentView, readView, type Stored } from "./stored.ts";
import { leavesOf, withLeaves } from "./track.ts";

/** An editor with the tracking plugin. */
export interface Surface {
  state(): EditorState;
  /** Applies a transaction, and no others that plugins would append. */
  apply(tr: Transaction): void;
  /** Resolves when the document may be changed: not while an input method is composing text in it. */
  settled(): Promise<void>;
}

export interface SaveState {
  /** `sent`: all edits are on this tab's disk. `durable`: and on the beacons'. `blocked`: `problem` says why not. */
  phase: "loading" | "saving" | "sent" | "durable" | "blocked";
  problem?: unknown;
}

/** How often the same request may be planned in a row before it counts as having no effect. */
const maxRepeats = 3;

export class DocumentSync {
  private stored?: Stored;
  /** A view that arrived while no request was under way. */
  private arrived?: DocumentView;
  private outdated = false;
  private accepted?: { op: Uint8Array; creates: Key[] };
  private running?: Promise<void>;
  private undurable = 0;
  private problem?: unknown;
  private readonly unsubscribe: () => void;

  constructor(
    private readonly client: Pick<Client, "read" | "write" | "subscribe">,
    private readonly document: Uint8Array,
    private readonly surface: Surface,
    private readonly show: (state: SaveState) => void,
  ) {
    this.unsubscribe = client.subscribe(
      "view_document",
      { document, characters: true },
      (body) => {
        // During a request, a view may or may not include it.
        if (this.running) this.outdated = true;
        else this.arrived = body as unknown as DocumentView;
        this.start();
      },
      (denial) => {
        this.problem = denial;
        this.report();
      },
    );
  }

  /** Must be called after each change by the user. */
  edited(): void {
    if (this.problem === undefined) this.show({ phase: "saving" });
    this.start();
  }

  retry(): void {
    this.problem = undefined;
    this.edited();
  }

  /** Drops the edits that the node does not have. */
  discard(): void {
    const leaves = this.stored?.leaves ?? [];
    this.surface.apply(patch(this.surface.state(), merge(leaves, leaves, leaves)));
    this.retry();
  }

  /** Sends the remaining edits, and stops. Resolves to the reason if some were not saved. */
  async close(): Promise<unknown> {
    this.unsubscribe();
    await this.running;
    return this.problem;
  }

  private start(): void {
    this.running ??= this.run();
  }

  private async run(): Promise<void> {
    try {
      await this.exchange();
    } catch (error) {
      this.problem = error;
      this.running = undefined;
    }
    this.report();
  }

  private async exchange(): Promise<void> {
    let last = "";
    let repeats = 0;
    let denial: Denial | undefined;
    for (;;) {
      await this.surface.settled();
      if (this.arrived) this.receive(this.arrived);
      if (this.outdated) {
        this.outdated = false;
        this.arrived = (await this.client.read("view_document", { document: this.document, characters: true })) as unknown as DocumentView;
        await this.surface.settled();
        this.receive(this.arrived);
      }
      const step = this.problem === undefined && this.stored && plan(this.stored.leaves, leavesOf(this.surface.state()));
      if (!step) {
        if (this.outdated) continue;
        this.running = undefined; // in the same turn as the check, so that no edit is missed
        return;
      }
      const planned = JSON.stringify([step, "block" in step && this.stored?.addresses.get(step.block)?.expect.join()]);
      repeats = planned === last ? repeats + 1 : 0;
      last = planned;
      if (repeats >= maxRepeats) throw denial ?? new Error("the node cannot store this change");
      if ("block" in step) denial = await this.send(step);
      else this.rename(new Map(step.rewrite.map((key) => [key, typeof key === "number" ? newCharKey() : newBlockKey()])));
    }
  }

  /** Returns a denial that another user's edit may have caused, so that the request is worth planning again. */
  private async send({ block, fields, creates, annotated }: Request): Promise<Denial | undefined> {
    this.outdated = true;
    try {
      const address = this.stored?.addresses.get(block);
      const { body, durable } = await this.client.write("apply_block_op", { document: this.document, ...address, ...fields });
      this.accepted = { op: body.op as Uint8Array, creates };
      if (annotated && this.stored) {
        // Otherwise the next view would look like another user's change, and undo it if this user has reverted the mark.
        this.stored.leaves = this.stored.leaves.map((leaf) => (leaf.key === block ? { ...leaf, chars: annotated } : leaf));
      }
      this.undurable++;
      durable.then(
        () => {
          this.undurable--;
          if (!this.running) this.report();
        },
        () => undefined, // the node has stopped, and the page says so
      );
      return undefined;
    } catch (error) {
      if (error instanceof Denial && ["not-found", "invalid"].includes(error.code)) return error;
      throw error;
    }
  }

  private receive(view: DocumentView): void {
    const accepted = this.accepted;
    this.arrived = this.accepted = undefined;
    if (!view.exists) {
      this.stored = undefined;
      return;
    }
    const remote = readView(view);
    let sent = accepted?.creates ?? [];
    // If the counts differ, the node's version of what was sent replaces the editor's.
    const created = accepted ? createdBy(remote, accepted.op) : [];
    if (sent.length > 0 && created.length === sent.length && created.every((key, i) => typeof key === typeof sent[i])) {
      this.rename(new Map(sent.map((key, i) => [key, created[i]])));
      sent = created;
    }
    const state = this.surface.state();
    const local = this.stored ? leavesOf(state) : [];
    this.surface.apply(patch(state, merge(this.stored?.leaves ?? [], local, remote.leaves, sent)));
    this.stored = remote;
  }

  private rename(keys: Map<Key, Key>): void {
    const state = this.surface.state();
    this.surface.apply(withLeaves(state.tr, rename(leavesOf(state), keys)));
  }

  private report(): void {
    if (this.problem !== undefined) this.show({ phase: "blocked", problem: this.problem });
    else if (!this.stored) this.show({ phase: "loading" });
    else this.show({ phase: this.undurable > 0 ? "sent" : "durable" });
  }
}
