// The printed member list, with which a meeting can continue if the network fails.
import "../../chunks/register";
import { Button } from "../../../components/form/button";
import { Await } from "../../../components/loading/await";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { messages } from "../../../i18n/messages";
import { formatList } from "../../../i18n/numbers";
import { formatAmount, formatWeight, type WeightScale } from "../../../i18n/weights";
import type { PageProps } from "../../../shell/router";
import { MeetingFrame } from "../core/meeting-frame";
import type { LiveMeeting } from "../core/use-meeting";
import { useDesk } from "../desk/use-desk";
import { useRegister } from "../register/use-register";
import { useSpaceZone } from "../register/use-space-zone";
import { type ListRow, listRows } from "./list-rows";
import { formatInFull, PrintoutHeader } from "./printout-header";

const text = messages<typeof import("../../../i18n/meeting-print.en.json")>("meeting-print");

const CountSheets = lazy(() => import("./count-sheets"), ["rules"], <Skeleton />, "at-once");
const COLUMNS = ["name", "number", "weight", "proxies", "times", "sign"] as const;

export default function ListPage({ params: { id = "" } }: PageProps) {
  return (
    <MeetingFrame id={id} page="list">
      {(live) => <PrintedList live={live} />}
    </MeetingFrame>
  );
}

const totalWeightOf = (rows: readonly ListRow[]) => rows.reduce((all, { person }) => all + BigInt(person.weight), 0n);

function PrintedList({ live }: { live: LiveMeeting }) {
  const register = useRegister(live);
  const desk = useDesk(live);
  const { zone } = useSpaceZone(live);
  const scale = live.space ?? live.scale;
  const failed = register.problem ? register : desk;
  const data = register.data && desk.data && listRows(register.data.people, desk.data);
  return (
    <Await of={{ data, problem: failed.problem, reload: failed.reload }} fallback={<Skeleton />}>
      {(rows) => (
        <>
          <p class="row screen-only">
            <Button kind="primary" label={text("print.list")} onClick={() => window.print()} />
            {text(live.meeting.details.paper ? "list.why" : "list.no-paper")}
          </p>
          <section class="paper">
            <PrintoutHeader live={live} zone={zone} title={text("list")} />
            <p>
              {text("list.sums", {
                number: rows.filter(({ person }) => person.weight !== "0").length,
                weight: formatWeight(totalWeightOf(rows), scale),
                time: formatInFull(live.floor?.serverTime ?? new Date(), zone),
              })}
            </p>
            <Members rows={rows} scale={scale} />
          </section>
          {live.meeting.details.paper && <CountSheets live={live} zone={zone} />}
        </>
      )}
    </Await>
  );
}

function Members({ rows, scale }: { rows: readonly ListRow[]; scale: WeightScale }) {
  const hasNumbers = rows.some(({ person }) => person.number);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a narrow screen scrolls it, also by keyboard
    <section class="paper-table" tabIndex={0} aria-label={text("list")}>
      <table>
        <thead>
          <tr>
            {COLUMNS.filter((name) => hasNumbers || name !== "number").map((name) => (
              <th key={name} scope="col">
                {text(name)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ person, isPresent, given, holds, total }) => (
            <tr key={person.id}>
              <th scope="row">
                <bdi>{person.name}</bdi>
              </th>
              {hasNumbers && (
                <td>
                  <bdi>{person.number}</bdi>
                </td>
              )}
              <td>{formatAmount(person.weight, scale)}</td>
              <td>
                {given && <p>{text(given.confirmed ? "list.given" : "list.unconfirmed", { name: given.name })}</p>}
                {holds.length > 0 && (
                  <p>{text("list.holds", { names: formatList(holds), weight: formatAmount(total, scale) })}</p>
                )}
              </td>
              <td>{isPresent && text("list.present")}</td>
              <td />
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
