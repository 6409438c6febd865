// Rights with terms: the user's own, those that admins give for a time or with a policy, and delegations.
import { useState } from "preact/hooks";
import { Denial } from "../../src/client.ts";
import { hex } from "../bytes.ts";
import { same } from "../read.ts";
import { report, useSpace, useWrite } from "../state.ts";
import type { Grant, Member } from "../views.ts";
import { Avatar, submitTo } from "../widgets.tsx";
import { Adding } from "./adding.tsx";
import { capitalized, describeGrant, endOf, hasPolicy, isLimited, MemberChoice, nameOfGrant, Permissions, rank, useTerms } from "./terms.tsx";
import type { Access } from "./views.ts";

const undone = "Their changes that have not reached you yet may be undone.";

/** A demotion leaves grants that read the same as the one that follows it. */
function distinct(grants: Grant[]): Grant[] {
  const terms = (grant: Grant) => [grant.source === "delegation" && grant.issuer, grant.role, grant.until, grant.epoch, hasPolicy(grant) && grant.policy];
  return grants.filter((grant, i) => grants.findIndex((other) => same(terms(other), terms(grant))) === i);
}

export function AccessTerms({ access }: { access: Access }) {
  const { isAdmin, nameOf } = useSpace();
  const origin = ({ source, issuer }: Grant) => (source === "genesis" ? "Since the founding" : `${source === "grant" ? "Given" : "Delegated"} by ${nameOf(issuer)}`);
  return (
    <>
      <section class="panel">
        <h2>Your access</h2>
        <ul class="rows" aria-label="Your access">
          {distinct(access.me.grants).map((grant) => (
            <li key={hex(grant.op)}>
              <div>
                <strong>{nameOfGrant(grant)}</strong> {endOf(grant)}
                {hasPolicy(grant) && <Permissions clauses={grant.policy} />}
              </div>
              <small class="muted label">{origin(grant)}</small>
            </li>
          ))}
        </ul>
      </section>
      {isAdmin && <Given access={access} />}
      <Delegations access={access} />
    </>
  );
}

function Given({ access }: { access: Access }) {
  const { members, nameOf } = useSpace();
  const write = useWrite();
  const limited = ({ grants }: Member) => distinct(grants.filter((grant) => grant.source === "grant" && isLimited(grant)));
  const end = (member: Member) => {
    const name = nameOf(member.user);
    if (!confirm(`Make ${name} a guest now? That ends all of their rights to write, also those without limits. ${undone}`)) return;
    void write(`change the role of ${name}`, "demote", { who: [member.user], role: rank("guest") });
  };
  const fullRole = ({ grants }: Member) => grants.filter((grant) => !isLimited(grant)).toSorted((a, b) => rank(b.role) - rank(a.role)).at(0)?.role;
  return (
    <section class="panel">
      <h2>Temporary and limited access</h2>
      <p class="muted">
        {access.space.timekeepers > 0
          ? "Access with an end stops by the servers' clocks, without any admin being online."
          : "This space has no shared clock, so access cannot end at a time. It can end when the owner begins the next period."}
      </p>
      <ul class="rows wrapping" aria-label="Temporary and limited access">
        {members.filter((member) => limited(member).length > 0).map((member) => (
          <li key={hex(member.user)}>
            <Avatar user={member.user} />
            <div>
              <strong>{nameOf(member.user)}</strong>
              {limited(member).map((grant) => (
                <p key={hex(grant.op)}>{describeGrant(grant)}</p>
              ))}
              <p class="muted">{fullRole(member) ? `Apart from that, ${fullRole(member)} without an end` : "No other role"}</p>
            </div>
            {member.manageable && member.role === "member" && (
              <button aria-label={`End the access of ${nameOf(member.user)}`} onClick={() => end(member)}>
                End now
              </button>
            )}
          </li>
        ))}
      </ul>
      <Adding label="Give access" form={(done) => <Give access={access} done={done} />} />
    </section>
  );
}

