// The Client of a tab. It runs the node while the tab owns the space's store.

import { type Account, storeOf } from "./account.ts";
import { Admitter } from "./admitter.ts";
import { type Boot, boot } from "./boot.ts";
import { fromBase64, toBase64 } from "./bytes.ts";
import { type Accepted, type Client, Denial, type Fields, type Status } from "./client.ts";
import { Drafts } from "./drafts.ts";
import { FinalityWatch } from "./finality.ts";
import { takeOverName } from "./founder.ts";
import { StoreLock } from "./lock.ts";
import type { Seeds } from "./profile.ts";
import type { Admission } from "./protocol.ts";
import { deleteRecordings, listRecordings } from "./recordings.ts";
import { type Releases, setFailed } from "./releases.ts";
import { Requests } from "./requests.ts";
import type { Servers } from "./servers.ts";
import { Settler } from "./settler.ts";
import { Upgrader } from "./upgrader.ts";

const stopped = { signaling: false, beacon: false, quorum: false, peers: 0, pending: 0, finality: "pending", recording: false } as const;

export class Tab implements Client {
  readonly identity: Uint8Array;
  readonly spaceID: string;
  readonly isPersonal: boolean;
  readonly quota: number;
  readonly admitter: Admitter;
  readonly drafts: Drafts;
  readonly upgrader: Upgrader;
  private readonly store: string; // names the database and its lock
  private readonly requests: Requests;
  private readonly lock: StoreLock;
  private readonly watchers = new Set<(status: Status) => void>();
  private status: Status = { phase: "starting", forcedLeaf: false, ...stopped };
  private running?: Boot;
  private finality?: FinalityWatch; // of that boot
  private settler?: Settler; // likewise
  private epoch = 0; // counts the stops, so that a boot notices one that came while it was starting
  private starting = Promise.resolve();
  private services = new Set<number>(); // those to which a connection is open
  private onTrial?: string; // the published release that is starting

  constructor(
    readonly account: Account,
    private readonly seeds: Seeds,
    private readonly admission: Admission,
    readonly servers: Servers,
    readonly releases: Releases,
  ) {
    this.identity = fromBase64(servers.member.identity);
    this.spaceID = admission.space;
    this.isPersonal = admission.kind === "personal";
    this.quota = admission.quota ?? 0;
    this.drafts = new Drafts(admission.space);
    this.store = storeOf(admission.space);
    this.requests = new Requests(fromBase64(admission.space), (pending) => {
      if (pending > this.status.pending) this.finality?.wrote();
      this.update({ pending });
    });
    servers.onAnswer = () => this.update({ ending: servers.ending });
    servers.onAnswer();
    this.admitter = new Admitter(this, account.worker, servers);
    this.upgrader = new Upgrader(servers);
    this.lock = new StoreLock(this.store, {
      acquired: () => {
        const { epoch } = this;
        this.starting = this.starting.then(() => this.start(epoch)).catch((error) => this.fail(epoch, error));
      },
      elsewhere: () => {
        this.setOnTrial(undefined);
        this.stop({ phase: "elsewhere" });
      },
    });
    addEventListener("pagehide", () => {
      this.stop({ phase: "starting" });
      this.lock.release();
    });
    addEventListener("pageshow", ({ persisted }) => persisted && location.reload());
  }

