import { hex } from "../bytes.ts";
import { ExportSpace } from "../export/space.tsx";
import { SlowConnection } from "../settings/connection.tsx";
import { Devices } from "../settings/devices.tsx";
import { FounderPanel } from "../settings/founder.tsx";
import { Lending } from "../settings/lending.tsx";
import { Models } from "../settings/models.tsx";
import { Recordings } from "../settings/recordings.tsx";
import { Recovery, Restore } from "../settings/recovery.tsx";
import { Spaces } from "../settings/spaces.tsx";
import { Updates } from "../settings/updates.tsx";
import { Founding } from "../spaces/founding.tsx";
import { useSpace } from "../state.ts";
import { Sheet } from "../widgets.tsx";

export function Settings() {
  const { client } = useSpace();
  return (
    <Sheet title="Settings" about="Unless they say otherwise, these apply to this browser only.">
      <section class="panel">
        <h2>Your account</h2>
        <Recovery client={client} />
        <details>
          <summary>Show my public key</summary>
          <code class="key">{hex(client.identity)}</code>
        </details>
      </section>
      <section class="panel">
        <h2>Devices</h2>
        <Devices />
      </section>
      <section class="panel">
        <h2>Spaces</h2>
        <Spaces client={client} />
        <Founding />
        <details>
          <summary>Add those of a recovery file</summary>
          <Restore account={client.account} />
        </details>
      </section>
      <FounderPanel />
      <section class="panel">
        <h2>Export</h2>
        <ExportSpace />
      </section>
      <section class="panel">
        <h2>Connection</h2>
        <SlowConnection client={client} />
      </section>
      <section class="panel">
        <h2>Models</h2>
        <Models />
      </section>
      <section class="panel">
        <h2>Shared computing</h2>
        <Lending />
      </section>
      <Updates client={client} />
      <section class="panel">
        <h2>Recording</h2>
        <Recordings client={client} />
      </section>
    </Sheet>
  );
}
