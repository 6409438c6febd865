// The part of Members in which a user leaves the space, or an owner resigns.
import { useEffect, useRef, useState } from "preact/hooks";
import { useDeparture } from "../departure.ts";
import { ExportSpace } from "../export/space.tsx";
import { useSpace, useWrite } from "../state.ts";

export function Leaving() {
  const { me, members, role } = useSpace();
  const write = useWrite();
  const [depart, isLeaving] = useDeparture();
  const [isAsking, setAsking] = useState(false);
  const isLastOwner = role === "owner" && members.filter((member) => member.role === "owner").length === 1;
  const resign = () => {
    if (confirm("Resign as an owner? You stay an admin, and only another owner can appoint you again.")) void write("resign", "demote", { who: [me], role: 3 });
  };
  const leave = () => void depart("leave the space", "revoke", { who: [me] });
  return (
    <section class="panel">
      <h2>Leaving</h2>
      <p class="muted">
        {isLastOwner ? "You are the only owner. Make another member an owner before you resign or leave." : "To come back, you need a new invitation."}
      </p>
      <div class="actions">
        {role === "owner" && (
          <button disabled={isLastOwner} onClick={resign}>
            Resign as an owner
          </button>
        )}
        <button class="error" disabled={isLastOwner || isLeaving} onClick={() => setAsking(true)}>
          {isLeaving ? "Leaving…" : "Leave this space"}
        </button>
      </div>
      {isAsking && <LeavingDialog onLeave={leave} onClose={() => setAsking(false)} />}
    </section>
  );
}

/** Offers the export, which needs a role. */
function LeavingDialog({ onLeave, onClose }: { onLeave: () => void; onClose: () => void }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const [isExporting, setExporting] = useState(false);
  useEffect(() => dialog.current?.showModal(), []);
  const leave = () => {
    dialog.current?.close();
    onLeave();
  };
  return (
    <dialog ref={dialog} class="question-dialog" aria-labelledby="leaving-question" onClose={onClose}>
      <h2 id="leaving-question">Leave this space?</h2>
      <p>What you wrote stays for the others. Changes from your other devices that have reached neither the server nor this one will be undone.</p>
      <p>
        <strong>Export first what you want to keep.</strong> Afterwards the space no longer opens on any of your devices.
      </p>
      <ExportSpace onBusy={setExporting} />
      <div class="actions">
        <button onClick={() => dialog.current?.close()}>Stay</button>
        <button class="error" disabled={isExporting} onClick={leave}>
          Leave
        </button>
      </div>
    </dialog>
  );
}
