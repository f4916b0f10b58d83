// The chair's and secretary's tools for the minutes: end or resume the meeting, write notes, finish, add addenda.
import type { ComponentChildren } from "preact";
import { api } from "../../../../api/client";
import { ActionButton } from "../../../../components/form/action-button";
import { useDraft } from "../../../../components/form/drafts";
import { TextArea } from "../../../../components/form/field";
import { Form } from "../../../../components/form/form";
import { confirm } from "../../../../components/overlay/dialog";
import { Notice } from "../../../../components/page/notice";
import { Section } from "../../../../components/page/page";
import { messages } from "../../../../i18n/messages";
import type { LiveMeeting } from "../../core/use-meeting";
import { proposedDeclaration } from "../declaration";
import { proposedNotes } from "../notice-periods";
import { labelledVotes } from "../vote-labels";
import { NotesForm } from "./notes-form";
import { unfinishedBusiness } from "./unfinished-business";
import { type Notes, useNotes } from "./use-notes";

const text = messages<typeof import("../../../../i18n/meeting-minutes.en.json")>("meeting-minutes");

/** `children` are the download buttons. They are shown above "Finish", which cannot be undone. */
export default function MinutesEditor({ live, children }: { live: LiveMeeting; children: ComponentChildren }) {
  const notes = useNotes(live);
  const { id, state } = live.meeting;
  const path = { id };
  if (state === "FINISHED") {
    return (
      <>
        {children}
        <AddendumForm live={live} notes={notes} />
      </>
    );
  }
  const end = async () => {
    if (await confirmStep("end", live, notes)) {
      await api.post("/api/v1/meetings/{id}/floor/end", { path });
      live.reload();
    }
  };
  const resume = async () => {
    await api.delete("/api/v1/meetings/{id}/floor/end", { path });
    live.reload();
  };
  const finish = async () => {
    if ((await confirmStep("finish", live, notes)) && (await notes.save(proposedNotes(live.meeting)))) {
      await api.post("/api/v1/meetings/{id}/floor/finish", { path });
      live.reload();
    }
  };
  return (
    <>
      {state === "NOTICED" ? (
        <div class="row">
          <ActionButton onPress={end}>{text("end")}</ActionButton>
        </div>
      ) : (
        <Notice
          icon="check"
          remedy={
            <ActionButton kind="small" onPress={resume}>
              {text("resume")}
            </ActionButton>
          }
        >
          {text("ended")}
        </Notice>
      )}
      <NotesForm live={live} notes={notes} />
      <Section title={text("draft")}>
        <div class="stack">
          {Object.keys(notes.edits).length > 0 && <p class="hint">{text("draft.unsaved")}</p>}
          {children}
        </div>
      </Section>
      {state === "ENDED" && (
        <Section title={text("finish.title")}>
          <div class="stack">
            <p>{text("finish.hint")}</p>
            <div class="row">
              <ActionButton onPress={finish}>{text("finish")}</ActionButton>
            </div>
          </div>
        </Section>
      )}
    </>
  );
}

async function confirmStep(step: "end" | "finish", { meeting, floor }: LiveMeeting, notes: Notes): Promise<boolean> {
  const { data: desk } = await api.get("/api/v1/meetings/{id}/floor/desk", { path: { id: meeting.id } });
  const proposed = meeting.items.flatMap((item) =>
    labelledVotes(item).filter((one) => {
      const written = notes.edits[`declarations.${one.vote.proposalId}`]?.typed ?? one.vote.declaration;
      return !written && proposedDeclaration(item, one);
    }),
  );
  const missing = [
    ...unfinishedBusiness(meeting, floor, desk),
    ...(Object.keys(notes.edits).length > 0 ? [text(`missing.notes.${step}`)] : []),
  ];
  const body = (
    <>
      {missing.length > 0 && <p>{text("missing")}</p>}
      {missing.length > 0 && (
        <ul>
          {missing.map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
      )}
      {step === "finish" && proposed.length > 0 && <p>{text("missing.declarations", { number: proposed.length })}</p>}
      <p>{text(`${step}.hint`)}</p>
    </>
  );
  return confirm({
    title: text(`${step}.ask`),
    body,
    action: text(step),
    isDangerous: step === "finish" || missing.length > 0,
  });
}

/** Notes that were still unsaved when another officer finished are offered as an addendum. */
function AddendumForm({ live, notes }: { live: LiveMeeting; notes: Notes }) {
  const { id } = live.meeting;
  const unsaved = Object.values(notes.edits).map(({ typed }) => typed);
  const [draft, setDraft] = useDraft<string | null>(`addendum/${id}`, null);
  const typed = draft ?? unsaved.join("\n").trim();
  const add = async () => {
    const body = (
      <>
        <blockquote class="changes" dir="auto">
          {typed}
        </blockquote>
        <p>{text("addendum.hint")}</p>
      </>
    );
    if (await confirm({ title: text("addendum.ask"), body, action: text("addendum.add") })) {
      await api.post("/api/v1/meetings/{id}/floor/addenda", { path: { id }, body: { text: typed } });
      setDraft("");
      live.reload();
    }
  };
  return (
    <details open={typed !== "" || undefined}>
      <summary>{text("addendum.write")}</summary>
      <Form action={text("addendum.add")} onSubmit={add}>
        <TextArea
          name="text"
          label={text("addendum")}
          required
          value={typed}
          onInput={({ currentTarget }) => setDraft(currentTarget.value)}
        />
      </Form>
    </details>
  );
}
