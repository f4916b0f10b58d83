import { Badge } from "../../components/text/badge";
import { messages } from "../../i18n/messages";

const text = messages<typeof import("../../i18n/common.en.json")>("common");

/** A badge for the space that an operator has confirmed as the official one of its ERC-20 token. */
export function OfficialBadge({ space }: { space: { official?: boolean } }) {
  return space.official ? <Badge tone="good">{text("official")}</Badge> : null;
}
