// Keeps an editor and the node's document in step. The user's edits show at once. They go to the node one request at a
// time, each planned from the node's latest state and denied if the text that it refers to has changed since.
import { type EditorState, Selection, type Transaction } from "@tiptap/pm/state";
import { type Client, Denial, type Fields } from "../../src/client.ts";
import { type Direction, History } from "./history.ts";
import { identifyByShape, identifyCreated } from "./identify.ts";
import { blockKeysOf, type Key, type Leaf, rename, withFillers, withoutFillers } from "./model.ts";
import { type Edit, Outbox } from "./outbox.ts";
import { patch } from "./patch.ts";
import { plan } from "./plan.ts";
import { documentKey, type Request } from "./request.ts";
import { charactersOf, createdBy, type DocumentView, readView, type Stored, viewFields } from "./stored.ts";
import { givenLeaves, leavesOf } from "./track.ts";

/** An editor with the tracking plugin. */
export interface Surface {
  state(): EditorState;
  /** Applies a transaction, and no others that plugins would append. */
  apply(tr: Transaction): void;
  /** Resolves when the document may be changed: not while an input method is composing text in it. */
  settled(): Promise<void>;
}

export interface SaveState {
  /** `sent`: all edits are on this tab's disk. `blocked`: the node takes no writes, `problem` says why, and the edits wait. */
  phase: "loading" | "saving" | "sent" | "blocked";
  problem?: unknown;
}

export interface Listener {
  show(state: SaveState): void;
  /** Says that one change was taken back, or not made. The action completes "Could not". */
  refused(action: string, why: unknown): void;
}

export type EditorClient = Pick<Client, "read" | "write" | "subscribe">;

/** How often the same request may be planned for one edit before it counts as refused. */
const maxAttempts = 3;

/** The requests that are about a block's present characters. */
const guarded = new Set(["type", "split", "annotate", "merge", "delete"]);

/** The denials that are about one request, and not about all writes. */
const refusals = new Set(["not-found", "invalid", "no-change", "app-rule", "limit"]);

export class DocumentSync {
  private readonly outbox = new Outbox();
  /** What the outbox's base was read from. There is none until the document has loaded. */
  private stored?: Stored;
  /** The subscription's last view. */
  private pushed?: Fields;
  /** A view that arrived while no request was under way. */
  private arrived?: DocumentView;
  private outdated = false;
  /** What the next view has to include. */
  private accepted?: { op: Uint8Array; request: Request } | Direction;
  private denial?: Denial;
  private running?: Promise<void>;
  private problem?: unknown;
  private readonly unsubscribe: () => void;

