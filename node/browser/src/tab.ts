// The Client of a tab. It runs the node while the tab owns the space's store.

import { type Boot, boot } from "./boot.ts";
import { fromBase64, toHex } from "./bytes.ts";
import { type Accepted, type Client, Denial, type Fields, type Status } from "./client.ts";
import { StoreLock } from "./lock.ts";
import type { NodeWorker } from "./node-worker.ts";
import type { Admission, Profile, Seeds } from "./profile.ts";
import { deleteRecordings, listRecordings } from "./recordings.ts";
import { Requests } from "./requests.ts";
import { service } from "./step.ts";

const stopped = { signaling: false, beacon: false, peers: 0, pending: 0, recording: false };

export class Tab implements Client {
  readonly spaceName: string;
  private readonly store: string; // names the database and its lock
  private readonly requests: Requests;
  private readonly lock: StoreLock;
  private readonly watchers = new Set<(status: Status) => void>();
  private status: Status = { phase: "starting", ...stopped };
  private running?: Boot;
  private epoch = 0; // counts the stops, so that a boot notices one that came while it was starting
  private starting = Promise.resolve();

  constructor(
    private readonly worker: NodeWorker,
    readonly identity: Uint8Array,
    private readonly profile: Profile,
    private readonly seeds: Seeds,
    private readonly admission: Admission,
  ) {
    const space = fromBase64(admission.space);
    this.spaceName = admission.name;
    this.store = `lgos-node-${toHex(space)}`;
    this.requests = new Requests(space, (pending) => this.update({ pending }));
    this.lock = new StoreLock(this.store, {
      acquired: () => {
        const { epoch } = this;
        this.starting = this.starting.then(() => this.start(epoch)).catch((error) => this.fail(epoch, error));
      },
      elsewhere: () => this.stop({ phase: "elsewhere" }),
    });
    addEventListener("pagehide", () => {
      this.stop({ phase: "starting" });
      this.lock.release();
    });
    addEventListener("pageshow", ({ persisted }) => persisted && location.reload());
  }

  read(request: string, fields?: Fields): Promise<Fields> {
    return this.requests.read(request, fields);
  }

  write(request: string, fields: Fields): Promise<Accepted> {
    return this.requests.write(request, fields);
  }

  subscribe(view: string, fields: Fields, show: (body: Fields) => void, denied?: (denial: Denial) => void): () => void {
    return this.requests.subscribe(view, fields, { show, denied });
  }

  watchStatus(show: (status: Status) => void): () => void {
    this.watchers.add(show);
    show(this.status);
    return () => this.watchers.delete(show);
  }

  takeOver(): void {
    this.lock.takeOver();
  }

  setRecording(on: boolean): Promise<void> {
    return this.profile.set("recording", on);
  }

  async willRecord(): Promise<boolean> {
    return (await this.profile.get("recording")) ?? false;
  }

  recordings(): Promise<File[]> {
    return listRecordings();
  }

  deleteRecordings(): Promise<void> {
    return deleteRecordings();
  }

  private async start(epoch: number): Promise<void> {
    const record = await this.willRecord();
    if (epoch !== this.epoch) return;
    const update = (change: Partial<Status>) => epoch === this.epoch && this.update(change);
    update({ phase: "starting" });
    const { worker, admission, seeds } = this;
    const booted = await boot({
      worker,
      admission,
      seeds,
      record,
      database: this.store,
      onReply: (reply) => this.requests.onReply(reply),
      onFailure: (error) => this.fail(epoch, error),
      onRecording: (recording) => update({ recording }),
      onConnections: (addresses) => {
        const peers = new Set(addresses);
        const signaling = peers.delete(service);
        update({ signaling, peers: peers.size, beacon: admission.beacons.some((beacon) => peers.has(beacon)) });
      },
    });
    if (epoch !== this.epoch) return booted.close();
    this.running = booted;
    await this.requests.attach((id, body) => booted.driver.request(id, body), seeds.identity);
    update({ phase: "running" });
  }

  private stop(status: Pick<Status, "phase" | "problem">): void {
    const { running } = this;
    this.epoch++;
    this.running = undefined;
    this.requests.detach();
    this.update({ ...status, ...stopped });
    running?.close();
  }

  private fail(epoch: number, error: unknown): void {
    if (epoch !== this.epoch) return;
    console.error(error);
    const problem = error instanceof Error ? error.message.split("\n")[0] : String(error); // the rest is Go's stack
    this.requests.refuse(new Denial("interrupted", `The node has stopped: ${problem}`));
    this.lock.release();
    this.stop({ phase: "failed", problem });
  }

  private update(change: Partial<Status>): void {
    const status = (this.status = { ...this.status, ...change });
    this.watchers.forEach((show) => queueMicrotask(() => this.watchers.has(show) && show(status)));
  }
}
