// Lists the user's spaces and their open invitations.
import type { Schemas } from "../../api/types";
import { PagedList } from "../../components/list/paged-list";
import { Section } from "../../components/page/page";
import { messages } from "../../i18n/messages";
import { foldName } from "../../i18n/names";
import { formatWeight } from "../../i18n/weights";
import type { Loaded, LoadedList } from "../../loaded";
import { roleText } from "../../rules/role-names";
import { InvitationNotice } from "../space/join/invitation-notice";
import { SpaceCard } from "./space-card";

const text = messages<typeof import("../../i18n/spaces.en.json")>("spaces");

interface Props {
  of: LoadedList<Schemas["OwnSpace"]>;
  invitations: Loaded<Schemas["PageOwnInvitationView"]>;
  /** The search text. Case and accents are ignored, as on the server. */
  q: string;
}

export function MySpaces({ of, invitations, q }: Props) {
  const fits = (name: string) => foldName(name).includes(foldName(q));
  const invited = invitations.data?.items.filter(({ space }) => fits(space.name)) ?? [];
  const shown = { ...of, data: of.data?.filter(({ space }) => fits(space.name)) ?? null };
  const reloadLists = () => {
    invitations.reload();
    of.reload();
  };

  return (
    <>
      {invited.length > 0 && (
        <Section title={text("invitations")}>
          <div class="stack">
            {invited.map((one) => (
              <InvitationNotice key={one.id} of={one} isNamed onAnswer={reloadLists} />
            ))}
          </div>
        </Section>
      )}
      {shown.data?.length !== 0 && (
        <Section title={text("mine")}>
          <div class="in-two">
            <PagedList of={shown} keyOf={({ space }) => space.id} lines={3} empty={null}>
              {({ space, role, weight }) => (
                <SpaceCard space={space}>
                  {role !== "MEMBER" && <span>{roleText(role)}</span>}
                  {!space.token && <span>{text("weight", { weight: formatWeight(weight, space) })}</span>}
                </SpaceCard>
              )}
            </PagedList>
          </div>
        </Section>
      )}
    </>
  );
}
