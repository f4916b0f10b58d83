import { messages } from "../../../i18n/messages";
import { formatNumber } from "../../../i18n/numbers";
import type { Item } from "../core/types";

const text = messages<typeof import("../../../i18n/meeting-print.en.json")>("meeting-print");

/** An agenda item's numbered title in printouts. `number` is its position, used if it has no number of its own. */
export function ItemTitle({ item, number }: { item: Item; number: number }) {
  return (
    <p class="item-title">
      <strong>
        {item.number ?? formatNumber(number)}. <bdi>{item.text.title}</bdi>
      </strong>
      {!item.inNotice && ` (${text("not-in-notice")})`}
    </p>
  );
}
