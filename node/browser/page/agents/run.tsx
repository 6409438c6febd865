import { useState } from "preact/hooks";
import { isAllowed } from "../../jobs/models.ts";
import type { Client, Fields } from "../../src/client.ts";
import { decodeFields } from "../../src/values.ts";
import { Icon } from "../icons.tsx";
import { report, useSpace } from "../state.ts";
import { embeddingJob, instructionJob, obtainModels } from "./models.tsx";
import { canOffload } from "./offload.ts";

/** The jobs of the models that each agent can use. Without them it uses its heuristics. */
const modelsOf: Record<string, string[] | undefined> = {
  triage: [embeddingJob, instructionJob],
  summary: [embeddingJob, instructionJob],
  search: [embeddingJob],
  linker: [embeddingJob],
  roomsearch: [embeddingJob],
  writer: [instructionJob],
  course: [instructionJob],
  digest: [instructionJob],
};

/** Loading a model and running it can take a slow device minutes. */
const deadline = 600_000;

/** Returns the fields of run_agent, or nothing if the user refuses a model that the run needs. */
async function planRun(client: Client, agent: string, args: Fields): Promise<Fields | undefined> {
  const usable = modelsOf[agent] ?? [];
  // Rooms may be closed to the workers.
  if (usable.includes(embeddingJob) && agent !== "roomsearch" && (await canOffload(client))) {
    return { agent, args: { ...args, models: [embeddingJob] }, verify: "quorum", offload: "inference", deadline: deadline / 2 };
  }
  if (agent === "search" && !(await obtainModels([embeddingJob], "search by meaning"))) return undefined;
  if (args.topic !== undefined && !(await obtainModels([instructionJob], "outline a course"))) return undefined;
  return { agent, args: { ...args, models: usable.filter(isAllowed) }, deadline };
}

export interface AgentRun {
  running: boolean;
  /** Resolves to the agent's output, or to nothing after it has told the user why. The action completes "Could not". */
  run: (action: string, args: Fields) => Promise<Fields | undefined>;
}

export function useAgent(agent: string): AgentRun {
  const { client } = useSpace();
  const [running, setRunning] = useState(false);
  const run = async (action: string, args: Fields) => {
    setRunning(true);
    try {
      const request = await planRun(client, agent, args);
      if (!request) return undefined;
      const reply = await client.read("run_agent", request);
      if (reply.failure === "deadline" && request.verify) throw new Error("too few of the members who lend their devices are online");
      if (reply.state !== "done") throw new Error(reply.why as string);
      return decodeFields(reply.output as Uint8Array<ArrayBuffer>);
    } catch (error) {
      report(action, error);
      return undefined;
    } finally {
      setRunning(false);
    }
  };
  return { running, run };
}

/** Runs an agent that writes. The label is an action, such as "Summarize". */
export function AgentButton(props: { label: string; agent: string; args: Fields; done?: (output: Fields) => void }) {
  const { running, run } = useAgent(props.agent);
  if (!useSpace().canWrite) return null;
  const start = async () => {
    const output = await run(props.label.toLowerCase(), props.args);
    if (output) props.done?.(output);
  };
  return (
    <button type="button" class="agent-button" aria-busy={running} onClick={() => running || void start()}>
      <Icon name="agent" />
      <span>{props.label}</span>
    </button>
  );
}
