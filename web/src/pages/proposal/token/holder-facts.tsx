// Shown to a token holder before signing: their weight or why they have none, and facts about signing.

import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { Notice } from "../../../components/page/notice";
import { Icon } from "../../../components/picture/icon";
import { choiceName } from "../../../i18n/choice-name";
import { intlFormatter } from "../../../i18n/intl-cache";
import { messages } from "../../../i18n/messages";
import { shortAddress } from "../../../i18n/names";
import { formatWeight } from "../../../i18n/weights";

const text = messages<typeof import("../../../i18n/token-vote.en.json")>("token-vote");

interface Props {
  proposal: Schemas["Proposal"];
  holder: Schemas["HolderStanding"];
}

export function HolderWeight({ proposal, holder, hasVoted }: Props & { hasVoted: boolean }) {
  const { weight, ownWeight, delegate, delegateBallot } = holder;
  const amounts = { weight: formatWeight(weight, proposal), own: formatWeight(ownWeight, proposal) };
  return (
    <>
      {!hasVoted && <DelegateBallot holder={holder} />}
      <p>
        {text(weight === ownWeight ? "weight" : "weight.received", amounts)}{" "}
        {delegate && !hasVoted && !delegateBallot && text("weight.given", { address: shortAddress(delegate) })}
      </p>
    </>
  );
}

/** How the delegate has voted with the holder's weight, and why. */
function DelegateBallot({ holder: { delegate, delegateBallot } }: Pick<Props, "holder">) {
  if (!delegate || !delegateBallot) {
    return null;
  }
  const choice = <strong dir="auto">{choiceName(delegateBallot.choiceText) || "–"}</strong>;
  return (
    <Notice icon="people">
      <p>
        {text.with("delegate.voted", { address: <bdi class="short-address">{shortAddress(delegate)}</bdi>, choice })}
      </p>
      {delegateBallot.reason && <blockquote dir="auto">{delegateBallot.reason}</blockquote>}
      <p>{text("delegate.overrule")}</p>
    </Notice>
  );
}

export function NoWeightNotice({ proposal, holder: { block, balance, reason } }: Props) {
  const { decimals, minimum = "0" } = proposal.rules?.token ?? {};
  // With seconds and the zone, so that the holder can compare it with the time of a transfer.
  const time = intlFormatter("DateTimeFormat", { dateStyle: "medium", timeStyle: "long" }).format(new Date(block.time));
  return (
    <Notice icon="people">
      <p role="alert">
        <strong>{text("no-vote")}</strong> {text("block", { number: `${block.number}`, time })}{" "}
        {balance != null &&
          text("balance", { balance: formatWeight(balance, { ...proposal, weightDecimals: Number(decimals) }) })}{" "}
        {text(`reason.${reason ?? "NO_WEIGHT"}`, { minimum: formatWeight(minimum === "0" ? "1" : minimum, proposal) })}
      </p>
      <p>{text("no-vote.other")}</p>
    </Notice>
  );
}

/** Items for the list of facts above the form's button. */
export function SigningFacts({ proposal: { rules } }: Pick<Props, "proposal">) {
  const chainId = Number(rules?.token?.chainId);
  const chain = useGet("/api/v1/chains").data?.items.find(({ id }) => id === chainId)?.name;
  return (
    <>
      {rules?.secret && (
        <li>
          <Icon name="alert" />
          <strong>{text("fact.secret")}</strong>
        </li>
      )}
      <li>
        <Icon name="vote" />
        <span>
          {rules?.secret && `${text("fact.code")} `}
          {text("fact.signing", { chain: chain ?? text("chain", { id: `${chainId}` }) })}
        </span>
      </li>
    </>
  );
}
