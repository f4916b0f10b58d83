import { account } from "../../api/account/session";
import { lazy } from "../../components/loading/lazy";
import { Skeleton } from "../../components/loading/skeleton";
import { Page } from "../../components/page/page";
import { messages } from "../../i18n/messages";
import { useStore } from "../../store";
import { GuestHome } from "./guest-home";

const text = messages<typeof import("../../i18n/home.en.json")>("home");
const MemberHome = lazy(() => import("./member-home"), [], <Skeleton rows={6} lines={3} />, "at-once");

// Preload the members' page while the session and votes are fetched. `lazy` reports a failure later.
if (account.value) {
  import("./member-home").catch(() => {});
}

/** The start page, in one version for members and one for guests. */
export default function HomePage() {
  return useStore(account) ? (
    <Page title={text("title")}>
      <MemberHome />
    </Page>
  ) : (
    <GuestHome />
  );
}
