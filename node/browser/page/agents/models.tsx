/** Resolves to whether the user allows the models of these jobs, once they are downloaded. The purpose completes "To". */
export function obtainModels(jobs: string[], purpose: string): Promise<boolean> {
  return Promise.resolve(confirm(`To ${purpose}, download the models of ${jobs.join(" and ")}?`));
}
