// Loads the size of a draft's electorate, and proposes the rules that depend on it, unless the author or the space has
// chosen them: invitees count while invitations are open, and a secret vote protects its ballots.
import { useState } from "preact/hooks";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import type { Loaded } from "../../../components/loading/await";
import type { DraftSession } from "../draft/draft-session";
import { effectiveRules, type Rules } from "../draft-rules";

/** With two ballots, each voter could work out the other's. */
const LEAST_BALLOTS = 3;

export interface ElectorateRules {
  inviteesEligible: boolean;
  oneMemberOneVote: boolean;
  leastBallots?: string;
}

export interface DraftElectorate {
  size: Loaded<Schemas["ElectorateSize"]>;
  rules: ElectorateRules;
  /** The number of people who can vote under these rules. */
  voters: number;
  choose(rule: Partial<ElectorateRules>): void;
  /** Writes these rules into the draft, if it says something else. */
  save(): Promise<void>;
}

export function useDraftElectorate(session: DraftSession, settings: Schemas["SpaceSettings"]): DraftElectorate {
  const size = useGet("/api/v1/spaces/{idOrSlug}/electorate", { path: { idOrSlug: session.proposal.value.spaceId } });
  const [chosen, setChosen] = useState<Partial<ElectorateRules>>({});
  const stored = () => effectiveRules(session.proposal.value.rules, settings);
  const { rules, voters } = proposeRules({ ...stored(), ...chosen }, size.data);
  return {
    size,
    rules,
    voters,
    choose: (rule) => {
      setChosen({ ...chosen, ...rule });
      // If this fails, publishing saves it again and shows the error.
      session.save({ rules: rule }).catch(() => {});
    },
    save: async () => {
      await session.settled();
      const changed = Object.entries(rules).filter(
        ([name, value]) => value !== (stored()[name as keyof Rules] ?? false),
      );
      if (changed.length > 0) {
        await session.save({ rules: Object.fromEntries(changed) });
      }
    },
  };
}

export function proposeRules(
  set: Rules,
  size: Schemas["ElectorateSize"] | null,
): Pick<DraftElectorate, "rules" | "voters"> {
  const invitees = size?.inviteesWithWeight ?? 0;
  const inviteesEligible = set.inviteesEligible ?? invitees > 0;
  const voters = (size?.voters ?? LEAST_BALLOTS) + (inviteesEligible ? invitees : 0);
  const leastBallots = set.leastBallots ?? String(Math.max(1, Math.min(LEAST_BALLOTS, voters)));
  const oneMemberOneVote = set.oneMemberOneVote ?? (!!set.secret && size?.weightsDiffer === true);
  return { voters, rules: { inviteesEligible, oneMemberOneVote, ...(set.secret && { leastBallots }) } };
}
