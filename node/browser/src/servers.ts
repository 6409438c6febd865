// A running tab's view of its space's servers: where they are, and what they say now about the space and the user.

import { fromBase64, toHex } from "./bytes.ts";
import { endingOf } from "./ending.ts";
import { answerLoss, type Loss, type ReportedLoss } from "./loss.ts";
import type { Profile, StoredSpace } from "./profile.ts";
import { type Admission, checkAdmission, type Ending, firstService, type Member, post, Refused, type Server, serversOf, sleep } from "./protocol.ts";

/** A third of the time for which a relay's credentials open new connections. */
const refreshMs = 20 * 60_000;

/** After a failure. A server that has just restarted may limit the rate at which all its tabs ask. */
const retryMs = 5_000;

/** How long a boot waits for credentials to replace stored ones, which may have expired. */
const bootWaitMs = 1_500;

/** How long after its request a tab waits for some server's answer, before it shows what its disk says about the user's role. */
const answerWaitMs = 1_000;

/** The newest charter version that the page's own node knows. */
export const newestCharter = 3;

const stallTimeoutMs = 5_000;

/** live.spaceState. */
interface SpaceState {
  stalled?: boolean;
  full?: boolean;
  loss?: ReportedLoss;
}

async function askState(space: Uint8Array, url: string): Promise<SpaceState> {
  const response = await fetch(new URL(`/stall?space=${toHex(space)}`, url), { signal: AbortSignal.timeout(stallTimeoutMs) });
  return (await response.json()) as SpaceState;
}

/** Reports whether one of some servers says that a space's checkpoints have stalled. */
export async function reportsStall(space: Uint8Array, urls: string[]): Promise<boolean> {
  const answers = await Promise.all(urls.map((url) => askState(space, url).catch(() => undefined)));
  return answers.some((state) => state?.stalled === true);
}

/** Why the servers do not store a space's writes. `full`: one has no room for them. */
export type Trouble = Loss | "full";

export class Servers {
  /** The first server's limits on files, as it last stated them. */
  files: Admission["files"];
  /** The space's, likewise. */
  name: string;
  ending?: Ending;
  /** Is called after each answer. */
  onAnswer = () => {};
  /** Resolves when a server has answered, or none is about to. */
  readonly asked: Promise<unknown>;
  private readonly answers = new Map<number, Ending | undefined>(); // by service
  private escrow: Admission["escrow"];
  private current: Server[];
  private readonly iceByService = new Map<number, string[]>();
  private readonly refreshed: Promise<unknown>;
  private lastStored: string;

  constructor(
    private readonly profile: Profile,
    private readonly stored: StoredSpace,
    readonly member: Member,
  ) {
    this.current = stored.servers;
    this.files = stored.admission.files;
    this.escrow = stored.admission.escrow;
    this.name = stored.admission.name;
    this.ending = stored.ending;
    this.lastStored = JSON.stringify(this.storedParts());
    const requests = this.current.map(({ service }) => this.refresh(service));
    this.refreshed = Promise.all(requests);
    this.asked = Promise.race([...requests, sleep(answerWaitMs)]);
    setInterval(() => void this.refreshAll(), refreshMs);
  }

  get all(): readonly Server[] {
    return this.current;
  }

  /** Whether a member has founded the space. Only such a one can be missing from a server's backup. */
  get isFounded(): boolean {
    return this.stored.admission.kind !== undefined;
  }

  /** Returns the URL of the server whose signaling service has an address, if any has. */
  urlOf(service: number): string | undefined {
    return this.current.find((server) => server.service === service)?.url;
  }

  iceServers(): string[] {
    if (this.iceByService.size === 0) return this.stored.admission.ice_servers ?? [];
    return [...new Set([...this.iceByService.values()].flat())];
  }

  /** Resolves when a node can dial. */
  async ready(): Promise<void> {
    if (this.iceServers().length > 0) await Promise.race([this.refreshed, sleep(bootWaitMs)]);
  }

  /** Asks one server. If that fails or refuses, the tab goes on with what it has. */
  async refresh(service: number, retries = 0): Promise<void> {
    const url = this.urlOf(service);
    if (url === undefined) return;
    try {
      const admission = checkAdmission((await post<Admission>(url, "/admission", { ...this.member, knows_charter: newestCharter })).body, this.member.space);
      this.iceByService.set(service, admission.ice_servers ?? []);
      // Only the first server knows where the others have moved. Their addresses never change.
      const moved = admission.from === undefined ? serversOf(admission, url) : [];
      if (admission.from === undefined) {
        this.files = admission.files;
        this.escrow = admission.escrow ?? this.escrow;
        this.name = admission.name;
      }
      this.current = this.current.map((server) => moved.find((other) => other.service === server.service) ?? server);
      await this.noteAnswer(service, undefined);
    } catch (error) {
      if (error instanceof Refused && error.ending) await this.noteAnswer(service, error.ending);
      if (retries > 0 && !(error instanceof Refused)) setTimeout(() => void this.refresh(service, retries - 1), retryMs * (0.5 + Math.random()));
    }
  }

  /** Reports whether some server refuses this profile now, and none admits it. */
  async refuseMember(): Promise<boolean> {
    const answers = await Promise.allSettled(this.current.map(({ url }) => post(url, "/admission", { ...this.member, knows_charter: newestCharter })));
    return answers.every((answer) => answer.status === "rejected") && answers.some(({ reason }) => reason instanceof Refused);
  }

  /** Asks all servers, and gives the space's keys back if the first has lost them. It rejects if none answers. */
  async findTrouble(): Promise<Trouble | undefined> {
    const space = fromBase64(this.member.space);
    const answers = await Promise.all(this.current.map(({ url }) => askState(space, url).catch(() => undefined)));
    if (answers.every((state) => state === undefined)) throw new Error("No server answers.");
    const first = answers[this.current.findIndex(({ service }) => service === firstService)];
    const loss = this.isFounded && first?.loss; // a further server fetches what it lacks from the first
    if (loss === "deleted") await this.noteAnswer(firstService, loss);
    if (loss) return answerLoss(this.withNews(this.stored), loss);
    return answers.some((state) => state?.full) ? "full" : undefined;
  }

  refreshAll(): Promise<unknown> {
    return Promise.all(this.current.map(({ service }) => this.refresh(service)));
  }

  private async noteAnswer(service: number, ending: Ending | undefined): Promise<void> {
    this.answers.set(service, ending);
    this.ending = endingOf(this.answers, this.ending);
    this.onAnswer();
    const state = JSON.stringify(this.storedParts());
    if (state === this.lastStored) return;
    try {
      await this.profile.updateSpace(this.stored.admission.space, (stored) => stored && this.withNews(stored));
      this.lastStored = state;
    } catch {
      // The disk is full. The next answer tries again.
    }
  }

  private storedParts() {
    const { files, escrow, name, ending, current: servers } = this;
    return { servers, ending, admission: { ice_servers: this.iceServers(), files, escrow, name } };
  }

  /** Returns the profile's entry with what the servers have said since. */
  private withNews(stored: StoredSpace): StoredSpace {
    const parts = this.storedParts();
    return { ...stored, ...parts, admission: { ...stored.admission, ...parts.admission } };
  }
}
