import { EmptyState } from "../../../components/list/empty-state";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { messages } from "../../../i18n/messages";
import type { PageProps } from "../../../shell/router";
import { SpaceLayout } from "../../space/layout";
import { TopDelegates } from "../../space/members/top-delegates";

const text = messages<typeof import("../../../i18n/members.en.json")>("members");

const TokenDelegates = lazy(() => import("../token/token-delegates"), ["token-delegates"], <Skeleton />, "at-once");

/** The page that lists the delegates of a space. In a token space, holders delegate here. */
export default function DelegatesPage({ params: { slug = "" } }: PageProps) {
  return (
    <SpaceLayout slug={slug} tab="delegates">
      {({ space, settings: { settings } }) =>
        settings.token ? (
          <TokenDelegates space={space} token={settings.token} />
        ) : (
          <TopDelegates space={space} q="" empty={<EmptyState icon="people" title={text("delegates.none")} />} />
        )
      }
    </SpaceLayout>
  );
}
