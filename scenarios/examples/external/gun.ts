import type { Start } from "./adapter/api.ts";
import { serveObjects } from "./gun-objects.ts";
import { openGun } from "./gun-peer.ts";

export const start: Start = (host) => serveObjects(host, openGun(host));
