import type { ComponentChildren } from "preact";
import { api } from "../../../api/client";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { PeopleTable, PersonRow } from "../../../components/list/people-table";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { Section } from "../../../components/page/page";
import { PersonById } from "../../../connected/person";
import { messages } from "../../../i18n/messages";
import { shortAddress } from "../../../i18n/names";
import { formatWeight } from "../../../i18n/weights";

const text = messages<typeof import("../../../i18n/token-holders.en.json")>("token-holders");

/** Burn addresses: they have so many zeros that no private key for them can be found. */
const BURN_ADDRESS = /^0x(0{32}|dead0{18})/;
const SETTINGS = "/api/v1/spaces/{idOrSlug}/settings";

interface Props {
  space: Schemas["Space"];
  isAdmin: boolean;
  /** The list of followers, which comes after the holders. */
  children: ComponentChildren;
}

/** Lists the largest holders of a space's token, and lets admins exclude them from future votes. */
export default function LargestHolders({ space, isAdmin, children }: Props) {
  const path = { idOrSlug: space.id };
  const holders = useGet("/api/v1/spaces/{idOrSlug}/holders", { path });
  const current = useGet(SETTINGS, { path });
  const setExcluded = async (address: string, isExcluded: boolean) => {
    const { data, etag } = await api.get(SETTINGS, { path });
    const token = data.settings.token as Schemas["TokenSettings"];
    const excluded = token.excluded.filter((one) => one !== address).concat(isExcluded ? address : []);
    await api.put(SETTINGS, { path, body: { ...data.settings, token: { ...token, excluded } }, ifMatch: etag });
    current.reload();
  };
  const table = (items: readonly Schemas["SpaceHolder"][], { token, onlyByProposal }: Schemas["SpaceSettings"]) => {
    const onChange = isAdmin && !onlyByProposal && !space.closed ? setExcluded : undefined;
    return (
      <PeopleTable first={text("holder")} columns={[text("balance"), "", ...(onChange ? [""] : [])]}>
        {token && items.map((holder) => <HolderRow key={holder.address} {...{ holder, space, token, onChange }} />)}
      </PeopleTable>
    );
  };
  return (
    <>
      <Section title={text("title")}>
        <Await of={holders} fallback={<Skeleton />}>
          {({ items }) => (
            <Await of={current} fallback={<Skeleton />}>
              {({ settings }) => (items.length > 0 ? table(items, settings) : <p class="quiet">{text("none")}</p>)}
            </Await>
          )}
        </Await>
      </Section>
      <Section title={text("followers")}>{children}</Section>
    </>
  );
}

interface RowProps {
  holder: Schemas["SpaceHolder"];
  space: Schemas["Space"];
  token: Schemas["TokenSettings"];
  onChange: ((address: string, isExcluded: boolean) => Promise<void>) | undefined;
}

function HolderRow({ holder: { address, userId, balance }, space, token, onChange }: RowProps) {
  const isZero = BigInt(address) === 0n;
  const isExcluded = isZero || token.excluded.includes(address);
  const kind = address === token.contract ? text("contract") : BURN_ADDRESS.test(address) && text("burn");
  const state = isExcluded ? text("excluded") : kind && text("in-quorum");
  const action = text(isExcluded ? "include" : "exclude");
  return (
    <PersonRow
      person={<PersonById id={userId} address={address} />}
      cells={[
        formatWeight(BigInt(balance) / 10n ** (BigInt(token.decimals) - BigInt(token.weightDecimals)), space),
        [kind, state].filter(Boolean).join(" · "),
      ]}
      actions={
        onChange &&
        !isZero && (
          <ActionButton
            kind={kind && !isExcluded ? "small primary" : "small"}
            ariaLabel={`${action} ${shortAddress(address)}`}
            onPress={() => onChange(address, !isExcluded)}
          >
            {action}
          </ActionButton>
        )
      }
    />
  );
}
