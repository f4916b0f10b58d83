import { useState } from "preact/hooks";
import { api } from "../../api/client";
import { useGet, useList } from "../../api/queries";
import { ActionButton } from "../../components/form/action-button";
import { Button } from "../../components/form/button";
import { Options } from "../../components/form/field";
import { FilterSelect } from "../../components/list/filter-select";
import { PagedList } from "../../components/list/paged-list";
import { PeopleTable } from "../../components/list/people-table";
import { toast } from "../../components/overlay/toast";
import { Notice } from "../../components/page/notice";
import { Section } from "../../components/page/page";
import { messages } from "../../i18n/messages";
import type { PageProps } from "../../shell/router";
import { InvitationRow } from "./invitations/invitation-row";
import { InviteForm } from "./invitations/invite-form";
import { OpenLinkButton } from "./invitations/open-link-button";
import { SpaceSettingsLayout } from "./layout";
import type { ManagedSpace } from "./managed-space";

const text = messages<typeof import("../../i18n/manage-invitations.en.json")>("manage-invitations");
const STATES = ["PENDING", "UNDELIVERED", "ACCEPTED", "DECLINED", "EXPIRED", "REVOKED"] as const;
type State = (typeof STATES)[number];

/** The settings page that invites people, personally or by an open link, and lists the invitations. */
export default function InvitationsPage({ params: { slug = "" } }: PageProps) {
  return (
    <SpaceSettingsLayout slug={slug} part="invitations">
      {(managed) => <InvitationSections managed={managed} />}
    </SpaceSettingsLayout>
  );
}

function InvitationSections({ managed }: { managed: ManagedSpace }) {
  const [state, setState] = useState<State>("PENDING");
  const path = { idOrSlug: managed.space.slug };
  const query = state === "UNDELIVERED" ? { undelivered: true } : { state };
  const sent = useList("/api/v1/spaces/{idOrSlug}/invitations", { path, query });
  const counted = useGet("/api/v1/spaces/{idOrSlug}/invitations", { path, query: { undelivered: true, limit: 1 } });
  const undelivered = counted.data?.counts.undelivered ?? 0;
  const hasNone =
    counted.data !== null && Object.values(counted.data.counts).every((count) => count === 0) && !sent.data?.length;
  const reload = () => {
    sent.reload();
    counted.reload();
  };
  const remind = async () => {
    const { data } = await api.post("/api/v1/spaces/{idOrSlug}/invitations/resend", { path });
    toast(text("reminded", { count: data.sent }));
    reload();
  };
  return (
    <>
      <InviteForm managed={managed} onSent={reload} />
      <p class="manage-files">
        <OpenLinkButton slug={managed.space.slug} onCreated={reload} />
      </p>
      {!hasNone && (
        <Section
          title={text("sent")}
          more={
            <FilterSelect label={text("show")} value={state} onChange={(next) => setState(next || "PENDING")}>
              <Options of={STATES} label={(one) => text(one)} />
            </FilterSelect>
          }
        >
          {state === "PENDING" && undelivered > 0 && (
            <div class="before-list">
              <Notice
                tone="danger"
                remedy={
                  <Button kind="small" label={text("undelivered.show")} onClick={() => setState("UNDELIVERED")} />
                }
              >
                {text("undelivered", { number: undelivered })}
              </Notice>
            </div>
          )}
          {state === "PENDING" && sent.data?.some(({ kind }) => kind !== "LINK") && (
            <p class="before-list">
              <ActionButton kind="small" onPress={remind}>
                {text("remind")}
              </ActionButton>
            </p>
          )}
          <PagedList
            of={sent}
            keyOf={({ id, sentAt, mailProblem }) => `${id} ${sentAt} ${mailProblem}`}
            empty={<p class="quiet">{text("none")}</p>}
            frame={(rows) => (
              <div class="invitation-rows">
                <PeopleTable first={text("recipient")} columns={[""]}>
                  {rows}
                </PeopleTable>
              </div>
            )}
          >
            {(invitation) => <InvitationRow invitation={invitation} slug={managed.space.slug} scale={managed.space} />}
          </PagedList>
        </Section>
      )}
    </>
  );
}
