// The part of Members in which a user leaves the space, or an owner resigns.
import { useDeparture } from "../departure.ts";
import { useSpace, useWrite } from "../state.ts";

export function Leaving() {
  const { me, members, role, sealed } = useSpace();
  const write = useWrite();
  const [depart, isLeaving] = useDeparture();
  const isLastOwner = role === "owner" && members.filter((member) => member.role === "owner").length === 1;
  const resign = () => {
    if (confirm("Resign as an owner? You stay an admin, and only another owner can appoint you again.")) void write("resign", "demote", { who: [me], role: 3 });
  };
  const leave = () => {
    const access = sealed ? "You and your linked devices can then read nothing new." : "You and your linked devices can then no longer write.";
    const undone = "Changes from your other devices that have reached neither the servers nor this one will be undone.";
    if (confirm(`Leave this space? What you wrote stays. ${access} ${undone}`)) void depart("leave the space", "revoke", { who: [me] });
  };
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
        <button class="error" disabled={isLastOwner || isLeaving} onClick={leave}>
          {isLeaving ? "Leaving…" : "Leave this space"}
        </button>
      </div>
    </section>
  );
}
