import { useState } from "preact/hooks";
import { api } from "../../api/client";
import { useList } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { ActionButton } from "../../components/form/action-button";
import { ButtonLink } from "../../components/form/button";
import { EmptyState } from "../../components/list/empty-state";
import { PagedList } from "../../components/list/paged-list";
import { PeopleTable, PersonRow, WideRow } from "../../components/list/people-table";
import { UndoNotice } from "../../components/list/undo-notice";
import { confirm } from "../../components/overlay/dialog";
import { Person } from "../../components/picture/avatar";
import { RelativeTime } from "../../components/text/time";
import { messages } from "../../i18n/messages";
import type { PageProps } from "../../shell/router";
import { SpaceSettingsLayout } from "./layout";
import { INVITATION_DEFAULTS, type ManagedSpace } from "./managed-space";

const text = messages<typeof import("../../i18n/manage-members.en.json")>("manage-members");

/** The settings page on which admins admit or refuse requests to join. */
export default function JoinRequestsPage({ params: { slug = "" } }: PageProps) {
  return (
    <SpaceSettingsLayout slug={slug} part="requests" isList>
      {(managed) => <JoinRequestList managed={managed} />}
    </SpaceSettingsLayout>
  );
}

function JoinRequestList({ managed: { space } }: { managed: ManagedSpace }) {
  const requests = useList("/api/v1/spaces/{idOrSlug}/join-requests", { path: { idOrSlug: space.slug } });
  return (
    <PagedList
      of={requests}
      frame={(rows) => <PeopleTable columns={[text("when"), ""]}>{rows}</PeopleTable>}
      keyOf={({ userId }) => userId}
      lines={3}
      empty={
        <EmptyState icon="people" title={text("requests.none")}>
          {!space.token && (
            <p class="row">
              <ButtonLink label={text("requests.joining")} href={`/s/${space.slug}/settings/about`} />
            </p>
          )}
        </EmptyState>
      }
    >
      {(request) => <RequestRow request={request} space={space} />}
    </PagedList>
  );
}

function RequestRow({ request, space: { slug, token } }: { request: Schemas["JoinRequest"]; space: Schemas["Space"] }) {
  const { userId, displayName: name, avatar, handle, message, askedAt } = request;
  const [answer, setAnswer] = useState<"admitted" | "voteless" | "refused" | "invited" | null>(null);
  const path = { idOrSlug: slug, userId };
  const admit = async () => {
    const body = { role: INVITATION_DEFAULTS.role };
    const { data } = await api.post("/api/v1/spaces/{idOrSlug}/join-requests/{userId}/admit", { path, body });
    // A member who was removed earlier rejoins with the weight 0, and so cannot vote.
    setAnswer(data.weight === "0" && !token ? "voteless" : "admitted");
  };
  const refuse = async () => {
    const ask = { title: text("refuse.title", { name }), body: <p>{text("refuse.what")}</p>, action: text("refuse") };
    if (await confirm({ ...ask, isDangerous: true })) {
      await api.post("/api/v1/spaces/{idOrSlug}/join-requests/{userId}/refuse", { path });
      setAnswer("refused");
    }
  };
  const invite = async () => {
    await api.post("/api/v1/spaces/{idOrSlug}/invitations", {
      path: { idOrSlug: slug },
      body: { ...INVITATION_DEFAULTS, userId },
    });
    setAnswer("invited");
  };
  if (answer !== null) {
    return (
      <WideRow span={3}>
        <UndoNotice key={answer} {...(answer === "refused" && { undo: text("invite-instead"), onUndo: invite })}>
          {text(`done.${answer}`, { name })}
        </UndoNotice>
      </WideRow>
    );
  }
  return (
    <PersonRow
      person={
        <>
          <Person id={userId} name={name} picture={avatar} /> <bdi class="quiet small">@{handle}</bdi>
          {message && (
            <p class="small lines" dir="auto">
              {message}
            </p>
          )}
        </>
      }
      cells={[<RelativeTime key="when" at={askedAt} />]}
      actions={
        <>
          <ActionButton kind="primary small" ariaLabel={text("admit.of", { name })} onPress={admit}>
            {text("admit")}
          </ActionButton>
          <ActionButton kind="small" ariaLabel={text("refuse.of", { name })} onPress={refuse}>
            {text("refuse")}
          </ActionButton>
        </>
      }
    />
  );
}
