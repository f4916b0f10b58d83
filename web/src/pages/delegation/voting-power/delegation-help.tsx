import { useEffect } from "preact/hooks";
import { account } from "../../../api/account/session";
import type { Schemas } from "../../../api/types";
import { EmptyState } from "../../../components/list/empty-state";
import { Disclosure } from "../../../components/page/disclosure";
import { Notice } from "../../../components/page/notice";
import { SignInLink } from "../../../components/page/sign-in-link";
import { messages } from "../../../i18n/messages";
import type { Rules } from "../../../rules/presets";
import { navigate } from "../../../shell/router";
import { useStore } from "../../../store";

const text = messages<typeof import("../../../i18n/delegation.en.json")>("delegation");
const POINTS = ["own-vote", "later", "back", "narrow"] as const;

/** Explains how delegation works under the space's rules. */
export function DelegationHelp({ settings }: { settings: Schemas["SpaceSettings"] | undefined }) {
  const { delegation } = (settings?.defaultRules ?? {}) as Rules;
  return (
    <>
      {delegation?.depth === "0" && <Notice>{text("meaning.in-person")}</Notice>}
      <Disclosure title={text("meaning")}>
        {() => (
          <ul class="points">
            {POINTS.map((point) => (
              <li key={point}>{text(`meaning.${point}`)}</li>
            ))}
            {Number(delegation?.depth ?? 1) > 1 && <li>{text("meaning.passed-on")}</li>}
          </ul>
        )}
      </Disclosure>
    </>
  );
}

export function MembersOnlyNotice() {
  const isGuest = useStore(account) === null;
  return (
    <EmptyState icon="people" title={text("only-members")}>
      {isGuest && (
        <p class="row">
          <SignInLink />
        </p>
      )}
    </EmptyState>
  );
}

/** Redirects to the list of delegates. Token spaces use it instead of the pages for member delegation. */
export function RedirectToDelegates({ slug }: { slug: string }) {
  useEffect(() => void navigate(`/s/${slug}/delegates`, { replace: true }), [slug]);
  return null;
}
