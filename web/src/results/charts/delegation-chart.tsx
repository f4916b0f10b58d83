// A chart of the weight that flows to one delegate. A dashed line is weight that its owner overrode by voting.
import type { ComponentChildren, ComponentType } from "preact";
import type { Schemas } from "../../api/types";
import { messages } from "../../i18n/messages";
import { formatWeight, unitWeight, type WeightScale } from "../../i18n/weights";
import { isRightToLeft } from "./geometry";

const text = messages<typeof import("../../i18n/result.en.json")>("result");

interface Props {
  /** The member who votes with the delegated weight. */
  delegateId: string;
  delegateAddress?: string | null | undefined;
  flows: readonly Schemas["Flow"][];
  /** How the delegate voted; nothing if they did not, or if that is hidden. */
  vote?: ComponentChildren;
  scale?: WeightScale;
  /** Shows a person by their id. */
  PersonView: ComponentType<{ id: string; address?: string | null | undefined }>;
}

/** Formats a weight. A whole amount without a unit is written as a number of votes. */
function votesOf(weight: bigint, scale: WeightScale): string {
  const one = unitWeight(scale);
  return scale.weightUnit || weight % one !== 0n ? formatWeight(weight, scale) : text("votes", { count: weight / one });
}

export function DelegationChart({ delegateId, delegateAddress, flows, vote, scale = {}, PersonView }: Props) {
  return (
    <figure class="delegation">
      <ul>
        {flows.map((flow) => {
          const isOverridden = flow.overriddenBy !== null;
          const via = flow.path.slice(0, -1);
          return (
            <li key={flow.number} class={isOverridden ? "back" : ""}>
              <PersonView id={flow.ownerId} address={flow.ownerAddress} />
              <span class="way">
                <svg width="100%" height="16" aria-hidden="true">
                  <line x1="0" x2="100%" y1="8" y2="8" />
                  {!isOverridden && <circle cx={isRightToLeft() ? "0" : "100%"} cy="8" r="4" />}
                </svg>
              </span>
              <span class="amount">{votesOf(BigInt(flow.amount), scale)}</span>
              {(isOverridden || via.length > 0) && (
                <span class="note quiet small">
                  {isOverridden &&
                    text(flow.overriddenBy === flow.ownerId ? "delegation.back" : "delegation.back-by-other")}
                  {!isOverridden &&
                    text.with("delegation.via", {
                      names: via.map(({ delegateId: id }) => <PersonView key={id} id={id} />),
                    })}
                </span>
              )}
            </li>
          );
        })}
      </ul>
      <figcaption>
        <PersonView id={delegateId} address={delegateAddress} />
        {vote}
      </figcaption>
    </figure>
  );
}
