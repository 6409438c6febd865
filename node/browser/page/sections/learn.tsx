import { Empty } from "../widgets.tsx";

export function Learn() {
  return (
    <Empty icon="learn" title="Learn">
      This application has no screen yet. Its requests work from the console.
    </Empty>
  );
}
