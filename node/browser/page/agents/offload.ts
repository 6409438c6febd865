// The user's choice to have other members' devices compute the embeddings of agents.
import type { Client } from "../../src/client.ts";

/** The reply to compute_status. */
export interface ComputeStatus {
  consent: boolean;
  share: number;
  /** Two seconds of the UTC day, or none for always. */
  hours: number[];
  battery: number;
  /** None means all. */
  kinds: string[];
  validator: boolean;
  /** The limit on the operands that the device keeps for others, and how much of it they take. */
  operand_bytes?: number;
  operands_kept?: number;
  workers: number;
}

export const readComputeStatus = async (client: Client): Promise<ComputeStatus> => (await client.read("compute_status")) as unknown as ComputeStatus;

/** The workers that must agree on a result. */
export const quorum = 2;

const key = (client: Pick<Client, "spaceID">) => `lgos-offload ${client.spaceID}`;

export const wantsOffload = (client: Client): boolean => localStorage.getItem(key(client)) !== null;

export function setOffload(client: Pick<Client, "spaceID">, on: boolean): void {
  if (on) localStorage.setItem(key(client), "yes");
  else localStorage.removeItem(key(client));
}

export async function canOffload(client: Client): Promise<boolean> {
  return wantsOffload(client) && (await readComputeStatus(client)).workers >= quorum;
}
