import { useEffect } from "preact/hooks";
import { type Account, account, usesWallet } from "../api/account/session";
import { signOut } from "../api/account/sign-out";
import { lastRead } from "../api/notifications";
import { useGet } from "../api/queries";
import { ButtonLink } from "../components/form/button";
import { lazy } from "../components/loading/lazy";
import { Menu } from "../components/overlay/menu";
import { toast } from "../components/overlay/toast";
import { Avatar } from "../components/picture/avatar";
import { Icon } from "../components/picture/icon";
import { describeError } from "../i18n/errors";
import { LANGUAGES, type Language, language } from "../i18n/language";
import { messages } from "../i18n/messages";
import { useStore } from "../store";
import { BrandLink } from "./brand-link";
import { chooseLanguage } from "./choose-language";
import { SpaceSwitcher } from "./space-switcher";
import { chooseTheme, type Theme, theme } from "./theme";

const text = messages<typeof import("../i18n/common.en.json")>("common");

const WalletStatus = lazy(() => import("./wallet-status"), ["wallet-questions"], null, "at-once");

/** The header of every page: brand, spaces, notifications, language and theme, and the user's menu. */
export function Header() {
  const user = useStore(account);
  const hasWallet = useStore(usesWallet) || user?.wallet;
  return (
    <header class="header">
      <BrandLink />
      <nav aria-label={text("nav")}>{user ? <SpaceSwitcher /> : <a href="/spaces">{text("spaces")}</a>}</nav>
      <div class="header-end">
        {user && <NotificationBell />}
        <Menu label={text("settings")} button={<Icon name="globe" />}>
          <LanguageAndThemeItems />
        </Menu>
        {user ? (
          <PersonMenu user={user} />
        ) : (
          <ButtonLink kind="small primary" label={text("sign-in")} href="#sign-in" />
        )}
      </div>
      {hasWallet && <WalletStatus />}
    </header>
  );
}

function NotificationBell() {
  const { data, reload } = useGet("/api/v1/notifications", { query: { limit: 1, unread: true } });
  useEffect(() => lastRead.watch(reload), [reload]);
  const unread = data?.unread ?? 0;
  return (
    <a class="icon-button" href="/notifications" aria-label={text("notifications", { count: unread })}>
      <Icon name="bell" />
      {unread > 0 && <span class="dot" />}
    </a>
  );
}

function PersonMenu({ user }: { user: Account }) {
  const handleSignOut = () =>
    signOut().then(
      () => toast(text("signed-out")),
      (problem) => toast(describeError(problem), "danger"),
    );
  return (
    <Menu
      label={text("me", { name: user.displayName })}
      button={<Avatar id={user.id} name={user.displayName} picture={user.avatar} />}
    >
      {() => (
        <>
          <li class="menu-head">
            <strong dir="auto">{user.displayName}</strong>
            <span class="quiet" dir="auto">
              @{user.handle}
            </span>
          </li>
          <li>
            <a href="/me">{text("my-votes")}</a>
          </li>
          <li>
            <a href="/me/settings">{text("my-settings")}</a>
          </li>
          <li>
            <button type="button" onClick={handleSignOut}>
              {text("sign-out")}
            </button>
          </li>
          <OperatorItem />
        </>
      )}
    </Menu>
  );
}

/** Asks the server whether the user is an operator, once the menu is opened. */
function OperatorItem() {
  return (
    useGet("/api/v1/operator/operators").data && (
      <li>
        <a href="/operator">{text("operator")}</a>
      </li>
    )
  );
}

const THEMES: readonly Theme[] = ["auto", "light", "dark"];

function LanguageAndThemeItems() {
  const current = useStore(theme);
  return (
    <>
      <li class="menu-head">{text("language")}</li>
      {Object.entries(LANGUAGES).map(([code, name]) => (
        <li key={code}>
          <button
            type="button"
            lang={code}
            aria-pressed={code === language()}
            onClick={() => chooseLanguage(code as Language)}
          >
            {name}
            {code === language() && <Icon name="check" />}
          </button>
        </li>
      ))}
      <li class="menu-head">{text("theme")}</li>
      {THEMES.map((one) => (
        <li key={one}>
          <button type="button" aria-pressed={one === current} onClick={() => chooseTheme(one)}>
            {text(`theme.${one}`)}
            {one === current && <Icon name="check" />}
          </button>
        </li>
      ))}
    </>
  );
}
