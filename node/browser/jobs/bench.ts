// The page of `lgos-sim bench gpu --browser`: it carries out submissions with a tab's own Adapter, and times them. The other side is
// internal/measure/browsergpu, which embeds this file's bundle.
import { Adapter, type Commands, type Phases } from "./webgpu.ts";

/** The first report names the adapter, and each later one answers a submission. The body of its request is the output. */
interface Report {
  adapter?: string;
  software?: boolean;
  milliseconds?: number;
  phases?: Phases;
  error?: string;
}

interface Request {
  commands: Commands;
  data: Uint8Array<ArrayBuffer>;
}

/** A request is the length of its commands (u32), the commands in JSON, and the data to upload. */
function decode(message: ArrayBuffer): Request {
  const end = 4 + new DataView(message).getUint32(0, true);
  return { commands: JSON.parse(new TextDecoder().decode(message.slice(4, end))) as Commands, data: new Uint8Array(message, end) };
}

/** Sends a report, and waits for the next submission. */
async function exchange(report: Report, output?: Uint8Array<ArrayBuffer>): Promise<Request> {
  const query = new URLSearchParams({ report: JSON.stringify(report) });
  const response = await fetch(`next?${query.toString()}`, { method: "POST", body: output });
  return decode(await response.arrayBuffer());
}

async function serve(): Promise<void> {
  const adapter = await Adapter.open();
  let next = await exchange({ adapter: adapter.name, software: adapter.software });
  for (;;) {
    const began = performance.now();
    next = await adapter.execute(next.commands, next.data).then(
      ({ output, phases }) => exchange({ milliseconds: performance.now() - began, phases }, output),
      (error) => exchange({ error: String(error) }),
    );
  }
}

void serve().catch((error) => exchange({ error: String(error) }));
