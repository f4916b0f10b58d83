import { useRef, useState } from "preact/hooks";
import { api } from "../../../api/client";
import { evictResponse, useGet } from "../../../api/queries";
import { ChoiceSummary } from "../../../ballots/choice-summary";
import { ActionButton } from "../../../components/form/action-button";
import { useDraft } from "../../../components/form/drafts";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { toast } from "../../../components/overlay/toast";
import type { Choice } from "../../../count/model";
import type { DisplayError } from "../../../i18n/errors";
import { messages } from "../../../i18n/messages";
import { admitIfInvitee } from "../desk/admit";
import { describeFieldErrors, indexIn, reloadAndRethrow } from "../register/officer-input";
import { PersonPicker } from "../register/person-picker";
import type { OfficerProps } from "../register/with-register";
import { ChoiceInput } from "./choice-input";
import type { PaperVote } from "./paper-vote";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

const LETTER = "/api/v1/meetings/{id}/floor/letters/{memberId}";

type Props = OfficerProps & { votes: readonly PaperVote[] };

/** Enters the ballots that came by post: one member at a time, with all items. */
export function PostalLetters(props: Props) {
  const { live, register } = props;
  const [ids, setIds] = useState<string[]>([]);
  const root = useRef<HTMLElement>(null);
  const next = () => {
    setIds([]);
    root.current?.querySelector("input")?.focus();
  };
  return (
    <section class="card stack" ref={root}>
      <PersonPicker
        name="member"
        label={text("letter.from")}
        register={register}
        find={register.search}
        value={ids}
        onChange={setIds}
      />
      {ids.map((id) =>
        register.byId.get(id)?.invited ? (
          <ActionButton
            key={id}
            onPress={async () => setIds([await admitIfInvitee(live.meeting, { id, invited: true })])}
          >
            {text("ballot.enter")}
          </ActionButton>
        ) : (
          <Letter key={id} {...props} memberId={id} onSaved={next} />
        ),
      )}
    </section>
  );
}

function Letter({ live, register, votes, memberId, onSaved }: Props & { memberId: string; onSaved(): void }) {
  const path = { id: live.meeting.id, memberId };
  const stored = useGet(LETTER, { path });
  const [typed, setTyped, clear] = useDraft<Record<string, Choice | null>>(`letter/${path.id}/${memberId}`, {});
  const changed = votes.filter(({ id }) => id in typed);
  const storedChoice = (id: string) =>
    (stored.data?.choices.find(({ proposalId }) => proposalId === id)?.choice ?? null) as Choice | null;
  const asField = (choice: Choice | null = null) => (choice === null ? {} : { choice });
  const save = async () => {
    if (changed.length > 0) {
      const choices = changed.map(({ id }) => ({
        proposalId: id,
        ...asField(typed[id]),
        replaces: asField(storedChoice(id)),
      }));
      await api.put(LETTER, { path, body: { choices } }).catch(reloadAndRethrow(stored));
      evictResponse(LETTER, { path });
      toast(text("letter.saved", { name: register.byId.get(memberId)?.name ?? "" }));
    }
    clear();
    onSaved();
  };
  const explain = (problem: DisplayError) =>
    problem.fields?.some(({ rule }) => rule === "letter-changed")
      ? text("letter.changed")
      : describeFieldErrors(problem, (field) => changed[indexIn("choices", field)]?.label);
  return (
    <Await of={stored} fallback={<Skeleton rows={2} lines={1} />}>
      {({ choices }) => (
        <>
          <ul class="roll">
            {votes.map((vote) => {
              const row = choices.find(({ proposalId }) => proposalId === vote.id);
              const before = storedChoice(vote.id);
              const value = (vote.id in typed ? typed[vote.id] : before) ?? null;
              return (
                <li key={vote.id}>
                  <fieldset>
                    <legend>
                      <bdi>{vote.label}</bdi> {row?.setAside && <span class="quiet small">{text("set-aside")}</span>}
                    </legend>
                    <ChoiceInput
                      vote={vote}
                      value={value}
                      onChange={(choice) => setTyped({ ...typed, [vote.id]: choice })}
                    />
                    {before !== null && JSON.stringify(before) !== JSON.stringify(value) && (
                      <div class="row quiet small">
                        {text("letter.stored")} <ChoiceSummary {...vote} choice={before} />
                      </div>
                    )}
                  </fieldset>
                </li>
              );
            })}
          </ul>
          <ActionButton kind="primary" onPress={save} errorText={explain}>
            {text("save")}
          </ActionButton>
        </>
      )}
    </Await>
  );
}
