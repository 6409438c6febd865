import { useEffect, useState } from "preact/hooks";
import { jobCounts } from "../../jobs/activity.ts";
import { allowedModels, embeddingJob } from "../agents/models.tsx";
import { type ComputeStatus, quorum, readComputeStatus, setOffload, wantsOffload } from "../agents/offload.ts";
import { knowsBattery } from "../agents/power.ts";
import { useSpace, useWrite } from "../state.ts";
import { count, submitTo } from "../widgets.tsx";

/** The node sends no updates of compute_status. */
const pollMs = 1000;

const kindGroups = [
  { label: "Models", kinds: ["inference"] },
  { label: "Graphics kernels", kinds: ["kernel"] },
  { label: "Agents", kinds: ["agent"] },
  { label: "Queries and views", kinds: ["query", "index", "view"] },
];
const allKinds = kindGroups.flatMap((group) => group.kinds);

const mebibyte = 2 ** 20;
const inMiB = (bytes = 0) => String(Math.ceil(bytes / mebibyte));

const day = 86_400;
const withinDay = (seconds: number) => ((seconds % day) + day) % day;
const zone = () => 60 * new Date().getTimezoneOffset();

/** Converts between a second of the UTC day and the local time as HH:MM. */
const toClock = (second?: number) => (second === undefined ? "" : new Date(1000 * withinDay(second - zone())).toISOString().slice(11, 16));
const fromClock = (clock: string) => withinDay(3600 * Number(clock.slice(0, 2)) + 60 * Number(clock.slice(3, 5)) + zone());

type Limits = Pick<ComputeStatus, "share" | "hours" | "battery" | "kinds" | "validator" | "operand_bytes">;

const termsOf = ({ share, hours, battery, kinds, validator, operand_bytes }: Limits) => ({
  share,
  battery,
  validator,
  operand_bytes,
  hours: hours.length > 0 ? hours : undefined,
  kinds: kinds.length > 0 ? kinds : undefined,
});

export function Lending() {
  const { client, canWrite, asReader } = useSpace();
  const write = useWrite();
  const [status, setStatus] = useState<ComputeStatus>();
  const [offload, chooseOffload] = useState(wantsOffload(client));
  const [wanted, setWanted] = useState<boolean>();
  const hasModel = allowedModels.use().includes(embeddingJob);
  const refresh = () => readComputeStatus(client).then(setStatus, () => {}); // the next poll tries again
  useEffect(() => {
    void refresh();
    const timer = setInterval(() => void refresh(), pollMs);
    return () => clearInterval(timer);
  }, [client]);
  if (!canWrite) return <p class="muted">{asReader} you neither lend nor borrow devices.</p>;
  if (!status) return null;

  const lend = async (on: boolean) => {
    setWanted(on);
    // Private tasks need terms, so the limits are published first.
    if (!on || (await write("set your limits", "set_terms", termsOf(status)))) await write("change your consent", "consent", { on });
    await refresh();
    setWanted(undefined);
  };
  const borrow = (on: boolean) => {
    setOffload(client, on);
    chooseOffload(on);
  };
  return (
    <>
      <label class="check">
        <input type="checkbox" checked={wanted ?? status.consent} onChange={(e) => void lend(e.currentTarget.checked)} />
        Lend this device to the other members
      </label>
      <p class="muted">
        It then computes their tasks while this page is open, within your limits. You can stop at any time.
        {!!status.operands_kept && ` It keeps ${inMiB(status.operands_kept)} MiB of their data, such as a model's weights, for later tasks.`}
        {!hasModel && " Their agents need the model Meaning, which you can get above."}
      </p>
      <LimitsForm key={JSON.stringify(termsOf(status))} saved={status} save={(limits) => write("set your limits", "set_terms", termsOf(limits)).then(refresh)} />
      <label class="check">
        <input type="checkbox" checked={offload} onChange={(e) => borrow(e.currentTarget.checked)} />
        Run my agents' model on other members' devices
      </label>
      <p class="muted">
        They see the texts that it reads, and {quorum} of them must agree on each result. Devices are lent by {count(status.workers, "other member")}
        {status.workers < quorum ? ", so agents run here for now." : "."}
      </p>
      <ul class="rows" aria-label="Jobs on this device">
        {jobCounts().map(({ job, device, count: n }) => (
          <li key={job + device}>
            <div>{job}</div>
            <span class="muted">
              {count(n, "job")} on {device === "webgpu" ? "WebGPU" : "the CPU"}
            </span>
          </li>
        ))}
      </ul>
    </>
  );
}

function LimitsForm({ saved, save }: { saved: Limits; save: (limits: Limits) => Promise<void> }) {
  const [share, setShare] = useState(String(saved.share));
  const [battery, setBattery] = useState(String(saved.battery));
  const [from, setFrom] = useState(toClock(saved.hours.at(0)));
  const [until, setUntil] = useState(toClock(saved.hours.at(1)));
  const [kinds, setKinds] = useState(saved.kinds.length > 0 ? saved.kinds : allKinds);
  const [kept, setKept] = useState(inMiB(saved.operand_bytes));
  const limits: Limits = {
    share: Number(share),
    battery: Number(battery),
    hours: from === until ? [] : [fromClock(from), fromClock(until)],
    kinds: kinds.length === allKinds.length ? [] : kinds,
    validator: saved.validator,
    operand_bytes: kept === inMiB(saved.operand_bytes) ? saved.operand_bytes : Number(kept) * mebibyte,
  };
  const changed = JSON.stringify(termsOf(limits)) !== JSON.stringify(termsOf(saved));
  const choose = (group: string[], on: boolean) => setKinds(allKinds.filter((kind) => (group.includes(kind) ? on : kinds.includes(kind))));
  return (
    <form class="lending-limits" aria-label="Limits" onSubmit={submitTo(() => save(limits))}>
      <div class="field wrap">
        <label>
          Share of time, %
          <input type="number" required min={1} max={100} value={share} onInput={(e) => setShare(e.currentTarget.value)} />
        </label>
        <label>
          Only from
          <input type="time" required={until !== ""} value={from} onInput={(e) => setFrom(e.currentTarget.value)} />
        </label>
        <label>
          Until
          <input type="time" required={from !== ""} value={until} onInput={(e) => setUntil(e.currentTarget.value)} />
        </label>
        {saved.operand_bytes !== undefined && (
          <label>
            Keep their data up to, MiB
            <input type="number" required min={0} max={1024} value={kept} onInput={(e) => setKept(e.currentTarget.value)} />
          </label>
        )}
        {(knowsBattery || saved.battery > 0) && (
          <label>
            Least battery, %
            <input type="number" required min={0} max={100} value={battery} onInput={(e) => setBattery(e.currentTarget.value)} />
          </label>
        )}
      </div>
      <fieldset>
        <legend>Kinds of task</legend>
        {kindGroups.map((group) => (
          <label key={group.label} class="check">
            <input type="checkbox" checked={group.kinds.some((kind) => kinds.includes(kind))} onChange={(e) => choose(group.kinds, e.currentTarget.checked)} />
            {group.label}
          </label>
        ))}
      </fieldset>
      <p>
        <button disabled={!changed || kinds.length === 0}>Save limits</button>
      </p>
    </form>
  );
}
