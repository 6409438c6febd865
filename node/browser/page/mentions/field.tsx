// A text area that offers the names of members after an @.
import type { JSX, RefObject } from "preact";
import { useId, useState } from "preact/hooks";
import { hex } from "../bytes.ts";
import { useSpace } from "../state.ts";
import type { Member } from "../views.ts";
import { Avatar } from "../widgets.tsx";
import "./mentions.css";
import { type Completion, completionOf } from "./names.ts";

type Props = Omit<JSX.IntrinsicElements["textarea"], "onInput" | "onKeyDown"> & {
  field: RefObject<HTMLTextAreaElement | null>;
  setText: (text: string) => void;
  /** Gets the keys that the list of names does not take. */
  onKeyDown: (event: KeyboardEvent) => void;
  /** Whether the list opens downwards. */
  below?: boolean;
  /** Set if the text can mention nobody. */
  plain?: boolean;
};

/** Its text is a draft of the caller's. Its parent must be positioned. */
export function MentionField({ field, setText, onKeyDown, below, plain, ...attributes }: Props) {
  const space = useSpace();
  const id = useId();
  const [offer, setOffer] = useState<Completion>();
  // A name that is whole already is not chosen, so that Enter sends it.
  const [chosen, setChosen] = useState(-1);

  const offerAt = ({ value, selectionStart }: HTMLTextAreaElement) => {
    const completion = plain ? undefined : completionOf(value.slice(0, selectionStart), space);
    setOffer(completion);
    setChosen(completion?.whole ? -1 : 0);
  };
  const complete = ({ at }: Completion, { user }: Member) => {
    if (!field.current) return;
    field.current.setRangeText(`@${space.nameOf(user)} `, at, field.current.selectionStart, "end");
    setText(field.current.value);
    setOffer(undefined);
  };
  const takesKey = ({ key, shiftKey, isComposing }: KeyboardEvent): boolean => {
    if (!offer || isComposing) return false;
    const { length } = offer.members;
    if (key === "ArrowDown") setChosen((chosen + 1) % length);
    else if (key === "ArrowUp") setChosen((Math.max(chosen, 0) + length - 1) % length);
    else if (key === "Escape") setOffer(undefined);
    else if ((key === "Enter" || key === "Tab") && !shiftKey && chosen >= 0) complete(offer, offer.members[chosen]);
    else return false;
    return true;
  };
  return (
    <>
      <textarea
        {...attributes}
        ref={field}
        data-draft
        aria-autocomplete={plain ? undefined : "list"}
        aria-controls={offer && id}
        aria-activedescendant={offer && chosen >= 0 ? `${id}-${chosen}` : undefined}
        onInput={({ currentTarget }) => {
          setText(currentTarget.value);
          offerAt(currentTarget);
        }}
        onBlur={() => setOffer(undefined)}
        onClick={() => setOffer(undefined)}
        onKeyDown={(event) => {
          if (takesKey(event)) {
            event.preventDefault();
            event.stopPropagation();
            return;
          }
          if (["Enter", "ArrowLeft", "ArrowRight", "Home", "End"].includes(event.key)) setOffer(undefined);
          onKeyDown(event);
        }}
      />
      {offer && (
        <div id={id} role="listbox" aria-label="Members to mention" class={below ? "mention-offers below" : "mention-offers"}>
          {offer.members.map((member, i) => (
            <div
              key={hex(member.user)}
              id={`${id}-${i}`}
              role="option"
              aria-selected={i === chosen}
              onMouseDown={(event) => event.preventDefault()} // the text keeps the focus
              onClick={() => complete(offer, member)}
            >
              <Avatar user={member.user} />
              <span class="label">{space.nameOf(member.user)}</span>
            </div>
          ))}
        </div>
      )}
    </>
  );
}
