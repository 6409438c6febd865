// The requests to a space's servers. internal/live/setup defines their bodies, in which bytes are in base64.

/** setup.Service. */
export const firstService = 1;

export interface Server {
  service: number;
  url: string;
}

export type SpaceKind = "personal" | "project";

export interface Admission {
  name: string;
  space: string;
  genesis: string;
  beacons: number[];
  address: number;
  certificate: string;
  issuer: string;
  ice_servers: string[] | null;
  servers?: Server[];
  from?: number;
  quota?: number;
  /** A server's first space has none. */
  kind?: SpaceKind;
  /** Of a founded space: its first server's secret, which only that server can decrypt. */
  escrow?: string;
  /** setup.FileLimits. */
  files?: { file: number; per_user: number; kept: number };
}

export interface Member {
  space: string;
  identity: string;
  address_key: string;
  signature: string;
}

export interface Application {
  identity: string;
  key: string;
  signature: string;
  device?: boolean;
}

export interface Applicants {
  applications: Application[];
  operations: number;
}

/** setup.Pending. */
export interface Pending {
  offer?: object;
  space?: string;
}

/** setup.FounderRequest, without its identity and its signature. */
export interface FounderRequest {
  space: string;
  name?: string;
  delete?: boolean;
}

/** setup.Ending. */
export type Ending = "removed" | "deleted";

/** The server that has served the page, if one has. */
export const pageServer = (): string => location.origin;

/** A server will not take this request, however often it is asked. */
export class Refused extends Error {
  override name = "Refused";

  constructor(
    why: string,
    readonly ending?: Ending,
  ) {
    super(why);
  }
}

/** A server is of a release that lacks a route. */
export class Unsupported extends Error {
  override name = "Unsupported";
}

/** Longer than a server lets a request wait. */
const timeoutMs = 40_000;

/** Returns a response's body, and whether that is a Pending. */
export async function post<T>(server: string, path: string, body: object, signal?: AbortSignal): Promise<{ pending: boolean; body: T }> {
  const { host } = new URL(server);
  let response: Response;
  try {
    response = await fetch(new URL(path, server), {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify(body),
      signal: AbortSignal.any([AbortSignal.timeout(timeoutMs), ...(signal ? [signal] : [])]),
    });
  } catch (cause) {
    throw new Error(`The server at ${host} cannot be reached.`, { cause });
  }
  const reply = (await response.json().catch(() => null)) as (T & { error?: unknown; ending?: Ending }) | null;
  if (response.ok && reply) return { pending: response.status === 202, body: reply };
  if ([400, 403].includes(response.status) && typeof reply?.error === "string") throw new Refused(reply.error, reply.ending);
  const Failure = [404, 405].includes(response.status) ? Unsupported : Error;
  throw new Failure(`The server at ${host} could not admit you (${typeof reply?.error === "string" ? reply.error : `status ${response.status}`}).`);
}

/** Checks the types, and that a server has sent the space that was asked for. The node checks the values. */
export function checkAdmission(reply: Partial<Admission>, space?: string): Admission {
  const texts = [reply.name, reply.space, reply.genesis, reply.certificate, reply.issuer];
  const isServer = (server: Server) => typeof server.service === "number" && isServerURL(server.url);
  const valid =
    texts.every((text) => typeof text === "string") &&
    typeof reply.address === "number" &&
    Array.isArray(reply.beacons) &&
    (reply.servers === undefined || (Array.isArray(reply.servers) && reply.servers.every(isServer))) &&
    (space === undefined || reply.space === space);
  if (!valid) throw new Error("The server's reply is not an admission to this space.");
  return reply as Admission;
}

export function isServerURL(text: unknown): text is string {
  const url = typeof text === "string" ? URL.parse(text) : null;
  return url !== null && ["http:", "https:"].includes(url.protocol) && url.origin === text;
}

/** Returns a space's servers, as an admission from one of them lists them. That one keeps the URL at which it has answered. */
export function serversOf(admission: Admission, answeredAt: string): Server[] {
  const from = admission.from ?? firstService;
  const listed = admission.servers ?? [{ service: from, url: answeredAt }];
  return listed.map(({ service, url }) => ({ service, url: service === from ? answeredAt : url }));
}

export const sleep = (milliseconds: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, milliseconds));
