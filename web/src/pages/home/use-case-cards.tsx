import { useGet } from "../../api/queries";
import { Icon } from "../../components/picture/icon";
import { messages } from "../../i18n/messages";

const text = messages<typeof import("../../i18n/home.en.json")>("home");

const USE_CASES = [
  ["vote", "vote"],
  ["meeting", "people"],
  ["token", "wallet"],
] as const;

/** The URL of the sign-up page, which then leads to creating a space for `purpose`. */
export const startHref = (purpose: string) => `/register?next=${encodeURIComponent(`/spaces/new?for=${purpose}`)}`;

/** Three cards with which a guest starts a vote, a meeting or a token space. */
export function UseCaseCards() {
  const hasNoChain = useGet("/api/v1/chains").data?.items.length === 0;
  return (
    <ul class="ways-in">
      {USE_CASES.map(([way, icon]) => (
        <li key={way} class="card">
          <h2>
            <Icon name={icon} />
            {text(way)}
          </h2>
          <p class="quiet">{text(`${way}.what`)}</p>
          {way === "token" && hasNoChain ? (
            <span class="quiet">{text("token.off")}</span>
          ) : (
            <a href={startHref(way)}>
              {text(`${way}.start`)}
              <Icon name="chevron" />
            </a>
          )}
        </li>
      ))}
    </ul>
  );
}
