// The page's requests and subscriptions, across the boots of a tab's node.

import { type Bytes, toHex } from "./bytes.ts";
import { type Accepted, Denial, type Fields } from "./client.ts";
import { applyPatch, type Edit } from "./patches.ts";
import { type EffectOf, ReplyStatus } from "./step.ts";
import { decodeFields, encodeFields } from "./values.ts";

/** Views whose replies each add to those before. Every other reply replaces the last. */
const incrementalViews = new Set(["watch_text"]);

/** Views that are large and change with every keystroke. Their subscriptions get patches. */
const patchedViews = new Set(["view_document", "view_documents", "view_hub"]);

/** How often the node is asked about the writes of earlier boots, while some are not durable. */
const storagePollMs = 500;

interface Pending {
  body: Bytes;
  sent: boolean;
  /** Takes a reply that is not a denial, and returns whether more may come. */
  reply(status: number, body: Bytes): boolean;
  deny(denial: Denial): void;
  /** Set if the request is made again at the next boot. */
  restart?(): void;
}

interface Subscriber {
  show(body: Fields): void;
  denied?(denial: Denial): void;
}

/** How long a subscription outlasts its last subscriber, since a screen that is drawn anew often wants it again. */
const lingerMs = 1000;

/** Equal subscriptions share one in the node. */
interface SharedView {
  request?: bigint;
  ending?: ReturnType<typeof setTimeout>;
  subscribers: Set<Subscriber>;
  /** Subscribers share these, and must not modify them. */
  shown: Fields[];
}

export class Requests {
  private lastID = 0n;
  private readonly pending = new Map<bigint, Pending>();
  private readonly views = new Map<string, SharedView>();
  private send?: (id: bigint, body: Bytes) => void;
  private refusal?: Denial;
  /** The accepted writes that await the reply `durable`. */
  private undurable = 0;
  /** The node's other operations that are not durable. No reply will tell when they are, so the node is polled. */
  private inherited = 0;

  constructor(
    private readonly space: Bytes,
    private readonly onUndurable: (count: number) => void,
  ) {}

  /** A view that has a subscription with patches is not sent again: that is brought up to date. */
  read(request: string, fields: Fields = {}): Promise<Fields> {
    const view = patchedViews.has(request) ? this.views.get(toHex(this.encodeSubscription(request, fields))) : undefined;
    if (!view?.shown.length) return this.ask(request, fields);
    return this.ask("refresh_views").then(() => view.shown.at(0) ?? this.ask(request, fields));
  }

  /** Resolves with the first reply, unless that only says that the work is running. */
  private ask(request: string, fields: Fields = {}): Promise<Fields> {
    return new Promise((resolve, reject) => {
      const show = (body: Fields) => {
        if (body.state !== "running") resolve(body);
        return body.state === "running";
      };
      this.follow(request, fields, show).catch(reject);
    });
  }

  follow(request: string, fields: Fields, show: (body: Fields) => boolean): Promise<void> {
    return new Promise((resolve, reject) => {
      const reply = (_: number, bytes: Bytes) => {
        const more = show(decodeFields(bytes));
        if (!more) resolve();
        return more;
      };
      this.add({ body: this.encode(request, fields), sent: false, reply, deny: reject });
    });
  }

  write(request: string, fields: Fields): Promise<Accepted> {
    return new Promise((resolve, reject) => {
      const durable = outcome();
      const final = fields.final === true ? outcome() : undefined;
      let accepted = false;
      let counted = false;
      const settleDurable = (denial?: Denial) => {
        if (counted) this.countUndurable(-1);
        counted = false;
        durable.settle(denial);
      };
      const reply = (status: number, bytes: Bytes) => {
        if (!accepted) resolve({ body: decodeFields(bytes), durable: durable.promise, final: final?.promise });
        if (status === ReplyStatus.Accepted && !accepted) {
          accepted = counted = true;
          this.countUndurable(1);
        }
        const covered = status === ReplyStatus.Final || status === ReplyStatus.Invalidated;
        const awaitsCheckpoint = accepted && !covered;
        if (awaitsCheckpoint && status !== ReplyStatus.Durable) return true;
        settleDurable();
        if (awaitsCheckpoint && final) return true;
        final?.settle(status === ReplyStatus.Invalidated ? new Denial("invalidated", "The write has lost its effect.") : undefined);
        return false;
      };
      const deny = (denial: Denial) => {
        reject(denial);
        settleDurable(denial);
        final?.settle(denial);
      };
      this.add({ body: this.encode(request, fields), sent: false, reply, deny });
    });
  }

