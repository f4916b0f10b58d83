import { account } from "../../api/account/session";
import { useGet } from "../../api/queries";
import { Await } from "../../components/loading/await";
import { Skeleton } from "../../components/loading/skeleton";
import { usePolling } from "../../components/loading/use-polling";
import { Disclosure } from "../../components/page/disclosure";
import { Notice } from "../../components/page/notice";
import { Section } from "../../components/page/page";
import { messages } from "../../i18n/messages";
import { canManage } from "../../rules/roles";
import type { PageProps } from "../../shell/router";
import { SpaceSettingsLayout } from "./layout";
import type { ManagedSpace } from "./managed-space";
import { AppointTrusteesForm } from "./trustees/appoint-trustees-form";
import { TrusteeGroup } from "./trustees/trustee-group";

const text = messages<typeof import("../../i18n/secret.en.json")>("secret");

/** The page on which admins appoint a space's trustees, and the trustees generate their key. */
export default function TrusteesPage({ params: { slug = "" } }: PageProps) {
  return (
    <SpaceSettingsLayout slug={slug} part="trustees">
      {(managed) => <Trustees {...managed} />}
    </SpaceSettingsLayout>
  );
}

function Trustees({ space, role }: ManagedSpace) {
  const loaded = useGet("/api/v1/spaces/{spaceId}/trustees", { path: { spaceId: space.id } });
  const { reload } = loaded;
  usePolling(reload, !!loaded.data?.forming);
  const shared = { space, userId: account.value?.id ?? "", canDismiss: canManage(role), reload };
  const form = () => <AppointTrusteesForm spaceId={space.id} onAppointed={reload} />;
  return (
    <Await of={loaded} fallback={<Skeleton rows={3} />}>
      {({ forming, ready }) => (
        <div class="stack">
          {[forming, ready].map((group) => group && <TrusteeGroup key={group.id} group={group} {...shared} />)}
          {!ready && !forming && (
            <Notice icon="lock" details={text("advice.server")}>
              {text("none")}
            </Notice>
          )}
          {canManage(role) && !forming && ready && <Disclosure title={text("name.others")}>{form}</Disclosure>}
          {canManage(role) && !forming && !ready && <Section title={text("name")}>{form()}</Section>}
        </div>
      )}
    </Await>
  );
}
