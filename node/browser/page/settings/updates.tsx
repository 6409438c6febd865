// What the launcher does, if the page has signed releases.
import { useEffect, useState } from "preact/hooks";
import type { Client, Status } from "../../src/client.ts";
import { failed, setFailed } from "../../src/releases.ts";
import { useStatus } from "../state.ts";
import { IconButton } from "../widgets.tsx";

/** As `lgos-sim publish` prints a hash or a key. */
const short = (hex: string) => hex.slice(0, 12);

/** Returns the release that a reload would start, if that is another one. */
const readyRelease = ({ release }: Status) => (release?.next && release.next !== release.running && !failed().includes(release.next) ? release.next : undefined);

export function UpdateNotice({ status }: { status: Status }) {
  const [dismissed, setDismissed] = useState<string>();
  const ready = readyRelease(status);
  if (ready === undefined || ready === dismissed) return null;
  return (
    <div class="toast above news">
      <span role="status">An update is ready.</span>
      <button class="primary" onClick={() => location.reload()}>
        Restart now
      </button>
      <IconButton icon="close" label="Later" onClick={() => setDismissed(ready)} />
    </div>
  );
}

export function Updates({ client }: { client: Client }) {
  const status = useStatus(client);
  const [otherRoot, setOtherRoot] = useState<string>();
  useEffect(() => void client.releases.otherRoot().then(setOtherRoot), [client]);
  if (!status?.release) return null;
  const { running, next, problem } = status.release;
  const ready = readyRelease(status);
  const retry = () => {
    setFailed(next, false);
    location.reload();
  };
  const trust = async (root: string) => {
    if (!confirm(`Run releases that the key ${short(root)} signs? Do so only if whoever runs this page has told you that key.`)) return;
    await client.releases.trustRoot(root);
    location.reload();
  };
  return (
    <section class="panel" aria-label="Updates">
      <h2>Updates</h2>
      <p class="muted">
        This tab runs the release <code>{short(running)}</code>. {ready !== undefined && `The release ${short(ready)} starts when the page is loaded again.`}
      </p>
      {failed().includes(next) && (
        <p class="notice">
          The release {short(next)} did not start, so this tab has gone back. <button onClick={retry}>Try it again</button>
        </p>
      )}
      {problem && <p class="notice">An update was refused: {problem}.</p>}
      {otherRoot !== undefined && (
        <p class="notice">
          The page's host now names another publisher, with the key {short(otherRoot)}. <button onClick={() => void trust(otherRoot)}>Trust it</button>
        </p>
      )}
    </section>
  );
}