  subscribe(name: string, fields: Fields, subscriber: Subscriber): () => void {
    const body = this.encodeSubscription(name, fields);
    const key = toHex(body);
    const known = this.views.get(key);
    const view: SharedView = known ?? { subscribers: new Set(), shown: [] };
    clearTimeout(view.ending);
    view.subscribers.add(subscriber);
    for (const shown of view.shown) show(view, subscriber, shown);
    if (!known) {
      this.views.set(key, view);
      view.request = this.add({
        body,
        sent: false,
        reply: (_, bytes) => {
          const reply = decodeFields(bytes);
          const before = patchedViews.has(name) ? view.shown.at(0) : undefined;
          const shown = before ? applyPatch(before, reply.patch as unknown as Edit[]) : reply;
          if (incrementalViews.has(name)) view.shown.push(shown);
          else view.shown = [shown];
          view.subscribers.forEach((s) => show(view, s, shown));
          return true;
        },
        deny: (denial) => {
          this.views.delete(key);
          view.shown = [];
          view.subscribers.forEach((s) => queueMicrotask(() => view.subscribers.has(s) && s.denied?.(denial)));
        },
        restart: () => (view.shown = []),
      });
    }
    return () => {
      if (view.subscribers.delete(subscriber) && view.subscribers.size === 0) view.ending = setTimeout(() => this.end(key, view), lingerMs);
    };
  }

  private end(key: string, view: SharedView): void {
    const { request } = view;
    if (request === undefined || this.views.get(key) !== view) return;
    // A denial needs no answer: the node has stopped, or is of a release that cannot end subscriptions.
    if (this.pending.get(request)?.sent) this.ask("end_subscription", { request }).catch(() => {});
    this.pending.delete(request);
    this.views.delete(key);
    view.shown = [];
  }

  /** Signs in to a node that has booted, and then sends what has waited. */
  async attach(send: (id: bigint, body: Bytes) => void, identitySeed: Bytes): Promise<void> {
    const waiting = [...this.pending];
    this.send = send;
    const signedIn = this.read("sign_in", { seed: identitySeed });
    for (const [id, request] of waiting) this.transmit(id, request);
    await signedIn;
    await this.pollStorage(send);
  }

  private countUndurable(change: number): void {
    this.undurable += change;
    this.onUndurable(this.undurable + this.inherited);
  }

  /** Updates `inherited` now, and again until it is zero or the boot that `send` belongs to has ended. */
  private async pollStorage(send: Requests["send"]): Promise<void> {
    if (this.send !== send) return;
    const storage = await this.read("view_storage").catch(() => undefined); // a denial must not fail the boot
    if (this.send !== send) return;
    if (storage) this.inherited = Math.max(0, Number(storage.undurable) - this.undurable);
    this.countUndurable(0);
    if (!storage || this.inherited > 0) setTimeout(() => void this.pollStorage(send), storagePollMs);
  }

  /** Says that the node has stopped, and may boot again. */
  detach(): void {
    this.send = undefined;
    this.inherited = 0;
    const denial = new Denial("interrupted", "This tab stopped before it finished. Your change may still take effect.");
    for (const [id, request] of this.pending) {
      if (request.restart) {
        request.sent = false;
        request.restart();
      } else if (request.sent) {
        this.pending.delete(id);
        request.deny(denial);
      }
    }
  }

  /** Denies all requests from now on. */
  refuse(denial: Denial): void {
    this.send = undefined;
    this.refusal = denial;
    this.pending.forEach((request) => request.deny(denial));
    this.pending.clear();
  }

  onReply({ request: id, status, body }: EffectOf<"Reply">): void {
    const request = this.pending.get(id);
    if (!request) return;
    try {
      if (status === ReplyStatus.Denied) {
        const { code, why } = decodeFields(body) as { code: string; why: string };
        request.deny(new Denial(code, why));
      } else if (request.reply(status, body)) {
        return;
      }
    } catch (error) {
      request.deny(unreadable(error));
    }
    this.pending.delete(id);
  }

  private encode(request: string, fields: Fields): Bytes {
    return encodeFields({ ...fields, do: request, space: this.space });
  }

  private encodeSubscription(name: string, fields: Fields): Bytes {
    return this.encode(name, { ...fields, subscribe: true, patches: patchedViews.has(name) || undefined });
  }

  /** Returns the request's id, unless it is refused. */
  private add(request: Pending): bigint | undefined {
    if (this.refusal) return void request.deny(this.refusal);
    const id = ++this.lastID;
    this.pending.set(id, request);
    this.transmit(id, request);
    return id;
  }

  private transmit(id: bigint, request: Pending): void {
    if (!this.send) return;
    request.sent = true;
    this.send(id, request.body);
  }
}

/** Returns a promise for which nobody need wait, and the function that settles it. */
function outcome(): { promise: Promise<void>; settle: (denial?: Denial) => void } {
  let settle: (denial?: Denial) => void = () => {};
  const promise = new Promise<void>((yes, no) => (settle = (denial) => (denial ? no(denial) : yes())));
  promise.catch(() => {});
  return { promise, settle };
}

/** Calls a subscriber after the node's step, so that it can neither interrupt nor break the driver. */
function show(view: SharedView, subscriber: Subscriber, body: Fields): void {
  queueMicrotask(() => view.subscribers.has(subscriber) && subscriber.show(body));
}

const unreadable = (error: unknown) => new Denial("internal", `The node's reply cannot be read: ${String(error)}`);
