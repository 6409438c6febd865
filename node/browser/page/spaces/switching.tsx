// What the page shows while its address names another space than the tab's.
import { useEffect, useState } from "preact/hooks";
import { formatAddress } from "../../src/address.ts";
import type { Client, Status } from "../../src/client.ts";
import { sleep } from "../../src/protocol.ts";
import { wouldLeavingLose } from "../drafts.ts";
import { Screen } from "../screens.tsx";
import { askServers } from "./known.ts";
import { noteOpenSpace } from "./noting.ts";

/** How long a switch waits for what the user has just written, and then for the notes. */
const sendingMs = 3_000;
const notingMs = 1_000;

const pollMs = 100;

/** A closed space sends nothing, so a connected tab first gives its last writes a moment to become durable. */
async function close(client: Client, { phase, quorum }: Status): Promise<void> {
  if (phase !== "running") return;
  const end = performance.now() + sendingMs;
  const send = async () => {
    await client.read("view_storage"); // the node has then taken the earlier requests
    while (wouldLeavingLose() || !(await client.settle())) {
      if (!quorum || performance.now() > end) return;
      await sleep(pollMs);
    }
  };
  await Promise.race([send().catch(() => {}), sleep(sendingMs)]);
  await Promise.race([Promise.allSettled([noteOpenSpace(client, true), askServers(client)]), sleep(notingMs)]);
}

/** Loads the page again, which then opens the space, or says that the user is no member. */
export function Switching({ client, status, space }: { client: Client; status: Status; space: string }) {
  const [name, setName] = useState<string | null>(); // null if the profile lacks the space
  const [stayed, setStayed] = useState(false); // the browser may ask before it leaves
  useEffect(() => {
    let left = false;
    const follow = async () => {
      const stored = await client.account.profile.space(space);
      setName(stored ? stored.admission.name : null);
      if (!stored) return;
      await close(client, status);
      if (left) return;
      setStayed(wouldLeavingLose());
      location.reload();
    };
    void follow();
    return () => (left = true);
  }, []);
  const back = (
    <button class="primary" onClick={() => location.replace(formatAddress({ space: client.spaceID, route: "" }))}>
      Back to {client.spaceName}
    </button>
  );
  if (name === undefined) return null;
  if (name === null) {
    return (
      <Screen title="You are not a member of that space">
        <p>The link leads into a space that this browser has not joined. Ask whoever wrote it for an invitation, and then follow it again.</p>
        <p>If you are a member on another device, link this one there, under Settings.</p>
        {back}
      </Screen>
    );
  }
  return (
    <Screen title={`Opening ${name}`} busy>
      {stayed && back}
    </Screen>
  );
}
