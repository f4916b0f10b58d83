import { useEffect, useState } from "preact/hooks";
import { account } from "../../../api/account/session";
import { api } from "../../../api/client";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { Button } from "../../../components/form/button";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { toast } from "../../../components/overlay/toast";
import { Notice } from "../../../components/page/notice";
import { formatTime } from "../../../i18n/dates";
import type { DisplayError } from "../../../i18n/errors";
import { messages } from "../../../i18n/messages";
import { describeFieldErrors, indexIn } from "../register/officer-input";
import { MemberName, type OfficerProps } from "../register/with-register";
import type { PaperVote } from "./paper-vote";
import { isOutdated, mergedValues, waiverLosses } from "./sheet-checks";
import { confirmUncountedVoters, confirmWaiver } from "./sheet-confirmations";
import { SheetCorrections } from "./sheet-corrections";
import { describeSums, SheetFields } from "./sheet-fields";
import { SheetSummary } from "./sheet-summary";
import { enteredVoterIds, sheetRequest, sheetValuesOf, type TellerSheet } from "./sheet-values";
import { useSheetInput } from "./use-sheet-input";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

const SHEET = "/api/v1/meetings/{id}/floor/sheets/{proposalId}";

type Props = OfficerProps & { vote: PaperVote };

/** One vote's paper ballots (its sheet): a teller enters them and hands them over, and a second officer confirms. */
export function VoteSheet(props: Props) {
  const loaded = useGet(SHEET, { path: { id: props.live.meeting.id, proposalId: props.vote.id } });
  const [written, setWritten] = useState<TellerSheet | null>(null);
  // Polls, because the stream has no event for a hand-over. Waits for each response, so a slow one is not cut off.
  useEffect(() => {
    const timer = loaded.data || loaded.problem ? setTimeout(loaded.reload, 2000) : undefined;
    return () => clearTimeout(timer);
  }, [loaded.data, loaded.problem, loaded.reload]);
  return (
    <section class="stack">
      <h2 dir="auto">{props.vote.label}</h2>
      <Await of={loaded} fallback={<Skeleton rows={3} lines={1} />}>
        {(sheet) => (
          <LoadedSheet {...props} sheet={written && isAhead(written, sheet) ? written : sheet} onWritten={setWritten} />
        )}
      </Await>
    </section>
  );
}

const SUM_RULES = ["urn-sum", "urn-total", "urn-blank"];

const STATES: TellerSheet["state"][] = ["DRAFT", "HANDED_OVER", "CONFIRMED", "WAIVED"];

const isAhead = (one: TellerSheet, other: TellerSheet) =>
  (one.version - other.version || STATES.indexOf(one.state) - STATES.indexOf(other.state)) > 0;

type LoadedSheetProps = Props & { sheet: TellerSheet; onWritten(sheet: TellerSheet): void };

