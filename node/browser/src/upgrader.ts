// What an upgrade of the space's charter needs from the servers.

import { fromBase64 } from "./bytes.ts";
import { firstService, post } from "./protocol.ts";
import type { Servers } from "./servers.ts";

/** setup.Releases. */
interface Releases {
  charter: number;
  older: string[];
}

export interface Census {
  /** The newest version of the charter that a server has. */
  charter: number;
  /** For an admin: the users whose tabs have lately run a release that does not know the newest version. */
  older: Uint8Array[];
}

export class Upgrader {
  constructor(private readonly servers: Servers) {}

  /** Asks all servers. It resolves to nothing if none answers. */
  async census(): Promise<Census | undefined> {
    const asked = this.servers.all.map(({ url }) => post<Releases>(url, "/releases", this.servers.member));
    const replies = (await Promise.allSettled(asked)).flatMap((result) => (result.status === "fulfilled" ? [result.value.body] : []));
    if (replies.length === 0) return undefined;
    const older = new Set(replies.flatMap((reply) => reply.older));
    return { charter: Math.max(...replies.map((reply) => reply.charter)), older: [...older].map((identity) => fromBase64(identity)) };
  }

  /** Has the first server upgrade a space that it owns. It resolves to whether all beacons answered, without which it does nothing. */
  async askServer(): Promise<boolean> {
    const url = this.servers.urlOf(firstService);
    if (url === undefined) throw new Error("the space's first server is not known");
    const { body } = await post<{ silent: number }>(url, "/upgrade", this.servers.member);
    return body.silent === 0;
  }
}
