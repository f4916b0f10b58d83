import { useState } from "preact/hooks";
import type { Schemas } from "../../../api/types";
import { useGet } from "../../../api/use";
import type { Loaded } from "../../../parts/loading/loaded";
import type { OpenDraft } from "../draft/open-draft";
import { effectiveRules } from "../rules";

/** Who could vote on a draft, and whether invitees are among them. */
export interface DraftElectorate {
  size: Loaded<Schemas["ElectorateSize"]>;
  countsInvitees: boolean;
  choose(countsInvitees: boolean): void;
  /** Writes the choice into the rules of the draft, if they say something else. */
  save(): Promise<void>;
}

/** Invitees count where invitations are open, unless the author or the space has chosen otherwise. */
export function useElectorate(open: OpenDraft, settings: Schemas["SpaceSettings"]): DraftElectorate {
  const size = useGet("/api/v1/spaces/{idOrSlug}/electorate", { path: { idOrSlug: open.proposal.value.spaceId } });
  const [chosen, setChosen] = useState<boolean>();
  const stored = () => effectiveRules(open.proposal.value.rules, settings).inviteesEligible;
  const countsInvitees = chosen ?? stored() ?? (size.data?.inviteesWithWeight ?? 0) > 0;
  return {
    size,
    countsInvitees,
    choose: (inviteesEligible) => {
      setChosen(inviteesEligible);
      // If this fails, publishing saves it again and shows the error.
      open.save({ rules: { inviteesEligible } }).catch(() => {});
    },
    save: async () => {
      await open.settled();
      if (countsInvitees !== (stored() ?? false)) {
        await open.save({ rules: { inviteesEligible: countsInvitees } });
      }
    },
  };
}
