// The page of `lgos-sim bench gpu --browser`: it runs programs with a tab's own Adapter, and times them. The other side is
// internal/measure/browsergpu, which embeds this file's bundle.
import { Adapter, type Phases, type Program } from "./webgpu.ts";

/** The first report names the adapter, and each later one answers a program. The body of its request is the output. */
interface Report {
  adapter?: string;
  software?: boolean;
  milliseconds?: number;
  phases?: Phases;
  error?: string;
}

type Request = Program & { timed: boolean };

type Header = Omit<Request, "buffers"> & { buffers: { length: number; size: number }[] };

/** A program is the length of its header (u32), the header in JSON, and the data of its buffers. */
function decode(message: ArrayBuffer): Request {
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
async function exchange(report: Report, output?: Uint8Array): Promise<Request> {
  const query = new URLSearchParams({ report: JSON.stringify(report) });
  const response = await fetch(`next?${query.toString()}`, { method: "POST", body: output?.slice() });
  return decode(await response.arrayBuffer());
}

async function serve(): Promise<void> {
  const adapter = await Adapter.open({ timestamps: true });
  let program = await exchange({ adapter: adapter.name, software: adapter.software });
  for (;;) {
    const began = performance.now();
    const running = program.timed ? adapter.runTimed(program) : adapter.run(program).then((output) => ({ output, phases: undefined }));
    program = await running.then(
      ({ output, phases }) => exchange({ milliseconds: performance.now() - began, phases }, output),
      (error) => exchange({ error: String(error) }),
    );
  }
}

void serve().catch((error) => exchange({ error: String(error) }));
