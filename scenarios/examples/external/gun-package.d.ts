// What the examples use of the package gun, whose own declarations leave out the mesh and the hooks for storage.
declare module "gun/gun.js" {
  export type Value = number | string | boolean | null;
  export type Node = Record<string, unknown>;

  export interface Chain {
    get(key: string): Chain;
    put(value: Value, acknowledged: (ack: { err?: string }) => void): Chain;
    map(): Chain;
    on(changed: (value: Value, key: string) => void): Chain;
  }

  export interface Instance extends Chain {
    _: Root;
    user(): Chain & { auth(pair: object, done: (ack: { err?: string }) => void): void };
  }

  export interface Peer {
    wire: { send(text: string): void; close(): void } | null;
  }

  export interface Mesh {
    hi(peer: Peer): void;
    bye(peer: Peer): void;
    hear(text: string, peer: Peer): void;
  }

  export interface Put {
    "#": unknown;
    "@"?: string;
    put: { "#": string; ".": string; ":": Value; ">": number };
  }

  export interface Get {
    get: { "#": string; "."?: unknown };
  }

  /** A hook must pass each message on to the next. */
  type Hook<Message> = (this: { to: { next(message: Message): void } }, message: Message) => void;

  export interface Root {
    opt: { mesh: Mesh };
    on(event: "put", hook: Hook<Put>): void;
    on(event: "get", hook: Hook<Get>): void;
    on(event: "in", message: object): void;
  }

  const Gun: {
    (options: object): Instance;
    Mesh(root: Root): Mesh;
    on: {
      (event: "opt" | "create", hook: Hook<Root>): void;
      get: { ack(request: Get, node?: Node): void };
    };
    state: { ify(node: Node | undefined, key: string, state: number, value: Value, soul: string): Node };
  };
  export default Gun;
}

declare module "gun/sea.js";
