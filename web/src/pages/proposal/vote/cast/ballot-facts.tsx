// Tells the voter, before casting, their weight, who will see the ballot, and whether it can be changed.

import type { ComponentChildren } from "preact";
import { Icon } from "../../../../components/picture/icon";
import { messages } from "../../../../i18n/messages";
import { formatWeight, unitWeight } from "../../../../i18n/weights";
import { useStore } from "../../../../store";
import type { BallotProposal } from "../ballot-spec";
import { useVoter } from "../voter-context";
import type { BallotSigner } from "./ballot-signer";
import { checkedKeys } from "./checked-key";

const text = messages<typeof import("../../../../i18n/vote.en.json")>("vote");

interface Props {
  proposal: BallotProposal;
  /** Omit it if the page already shows the weight. */
  weight?: string | undefined;
  signer?: BallotSigner | undefined;
  /** Further items of the list. */
  children?: ComponentChildren;
}

export function BallotFacts({ proposal, weight, signer, children }: Props) {
  const { rules } = proposal;
  const { space } = useVoter();
  const secret = useStore(checkedKeys)[proposal.id];
  const holders = secret?.holders && { needed: secret.holders.needed, all: secret.holders.all };
  const change = rules?.changeOfVote ?? "UNTIL_CLOSE";
  const when = rules?.visibility ?? "PUBLIC_LIVE";
  return (
    <ul class="facts-list small">
      {weight !== undefined && BigInt(weight) !== unitWeight(proposal) && (
        <li>
          <Icon name="vote" />
          <span>{text("fact.weight", { weight: formatWeight(weight, proposal) })}</span>
        </li>
      )}
      {rules?.secret ? (
        <li>
          <Icon name="lock" />
          <details>
            <summary>
              {holders ? text("fact.key.trustees", holders) : text(secret ? "fact.key.server" : "fact.key")}
            </summary>
            <p>
              {text("fact.secret")}{" "}
              {holders ? text("fact.secret.trustees", holders) : secret && text("fact.secret.server")}{" "}
              {text("fact.secret.totals")} {text("fact.secret.audit")}
              {secret?.holders && (
                <>
                  {" "}
                  {text("fact.secret.group")} <code class="hash">{secret.holders.fingerprint}</code>
                </>
              )}
            </p>
          </details>
        </li>
      ) : (
        <li>
          <Icon name="people" />
          <span>{text(`fact.${when}.${signer?.audience ?? space?.visibility ?? "PUBLIC"}`)}</span>
        </li>
      )}
      <li>
        <Icon name={change === "NONE" ? "alert" : "clock"} />
        <span>{text(`fact.${change}`, { count: Number(rules?.finalMinutes ?? 0) })}</span>
      </li>
      {signer?.facts}
      {children}
    </ul>
  );
}
