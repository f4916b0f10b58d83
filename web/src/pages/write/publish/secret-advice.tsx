import type { Schemas } from "../../../api/types";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/secret.en.json")>("secret");

interface Props {
  slug: string;
  trustees: Schemas["Trustees"];
}

/** Tells the author of a secret vote who could still learn a choice, and what its totals can give away. */
export default function SecretAdvice({ slug, trustees: { ready, forming } }: Props) {
  return (
    <>
      <p>
        {ready
          ? text("advice.trustees", { needed: ready.threshold, all: ready.trustees.length })
          : text("advice.server")}
        {forming && ` ${text("advice.forming")}`}
        {ready?.trustees.some(({ hasLeft }) => hasLeft) && ` ${text("left.hint")}`}{" "}
        <a href={`/s/${slug}/settings/trustees`}>{text("advice.link")}</a>
      </p>
      <p>{text("advice.totals")}</p>
      <p>{text("advice.always")}</p>
    </>
  );
}
