import { useState } from "preact/hooks";
import { grantable } from "../../src/admitter.ts";
import { fromHex } from "../../src/bytes.ts";
import { Denial } from "../../src/client.ts";
import { clip, hex } from "../bytes.ts";
import { AccessTerms } from "../members/access.tsx";
import { Leaving } from "../members/leaving.tsx";
import "../members/members.css";
import { Plans } from "../members/plans.tsx";
import { Roles } from "../members/roles.tsx";
import { describeGrant, limitsOf } from "../members/terms.tsx";
import { Upgrade } from "../members/upgrade.tsx";
import { maxName, useAccess } from "../members/views.ts";
import { report, routeTo, useSpace, useWrite } from "../state.ts";
import { Undone } from "../undone.tsx";
import type { Member } from "../views.ts";
import { Avatar, count, IconButton, Sheet, size, Tabs } from "../widgets.tsx";
import { Invitations, isOpen, useInvitations } from "./invitations.tsx";

const tabs = [
  { name: "", label: "People", View: undefined },
  { name: "roles", label: "Roles", View: Roles },
  { name: "access", label: "Access", View: AccessTerms },
  { name: "plans", label: "Plans", View: Plans },
];

/** The element is a tab. */
export function Members({ element }: { element: string }) {
  const { sealed } = useSpace();
  const access = useAccess();
  const tab = tabs.find(({ name }) => name === element) ?? tabs[0];
  const secrecy = sealed ? "The space is encrypted: only they can read it." : "The space is not encrypted: its servers and removed members can read it.";
  return (
    <Sheet title="Members" about={`Guests read. Members also write. Admins also decide who has which role. ${secrecy}`}>
      <Tabs label="Parts of Members" section="members" current={tab.name} tabs={tabs} />
      {tab.View ? <div class="members-terms">{access && <tab.View access={access} />}</div> : <People />}
    </Sheet>
  );
}

function People() {
  const { client, members, memberCount, canWrite, isAdmin, isDevice, hasSuccession, isMe, nameOf, role } = useSpace();
  const [showsKeys, setShowsKeys] = useState(false);
  return (
    <>
      <Undone client={client} nameOf={nameOf} />
      <Upgrade />
      {canWrite && <Profile name={members.find(({ user }) => isMe(user))?.name ?? ""} />}
      <div class="heading">
        <h2>{role === "guest" ? "Guests see only themselves" : count(memberCount, "member")}</h2>
        {memberCount > members.length && <span class="muted">The first {members.length} are shown</span>}
        <button onClick={() => setShowsKeys(!showsKeys)}>{showsKeys ? "Hide keys" : "Show keys"}</button>
      </div>
      <ul class="rows" aria-label="Members">
        {members.map((member) => (
          <Row key={hex(member.user)} member={member} showsKey={showsKeys} />
        ))}
      </ul>
      {client.isPersonal && <p class="muted">This is a personal space, so nobody can be invited. Add your other devices under Settings.</p>}
      {isAdmin && !client.isPersonal && <Invitations />}
      {isAdmin && !client.isPersonal && (
        <details>
          <summary>Bring back a former member</summary>
          <AddByKey />
        </details>
      )}
      {client.quota > 0 && <Quota />}
      {hasSuccession && !isDevice && <Leaving />}
    </>
  );
}

function Profile({ name }: { name: string }) {
  const write = useWrite();
  const [typed, setTyped] = useState<string>();
  const wanted = clip((typed ?? name).trim(), maxName);
  return (
    <form
      class="panel field"
      onSubmit={(event) => {
        event.preventDefault();
        void write("save your name", "set_profile", { name: wanted });
      }}
    >
      <label>
        Your name
        <input value={typed ?? name} placeholder="How others see you" maxLength={maxName} onInput={(e) => setTyped(e.currentTarget.value)} />
      </label>
      <button class="primary" disabled={wanted === "" || wanted === name}>
        Save name
      </button>
    </form>
  );
}

