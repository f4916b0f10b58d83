// Lists the user's spaces and their open invitations.
import type { Schemas } from "../../api/types";
import { EmptyState } from "../../components/list/empty-state";
import { PagedList } from "../../components/list/paged-list";
import type { Loaded, LoadedList } from "../../components/loading/await";
import { Section } from "../../components/page/page";
import { messages } from "../../i18n/messages";
import { foldName } from "../../i18n/names";
import { formatWeight } from "../../i18n/weights";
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
  const answered = () => {
    invitations.reload();
    of.reload();
  };
  if (q && shown.data?.length === 0 && invited.length === 0) {
    return null;
  }
  return (
    <>
      {invited.length > 0 && (
        <Section title={text("invitations")}>
          <div class="stack">
            {invited.map((one) => (
              <InvitationNotice key={one.id} of={one} isNamed onAnswer={answered} />
            ))}
          </div>
        </Section>
      )}
      <Section title={text("mine")}>
        <div class="in-two">
          <PagedList of={shown} keyOf={({ space }) => space.id} lines={3} empty={<NoSpace />}>
            {({ space, role, weight }) => (
              <SpaceCard space={space}>
                {role !== "MEMBER" && <span>{roleText(role)}</span>}
                <span>{text("weight", { weight: formatWeight(weight, space) })}</span>
              </SpaceCard>
            )}
          </PagedList>
        </div>
      </Section>
    </>
  );
}

function NoSpace() {
  return (
    <EmptyState icon="people" title={text("no-space")}>
      <p class="quiet">{text("no-space.hint")}</p>
    </EmptyState>
  );
}
