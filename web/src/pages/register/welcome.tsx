import { useEffect, useState } from "preact/hooks";
import type { Schemas } from "../../api/types";
import { useGet } from "../../api/use";
import { useBack } from "../../parts/loading/back";
import { Failure } from "../../parts/loading/failure";
import { Notice } from "../../parts/page/notice";
import { Page } from "../../parts/page/page";
import type { Explained } from "../../words/problems";
import { words } from "../../words/words";
import type { Registered } from "./form";
import { joinBy } from "./offer";

const text = words<typeof import("../../words/register.en.json")>("register");

interface Props {
  registered: Registered;
  /** Null without an invitation. */
  offer: Schemas["OwnInvitation"] | null;
  token: string;
  /** The page that they came from; null if there is none. */
  next: string | null;
}

/** After registering: what to do with the mail, and where to go on. */
export function Welcome({ registered, offer, token, next }: Props) {
  const [problem, setProblem] = useState<Explained | null>(null);
  const [hasJoined, setJoined] = useState(false);
  useEffect(() => {
    if (offer !== null) {
      joinBy(token).then(() => setJoined(true), setProblem);
    }
  }, [offer, token]);
  const space = offer?.space;
  return (
    <Page title={text("welcome")} lead={text("welcome.lead")} narrow isNext>
      <div class="stack">
        {problem && <Failure problem={problem} />}
        {space && hasJoined && <Notice icon="people">{text("joined", { space: space.name })}</Notice>}
        <Confirmation {...registered} />
        <p class="row">
          {space && hasJoined ? (
            <a class="button primary" href={`/s/${space.slug}`}>
              {text("to-space", { space: space.name })}
            </a>
          ) : (
            <a class="button primary" href={next ?? "/spaces"}>
              {text(next === null ? "find-space" : "go-on")}
            </a>
          )}
          <a class="button" href="/me/settings">
            {text("settings")}
          </a>
        </p>
      </div>
    </Page>
  );
}

/** The link in the mail opens another tab, so this one looks when people come back. */
function Confirmation({ address, isClaimed }: Registered) {
  const { data, again } = useGet("/api/v1/users/me");
  useBack(again);
  const isConfirmed = data !== null && data.emailVerifiedAt !== null;
  return (
    <div role="status">
      {isConfirmed ? (
        <Notice icon="check" tone="good">
          {text("confirmed")}
        </Notice>
      ) : (
        <Notice icon="bell">
          <p>{text.with("confirm", { address: <bdi>{address}</bdi> })}</p>
          <p class="quiet small">{text(isClaimed ? "confirm.handle" : "confirm.why")}</p>
        </Notice>
      )}
    </div>
  );
}