  get spaceName(): string {
    return this.servers.name;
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

  follow(request: string, fields: Fields, show: (body: Fields) => boolean): Promise<void> {
    return this.requests.follow(request, fields, show);
  }

  watchStatus(show: (status: Status) => void): () => void {
    this.watchers.add(show);
    show(this.status);
    return () => this.watchers.delete(show);
  }

  async settle(): Promise<boolean> {
    return (await this.settler?.settle()) ?? false;
  }

  async heads(): Promise<string[] | undefined> {
    return (await this.account.worker.heads())?.map(toBase64);
  }

  takeOver(): void {
    this.lock.takeOver();
  }

  setForcedLeaf(on: boolean): Promise<void> {
    return this.account.profile.set("leaf", on);
  }

  async willForceLeaf(): Promise<boolean> {
    return (await this.account.profile.get("leaf")) ?? false;
  }

  setRecording(on: boolean): Promise<void> {
    return this.account.profile.set("recording", on);
  }

  async willRecord(): Promise<boolean> {
    return (await this.account.profile.get("recording")) ?? false;
  }

  recordings(): Promise<File[]> {
    return listRecordings();
  }

  deleteRecordings(): Promise<void> {
    return deleteRecordings();
  }

  private async start(epoch: number): Promise<void> {
    const record = await this.willRecord();
    const leaf = await this.willForceLeaf();
    if (!(await this.account.profile.space(this.spaceID))) return location.reload(); // it was removed from the profile
    if (epoch !== this.epoch) return;
    const update = (change: Partial<Status>) => epoch === this.epoch && this.update(change);
    update({ phase: "starting", forcedLeaf: leaf });
    const { account, admission, servers, seeds } = this;
    const booted = await boot({
      worker: account.worker,
      admission,
      servers,
      seeds,
      leaf,
      record,
      update: await this.releases.update(),
      database: this.store,
      wrapper: account.profile.wrapper,
      onReply: (reply) => this.requests.onReply(reply),
      onFailure: (error) => this.fail(epoch, error),
      onRecording: (recording) => update({ recording }),
      onRelease: (hash) => this.setOnTrial(hash),
      onUpdate: ({ running, next, problem }) => update({ release: { running, next, problem } }),
      onConnections: (addresses) => update(this.connectedTo(addresses)),
    });
    if (epoch !== this.epoch) return booted.close();
    this.running = booted;
    try {
      await this.requests.attach((id, body) => booted.driver.request(id, body), seeds.identity);
    } catch (error) {
      if (!(error instanceof Denial && error.code === "outdated")) throw error;
      return void update({ phase: "outdated", problem: error.message }); // the launcher goes on looking for a release
    }
    this.setOnTrial(undefined);
    if (epoch !== this.epoch) return;
    this.settler = new Settler(booted.driver.disk, () => this.read("view_storage"));
    this.finality = new FinalityWatch(
      () => this.read("view_finality"),
      (finality) => update({ finality }),
    );
    await Promise.all([this.finality.start(), servers.asked, takeOverName(this).catch(() => {})]); // without a name, the page asks for one
    update({ phase: "running" });
    void navigator.serviceWorker?.register("offline.js").catch(() => {}); // a private window may have none
  }

  private setOnTrial(hash: string | undefined): void {
    if (this.onTrial !== undefined) setFailed(this.onTrial, false);
    if (hash !== undefined) setFailed(hash, true);
    this.onTrial = hash;
  }

  private connectedTo(addresses: number[]): Partial<Status> {
    const { beacons } = this.admission;
    const services = new Set(addresses.filter((address) => this.servers.urlOf(address) !== undefined));
    // A server that is back may have been restarted with other ICE servers, and has other passwords for its relay.
    for (const service of services) if (!this.services.has(service)) void this.servers.refresh(service, 10);
    this.services = services;
    const reached = beacons.filter((beacon) => addresses.includes(beacon)).length;
    return { signaling: services.size > 0, peers: new Set(addresses).size - services.size, beacon: reached > 0, quorum: reached > beacons.length / 2 };
  }

  private stop(status: Pick<Status, "phase" | "problem">): void {
    const { running } = this;
    this.epoch++;
    this.running = undefined;
    this.finality?.end();
    this.settler?.end();
    this.settler = undefined;
    this.requests.detach();
    this.update({ ...status, ...stopped });
    running?.close();
  }

  private fail(epoch: number, error: unknown): void {
    if (epoch !== this.epoch) return;
    console.error(error);
    if (this.onTrial !== undefined) return location.reload(); // the launcher then passes over that release
    const problem = error instanceof Error ? error.message.split("\n")[0] : String(error); // the rest is Go's stack
    this.requests.refuse(new Denial("interrupted", `This tab has stopped: ${problem}`));
    this.lock.release();
    this.stop({ phase: "failed", problem });
  }

  private update(change: Partial<Status>): void {
    const status = (this.status = { ...this.status, ...change });
    this.watchers.forEach((show) => queueMicrotask(() => this.watchers.has(show) && show(status)));
  }
}
