// Registers, sets and counters as GUN's users build them: a node for each key, to which the client subscribes.
import type { Chain, Value } from "gun/gun.js";
import type { Handler, Host, Reply, Request } from "./adapter/api.ts";

/** GUN does not say when a subscription has caught up, so reads wait this long after it begins. */
const catchUp = 1000;

interface Subscription {
  fields: Map<string, Value>;
  ready: Promise<void>;
  counted: number; // by this boot
}

export function serveObjects(host: Host, graph: Chain): Handler {
  const subscriptions = new Map<string, Subscription>();
  const subscribe = (key: string): Subscription => {
    const fields = new Map<string, Value>();
    graph.get(key).map().on((value, field) => fields.set(field, value));
    return { fields, ready: new Promise((resolve) => setTimeout(resolve, catchUp)), counted: 0 };
  };
  // An error gets no reply: GUN keeps the write in memory, so it may still take effect.
  const put = (key: string, field: string, value: Value) =>
    new Promise<Reply>((resolve) => {
      graph.get(key).get(field).put(value, (ack) => {
        if (!ack.err) resolve({ status: "accepted" });
      });
    });

  return async (request: Request): Promise<Reply> => {
    if (request.type === "text") return { status: "denied", why: "GUN has no type for sequences" };
    const subscription = subscriptions.get(request.key) ?? subscribe(request.key);
    subscriptions.set(request.key, subscription);
    switch (request.do) {
      case "write":
        return put(request.key, "value", request.value);
      case "add":
        return put(request.key, String(request.value), true);
      case "remove":
        return put(request.key, String(request.value), null);
      case "increment":
        subscription.counted += request.value;
        return put(request.key, `${host.id}.${host.life}`, subscription.counted);
    }
    await subscription.ready;
    const present = [...subscription.fields].filter(([, value]) => value !== null);
    if (request.type === "set") return { status: "shown", value: present.map(([field]) => Number(field)) };
    if (present.length === 0) return { status: "shown", value: null };
    return { status: "shown", value: present.reduce((sum, [, value]) => sum + Number(value), 0) };
  };
}
