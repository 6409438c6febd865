// A user's linked devices. Each has a key of its own, to which the user has delegated, so one can be removed for good.
import { useState } from "preact/hooks";
import { deviceLinkLifetime } from "../../src/admitter.ts";
import { hex } from "../bytes.ts";
import { report, useSpace, useWrite } from "../state.ts";
import { IconButton, SecretLink } from "../widgets.tsx";

export function Devices() {
  const { client, delegates, me, isMe, isAdmin, isDevice, hasSuccession, role, nameOf, sealed } = useSpace();
  const write = useWrite();
  const [made, setMade] = useState<{ link: string; devices: number }>();
  const devices = delegates.filter(({ issuer, sole }) => sole && isMe(issuer));
  const makeLink = () => client.admitter.linkDevice().then((link) => setMade({ link, devices: devices.length }), (error) => report("make a link", error));
  const remove = (user: Uint8Array) => {
    const reading = sealed ? "It can then neither write nor read anything new." : "It can then no longer write.";
    if (!confirm(`Remove ${nameOf(user)}? ${reading} Its changes that have not reached you yet will be undone.`)) return;
    setMade(undefined);
    void write("remove the device", "recall", { who: [user] });
  };
  const unlink = () => {
    if (confirm("Unlink this device? It can then no longer write here. Your other devices stay.")) void write("unlink this device", "revoke", { who: [client.identity] });
  };
  if (isDevice) {
    return (
      <>
        <p class="muted">This browser is a linked device of {nameOf(me)}. Link and remove others in the browser that linked this one.</p>
        <p>
          <button onClick={unlink}>Unlink this device</button>
        </p>
      </>
    );
  }
  if (client.quota > 0 && role === "member") {
    return <p class="muted">In a space with a quota only admins can link a device. Use a recovery file on your other device.</p>;
  }
  return (
    <>
      <p class="muted">
        {hasSuccession ? "A linked device is you in this space, with your rooms, messages and read marks" : "A linked device reads and writes in this space under your name"}
        {isAdmin && ", but cannot manage members"}. If you lose it, remove it here.
      </p>
      <ul class="rows" aria-label="Devices">
        {devices.map(({ user, link, since }) => (
          <li key={hex(user)}>
            <div>
              <strong>{nameOf(user)}</strong>
              {link === "accepted" && <p class="muted">Linked {new Date(Number(since)).toLocaleString(undefined, { dateStyle: "medium", timeStyle: "short" })}</p>}
              {link === "none" && hasSuccession && <p class="muted">It lacks your rooms and read marks. Remove it and link it again to share them.</p>}
            </div>
            <IconButton icon="trash" label={`Remove ${nameOf(user)}`} onClick={() => remove(user)} />
          </li>
        ))}
      </ul>
      {made && devices.length <= made.devices && (
        <SecretLink label="Link for the other device" link={made.link}>
          Open it there within {deviceLinkLifetime / 60_000} minutes, and keep this tab open meanwhile. It works once.
        </SecretLink>
      )}
      <p>
        <button onClick={() => void makeLink()}>Link a device</button>
      </p>
    </>
  );
}