  constructor(
    private readonly client: EditorClient,
    private readonly document: Uint8Array,
    private readonly surface: Surface,
    private readonly listener: Listener,
    private readonly history = new History(),
  ) {
    this.unsubscribe = client.subscribe(
      "view_document",
      viewFields(document),
      (body) => {
        this.pushed = body;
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

  /** Must be called after each transaction, once those that plugins append are applied too. */
  observe(tr: Transaction, appended: readonly Transaction[] = []): void {
    if (givenLeaves(tr)) return;
    if (![tr, ...appended].some(({ docChanged }) => docChanged)) {
      if (tr.selectionSet) this.history.endBurst();
      return;
    }
    this.outbox.add(withoutFillers(leavesOf(this.surface.state())), this.history.stepOf(tr));
    this.retry();
  }

  /** Undoes or redoes a step, after the edits that were made before. */
  travel(direction: Direction): void {
    this.history.endBurst();
    this.outbox.entries.push(direction);
    this.retry();
  }

  retry(): void {
    if (this.problem === undefined) this.listener.show({ phase: "saving" });
    this.problem = undefined;
    this.start();
  }

  /** Drops the edits that the node does not have. */
  discard(): void {
    if (this.running) return;
    this.change(() => this.outbox.entries.splice(0));
    this.retry();
  }

  /** Resolves when no request is under way, to the reason if edits remain unsaved. */
  async idle(): Promise<unknown> {
    while (this.running) await this.running;
    return this.outbox.entries.length > 0 ? this.problem : undefined;
  }

  /** Returns the fields with which a request refers to a block's text as the editor has it when it is idle. */
  fieldsAbout(key: string): Fields {
    return { document: this.document, block: this.stored?.blocks.get(key)?.listed.block, expect: charactersOf(this.stored, [key]) };
  }

  close(): void {
    this.unsubscribe();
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
    for (;;) {
      await this.surface.settled();
      if (this.arrived) this.receive(this.arrived);
      if (this.outdated) {
        this.outdated = false;
        const view = await this.client.read("view_document", viewFields(this.document));
        if (view === this.pushed) this.outdated = false;
        this.arrived = view as unknown as DocumentView;
        await this.surface.settled();
        this.receive(this.arrived);
      }
      const entry = this.problem === undefined && this.stored ? this.outbox.entries.at(0) : undefined;
      if (typeof entry === "string") {
        await this.sendTravel(entry);
      } else if (entry) {
        await this.advance(entry);
      } else if (!this.outdated) {
        this.running = undefined; // in the same turn as the check, so that no edit is missed
        return;
      }
    }
  }

  /** Takes the oldest edit one step further. */
  private async advance(edit: Edit): Promise<void> {
    const { outbox } = this;
    edit.started = true;
    const next = plan(outbox.base, edit.leaves, edit.suspects);
    if (!next) {
      this.change(() => {
        outbox.rename(identifyByShape(edit.leaves, outbox.base));
        this.replace(edit, outbox.base);
        outbox.entries.shift();
      });
      return;
    }
    if ("rewrite" in next) {
      edit.allowance--;
      if (edit.allowance >= 0) this.change(() => outbox.rename(next.rewrite));
      else this.refuse(edit);
      return;
    }
    const fields = this.fieldsOf(next);
    const signature = JSON.stringify(fields);
    const attempts = edit.attempts.get(signature) ?? 0;
    edit.attempts.set(signature, (attempts + 1) % (maxAttempts + 1));
    if (!guarded.has(next.fields.op)) edit.allowance--;
    if (attempts === maxAttempts) this.refuse(edit, next);
    else if (edit.allowance < 0) this.refuse(edit);
    else await this.send(edit, next, fields);
  }

  private fieldsOf({ blocks, fields, covers = [blocks.block] }: Request): Fields {
    const id = (key: string) => (key === documentKey ? this.document : this.stored?.blocks.get(key)?.listed.block);
    const ids = Object.fromEntries(Object.entries(blocks).map(([name, key]) => [name, id(key)]));
    const guard = guarded.has(fields.op) && { expect: charactersOf(this.stored, covers) };
    return { document: this.document, ...ids, ...guard, ...fields };
  }

  /** Another user's edit may be the cause of a denial, so the request is planned again before it counts as refused. */
  private async send(edit: Edit, request: Request, fields: Fields): Promise<void> {
    this.outdated = true;
    this.denial = undefined;
    try {
      const op = (await this.client.write("apply_block_op", fields)).body.op as Uint8Array;
      this.accepted = { op, request };
      this.history.record(edit.step, op);
    } catch (error) {
      if (error instanceof Denial && refusals.has(error.code)) {
        this.denial = error;
        return;
      }
      edit.attempts.clear();
      edit.allowance++;
      throw error;
    }
  }

  private async sendTravel(direction: Direction): Promise<void> {
    this.outdated = true;
    this.outbox.entries.shift();
    try {
      await this.history.travel(direction, this.client, this.document);
      this.accepted = direction;
    } catch (error) {
      this.listener.refused(direction, error);
    }
  }

  /** Takes back as little of an edit as the node demands. Later edits keep their text. */
  private refuse(edit: Edit, request?: Request): void {
    const batch = (request?.fields.op === "insert" ? request.creates?.map(({ key }) => key) : request?.covers) ?? [];
    if (batch.some((key) => !edit.suspects.has(key))) {
      for (const key of batch) edit.suspects.add(key);
      return;
    }
    this.change(() => this.replace(edit, request?.without?.(edit.leaves) ?? this.outbox.base));
    if (this.denial?.code === "no-change") return;
    this.listener.refused(request?.action ?? "save this change", this.denial ?? new Error("a document cannot hold it"));
  }

  /** Makes the oldest edit lead to another document. */
  private replace(edit: Edit, leaves: Leaf[]): void {
    const before = edit.leaves;
    edit.leaves = leaves;
    this.outbox.rebase(before, leaves, 1);
  }

  private receive(view: DocumentView): void {
    const { accepted, outbox } = this;
    this.arrived = undefined;
    this.accepted = undefined;
    if (!view.exists) {
      this.stored = undefined;
      outbox.entries.length = 0;
      return;
    }
    const stored = readView(view, this.stored);
    const remote = stored.leaves;
    const before = this.surface.state().doc;
    this.change(() => {
      const sent = typeof accepted === "object" ? this.adoptCreated(accepted.request, accepted.op, stored) : [];
      outbox.rebase(outbox.base, remote, 0, sent);
      outbox.base = remote;
      this.stored = stored;
    });
    if (typeof accepted === "string" && outbox.entries.length === 0) this.showChange(before);
  }

  /** Gives what a request has created the node's keys, and returns the keys of all that it has created or rearranged. */
  private adoptCreated({ creates = [], rearranges = [] }: Request, op: Uint8Array, { leaves, blocks }: Stored): Key[] {
    const { base } = this.outbox;
    const inBase = blockKeysOf(base.filter((leaf) => !leaf.placeholder));
    const isNew = (key: Key) => typeof key === "number" || !(inBase.has(key) || blocks.has(key));
    const unchanged = new Set(base);
    const keys = identifyCreated(creates, isNew, leaves.filter((leaf) => !unchanged.has(leaf)), createdBy(op));
    this.outbox.rename(keys);
    this.outbox.base = rename(base, keys);
    const created = creates.flatMap((leaf) => [leaf, ...leaf.chars]).map(({ key }) => key);
    return [...created.filter(isNew), ...rearranges].map((key) => keys.get(key) ?? key);
  }

  /** Changes the outbox, and shows the result in the editor. */
  private change(update: () => void): void {
    const state = this.surface.state();
    this.outbox.shown = leavesOf(state);
    update();
    this.surface.apply(patch(state, withFillers(this.outbox.newest), this.outbox.shown));
  }

  /** Puts the caret at the end of what an undo or a redo has changed. */
  private showChange(before: EditorState["doc"]): void {
    const { doc, tr } = this.surface.state();
    const start = doc.content.findDiffStart(before.content);
    const end = doc.content.findDiffEnd(before.content);
    if (start === null || end === null || before.textContent === doc.textContent) return;
    this.surface.apply(tr.setSelection(Selection.near(doc.resolve(Math.max(start, end.a)), -1)).scrollIntoView());
  }

  private report(): void {
    if (this.problem !== undefined) this.listener.show({ phase: "blocked", problem: this.problem });
    else this.listener.show({ phase: this.stored ? "sent" : "loading" });
  }
}
