// Upgrades a space of an older charter, and tells a tab that an upgrade has left behind.
import { useEffect, useState } from "preact/hooks";
import { type Client, Denial } from "../../src/client.ts";
import { newestCharter } from "../../src/servers.ts";
import type { Census } from "../../src/upgrader.ts";
import { hex } from "../bytes.ts";
import { report, useSpace } from "../state.ts";

const nodePollMs = 2_000;
const serverPollMs = 15_000;

/** The most users that a message may mention. */
const maxMentions = 32;

const notice = {
  channel: "please-update",
  text:
    "This space is being upgraded. If you see nothing new after this message, your tab runs an older release: reload the page to update it. " +
    "Your data and your unsent work are kept.",
};

/** Returns the latest result of `read`, which it repeats while it is enabled. */
function usePolled<T>(read: () => Promise<T | undefined>, periodMs: number, enabled: (latest?: T) => boolean): T | undefined {
  const [latest, setLatest] = useState<T>();
  const active = enabled(latest);
  useEffect(() => {
    if (!active) return;
    const poll = () => void read().then(setLatest, () => {}); // the next one may succeed
    poll();
    const timer = setInterval(poll, periodMs);
    return () => clearInterval(timer);
  }, [active]);
  return latest;
}

/** Resolves to the version of the charter, or to "older" if the node's release cannot upgrade. */
async function readVersion(client: Client): Promise<number | "older"> {
  try {
    return Number((await client.read("view_charter")).version);
  } catch (error) {
    if (error instanceof Denial && error.code === "unsupported") return "older";
    throw error;
  }
}

/** Writes to older tabs while they can still read it. Their page shows nothing else that comes later than itself. */
async function announce(client: Client, users: Uint8Array[]): Promise<void> {
  const created = await client.write("create_channel", { name: notice.channel });
  const channel = Uint8Array.of(...(created.body.op as Uint8Array), 0);
  const mentions = users.slice(0, maxMentions);
  await client.write("send_message", { channel, text: notice.text, ...(mentions.length > 0 && { mentions }) });
}

export function Upgrade() {
  const { client, role, isAdmin, sealed } = useSpace();
  const isOld = (version?: number | "older") => typeof version === "number" && version < newestCharter;
  const version = usePolled(() => readVersion(client), nodePollMs, (latest) => latest === undefined || isOld(latest));
  const [asked, setAsked] = useState(false);
  if (asked && version === newestCharter) {
    return (
      <p class="notice" role="status" aria-label="Upgrade">
        The space has been upgraded.
      </p>
    );
  }
  const mayUpgrade = role === "owner" || (isAdmin && !sealed); // the server owns a plain space
  return mayUpgrade && isOld(version) ? <Offer onAsked={() => setAsked(true)} /> : null;
}

function Offer({ onAsked }: { onAsked: () => void }) {
  const { client, role } = useSpace();
  const census = usePolled(() => client.upgrader.census(), serverPollMs, () => true);
  const [tell, setTell] = useState<boolean>();
  const [told, setTold] = useState(false);
  const [busy, setBusy] = useState(false);
  const tells = !told && (tell ?? (census === undefined || census.older.length > 0));
  const upgrade = async () => {
    if (!confirm("An upgrade cannot be undone. Tabs of older releases receive nothing new until they update. Upgrade the space?")) return;
    setBusy(true);
    try {
      if (tells) await announce(client, census?.older ?? []);
      setTold(told || tells);
      onAsked();
      const done = role === "owner" ? !(await client.write("upgrade_space", {})).body.unknown : await client.upgrader.askServer();
      if (done) return; // the offer goes once this node has the upgrade
      report("upgrade the space", "not all of its servers answered; each must run and be up to date");
    } catch (error) {
      if (error instanceof Denial && error.code === "no-change") return;
      report("upgrade the space", error);
    }
    setBusy(false);
  };
  return (
    <section class="panel" aria-label="Upgrade">
      <h2>Upgrade this space</h2>
      <p class="muted">
        An earlier release founded this space. With an upgrade, saved changes become final, what is deleted goes to a trash and is then erased, and
        users can leave. All that it has stays as it is, and text from before the upgrade can never be erased.
      </p>
      <OlderTabs census={census} />
      {!told && (
        <p>
          <label>
            <input type="checkbox" checked={tells} onChange={(event) => setTell(event.currentTarget.checked)} /> First ask them to update, in a new
            channel
          </label>
        </p>
      )}
      <p>
        <button class="primary" disabled={busy} onClick={() => void upgrade()}>
          Upgrade the space
        </button>
      </p>
    </section>
  );
}

function OlderTabs({ census }: { census?: Census }) {
  const { nameOf } = useSpace();
  const others = "A tab that is closed updates when it is opened.";
  if (!census) return <p>No server has said yet who still runs an older release.</p>;
  if (census.older.length === 0) return <p>No tab of an older release has connected lately. {others}</p>;
  return (
    <>
      <p>These users still run an older release. They keep their data and can hand in their work, but see nothing new until they reload. {others}</p>
      <ul class="rows" aria-label="Users of older releases">
        {census.older.map((user) => (
          <li key={hex(user)}>{nameOf(user)}</li>
        ))}
      </ul>
    </>
  );
}

/** The launcher may run an older node than the page's own. That refuses the upgrade, so only a server can tell of it. */
export function LeftBehindNotice() {
  const { client } = useSpace();
  const version = usePolled(() => readVersion(client), nodePollMs, (latest) => latest === undefined);
  const isUpgraded = (census?: Census) => census !== undefined && census.charter >= newestCharter;
  const census = usePolled(() => client.upgrader.census(), serverPollMs, (latest) => version === "older" && !isUpgraded(latest));
  if (!isUpgraded(census)) return null;
  return (
    <div class="toast warning">
      <span role="status" aria-label="Older release">
        This space was upgraded, and this tab runs an older release. Your work is kept and handed in, but you see nothing new until you update.
      </span>
      <button onClick={() => location.reload()}>Reload</button>
    </div>
  );
}
