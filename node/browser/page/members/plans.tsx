// Plans, which offer a role for a price and a period, and the subscriptions that admins record.
import { useState } from "preact/hooks";
import type { Fields } from "../../src/client.ts";
import { clip, hex } from "../bytes.ts";
import { same, useRead } from "../read.ts";
import { routeTo, useSpace, useWrite } from "../state.ts";
import { dayMs } from "../times.tsx";
import { useDeletion } from "../trash/deletion.tsx";
import type { Clause } from "../views.ts";
import { Avatar, count, IconButton, submitTo } from "../widgets.tsx";
import { Adding } from "./adding.tsx";
import { formatPrice, maxPrice, unitsOf } from "./prices.ts";
import { endOf, isLimited, MemberChoice, Permissions } from "./terms.tsx";
import { type Access, maxListed, maxName, type Plan, type Subscription } from "./views.ts";

// The node's limits.
const maxDays = 3660;
const maxEpochs = 1000;

function periodOf({ period_ms: ms, epochs }: Plan): string {
  if (ms === 0) return count(epochs, "period");
  return ms % dayMs === 0 ? count(ms / dayMs, "day") : count(Math.ceil(ms / 60_000), "minute");
}

export function Plans({ access }: { access: Access }) {
  const { isAdmin, role, epoch } = useSpace();
  const write = useWrite();
  const beginEpoch = () => {
    if (confirm(`Begin period ${epoch + 1}? All access that lasts until then ends.`)) void write("begin the period", "begin_epoch", { epoch: epoch + 1 });
  };
  return (
    <>
      <p class="notice" role="note">
        This page takes no payment: that needs an outside provider. {isAdmin ? "Collect the price yourself, then record the subscription here." : "Pay as the admins tell you, and one of them then records your subscription."}
      </p>
      <section class="panel">
        <h2>Plans</h2>
        {access.plans.length === 0 && <p class="muted">A plan offers a role for a price and a period. There are none yet.</p>}
        <ul class="plans" aria-label="Plans">
          {access.plans.map((plan) => (
            <PlanCard key={hex(plan.id)} plan={plan} />
          ))}
        </ul>
        {isAdmin && <Adding label="New plan" form={(done) => <NewPlan access={access} done={done} />} />}
        {access.plans.some(({ epochs }) => epochs > 0) && (
          <p class="muted">
            This is period {epoch}. It ends when the owner begins the next. {role === "owner" && <button onClick={beginEpoch}>Begin period {epoch + 1}</button>}
          </p>
        )}
      </section>
      <Subscriptions access={access} />
    </>
  );
}

interface Sales {
  subscribers: number;
  periods: number;
  revenue: number | bigint;
}

function PlanCard({ plan }: { plan: Plan }) {
  const { isAdmin } = useSpace();
  const discard = useDeletion();
  const sales = useRead<{ sales: Sales | null }>("view_plan", isAdmin ? { plan: plan.id, limit: 1 } : undefined)?.sales;
  const retire = () => {
    const question = `Retire the plan “${plan.name}”? Its subscriptions run out and cannot be renewed.`;
    void discard({ noun: "plan", element: plan.id, request: ["retire_plan", "plan"], question, consequence: "Past subscriptions keep its name for good." });
  };
  const policy = plan.grant?.policy as Clause[] | undefined;
  return (
    <li aria-label={plan.name}>
      <div class="plan-name">
        <h3>{plan.name}</h3>
        {isAdmin && <IconButton icon="trash" label={`Retire ${plan.name}`} onClick={retire} />}
      </div>
      <p>
        <strong class="plan-price">{formatPrice(plan.price, plan.currency)}</strong> <span class="muted">for {periodOf(plan)}</span>
      </p>
      {plan.grant ? <p>Gives the role {plan.role_name}</p> : <p class="error">Cannot be sold, since its role is gone or invalid</p>}
      {policy && <Permissions clauses={policy} />}
      {sales && (
        <p class="muted">{`${count(sales.subscribers, "subscriber")} · ${count(sales.periods, "period")} recorded, for ${formatPrice(sales.revenue, plan.currency)}`}</p>
      )}
      {isAdmin && <Adding label="Change" form={(done) => <ChangePlan plan={plan} done={done} />} />}
    </li>
  );
}

function PriceField({ currency, value, set }: { currency: string; value: string; set: (value: string) => void }) {
  const units = unitsOf(currency);
  return (
    <label>
      Price
      <input type="number" required min={0} max={maxPrice / units} step={1 / units} value={value} onInput={(e) => set(e.currentTarget.value)} />
    </label>
  );
}

