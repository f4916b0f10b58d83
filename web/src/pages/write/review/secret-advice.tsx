import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { Notice } from "../../../components/page/notice";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/secret.en.json")>("secret");

/** Among fewer, a unanimous result is likely, and tells every choice. */
const FEW_VOTERS = 10;

/** Tells the author of a secret vote who could still learn a choice, and what its totals can give away. */
export function SecretAdvice({ space, voters }: { space: Schemas["Space"]; voters: number | undefined }) {
  const trustees = useGet("/api/v1/spaces/{spaceId}/trustees", { path: { spaceId: space.id } }).data;
  const members = useGet("/api/v1/spaces/{idOrSlug}/members", {
    path: { idOrSlug: space.id },
    query: { limit: 100 },
  }).data;
  const weights = new Set(members?.items.map(({ weight }) => weight).filter((weight) => weight !== "0"));
  const group = trustees?.ready;
  return (
    trustees && (
      <>
        <Notice icon="lock">
          <p>
            {group
              ? text("advice.trustees", { needed: group.threshold, all: group.trustees.length })
              : text("advice.server")}
          </p>
          <p>{text("advice.always")}</p>
          <p>
            <a href={`/s/${space.slug}/settings/trustees`}>{text("advice.link")}</a>
          </p>
        </Notice>
        {trustees.forming && <Notice>{text("advice.forming")}</Notice>}
        {group?.trustees.some(({ hasLeft }) => hasLeft) && <Notice>{text("left.hint")}</Notice>}
        {voters !== undefined && voters < FEW_VOTERS && <Notice>{text("advice.few")}</Notice>}
        {weights.size > 1 && <Notice>{text("advice.weights")}</Notice>}
      </>
    )
  );
}
