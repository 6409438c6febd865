// A user's linked devices. Each has a key of its own, to which the user has delegated, so one can be removed for good.
import { useState } from "preact/hooks";
import { deviceLinkLifetime } from "../../src/admitter.ts";
import { hex } from "../bytes.ts";
import { report, useSpace, useWrite } from "../state.ts";
import { IconButton, SecretLink } from "../widgets.tsx";

export function Devices() {
  const { client, delegates, isMe, isAdmin, role, nameOf, sealed } = useSpace();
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
  if (client.quota > 0 && role === "member") {
    return <p class="muted">In a space with a quota only admins can link a device. Use a recovery file on your other device.</p>;
  }
  return (
    <>
      <p class="muted">
        A linked device reads and writes in this space under your name{isAdmin && ", but cannot manage members"}. If you lose it, remove it here.
      </p>
      <ul class="rows" aria-label="Devices">
        {devices.map(({ user }) => (
          <li key={hex(user)}>
            <div>
              <strong>{nameOf(user)}</strong>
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