function Give({ access, done }: { access: Access; done: () => void }) {
  const { client, members, isMe, nameOf } = useSpace();
  const [key, setKey] = useState("");
  const [choice, setChoice] = useState<boolean>();
  const { fields, terms, level, name, ends } = useTerms(access, { role: "Role to give", duration: "For how long" });
  const among = members.filter(({ manageable, user }) => manageable && !isMe(user));
  const member = among.find(({ user }) => hex(user) === key);
  // The widest right counts, so limits would mean nothing beside a role that has none.
  const covered = member?.grants.some((grant) => !isLimited(grant) && rank(grant.role) >= level) ?? false;
  const replaces = choice ?? covered;

  const give = async () => {
    if (!member) return;
    const wanted = { ...terms(), who: [member.user] };
    try {
      if (replaces) await client.write("demote", wanted).catch(ignoreNoChange);
      await client.write("grant", wanted).catch(ignoreNoChange);
      done();
    } catch (error) {
      report(`give ${nameOf(member.user)} the role`, error);
    }
  };
  const outcome = replaces
    ? `They will have only the role ${name}${ends ? ", and after its end no role in this space" : ""}. ${undone}`
    : `They keep the rights that they have${covered ? ", which already include these" : ends ? ", also after the end" : ""}.`;
  return (
    <form class="stack" aria-label="Give access" onSubmit={submitTo(give)}>
      <div class="field wrap">
        <MemberChoice label="To whom" among={among} value={member} choose={setKey} />
        {fields}
      </div>
      <label class="check">
        <input type="checkbox" checked={replaces} onChange={() => setChoice(!replaces)} />
        Replace their present rights
      </label>
      <p class="muted">{member ? outcome : "Someone new first joins by an invitation, as a guest."}</p>
      <p class="buttons">
        <button class="primary">Give the role</button>
        <button type="button" onClick={done}>
          Cancel
        </button>
      </p>
    </form>
  );
}

function ignoreNoChange(error: unknown): void {
  if (!(error instanceof Denial && error.code === "no-change")) throw error;
}

function Delegations({ access }: { access: Access }) {
  const { client, members, delegates, canWrite, isAdmin, isMe, nameOf, role } = useSpace();
  const write = useWrite();
  const recall = (user: Uint8Array) => {
    if (confirm(`Take back what you have delegated to ${nameOf(user)}? ${undone}`)) void write("take it back", "recall", { who: [user] });
  };
  // Only admins and the holder are shown the terms.
  const termsOf = (user: Uint8Array, issuer: Uint8Array) =>
    distinct(members.find((member) => same(member.user, user))?.grants.filter((grant) => grant.source === "delegation" && same(grant.issuer, issuer)) ?? []);
  const shown = delegates.filter(({ user, issuer, link }) => link !== "accepted" && (isAdmin || isMe(user) || isMe(issuer)));
  const barred = client.quota > 0 && role === "member";
  return (
    <section class="panel">
      <h2>Delegation</h2>
      <p class="muted">
        A delegate writes under its own name with your rights, up to a member's, and loses them when you do. Settings has your linked devices.
        {barred && " In a space with a quota, only admins can delegate."}
      </p>
      <ul class="rows wrapping" aria-label="Delegations">
        {shown.map(({ user, issuer, role }) => (
          <li key={hex(user) + hex(issuer)}>
            <Avatar user={user} />
            <div>
              <strong>{nameOf(user)}</strong> acts for {isMe(issuer) ? "you" : nameOf(issuer)}
              <p class="muted">{termsOf(user, issuer).map(describeGrant).join("; ") || `At most ${capitalized(role)}`}</p>
            </div>
            {isMe(issuer) && (
              <button aria-label={`Take back from ${nameOf(user)}`} onClick={() => recall(user)}>
                Take back
              </button>
            )}
          </li>
        ))}
      </ul>
      {canWrite && !barred && <Adding label="Delegate" form={(done) => <Delegate access={access} done={done} />} />}
    </section>
  );
}

function Delegate({ access, done }: { access: Access; done: () => void }) {
  const { members, isMe, nameOf } = useSpace();
  const write = useWrite();
  const [key, setKey] = useState("");
  const { fields, terms } = useTerms(access, { role: "Role to delegate", duration: "Delegated for" });
  const among = members.filter(({ user, role }) => !isMe(user) && rank(role) < rank("admin"));
  const member = among.find(({ user }) => hex(user) === key);
  const delegate = async () => {
    if (member && (await write(`delegate to ${nameOf(member.user)}`, "delegate", { ...terms(), who: [member.user] }))) done();
  };
  return (
    <form class="stack" aria-label="Delegate" onSubmit={submitTo(delegate)}>
      <div class="field wrap">
        <MemberChoice label="Delegate to" among={among} value={member} choose={setKey} />
        {fields}
      </div>
      <p class="buttons">
        <button class="primary">Delegate the role</button>
        <button type="button" onClick={done}>
          Cancel
        </button>
      </p>
    </form>
  );
}