function LoadedSheet({ live, register, vote, sheet, onWritten }: LoadedSheetProps) {
  const { typed, change, undo, discard, storedVersion } = useSheetInput(live.meeting.id, sheet, onWritten);
  const [isSending, setSending] = useState(false);
  const stored = sheetValuesOf(sheet, vote.scale);
  const values = typed ?? stored;
  const voters = enteredVoterIds(values);
  const path = { id: live.meeting.id, proposalId: vote.id };
  const store = async (content: Omit<Schemas["SheetRequest"], "version">) => {
    const body = { ...content, version: await storedVersion() };
    setSending(true);
    const { data } = await api.put(SHEET, { path, body }).finally(() => setSending(false));
    onWritten(data);
    discard();
    return data;
  };
  const post = async (step: "handover" | "confirmation", { version }: TellerSheet) =>
    (await api.post(`${SHEET}/${step}`, { path, body: { version } })).data;
  const handOver = async () =>
    onWritten(
      await post("handover", typed ? await store(sheetRequest(typed, vote.choices.length, vote.scale)) : sheet),
    );
  const confirmSheet = async () => {
    if (await confirmUncountedVoters(sheet, register)) {
      onWritten(await post("confirmation", sheet));
      toast(text("sheet.confirmed"));
    }
  };
  // Counts the vote without paper. If the sheet ever had rows, a second officer must confirm it as empty.
  const waive = async () => {
    const losses = waiverLosses(sheet, typed, account.value?.id);
    if (await confirmWaiver(sheet, losses, register)) {
      onWritten(
        losses.needsSecond
          ? await post("handover", sheet.rows.length > 0 ? await store({ rows: [] }) : sheet)
          : (await api.post(`${SHEET}/waiver`, { path })).data,
      );
      discard();
    }
  };
  const explain = (problem: DisplayError) => {
    const cause = describeFieldErrors(problem, (field) =>
      field === "urn.blank"
        ? text("blank")
        : (vote.choices[indexIn("urn.totals", field)] ?? register.byId.get(voters[indexIn("rows", field)] ?? "")?.name),
    );
    const sums = problem.fields?.some(({ rule }) => SUM_RULES.includes(rule)) && describeSums(values, sheet, vote);
    return sums ? `${cause} ${sums}` : cause;
  };
  const button = (label: string, onClick: () => void) => <Button label={label} onClick={onClick} />;

  if (!sheet.awaited) {
    return <Skeleton rows={1} />;
  }
  const waiver = (live.offices.isChair || live.offices.isSecretary) && (
    <ActionButton onPress={waive} errorText={explain}>
      {text("waive")}
    </ActionButton>
  );
  const undoButton = undo && button(text("undo"), undo);
  const asksWaiver = sheet.state === "HANDED_OVER" && sheet.rows.length === 0;
  const corrections = <SheetCorrections {...{ sheet, vote, register }} />;
  // Too few online ballots: paper totals, subtracted from a repeated vote's totals, would reveal them.
  if (sheet.tooFewOnline && !asksWaiver) {
    return <Notice remedy={waiver}>{text("few-online.shut")}</Notice>;
  }
  if (typed && !sheet.tooFewOnline && isOutdated(typed, sheet) && !isSending) {
    const both = mergedValues(typed, stored);
    const remedy = (
      <>
        {both && button(text("sheet.merge"), () => change(both))}
        {button(text("sheet.take-theirs"), () => change(null))}
        {button(text("sheet.keep-mine"), () => change({ ...typed, version: sheet.version }))}
      </>
    );
    return (
      <>
        <Notice remedy={remedy}>{text("sheet.changed")}</Notice>
        <SheetSummary {...{ sheet, vote, register }} />
      </>
    );
  }
  if (sheet.state === "HANDED_OVER" && (!typed || sheet.tooFewOnline)) {
    const isOwn = sheet.enteredBy === account.value?.id;
    return (
      <>
        <p role="status">
          {isOwn
            ? text("sheet.waits")
            : text.with(asksWaiver ? "waive.asked" : "sheet.by", {
                name: <MemberName id={sheet.enteredBy ?? ""} register={register} />,
              })}
        </p>
        {sheet.tooFewOnline && <Notice>{text("few-online.shut")}</Notice>}
        {corrections}
        {!asksWaiver && <SheetSummary {...{ sheet, vote, register }} />}
        <div class="row">
          {!isOwn && (
            <ActionButton key={sheet.version} kind="primary" onPress={confirmSheet} errorText={explain}>
              {text(asksWaiver ? "waive" : "confirm")}
            </ActionButton>
          )}
          {!sheet.tooFewOnline && button(text("sheet.correct"), () => change(values))}
          {undoButton}
          {!asksWaiver && waiver}
        </div>
      </>
    );
  }
  return (
    <>
      {corrections}
      <SheetFields {...{ live, register, sheet, vote, values }} onChange={change} />
      <div class="row">
        {(voters.length > 0 || sheet.missing.length > 0) && (
          <ActionButton kind="primary" onPress={handOver} errorText={explain}>
            {text("hand-over")}
          </ActionButton>
        )}
        {undoButton}
        {typed && sheet.state === "HANDED_OVER" && button(text("sheet.take-theirs"), () => change(null))}
        {waiver}
      </div>
      {sheet.dueAt && <p class="quiet small">{text("sheet.due", { date: formatTime(new Date(sheet.dueAt)) })}</p>}
    </>
  );
}
