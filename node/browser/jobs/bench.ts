// The page of `lgos-sim bench gpu --browser`: it runs programs with a tab's own Adapter, and times them. The other side is
// internal/browsergpu, which embeds this file's bundle.
import { Adapter, type Program } from "./webgpu.ts";

/** The first report names the adapter, and each later one answers a program. The body of its request is the output. */
interface Report {
  adapter?: string;
  software?: boolean;
  milliseconds?: number;
  error?: string;
}

type Header = Omit<Program, "buffers"> & { buffers: { length: number; size: number }[] };

/** A program is the length of its header (u32), the header in JSON, and the data of its buffers. */
function decode(message: ArrayBuffer): Program {
  let at = 4 + new DataView(message).getUint32(0, true);
  const header = JSON.parse(new TextDecoder().decode(message.slice(4, at))) as Header;
  const buffers = header.buffers.map(({ length, size }) => {
    const data = new Uint8Array(message, at, length);
    at += length;
    return { data, size };
  });
  return { ...header, buffers };
}

/** Sends a report, and waits for the next program. */
async function exchange(report: Report, output?: Uint8Array): Promise<Program> {
  const query = new URLSearchParams({ report: JSON.stringify(report) });
  const response = await fetch(`next?${query.toString()}`, { method: "POST", body: output?.slice() });
  return decode(await response.arrayBuffer());
}

async function serve(): Promise<void> {
  const adapter = await Adapter.open();
  let program = await exchange({ adapter: adapter.name, software: adapter.software });
  for (;;) {
    const began = performance.now();
    program = await adapter.run(program).then(
      (output) => exchange({ milliseconds: performance.now() - began }, output),
      (error) => exchange({ error: String(error) }),
    );
  }
}

void serve().catch((error) => exchange({ error: String(error) }));
