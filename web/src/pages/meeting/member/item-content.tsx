import { introOf } from "../../../ballots/candidates";
import { lazy } from "../../../components/loading/lazy";
import { ItemText } from "../core/subject/item-text";
import { hasOwnOptions, withdrawnAmong } from "../core/subject/subjects";
import type { Floor, Item } from "../core/types";

const OptionList = lazy(() => import("./candidates"), ["ballot", "vote"], null, "at-once");

/** An item's text with its documents, and its candidates as the page of a single vote shows them. */
export function ItemContent({ item, floor: { vote } }: { item: Item; floor: Pick<Floor, "vote"> }) {
  const { text, voting } = item;
  if (voting === null || !hasOwnOptions(item)) {
    return <ItemText of={text} />;
  }
  const onFloor = vote?.itemId === item.id && vote.textHash === text.hash ? vote.withdrawn : [];
  const withdrawn = [...withdrawnAmong(text.choices, item), ...onFloor];
  const motion = { ...text, ...voting, withdrawn };
  return (
    <>
      <ItemText of={{ body: introOf(motion) }} />
      <OptionList proposal={motion} />
    </>
  );
}
