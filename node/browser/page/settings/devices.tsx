// A user's linked devices. Each has a key of its own, to which the user has delegated, so one can be removed for good.
import { useEffect, useState } from "preact/hooks";
import { deviceLinkLifetime } from "../../src/admitter.ts";
import { toBase64 } from "../../src/bytes.ts";
import { hex } from "../bytes.ts";
import { QRCode } from "../qr-code.tsx";
import { report, useSpace, useWrite } from "../state.ts";
import type { Delegate } from "../views.ts";
import { IconButton, SecretLink, submitTo } from "../widgets.tsx";

const maxName = 60;

export function Devices() {
  const { client, delegates, me, isMe, isAdmin, isDevice, hasSuccession, role, nameOf } = useSpace();
  const write = useWrite();
  const [made, setMade] = useState<{ link: string; devices: number }>();
  const [name, setName] = useState("Phone");
  const devices = delegates.filter(({ issuer, sole }) => sole && isMe(issuer));
  const makeLink = () => client.admitter.linkDevice(name.trim()).then((link) => setMade({ link, devices: devices.length }), (error) => report("make a link", error));
  const unlink = () => {
    if (!confirm("Unlink this device? It then deletes its copy of the space. Your other devices stay.")) return;
    void write("unlink this device", "revoke", { who: [client.identity] });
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
        {devices.map((device) => (
          <Device key={hex(device.user)} device={device} onRemove={() => setMade(undefined)} />
        ))}
      </ul>
      <form class="field wrap" onSubmit={submitTo(makeLink)}>
        <label class="wide">
          New device's name
          <input required autocomplete="off" maxLength={maxName} value={name} onInput={(e) => setName(e.currentTarget.value)} />
        </label>
        <button>Link a device</button>
      </form>
      {made && devices.length <= made.devices && (
        <>
          <QRCode text={made.link} label="QR code of the link" />
          <SecretLink label="Link for the other device" link={made.link}>
            Scan the code with that device's camera, or open the link there, within {deviceLinkLifetime / 60_000} minutes. Keep this tab open meanwhile.
            It works once, for whoever uses it first.
          </SecretLink>
        </>
      )}
    </>
  );
}

/** Its name is only in this browser, so other members do not learn it. */
function Device({ device: { user, link, since }, onRemove }: { device: Delegate; onRemove: () => void }) {
  const { client, hasSuccession, sealed } = useSpace();
  const { account, spaceID } = client;
  const write = useWrite();
  const key = toBase64(user);
  const [chosen, setChosen] = useState<string>();
  const [typed, setTyped] = useState<string>();
  useEffect(() => void account.deviceNames(spaceID).then((names) => setChosen(names[key] ?? ""), () => setChosen("")), [key]);
  if (chosen === undefined) return null;
  const name = chosen || "Unnamed device";
  const rename = async (to: string) => {
    await account.nameDevice(spaceID, key, to).then(() => setChosen(to), (error) => report("name the device", error));
    setTyped(undefined);
  };
  const remove = async () => {
    const reading = sealed ? "It can then neither write nor read anything new." : "It can then no longer write.";
    const copy = link === "accepted" ? "It deletes its copy once it has this space open online; until then, whoever holds it can read that." : "It keeps what it has.";
    if (!confirm(`Remove ${name}? ${reading} ${copy} Its changes that have not reached you yet will be undone.`)) return;
    onRemove();
    if (await write("remove the device", "recall", { who: [user] })) await rename("");
  };
  if (typed !== undefined) {
    return (
      <li>
        <form class="field" onSubmit={submitTo(() => rename(typed.trim()))}>
          <label>
            New name
            <input ref={focus} autocomplete="off" maxLength={maxName} value={typed} onInput={(e) => setTyped(e.currentTarget.value)} />
          </label>
          <button>Save</button>
        </form>
      </li>
    );
  }
  return (
    <li>
      <div>
        <strong>{name}</strong>
        {link === "accepted" && <p class="muted">Linked {new Date(Number(since)).toLocaleString(undefined, { dateStyle: "medium", timeStyle: "short" })}</p>}
        {link === "none" && hasSuccession && <p class="muted">It lacks your rooms and read marks. Remove it and link it again to share them.</p>}
      </div>
      <IconButton icon="edit" label={`Rename ${name}`} onClick={() => setTyped(chosen)} />
      <IconButton icon="trash" label={`Remove ${name}`} onClick={() => void remove()} />
    </li>
  );
}

const focus = (input: HTMLInputElement | null) => input?.focus();
