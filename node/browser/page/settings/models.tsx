import { modelDevice, pretrained, setModelDevice } from "../../jobs/models.ts";
import { allowedModels, embeddingJob, instructionJob, modelSize, obtainModels, removeModel } from "../agents/models.tsx";
import { report } from "../state.ts";
import { size } from "../widgets.tsx";

/** The models that the page's own features use. A purpose completes "To". */
const offered = [
  { job: embeddingJob, label: "Meaning", purpose: "classify, search and link texts in about 50 languages" },
  { job: instructionJob, label: "Writing", purpose: "draft summaries, continuations and course outlines in English" },
  { job: "speech.translate", label: "Speech", purpose: "translate your speech in calls into English" },
];

/** Other models are of use only to other members' tasks, or are chosen in a call. */
const others = Object.keys(pretrained).filter((job) => !offered.some((model) => model.job === job));

export function Models() {
  const allowed = allowedModels.use();
  const row = ({ job, label, purpose }: (typeof offered)[number]) => (
    <li key={job}>
      <div>
        <strong>{label}</strong> <span class="muted">{size(modelSize(job))}</span>
        <p class="muted">
          To {purpose}. {pretrained[job]?.name}
        </p>
      </div>
      {allowed.includes(job) ? (
        <button aria-label={`Remove ${label}`} onClick={() => void removeModel(job).catch((error: unknown) => report("remove the model", error))}>
          Remove
        </button>
      ) : (
        <button aria-label={`Get ${label}`} onClick={() => void obtainModels([job], purpose)}>
          Get
        </button>
      )}
    </li>
  );
  return (
    <>
      <p class="muted">Without a model, agents use simple heuristics, and their cards say so. Small models make mistakes: check what they write.</p>
      <ul class="rows" aria-label="Models">
        {offered.map(row)}
      </ul>
      <div class="field">
        <label>
          Run models on
          <select value={modelDevice()} onChange={(e) => setModelDevice(e.currentTarget.value)}>
            <option value="auto">The graphics card, if there is one</option>
            <option value="webgpu">WebGPU, even if it is emulated</option>
            <option value="cpu">The CPU</option>
          </select>
        </label>
      </div>
      <details>
        <summary>Other models</summary>
        <ul class="rows" aria-label="Other models">
          {others.map((job) => row({ job, label: job, purpose: "run this job" }))}
        </ul>
      </details>
    </>
  );
}