function Row({ member, showsKey }: { member: Member; showsKey: boolean }) {
  const { user, role, about, manageable } = member;
  const { client, nameOf, isMe, hasSuccession, role: ownRole } = useSpace();
  const levels = hasSuccession && ownRole === "owner" ? [...grantable, "owner"] : grantable;
  const invitations = useInvitations();
  const write = useWrite();
  const name = nameOf(user);
  const limits = [...new Set(limitsOf(member).map(describeGrant))];
  const undone = "Their changes that have not reached you yet will be undone.";
  const assign = (action: string, wanted: string) => write(action, "grant", { who: [user], role: grantable.indexOf(wanted) + 1 });
  // A space that an earlier release founded has no demotions. The highest grant counts, so it needs a revocation first.
  const removeAndAssign = async (wanted: string) => {
    if (!confirm(`This space can lower a role only by ending it first. Make ${name} a ${wanted}? ${undone}`)) return;
    const revoked = await write(`change the role of ${name}`, "revoke", { who: [user] });
    if (revoked) await assign(`make ${name} a ${wanted}, who now has no role`, wanted);
  };
  const demote = async (wanted: string) => {
    const lost = wanted === "guest" ? undone : "What they wrote stays, but what they did as an admin will be undone unless it has reached you.";
    if (!confirm(`Make ${name} a ${wanted}? ${lost}`)) return;
    try {
      await client.write("demote", { who: [user], role: grantable.indexOf(wanted) + 1 });
    } catch (error) {
      if (error instanceof Denial && error.code === "unsupported") await removeAndAssign(wanted);
      else report(`change the role of ${name}`, error);
    }
  };
  const appoint = async () => {
    if (!confirm(`Make ${name} an owner? An owner can do all that you can, and nobody can remove one.`)) return;
    await write(`make ${name} an owner`, "grant", { who: [user], role: levels.indexOf("owner") + 1 });
  };
  const change = async (select: HTMLSelectElement) => {
    const wanted = select.value;
    select.value = role; // until the view says otherwise
    if (wanted === "owner") await appoint();
    else if (grantable.indexOf(wanted) < grantable.indexOf(role)) await demote(wanted);
    else await assign(`change the role of ${name}`, wanted);
  };
  // With a link that still works, the user could come back under a new key.
  const remove = async () => {
    const known = invitations.filter((invitation) => isOpen(invitation) && invitation.users.some((other) => hex(other) === hex(user)));
    const withdrawn = known.length > 0 ? " The invitation that they used will be withdrawn." : "";
    if (!confirm(`Remove ${name} from this space? ${undone}${withdrawn}`)) return;
    for (const { id } of known) await write("withdraw the invitation", "withdraw_invitation", { invitation: id });
    await write(`remove ${name}`, "revoke", { who: [user] });
  };
  return (
    <li>
      <Avatar user={user} />
      <div>
        <strong>{name}</strong> {isMe(user) && <span class="chip">You</span>}
        {about && <p class="muted">{about}</p>}
        {showsKey && <code class="key">{hex(user)}</code>}
        {limits.length > 0 && (
          <p>
            <a href={routeTo("members", "access")}>{limits.join("; ")}</a>
          </p>
        )}
      </div>
      {manageable && !isMe(user) ? (
        <>
          <select class="role" aria-label={`Role of ${name}`} value={role} onChange={(event) => void change(event.currentTarget)}>
            {levels.map((level) => (
              <option key={level} value={level}>
                {level[0].toUpperCase() + level.slice(1)}
              </option>
            ))}
          </select>
          <IconButton icon="trash" label={`Remove ${name}`} onClick={() => void remove()} />
        </>
      ) : (
        <span class="role muted">{role}</span>
      )}
    </li>
  );
}

function Quota() {
  const { client, role, epoch } = useSpace();
  const write = useWrite();
  return (
    <section class="panel">
      <h2>Quota</h2>
      <p class="muted">Each user but an owner may write {size(client.quota * (epoch + 1))} in all.</p>
      {role === "owner" && (
        <p>
          <button onClick={() => void write("raise the quota", "begin_epoch", { epoch: epoch + 1 })}>Allow {size(client.quota)} more</button>
        </p>
      )}
    </section>
  );
}

function AddByKey() {
  const write = useWrite();
  const [key, setKey] = useState("");
  const add = async () => {
    if (await write("add the member", "grant", { who: [fromHex(key)], role: grantable.indexOf("member") + 1 })) setKey("");
  };
  return (
    <form
      class="panel field"
      onSubmit={(event) => {
        event.preventDefault();
        void add();
      }}
    >
      <label>
        Key of a removed member
        <input value={key} required pattern="[0-9a-fA-F]{64}" placeholder="Their page shows it" onInput={(e) => setKey(e.currentTarget.value.trim())} />
      </label>
      <button>Add again</button>
    </form>
  );
}
