// The part of Members in which admins make and withdraw invitations.
import { useState } from "preact/hooks";
import { grantable } from "../../src/admitter.ts";
import { clip, hex } from "../bytes.ts";
import { report, useSpace, useView, useWrite } from "../state.ts";
import type { Invitation } from "../views.ts";
import { SecretLink, submitTo } from "../widgets.tsx";

const hour = 3_600_000;
const lifetimes = [
  { label: "1 hour", hours: 1 },
  { label: "1 day", hours: 24 },
  { label: "7 days", hours: 7 * 24 },
  { label: "30 days", hours: 30 * 24 },
];

const maxUses = 1000;
const maxNote = 100;

const listed = { limit: 50 };

export const useInvitations = (): Invitation[] => useView("view_invitations", listed)?.invitations ?? [];

export const isOpen = ({ status, expires }: Invitation): boolean => status === "open" && Number(expires) > Date.now();

export function Invitations() {
  const { client, sealed } = useSpace();
  const { invitations = [], checkpoints = false } = useView("view_invitations", listed) ?? {};
  const [level, setLevel] = useState("member");
  const [hours, setHours] = useState(7 * 24);
  const [uses, setUses] = useState("1");
  const [note, setNote] = useState("");
  const [link, setLink] = useState<string>();
  const create = async () => {
    try {
      setLink(await client.admitter.invite({ level, expires: Date.now() + hours * hour, uses: Number(uses), note: clip(note.trim(), maxNote) || undefined }));
      setNote("");
    } catch (error) {
      report("make the invitation", error);
    }
  };
  return (
    <section class="panel">
      <h2>Invitations</h2>
      <form class="field wrap" onSubmit={submitTo(create)}>
        <label class="wide">
          For whom
          <input value={note} placeholder="A note for admins" maxLength={maxNote} onInput={(e) => setNote(e.currentTarget.value)} />
        </label>
        <label>
          Joins as
          <select value={level} onChange={(e) => setLevel(e.currentTarget.value)}>
            {grantable.map((name) => (
              <option key={name} value={name}>
                {name[0].toUpperCase() + name.slice(1)}
              </option>
            ))}
          </select>
        </label>
        <label>
          Valid for
          <select value={hours} onChange={(e) => setHours(Number(e.currentTarget.value))}>
            {lifetimes.map(({ label, hours }) => (
              <option key={label} value={hours}>
                {label}
              </option>
            ))}
          </select>
        </label>
        <label>
          Uses
          <input type="number" required min={1} max={maxUses} value={uses} onInput={(e) => setUses(e.currentTarget.value)} />
        </label>
        <button class="primary">Make a link</button>
      </form>
      {link && (
        <SecretLink label="Invitation link" link={link}>
          It is shown only now. {sealed && "Its users get in while an admin has the space open, and can then read its whole history."}
        </SecretLink>
      )}
      <ul class="rows" aria-label="Invitations">
        {invitations.map((invitation) => (
          <Row key={hex(invitation.id)} invitation={invitation} checkpoints={checkpoints} />
        ))}
      </ul>
    </section>
  );
}

function Row({ invitation, checkpoints }: { invitation: Invitation; checkpoints: boolean }) {
  const { nameOf } = useSpace();
  const write = useWrite();
  const { id, note, level, uses, users, creator, status, final, pending = [], refused = [] } = invitation;
  const expires = new Date(Number(invitation.expires)).toLocaleString(undefined, { dateStyle: "medium", timeStyle: "short" });
  const title = note || `By ${nameOf(creator)}`;
  const closed = { open: "Expired", withdrawn: "Withdrawn", spent: "Used up", orphaned: "Its maker is no admin" };
  const settles = checkpoints && (status === "withdrawn" || status === "spent");
  return (
    <li>
      <div>
        <strong>{title}</strong> <span class="chip role">{level}</span>
        <p class="muted">
          Used {users.length} of {uses}
          {users.length > 0 && `: ${users.map(nameOf).join(", ")}`}
          {isOpen(invitation) && ` · until ${expires}`}
          {pending.length > 0 && ` · ${pending.length} waiting for the servers to confirm`}
          {refused.length > 0 && ` · ${refused.length} came too late`}
        </p>
      </div>
      {isOpen(invitation) ? (
        <button aria-label={`Withdraw: ${title}`} onClick={() => void write("withdraw the invitation", "withdraw_invitation", { invitation: id })}>
          Withdraw
        </button>
      ) : (
        <span class="muted">
          {closed[status]}
          {settles && (final ? " for good" : ", not yet confirmed")}
        </span>
      )}
    </li>
  );
}
