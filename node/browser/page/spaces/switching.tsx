// What the page shows while its address leads out of the tab's space.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { isCutOff, parseAddress } from "../../src/address.ts";
import type { Client, Status } from "../../src/client.ts";
import { isLink } from "../../src/link.ts";
import { sleep } from "../../src/protocol.ts";
import { activeCall } from "../call/call.ts";
import { dropWarnings, wouldLeavingLose } from "../drafts.ts";
import { useLoaded } from "../read.ts";
import { Screen } from "../screens.tsx";
import { Restore } from "../settings/recovery.tsx";
import { noteOpenSpace } from "./noting.ts";
import { returnTo } from "./way-back.tsx";

/** How long a switch waits for what the user has just written, and then for the notes. */
const sendingMs = 3_000;
const notingMs = 3_000;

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
  await Promise.race([noteOpenSpace(client, true).catch(() => {}), sleep(notingMs)]);
}

/** Returns what a fragment opens and the tab's own space, by their names. There is no destination if the profile lacks its space. */
async function namesFor({ account, spaceID, spaceName }: Client, fragment: string): Promise<{ origin: string; destination?: string }> {
  const spaces = await account.spaces();
  const nameOf = (space: string | undefined) => spaces.find(({ id }) => id === space)?.name;
  return { origin: nameOf(spaceID) ?? spaceName, destination: isLink(fragment) ? "the invitation" : nameOf(parseAddress(fragment).space) };
}

/** The tab's node runs meanwhile, so whoever turns back finds their call and their edits. */
export function Switching({ client, status, fragment }: { client: Client; status: Status; fragment: string }) {
  const names = useLoaded(fragment, () => namesFor(client, fragment));
  const call = activeCall.use()?.call;
  if (!names) return null;
  const { origin, destination } = names;
  const back = (label: string) => (
    <button class="primary" onClick={() => returnTo(client.spaceID)}>
      {label}
    </button>
  );
  if (isCutOff(fragment)) {
    return (
      <Screen title="This link is incomplete">
        <p>Its end is missing, so it does not say what to open. Copy all of it, or ask for it again.</p>
        {back(`Back to ${origin}`)}
      </Screen>
    );
  }
  if (destination === undefined) return <NoMember client={client}>{back(`Back to ${origin}`)}</NoMember>;
  if (call) {
    return (
      <Screen title="Leave your call?">
        <p>
          You are in “{call.title}”. A tab shows one space at a time, so opening {destination} takes you out of it.
        </p>
        {back("Stay in the call")}
        <button onClick={() => call.leave()}>Leave it and open {destination}</button>
      </Screen>
    );
  }
  return (
    <Closing client={client} status={status} destination={destination}>
      {back(`Stay in ${origin}`)}
    </Closing>
  );
}

/** Linking this device is no advice here: in a space with a quota, as a founded one has, only an admin can. */
function NoMember({ client, children }: { client: Client; children: ComponentChildren }) {
  return (
    <Screen title="You are not a member of that space">
      <p>The link leads into a space that this browser has not joined. Ask whoever wrote it for an invitation, and then follow it again.</p>
      {children}
      <details>
        <summary>I am a member in another browser</summary>
        <div class="stack">
          <p>In the browser with which you joined that space, save a new recovery file under Settings. Then restore it here.</p>
          <Restore account={client.account} open={() => location.reload()} />
        </div>
      </details>
    </Screen>
  );
}

interface ClosingProps {
  client: Client;
  status: Status;
  destination: string;
  /** The way back. */
  children: ComponentChildren;
}

/** Loads the page again. It asks about unsaved changes itself, since a page does not learn the answer to the browser's question. */
function Closing({ client, status, destination, children }: ClosingProps) {
  const [isAsking, setAsking] = useState(false);
  useEffect(() => {
    let hasTurnedBack = false;
    void close(client, status).then(() => {
      if (hasTurnedBack) return;
      if (wouldLeavingLose()) setAsking(true);
      else location.reload();
    });
    return () => (hasTurnedBack = true);
  }, []);
  const leave = () => {
    dropWarnings();
    location.reload();
  };
  if (!isAsking) return <Screen title={`Opening ${destination}`} busy />;
  return (
    <Screen title="Some of your changes are not saved">
      <p>They are only in this tab, and opening {destination} loses them.</p>
      {children}
      <button onClick={leave}>Discard them and open {destination}</button>
    </Screen>
  );
}
