import type { Client } from "../../src/client.ts";

interface Battery extends EventTarget {
  level: number;
  charging: boolean;
}

const browser = navigator as Navigator & { getBattery?: () => Promise<Battery> };

/** Firefox and Safari do not tell pages about the battery. */
export const knowsBattery = browser.getBattery !== undefined;

/** Tells the node the battery's state at each boot and each change, so that it can keep the user's limit. */
export async function reportPower(client: Client): Promise<void> {
  const battery = await browser.getBattery?.().catch(() => undefined);
  if (!battery) return;
  const send = () => {
    const status = { battery: Math.floor(100 * battery.level), charging: battery.charging };
    client.read("power_status", status).catch(() => {}); // without it, a node with such a limit does not work
  };
  battery.addEventListener("levelchange", send);
  battery.addEventListener("chargingchange", send);
  let running = false;
  client.watchStatus(({ phase }) => {
    if (phase === "running" && !running) send();
    running = phase === "running";
  });
}
