import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { TextArea } from "../../../components/form/field";
import { WeightField } from "../../../components/form/weight-field";
import { messages } from "../../../i18n/messages";
import type { WeightScale } from "../../../i18n/weights";
import { RuleSelect } from "./rule-inputs";

const text = messages<typeof import("../../../i18n/token-space.en.json")>("token-space");

/** The fields of the rules form that say which holders vote. */
export default function TokenSection({ token, scale }: { token: Schemas["TokenSettings"]; scale: WeightScale }) {
  const path = { chainId: Number(token.chainId), contract: token.contract };
  const facts = useGet("/api/v1/chains/{chainId}/tokens/{contract}", { path }).data;
  return (
    <>
      <WeightField name="settings.token.minimum" label={text("minimum")} weight={token.minimum} scale={scale} />
      <TextArea
        name="settings.token.excluded"
        label={text("excluded")}
        hint={text("excluded.hint")}
        defaultValue={token.excluded.join("\n")}
        dir="ltr"
        autocapitalize="none"
        spellcheck={false}
      />
      <div hidden={token.delegation === "NONE" && !facts?.delegates}>
        <RuleSelect
          name="settings.token.delegation"
          label={text("delegation")}
          value={token.delegation}
          options={(["TOKEN", "NONE"] as const).map((value) => ({ value, label: text(`delegation.${value}`) }))}
        />
      </div>
    </>
  );
}
