import { useState } from "preact/hooks";
import type { Fields } from "../../src/client.ts";
import { Icon } from "../icons.tsx";
import { report, useSpace } from "../state.ts";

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
      const reply = await client.read("run_agent", { agent, args });
      if (reply.state !== "done") throw new Error(reply.why as string);
      return reply.output as Fields;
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
      {props.label}
    </button>
  );
}
