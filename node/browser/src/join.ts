// Entering a space: by a link, with an identity that has a role there, or by founding it.

import { type Bytes, fromBase64, toBase64 } from "./bytes.ts";
import { InvalidInvitation, type Link, type SecretLink, type TokenLink } from "./link.ts";
import type { NodeWorker } from "./node-worker.ts";
import type { Profile, Seeds, StoredSpace } from "./profile.ts";
import { type Admission, type Application, checkAdmission, firstService, type Member, pageServer, type Pending } from "./protocol.ts";
import { post, Refused, serversOf, sleep, type SpaceKind, Unsupported } from "./protocol.ts";
import { newestCharter } from "./servers.ts";

export interface Waiting {
  /** Who must come online before a link admits. */
  on: "admin" | "device";
  space: Bytes;
  servers: string[];
}

type Entered = Pick<StoredSpace, "admission" | "servers">;

const retryMs = 2_000;

export class Joiner {
  constructor(
    private readonly profile: Profile,
    private readonly worker: NodeWorker,
  ) {}

  /** Joins the space of a link, and returns its id once the profile has it. The same link does the same again. */
  async join(link: Link, onWaiting: (waiting: Waiting) => void): Promise<string> {
    const ownKey = async () => toBase64((await this.profile.seeds()).identity);
    const keyAtStart = await ownKey();
    let entered: Entered;
    try {
      entered = link.kind === "join" ? await this.presentToken(link) : await this.apply(link, onWaiting);
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      throw new InvalidInvitation(link.kind === "join" ? `The server refused the invitation: ${error.message}` : error.message, { cause: error });
    }
    if ((await ownKey()) !== keyAtStart) throw new Error("Another tab has removed your key from this browser. Reload to join with a new one.");
    const { space } = entered.admission;
    const linksTo = link.kind === "device" && link.user ? toBase64(link.user) : undefined;
    await this.profile.updateSpace(space, (stored) => ({ ...stored, ...entered, linksTo, ending: undefined }));
    return space;
  }

  /** Founds a space on the server of another, with the user's key in that one, and returns its id. After a failure it can be repeated. */
  async found(beside: string, name: string, kind: SpaceKind): Promise<string> {
    const home = await this.profile.space(beside);
    const server = home?.servers.find(({ service }) => service === firstService)?.url;
    if (!home || !server) throw new Error("This browser does not know the space's first server.");
    const seeds = await this.profile.seeds(home);
    const member = await this.member(seeds, fromBase64(beside));
    const ask = async (genesis?: string) => (await post<Pending>(server, "/found", { ...member, name, kind, genesis })).body;
    let reply = await ask().catch((error) => {
      throw error instanceof Unsupported ? new Error("This server serves only one space. Its operator can update it.") : error;
    });
    if (reply.offer) reply = await ask(toBase64(await this.worker.genesis(seeds.identity, reply.offer)));
    const { space } = reply;
    if (typeof space !== "string") throw new Error("The server's reply names no space.");
    if (await this.profile.space(space)) throw new Error("You have a space of that name already.");
    const entered = await this.enter([server], await this.member(seeds, fromBase64(space)));
    await this.profile.updateSpace(space, (stored) => stored ?? { ...entered, identity: home.identity });
    return space;
  }

  async member(seeds: Seeds, space: Bytes): Promise<Member> {
    return this.worker.member(seeds.identity, space, await this.worker.publicKey(seeds.address));
  }

  /**
   * Asks all servers for an admission, and returns the first. With an application it waits for the decision, also while the
   * servers are away, once one of them has taken it.
   */
  async enter(servers: string[], member: Member, application?: Application, onWaiting?: () => void): Promise<Entered> {
    const decided = new AbortController();
    let waiting = false;
    let refusal: Refused | undefined;
    const ask = async (server: string): Promise<Entered> => {
      for (let wait = false; !decided.signal.aborted; wait = true) {
        try {
          const { pending, body } = await post<Admission>(server, "/admission", { ...member, application, wait, knows_charter: newestCharter }, decided.signal);
          if (!pending) return enteredAt(server, checkAdmission(body, member.space));
          waiting = true;
          onWaiting?.();
        } catch (error) {
          if (error instanceof Refused) refusal ??= error;
          if (error instanceof Refused && application) decided.abort();
          if (error instanceof Refused || !waiting) throw error;
          await sleep(retryMs);
        }
      }
      throw new Error("Another server has answered.");
    };
    try {
      return await Promise.any(servers.map(ask));
    } catch (error) {
      throw refusal ?? new Error(`${String((error as AggregateError).errors.map(messageOf).join(" "))} Try again later.`, { cause: error });
    } finally {
      decided.abort();
    }
  }

  private async apply(link: SecretLink, onWaiting: (waiting: Waiting) => void): Promise<Entered> {
    const stored = await this.profile.space(toBase64(link.space));
    const member = await this.member(await this.profile.seeds(stored), link.space);
    const application = await this.worker.application(link.seed, link.space, fromBase64(member.identity));
    const device = link.kind === "device";
    // Anyone can write a link, so one for a space that the profile has does not say where the user's proof goes.
    const servers = stored ? stored.servers.map(({ url }) => url) : link.servers;
    return this.enter(servers, member, { ...application, device }, () => onWaiting({ on: device ? "device" : "admin", space: link.space, servers }));
  }

  private async presentToken({ token, servers: [server] }: TokenLink): Promise<Entered> {
    const firstSpaces = (await this.profile.spaces()).filter(({ admission }) => !admission.kind); // a token leads to no other
    const atServer = firstSpaces.findLast(({ servers }) => servers.some(({ url }) => url === server));
    const seeds = await this.profile.seeds(atServer);
    const [identity, address_key] = await Promise.all([seeds.identity, seeds.address].map(async (seed) => toBase64(await this.worker.publicKey(seed))));
    const present = (genesis?: string) => post<Pending & Admission>(server, "/join", { token, identity, address_key, genesis });
    let reply = await present();
    if (reply.pending && reply.body.offer) reply = await present(toBase64(await this.worker.genesis(seeds.identity, reply.body.offer)));
    const stored = await this.profile.space(reply.body.space);
    if (stored && stored.admission.space !== atServer?.admission.space && server !== pageServer()) {
      throw new InvalidInvitation(`This browser has that space already, and ${new URL(server).host} is not one of its servers.`);
    }
    const entered = reply.pending
      ? await this.enter([server], await this.member(seeds, fromBase64(reply.body.space)))
      : enteredAt(server, checkAdmission(reply.body));
    if (!stored && atServer?.identity) await this.profile.updateSpace(entered.admission.space, () => ({ ...entered, identity: atServer.identity }));
    return entered;
  }
}

const enteredAt = (server: string, admission: Admission): Entered => ({ admission, servers: serversOf(admission, server) });

const messageOf = (error: unknown) => (error instanceof Error ? error.message : String(error));
