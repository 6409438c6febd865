// A running tab's view of its space's servers: where they are, and the ICE servers that they name now.

import { toHex } from "./bytes.ts";
import type { Profile, StoredSpace } from "./profile.ts";
import { type Admission, checkAdmission, type Member, post, Refused, type Server, serversOf, sleep } from "./protocol.ts";

/** A third of the time for which a relay's credentials open new connections. */
const refreshMs = 20 * 60_000;

/** After a failure. A server that has just restarted may limit the rate at which all its tabs ask. */
const retryMs = 5_000;

/** How long a boot waits for credentials to replace stored ones, which may have expired. */
const bootWaitMs = 1_500;

/** The newest charter version that the page's own node knows. */
export const newestCharter = 3;

const stallTimeoutMs = 5_000;

/** Reports whether one of some servers says that a space's checkpoints have stalled. */
export async function reportsStall(space: Uint8Array, urls: string[]): Promise<boolean> {
  const ask = async (url: string) => {
    const response = await fetch(new URL(`/stall?space=${toHex(space)}`, url), { signal: AbortSignal.timeout(stallTimeoutMs) });
    return ((await response.json()) as { stalled?: unknown }).stalled === true;
  };
  const answers = await Promise.all(urls.map((url) => ask(url).catch(() => false)));
  return answers.includes(true);
}

export class Servers {
  /** The first server's limits on files, as it last stated them. */
  files: Admission["files"];
  private current: Server[];
  private readonly iceByService = new Map<number, string[]>();
  private readonly refreshed: Promise<unknown>;

  constructor(
    private readonly profile: Profile,
    private readonly stored: StoredSpace,
    readonly member: Member,
  ) {
    this.current = stored.servers;
    this.files = stored.admission.files;
    this.refreshed = this.refreshAll();
    setInterval(() => void this.refreshAll(), refreshMs);
  }

  get all(): readonly Server[] {
    return this.current;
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
      if (admission.from === undefined) this.files = admission.files;
      this.current = this.current.map((server) => moved.find((other) => other.service === server.service) ?? server);
      await this.store();
    } catch (error) {
      if (retries > 0 && !(error instanceof Refused)) setTimeout(() => void this.refresh(service, retries - 1), retryMs * (0.5 + Math.random()));
    }
  }

  /** Reports whether some server refuses this profile now, and none admits it. */
  async refuseMember(): Promise<boolean> {
    const answers = await Promise.allSettled(this.current.map(({ url }) => post(url, "/admission", { ...this.member, knows_charter: newestCharter })));
    return answers.every((answer) => answer.status === "rejected") && answers.some(({ reason }) => reason instanceof Refused);
  }

  private refreshAll(): Promise<unknown> {
    return Promise.all(this.current.map(({ service }) => this.refresh(service)));
  }

  private async store(): Promise<void> {
    const { admission, servers } = this.stored;
    const ice_servers = this.iceServers();
    const { files } = this;
    if (JSON.stringify([ice_servers, this.current, files]) === JSON.stringify([admission.ice_servers ?? [], servers, admission.files])) return;
    await this.profile.updateSpace(
      admission.space,
      (stored) => stored && { ...stored, servers: this.current, admission: { ...stored.admission, ice_servers, files } },
    );
  }
}
