// GUN with SEA: the hosts are the devices of one user. Each signs its writes to the user's graph, and verifies the others'.
import Gun from "gun/gun.js";
import type { Handler, Host, Start } from "./adapter/api.ts";
import { serveObjects } from "./gun-objects.ts";
import { openGun } from "./gun-peer.ts";

// The user's keys, which were generated for this example and protect nothing.
const pair = {
  pub: "4pxzeWkC0kstSxShegGF3FgiEH6tpgGTEQZKldDHZZM.vit5fco84U4Ceheb0GzD3IYt7LCNGI3e04HihOw2qp0",
  priv: "-ZuDc1CTRVA9i_PxFrKv2dJoFQVoim8372VSSJAFO2o",
  epub: "zaMF6DIFEppz_TglnZLbpHJFXMKZLmxAFdVZE93Pzdo.__AkObRMSb00kTNgInyyBci1O3Mes0JbZ_soWsAsZ_U",
  epriv: "ZG-yOsCDksiRsFII51xJezsM2EhPGhwPAg-lXzGCP_M",
};

async function signIn(host: Host): Promise<Handler> {
  Object.assign(globalThis, { GUN: Gun }); // where SEA looks for it
  await import("gun/sea.js");
  const user = openGun(host).user();
  await new Promise<void>((resolve, reject) => user.auth(pair, (ack) => (ack.err ? reject(new Error(ack.err)) : resolve())));
  return serveObjects(host, user);
}

export const start: Start = (host) => {
  const handler = signIn(host);
  return async (request) => (await handler)(request);
};
