import { useMemo } from "preact/hooks";
import { encode } from "uqr";

/** What the largest code holds with medium error correction. */
const maxBytes = 2331;

const reveal = (svg: SVGSVGElement | null) => svg?.scrollIntoView({ block: "nearest" });

/** It is black on white in the dark theme too, since not every camera reads the inverse. */
export function QRCode({ text, label }: { text: string; label: string }) {
  const code = useMemo(() => (new Blob([text]).size > maxBytes ? undefined : encode(text, { ecc: "M", border: 4 })), [text]);
  if (!code) return null;
  const squares = code.data.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : "")));
  return (
    <svg ref={reveal} role="img" aria-label={label} viewBox={`0 0 ${code.size} ${code.size}`} width={4 * code.size} style={{ maxWidth: "100%" }} shape-rendering="crispEdges">
      <rect width={code.size} height={code.size} fill="white" />
      <path d={squares.join("")} fill="black" />
    </svg>
  );
}
