import { useEffect, useRef } from "preact/hooks";
import { RequireSignIn } from "../../../account/require-sign-in";

import { Problem } from "../../../api/problem";
import { useGet, useList } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { EmptyState } from "../../../components/list/empty-state";
import { PagedList } from "../../../components/list/paged-list";
import { PeopleTable, PersonRow } from "../../../components/list/people-table";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { Notice } from "../../../components/page/notice";
import { Page } from "../../../components/page/page";
import { Person } from "../../../components/picture/avatar";
import { ProgressBar } from "../../../components/picture/progress-bar";
import { PersonById } from "../../../connected/person";
import { messages } from "../../../i18n/messages";
import { isWalletId } from "../../../i18n/names";
import { formatAmount, formatWeight, unitWeight, type WeightScale } from "../../../i18n/weights";
import type { PageProps } from "../../../shell/router";
import { ReminderButton } from "./reminder-button";

const text = messages<typeof import("../../../i18n/turnout.en.json")>("turnout");

/** The admins' page about a vote's turnout: how many have voted, who has not, and the button that reminds them. */
export default function TurnoutPage({ params: { id = "" } }: PageProps) {
  return <RequireSignIn title={text("title")}>{() => <Turnout id={id} />}</RequireSignIn>;
}

function Turnout({ id }: { id: string }) {
  const proposal = useGet("/api/v1/proposals/{id}", { path: { id } }).data;
  const turnout = useGet("/api/v1/proposals/{id}/turnout", { path: { id } });
  const isByToken = !!proposal?.rules?.token;
  const back = (
    <a href={`/p/${id}`} dir="auto">
      {proposal?.title}
    </a>
  );
  return (
    <Page title={text("title")} above={proposal ? back : "\u00a0"} narrow>
      {turnout.problem instanceof Problem && turnout.problem.code === "state-conflict" ? (
        <Notice icon="clock">{text("not-begun")}</Notice>
      ) : (
        <Await of={turnout} fallback={<Skeleton />}>
          {(data) => (
            <div class="stack">
              <TurnoutNumbers of={data} scale={proposal} />
              {isByToken && <p class="quiet">{text("followers")}</p>}
              <MissingVoters
                id={id}
                none={text(isByToken ? "followers.none" : "none")}
                turnout={data}
                onReminded={turnout.reload}
              />
            </div>
          )}
        </Await>
      )}
    </Page>
  );
}

function TurnoutNumbers({ of, scale }: { of: Schemas["AdminTurnout"]; scale: WeightScale | null }) {
  const { voters, ballots, totalWeight, castWeight } = of;
  const isWeighted =
    scale !== null &&
    (BigInt(totalWeight) !== BigInt(voters) * unitWeight(scale) ||
      BigInt(castWeight) !== BigInt(ballots) * unitWeight(scale));
  return (
    <>
      <p>
        <strong>{text("people", { ballots, voters })}</strong>
      </p>
      <ProgressBar label={text("turnout")} part={BigInt(ballots)} whole={BigInt(voters)} />
      {isWeighted && (
        <p>{text("weight", { cast: formatAmount(castWeight, scale), all: formatWeight(totalWeight, scale) })}</p>
      )}
    </>
  );
}

interface MissingProps {
  id: string;
  turnout: Schemas["AdminTurnout"];
  /** The title of an empty list. */
  none: string;
  onReminded(): void;
}

function MissingVoters({ id, turnout, none, onReminded }: MissingProps) {
  const { ballots } = turnout;
  const voters = useList("/api/v1/proposals/{id}/turnout/missing-voters", { path: { id }, query: { limit: 100 } });
  const seen = useRef(ballots);
  useEffect(() => {
    if (seen.current !== ballots) {
      seen.current = ballots;
      voters.reload();
    }
  }, [ballots, voters.reload]);
  return (
    <PagedList
      of={voters}
      keyOf={({ voterId }) => voterId}
      lines={1}
      empty={<EmptyState icon="check" title={none} />}
      frame={(rows) => (
        <>
          <ReminderButton id={id} turnout={turnout} onChange={onReminded} />
          <PeopleTable columns={[""]}>{rows}</PeopleTable>
        </>
      )}
    >
      {({ voterId, displayName, email, invited, hasAddress }) => (
        <PersonRow
          person={
            displayName && isWalletId(voterId) ? (
              <PersonById id={voterId} />
            ) : (
              <Person id={voterId} name={displayName ?? email ?? text("no-account")} />
            )
          }
          cells={[[invited && text("invited"), !hasAddress && text("no-address")].filter(Boolean).join(" · ")]}
        />
      )}
    </PagedList>
  );
}
