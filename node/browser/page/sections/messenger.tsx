import { Empty } from "../widgets.tsx";

export function Messenger() {
  return (
    <Empty icon="messenger" title="Messenger">
      This application has no screen yet. Its requests work from the console.
    </Empty>
  );
}
