// Reads the value of a hint. Any writer can post any value, so nothing is assumed of its shape.

type Parts = Record<string, unknown>;

export const partsOf = (value: unknown): Parts => (typeof value === "object" && value !== null ? (value as Parts) : {});

export const textOf = (value: unknown): string => (typeof value === "string" ? value : "");

export const numberOf = (value: unknown): number => (typeof value === "number" && Number.isFinite(value) ? value : 0);

export const listOf = (value: unknown): unknown[] => (Array.isArray(value) ? value.slice(0, 40) : []);

export const elementOf = (value: unknown): Uint8Array | undefined => (value instanceof Uint8Array && value.length === 33 ? value : undefined);

/** Renders a value of an unknown kind. */
export function plainText(value: unknown, depth = 4): string {
  if (value instanceof Uint8Array || depth === 0) return "…";
  if (Array.isArray(value)) return value.map((item) => plainText(item, depth - 1)).join(", ");
  if (typeof value !== "object" || value === null) return String(value);
  return Object.entries(value).map(([key, part]) => `${key}: ${plainText(part, depth - 1)}`).join("; ");
}