const minorUnits = (price: string, currency: string) => Math.round(Number(price) * unitsOf(currency));

function NameField({ value, set }: { value: string; set: (value: string) => void }) {
  return (
    <label class="wide">
      Name of the plan
      <input required pattern=".*\S.*" value={value} maxLength={maxName} onInput={(e) => set(e.currentTarget.value)} />
    </label>
  );
}

function Buttons({ label, done }: { label: string; done: () => void }) {
  return (
    <p class="buttons">
      <button class="primary">{label}</button>
      <button type="button" onClick={done}>
        Cancel
      </button>
    </p>
  );
}

function ChangePlan({ plan, done }: { plan: Plan; done: () => void }) {
  const write = useWrite();
  const [name, setName] = useState(plan.name);
  const [price, setPrice] = useState(String(plan.price / unitsOf(plan.currency)));
  const save = async () => {
    if (await write("change the plan", "update_plan", { plan: plan.id, name: clip(name.trim(), maxName), price: minorUnits(price, plan.currency) })) done();
  };
  return (
    <form class="stack" onSubmit={submitTo(save)}>
      <div class="field wrap">
        <NameField value={name} set={setName} />
        <PriceField currency={plan.currency} value={price} set={setPrice} />
      </div>
      <p class="muted">Recorded periods keep their price.</p>
      <Buttons label="Save the plan" done={done} />
    </form>
  );
}

function NewPlan({ access, done }: { access: Access; done: () => void }) {
  const write = useWrite();
  const timed = access.space.timekeepers > 0;
  const [name, setName] = useState("");
  const [roleKey, setRoleKey] = useState("");
  const [price, setPrice] = useState("");
  const [currency, setCurrency] = useState("EUR");
  const [length, setLength] = useState(timed ? "30" : "1");
  const roles = access.roles.filter(({ grant, level }) => grant && level !== "admin");
  const role = roles.find(({ id }) => hex(id) === roleKey) ?? roles.at(0);
  if (!role) {
    return (
      <p>
        A plan offers a custom role. <a href={routeTo("members", "roles")}>Define one</a> first. <button onClick={done}>Close</button>
      </p>
    );
  }
  const save = async () => {
    const period = timed ? { period_ms: Number(length) * dayMs } : { epochs: Number(length) };
    const fields = { name: clip(name.trim(), maxName), role: role.id, price: minorUnits(price, currency), currency: currency.toUpperCase(), ...period };
    if (await write("define the plan", "define_plan", fields)) done();
  };
  return (
    <form class="stack" aria-label="New plan" onSubmit={submitTo(save)}>
      <div class="field wrap">
        <NameField value={name} set={setName} />
        <label class="wide">
          Role that it gives
          <select value={hex(role.id)} onChange={(e) => setRoleKey(e.currentTarget.value)}>
            {roles.map(({ id, name }) => (
              <option key={hex(id)} value={hex(id)}>
                {name}
              </option>
            ))}
          </select>
        </label>
      </div>
      <div class="field wrap">
        <PriceField currency={currency} value={price} set={setPrice} />
        <label>
          Currency
          <input required pattern="[A-Za-z]{3}" title="Three letters, such as EUR" maxLength={3} value={currency} onInput={(e) => setCurrency(e.currentTarget.value)} />
        </label>
        <label>
          {timed ? "Days" : "Periods"}
          <input type="number" required min={1} max={timed ? maxDays : maxEpochs} value={length} onInput={(e) => setLength(e.currentTarget.value)} />
        </label>
      </div>
      <Buttons label="Define the plan" done={done} />
    </form>
  );
}

/** Returns a function that grants a period and then records it, and resolves to whether the user has the access. */
function useSell(): (plan: Uint8Array, user: Uint8Array, grant: Fields) => Promise<boolean> {
  const write = useWrite();
  return async (plan, user, grant) => {
    if (!(await write("give the access", "grant", { ...grant, who: [user] }))) return false;
    await write("record the subscription, although its access was given", "record_subscription", { plan, user });
    return true;
  };
}

/** Returns each holder's periods of each plan, newest first. */
function series(subscriptions: Subscription[]): Subscription[][] {
  const all = new Map<string, Subscription[]>();
  for (const period of subscriptions) {
    const key = `${hex(period.holder)} ${period.plan ? hex(period.plan) : period.plan_name}`;
    all.set(key, [...(all.get(key) ?? []), period]);
  }
  return [...all.values()];
}

