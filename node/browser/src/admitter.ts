// Decides the applications that wait at a space's servers: an admin's tab those with invitations, and any tab those with the
// links for devices that it has made. A server of a sealed space cannot, since whoever grants a role also hands out the keys.

import { fromBase64, randomBytes, toBase64 } from "./bytes.ts";
import { type Client, Denial, type Fields } from "./client.ts";
import { formatLink } from "./link.ts";
import type { NodeWorker } from "./node-worker.ts";
import { type Applicants, type Application, post, sleep } from "./protocol.ts";
import type { Servers } from "./servers.ts";

/** The roles that can be granted, in the order of their numbers from 1. */
export const grantable = ["guest", "member", "admin"];

// In milliseconds.
export const deviceLinkLifetime = 10 * 60_000;
const pause = 1_000; // between two requests to a server
const pauseAfterFailure = 5_000;
const doubtTimeout = 10_000; // for operations that may be on their way, before an application is refused without them

interface DeviceLink {
  expires: number;
  name: string;
  /** The device that has used it. */
  user?: string;
}

/** What the admitter reads of view_invitations. Node releases before 6 show neither list. */
interface Invitation {
  key: Uint8Array;
  level: string;
  pending?: Uint8Array[];
  admit?: Uint8Array[];
}

export class Admitter {
  private role = "none";
  private readonly deviceLinks = new Map<string, DeviceLink>(); // by key
  private readonly doubted = new Map<string, number>(); // since when, by signature
  private watching?: AbortController;
  private running = false;
  private deciding: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly client: Client,
    private readonly worker: NodeWorker,
    private readonly servers: Servers,
  ) {
    // A node without this view, or a user without a role, admits nobody.
    client.subscribe("view_invitations", { limit: 1 }, ({ role }) => {
      if (role === this.role) return;
      this.role = role as string;
      this.restart();
    });
    client.watchStatus(({ phase }) => {
      if (this.running === (phase === "running")) return;
      this.running = phase === "running";
      this.restart();
    });
  }

  /** Makes an invitation, and returns its link. Nothing else keeps the link's secret. */
  async invite(terms: { level: string; expires: number; uses: number; note?: string }): Promise<string> {
    const { key, link } = await this.newLink("invite");
    await this.client.write("create_invitation", { ...terms, key });
    return link;
  }

  /** Returns a link for one more device. It works once, while this tab is open. */
  async linkDevice(name = ""): Promise<string> {
    const { key, link } = await this.newLink("device");
    this.deviceLinks.set(toBase64(key), { expires: Date.now() + deviceLinkLifetime, name });
    for (const old of [...this.deviceLinks.keys()].slice(0, -16)) this.deviceLinks.delete(old); // a request must hold all keys
    this.restart();
    return link;
  }

  private async newLink(kind: "invite" | "device"): Promise<{ key: Uint8Array; link: string }> {
    const seed = randomBytes(32);
    const servers = this.servers.all.map(({ url }) => url);
    const { space, identity } = this.servers.member;
    const user = kind === "device" ? fromBase64(identity) : undefined;
    return { key: await this.worker.publicKey(seed), link: formatLink({ kind, seed, space: fromBase64(space), user, servers }) };
  }

  private restart(): void {
    this.watching?.abort();
    this.watching = new AbortController();
    const isAdmin = this.role === "admin" || this.role === "owner";
    if (!this.running || (!isAdmin && this.deviceLinks.size === 0)) return;
    for (const { service } of this.servers.all) void this.watch(service, this.watching.signal);
  }

  private async watch(service: number, signal: AbortSignal): Promise<void> {
    const { member } = this.servers;
    while (!signal.aborted) {
      const url = this.servers.urlOf(service) ?? "";
      try {
        const { body } = await post<Applicants>(url, "/applicants", { ...member, device_keys: [...this.deviceLinks.keys()] }, signal);
        for (const application of body.applications) {
          // One at a time, since an applicant asks all servers.
          const decided = this.deciding.then(() => this.decide(application, body.operations));
          this.deciding = decided.catch(() => {});
          const why = await decided;
          if (why !== undefined) await post(url, "/refusal", { ...member, application, why: why.slice(0, 200) }, signal);
        }
        await sleep(pause);
      } catch {
        await sleep(pauseAfterFailure);
      }
    }
  }

  /** Admits an applicant, or returns why not. If it does neither, the server lists the application again. */
  private async decide(application: Application, operations: number): Promise<string | undefined> {
    const storage = await this.client.read("view_storage");
    if (Number(storage.operations) < operations) return undefined; // a withdrawal may be among those that this node lacks
    try {
      return await (application.device ? this.addDevice(application) : this.addMember(application));
    } catch (error) {
      if (!(error instanceof Denial) || error.code === "interrupted" || error.code === "storage") throw error;
      if (error.code === "no-change") return this.afterDoubt(application, "This invitation has admitted you before. Ask for a new one.");
      if (error.code === "not-found") return this.afterDoubt(application, "The space has no such invitation. Ask for a new one.");
      return application.device ? `Your other device could not add this one: ${error.message}` : error.message;
    }
  }

  /** Records the use, and grants the role once a checkpoint has shown that the use counts. Any admin's tab can do the rest. */
  private async addMember({ identity, key, signature }: Application): Promise<undefined> {
    const user = fromBase64(identity);
    const lists = (users?: Uint8Array[]) => users?.some((other) => toBase64(other) === identity) ?? false;
    let invitation = await this.invitation(key);
    if (!lists(invitation?.pending) && !lists(invitation?.admit)) {
      const final = invitation?.admit ? { final: true } : {}; // which hurries the checkpoint
      const use = await this.client.write("use_invitation", { key: fromBase64(key), user, signature: fromBase64(signature), ...final });
      use.final?.catch(() => {}); // the view says what has become of it
      invitation = await this.invitation(key);
    }
    if (invitation?.admit && !lists(invitation.admit)) return; // the next attempt grants the role, or is denied
    await this.client.write("grant", { who: [user], role: grantable.indexOf(invitation?.level ?? "guest") + 1 });
  }

  /** The view lists open invitations first, and this one may just have been spent. */
  private async invitation(key: string): Promise<Invitation | undefined> {
    const view = await this.client.read("view_invitations", { limit: 200 });
    return (view.invitations as unknown as Invitation[]).find((x) => toBase64(x.key) === key);
  }

  private async addDevice(application: Application): Promise<string | undefined> {
    const link = this.deviceLinks.get(application.key);
    if (!link || link.user === application.identity) return this.afterDoubt(application, "This link has been used. Make a new one on your other device.");
    if (link.user !== undefined) return "This link has been used. Make a new one on your other device.";
    if (Date.now() > link.expires) return "This link has expired. Make a new one on your other device.";
    if (!(await this.worker.checkApplication(application, fromBase64(this.servers.member.space)))) return "This link is damaged.";
    const { space } = await this.client.read("view_access", { limit: 1 });
    const offer = Number((space as Fields).version ?? 0) >= 3 ? { device: true } : {}; // older charters know only delegates
    await this.client.account.nameDevice(this.client.spaceID, application.identity, link.name);
    await this.client.write("delegate", { who: [fromBase64(application.identity)], role: grantable.indexOf(this.role === "guest" ? "guest" : "member") + 1, ...offer });
    link.user = application.identity;
    return undefined;
  }

  /** Returns the reason once it has held for a while. Until then, an invitation or a grant may just not have arrived. */
  private afterDoubt({ signature }: Application, why: string): string | undefined {
    const since = this.doubted.get(signature) ?? Date.now();
    this.doubted.set(signature, since);
    if (Date.now() - since < doubtTimeout) return undefined;
    this.doubted.delete(signature);
    return why;
  }
}
