// The terms of a right: how the page shows them, and the fields that choose them.
import { useState } from "preact/hooks";
import { grantable } from "../../src/admitter.ts";
import type { Fields } from "../../src/client.ts";
import { hex } from "../bytes.ts";
import { ElementLink } from "../elements.tsx";
import { useRead } from "../read.ts";
import { useSpace } from "../state.ts";
import { dayMs, hourMs, moment } from "../times.tsx";
import type { Clause, Grant, Member, Role, Summary } from "../views.ts";
import { abilitiesOf } from "./abilities.ts";
import type { Access } from "./views.ts";

export const capitalized = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);

/** Returns the number by which requests name a role. */
export const rank = (role: Role): number => (role === "owner" ? grantable.length : grantable.indexOf(role)) + 1;

/** A guest writes nothing, so the policy that a demotion has left on its grant means nothing. */
export const hasPolicy = ({ policy, role }: Grant): boolean => policy.length > 0 && role !== "guest";

export const isLimited = (grant: Grant): boolean => hasPolicy(grant) || grant.until > 0 || grant.epoch > 0;

export const nameOfGrant = (grant: Grant): string => (hasPolicy(grant) ? grant.named || `Limited ${grant.role}` : capitalized(grant.role));

/** Returns when a right ends, as in "until …", or "". */
export function endOf({ until, epoch }: Grant): string {
  const ends = [until > 0 && moment(until), epoch > 0 && `period ${epoch} begins`].filter(Boolean);
  return ends.length > 0 ? `until ${ends.join(", or ")}` : "";
}

export const describeGrant = (grant: Grant): string => `${nameOfGrant(grant)} ${endOf(grant)}`.trim();

/** Returns the grants that say what a member may do, unless one without limits gives the whole role. */
export function limitsOf({ grants, role }: Member): Grant[] {
  const highest = grants.filter((grant) => grant.role === role);
  return highest.every(isLimited) ? highest : [];
}

function Under({ element }: { element: Uint8Array }) {
  const summary = useRead<Summary>("view_links", { element });
  return summary ? <ElementLink to={summary} /> : null;
}

function ClauseText({ clause: { kinds, types, fields, under } }: { clause: Clause }) {
  if (kinds && !types && !fields && !under) return <>Write records of the kinds {kinds.join(", ")} that change nothing visible</>;
  return (
    <>
      Change {fields && `${fields.join(", ")} of `}
      {types?.join(", ") ?? "anything"}
      {under && <> within <Under element={under} /></>}
      {kinds && `, by ${kinds.join(", ")}`}
    </>
  );
}

/** What a policy permits. */
export function Permissions({ clauses }: { clauses: Clause[] }) {
  const { has, further } = abilitiesOf(clauses);
  const parts = [...has.map(({ label }) => <>{label}</>), ...further.map((clause) => <ClauseText clause={clause} />)];
  return (
    <p class="muted">
      {parts.length === 0 && "Only a name and read marks"}
      {parts.map((part, i) => (
        <span key={i}>
          {i > 0 && " · "}
          {part}
        </span>
      ))}
    </p>
  );
}

export function MemberChoice(props: { label: string; among: Member[]; value: Member | undefined; choose: (key: string) => void }) {
  const { nameOf } = useSpace();
  return (
    <label class="wide">
      {props.label}
      <select required value={props.value ? hex(props.value.user) : ""} onChange={(e) => props.choose(e.currentTarget.value)}>
        <option value="">Choose…</option>
        {props.among.map(({ user, role }) => (
          <option key={hex(user)} value={hex(user)}>{`${nameOf(user)} (${role})`}</option>
        ))}
      </select>
    </label>
  );
}

const durations = [
  { label: "1 hour", ms: hourMs },
  { label: "1 day", ms: dayMs },
  { label: "7 days", ms: 7 * dayMs },
  { label: "30 days", ms: 30 * dayMs },
];

/** Returns a time as the value of a field for the local date and time. */
const localISO = (time: number) => new Date(time - new Date(time).getTimezoneOffset() * 60_000).toISOString().slice(0, 16);

/** The fields for a role below admin and its end. `terms` returns them as a grant or a delegation takes them. */
export function useTerms(access: Access, labels: { role: string; duration: string }) {
  const { role: own, epoch } = useSpace();
  const [roleKey, setRoleKey] = useState("member");
  const [duration, setDuration] = useState("");
  const [end, setEnd] = useState("");
  const roles = [
    ...(["member", "guest"] as const).map((level) => ({ key: level, name: capitalized(level), grant: { role: rank(level) } })),
    ...access.roles.flatMap(({ id, name, level, grant }) => (grant && level !== "admin" ? [{ key: hex(id), name, grant }] : [])),
  ].filter(({ grant }) => Number(grant.role) <= rank(own));
  const role = roles.find(({ key }) => key === roleKey) ?? roles[0];
  const timed = access.space.timekeepers > 0;

  const terms = (): Fields => {
    if (duration === "") return role.grant;
    if (duration === "epoch") return { ...role.grant, epoch: epoch + 1 };
    return { ...role.grant, until: duration === "date" ? new Date(end).getTime() : Date.now() + Number(duration) };
  };
  const fields = (
    <>
      <label>
        {labels.role}
        <select value={role.key} onChange={(e) => setRoleKey(e.currentTarget.value)}>
          {roles.map(({ key, name }) => (
            <option key={key} value={key}>
              {name}
            </option>
          ))}
        </select>
      </label>
      <label>
        {labels.duration}
        <select value={duration} onChange={(e) => setDuration(e.currentTarget.value)}>
          <option value="">No end</option>
          {timed && durations.map(({ label, ms }) => <option key={label} value={ms}>{label}</option>)}
          {timed ? <option value="date">Until a date</option> : <option value="epoch">Until the next period</option>}
        </select>
      </label>
      {duration === "date" && (
        <label class="wide">
          Ends at
          <input type="datetime-local" required min={localISO(Date.now() + 60_000)} max="9999-12-31T23:59" value={end} onInput={(e) => setEnd(e.currentTarget.value)} />
        </label>
      )}
    </>
  );
  return { fields, terms, level: Number(role.grant.role), name: role.name, ends: duration !== "" };
}
