// The browsers on which the user takes calls and exchanges files.
import { useState } from "preact/hooks";
import { type Client, Denial } from "../../src/client.ts";
import { clip, hex } from "../bytes.ts";
import { report, useSpace, useWrite } from "../state.ts";
import { useDeletion } from "../trash/deletion.tsx";
import { IconButton, maxTitle, Sheet, submitTo } from "../widgets.tsx";
import type { Overview } from "./views.ts";

function defaultName(): string {
  const named = (names: [RegExp, string][]) => names.find(([pattern]) => pattern.test(navigator.userAgent))?.[1];
  const browser = named([[/Firefox\//, "Firefox"], [/Edg\//, "Edge"], [/Chrome\//, "Chrome"], [/Safari\//, "Safari"]]) ?? "Browser";
  const system = named([[/Android/, "Android"], [/iPhone|iPad/, "iOS"], [/Mac/, "macOS"], [/Windows/, "Windows"], [/Linux/, "Linux"]]);
  return system ? `${browser} on ${system}` : browser;
}

/** Makes a request for which this browser must be one of the user's devices, and adds it if it is not. */
export function withDevice<T>(client: Client, request: () => Promise<T>): Promise<T> {
  return request().catch(async (error: unknown) => {
    if (!(error instanceof Denial && error.code === "unsupported")) throw error;
    await client.write("register_device", { name: defaultName() });
    return request();
  });
}

/** Returns withDevice as a function that resolves to nothing after it has told the user why the request failed. */
export function useDeviceRequest(): <T>(action: string, request: () => Promise<T>) => Promise<T | undefined> {
  const { client } = useSpace();
  return async (action, request) => {
    try {
      return await withDevice(client, request);
    } catch (error) {
      report(action, error);
      return undefined;
    }
  };
}

export function Devices({ devices }: { devices: Overview["devices"] }) {
  const { canWrite, asReader } = useSpace();
  const write = useWrite();
  const discard = useDeletion();
  const [name, setName] = useState(defaultName);
  const save = () => write("name this browser", "register_device", { name: clip(name.trim(), maxTitle) });
  const remove = (device: Uint8Array, name: string) => {
    const question = `Remove ${name}? Its calls end, and it no longer counts as keeping any file.`;
    void discard({ noun: "device", element: device, request: ["remove_device", "device"], question });
  };
  return (
    <Sheet title="Devices" about="The browsers in which you take calls and exchange files. One is added when you first do either in it.">
      <ul class="rows" aria-label="Devices">
        {devices.map(({ device, name }) => (
          <li key={hex(device)}>
            <div>
              <strong>{name}</strong>
            </div>
            {canWrite && <IconButton icon="trash" label={`Remove ${name}`} onClick={() => remove(device, name)} />}
          </li>
        ))}
      </ul>
      {canWrite ? (
        <form class="field" onSubmit={submitTo(save)}>
          <label>
            Name of this browser
            <input value={name} maxLength={maxTitle} onInput={(e) => setName(e.currentTarget.value)} />
          </label>
          <button disabled={name.trim() === ""}>Save</button>
        </form>
      ) : (
        <p class="muted">{asReader} you have no devices, so you take no calls and fetch no files.</p>
      )}
    </Sheet>
  );
}