function Subscriptions({ access }: { access: Access }) {
  const { isAdmin } = useSpace();
  const title = isAdmin ? "Subscriptions" : "Your subscriptions";
  const plans = access.plans.filter(({ grant }) => grant);
  return (
    <section class="panel">
      <h2>{title}</h2>
      {access.subscriptions.length === 0 && <p class="muted">None yet.</p>}
      <ul class="rows wrapping" aria-label={title}>
        {series(access.subscriptions).map((periods) => (
          <SubscriptionRow key={hex(periods[periods.length - 1].id)} periods={periods} plan={plans.find(({ id }) => same(id, periods[0].plan))} />
        ))}
      </ul>
      {access.subscriptions.length >= maxListed && <p class="muted">These are the newest {maxListed} periods.</p>}
      {isAdmin && plans.length > 0 && <Adding label="Record a subscription" form={(done) => <Subscribe access={access} plans={plans} done={done} />} />}
    </section>
  );
}

const statusWords = { active: "Active", cancelled: "Cancelled", ended: "Ended" };

function SubscriptionRow({ periods, plan }: { periods: Subscription[]; plan?: Plan }) {
  const { isAdmin, canWrite, nameOf } = useSpace();
  const write = useWrite();
  const sell = useSell();
  const { id, holder, plan_name: planName, price, currency, status, access, renew } = periods[0];
  const name = nameOf(holder);
  const cancel = () => {
    if (confirm("Cancel this subscription? Its access lasts to the end of the period.")) void write("cancel the subscription", "cancel_subscription", { subscription: id });
  };
  const prolong = () => {
    if (plan && renew && confirm(`Record that ${name} has paid ${formatPrice(plan.price, plan.currency)} for ${periodOf(plan)} more?`)) void sell(plan.id, holder, renew);
  };
  return (
    <li>
      <Avatar user={holder} />
      <div>
        <strong>{name}</strong> · {planName} <span class={status === "active" ? "chip priority-1" : "chip"}>{statusWords[status]}</span>
        <p class="muted">{[access && `Access ${endOf(access)}`, `${count(periods.length, "period")}, the last for ${formatPrice(price, currency)}`].filter(Boolean).join(" · ")}</p>
      </div>
      {status === "active" && canWrite && (
        <span class="buttons">
          {isAdmin && plan && renew && (
            <button aria-label={`Renew ${planName} for ${name}`} onClick={prolong}>
              Renew
            </button>
          )}
          <button aria-label={`Cancel ${planName} for ${name}`} onClick={cancel}>
            Cancel
          </button>
        </span>
      )}
    </li>
  );
}

function Subscribe({ access, plans, done }: { access: Access; plans: Plan[]; done: () => void }) {
  const { members } = useSpace();
  const sell = useSell();
  const [key, setKey] = useState("");
  const [planKey, setPlanKey] = useState("");
  const [busy, setBusy] = useState(false);
  const among = members.filter(({ manageable, role }) => manageable && role !== "admin");
  const member = among.find(({ user }) => hex(user) === key);
  const plan = plans.find(({ id }) => hex(id) === planKey) ?? plans[0];
  const running = access.subscriptions.find(({ holder, plan: other, access }) => access && same(holder, member?.user) && same(other, plan.id))?.access;
  const subscribe = async () => {
    if (!member || busy) return;
    setBusy(true);
    // A period that is paid while another runs follows that one.
    const start = { until: Math.max(Date.now(), Number(running?.until ?? 0)), epoch: Number(running?.epoch ?? 0) };
    const end = plan.period_ms > 0 ? { until: start.until + plan.period_ms } : running && { epoch: start.epoch + plan.epochs };
    if (await sell(plan.id, member.user, { ...plan.grant, ...end })) done();
    else setBusy(false);
  };
  const needless = member?.role === "member" && member.grants.some((grant) => grant.role === "member" && !isLimited(grant));
  return (
    <form class="stack" aria-label="Record a subscription" onSubmit={submitTo(subscribe)}>
      <div class="field wrap">
        <MemberChoice label="Subscriber" among={among} value={member} choose={setKey} />
        <label class="wide">
          Plan
          <select value={hex(plan.id)} onChange={(e) => setPlanKey(e.currentTarget.value)}>
            {plans.map(({ id, name, price, currency }) => (
              <option key={hex(id)} value={hex(id)}>{`${name}, ${formatPrice(price, currency)}`}</option>
            ))}
          </select>
        </label>
      </div>
      <p class="muted">
        {needless
          ? "They are a member without limits, so the plan adds nothing. Make them a guest first."
          : `They get the role ${plan.role_name} for ${periodOf(plan)}${running ? " more" : ""}. Someone new first joins by an invitation, as a guest.`}
      </p>
      <Buttons label="Record as paid" done={done} />
    </form>
  );
}
