import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { TextArea } from "../../../components/form/field";
import { WeightField } from "../../../components/form/weight-field";
import { withoutChainPrefix } from "../../../i18n/chain-prefix";
import { messages } from "../../../i18n/messages";
import { isAddress, shortAddress } from "../../../i18n/names";
import { formatWeight } from "../../../i18n/weights";
import { RuleSelect } from "./rule-inputs";

const text = messages<typeof import("../../../i18n/token-space.en.json")>("token-space");

/** Each balance needs a request, so balances are shown only for this many addresses at the end of the list. */
const MAX_BALANCES = 20;

interface Props {
  space: Schemas["Space"];
  token: Schemas["TokenSettings"];
}

/** The fields of the rules form that say which holders of the space's ERC-20 token may vote. */
export default function TokenSection({ space, token, excluded }: Props & { excluded: readonly string[] }) {
  const path = { chainId: Number(token.chainId), contract: token.contract };
  const facts = useGet("/api/v1/chains/{chainId}/tokens/{contract}", { path }).data;
  return (
    <>
      <WeightField name="settings.token.minimum" label={text("minimum")} weight={token.minimum} scale={space} />
      <TextArea
        name="settings.token.excluded"
        label={text("excluded")}
        hint={text("excluded.hint")}
        defaultValue={token.excluded.join("\n")}
        dir="ltr"
        autocapitalize="none"
        spellcheck={false}
      />
      <div role="status">
        {[...new Set(excluded.map(withoutChainPrefix))]
          .filter(isAddress)
          .slice(-MAX_BALANCES)
          .map((address) => (
            <Balance key={address} address={address} space={space} token={token} />
          ))}
      </div>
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

function Balance({ address, space, token }: Props & { address: string }) {
  const { data } = useGet("/api/v1/spaces/{idOrSlug}/holders/{address}", { path: { idOrSlug: space.id, address } });
  if (data === null) {
    return null;
  }
  const weight = BigInt(data.balance) / 10n ** (BigInt(token.decimals) - BigInt(token.weightDecimals));
  return (
    <p class="hint">
      {text.with("holds", {
        address: <bdi dir="ltr">{shortAddress(address)}</bdi>,
        amount: formatWeight(weight, space),
      })}
    </p>
  );
}
