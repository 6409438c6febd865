// The setting that keeps this browser's nodes out of the mesh, as leaves.
import { useEffect, useState } from "preact/hooks";
import type { Client } from "../../src/client.ts";
import { report, useStatus } from "../state.ts";

export function SlowConnection({ client }: { client: Client }) {
  const active = useStatus(client)?.forcedLeaf ?? false;
  const [wanted, setWanted] = useState(active);
  const [stored, setStored] = useState<boolean>(); // a reload is offered only for this, since it would abort the write

  const show = (on: boolean) => {
    setWanted(on);
    setStored(on);
  };
  useEffect(() => {
    client.willForceLeaf().then(show, (error: unknown) => report("read the setting", error));
  }, [client]);

  const choose = (on: boolean) => {
    setWanted(on);
    client.setForcedLeaf(on).then(
      () => setStored(on),
      (error: unknown) => {
        setWanted(!on);
        report("save the setting", error);
      },
    );
  };
  return (
    <>
      <label class="check">
        <input type="checkbox" checked={wanted} aria-describedby="slow-connection-effect" onChange={(e) => choose(e.currentTarget.checked)} />
        Slow connection: fetch news instead of relaying it
      </label>
      <p class="muted" id="slow-connection-effect">
        Messages then take a few seconds to arrive, and you do not see other people's cursors in documents. Without this setting, the page switches by itself
        while the connection is too slow.
      </p>
      {stored === wanted && wanted !== active && (
        <p>
          This applies when the page is loaded again. Your drafts are kept. <button onClick={() => location.reload()}>Reload now</button>
        </p>
      )}
    </>
  );
}
